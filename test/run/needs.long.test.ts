/** What a cluster had it has again, or people read what it lacks: whichever request moved it, and however often. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { clusterKey } from '../../src/request/cluster.ts';
import { advanceRequest } from '../../src/run/advance-request.ts';
import { checkAllClusters, needsNow } from '../../src/run/check-needs.ts';
import { forgetStaleSecrets } from '../../src/run/keep-and-delete-secrets.ts';
import type { BackupOutcome } from '../../src/run/ocp-port.ts';
import { isAtGoal } from '../../src/slack/words/how-it-ended.ts';
import { aboutNow } from '../../src/slack/words/time.ts';
import { moveOutByHand, refusedBySh, takeOverByHand } from '../support/between-ocps.ts';
import { type Fault, refused, unanswered } from '../support/faults.ts';
import { createRunWorld, GRACE, type RunWorld, stand } from '../support/run-world.ts';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

let world: RunWorld;
beforeEach(async () => {
  world = await createRunWorld();
});
afterEach(() => world.close());

/** Such as `backups-off ledger`. */
function needs(): readonly string[] {
  const all = needsNow(world.world()).flatMap((one) => one.needs);
  return all
    .map((need) => `${need.kind} ${('strategy' in need && need.strategy?.tenant) || ''}`.trim())
    .sort();
}

async function move(name: string, target = 'sh'): Promise<void> {
  const id = await world.askInto([name], {}, { source: target === 'sh' ? 'hz' : 'sh', target });
  expect(stand(await world.run(id))).toBe('migrated');
}

/** Another day: Slack was told everything, and the OCPs are asked again. */
async function nextDay(): Promise<void> {
  const { store } = world.world();
  world.wait(DAY);
  await lookTwice();
  for (const { request } of await store.active()) {
    await store.saveCursor(request.id, { postedSeq: request.seq, areRemindersDone: needs().length === 0 });
    await world.pass(request.id);
  }
  await checkAllClusters(world.world());
}

/** What an OCP says for the first time counts a minute later. */
async function lookTwice(): Promise<void> {
  await checkAllClusters(world.world());
  world.wait(60_000);
  await checkAllClusters(world.world());
}

const strategiesIn = async (ocp: RunWorld['sh'], key: string) => {
  const cluster = (await ocp.ocp.listClusters()).find((one) => clusterKey(one) === key);
  const { strategies } = await ocp.ocp.readBackups(cluster?.id ?? 0);
  return strategies.map(({ tenant }) => tenant || 'the cluster');
};

it('its strategies are set where it arrives, those of tenants first: else they get that of the cluster', async () => {
  await move('billing:1010');
  const set = world.faults.calls.flatMap(({ name, args }) =>
    name === 'sh.createBackup' ? [(args[1] as { readonly tenant: string }).tenant] : [],
  );
  expect(set).toEqual(['invoices', 'ledger', '']);
  expect(await strategiesIn(world.sh, 'billing:1010')).toEqual(['the cluster', 'invoices']);
  expect(needs()).toEqual(['backups-off ledger', 'first-backup invoices']);
});

