/** What a cluster had it has again, or people read what it lacks: whichever request moved it, and however often. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { checkAllClusters, listClusterFollowUps } from '../../../src/engine/follow-up/follow-up-checker.ts';
import { reconcileRequest } from '../../../src/engine/request/request-reconciler.ts';
import { deleteStaleSecrets } from '../../../src/engine/secrets/request-secrets.ts';
import type { BackupOutcome } from '../../../src/ports/ocp-client.ts';
import { isAtDestination } from '../../../src/slack/messages/outcome.ts';
import { createRenderContext } from '../../../src/slack/messages/render-context.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { type InjectedFault, NO_RESPONSE, REJECTED } from '../../support/fault-injector.ts';
import { moveOutManually, stallOnRejectedTakeover, takeOverManually } from '../../support/scenarios.ts';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

let world: EngineHarness;
beforeEach(async () => {
  world = await createEngineHarness();
});
afterEach(() => world.close());

/** Such as `backups-off ledger`. */
function needs(): readonly string[] {
  const all = listClusterFollowUps(world.engine()).flatMap((one) => one.followUps);
  return all
    .map((need) => `${need.kind} ${('strategy' in need && need.strategy?.tenant) || ''}`.trim())
    .sort();
}

async function move(name: string, target = 'sh'): Promise<void> {
  const id = await world.submitApprovedMigration(
    [name],
    {},
    { source: target === 'sh' ? 'hz' : 'sh', target },
  );
  expect(summarizeState(await world.run(id))).toBe('migrated');
}

/** Another day: Slack was told everything, and the OCPs are asked again. */
async function nextDay(): Promise<void> {
  const { requestStore: store } = world.engine();
  world.advanceClock(DAY);
  await lookTwice();
  for (const { request } of await store.listActive()) {
    await store.saveCursor(request.id, { postedSeq: request.seq, areRemindersDone: needs().length === 0 });
    await world.tick(request.id);
  }
  await checkAllClusters(world.engine());
}

/** What an OCP says for the first time counts a minute later. */
async function lookTwice(): Promise<void> {
  await checkAllClusters(world.engine());
  world.advanceClock(60_000);
  await checkAllClusters(world.engine());
}

const strategiesIn = async (ocp: EngineHarness['sh'], key: string) => {
  const cluster = (await ocp.ocp.listClusters()).find((one) => getClusterKey(one) === key);
  const { strategies } = await ocp.ocp.fetchBackups(cluster?.id ?? 0);
  return strategies.map(({ tenant }) => tenant || 'the cluster');
};

it('its strategies are set where it arrives, those of tenants first: else they get that of the cluster', async () => {
  await move('billing:1010');
  const set = world.faults.calls.flatMap(({ name, args }) =>
    name === 'sh.createBackupStrategy' ? [(args[1] as { readonly tenant: string }).tenant] : [],
  );
  expect(set).toEqual(['invoices', 'ledger', '']);
  expect(await strategiesIn(world.sh, 'billing:1010')).toEqual(['the cluster', 'invoices']);
  expect(needs()).toEqual(['backups-off ledger', 'first-backup invoices']);
});

