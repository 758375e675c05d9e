import { expect, it, vi } from 'vitest';
import type { EventBody } from '../../../src/domain/events/events.ts';
import { getMigration, hasEnded } from '../../../src/domain/request/request.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { fetchTaskReport } from '../../../src/engine/observation/task-reader.ts';
import { getActivity } from '../../../src/engine/status-reader.ts';
import { APPROVAL, createIdleEngine, NO_RESPONSE } from '../../support/app/idle-engine.ts';
import { buildTask, ORDERS_CLUSTER } from '../../support/domain/clusters.ts';
import {
  foldEventBodies,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TWO_MIGRATIONS,
} from '../../support/domain/requests.ts';

const secondStarted = { type: 'started' as const, clusters: [], migration: 1 };
const running = inFirstMigration({ type: 'started', clusters: [PAYMENTS] }, ...MOVE_OUT_EVENTS.slice(0, 2));
const stalled = { type: 'stalled', reason: 'task-failed', migration: 0 } as const;
const ended = { type: 'ended', outcome: 'migrated', migration: 0 } as const;

it.each<[string, EventBody[], object]>([
  ['has not started', [], { pace: 'idle', hasStall: true, migrationIndex: 0, requestCount: 2 }],
  ['is running', running, { pace: 'running', ocp: 'hz', task: { subtasks: [{ host: 'payments-a1' }] } }],
  ['has stalled', [...running, stalled, secondStarted], { pace: 'stalled', migrationIndex: 0 }],
  [
    'has ended, like the next',
    [...running, ended, secondStarted, { ...ended, migration: 1 }],
    { pace: 'idle', hasStall: false, migrationIndex: 1 },
  ],
])('reports the activity and the task of a request whose migration %s', async (_, events, expected) => {
  const { engine, request, memories, id, hz } = await createIdleEngine([APPROVAL, ...events], TWO_MIGRATIONS);
  hz.fetchTask = async () =>
    buildTask(8, 'running', { subtasks: [{ id: 1, name: '', status: '', host: '10.0.1.1' }] });
  memories.set('MO-OTHER', {}).set(id, { 0: { migration: getMigration(foldEventBodies([stalled]), 0) } });
  expect({ ...getActivity(engine, request), ...(await fetchTaskReport(engine, request)) }).toMatchObject(
    expected,
  );
  memories.set(id, { 1: { delay: { failure: {}, since: 0 } } });
  expect(getActivity(engine, request).pace).toBe(hasEnded(request) ? 'idle' : 'running');
});

it('preselects and counts clusters, and says why each of the others is left out', async () => {
  const { engine, hz } = await createIdleEngine();
  const names = [
    'unread',
    'suspect',
    'ocp_meta',
    'payments',
    'primary',
    ...Array.from({ length: 51 }, (_, index) => `z${index}`),
  ];
  hz.listClusters = async () =>
    names.map((name, id) => ({
      ...ORDERS_CLUSTER,
      name,
      id,
      obClusterId: 1001,
      type: name === 'unread' ? 'STANDBY' : 'PRIMARY',
      standbys: name === 'primary' ? [{ id: 0, name: 'unread', obClusterId: 1001 }] : [],
    }));
  hz.fetchResources = async () => ({ hosts: [], proxies: [], arbitration: [] });
  hz.listTenantNames = vi.fn(async (id) =>
    id === 0 ? Promise.reject(NO_RESPONSE) : [id === 1 ? 'ocp_meta' : 'sys'],
  );
  const port = createEngine(engine);
  const { omitted } = await port.fetchPreselection('hz');
  expect(omitted.map(({ migration, reason }) => `${migration[0]?.name} ${reason}`).join(', ')).toBe(
    'ocp_meta suspected-metadata, payments locked, unread tenants-unread, suspect suspected-metadata, z50 over-limit',
  );
  expect(hz.listTenantNames).toHaveBeenCalledTimes(53);
  expect(Object.fromEntries(await port.countEligibleClusters(await port.fetchListings()))).toEqual({
    hz: 54,
    sh: 0,
  });
});

it('freshly reads the facts of up to 50 clusters that have not moved out, and fails if one has disappeared', async () => {
  const { engine, hz, sh } = await createIdleEngine();
  hz.listClusters = async () => [ORDERS_CLUSTER, { ...ORDERS_CLUSTER, status: 'MOVED_OUT' }];
  hz.fetchCluster = async () => undefined;
  const port = createEngine({ ...engine, ocps: [{ ...hz, recent: sh }] });
  await expect(port.fetchSelectedFacts('hz', Array(50).fill('orders:1002'), false)).rejects.toThrow(
    'not-listed',
  );
});
