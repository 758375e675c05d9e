/**
 * Converts the requests that Moveout 4.0.0 has stored. No other file knows what its records look like.
 *
 * Each event becomes exactly one event, so the sequence numbers in cursors and buttons stay valid. One `upgraded`
 * event ends the log, which keeps the new rules from changing the past.
 *
 * To convert another field, add it to the schemas below, and to `convertSpec` or `convertEvent`.
 */

import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import { permanentObstacleSchema } from '../domain/backup/backup-obstacle.ts';
import { CLUSTER_SCOPE, isClusterScope } from '../domain/backup/backup-scope.ts';
import type { PreviousStrategy } from '../domain/backup/previous-strategy.ts';
import { isUnfinishedAttempt, type StrategyState } from '../domain/backup/strategy-state.ts';
import { getClusterKey } from '../domain/cluster/cluster.ts';
import {
  eventSchema,
  type MissingBackup,
  type PauseCause,
  type RequestEvent,
} from '../domain/events/events.ts';
import type { FollowUpRef } from '../domain/events/follow-up-ref.ts';
import { isAboutLocation } from '../domain/follow-up/follow-up-rules.ts';
import { listFollowUps } from '../domain/follow-up/open-follow-ups.ts';
import { listPreviousStrategies } from '../domain/migration/history.ts';
import { isPending, type Migration } from '../domain/migration/migration.ts';
import { listLinkedProxies } from '../domain/preflight/cluster-plan.ts';
import { getClusterSpec, getOcpName, type MigrationRequest } from '../domain/request/request.ts';
import { applyEvent, foldRequest } from '../domain/request/request-fold.ts';
import { getResultKey, isBackupWaived, listUnapprovedResults } from '../domain/request/unapproved-results.ts';
import { flagSchema, namesSchema } from '../lib/schemas.ts';
import { type Cursor, cursorSchema } from '../ports/storage.ts';

// These schemas name only what the conversion reads. The current schemas validate the rest, and drop obsolete fields.

const oldSpecSchema = z.looseObject({
  startsFirstBackups: flagSchema,
  connectionMode: z.enum(['direct', 'proxy']).optional(),
  migrations: z.array(
    z.array(
      z.looseObject({
        name: z.string(),
        obClusterId: z.number(),
        type: z.string(),
        proxyClusters: namesSchema.optional(),
        backups: z.looseObject({ firstBackups: namesSchema }),
      }),
    ),
  ),
});
type OldSpec = z.infer<typeof oldSpecSchema>;

/** In these states, a strategy was active, but its first backup was missing or had failed, was running, or was slow. */
const UNFINISHED_FIRST_BACKUP = ['first-backup', 'backup-pending', 'backup-overdue'] as const;

/** Any state but `on` was also the kind of the strategy's follow-up. */
const oldStateSchema = z.enum(['on', 'backups-off', 'backups-unknown', ...UNFINISHED_FIRST_BACKUP]);

const oldBackupSchema = z.object({ kind: oldStateSchema, cluster: z.string(), scope: z.string() });
type OldBackup = z.infer<typeof oldBackupSchema>;

const oldFollowUpSchema = z.object({
  kind: z.string(),
  cluster: z.string().optional(),
  scope: z.string().optional(),
});
type OldFollowUp = z.infer<typeof oldFollowUpSchema>;

const oldCheckSchema = z.looseObject({
  backups: z.record(z.string(), oldStateSchema),
  /** The results of the first backups that had ended, by tenant. */
  firstBackups: z.record(z.string(), z.unknown()).optional(),
});
type OldCheck = z.infer<typeof oldCheckSchema>;

const oldStrategySchema = z.object({
  scope: z.string(),
  /** The tenant had no strategy of its own until its new OCP made one from the cluster's. */
  isConverted: flagSchema,
  rejection: z.string().optional(),
  taskId: z.number().optional(),
  obstacle: z.enum([...permanentObstacleSchema.options, 'not-ready']).optional(),
  firstBackup: z.unknown().optional(),
});
type OldStrategy = z.infer<typeof oldStrategySchema>;

