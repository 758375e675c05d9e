/**
 * A migrated cluster gets its backup strategies back, and whatever it still lacks is reported as a
 * follow-up. This holds across requests and repeated migrations.
 */

import { afterEach, beforeEach, expect, it } from 'vitest';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { BackupOutcome } from '../../../src/domain/follow-up/backup-strategy.ts';
import { checkAllClusters, listClusterFollowUps } from '../../../src/engine/follow-up/follow-up-checker.ts';
import { reconcileRequest } from '../../../src/engine/request/request-reconciler.ts';
import { deleteStaleSecrets } from '../../../src/engine/secrets/request-secrets.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { type InjectedFault, NO_RESPONSE, REJECTED } from '../../support/fault-injector.ts';
import { moveOutManually, stallOnRejectedTakeover, takeOverManually } from '../../support/scenarios.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

/** Lists the open follow-ups by kind and scope, such as `backups-off ledger`. */
function listFollowUps(): readonly string[] {
  const followUps = listClusterFollowUps(harness.engine()).flatMap((cluster) => cluster.followUps);
  return followUps
    .map((followUp) => {
      const scope = 'strategy' in followUp ? followUp.strategy?.scope : undefined;
      return scope ? `${followUp.kind} ${scope}` : followUp.kind;
    })
    .sort();
}

async function migrate(name: string, target = 'sh'): Promise<void> {
  const id = await harness.submitApprovedMigration(
    [name],
    {},
    { source: target === 'sh' ? 'hz' : 'sh', target },
  );
  expect(summarizeState(await harness.run(id))).toBe('migrated');
}

/** Advances the clock by a day, marks all events as posted to Slack, and checks the clusters again. */
async function advanceOneDay(): Promise<void> {
  const { requestStore } = harness.engine();
  harness.advanceClock(DAY_MS);
  await checkClustersTwice();
  for (const request of await requestStore.listActive()) {
    await requestStore.saveCursor(request.id, {
      postedSeq: request.seq,
      areRemindersDone: listFollowUps().length === 0,
    });
    await harness.tick(request.id);
  }
  await checkAllClusters(harness.engine());
}

/** Checks twice, a minute apart, because a new observation counts only once it is confirmed. */
async function checkClustersTwice(): Promise<void> {
  await checkAllClusters(harness.engine());
  harness.advanceClock(60_000);
  await checkAllClusters(harness.engine());
}

const fetchStrategyOwners = async (simulator: EngineHarness['sh'], key: string) => {
  const clusters = await simulator.ocp.listClusters();
  const cluster = clusters.find((candidate) => getClusterKey(candidate) === key);
  const { strategies } = await simulator.ocp.fetchBackups(cluster?.id ?? 0);
  return strategies.map(({ scope }) => scope);
};

it("recreates tenant backup strategies first, so that the tenants do not inherit the cluster's strategy", async () => {
  await migrate('billing:1010');
  const scopes = harness.faults.calls.flatMap(({ name, args }) =>
    name === 'sh.createBackupStrategy' ? [(args[1] as { readonly scope: string }).scope] : [],
  );
  expect(scopes).toEqual(['invoices', 'ledger', 'the cluster']);
  expect(await fetchStrategyOwners(harness.sh, 'billing:1010')).toEqual(['the cluster', 'invoices']);
  expect(listFollowUps()).toEqual(['backups-off ledger', 'first-backup invoices']);
});