it('settings that somebody has put back from an old copy are not set: its storage was another one then', async () => {
  const { secretStore, trackedClusters: clusters } = world.engine();
  world.beforeNextCall('sh.takeOver', async () => {
    const id = clusters.list()[0]?.id ?? '';
    const sealed = (await secretStore.get(id)) ?? '';
    await secretStore.put(id, sealed.replaceAll(/"summary":"[^"]*"/g, '"summary":"To another storage"'));
  });
  await move('billing:1010');
  expect(world.countCalls('sh.createBackupStrategy')).toBe(0);
  expect(needs()).toContain('backups-off invoices');
});

it('there and back, and no OCP could set its backups: people read it until somebody has set them up', async () => {
  await move('loyalty:1007');
  await nextDay();
  // What is sealed for a cluster outlives requests and restarts.
  await deleteStaleSecrets(world.engine());
  await move('loyalty:1007', 'hz');
  expect(needs()).toEqual(['backups-off points']);
  await nextDay();
  expect(needs()).toEqual(['backups-off points']);
  await world.hz.setUpBackups();
  await nextDay();
  expect(needs()).toEqual([]);
  expect(world.engine().trackedClusters.list()).toMatchObject([{ isResolved: true, strategies: [] }]);
  expect(await world.engine().secretStore.listIds()).toEqual([]);
});

it('an OCP that was seen without it may be switched off', async () => {
  await move('loyalty:1007');
  await world.sh.setUpBackups();
  world.faults.inject('ocp.listClusters', NO_RESPONSE, 99);
  await nextDay();
  expect(world.engine().trackedClusters.list()).toMatchObject([{ isResolved: true }]);
});

it.each<[string, InjectedFault]>([
  ['is refused', REJECTED],
  ['falls silent', NO_RESPONSE],
])('a cluster whose move %s has never left, and lacks nothing', async (_, fault) => {
  const id = await world.submitMoveOut('payments');
  await world.approve(id);
  world.faults.inject('ocp.moveOut', fault);
  await world.run(id);
  await world.click(id, GRACE, 'cancel');
  expect(needs()).toEqual([]);
});

it('of what people finish by hand the failed task is told while its OCP has it, and then what it had', async () => {
  const id = await world.submitApprovedMigration(['logistics']);
  expect(summarizeState(await world.run(id))).toBe('task-failed');
  await world.click(id, GRACE, 'hand-off');
  await world.run(id);
  expect(needs()).toEqual(['handoff-task-failed']);
  await nextDay();
  await world.hz.bringHostsOnline();
  const [task] = await world.hz.ocp.listTasks(6);
  await world.hz.ocp.retryTask(task?.id ?? 0);
  await expect.poll(() => world.fetchClusterStatus(world.hz, 'logistics:1005')).toBeUndefined();
  await nextDay();
  expect(needs()).toEqual(['unmanaged']);
  const isDone = async () => {
    const request = await world.loadRequest(id);
    return request.migrations.map((part) =>
      isAtDestination(request, part, createRenderContext(world.engine())),
    );
  };
  expect(await isDone()).toEqual([false]);
  await takeOverManually(world.sh, '10.20.5.11');
  await expect.poll(() => world.fetchClusterStatus(world.sh, 'logistics:1005')).toBe('RUNNING');
  await nextDay();
  expect(await isDone()).toEqual([true]);
});

const NOT_READY: BackupOutcome = { notReady: 'It is RESTORING.' };
it.each<[string, number, BackupOutcome, string | undefined]>([
  ['is not ready for a moment', 3, NOT_READY, undefined],
  ['is not ready for ever', 999, NOT_READY, 'It is RESTORING.'],
  ['is set up by a task that does not end', 999, { set: { taskId: 41 } }, undefined],
])('a tenant %s: its strategy waits, and holds nothing up', async (_, times, outcome, refusal) => {
  await world.close();
  let count = 0;
  world = await createEngineHarness({
    wrapOcp: (ocp) => ({
      ...ocp,
      createBackupStrategy: async (id, strategy) =>
        strategy.tenant === 'invoices' && ++count <= times ? outcome : ocp.createBackupStrategy(id, strategy),
    }),
  });
  await move('billing:1010');
  const [kept] = world.engine().trackedClusters.list();
  expect(kept?.strategies.find(({ tenant }) => tenant === 'invoices')?.rejection).toBe(refusal);
  expect(await strategiesIn(world.sh, 'billing:1010')).toContain('the cluster');
  // What OCP has taken is not sent again.
  expect(count === 1).toBe('set' in outcome);
});

it('one old list changes nothing that people read: it takes a second look', async () => {
  await move('loyalty:1007');
  const old = await world.sh.ocp.listClusters();
  await move('analytics');
  const before = needs();
  world.stubResponse('sh.listClusters', () => old);
  await checkAllClusters(world.engine());
  expect(needs()).toEqual(before);
  expect(listClusterFollowUps(world.engine()).map(({ isUnconfirmed }) => isUnconfirmed)).toEqual([
    false,
    true,
  ]);
  await lookTwice();
  expect(listClusterFollowUps(world.engine()).map(({ isUnconfirmed }) => isUnconfirmed)).toEqual([
    false,
    false,
  ]);
});

it('one old list of the old OCP does not delete the record of a cluster that no OCP has', async () => {
  const old = await world.hz.ocp.listClusters();
  const id = await world.submitMoveOut('payments');
  await world.approve(id);
  expect(summarizeState(await world.run(id))).toBe('moved-out');
  const { requestStore: store, trackedClusters: clusters } = world.engine();
  await store.archive(id);
  const before = clusters.list();
  const cluster = await world.hz.ocp.fetchCluster(old.find(({ name }) => name === 'loyalty')?.id ?? 0);
  world.advanceClock(HOUR);
  world.stubResponse('ocp.listClusters', () => old);
  // Its hosts seem to answer, too.
  world.stubResponse('ocp.fetchCluster', () => cluster);
  world.stubResponse('ocp.fetchBackups', () => ({ strategies: [], unread: [] }));
  await checkAllClusters(world.engine());
  expect(listClusterFollowUps(world.engine())).toMatchObject([
    { isUnconfirmed: true, followUps: [{ kind: 'unmanaged' }] },
  ]);
  expect(clusters.list()).toEqual(before);
});

it('an OCP that lists nothing at all has not answered', async () => {
  await move('payments:1001');
  world.stubResponse('sh.listClusters', () => [], 99);
  await lookTwice();
  expect(needs()).toEqual([]);
});

it('somebody moves it in the consoles before its night: it gets the backups that it had', async () => {
  const start = { kind: 'at', at: '2026-11-02T22:00:00.000Z' } as const;
  const id = await world.submitApprovedMigration(['billing:1010'], {}, { start });
  await world.tick(id);
  await moveOutManually(world.hz, 'billing:1010');
  await takeOverManually(world.sh, '10.20.11.11');
  expect(summarizeState(await world.run(id, () => false))).toBe('migrated');
  expect(await strategiesIn(world.sh, 'billing:1010')).toContain('the cluster');
  expect(needs()).toContain('backups-off ledger');
});

it('one is gone before its strategies were read: those of the others are kept all the same', async () => {
  const start = { kind: 'at', at: '2026-11-02T22:00:00.000Z' } as const;
  const id = await world.submitApprovedMigration([['payments:1001'], ['billing:1010']], {}, { start });
  await moveOutManually(world.hz, 'payments:1001');
  await world.tick(id);
  expect(world.engine().trackedClusters.list().map(getClusterKey)).toEqual(['billing:1010']);
});

it('an old OCP comes back from its backup two days later, and reaches the hosts: people read that two have it', async () => {
  const before = world.hz.state();
  await move('payments:1001');
  await world.sh.setUpBackups();
  await nextDay();
  await nextDay();
  expect([needs(), await world.engine().requestStore.listActive()]).toEqual([[], []]);
  await world.hz.updateState(() => before);
  await lookTwice();
  expect(needs()).toEqual(['managed-twice']);
});

it('it comes back in the middle of a move, and reaches no host: it does not have the cluster', async () => {
  const before = world.hz.state();
  const id = await stallOnRejectedTakeover(world);
  const hosts = before.hosts.map((host) => ({ ...host, status: 'OFFLINE' }));
  await world.hz.updateState(() => ({ ...before, hosts }));
  for (let pass = 0; pass < 8; pass += 1) {
    world.advanceClock(15_000);
    await world.tick(id);
  }
  expect(summarizeState(await world.loadRequest(id))).toBe('rejected');
});

it('the only cluster of an OCP is moved out there by hand: people read that no OCP has it', async () => {
  await move('payments:1001');
  await world.sh.setUpBackups();
  await moveOutManually(world.sh, 'payments:1001');
  await checkAllClusters(world.engine());
  world.advanceClock(HOUR);
  await checkAllClusters(world.engine());
  expect(needs()).toEqual(['unmanaged']);
});

it('an old OCP that is no longer in the settings holds up nothing', async () => {
  const id = await world.submitApprovedMigration(['loyalty:1007']);
  expect(summarizeState(await world.run(id))).toBe('migrated');
  const others = world.engine().ocps.filter(({ name }) => name !== 'hz');
  await expect(reconcileRequest({ ...world.engine(), ocps: others }, id)).resolves.toBeDefined();
});

it('a second move by hand, before its night: it still gets the backups that it had', async () => {
  await move('billing:1010');
  await world.sh.setUpBackups();
  await nextDay();
  const had = await strategiesIn(world.sh, 'billing:1010');
  const start = { kind: 'at', at: new Date(world.now().getTime() + HOUR).toISOString() } as const;
  const id = await world.submitApprovedMigration(['billing:1010'], {}, { source: 'sh', target: 'hz', start });
  await world.tick(id);
  expect(world.engine().trackedClusters.list()[0]?.strategies.length).toBeGreaterThanOrEqual(had.length);
});
