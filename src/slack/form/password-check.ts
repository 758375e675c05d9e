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
import { MAX_FAILED_ATTEMPTS } from './password-attempts.ts';

const LOCKOUT_MESSAGE = `You have submitted incorrect passwords ${MAX_FAILED_ATTEMPTS} times. Try again in 15 minutes, or ask a colleague.`;

/**
 * Verifies takeover inputs unless the user is locked out, and counts a wrong password against them.
 *
 * @returns The result of the check, or the response to a user who is locked out.
 * @throws {OcpError} If the OCP is unreachable.
 */
export async function checkCredentials(
  { engine, log, passwordAttempts }: Pick<ListenerContext, 'engine' | 'log' | 'passwordAttempts'>,
  userId: string,
  check: SecretCheck,
): Promise<SecretCheckResult | ModalResponse> {
  const filledPrompt = check.prompts.passwords.find(({ account, clusters }) =>
    clusters.some((key) => check.secrets[account]?.[key] !== undefined),
  );
  if (filledPrompt !== undefined && passwordAttempts.isBlocked(userId)) {
    log.warn('denied', { user: userId, action: 'submit form', reason: 'too many wrong passwords' });
    return rejectInputs({
      [getPasswordBlockId(filledPrompt)]: filledPrompt.isRequired
        ? LOCKOUT_MESSAGE
        : `${LOCKOUT_MESSAGE} You can also leave this empty.`,
    });
  }
  const forgetAttempt = passwordAttempts.startAttempt(userId);
  const result = await engine.checkSecrets(check).catch((error: unknown) => {
    // An outage must not lock anyone out.
    forgetAttempt();
    throw error;
  });
  if (result.hasGuess) log.warn('user entered a wrong database password', { user: userId });
  else forgetAttempt();
  return result;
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

  // A slow check can show only one notice, which has no room for a paragraph about each of 20 inputs.
  const reasons = groupBy(wrongPasswords, ({ account, isOmitted }) => `${account} ${isOmitted}`).map(
    (rejections) => escapeText(formatRejections(rejections, prompts), 1_400),
  );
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
  const isShared = prompts.some((prompt) => coversPassword(prompt, first) && prompt.clusters.length > 1);
  const remedy = canSplitPasswords(prompts)
    ? `select "${OWN_PASSWORDS_OPTION}"`
    : 'use separate requests or MOVEOUT_PASSWORD_COMMAND';

  return compact([
    first.isOmitted ? `Enter ${password}, because the takeover needs it.` : `Check ${password}.`,
    isShared && `If the passwords differ, ${remedy}.`,
    !first.isOmitted && formatPlainFailure(first.failure),
  ]).join(' ');
}
