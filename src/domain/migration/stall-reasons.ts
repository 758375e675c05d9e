/** The explanation and advice for each stall reason, shared by the card, thread, status and health reports. */

import type { ActionKind } from '../actions/available-actions.ts';
import type { StallReason } from '../request/events.ts';
import { isCredentialFailure } from './failure.ts';
import type { Migration } from './history.ts';

/** The values that stall and warning messages refer to. */
export interface StallMessageContext {
  /** The OCP concerned, such as `OCP sh`. */
  readonly ocp: string;
  /** The host that is offline, or the hosts that should have been deleted. */
  readonly host: string;
  /** How many hosts `host` names. */
  readonly hostCount?: number;
  /** OCP's error message or the preflight blocker, as a sentence. */
  readonly why: string;
}

interface StallMessage {
  readonly says: (context: StallMessageContext) => string;
  /** The advice, which ends with the button to click. Callers append the rollback option if there is one. */
  readonly helps: (context: StallMessageContext) => string;
  /**
   * The primary button, if it is not Retry. A transient reason has none, because Moveout resumes
   * automatically.
   */
  readonly green?: ActionKind;
  /**
   * Marks a transient reason, which is reported only if it persists: lists lag, and OCPs have brief outages.
   */
  readonly lasts?: true;
}

type StallMessageKey =
  | StallReason
  | 'hosts-unreadable'
  | 'non-ocp-failure'
  | 'managed-by-other-ocp'
  | 'host-offline'
  | 'clock-skew'
  | 'host-check-failed'
  | 'record-exists'
  | 'wrong-credentials';

const formatCause = ({ why }: StallMessageContext) => why;
const formatFixAndRetry = () => 'Mend that and press Retry';
/** Formats the instruction for disabling an OCP's clock check, without a final period. */
export const formatClockCheckAdvice = (ocp: string) =>
  `Set the system parameter ocp.host.check.clock-diff.enable of ${ocp} to false`;
const formatAutoResume = ({ ocp }: StallMessageContext) => `Moveout continues when ${ocp} answers`;

/** The message for each stall reason, and for the special cases that {@link getStallMessage} recognizes. */
export const STALL_MESSAGES: Readonly<Record<StallMessageKey, StallMessage>> = {
  blocked: { says: formatCause, helps: () => 'Press Retry when that has changed' },
  rejected: { says: formatCause, helps: formatFixAndRetry },
  'wrong-credentials': { says: formatCause, helps: () => 'Press Retry: it asks for another one' },
  'record-exists': { says: formatCause, helps: formatFixAndRetry, green: 'roll-forward' },
  'host-offline': {
    says: ({ host }) => `Its host ${host} does not answer.`,
    helps: () => 'Start that host and press Retry',
  },
  'clock-skew': {
    says: formatCause,
    helps: ({ ocp }) =>
      `The clock check uses ping. Does your network block that? ${formatClockCheckAdvice(ocp)}, and press Retry`,
  },
  'host-check-failed': {
    says: formatCause,
    helps: () =>
      "If the task's log shows no other cause, the clock check may be blocked. Fix the cause and press Retry",
  },
  'task-failed': { says: formatCause, helps: formatFixAndRetry },
  'task-rolled-back': {
    says: ({ ocp }) => `${ocp} has undone its task.`,
    helps: () => 'Ask who did that, then press Retry',
  },
  'outcome-unknown': {
    says: ({ ocp }) => `${ocp} did not answer, and its lists do not tell whether it has begun.`,
    helps: ({ ocp }) =>
      `Moveout keeps looking. If the task list of ${ocp} does not show it, choose Send Again`,
    lasts: true,
  },
  unreachable: {
    says: ({ why, ocp }) => why || `${ocp} cannot be read.`,
    helps: formatAutoResume,
    lasts: true,
  },
  'non-ocp-failure': { says: formatCause, helps: () => 'Moveout retries automatically', lasts: true },
  'listing-mismatch': {
    says: ({ ocp }) => `${ocp} has ended its task, and its list of clusters does not agree.`,
    helps: () => 'Moveout continues when the list agrees',
    lasts: true,
  },
  'hosts-not-deleted': {
    says: ({ ocp, host, hostCount, why }) =>
      `${ocp} still lists ${hostCount === 1 ? 'host' : 'hosts'} ${host}, so the takeover has not started. ${why}`.trim(),
    helps: ({ ocp, hostCount }) =>
      `In ${ocp}, open Hosts and delete ${hostCount === 1 ? 'this host' : `these ${hostCount} hosts`} from the inventory. The servers keep running, and Moveout then resumes. Do not delete the cluster`,
  },
  'hosts-unreadable': {
    says: ({ ocp, host, why }) =>
      `Moveout cannot check whether ${ocp}'s inventory still lists ${host}, so the takeover has not started. ${why}`.trim(),
    helps: ({ ocp }) => `Check ${ocp}. Moveout resumes as soon as it can read the host list`,
  },
  'managed-twice': {
    says: () => 'Two OCPs manage it, each without the other.',
    helps: () =>
      'Choose the OCP that keeps it; in the console of the other one press Migrate Cluster, never Delete. Moveout does nothing until then',
  },
  'managed-by-other-ocp': {
    says: formatCause,
    helps: () => 'If it is to stay there, press Finish by Hand. If not, move it out there',
  },
  'moved-externally': {
    says: () => 'Somebody has moved, renamed or deleted it in a console.',
    helps: () => 'Ask who did that, then press Retry',
  },
};

