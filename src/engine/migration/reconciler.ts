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
 * Advances each migration in one lane of a request (active, blocked or waiting) until it has to wait.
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

  // Every change to the request runs this queue. The active lane always proceeds, but blocked and waiting migrations
  // are observed only when one is due. `idleMs` is the time until then, and infinite if the lane is empty.
  if (lane !== 'active') {
    const memory = engine.memories.get(requestId) ?? {};
    const idleMs = getTimeUntilWatch({ ...readClocks(engine), request }, lane, memory);
    if (idleMs > 0) return toDueTime(engine, idleMs);
  }

  // The planner is asked about every migration, and observes only those of this lane. Each migration hands
  // its snapshot to the next, so that they share the reads of each OCP's lists.
  let waitMs = Number.POSITIVE_INFINITY;
  let shared: Pass = { request, snapshot: startSnapshot(engine) };
  const errors: unknown[] = [];
  for (const index of request.migrations.keys()) {
    try {
      const { pass, plan } = await runMigration(engine, shared, index, lane);

      // The lane runs again when its shortest wait ends. A plan without `waitMs` waits until the request changes.
      if (plan.waitMs !== undefined) waitMs = Math.min(waitMs, plan.waitMs);

      // A precheck can be slow, which leaves the other reads too old to hand on.
      const hasRunPrecheck = getPrechecks(pass.snapshot).size > 0;
      shared = { request: pass.request, snapshot: hasRunPrecheck ? startSnapshot(engine) : pass.snapshot };
    } catch (error) {
      // One migration's error must not hold up the others, so it is thrown only at the end.
      noteStorageError(engine, request, index, error);
      errors.push(error);

      // The migration may have stored events or made writes before it failed, so the next one starts afresh.
      const stored = await engine.requestStore.read(requestId);
      shared = { request: stored?.request ?? request, snapshot: startSnapshot(engine) };
    }
  }

  if (errors.length > 0) throw errors[0];
  return toDueTime(engine, waitMs);
}

/** Returns when a wait ends; `undefined` if it is infinite. */
function toDueTime(engine: EngineContext, waitMs: number): Date | undefined {
  return Number.isFinite(waitMs) ? getTimeAfter(engine, waitMs) : undefined;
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

    // The plan's memory is complete, so it replaces the old one.
    saveMemory(engine, request, index, plan.memory ?? {});

    // Slack shows some observations that no event records, such as an OCP that has stopped responding.
    // The publisher may run between two plans, so a change counts even if a later plan reverses it.
    if (!isDeepStrictEqual(pickPublishedFacts(plan.memory), pickPublishedFacts(context.memory))) {
      needsPublishing = true;
    }

    // A plan without commands means that the migration has to wait.
    if (plan.commands === undefined) {
      if (needsPublishing) engine.scheduler.enqueuePublish(request.id);
      return { pass, plan };
    }

    const executed = await executeCommands(engine, pass, index, plan.commands);
    pass = await reloadRequest(engine, executed, index);
  }

  throw new Error(`The planner did not wait within ${MAX_ROUNDS} rounds for migration ${index}.`);
}

/** Logs how each OCP's response was classified, and the transition that was chosen. It names only codes. */
function logObservation(
  { log }: EngineContext,
  { request, migration }: PlannerContext,
  { basis, commands }: Plan,
): void {
  // The basis is the observation from which a plan follows. Some plans need none, such as the reaction to a write.
  if (basis === undefined) return;

  // A plan that needs more reads is made again, so its observation would be logged twice.
  if (commands?.[0]?.kind === 'observe') return;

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

/** Reads the request again before the next plan, because a user may have acted while the commands ran. */
async function reloadRequest(engine: EngineContext, pass: Pass, index: number): Promise<Pass> {
  const stored = await engine.requestStore.read(pass.request.id);
  const request = stored?.request ?? pass.request;
  if (isDeepStrictEqual(request.migrations[index], pass.request.migrations[index])) {
    return { ...pass, request };
  }

  // Someone else has changed this migration. The reads and the last result may predate that, so they are dropped.
  return { request, snapshot: startSnapshot(engine) };
}

/** Returns the part of a memory whose change Slack must show even without an event. */
function pickPublishedFacts(memory: MigrationMemory = {}) {
  return {
    locations: memory.locations,
    missingClusters: memory.missingClusters,
    inconclusiveOcps: memory.inconclusiveOcps,
    delayingOcp: memory.delay?.failure.ocp,
    consoleTaskId: memory.consoleTask?.id,
  };
}

/** Returns the planner's view of time: both clocks, and the calendar. */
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
  // The engine keeps a memory only for the requests that it is working on.
  if (!request.isApproved || hasEnded(request)) return;

  const { id } = request;
  const before = getMemory(engine, id, index);
  engine.memories.set(id, { ...engine.memories.get(id), [index]: memory });

  // The memory is saved after every plan, so a step or an outage is logged only if it differs from the last one.
  // A step is a row of the transition table.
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

/** Returns the OCP and the cause of a migration's delay; `undefined` if there is no delay that is worth a warning. */
function getOutageLogFields({ delay }: MigrationMemory) {
  if (delay === undefined) return undefined;

  // It is normal for an OCP to lag behind an operation: it does not list the task or the result yet, or the arriving
  // cluster has no stable status yet.
  const cause = delay.failure.cause?.code;
  const isLag = cause === 'operation-unlisted' || cause === 'result-unlisted' || cause === 'cluster-busy';
  if (isLag) return undefined;

  const defaultCause = delay.isStorage ? 'storage-failed' : 'call-failed';
  return { ocp: delay.failure.ocp, cause: cause ?? defaultCause };
}

/** If the error comes from the storage, remembers it as a delay, so that the card shows it without an event. */
function noteStorageError(
  engine: EngineContext,
  request: MigrationRequest,
  index: number,
  error: unknown,
): void {
  if (!isStorageError(error)) return;

  const memory = getMemory(engine, request.id, index);
  const { monotonicMs } = readClocks(engine);
  saveMemory(engine, request, index, noteStorageFailure(memory, toFailure(error), monotonicMs));
  engine.scheduler.enqueuePublish(request.id);
}
