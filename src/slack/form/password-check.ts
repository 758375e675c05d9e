/** Limits password guessing, and tells users which of their takeover inputs were rejected. */

import {
  canSplitPasswords,
  coversPassword,
  type PasswordPrompt,
  type PasswordRejection,
} from '../../domain/request/takeover-prompts.ts';
import { groupBy } from '../../lib/grouping.ts';
import type { SecretCheck, SecretCheckResult } from '../../ports/engine.ts';
import type { ListenerContext } from '../context.ts';
import { rejectInputs } from '../modals/lifecycle.ts';
import type { ModalResponse } from '../modals/modal-sessions.ts';
import { formatRejectedInput } from '../text/errors.ts';
import { formatPlainFailure } from '../text/failures.ts';
import { joinItems } from '../text/lists.ts';
import { compact, escapeText } from '../text/mrkdwn.ts';
import { getPasswordBlockId, OWN_PASSWORDS_OPTION } from './fields/passwords.ts';
import { MAX_WRONG_GUESSES } from './password-guesses.ts';

const LOCKOUT_MESSAGE = `You have submitted incorrect passwords ${MAX_WRONG_GUESSES} times. Try again in 15 minutes, or ask a colleague.`;

/** The OCP's verdict on the takeover inputs, or the response to the user if they could not be checked. */
export type CredentialCheck =
  | { readonly kind: 'checked'; readonly result: SecretCheckResult }
  | { readonly kind: 'refused'; readonly response: ModalResponse };

/**
 * Verifies takeover inputs unless the user is locked out, and counts a wrong password against them.
 *
 * @throws {OcpError} If the OCP is unreachable.
 */
export async function checkCredentials(
  { engine, log, passwordGuesses }: Pick<ListenerContext, 'engine' | 'log' | 'passwordGuesses'>,
  userId: string,
  check: SecretCheck,
): Promise<CredentialCheck> {
  // A user who is locked out may still submit without a password, because that guesses nothing.
  const filledPrompt = check.prompts.passwords.find(({ account, clusters }) =>
    clusters.some((key) => check.secrets[account]?.[key] !== undefined),
  );
  if (filledPrompt !== undefined && passwordGuesses.isBlocked(userId)) {
    log.warn('denied', { user: userId, action: 'submit form', reason: 'too many wrong passwords' });
    const message = filledPrompt.isRequired
      ? LOCKOUT_MESSAGE
      : `${LOCKOUT_MESSAGE} You can also leave this empty.`;
    return { kind: 'refused', response: rejectInputs({ [getPasswordBlockId(filledPrompt)]: message }) };
  }

  const forgetGuess = passwordGuesses.startGuess(userId);
  const result = await engine.checkSecrets(check).catch((error: unknown) => {
    // An outage must not lock anyone out.
    forgetGuess();
    throw error;
  });

  // The guess counts only if the user has typed a wrong password, and not if a stored or omitted one has failed.
  if (result.hasGuess) {
    log.warn('user entered a wrong database password', { user: userId });
  } else {
    forgetGuess();
  }
  return { kind: 'checked', result };
}

/** Builds the response that reports each rejected password at its input. */
export function rejectPasswords(
  prompts: readonly PasswordPrompt[],
  wrongPasswords: readonly PasswordRejection[],
): ModalResponse {
  const errors: Record<string, string> = {};
  for (const prompt of prompts) {
    const [first, ...others] = wrongPasswords.filter((rejection) => coversPassword(prompt, rejection));
    if (first !== undefined) {
      errors[getPasswordBlockId(prompt)] = formatRejections([first, ...others], prompts);
    }
  }

  // If the check was too slow for errors at the inputs, the modal shows `text` as one notice. That has no room for a
  // paragraph about each of 20 inputs, so it has one for each account's wrong passwords, and one for its missing ones.
  const groups = groupBy(wrongPasswords, ({ account, isOmitted }) => `${account} ${isOmitted}`);
  const reasons = groups.map((rejections) => escapeText(formatRejections(rejections, prompts), 1_400));
  return { errors, title: 'Password Not Accepted', text: formatRejectedInput(reasons) };
}

/** Explains in plain text that one account's password is wrong, or is missing, for these clusters. */
function formatRejections(
  rejections: readonly [PasswordRejection, ...PasswordRejection[]],
  prompts: readonly PasswordPrompt[],
): string {
  const [first] = rejections;
  const clusters = rejections.map(({ cluster }) => cluster);
  const password = `the ${first.account} password of ${joinItems(clusters, clusters.length)}`;

  // An input that several clusters share may have failed only because their passwords differ.
  const isShared = prompts.some((prompt) => coversPassword(prompt, first) && prompt.clusters.length > 1);
  const remedy = canSplitPasswords(prompts)
    ? `select "${OWN_PASSWORDS_OPTION}"`
    : 'use separate requests or MOVEOUT_PASSWORD_COMMAND';

  // Moveout itself asks for a password only after an incomplete precheck.
  const isUnchecked = rejections.some(({ failure }) => failure.cause?.code === 'password-missing');

  return compact([
    first.isOmitted ? `Enter ${password}, because the takeover needs it.` : `Check ${password}.`,
    isUnchecked && 'OCP cannot check it until after the move-out, so make sure that it is right.',
    isShared && `If the passwords differ, ${remedy}.`,
    !first.isOmitted && formatPlainFailure(first.failure),
  ]).join(' ');
}
