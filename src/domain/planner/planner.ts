/**
 * The planner decides what Moveout does next for a migration, as a pure function. It observes the migration in a snapshot,
 * asks the transition table (`migration/state-machine.ts`) for the next step, and turns that step into commands.
 */

import type { NextStep } from '../migration/effects.ts';
import type { Failure } from '../migration/failure.ts';
import { isPending } from '../migration/migration.ts';
import { decideNextStep } from '../migration/state-machine.ts';
import { isUnderControl, isWatched } from '../migration/watchdog.ts';
import { IncompleteSnapshotError, UnknownFactError } from '../observation/snapshot.ts';
import type { Operation } from '../request/events.ts';
import { planBackups } from './backups.ts';
import { getResponsibleOcp, hasDelayLasted, planBackoff, planOutage, planRetry } from './delays.ts';
import { observeHosts, planHostDeletion } from './host-deletion.ts';
import type { MigrationMemory } from './memory.ts';
import type { DetailedObservation } from './observation.ts';
import { observeMigration } from './observation.ts';
import { planMoveOut, planTakeover } from './operations.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { planNewAttempt, record, remember } from './plan.ts';
import { planRecheck } from './preparation.ts';
import { needsConfirmation, planReaction } from './reactions.ts';
import { describeFailedTask, planTaskRecovery } from './task-recovery.ts';
import type { Lane } from './turns.ts';
import { findLane, planSchedule, planWaiting } from './turns.ts';

/** Plans the next commands for a migration, or how long it waits. The result has the migration's whole memory. */
export function planMigration(input: PlannerContext, lane: Lane): Plan {
  const memory = forgetOutdated(input);
  // Another lane's snapshot may be older than the rejected write.
  const canConfirm = lane === 'active' && input.migration.stallReason === undefined;
  const plan = planWith(input, memory, (context) => {
    // The result of a write counts even if the migration has changed lanes with it.
    const result = context.result ?? (canConfirm ? memory.rejection : undefined);
    const reaction = result && planReaction(context, result);
    if (reaction !== undefined) return reaction;
    if (findLane(context) !== lane) return lane === 'active' ? planSchedule(context) : {};
    const { observation, memory: observed } = observeMigration(context);
    return planWith(context, observed, (informed) => planNextStep(informed, observation));
  });
  const { migration, now } = input;
  const since = isWatched(migration, plan.memory?.locations) ? (memory.watchedSince ?? now) : undefined;
  // A decision may end a stall during a slow read, long before the next plan.
  const watchedSince = migration.stallReason === undefined ? since : now;
  const due = lane !== 'active' && plan.waitMs !== undefined && { dueAt: now + plan.waitMs };
  return { ...plan, memory: { ...plan.memory, ...due, watchedSince } };
}

/** Runs one stage of planning. What was learned before it is kept, even if the stage lacks a fact. */
function planWith(
  before: PlannerContext,
  learned: MigrationMemory,
  stage: (context: PlannerContext) => Plan,
): Plan {
  const context = { ...before, memory: { ...before.memory, ...learned } };
  try {
    return remember(learned, stage(context));
  } catch (error) {
    if (error instanceof UnknownFactError) return remember(learned, planOutage(context, error.failure));
    if (!(error instanceof IncompleteSnapshotError)) throw error;
    return { commands: [{ kind: 'observe', queries: error.queries }], memory: learned };
  }
}

function planNextStep(context: PlannerContext, observation: DetailedObservation): Plan {
  const { migration, snapshot } = context;
  if (observation.news.length > 0) return record(...observation.news);
  const { hosts, hostWait } = observeHosts(context, observation);
  const input = { ...observation, hosts, hasDelayLasted: hasDelayLasted(context) };
  // A waiting migration has no stored progress, so after a restart the watchdog counts from the first look at it.
  const isFirstLook = isPending(migration) && context.memory.underControlAt === undefined;
  const progress =
    isFirstLook || isUnderControl(migration, input) ? { underControlAt: snapshot.startedAt } : {};
  const waiting = planWaiting(context, observation);
  if (waiting !== undefined) return { ...remember(progress, waiting), basis: observation };

  const step = decideNextStep(migration, input);
  const transition = step.kind === 'wait' ? undefined : step.transition;
  const plan = planWith(context, { hostWait, transition, ...progress }, (informed) =>
    planStep(informed, step, input),
  );
  return { ...plan, basis: { ...observation, transition: step.transition } };
}

