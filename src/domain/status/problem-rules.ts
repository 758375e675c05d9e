/** The table of problem codes: what an operator can do about each one, and how Moveout treats it. */
import type { ActionKind } from '../events/events.ts';
import type { Problem, ProblemCode } from './problem.ts';

interface ProblemRule {
  /** What to click for a stall, in order of preference. Empty if it ends automatically, or needs an override. */
  readonly recommended: readonly ActionKind[];
  /**
   * The actions that get a button of their own during a stall, if the request offers them and they override nothing.
   */
  readonly likely: readonly ActionKind[];
  /** Whether someone must act now even though one OCP manages the cluster. */
  readonly isUrgent?: true;
  /** What failed, if it is not the migration: a service that Moveout calls, or Moveout itself. */
  readonly fault?: 'outage' | 'moveout';
}

const NEEDS_FIX: ProblemRule = { recommended: ['retry'], likely: ['retry', 'roll-back', 'roll-forward'] };
const NEEDS_JUDGMENT: ProblemRule = { ...NEEDS_FIX, recommended: [] };
/** Moveout resumes automatically after these stalls, so Retry is not a likely action. */
const WAITING: ProblemRule = { recommended: [], likely: ['roll-back', 'roll-forward'] };

export const PROBLEMS: Readonly<Record<ProblemCode, ProblemRule>> = {
  'preflight-failed': NEEDS_FIX,
  'request-outdated': { recommended: ['roll-back'], likely: ['roll-back'] },
  rejected: NEEDS_FIX,
  'credentials-rejected': NEEDS_FIX,
  'record-exists': { ...NEEDS_FIX, recommended: ['roll-back', 'retry'] },
  'host-offline': { ...NEEDS_FIX, isUrgent: true },
  'clock-skew': NEEDS_FIX,
  'host-check-failed': NEEDS_FIX,
  'task-failed': NEEDS_FIX,
  'task-rolled-back': NEEDS_FIX,
  'outcome-unknown': WAITING,
  'listing-mismatch': WAITING,
  'ocp-unreachable': { ...WAITING, fault: 'outage' },
  'ocp-inconclusive': { ...WAITING, fault: 'outage' },
  'non-ocp-failure': { ...WAITING, fault: 'outage' },
  'hosts-not-deleted': WAITING,
  'hosts-unreadable': WAITING,
  'backups-failed': { recommended: ['retry-backups'], likely: ['retry-backups'] },
  'managed-twice': NEEDS_JUDGMENT,
  'managed-by-other-ocp': { recommended: [], likely: ['hand-off'] },
  'moved-externally': NEEDS_JUDGMENT,
  'console-task': { recommended: [], likely: [] },
  'slow-subtask': WAITING,
  'no-progress': WAITING,
  'storage-failed': { ...WAITING, fault: 'moveout' },
  'internal-error': { ...WAITING, fault: 'moveout' },
};

/** Whether a problem is an outage that is too recent to mention anyone, or to fail the health check. */
export function isBriefOutage({ state, code }: Problem): boolean {
  return state === 'delayed' && PROBLEMS[code].fault === 'outage';
}

/** Whether a migration is blocked only because another one keeps its OBProxies from moving out. */
export function isWaitingForGroup({ failure }: Problem): boolean {
  return failure?.cause?.code === 'proxy-group-blocked';
}

/** Whether a blocked migration starts without a click once its cause is gone. Only a user can enter credentials. */
export function isRetriedAutomatically({ retryUntil, code }: Problem): boolean {
  return retryUntil !== undefined && code !== 'credentials-rejected';
}
