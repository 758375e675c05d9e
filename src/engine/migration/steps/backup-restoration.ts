/** Recreates the backup strategies in the OCP that has taken the clusters over, which makes no backups without them. */

import { isClusterScope } from '../../../domain/backup/backup-scope.ts';
import { getRecordedStates, getRecords } from '../../../domain/backup/backup-setup.ts';
import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../../domain/cluster/cluster-spec.ts';
import { listPreviousStrategies } from '../../../domain/migration/history.ts';
import { isManaging } from '../../../domain/observation/presence.ts';
import type { RequestSecrets } from '../../../domain/request/secrets.ts';
import {
  findSavedSettings,
  getBackupPollMs,
  hasMissingBackupChanged,
  listMissingBackups,
  listStateChanges,
  type ObservedStrategy,
  selectStrategies,
  toStrategyState,
} from '../../../domain/step-rules/backups.ts';
import type { DetailedObservation } from '../../../domain/step-rules/detailed-observation.ts';
import { sortBy } from '../../../lib/sorting.ts';
import { fetchStrategyStates } from '../../observation/backup-check.ts';
import { requireFact } from '../../observation/unknown-fact.ts';
import { loadRequestSecrets } from '../../secrets/request-secrets.ts';
import type { Attempt } from '../attempt.ts';
import { send } from '../calls.ts';
import { endStall } from '../delays.ts';
import { CONTINUE, requeueAfter, type StepResult } from '../step-result.ts';

/**
 * Sends the missing strategies, and waits for them. The migration stalls if it has to give up one that was promised.
 */
export async function restoreBackupStrategies(
  attempt: Attempt,
  observation: DetailedObservation,
): Promise<StepResult> {
  const secrets = await loadBackupSecrets(attempt);
  const observe = () => observeStrategies(attempt, observation, secrets);
  const strategies = await observe();
  const hasGivenUp = attempt.migration.stallReason === 'backups-failed';

  // Only newer reads show what has become of the strategies that are sent here.
  if (!hasGivenUp && selectStrategies(attempt.context, strategies, 'send').length > 0) {
    await sendStrategies(attempt, strategies, observe);
    return awaitBackups(attempt);
  }

  const changes = listStateChanges(strategies);
  if (changes.length > 0) {
    await attempt.store(...changes);
    return CONTINUE;
  }

  // Once Moveout has given up, it only watches whether something changes. Until then, it waits for the strategies that
  // OCP may still set up.
  const { context } = attempt;
  if (hasGivenUp) {
    return hasMissingBackupChanged(context, strategies)
      ? endStall(attempt)
      : requeueAfter(context.timeouts.stalledPollMs);
  }
  if (selectStrategies(context, strategies, 'wait').length > 0) return awaitBackups(attempt);

  const missingBackups = listMissingBackups(context, strategies);
  const { locations } = observation;
  if (missingBackups.length === 0) await attempt.store({ type: 'backups-recreated' });
  else await attempt.store({ type: 'stalled', reason: 'backups-failed', missingBackups, locations });
  return CONTINUE;
}

/**
 * Loads the secrets, which hold the saved strategies. The step goes on without any other read that fails.
 *
 * @throws {UnknownFactError} If they cannot be read.
 */
export function loadBackupSecrets({ engine, request, reportFailure }: Attempt): Promise<RequestSecrets> {
  return requireFact(loadRequestSecrets(engine.secretStore, request.id), reportFailure);
}

/** Sends the strategies one by one. They share one report from OCP, because that costs a call for every tenant. */
async function sendStrategies(
  attempt: Attempt,
  initial: readonly ObservedStrategy[],
  observe: () => Promise<ObservedStrategy[]>,
): Promise<void> {
  let strategies = initial;
  for (let count = 0; count < initial.length; count += 1) {
    const [next] = selectStrategies(attempt.context, strategies, 'send');
    if (next?.settings === undefined) return;

    const { cluster, entry, scope, settings } = next;
    const result = await send(attempt, entry.ocp, (client) =>
      client.createBackupStrategy(entry.id, settings),
    );

    // The client returns OCP's rejection of a strategy as a value, so any failure means that OCP has not decided.
    const states = { [scope]: toStrategyState(result.outcome === 'accepted' ? result.value : undefined) };
    await attempt.storeResponse({
      type: 'strategy-states-changed',
      cluster,
      entry: { ocp: entry.ocp, id: entry.id },
      states,
    });

    // A tenant's result decides whether its cluster's strategy may follow.
    strategies = await observe();
  }
}

/** Waits for OCP. The start of the wait is stored, so that a restart does not prolong it. */
async function awaitBackups(attempt: Attempt): Promise<StepResult> {
  if (attempt.migration.history.backupsAwaitedAt === undefined) {
    await attempt.store({ type: 'backups-awaited' });
  }
  return requeueAfter(getBackupPollMs(attempt.context));
}

/** Reads what has become of each strategy that the clusters had before their move-out, in the order of sending. */
async function observeStrategies(
  attempt: Attempt,
  { reports }: DetailedObservation,
  secrets: RequestSecrets,
): Promise<ObservedStrategy[]> {
  const { reader } = attempt;
  const { clusterSpecs, history } = attempt.migration;

  // Moveout creates nothing in a third OCP.
  const managingReports = reports.filter(({ role, presence }) => role !== undefined && isManaging(presence));

  async function observeCluster(clusterSpec: ClusterSpec): Promise<ObservedStrategy[]> {
    // The strategies belong in the OCP that manages the cluster now: the target, or the source after a rollback. The
    // table chooses this step only once each cluster has such an entry.
    const cluster = getClusterKey(clusterSpec);
    const entry = managingReports.findLast(({ key }) => key === cluster)?.presence.entry;
    if (entry === undefined) return [];

    const setup = history.backupSetups[cluster];
    const records = getRecords(setup, entry);
    const strategies = listPreviousStrategies(history, clusterSpec);
    const lastStates = getRecordedStates(setup, entry);
    const states = await fetchStrategyStates(reader.from(entry.ocp), { entry, strategies, lastStates });
    return Object.entries(states).map(([scope, state]) => {
      const settings = findSavedSettings(scope, strategies, secrets.strategies?.[cluster]);
      return { cluster, entry, scope, state, record: records[scope], settings };
    });
  }
  const strategiesByCluster = await Promise.all(clusterSpecs.map(observeCluster));

  // The strategies of tenants come first, because a tenant that has none yet would inherit its cluster's.
  return sortBy(strategiesByCluster.flat(), ({ scope }) => (isClusterScope(scope) ? 1 : 0));
}