const changedEventSchema = z.discriminatedUnion('type', [
  z.looseObject({ type: z.literal('strategy-updated'), cluster: z.string(), strategy: oldStrategySchema }),
  z.looseObject({ type: z.literal('stalled'), missingBackups: z.array(oldBackupSchema).optional() }),
  z.looseObject({ type: z.literal('cluster-checked'), cluster: z.string(), check: oldCheckSchema }),
  z.looseObject({ type: z.literal('follow-ups-closed'), followUps: z.array(oldFollowUpSchema) }),
]);
type ChangedEvent = z.infer<typeof changedEventSchema>;

const oldRecordSchema = z.object({
  id: z.string(),
  events: z.tuple([z.looseObject({ spec: oldSpecSchema })], z.looseObject({ type: z.string() })),
  cursor: cursorSchema,
});

/** A request after some of its events, together with what only 4.0.0 derived from them. */
interface Replay {
  readonly request: MigrationRequest;
  readonly oldSpec: OldSpec;
  /** The latest check of each cluster, by key. */
  readonly oldChecks: Readonly<Record<string, OldCheck>>;
  readonly oldClosedFollowUps: readonly OldFollowUp[];
  /** When a result that no one had approved paused the request, unless it has been resumed since. */
  readonly resultPausedAt?: string | undefined;
}

interface ConvertedRecord {
  readonly id: string;
  readonly events: readonly RequestEvent[];
  readonly cursor: Cursor;
}

/**
 * Converts a request's record. It does no I/O and reads no clock, so every process gets the same result.
 *
 * @throws If the record is damaged.
 */
export function convertFormat4(
  record: unknown,
  { isArchived }: { readonly isArchived: boolean },
): ConvertedRecord {
  const { id, events: oldEvents, cursor } = oldRecordSchema.parse(record);
  const [requested, ...laterEvents] = oldEvents;

  // The first event holds the spec.
  let event: RequestEvent = eventSchema.parse({ ...requested, spec: convertSpec(requested.spec) });
  const events = [event];
  let replay: Replay = {
    request: foldRequest(id, events),
    oldSpec: requested.spec,
    oldChecks: {},
    oldClosedFollowUps: [],
  };

  // Some conversions depend on the state of the request, so each event is applied before the next is converted.
  // Most types of event have not changed, and are only validated.
  for (const oldEvent of laterEvents) {
    const hasChanged = changedEventSchema.options.some(({ shape }) => shape.type.value === oldEvent.type);
    const changed = hasChanged ? changedEventSchema.parse(oldEvent) : undefined;
    event = eventSchema.parse(changed === undefined ? oldEvent : convertEvent(changed, replay.request));
    events.push(event);
    replay = replayEvent(replay, event, changed);
  }

  // The log ends with the events of the upgrade, a millisecond after the last one.
  // The thread tells pauses apart by their times, so a new one must not share that of the last event.
  const at = new Date(Date.parse(event.at) + 1).toISOString();
  for (const migration of listObsoleteStalls(replay.request)) {
    events.push({ at, actor: 'moveout', migration, type: 'stall-cleared' });
  }
  events.push({
    at,
    actor: 'moveout',
    type: 'upgraded',
    pauses: listPauses(replay, at),
    settledFollowUps: listSettledFollowUps(replay, isArchived),
  });
  return { id, events, cursor: convertCursor(cursor, replay) };
}

/** Converts a spec's first backups, which were listed by tenant, and marks a request that has an OBProxy. */
function convertSpec(spec: OldSpec): unknown {
  const migrations = spec.migrations.map((clusters) =>
    clusters.map((cluster) => {
      if (cluster.backups.firstBackups.length === 0) return cluster;
      return { ...cluster, backups: { ...cluster.backups, needsFirstBackup: true } };
    }),
  );

  // 4.0.0 recorded no OBProxy's servers, so its takeover remains for a user to confirm. A cluster whose links the
  // source did not report adds no OBProxy here.
  const linkedProxies = spec.migrations.flat().flatMap((cluster) => listLinkedProxies([cluster]) ?? []);
  if (linkedProxies.length > 0 || spec.connectionMode === 'proxy') {
    return { ...spec, migrations, hasUnwatchedProxy: true };
  }
  return { ...spec, migrations };
}

/**
 * Converts an event whose format has changed. The caller validates the result.
 *
 * @param request The request before the event.
 */
