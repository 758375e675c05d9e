/** Limits password guessing, and tells users which of their takeover inputs were rejected. */

import {
  coversPassword,
  type PasswordPrompt,
  type PasswordRejection,
} from '../../domain/request/takeover-prompts.ts';
import type { SecretCheck, SecretCheckResult } from '../../ports/engine.ts';
import type { ListenerContext } from '../context.ts';
import { rejectInputs } from '../modals/lifecycle.ts';
import type { ModalResponse } from '../modals/modal-sessions.ts';
import { formatPlainFailure } from '../text/failures.ts';
import { joinItems } from '../text/lists.ts';
import { getPasswordBlockId } from './fields/takeover.ts';
import { MAX_WRONG_PASSWORDS } from './password-attempts.ts';

const LOCKOUT_MESSAGE = `You have entered ${MAX_WRONG_PASSWORDS} incorrect passwords. Try again in 15 minutes, or ask a colleague.`;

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

/** Explains the rejected passwords in plain text, by the block ID of their input. */
export function toPasswordErrors(
  prompts: readonly PasswordPrompt[],
  wrongPasswords: readonly PasswordRejection[],
): Record<string, string> {
  const errors = prompts.flatMap((prompt) => {
    const rejections = wrongPasswords.filter((rejection) => coversPassword(prompt, rejection));
    const [first] = rejections;
    if (first === undefined) return [];
    const password = `the ${prompt.account} password of ${joinItems(rejections.map(({ cluster }) => cluster))}`;
    const text = first.isOmitted
      ? `Enter ${password}, because the takeover needs it.`
      : `Check ${password}. ${formatPlainFailure(first.failure)}`;
    return [[getPasswordBlockId(prompt), text] as const];
  });
  return Object.fromEntries(errors);
}
