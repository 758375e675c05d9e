/** Ends the stalls that need no operator, once their cause is gone. */

import { omit } from 'es-toolkit';
import { isFailedLogin } from '../../../domain/failure/failure.ts';
import { requireTaskOperation } from '../../../domain/migration/migration.ts';
import { decideNextStep } from '../../../domain/migration/state-machine.ts';
import { getClusterSpec } from '../../../domain/request/request.ts';
import type { DetailedObservation } from '../../../domain/step-rules/detailed-observation.ts';
import { canRecheck, isSameBlocker } from '../../../domain/step-rules/preconditions.ts';
import { findObstacle, isBlockedByGroup } from '../../../domain/step-rules/proxies.ts';
import { ignoreUnknown } from '../../observation/unknown-fact.ts';
import type { Attempt } from '../attempt.ts';
import { endStall, stall } from '../delays.ts';
import { CONTINUE, requeueAfter, type StepResult } from '../step-result.ts';
import { loadBackupSecrets } from './backup-restoration.ts';
import { deliverCredentials } from './credential-delivery.ts';
import { observeHosts } from './host-deletion.ts';
import { checkObstaclesAndFetchFacts } from './move-out.ts';
import { runPreflightAndPrecheck } from './preparation.ts';
import { checkProxyGroup } from './proxy-move-out.ts';
import { checkTakeover } from './takeover.ts';
import { fetchTaskToRecover } from './task-recovery.ts';

/**
 * Ends a stall that an outage has caused, once the step that failed works again. The cluster lists may be readable
 * while the precheck, for example, still times out. Ending the stall then would only lead to the next one.
 *
 * @throws {UnknownFactError} If the outage lasts.
 */
export async function continueAfterOutage(
  attempt: Attempt,
  observation: DetailedObservation,
): Promise<StepResult> {
  // Find the step that would follow the stall. That needs the hosts, which are not read during such a stall.
  const unstalled = omit(attempt.migration, ['stallReason']);
  const { hosts } = await observeHosts(attempt, unstalled, observation);
  const step = decideNextStep(unstalled, { ...observation, hosts });

  // A step's case must repeat every read whose failure the step does not catch, and only then end the stall. Otherwise
  // the stall ends at once, and returns with a new alert every few minutes. Any result will do, because only an outage
  // makes a read throw.
  switch (step.kind) {
    case 'move-out': {
      const check = await checkObstaclesAndFetchFacts(attempt, step.intent);
      if (check.kind === 'proxy-wait') await checkProxyGroup(attempt, check.proxies);

      // The outage may have been Slack's. No read shows whether Slack works again, so the delivery itself is tried.
      if (check.kind === 'passed' && attempt.migration.history.startedAt !== undefined) {
        const next = {
          clusterSpec: getClusterSpec(attempt.migration, step.intent.cluster),
          facts: check.facts,
        };
        const delivery = await deliverCredentials(attempt, [...check.checkedClusters, next]);
        if (delivery === 'stalled') return CONTINUE;
      }
      return endStall(attempt);
    }
    case 'takeover':
      await checkTakeover(attempt, step.intent);
      return endStall(attempt);
    case 'recreate-backups':
      await loadBackupSecrets(attempt);
      return endStall(attempt);
    case 'recover-task':
      await fetchTaskToRecover(attempt, requireTaskOperation(attempt.migration));
      return endStall(attempt);

    // These read nothing more from an OCP or the secrets, or handle such a failure themselves.
    case 'delete-hosts':
    case 'report-failed-task':
    case 'store':
    case 'wait':
    case 'retry':
    case 'end-outage':
      return endStall(attempt);
  }
}

/** Polls a stalled or blocked migration slowly, and lets a blocked one continue once nothing is in its way. */
export async function watchStall(attempt: Attempt): Promise<StepResult> {
  const { migration, memory } = attempt;
  const { stalledPollMs, blockedRecheckMs } = attempt.engine.timeouts;
  const keepWaiting = requeueAfter(stalledPollMs);

  // One that another migration keeps from moving its OBProxies out continues as soon as that one can start.
  if (isBlockedByGroup(migration)) {
    return findObstacle(attempt.context) === undefined ? endStall(attempt) : keepWaiting;
  }
  if (!canRecheck(migration)) return keepWaiting;

  // The checks are repeated every ten minutes, counted from the first poll.
  const { monotonicMs } = attempt.context;
  const { recheckTimerStartedAt } = memory.state;
  if (recheckTimerStartedAt === undefined) memory.startRecheckTimer();
  if (monotonicMs - (recheckTimerStartedAt ?? monotonicMs) < blockedRecheckMs) return keepWaiting;

  const checks = await ignoreUnknown(runPreflightAndPrecheck(attempt, migration));
  if (checks?.kind === 'passed') return endStall(attempt);

  // The same blocker is not reported twice. But a failed login is always recorded, because that stops these checks.
  // After a failed read the migration stays blocked, for the reason that is already on its card.
  if (checks !== undefined) {
    const isReported = isSameBlocker(checks.failure, migration.history.stall?.failure);
    if (!isReported || isFailedLogin(checks.failure)) return stall(attempt, 'blocked', checks.failure);
  }
  memory.startRecheckTimer();
  return keepWaiting;
}