function convertEvent(event: ChangedEvent, request: MigrationRequest): unknown {
  switch (event.type) {
    case 'strategy-updated': {
      const { cluster, strategy } = event;
      const state = convertAttempt(strategy, getAttempts(request, cluster).get(strategy.scope));
      const states = state === undefined ? {} : { [strategy.scope]: state };
      return { ...event, type: 'strategy-states-changed', entry: getEntry(request, cluster), states };
    }
    case 'stalled':
      if (event.missingBackups === undefined) return event;
      return {
        ...event,
        missingBackups: event.missingBackups.map((backup) => convertMissingBackup(backup, request)),
      };
    case 'cluster-checked':
      return { ...event, check: convertCheck(event.cluster, event.check, request) };
    case 'follow-ups-closed':
      return { ...event, followUps: event.followUps.map(convertClosedFollowUp) };
  }
}

/** Returns what became of an attempt to create a strategy, or `undefined` if the update was about something else. */
function convertAttempt(strategy: OldStrategy, last: StrategyState | undefined): StrategyState | undefined {
  const { isConverted, firstBackup, taskId, rejection, obstacle } = strategy;
  if (isConverted) return undefined;
  if (taskId !== undefined) return { kind: 'task-running', taskId };

  // The task has ended, and the next read shows whether it has created the strategy.
  if (last?.kind === 'task-running') return { kind: 'unlisted' };

  if (firstBackup !== undefined) return undefined;
  if (rejection !== undefined) return { kind: 'rejected', reason: rejection };
  if (obstacle === undefined) return undefined;
  return obstacle === 'not-ready' ? { kind: 'not-ready' } : { kind: 'manual', obstacle };
}

/** No entry has this ID, so Moveout judges the cluster's strategies only by what its OCP lists. */
const UNKNOWN_CLUSTER_ID = -1;

/** Returns a cluster's entry in the OCP that has taken it over. After a takeover in a console, no event has its ID. */
function getEntry(request: MigrationRequest, cluster: string): { readonly ocp: string; readonly id: number } {
  const { destination, history } = getMigrationOf(request, cluster);
  const role = destination === 'source' ? 'source' : 'target';
  return { ocp: getOcpName(request.spec, role), id: history.ids[cluster]?.[role] ?? UNKNOWN_CLUSTER_ID };
}

/** A stall keeps its missing first backups in this state, because an operator's waiver refers to them. */
const MISSING_FIRST_BACKUP: StrategyState = { kind: 'rejected', reason: 'The first backup is missing.' };

function convertMissingBackup(backup: OldBackup, request: MigrationRequest): MissingBackup {
  const { kind, cluster, scope } = backup;
  const state = isUnfinishedFirstBackup(kind) ? MISSING_FIRST_BACKUP : convertState(backup, request);
  return { cluster, scope, state };
}

/** Lists the indexes of the migrations that are stalled only on first backups, which now become a follow-up. */
function listObsoleteStalls({ migrations }: MigrationRequest): number[] {
  return migrations.flatMap(({ stallReason, history }, index) => {
    if (stallReason !== 'backups-failed') return [];

    const missingBackups = history.stall?.missingBackups ?? [];
    return missingBackups.every(({ state }) => isDeepStrictEqual(state, MISSING_FIRST_BACKUP)) ? [index] : [];
  });
}

/** Converts the check of a cluster, in which each strategy's state also said how far its first backup had got. */
function convertCheck(cluster: string, check: OldCheck, request: MigrationRequest): unknown {
  const backups: Record<string, StrategyState> = {};
  for (const [scope, kind] of Object.entries(check.backups)) {
    // The cluster's strategy now stands for the tenants that had none of their own.
    if (findStrategy(request, { cluster, scope }) === undefined) continue;
    backups[scope] = convertState({ kind, cluster, scope }, request);
  }

  const kinds = Object.values(check.backups);
  if (kinds.some(isUnfinishedFirstBackup)) return { ...check, backups, needsFirstBackup: true };

  // A strategy was `on` only after any first backup that it needed. One that is still missing may yet need one.
  const areAllOn = kinds.length > 0 && kinds.every((kind) => kind === 'on');
  return areAllOn ? { ...check, backups, needsFirstBackup: false } : { ...check, backups };
}

