import { expect, it } from 'vitest';
import type { ClusterSummary } from '../../../../src/domain/cluster/cluster.ts';
import { countRetirementProgress } from '../../../../src/domain/inventory/retirement-progress.ts';
import { ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';
import { atMinute } from '../../../support/domain/requests.ts';
import { buildExample, type ExampleName } from '../../../support/views/example-requests.ts';

const PAYMENTS = { ...ORDERS_CLUSTER, name: 'payments', obClusterId: 1001, addresses: ['10.0.1.1'] };

interface ProgressCase {
  readonly title: string;
  /** The requests for `payments`, the oldest first. */
  readonly states: readonly ExampleName[];
  readonly listed?: readonly ClusterSummary[];
  readonly done: number;
  readonly total: number;
}

it.each<ProgressCase>([
  {
    title: 'adds the migrated clusters to the listed ones',
    states: ['completed'],
    listed: [ORDERS_CLUSTER],
    done: 1,
    total: 2,
  },
  {
    title: 'counts a cluster once that was migrated twice',
    states: ['completed', 'completed'],
    done: 1,
    total: 1,
  },
  { title: 'counts a queued cluster once', states: ['scheduled'], listed: [PAYMENTS], done: 0, total: 1 },
  {
    title: 'counts a cluster that came back as left',
    states: ['completed'],
    listed: [PAYMENTS],
    done: 0,
    total: 1,
  },
  {
    title: 'lets the newest request decide',
    states: ['completed', 'problem-task-failed'],
    done: 0,
    total: 1,
  },
  {
    title: 'does not call an unmanaged cluster migrated',
    states: ['follow-up-unmanaged'],
    done: 0,
    total: 1,
  },
  { title: 'counts a confirmed manual takeover', states: ['closed-without-target'], done: 1, total: 1 },
  { title: 'ignores a request that was rolled back', states: ['rolled-back'], done: 0, total: 0 },
  {
    title: 'ignores a Moved Out record',
    states: ['completed'],
    listed: [{ ...PAYMENTS, status: 'MOVED_OUT' }],
    done: 1,
    total: 1,
  },
  {
    title: 'ignores a stale record',
    states: ['completed'],
    listed: [
      { ...PAYMENTS, status: 'TAKINGOVER' },
      { ...PAYMENTS, ocp: 'sh' },
    ],
    done: 1,
    total: 1,
  },
  {
    title: 'leaves out a suspected metadata cluster',
    states: ['completed'],
    listed: [{ ...ORDERS_CLUSTER, name: 'ocp_meta' }],
    done: 1,
    total: 1,
  },
])('$title', ({ states, listed = [], done, total }) => {
  const requests = states.map((state, minute) => ({
    ...buildExample(state).request,
    requestedAt: atMinute(minute).toISOString(),
  }));
  const listings = ['hz', 'sh'].map((ocp) => ({
    ocp,
    clusters: listed.filter((cluster) => cluster.ocp === ocp),
  }));

  expect(countRetirementProgress('hz', requests, listings)).toEqual({
    kind: 'counted',
    ocp: 'hz',
    done,
    total,
  });
});

it('has no count while the OCP cannot be read', () => {
  const listings = [{ ocp: 'hz', unreadable: { message: 'No response.' } }];
  expect(countRetirementProgress('hz', [buildExample('completed').request], listings)).toEqual({
    kind: 'unknown',
    ocp: 'hz',
  });
});