it('does not recreate a backup strategy whose stored secret is outdated and names other storage', async () => {
  const { secretStore, trackedClusters } = harness.engine();
  harness.beforeNextCall('sh.takeOver', async () => {
    const id = trackedClusters.list()[0]?.id ?? '';
    const secret = (await secretStore.get(id)) ?? '';
    await secretStore.put(id, secret.replaceAll(/"summary":"[^"]*"/g, '"summary":"To another storage"'));
  });
  await migrate('billing:1010');
  expect(harness.countCalls('sh.createBackupStrategy')).toBe(0);
  expect(listFollowUps()).toContain('backups-off invoices');
});

it('reports missing backups after a round trip until someone sets them up', async () => {
  await migrate('loyalty:1007');
  await advanceOneDay();
  // A tracked cluster's secret survives the cleanup at startup.
  await deleteStaleSecrets(harness.engine());
  await migrate('loyalty:1007', 'hz');
  expect(listFollowUps()).toEqual(['backups-off points']);
  await advanceOneDay();
  expect(listFollowUps()).toEqual(['backups-off points']);
  await harness.hz.setUpBackups();
  await advanceOneDay();
  expect(listFollowUps()).toEqual([]);
  expect(harness.engine().trackedClusters.list()).toMatchObject([{ isResolved: true, strategies: [] }]);
  expect(await harness.engine().secretStore.listIds()).toEqual([]);
});

it('resolves a tracked cluster when the source goes offline after the migration', async () => {
  await migrate('loyalty:1007');
  await harness.sh.setUpBackups();
  harness.faults.inject('ocp.listClusters', NO_RESPONSE, 99);
  await advanceOneDay();
  expect(harness.engine().trackedClusters.list()).toMatchObject([{ isResolved: true }]);
});

it.each<[string, InjectedFault]>([
  ['is rejected', REJECTED],
  ['gets no response', NO_RESPONSE],
])('creates no follow-up for a canceled cluster whose move-out %s', async (_, fault) => {
  const id = await harness.submitMoveOut('payments');
  await harness.approve(id);
  harness.faults.inject('ocp.moveOut', fault);
  await harness.run(id);
  await harness.click(id, GRACE, 'cancel');
  expect(listFollowUps()).toEqual([]);
});

it('tracks a handed-off cluster from its failed task until it reaches the target', async () => {
  const id = await harness.submitApprovedMigration(['logistics']);
  expect(summarizeState(await harness.run(id))).toBe('task-failed');
  await harness.click(id, GRACE, 'hand-off');
  await harness.run(id);
  expect(listFollowUps()).toEqual(['handoff-task-failed']);
  await advanceOneDay();
  await harness.hz.bringHostsOnline();
  const [task] = await harness.hz.ocp.listTasks(6);
  await harness.hz.ocp.retryTask(task?.id ?? 0);
  await expect.poll(() => harness.fetchClusterStatus(harness.hz, 'logistics:1005')).toBeUndefined();
  await advanceOneDay();
  expect(listFollowUps()).toEqual(['unmanaged']);
  const loadProgress = async () => getRequestStatus(harness.engine(), await harness.loadRequest(id)).progress;
  expect(await loadProgress()).toEqual({ done: 0, total: 1 });
  await takeOverManually(harness.sh, '10.20.5.11');
  await expect.poll(() => harness.fetchClusterStatus(harness.sh, 'logistics:1005')).toBe('RUNNING');
  await advanceOneDay();
  expect(await loadProgress()).toEqual({ done: 1, total: 1 });
});

const NOT_READY: BackupOutcome = { obstacle: 'not-ready' };
it.each<[string, number, BackupOutcome, string | undefined]>([
  ['is briefly not ready', 3, NOT_READY, undefined],
  ['is never ready', 999, NOT_READY, 'not-ready'],
  ['has a backup task that never ends', 999, { set: { taskId: 41 } }, undefined],
])(
  'finishes the migration and recreates the other strategies when a tenant %s',
  async (_, times, outcome, obstacle) => {
    await harness.close();
    let attempts = 0;
    harness = await createEngineHarness({
      wrapOcp: (ocp) => ({
        ...ocp,
        createBackupStrategy: async (id, strategy) =>
          strategy.scope === 'invoices' && ++attempts <= times
            ? outcome
            : ocp.createBackupStrategy(id, strategy),
      }),
    });
    await migrate('billing:1010');
    const [trackedCluster] = harness.engine().trackedClusters.list();
    expect(trackedCluster?.strategies.find(({ scope }) => scope === 'invoices')?.obstacle).toBe(obstacle);
    expect(await fetchStrategyOwners(harness.sh, 'billing:1010')).toContain('the cluster');
    // A strategy that OCP has accepted is not sent again.
    expect(attempts === 1).toBe('set' in outcome);
  },
);

it('keeps the follow-ups unchanged after a single stale cluster list', async () => {
  await migrate('loyalty:1007');
  const staleList = await harness.sh.ocp.listClusters();
  await migrate('analytics');
  const before = listFollowUps();
  harness.stubResponse('sh.listClusters', () => staleList);
  await checkAllClusters(harness.engine());
  expect(listFollowUps()).toEqual(before);
  expect(listClusterFollowUps(harness.engine()).map(({ isUnconfirmed }) => isUnconfirmed)).toEqual([
    false,
    true,
  ]);
  await checkClustersTwice();
  expect(listClusterFollowUps(harness.engine()).map(({ isUnconfirmed }) => isUnconfirmed)).toEqual([
    false,
    false,
  ]);
});

it('keeps tracking an unmanaged cluster after a single stale list from the source', async () => {
  const staleList = await harness.hz.ocp.listClusters();
  const id = await harness.submitMoveOut('payments');
  await harness.approve(id);
  expect(summarizeState(await harness.run(id))).toBe('moved-out');
  const { requestStore, trackedClusters } = harness.engine();
  await requestStore.archive(id);
  const before = trackedClusters.list();
  const cluster = await harness.hz.ocp.fetchCluster(
    staleList.find(({ name }) => name === 'loyalty')?.id ?? 0,
  );
  harness.advanceClock(HOUR_MS);
  harness.stubResponse('ocp.listClusters', () => staleList);
  // The details are stale too, so the cluster's hosts appear to be online.
  harness.stubResponse('ocp.fetchCluster', () => cluster);
  harness.stubResponse('ocp.fetchBackups', () => ({ strategies: [], unreadable: [] }));
  await checkAllClusters(harness.engine());
  expect(listClusterFollowUps(harness.engine())).toMatchObject([
    { isUnconfirmed: true, followUps: [{ kind: 'unmanaged' }] },
  ]);
  expect(trackedClusters.list()).toEqual(before);
});

it('creates no follow-up when the target returns an empty cluster list', async () => {
  await migrate('payments:1001');
  harness.stubResponse('sh.listClusters', () => [], 99);
  await checkClustersTwice();
  expect(listFollowUps()).toEqual([]);
});

it('recreates the backups of a cluster that was migrated manually before its scheduled start', async () => {
  const start = { kind: 'at', at: '2026-11-02T22:00:00.000Z' } as const;
  const id = await harness.submitApprovedMigration(['billing:1010'], {}, { start });
  await harness.tick(id);
  await moveOutManually(harness.hz, 'billing:1010');
  await takeOverManually(harness.sh, '10.20.11.11');
  expect(summarizeState(await harness.run(id, () => false))).toBe('migrated');
  expect(await fetchStrategyOwners(harness.sh, 'billing:1010')).toContain('the cluster');
  expect(listFollowUps()).toContain('backups-off ledger');
});

it('stores the strategies of the other clusters when one is moved out before they are read', async () => {
  const start = { kind: 'at', at: '2026-11-02T22:00:00.000Z' } as const;
  const id = await harness.submitApprovedMigration([['payments:1001'], ['billing:1010']], {}, { start });
  await moveOutManually(harness.hz, 'payments:1001');
  await harness.tick(id);
  expect(harness.engine().trackedClusters.list().map(getClusterKey)).toEqual(['billing:1010']);
});

it('reports a cluster as managed twice when the source is restored from a backup and reaches its hosts', async () => {
  const before = harness.hz.state();
  await migrate('payments:1001');
  await harness.sh.setUpBackups();
  await advanceOneDay();
  await advanceOneDay();
  expect([listFollowUps(), await harness.engine().requestStore.listActive()]).toEqual([[], []]);
  await harness.hz.updateState(() => before);
  await checkClustersTwice();
  expect(listFollowUps()).toEqual(['managed-twice']);
});

it('ignores a source that is restored during a migration and reaches none of the hosts', async () => {
  const before = harness.hz.state();
  const id = await stallOnRejectedTakeover(harness);
  const hosts = before.hosts.map((host) => ({ ...host, status: 'OFFLINE' }));
  await harness.hz.updateState(() => ({ ...before, hosts }));
  for (let tick = 0; tick < 8; tick += 1) {
    harness.advanceClock(15_000);
    await harness.tick(id);
  }
  expect(summarizeState(await harness.loadRequest(id))).toBe('rejected');
});

it("reports a cluster as unmanaged when it was the target's only one and is moved out manually", async () => {
  await migrate('payments:1001');
  await harness.sh.setUpBackups();
  await moveOutManually(harness.sh, 'payments:1001');
  await checkAllClusters(harness.engine());
  harness.advanceClock(HOUR_MS);
  await checkAllClusters(harness.engine());
  expect(listFollowUps()).toEqual(['unmanaged']);
});

it('reconciles a finished request whose source is no longer configured', async () => {
  const id = await harness.submitApprovedMigration(['loyalty:1007']);
  expect(summarizeState(await harness.run(id))).toBe('migrated');
  const remainingOcps = harness.engine().ocps.filter(({ name }) => name !== 'hz');
  await expect(reconcileRequest({ ...harness.engine(), ocps: remainingOcps }, id)).resolves.toBeDefined();
});

it('stores the current backup strategies when a second migration of the cluster is scheduled', async () => {
  await migrate('billing:1010');
  await harness.sh.setUpBackups();
  await advanceOneDay();
  const originalOwners = await fetchStrategyOwners(harness.sh, 'billing:1010');
  const start = { kind: 'at', at: new Date(harness.now().getTime() + HOUR_MS).toISOString() } as const;
  const id = await harness.submitApprovedMigration(
    ['billing:1010'],
    {},
    { source: 'sh', target: 'hz', start },
  );
  await harness.tick(id);
  expect(harness.engine().trackedClusters.list()[0]?.strategies.length).toBeGreaterThanOrEqual(
    originalOwners.length,
  );
});