/** Converts a strategy's state. 4.0.0 had one state for every missing strategy, so the stored attempts supply the reason. */
function convertState(backup: OldBackup, request: MigrationRequest): StrategyState {
  const { kind, cluster, scope } = backup;
  if (isUnfinishedFirstBackup(kind)) return { kind: 'on' };
  if (kind === 'on') return { kind: findStrategy(request, backup)?.isPaused ? 'paused-as-before' : 'on' };
  if (kind === 'backups-unknown') return { kind: 'unreadable' };

  const attempts = getAttempts(request, cluster);
  const isHeldBack = isClusterScope(scope) && [...attempts.values()].some(isUnfinishedAttempt);
  return attempts.get(scope) ?? { kind: isHeldBack ? 'held-back' : 'unsent' };
}

/** The scope stays, so that a decision about one tenant does not close the follow-up of its whole cluster. */
function convertClosedFollowUp(followUp: OldFollowUp): OldFollowUp {
  return isUnfinishedFirstBackup(followUp.kind) ? { ...followUp, kind: 'first-backup' } : followUp;
}

/** Lists the pauses that the request had, and adds one if someone has approved first backups. */
function listPauses({ request, oldSpec, resultPausedAt }: Replay, at: string): PauseCause[] {
  const pauses = (request.paused ?? []).filter(({ isUnapproved }) => !isUnapproved);
  if (resultPausedAt !== undefined) pauses.push({ by: 'moveout', at: resultPausedAt, isUnapproved: true });

  // Without any approval, no pause is needed, because the card now warns the approvers.
  if (oldSpec.startsFirstBackups && request.approvals.length > 0 && request.migrations.some(isPending)) {
    pauses.push({ by: 'moveout', at, hasManualFirstBackups: true });
  }
  return pauses.sort((a, b) => a.at.localeCompare(b.at));
}

/** Lists the follow-ups that the new rules would open for work that was already finished. */
function listSettledFollowUps(replay: Replay, isArchived: boolean): FollowUpRef[] {
  const followUps = listFollowUps(replay.request).map(({ ocps: _, ...followUp }) => followUp);
  if (isArchived) return followUps;

  return followUps.filter(({ kind, cluster }) => {
    const isConfirmation = kind === 'first-backup' || kind === 'backup-check';
    return isConfirmation && cluster !== undefined && areFirstBackupsSettled(replay, cluster);
  });
}

/** Whether a cluster needed first backups, and each has succeeded or was closed by a user. */
function areFirstBackupsSettled(replay: Replay, cluster: string): boolean {
  const check = replay.oldChecks[cluster];
  if (check === undefined) return false;

  const wereNeeded =
    check.firstBackups !== undefined || Object.values(check.backups).some(isUnfinishedFirstBackup);
  return wereNeeded && !listOpenBackups(replay).some((backup) => backup.cluster === cluster);
}

/** Forgets the alerts about first backups. Those no longer alert, so each would end with a false all-clear. */
function convertCursor(cursor: Cursor, replay: Replay): Cursor {
  if (cursor.alerts === undefined) return cursor;

  const obsoleteKeys = listObsoleteStalls(replay.request).map((index) => `migration ${index}`);
  const failures = listUnapprovedBackups(replay);
  if (failures.length > 0 && failures.every(({ kind }) => isUnfinishedFirstBackup(kind))) {
    obsoleteKeys.push('backups');
  }

  const alerts = Object.entries(cursor.alerts).filter(([key]) => !obsoleteKeys.includes(key));
  return { ...cursor, alerts: Object.fromEntries(alerts) };
}

/** Applies an event. 4.0.0 did not store the pauses that bad results caused, so this repeats its rule for them. */
function replayEvent(before: Replay, event: RequestEvent, oldEvent: ChangedEvent | undefined): Replay {
  const after = { ...replayFollowUps(before, oldEvent), request: applyEvent(before.request, event) };
  if (event.type === 'resumed') return { ...after, resultPausedAt: undefined };

  // A result paused the request only if it was not paused for one already, and a migration had yet to start.
  const isResult = event.type === 'ended' || event.type === 'cluster-checked';
  if (!isResult || after.resultPausedAt !== undefined || !after.request.migrations.some(isPending)) {
    return after;
  }

  // The pause began with the event that added a result that no one had approved.
  const knownKeys = listResultKeys(before);
  const isWorse = listResultKeys(after).some((key) => !knownKeys.includes(key));
  return isWorse ? { ...after, resultPausedAt: event.at } : after;
}

