/** Runs the loop for a request's migrations: plan, execute the commands, and plan again until each has to wait. */

import { isDeepStrictEqual } from 'node:util';
import { getPrechecks } from '../../domain/observation/snapshot.ts';
import type { MigrationMemory } from '../../domain/planner/memory.ts';
import { noteStorageFailure } from '../../domain/planner/memory.ts';
import type { Pass, Plan, PlannerContext } from '../../domain/planner/plan.ts';
import { planMigration } from '../../domain/planner/planner.ts';
import type { Lane } from '../../domain/planner/turns.ts';
import { getTimeUntilWatch } from '../../domain/planner/turns.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { getMigration, hasEnded } from '../../domain/request/request.ts';
import { isStorageError } from '../../ports/errors.ts';
import { toFailure } from '../../ports/failure-mapping.ts';
import type { EngineContext } from '../context.ts';
import { getMemory } from '../context.ts';
import { isAwaitingSecondRead } from '../follow-up/follow-up-checker.ts';
import { startSnapshot } from '../observation/snapshot-reader.ts';
import { getTimeAfter } from '../time.ts';
import { executeCommands } from './executor.ts';

/**
 * The most rounds of planning and executing between two waits. The longest real run is the setup of backups, which
 * takes a few rounds for each tenant. Hosts are read and deleted together, so their number does not matter.
 */
const MAX_ROUNDS = 10_000;

/**
 * Reconciles the migrations of one lane. They share a snapshot until one of them writes or runs a precheck.
 *
 * @returns When to reconcile again, or `undefined` if nothing is due until the request changes.
 * @throws The first migration's storage error or internal error, once the others have been reconciled.
 */
export async function reconcileMigrations(
  engine: EngineContext,
  requestId: string,
  lane: Lane,
): Promise<Date | undefined> {
  const request = (await engine.requestStore.read(requestId))?.request;
  if (request === undefined) return undefined;
  const memory = engine.memories.get(requestId) ?? {};
  const idleMs = lane === 'active' ? 0 : getTimeUntilWatch({ ...readClocks(engine), request }, lane, memory);
  const toDueTime = (ms: number) => (Number.isFinite(ms) ? getTimeAfter(engine, ms) : undefined);
  if (idleMs > 0) return toDueTime(idleMs);

  let waitMs = Number.POSITIVE_INFINITY;
  let shared: Pass = { request, snapshot: startSnapshot(engine) };
  const errors: unknown[] = [];
  for (const index of request.migrations.keys()) {
    try {
      const { pass, plan } = await runMigration(engine, shared, index, lane);
      const hasRunPrecheck = getPrechecks(pass.snapshot).size > 0;
      shared = { request: pass.request, snapshot: hasRunPrecheck ? startSnapshot(engine) : pass.snapshot };
      waitMs = Math.min(waitMs, plan.waitMs ?? waitMs);
    } catch (error) {
      noteStorageError(engine, request, index, error);
      errors.push(error);
      const stored = await engine.requestStore.read(requestId);
      shared = { request: stored?.request ?? request, snapshot: startSnapshot(engine) };
    }
  }
  if (errors.length > 0) throw errors[0];
  return toDueTime(waitMs);
}

/**
 * Plans and executes one migration's commands until it has to wait.
 *
 * @throws An internal error if that takes more than {@link MAX_ROUNDS}.
 */
async function runMigration(
  engine: EngineContext,
  initial: Pass,
  index: number,
  lane: Lane,
): Promise<{ pass: Pass; plan: Plan }> {
  let pass = initial;
  let needsPublishing = false;

  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const context = createPlannerContext(engine, pass, index);
    const { request } = context;
    const plan = planMigration(context, lane);
    logObservation(engine, context, plan);
    saveMemory(engine, request, index, plan.memory ?? {});
    // The publisher may run between two plans, so a change counts even if a later plan reverses it.
    needsPublishing ||= !isDeepStrictEqual(summarize(plan.memory), summarize(context.memory));
    if (plan.commands === undefined) {
      if (needsPublishing) engine.scheduler.enqueuePublish(request.id);
      return { pass, plan };
    }
    pass = await reload(engine, await executeCommands(engine, pass, index, plan.commands), index);
  }

  throw new Error(`The planner did not wait within ${MAX_ROUNDS} rounds for migration ${index}.`);
}

