/** Limits password guessing, and tells users which of their takeover inputs were rejected. */

import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { TakeoverPrompts } from '../../domain/request/takeover-prompts.ts';
import type { ClusterRejection, SecretCheck, SecretCheckResult } from '../../ports/engine.ts';
import type { SlackContext } from '../context.ts';
import { formatPlainFailure } from '../messages/failures.ts';
import { getPasswordBlockId } from './fields/takeover.ts';
import { MAX_WRONG_PASSWORDS } from './password-attempts.ts';

const LOCKOUT_MESSAGE = `You have entered ${MAX_WRONG_PASSWORDS} incorrect passwords. Try again in 15 minutes, or ask a colleague.`;

/**
 * Verifies takeover inputs unless the user is locked out, and counts a wrong password against them.
 *
 * @throws {OcpError} If the OCP is unreachable.
 */
export async function checkCredentials(
  { engine, log, passwordAttempts }: Pick<SlackContext, 'engine' | 'log' | 'passwordAttempts'>,
  userId: string,
  check: SecretCheck,
): Promise<SecretCheckResult> {
  const arePasswordsProvided = check.spec !== undefined && check.requirements.arePasswordsProvided;
  const isLockedOut = !arePasswordsProvided && passwordAttempts.isBlocked(userId);
  if (isLockedOut)
    log.warn('denied', { user: userId, action: 'submit form', reason: 'too many wrong passwords' });
  const forgetAttempt = isLockedOut ? undefined : passwordAttempts.startAttempt(userId);
  const result = await engine.checkSecrets({ ...check, isLockedOut }).catch((error: unknown) => {
    // An outage must not lock anyone out.
    forgetAttempt?.();
    throw error;
  });
  if (result.hasGuess) log.warn('user entered a wrong database password', { user: userId });
  else forgetAttempt?.();
  return result;
}

/** Says in plain text why the OCP cannot take a cluster over. */
export function formatRejection({ failure }: ClusterRejection): string {
  return failure === undefined ? LOCKOUT_MESSAGE : formatPlainFailure(failure);
}

/**
 * Maps wrong passwords to errors by block ID. Returns `undefined` if an error belongs to a field that the
 * current modal lacks, in which case the modal must be rendered again.
 */
export function toPasswordFieldErrors(
  current: TakeoverPrompts | undefined,
  next: TakeoverPrompts | undefined,
  wrongPasswords: readonly ClusterRejection[],
): Record<string, string> | undefined {
  const blockIds = current?.passwords.map(getPasswordBlockId) ?? [];
  const errors = (next?.passwords ?? []).flatMap((prompt) => {
    const rejection = wrongPasswords.find(
      ({ account, cluster }) =>
        account === prompt.account && prompt.clusters.includes(getClusterKey(cluster)),
    );
    return rejection === undefined ? [] : [[getPasswordBlockId(prompt), formatRejection(rejection)] as const];
  });
  return errors.every(([field]) => blockIds.includes(field)) ? Object.fromEntries(errors) : undefined;
}