/** Keeps track of each cluster's latest check and of the closed follow-ups, as 4.0.0 did. */
function replayFollowUps(replay: Replay, event: ChangedEvent | undefined): Replay {
  if (event?.type === 'follow-ups-closed') {
    return { ...replay, oldClosedFollowUps: [...replay.oldClosedFollowUps, ...event.followUps] };
  }
  if (event?.type !== 'cluster-checked') return replay;

  // A strategy's follow-up stayed closed only while its state stayed the same.
  const oldClosedFollowUps = replay.oldClosedFollowUps.filter(
    ({ kind, cluster, scope }) =>
      cluster !== event.cluster || (scope !== undefined && event.check.backups[scope] === kind),
  );
  return { ...replay, oldClosedFollowUps, oldChecks: { ...replay.oldChecks, [event.cluster]: event.check } };
}

/** Identifies the results that 4.0.0 found worse than approved. The rules about locations have not changed. */
function listResultKeys(replay: Replay): string[] {
  const locationKeys = listUnapprovedResults(replay.request).filter(isAboutLocation).map(getResultKey);
  const backupKeys = listUnapprovedBackups(replay).map(({ cluster, scope }) => `${cluster} ${scope}`);
  return [...locationKeys, ...backupKeys];
}

/** Lists the strategies of migrated clusters that had definitely failed, and that no one had waived. */
function listUnapprovedBackups(replay: Replay): OldBackup[] {
  return listOpenBackups(replay).filter((backup) => {
    if (backup.kind === 'backup-pending' || backup.kind === 'backups-unknown') return false;
    return (
      getMigrationOf(replay.request, backup.cluster).outcome === 'migrated' && !wasWaived(replay, backup)
    );
  });
}

/** Lists the strategies that had an open follow-up in 4.0.0. */
function listOpenBackups({ oldChecks, oldClosedFollowUps }: Replay): OldBackup[] {
  const backups: OldBackup[] = [];
  for (const [cluster, check] of Object.entries(oldChecks)) {
    const closedScopes = oldClosedFollowUps
      .filter((closed) => closed.cluster === cluster)
      .map(({ scope }) => scope);
    for (const [scope, kind] of Object.entries(check.backups)) {
      if (kind !== 'on' && !closedScopes.includes(scope)) backups.push({ kind, cluster, scope });
    }
  }
  return backups;
}

/** Whether 4.0.0 accepted that a strategy or its first backup was missing. */
function wasWaived({ request, oldSpec }: Replay, backup: OldBackup): boolean {
  const { kind, cluster, scope } = backup;

  // The approved spec listed this first backup, and did not ask Moveout to start it.
  if (kind === 'first-backup' && !oldSpec.startsFirstBackups) {
    const clusterSpec = oldSpec.migrations.flat().find((candidate) => getClusterKey(candidate) === cluster);
    if (clusterSpec?.backups.firstBackups.includes(scope)) return true;
  }

  const migration = getMigrationOf(request, cluster);
  if (isBackupWaived(request, migration, backup)) return true;

  // A tenant without a strategy of its own shared the waiver of its cluster's.
  const isInherited = findStrategy(request, backup) === undefined;
  return isInherited && isBackupWaived(request, migration, { cluster, scope: CLUSTER_SCOPE });
}

function isUnfinishedFirstBackup(kind: string): boolean {
  return UNFINISHED_FIRST_BACKUP.some((unfinished) => unfinished === kind);
}

/** Returns the result of the last attempt to create each of a cluster's strategies, by scope key. */
function getAttempts(request: MigrationRequest, cluster: string): ReadonlyMap<string, StrategyState> {
  const records = getMigrationOf(request, cluster).history.backupSetups[cluster]?.records ?? {};
  return new Map(Object.entries(records).map(([scope, { state }]) => [scope, state]));
}

function findStrategy(
  request: MigrationRequest,
  { cluster, scope }: Omit<OldBackup, 'kind'>,
): PreviousStrategy | undefined {
  const migration = getMigrationOf(request, cluster);
  const strategies = listPreviousStrategies(migration.history, getClusterSpec(migration, cluster));
  return strategies.find((strategy) => strategy.scope === scope);
}

function getMigrationOf({ migrations }: MigrationRequest, cluster: string): Migration {
  const migration = migrations.find(({ clusters }) => clusters.includes(cluster));
  if (migration === undefined) throw new Error(`there is no cluster ${cluster}`);
  return migration;
}
