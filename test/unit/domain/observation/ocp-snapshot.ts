import { getQueryKey, type Query, type Snapshot } from '../../../../src/domain/observation/snapshot.ts';
import { answerQuery, type ReadableState } from '../../../support/domain/ocp-states.ts';

/** The example cluster `payments` has the ID 1 in the source, and gets the ID 5 in a takeover. */
const CLUSTER_IDS = [1, 5];

/** Builds a snapshot with the lists of these OCPs, and with their details about `payments`. */
export function buildOcpSnapshot(states: Pick<ReadableState, 'hz' | 'sh' | 'bj'>): Snapshot {
  const queries: Query[] = [];
  for (const ocp of Object.keys(states)) {
    for (const kind of ['clusters', 'hosts', 'proxies', 'move-out-options', 'backup-support'] as const) {
      queries.push({ kind, ocp });
    }
    for (const kind of ['cluster', 'tasks', 'backups'] as const) {
      queries.push(...CLUSTER_IDS.map((id) => ({ kind, ocp, id })));
    }
  }

  const reads = new Map(queries.map((query) => [getQueryKey(query), answerQuery(states, query)]));
  return { scope: {}, startedAt: 0, reads };
}