function planStep(context: PlannerContext, step: NextStep, observation: DetailedObservation): Plan {
  switch (step.kind) {
    case 'record':
      return record(...step.events);
    case 'resume':
      return planResumption(context, observation);
    case 'retry':
      return planRetry(context, step.failure ?? explainLag(context));
    case 'send':
      return planBackoff(context) ?? planOperation(context, step.intent);
    case 'delete-hosts':
      return planBackoff(context) ?? planHostDeletion(context, step.hosts);
    case 'report-failed-task':
      return record(describeFailedTask(context, observation));
    case 'recover-task':
      return planBackoff(context) ?? planTaskRecovery(context);
    case 'recreate-backups':
      return planBackups(context, observation);
    case 'wait':
      return planPoll(context, observation);
  }
}

function planOperation(context: PlannerContext, operation: Operation): Plan {
  const plan =
    operation.kind === 'move-out' ? planMoveOut(context, operation) : planTakeover(context, operation);
  const isSent = plan.commands?.some(
    (command) => command.kind === 'send' && command.write.kind === operation.kind,
  );
  // What was observed before an operation says nothing about the time after it.
  return isSent ? remember({ locations: undefined, task: undefined }, plan) : plan;
}

/** Ends a stall on an outage, but only once the next step gets further than the step that failed. */
function planResumption(context: PlannerContext, observation: DetailedObservation): Plan {
  const backoff = planBackoff(context);
  if (backoff !== undefined) return backoff;
  const { stallReason: _, ...migration } = context.migration;
  const resumed = { ...context, migration, isRefreshed: true };
  const step = decideNextStep(migration, { ...observation, hosts: observeHosts(resumed, observation).hosts });
  const trial = step.kind === 'send' ? planOperation(resumed, step.intent) : {};
  // Only a delivery shows whether Slack accepts the file again.
  const [command] = trial.commands ?? [];
  if (command?.kind === 'send' && command.write.kind === 'deliver-credentials') return trial;
  return planNewAttempt();
}

function planPoll(context: PlannerContext, { hosts }: DetailedObservation): Plan {
  const { migration, timeouts } = context;
  const noDelay = { delay: undefined };
  if (migration.stallReason !== undefined)
    return remember(noDelay, planRecheck(context) ?? { waitMs: timeouts.stalledPollMs });
  if (hosts?.failure !== undefined) return planRetry(context, hosts.failure);
  return { waitMs: hosts === undefined ? timeouts.taskPollMs : timeouts.retryDelayMs, memory: noDelay };
}

/** Says that an OCP responds, but does not show the open operation or its result yet. */
function explainLag(context: PlannerContext): Failure {
  const ocp = getResponsibleOcp(context);
  const code = context.migration.operation.kind === 'sent' ? 'operation-unlisted' : 'result-unlisted';
  return { cause: { code, ocp }, ocp };
}

/** Drops what a migration's new events or its last write have made obsolete. */
function forgetOutdated({ memory, migration, result }: PlannerContext): MigrationMemory {
  const before = memory.migration?.history;
  const { changeSeq, decisionSeq } = migration.history;
  return {
    ...memory,
    ...(before?.changeSeq !== changeSeq && {
      delay: undefined,
      recheckTimerStartedAt: undefined,
      backups: undefined,
      dueAt: undefined,
    }),
    // An operator's decision is tried at once, and may have waived a sighting.
    ...(before?.decisionSeq !== decisionSeq && {
      backoff: undefined,
      sightings: memory.sightings?.filter(({ ocp }) => !migration.waivedOcps?.includes(ocp)),
    }),
    ...(result !== undefined && result.outcome !== 'not-sent' && { backoff: undefined }),
    ...(result !== undefined && { rejection: needsConfirmation(result) ? result : undefined }),
    ...(migration.operation.kind !== 'sent' && { rejection: undefined }),
    migration,
  };
}
