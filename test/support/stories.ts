/** Random stories of a request: people click, OCPs and the disk fail, the process dies, time goes by. */
import fc from 'fast-check';
import { expect } from 'vitest';
import { clusterKey } from '../../src/request/cluster.ts';
import type { RequestPart } from '../../src/request/part-history.ts';
import { hasEnded, type MoveRequest } from '../../src/request/request.ts';
import { type ActionKind, offers } from '../../src/request/which-buttons.ts';
import type { Acted } from '../../src/run/carry-out-click.ts';
import { StoreFault } from '../../src/run/errors.ts';
import { answerLost, delayed, type Fault, refused, throttled, unanswered } from './faults.ts';
import { ADA, createRunWorld, GRACE, LINUS, type RunWorld } from './run-world.ts';

const FAULTS: Readonly<Record<string, Fault>> = {
  unanswered,
  answerLost,
  delayed,
  refused,
  throttled,
};
/** These can leave a cluster half-way. */
const MOVES = ['ocp.moveOut', 'sh.takeOver', 'sh.takeOver', 'ocp.takeOver'];
const CALLS = [
  'listClusters',
  'readCluster',
  'tasksOf',
  'readTask',
  'checkTakeOver',
  'retryTask',
  'rollBackTask',
];

type Deed = (world: RunWorld, id: string) => unknown;
function deed(name: string, act: Deed): Deed {
  return Object.assign(act, { [fc.toStringMethod]: () => name });
}

/** What the card asks for before a click is done. */
async function click(
  world: RunWorld,
  id: string,
  person: string,
  kind: ActionKind,
): Promise<Acted | undefined> {
  // Back and On ask whether the other OCP was stopped; otherwise a late call has arrived by now.
  await world.faults.arrive(() => kind === 'roll-back' || kind === 'roll-forward');
  const { spec } = await world.read(id);
  if (spec.target !== undefined) await world.answer(id);
  return world.act(id, person, kind);
}

const clicks = fc.tuple(fc.constantFrom(ADA, GRACE, LINUS), fc.nat(9)).map(([who, number]) =>
  deed(`${who} clicks button ${number}`, async (world, id) => {
    const buttons = offers(await world.read(id));
    const kind = buttons[number % buttons.length];
    if (kind !== undefined) await click(world, id, who, kind);
  }),
);
const faultAt = (calls: readonly string[]) =>
  fc
    .tuple(fc.constantFrom(...calls), fc.constantFrom(...Object.keys(FAULTS)), fc.constantFrom(1, 2, 200))
    .map(([call, fault, times]) =>
      deed(`${call} ${fault} x${times}`, (world) => world.faults.next(call, FAULTS[fault] ?? refused, times)),
    );
const troubles = faultAt(MOVES);
const faults = faultAt(CALLS.flatMap((call) => [`ocp.${call}`, `sh.${call}`]));
const diskFaults = fc.constant(
  deed('disk full', (world) =>
    world.faults.next('store.append', { kind: 'throws', error: new StoreFault('The disk is full.') }),
  ),
);
const crashes = fc
  .tuple(fc.integer({ min: 1, max: 40 }), fc.constantFrom('before', 'after'))
  .map(([call, when]) => deed(`crash ${when} call ${call}`, (world) => world.faults.crashAt(call, when)));
const hosts = fc
  .constantFrom('ocp.moveOut', 'sh.takeOver')
  .map((call) =>
    deed(`a host goes down at ${call}`, (world) => world.before(call, () => setHosts(world, 'OFFLINE', 1))),
  );
/** A second node, or a cache: for less than a minute its list is that of before. */
const oldLists = fc.constantFrom('ocp', 'sh').map((name) =>
  deed(`${name} shows an old list`, async (world) => {
    const { ocp } = name === 'ocp' ? world.local : world.sh;
    const [list, since] = [await ocp.listClusters(), world.now().getTime()];
    const isOld = () => world.now().getTime() - since < 50_000;
    world.says(`${name}.listClusters`, (now) => (isOld() ? list : now), 200);
  }),
);
const times = fc
  .constantFrom(1, 6, 60, 25 * 60)
  .map((minutes) => deed(`${minutes} min`, (world) => world.wait(minutes * 60_000)));
const passes = fc.constant(deed('pass', (world, id) => world.pass(id)));
const run = deed('run', (world, id) => world.run(id));
const often = fc.oneof(clicks, clicks, fc.constant(run));
const deeds = fc
  .tuple(
    fc.array(fc.oneof(troubles, hosts), { minLength: 1, maxLength: 3 }),
    fc.array(fc.oneof(often, often, troubles, hosts, faults, oldLists, diskFaults, crashes, times, passes), {
      minLength: 3,
      maxLength: 14,
    }),
  )
  .map(([begins, goesOn]) => [...begins, run, ...goesOn]);