it('settings that somebody has put back from an old copy are not set: its storage was another one then', async () => {
  const { vault, clusters } = world.world();
  world.before('sh.takeOver', async () => {
    const id = clusters.all()[0]?.id ?? '';
    const sealed = (await vault.unseal(id)) ?? '';
    await vault.seal(id, sealed.replaceAll(/"summary":"[^"]*"/g, '"summary":"To another storage"'));
  });
  await move('billing:1010');
  expect(world.times('sh.createBackup')).toBe(0);
  expect(needs()).toContain('backups-off invoices');
});

it('there and back, and no OCP could set its backups: people read it until somebody has set them up', async () => {
  await move('loyalty:1007');
  await nextDay();
  // What is sealed for a cluster outlives requests and restarts.
  await forgetStaleSecrets(world.world());
  await move('loyalty:1007', 'hz');
  expect(needs()).toEqual(['backups-off points']);
  await nextDay();
  expect(needs()).toEqual(['backups-off points']);
  await world.local.setUpBackups();
  await nextDay();
  expect(needs()).toEqual([]);
  expect(world.world().clusters.all()).toMatchObject([{ isResolved: true, strategies: [] }]);
  expect(await world.world().vault.sealed()).toEqual([]);
});

it('an OCP that was seen without it may be switched off', async () => {
  await move('loyalty:1007');
  await world.sh.setUpBackups();
  world.faults.next('ocp.listClusters', unanswered, 99);
  await nextDay();
  expect(world.world().clusters.all()).toMatchObject([{ isResolved: true }]);
});

it.each<[string, Fault]>([
  ['is refused', refused],
  ['falls silent', unanswered],
])('a cluster whose move %s has never left, and lacks nothing', async (_, fault) => {
  const id = await world.ask('payments');
  await world.approve(id);
  world.faults.next('ocp.moveOut', fault);
  await world.run(id);
  await world.act(id, GRACE, 'cancel');
  expect(needs()).toEqual([]);
});

it('of what people finish by hand the failed task is told while its OCP has it, and then what it had', async () => {
  const id = await world.askInto(['logistics']);
  expect(stand(await world.run(id))).toBe('task-failed');
  await world.act(id, GRACE, 'hand-off');
  await world.run(id);
  expect(needs()).toEqual(['handoff-task-failed']);
  await nextDay();
  await world.local.bringBack();
  const [task] = await world.local.ocp.tasksOf(6);
  await world.local.ocp.retryTask(task?.id ?? 0);
  await expect.poll(() => world.listed(world.local, 'logistics:1005')).toBeUndefined();
  await nextDay();
  expect(needs()).toEqual(['unmanaged']);
  const isDone = async () => {
    const request = await world.read(id);
    return request.migrations.map((part) => isAtGoal(request, part, aboutNow(world.world())));
  };
  expect(await isDone()).toEqual([false]);
  await takeOverByHand(world.sh, '10.20.5.11');
  await expect.poll(() => world.listed(world.sh, 'logistics:1005')).toBe('RUNNING');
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
  world = await createRunWorld({
    wrapOcp: (ocp) => ({
      ...ocp,
      createBackup: async (id, strategy) =>
        strategy.tenant === 'invoices' && ++count <= times ? outcome : ocp.createBackup(id, strategy),
    }),
  });
  await move('billing:1010');
  const [kept] = world.world().clusters.all();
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
  world.says('sh.listClusters', () => old);
  await checkAllClusters(world.world());
  expect(needs()).toEqual(before);
  expect(needsNow(world.world()).map(({ isUnconfirmed }) => isUnconfirmed)).toEqual([false, true]);
  await lookTwice();
  expect(needsNow(world.world()).map(({ isUnconfirmed }) => isUnconfirmed)).toEqual([false, false]);
});

it('one old list of the old OCP does not delete the record of a cluster that no OCP has', async () => {
  const old = await world.local.ocp.listClusters();
  const id = await world.ask('payments');
  await world.approve(id);
  expect(stand(await world.run(id))).toBe('moved-out');
  const { store, clusters } = world.world();
  await store.archive(id);
  const before = clusters.all();
  const cluster = await world.local.ocp.readCluster(old.find(({ name }) => name === 'loyalty')?.id ?? 0);
  world.wait(HOUR);
  world.says('ocp.listClusters', () => old);
  // Its hosts seem to answer, too.
  world.says('ocp.readCluster', () => cluster);
  world.says('ocp.readBackups', () => ({ strategies: [], unread: [] }));
  await checkAllClusters(world.world());
  expect(needsNow(world.world())).toMatchObject([{ isUnconfirmed: true, needs: [{ kind: 'unmanaged' }] }]);
  expect(clusters.all()).toEqual(before);
});

it('an OCP that lists nothing at all has not answered', async () => {
  await move('payments:1001');
  world.says('sh.listClusters', () => [], 99);
  await lookTwice();
  expect(needs()).toEqual([]);
});

it('somebody moves it in the consoles before its night: it gets the backups that it had', async () => {
  const start = { kind: 'at', at: '2026-11-02T22:00:00.000Z' } as const;
  const id = await world.askInto(['billing:1010'], {}, { start });
  await world.pass(id);
  await moveOutByHand(world.local, 'billing:1010');
  await takeOverByHand(world.sh, '10.20.11.11');
  expect(stand(await world.run(id, () => false))).toBe('migrated');
  expect(await strategiesIn(world.sh, 'billing:1010')).toContain('the cluster');
  expect(needs()).toContain('backups-off ledger');
});

it('one is gone before its strategies were read: those of the others are kept all the same', async () => {
  const start = { kind: 'at', at: '2026-11-02T22:00:00.000Z' } as const;
  const id = await world.askInto([['payments:1001'], ['billing:1010']], {}, { start });
  await moveOutByHand(world.local, 'payments:1001');
  await world.pass(id);
  expect(world.world().clusters.all().map(clusterKey)).toEqual(['billing:1010']);
});

it('an old OCP comes back from its backup two days later, and reaches the hosts: people read that two have it', async () => {
  const before = world.local.state();
  await move('payments:1001');
  await world.sh.setUpBackups();
  await nextDay();
  await nextDay();
  expect([needs(), await world.world().store.active()]).toEqual([[], []]);
  await world.local.change(() => before);
  await lookTwice();
  expect(needs()).toEqual(['managed-twice']);
});

it('it comes back in the middle of a move, and reaches no host: it does not have the cluster', async () => {
  const before = world.local.state();
  const id = await refusedBySh(world);
  const hosts = before.hosts.map((host) => ({ ...host, status: 'OFFLINE' }));
  await world.local.change(() => ({ ...before, hosts }));
  for (let pass = 0; pass < 8; pass += 1) {
    world.wait(15_000);
    await world.pass(id);
  }
  expect(stand(await world.read(id))).toBe('rejected');
});

it('the only cluster of an OCP is moved out there by hand: people read that no OCP has it', async () => {
  await move('payments:1001');
  await world.sh.setUpBackups();
  await moveOutByHand(world.sh, 'payments:1001');
  await checkAllClusters(world.world());
  world.wait(HOUR);
  await checkAllClusters(world.world());
  expect(needs()).toEqual(['unmanaged']);
});

it('an old OCP that is no longer in the settings holds up nothing', async () => {
  const id = await world.askInto(['loyalty:1007']);
  expect(stand(await world.run(id))).toBe('migrated');
  const others = world.world().ocps.filter(({ name }) => name !== 'hz');
  await expect(advanceRequest({ ...world.world(), ocps: others }, id)).resolves.toBeDefined();
});

it('a second move by hand, before its night: it still gets the backups that it had', async () => {
  await move('billing:1010');
  await world.sh.setUpBackups();
  await nextDay();
  const had = await strategiesIn(world.sh, 'billing:1010');
  const start = { kind: 'at', at: new Date(world.now().getTime() + HOUR).toISOString() } as const;
  const id = await world.askInto(['billing:1010'], {}, { source: 'sh', target: 'hz', start });
  await world.pass(id);
  expect(world.world().clusters.all()[0]?.strategies.length).toBeGreaterThanOrEqual(had.length);
});
