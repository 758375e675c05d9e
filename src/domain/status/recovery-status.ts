/** The facts that an operator needs before choosing a recovery action. */
import { listSkippableSubtasks } from '../actions/recovery.ts';
import type { ActionKind, Operation, RequestSpec } from '../events/events.ts';
import type { FailedSubtask } from '../failure/failure.ts';
import { choosesDestination, type Migration } from '../migration/migration.ts';
import { findActiveMigration, getOcpName, type MigrationRequest } from '../request/request.ts';
import type { MigrationObservation, RequestObservations } from './observations.ts';
import { describeLastStall, getProblemOcp } from './problem.ts';

/** What the recovery actions would act on in the active migration. */
export interface RecoveryStatus {
  /** The open move-out or takeover. `ocp` is the OCP's name, and `taskId` is set while it has a task. */
  readonly operation?:
    | { readonly kind: Operation['kind']; readonly ocp: string; readonly taskId?: number | undefined }
    | undefined;
  /** Whether an operator has chosen to return the clusters to the source. */
  readonly isReturning: boolean;
  /** The names of the OCPs that may have the clusters: those with an unfinished operation, a sighting or an entry. */
  readonly possibleManagers: readonly string[];
  /** The possible managers that give no clear answer now. */
  readonly ocpsInDoubt: readonly string[];
  readonly skippableSubtasks: readonly FailedSubtask[];
  /** The names of the hosts that the migration last stalled on. */
  readonly undeletedHosts: readonly string[];
}

type RecoveryContext = Pick<RequestSpec, 'source' | 'target'> & {
  readonly recovery?: RecoveryStatus | undefined;
};

/** Derives the recovery facts of the active migration; `undefined` if there is none. */
export function deriveRecoveryStatus(
  request: MigrationRequest,
  { migrations = [] }: RequestObservations,
): RecoveryStatus | undefined {
  const migration = findActiveMigration(request);
  if (migration === undefined) return undefined;
  const { operation, destination, history } = migration;
  const facts = {
    isReturning: destination === 'source',
    ...findDoubts(request.spec, migration, migrations[request.migrations.indexOf(migration)]),
    skippableSubtasks: listSkippableSubtasks(migration),
    undeletedHosts: history.stall?.hosts ?? [],
  };
  if (operation.kind === 'none') return facts;
  const { kind, ocp: role } = operation.intent;
  const taskId = operation.kind === 'task' ? operation.id : undefined;
  return { ...facts, operation: { kind, ocp: getOcpName(request.spec, role), taskId } };
}

function findDoubts(
  spec: RequestSpec,
  migration: Migration,
  { inconclusiveOcps = [] }: MigrationObservation = {},
): Pick<RecoveryStatus, 'possibleManagers' | 'ocpsInDoubt'> {
  const { operation, history, sightings = [], stallReason } = migration;
  const stall = stallReason && describeLastStall(spec, migration, 0);
  const open = operation.kind === 'none' ? [] : [operation.intent.ocp];
  const possibleManagers = [
    ...[...open, ...(history.unconfirmedTakeovers ?? [])].map((role) => getOcpName(spec, role)),
    ...sightings.map(({ ocp }) => ocp),
    ...(stall?.code === 'record-exists' && stall.failure?.cause?.code !== 'stale-record' ? [stall.ocp] : []),
  ];
  const isUnanswered = stallReason === 'unreachable' || stallReason === 'outcome-unknown';
  const silentOcps = [...inconclusiveOcps, stall && isUnanswered && getProblemOcp(stall)];
  return { possibleManagers, ocpsInDoubt: possibleManagers.filter((ocp) => silentOcps.includes(ocp)) };
}

/** Lists the OCPs that may have the clusters unseen, apart from the one that an action sends them to. */
export function listRivalOcps(kind: ActionKind, { source, target, recovery }: RecoveryContext): string[] {
  if (!choosesDestination(kind)) return [];
  const destination = kind === 'roll-back' ? source : target;
  return recovery?.ocpsInDoubt.filter((ocp) => ocp !== destination) ?? [];
}

/** Whether an action would now override a check, or leave a cluster without an OCP. */
export function isOverride(kind: ActionKind, context: RecoveryContext): boolean {
  if (listRivalOcps(kind, context).length > 0) return true;
  if (kind === 'roll-forward') return context.target === undefined || !context.recovery?.isReturning;
  return kind === 'take-over-anyway' || kind === 'skip' || kind === 'resend';
}