/** Logs how each OCP's response was classified, and the transition that was chosen. It names only codes. */
function logObservation(
  { log }: EngineContext,
  { request, migration }: PlannerContext,
  { basis, commands }: Plan,
): void {
  // A plan that needs more reads is made again, so its observation would be logged twice.
  if (basis === undefined || commands?.[0]?.kind === 'observe') return;
  const { reports, task, transition } = basis;
  const classifications = reports.map(({ key, ocp, presence }) => {
    const reason = presence.kind === 'unknown' ? ` (${presence.reason})` : '';
    return `${key} in ${ocp}: ${presence.kind}${reason}`;
  });
  log.debug('observed', {
    request: request.id,
    clusters: migration.clusters.join(', '),
    presence: classifications.join(', ') || undefined,
    task: task && `${task.id}: ${task.kind}`,
    transition,
  });
}

/** Reads the request again, because commands take time. If someone else has changed the migration, it starts afresh. */
async function reload(engine: EngineContext, pass: Pass, index: number): Promise<Pass> {
  const { request } = (await engine.requestStore.read(pass.request.id)) ?? pass;
  return isDeepStrictEqual(request.migrations[index], pass.request.migrations[index])
    ? { ...pass, request }
    : { request, snapshot: startSnapshot(engine) };
}

/** Returns the part of a memory whose change Slack must show even without an event. */
function summarize({
  locations,
  missingClusters,
  inconclusiveOcps,
  delay,
  consoleTask,
}: MigrationMemory = {}) {
  return [locations, missingClusters, inconclusiveOcps, delay?.failure.ocp, consoleTask?.id];
}

function readClocks({ clock, monotonicClock, schedulePolicy }: EngineContext) {
  return {
    wallClock: clock.now(),
    monotonicMs: monotonicClock.now().getTime(),
    calendar: schedulePolicy.calendar,
  };
}

/** Collects the planner's input for the migration at this index. */
export function createPlannerContext(engine: EngineContext, pass: Pass, index: number): PlannerContext {
  return {
    ...pass,
    ...readClocks(engine),
    index,
    migration: getMigration(pass.request, index),
    memory: getMemory(engine, pass.request.id, index),
    isAwaitingSecondRead: isAwaitingSecondRead(engine, pass.request.id),
    ocpNames: engine.ocps.map(({ name }) => name),
    timeouts: engine.timeouts,
  };
}

/** Replaces a migration's memory. A new transition or outage is logged. */
export function saveMemory(
  engine: EngineContext,
  request: MigrationRequest,
  index: number,
  memory: MigrationMemory,
): void {
  const { id } = request;
  if (!request.isApproved || hasEnded(request)) return;
  const before = getMemory(engine, id, index);
  engine.memories.set(id, { ...engine.memories.get(id), [index]: memory });
  const { transition } = memory;
  const fields = { request: id, clusters: getMigration(request, index).clusters.join(', ') };
  if (transition !== undefined && transition !== before.transition) {
    engine.log.info('next step', { ...fields, transition });
  }
  const outage = getOutageLogFields(memory);
  if (outage !== undefined && !isDeepStrictEqual(outage, getOutageLogFields(before))) {
    engine.log.warn('migration delayed', { ...fields, ...outage });
  }
}

/** Names what delays a migration, unless it is an OCP's normal lag behind an operation. */
function getOutageLogFields({ delay }: MigrationMemory) {
  const cause = delay?.failure.cause?.code;
  const isLag = cause === 'operation-unlisted' || cause === 'result-unlisted' || cause === 'cluster-busy';
  if (delay === undefined || isLag) return undefined;
  return { ocp: delay.failure.ocp, cause: cause ?? (delay.isStorage ? 'storage-failed' : 'call-failed') };
}

function noteStorageError(
  engine: EngineContext,
  request: MigrationRequest,
  index: number,
  error: unknown,
): void {
  if (!isStorageError(error)) return;
  const memory = getMemory(engine, request.id, index);
  saveMemory(
    engine,
    request,
    index,
    noteStorageFailure(memory, toFailure(error), readClocks(engine).monotonicMs),
  );
  engine.scheduler.enqueuePublish(request.id);
}