/** What is asked for: the parts, and whether OCP sh takes them over. */
const ASKED: Readonly<Record<string, (world: RunWorld) => Promise<string>>> = {
  'one alone': async (world) => {
    const id = await world.ask('payments');
    await world.approve(id);
    return id;
  },
  'one into sh': (world) => world.askInto(['payments:1001']),
  'a pair into sh': (world) => world.askInto(['orders:1003', 'orders:1002']),
  'two parts into sh': (world) => world.askInto([['payments:1001'], ['loyalty:1007']]),
};

async function setHosts(world: RunWorld, status: string, count: number): Promise<void> {
  for (const ocp of [world.local, world.sh]) {
    const own = ocp.state().hosts.filter(({ name }) => /^(payments|orders)/.test(name));
    const isThere = (id: number) => ocp.state().hosts.some((host) => host.id === id);
    for (const { id } of own.slice(0, count))
      await ocp.setHostStatus(id, status).catch((error: unknown) => {
        // OCP may have deleted it a moment ago.
        if (isThere(id)) throw error;
      });
  }
}

const REMEDIES: readonly ActionKind[] = ['approve', 'retry', 'resume', 'retry-blocked', 'roll-forward'];

/** All is well again, and people press what the card offers them first. */
async function comeToAnEnd(world: RunWorld, id: string): Promise<MoveRequest> {
  world.faults.clear();
  await world.faults.arrive();
  await setHosts(world, 'ONLINE', 99);
  for (let round = 0; round < 12; round += 1) {
    const request = await world.run(id);
    if (hasEnded(request)) return request;
    const offered = offers(request);
    const remedy = REMEDIES.find((kind) => offered.includes(kind));
    const acted = remedy && (await click(world, id, GRACE, remedy));
    // Moveout looks once more, or the list tells by itself.
    if (acted === undefined || 'refusal' in acted) world.wait(60_000);
  }
  throw new Error(`It never ends: ${JSON.stringify(await world.read(id))}`);
}

async function keepsItsPromises(world: RunWorld, request: MoveRequest): Promise<void> {
  for (const part of request.migrations) await isWhereItSays(world, part);
  await isSentOnce(world, request);
  await world.pass(request.id);
  expect(await world.sealedFor(request.id), 'its secrets are forgotten').toEqual([]);
}

const THERE = {
  migrated: [false, true],
  'rolled-back': [true, false],
  'not-migrated': [true, false],
  'moved-out': [false, false],
};

async function isWhereItSays(world: RunWorld, { outcome, clusters }: RequestPart): Promise<void> {
  for (const key of clusters) {
    const listed = [await world.listed(world.local, key), await world.listed(world.sh, key)];
    const isThere = listed.map((status) => status !== undefined && status !== 'MOVED_OUT');
    if (outcome === 'handed-off') expect(isThere, `${key} is not in both`).not.toEqual([true, true]);
    else expect(isThere, `${key}: ${outcome}`).toEqual(THERE[outcome ?? 'not-migrated']);
  }
}

/** After its credentials, and again only when OCP has refused it or a person has decided. */
async function isSentOnce(world: RunWorld, request: MoveRequest): Promise<void> {
  const events = (await world.world().store.read(request.id))?.events ?? [];
  for (const key of request.spec.migrations.flat().map(clusterKey)) {
    const own = events.flatMap((event, at) => {
      const isOwn = event.type === 'operation-intended' && event.intent.cluster === key;
      return isOwn ? [{ at, step: JSON.stringify(event.intent) }] : [];
    });
    const delivered = events.findIndex(
      (event) => event.type === 'credentials-delivered' && event.cluster === key,
    );
    if (own[0] !== undefined) expect(delivered, 'credentials first').toBeLessThan(own[0].at);
    for (const [count, { at, step }] of own.entries()) {
      const before = own.slice(0, count).findLast((one) => one.step === step);
      const between = before === undefined ? [] : events.slice(before.at, at).map(({ type }) => type);
      const mayRepeat = between.some((type) =>
        ['recovery-chosen', 'operation-deferred', 'operation-rejected'].includes(type),
      );
      expect(before === undefined || mayRepeat, `${step} is sent once`).toBe(true);
    }
  }
}

/** Whatever happens, the promises of Moveout hold, and the request comes to an end. */
export async function tryStories(options: fc.Parameters<[string, Deed[]]>): Promise<void> {
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...Object.keys(ASKED)), deeds, async (asked, story) => {
      const world = await createRunWorld();
      try {
        const id = await ASKED[asked]?.(world);
        if (id === undefined) return;
        for (const act of story) await act(world, id);
        await keepsItsPromises(world, await comeToAnEnd(world, id));
      } finally {
        await world.close();
      }
    }),
    options,
  );
}
