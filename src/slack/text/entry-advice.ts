/** What to do, and what never to do, about an entry under Clusters that is in the way. */

import type { Failure } from '../../domain/failure/failure.ts';
import type { FailureCause } from '../../domain/failure/failure-cause.ts';
import { isInTransit } from '../../domain/observation/presence.ts';

/** Whole sentences without markup, because a field error is plain text. */
interface EntryAdvice {
  readonly warning: string;
  /** What to do instead. Absent if the failure's own sentences say that. */
  readonly remedy?: string;
}

export const ENTRY_WARNING = "Do not delete that entry: doing so can destroy the cluster's data.";
export const PLAIN_DELETE_WARNING = 'Never click Delete on the cluster: it destroys the data.';

/** Finds the advice for a failure that names such an entry; `undefined` for any other failure. */
export function findEntryAdvice({ cause, kind }: Failure = {}): EntryAdvice | undefined {
  if (cause?.code === 'stale-record') {
    return cause.status === 'moved-out'
      ? describeMovedOutRecord(cause.ocp)
      : { warning: ENTRY_WARNING, remedy: formatRecordRemedy(cause.ocp) };
  }
  if (kind === 'record-exists') {
    return {
      warning: "Do not delete the existing entry under Clusters: doing so can destroy the cluster's data.",
      remedy: formatNamesakeRemedy('yours needs another OCP, even for a manual takeover'),
    };
  }
  return cause && findClusterAdvice(cause);
}

/** Says what to do about an entry that may be a namesake or a leftover. `wayOut` is the clause for a namesake. */
export function formatNamesakeRemedy(wayOut: string): string {
  return `If that entry is a different cluster, ${wayOut}. Only if it is a leftover that the OCP does not manage, ask OceanBase support how to clear it.`;
}

/** Returns a value that is equal for failures with the same advice, so that a list gives that advice only once. */
export function getAdviceKey(failure: Failure = {}): object {
  if (findEntryAdvice(failure)?.remedy === undefined) return failure;
  return { ...failure, cause: { ...failure.cause, cluster: undefined } };
}

/** OCP documents a harmless deletion only for this status ("Migrate a cluster"). */
function describeMovedOutRecord(ocpName: string): EntryAdvice {
  return {
    warning: 'Deleting anything other than the old record destroys the data.',
    remedy: `If no OBProxy needs that old record, delete it in OCP ${ocpName}. Otherwise, ask OceanBase support.`,
  };
}

/** A cluster list cannot tell a running takeover from an aborted one, so this must be true of both. */
function formatRecordRemedy(ocpName: string): string {
  return `If its task in OCP ${ocpName}'s Task Center still runs, wait. Otherwise, ask OceanBase support how to clear the entry.`;
}

/** These causes make an entry look empty or abandoned. */
const UNCLEAR_ENTRY_CAUSES: readonly FailureCause['code'][] = [
  'hosts-unreported',
  'hosts-unreachable',
  'id-unreported',
  'task-missing',
];

function findClusterAdvice(cause: FailureCause): EntryAdvice | undefined {
  if (cause.code === 'managed-elsewhere') return describeOtherManager(cause);
  if (cause.code === 'other-task-failed') return { warning: PLAIN_DELETE_WARNING };
  if (cause.code === 'move-out-aborted') {
    return { warning: PLAIN_DELETE_WARNING, remedy: 'Contact OceanBase support.' };
  }
  if (cause.code === 'name-conflict') {
    return {
      warning: 'Do not delete that cluster: doing so destroys its data.',
      remedy: 'That OCP would refuse a manual takeover too, so migrate one of the two to another OCP.',
    };
  }
  if (cause.code === 'standby-first' && cause.isTakingOver) {
    return { warning: ENTRY_WARNING, remedy: formatRecordRemedy(cause.ocp) };
  }
  if ((cause.code === 'unsupported-status' || cause.code === 'cluster-busy') && isInTransit(cause)) {
    return { warning: ENTRY_WARNING, remedy: formatTaskWait(cause.ocp) };
  }
  if (UNCLEAR_ENTRY_CAUSES.includes(cause.code)) {
    return { warning: ENTRY_WARNING, remedy: "If this lasts, ask that OCP's administrator." };
  }
  return undefined;
}

function describeOtherManager({
  ocp,
  manager,
  busyEntry,
}: Extract<FailureCause, { code: 'managed-elsewhere' }>): EntryAdvice {
  if (busyEntry?.status === 'TAKINGOVER') {
    return {
      warning: ENTRY_WARNING,
      remedy: `Do not retry its takeover either, or two OCPs will manage the cluster. ${formatRecordRemedy(ocp)} To move the cluster, select it in OCP ${manager}.`,
    };
  }

  // This may be read after the other OCP has let go, when a release would do harm. The command checks again.
  const remedy =
    busyEntry === undefined
      ? 'One OCP must release it. For the steps, run /moveout with only this cluster.'
      : formatTaskWait(busyEntry.ocp);
  return { warning: PLAIN_DELETE_WARNING, remedy };
}

function formatTaskWait(ocpName: string): string {
  return `If its task in OCP ${ocpName}'s Task Center still runs, wait. Otherwise, ask OceanBase support.`;
}