/** The messages for problems that do not stall the migration. */
export const WARNING_MESSAGES = {
  unmanaged: { says: ({ why }: StallMessageContext) => `${why} Moveout tries again.` },
  'ocp-unreachable': {
    says: ({ why }: StallMessageContext) => `The move waits: ${why} Moveout tries again.`,
  },
  'slow-subtask': {
    says: ({ ocp, why }: StallMessageContext) => `${ocp} has worked on ${why} for longer than it may.`,
  },
  'storage-failed': { says: ({ why }: StallMessageContext) => `${why} Moveout tries again.` },
  'internal-error': {
    says: () => 'Moveout hit an internal error and keeps retrying. Ask its administrator to check the log.',
  },
} as const;

/** Selects the message for a migration's current or most recent stall; `undefined` if it never stalled. */
export function getStallMessage({
  history: { stall },
  knownLocations,
}: Pick<Migration, 'history' | 'knownLocations'>): StallMessage | undefined {
  if (stall === undefined) return undefined;
  if (stall.reason === 'moved-externally' && Object.values(knownLocations).includes('other'))
    return STALL_MESSAGES['managed-by-other-ocp'];
  if (stall.reason === 'unreachable' && stall.failure?.origin !== undefined)
    return STALL_MESSAGES['non-ocp-failure'];
  if (stall.reason === 'hosts-not-deleted')
    return STALL_MESSAGES[stall.isInventoryUnreadable ? 'hosts-unreadable' : stall.reason];
  const kind = stall.failure?.kind;
  if (stall.task?.subtasks[0]?.isOffline) return STALL_MESSAGES['host-offline'];
  if (kind === 'clock-skew' || kind === 'host-check-failed' || kind === 'record-exists')
    return STALL_MESSAGES[kind];
  // Retrying a failed task does not ask for credentials again.
  return STALL_MESSAGES[
    isCredentialFailure(stall.failure) && stall.task === undefined ? 'wrong-credentials' : stall.reason
  ];
}

/**
 * Formats the warning that an OCP's clock check will probably fail again.
 *
 * @param failedFor The last cluster whose takeover failed that check.
 * @param next The next cluster whose hosts the OCP must add.
 */
export function formatClockWarning(ocp: string, failedFor: string, next: string): string {
  return `${ocp} could not compare the clocks of the hosts of ${failedFor}. ${formatClockCheckAdvice(ocp)} first, or the move of ${next} stops half-way, too.`;
}
