/** The warning about an earlier takeover. It has neither a remedy nor OCP's message, which concern that cluster. */

import type { FailedTakeover } from '../../domain/cluster/warning.ts';
import type { RequestSpec } from '../../domain/events/events.ts';
import type { FailureKind } from '../../domain/failure/failure.ts';
import { formatFullTime } from './dates.ts';
import { formatSubtaskName } from './lists.ts';
import { formatCode } from './mrkdwn.ts';
import type { Warning } from './warning.ts';

/** An entry that was in the way is not named, because someone might then delete it. */
const CAUSES: Partial<Record<FailureKind, string>> = {
  'clock-skew': 'The clock check failed.',
  'host-check-failed': 'OCP could not add a host.',
  'wrong-ssh-credential': 'The likely cause was SSH access to a host.',
  'idc-mismatch': 'The likely cause was an IDC or region mismatch.',
  'login-rejected': "OCP rejected Moveout's login.",
  'permission-denied': "Moveout's OCP user lacked a permission.",
  'decryption-failed': 'OCP could not decrypt a password.',
};

/** Words the failure as a past fact, because the stored warning must stay true once the cause is fixed. */
export function describeFailedTakeover(warning: FailedTakeover, { hours }: RequestSpec): Warning {
  const { ocp, cluster, requestId, at } = warning;
  const time = formatFullTime(at, hours ?? { timezone: 'UTC' });
  return `*A takeover in OCP ${ocp} failed* on ${time} (${formatCode(cluster)}, request ${requestId}). ${formatCause(warning)} Is the cause fixed? If not, this request may leave a cluster unmanaged.`;
}

/** Stands for several failures, in a message that has no room for each. */
export function describeFailedTakeoverCount(ocp: string, count: number): Warning {
  return `*${count} takeovers in OCP ${ocp} failed.* Are the causes fixed? If not, this request may leave a cluster unmanaged.`;
}

function formatCause({ stage, kind, errorCode, subtask }: FailedTakeover): string {
  const knownCause = kind && CAUSES[kind];
  if (knownCause !== undefined) return knownCause;

  if (stage === 'refusal') {
    return errorCode ? `It was refused with error ${formatCode(errorCode)}.` : 'It was refused.';
  }
  return subtask
    ? `Its task stopped at ${formatSubtaskName({ name: subtask })}.`
    : 'Its task did not finish.';
}
