/**
 * Takes the steps of a migration.
 *
 * Moveout may restart, and someone may move a cluster in a console, between any two steps. So each one begins by
 * observing where the clusters are, and the transition table (`domain/migration/state-machine.ts`) then chooses it.
 */

import { requireTaskOperation } from '../../domain/migration/migration.ts';
import { explainLag } from '../../domain/step-rules/delay-limits.ts';
import type { DetailedObservation } from '../../domain/step-rules/detailed-observation.ts';
import { findStartTime, type Lane } from '../../domain/step-rules/turns.ts';
import { tryRead } from '../observation/unknown-fact.ts';
import type { Attempt } from './attempt.ts';
import { noteDelay, retryOrStall, retryShortly, unlessBackingOff } from './delays.ts';
import { chooseStep } from './next-step.ts';
import { recordRejection } from './operation-sender.ts';
import { CONTINUE, requeueAfter, type StepResult } from './step-result.ts';
import { restoreBackupStrategies } from './steps/backup-restoration.ts';
import { deleteHosts } from './steps/host-deletion.ts';
import { moveOut } from './steps/move-out.ts';
import { continueAfterOutage, watchStall } from './steps/stall-recovery.ts';
import { takeOver } from './steps/takeover.ts';
import { reportFailedTask } from './steps/task-failure.ts';
import { recoverTask } from './steps/task-recovery.ts';

const UNTIL_REQUEST_CHANGES = requeueAfter(Number.POSITIVE_INFINITY);

/**
 * Observes a migration and takes its next step, if it belongs to this lane.
 *
 * @throws {SupersededError} If a concurrent change has made the step obsolete.
 */
export async function takeNextStep(attempt: Attempt, lane: Lane): Promise<StepResult> {
  // All lanes share the memory, so another lane must return before it can end the delay.
  const turn = attempt.beginStep();
  if (turn.lane !== lane) return lane === 'active' ? awaitStartTime(attempt) : UNTIL_REQUEST_CHANGES;

  const run = await tryRead(runStep(attempt));
  if (run.kind === 'known' && run.value.kind === 'continue') return CONTINUE;

  // A wait or a delay can outlast a change to the request, so no obsolete step may begin one.
  await attempt.assertCurrent();
  const result = run.kind === 'known' ? run.value : await retryOrStall(attempt, run.failure);
  if (result.kind === 'continue') return result;

  // A wait without a failure means that the delay is over.
  if (result.delay === undefined) attempt.memory.endDelay();
  else noteDelay(attempt, result.delay);
  return result;
}

/** Chooses a step, and runs it. The numbers give the order for a migration of `payments` from OCP hz to OCP sh. */
async function runStep(attempt: Attempt): Promise<StepResult> {
  const { step, observation } = await chooseStep(attempt);
  switch (step.kind) {
    // 1. Wait for the migration's turn and its start time.
    case 'await-turn':
      return requeueAfter(step.waitMs);
    // 2. Check everything, deliver the credentials, and have hz move `payments` out.
    case 'move-out':
      return unlessBackingOff(attempt, () => moveOut(attempt, step));
    // 3. Have hz delete the approved hosts that the move-out has left behind.
    case 'delete-hosts':
      return unlessBackingOff(attempt, () => deleteHosts(attempt, step.hosts));
    // 4. Have sh take `payments` over.
    case 'takeover':
      return unlessBackingOff(attempt, () => takeOver(attempt, step));
    // 5. Recreate the backup strategies in sh.
    case 'recreate-backups':
      return restoreBackupStrategies(attempt, observation);

    // After each of those, wait for OCP, and record what it has done.
    case 'wait':
      return poll(attempt, observation);
    case 'store':
      await attempt.store(...step.events);
      return CONTINUE;
    case 'rejected':
      return recordRejection(attempt, step);

    // An obstacle is retried, and stalls the migration if it lasts. Without a failure, OCP merely lags behind.
    case 'retry':
      return retryShortly(attempt, step.failure ?? explainLag(attempt.context));
    case 'end-outage':
      return unlessBackingOff(attempt, () => continueAfterOutage(attempt, observation));

    // If OCP's task fails, an operator chooses how to continue.
    case 'report-failed-task':
      return reportFailedTask(attempt, requireTaskOperation(attempt.migration), observation);
    case 'recover-task':
      return unlessBackingOff(attempt, () => recoverTask(attempt, requireTaskOperation(attempt.migration)));
  }
}

/** Announces the start time of the next migration, which is in the waiting lane, and wakes the active one up for it. */
async function awaitStartTime(attempt: Attempt): Promise<StepResult> {
  const { context } = attempt;
  const startTime = findStartTime(context);
  if (startTime === undefined) return UNTIL_REQUEST_CHANGES;
  if (startTime === 'never' || startTime <= context.wallClock) return CONTINUE;

  const until = startTime.toISOString();
  if (until === context.migration.history.scheduledFor) {
    return requeueAfter(startTime.getTime() - context.wallClock.getTime());
  }
  await attempt.store({ type: 'scheduled', until });
  return CONTINUE;
}

/** Decides when to look again at a migration for which the table has nothing to do. */
async function poll(attempt: Attempt, { hosts }: DetailedObservation): Promise<StepResult> {
  const { memory } = attempt;
  const { timeouts } = attempt.engine;

  if (attempt.migration.stallReason !== undefined) return watchStall(attempt);

  // The wait for the hosts' deletion has a time limit of its own, and counts as a delay only if they cannot be read.
  if (hosts?.failure !== undefined) return retryShortly(attempt, hosts.failure);
  if (hosts !== undefined) return requeueAfter(timeouts.retryDelayMs);

  // Otherwise OCP's task is running.
  memory.forgetWaitBeforeRestart();
  return requeueAfter(timeouts.taskPollMs);
}
