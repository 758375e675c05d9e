/** Why a part has stopped and what helps, one row per reason. Card, thread, status and health use it. */
import type { Why } from './events.ts';
import { isWrongAnswer } from './failure.ts';
import type { RequestPart } from './part-history.ts';
import type { ActionKind } from './which-buttons.ts';

export interface ReasonContext {
  /** The one that was asked, such as `OCP sh`. */
  readonly ocp: string;
  /** One that does not answer, or that should be gone. */
  readonly host: string;
  /** How many hosts `host` names. */
  readonly hostCount?: number;
  /** OCP's own words, or the rule that stands against it; a sentence. */
  readonly why: string;
}

interface Reason {
  readonly says: (about: ReasonContext) => string;
  /** Ends with what to press. The way back is added where there is one. */
  readonly helps: (about: ReasonContext) => string;
  /** The green button, if it is not Retry. A reason with `lasts` has none, since Moveout continues by itself. */
  readonly green?: ActionKind;
  /** Moveout reports it only if it lasts: lists are late, and OCPs fall silent for a moment. */
  readonly lasts?: true;
}

type ReasonName =
  | Why
  | 'hosts-unreadable'
  | 'non-ocp-failure'
  | 'managed-by-other-ocp'
  | 'host-offline'
  | 'clock-skew'
  | 'host-check-failed'
  | 'record-exists'
  | 'wrong-credentials';

const because = ({ why }: ReasonContext) => why;
const mend = () => 'Mend that and press Retry';
export const setClocks = (ocp: string) =>
  `Set the system parameter ocp.host.check.clock-diff.enable of ${ocp} to false`;
const continuesByItself = ({ ocp }: ReasonContext) => `Moveout continues when ${ocp} answers`;

export const REASONS: Readonly<Record<ReasonName, Reason>> = {
  blocked: { says: because, helps: () => 'Press Retry when that has changed' },
  rejected: { says: because, helps: mend },
  'wrong-credentials': { says: because, helps: () => 'Press Retry: it asks for another one' },
  'record-exists': { says: because, helps: mend, green: 'roll-forward' },
  'host-offline': {
    says: ({ host }) => `Its host ${host} does not answer.`,
    helps: () => 'Start that host and press Retry',
  },
  'clock-skew': {
    says: because,
    helps: ({ ocp }) =>
      `The clock check uses ping. Does your network block that? ${setClocks(ocp)}, and press Retry`,
  },
  'host-check-failed': {
    says: because,
    helps: () =>
      "If the task's log shows no other cause, the clock check may be blocked. Fix the cause and press Retry",
  },
  'task-failed': { says: because, helps: mend },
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
    helps: continuesByItself,
    lasts: true,
  },
  'non-ocp-failure': { says: because, helps: () => 'Moveout retries automatically', lasts: true },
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
    says: because,
    helps: () => 'If it is to stay there, press Finish by Hand. If not, move it out there',
  },
  'moved-externally': {
    says: () => 'Somebody has moved, renamed or deleted it in a console.',
    helps: () => 'Ask who did that, then press Retry',
  },
};

/** What is said while a part goes on all the same. */
export const WARNINGS = {
  unmanaged: { says: ({ why }: ReasonContext) => `${why} Moveout tries again.` },
  'ocp-unreachable': { says: ({ why }: ReasonContext) => `The move waits: ${why} Moveout tries again.` },
  'slow-subtask': {
    says: ({ ocp, why }: ReasonContext) => `${ocp} has worked on ${why} for longer than it may.`,
  },
  'storage-failed': { says: ({ why }: ReasonContext) => `${why} Moveout tries again.` },
  'internal-error': {
    says: () => 'Moveout hit an internal error and keeps retrying. Ask its administrator to check the log.',
  },
} as const;

/** Why a part has stopped, or why it did last. */
export function stopReason({
  history: { stall },
  knownLocations,
}: Pick<RequestPart, 'history' | 'knownLocations'>): Reason | undefined {
  if (stall === undefined) return undefined;
  if (stall.reason === 'moved-externally' && Object.values(knownLocations).includes('other'))
    return REASONS['managed-by-other-ocp'];
  if (stall.reason === 'unreachable' && stall.failure?.origin !== undefined)
    return REASONS['non-ocp-failure'];
  if (stall.reason === 'hosts-not-deleted')
    return REASONS[stall.isInventoryUnreadable ? 'hosts-unreadable' : stall.reason];
  const kind = stall.failure?.kind;
  if (stall.task?.subtasks[0]?.isOffline) return REASONS['host-offline'];
  if (kind === 'clock-skew' || kind === 'host-check-failed' || kind === 'record-exists') return REASONS[kind];
  // Retry of a failed task asks nothing.
  return REASONS[
    isWrongAnswer(stall.failure) && stall.task === undefined ? 'wrong-credentials' : stall.reason
  ];
}

/** What stops `next` half-way in an OCP that must add its hosts. `failedFor`: the cluster that met it last. */
export function clockRisk(ocp: string, failedFor: string, next: string): string {
  return `${ocp} could not compare the clocks of the hosts of ${failedFor}. ${setClocks(ocp)} first, or the move of ${next} stops half-way, too.`;
}
