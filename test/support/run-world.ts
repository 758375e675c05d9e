/** Everything that a run works with but Slack: the real store, two local OCPs, and a clock that the test moves. */
import { Memory } from 'lowdb';
import { createLog } from '../../src/monitoring/log.ts';
import { seenOf } from '../../src/request/accept-or-refuse-click.ts';
import { clusterKey, isOffline } from '../../src/request/cluster.ts';
import type { Terms } from '../../src/request/events.ts';
import { moveWith } from '../../src/request/move.ts';
import { nextPart } from '../../src/request/next-part-and-pause.ts';
import { BrokenHistory, hasEnded, type MoveRequest, partOnItsWay } from '../../src/request/request.ts';
import type { ActionKind } from '../../src/request/which-buttons.ts';
import type { AccountStatus, NotAllowed, Role } from '../../src/request/who-may.ts';
import { advanceHeldUp, advanceNext } from '../../src/run/advance.ts';
import { advanceRequest } from '../../src/run/advance-request.ts';
import { type Acted, act, silentBehind } from '../../src/run/carry-out-click.ts';
import { createDurationHistory } from '../../src/run/duration-history.ts';
import { StoreFault } from '../../src/run/errors.ts';
import { createFollowUpCache } from '../../src/run/follow-up-cache.ts';
import { createInternalErrors } from '../../src/run/internal-errors.ts';
import { addSecrets, type Secrets } from '../../src/run/keep-and-delete-secrets.ts';
import { ocpNamed } from '../../src/run/ocp-lookup.ts';
import type { Ocp } from '../../src/run/ocp-port.ts';
import { openRequest } from '../../src/run/open-request.ts';
import type { Delivery } from '../../src/run/ports/slack.ts';
import { readFacts } from '../../src/run/read-facts.ts';
import { createRuntimeStateStore } from '../../src/run/runtime-state.ts';
import { PACE, type Pace } from '../../src/run/waiting-times.ts';
import type { World } from '../../src/run/world.ts';
import { exampleInventory } from '../../src/simulators/ocp/example-inventory.ts';
import type { Inventory } from '../../src/simulators/ocp/inventory.ts';
import { type LocalOcp, openLocalOcp } from '../../src/simulators/ocp/local-ocp.ts';
import { hostsOnly } from '../../src/simulators/ocp/local-ocps.ts';
import type { Files } from '../../src/store/files.ts';
import { openRecords } from '../../src/store/records.ts';
import { openRequests } from '../../src/store/requests.ts';
import { openVault } from '../../src/store/seal-secrets.ts';
import { Crash, createFaults, lies } from './faults.ts';
import { memoryFiles } from './memory-files.ts';

export const ADA = 'U0ADA';
export const GRACE = 'U0GRACE';
export const LINUS = 'U0LINUS';
const KEY = 'Correct-Horse-7-Battery';
const BEGIN = '2026-11-02T10:00:00.000Z';
/** Nothing of what is tested here happens between two looks. */
const RARE_LOOKS = { follow: 15_000, secondLook: 15_000, watch: 60_000 };
/** A run that needs more passes than this goes round in circles. */
const MAX_PASSES = 900;

const LANES = [
  ['vote', advanceRequest],
  ['next', advanceNext],
  ['held up', advanceHeldUp],
] as const;

/** Where a request stands, in a word: how its parts ended, why one stands still, or what it waits for. */
export function stand(request: MoveRequest): string {
  if (hasEnded(request)) return request.migrations.map(({ outcome }) => outcome).join();
  const halted = request.migrations[partOnItsWay(request) ?? -1]?.stallReason;
  const next = nextPart(request);
  if (next === 'people')
    return (
      halted ?? request.migrations.find(({ stallReason }) => stallReason !== undefined)?.stallReason ?? next
    );
  return typeof next === 'number' ? 'moves' : next;
}

/** Nothing goes on before a person decides. */
export function isStill(request: MoveRequest): boolean {
  return typeof nextPart(request) !== 'number';
}

export type RunWorld = Awaited<ReturnType<typeof createRunWorld>>;

/** The calls of OCP `hz`, which has the clusters, are noted as `ocp.…`, those of the new one as `sh.…`. */
export async function createRunWorld({
  calendar = { timezone: 'UTC', freeze: [] },
  wrapOcp = (ocp: Ocp) => ocp,
  readPassword,
  third,
  pace,
  inventory = exampleInventory(),
  files = memoryFiles(),
}: {
  readonly calendar?: World['times']['calendar'];
  readonly readPassword?: World['readPassword'];
  readonly wrapOcp?: (ocp: Ocp) => Ocp;
  /** Name of one more OCP, which no request is about. */
  readonly third?: string;
  readonly pace?: Partial<Pace>;
  /** What OCP `hz` begins with. */
  readonly inventory?: Inventory;
  /** The data. */
  readonly files?: Files;
} = {}) {
  let now = new Date(BEGIN);
  const clock = { now: () => now };
  /** While Moveout runs, its last sign of life is always new, however far a test moves the clock. */
  let downSince: string | undefined;
  const faults = createFaults();
  const openOcp = (name: string, own: Inventory, others: () => readonly LocalOcp[]) =>
    openLocalOcp({
      name,
      file: name,
      adapter: new Memory(),
      paceMs: 0,
      clock,
      others,
      inventory: async () => own,
      onFault: (error) => {
        throw error;
      },
    });
  const local: LocalOcp = await openOcp('hz', inventory, () => [sh]);
  const sh: LocalOcp = await openOcp('sh', hostsOnly(inventory), () => [local]);
  const openThird = (name: string) => openOcp(name, hostsOnly(inventory), () => [local, sh]);
  const other = third === undefined ? undefined : await openThird(third);
  /** By `<person> as <role>`. */
  const notAllowed = new Map<string, NotAllowed>();
  /** By user ID. Everyone else is active. */
  const accounts = new Map<string, AccountStatus>();
  const delivered: string[] = [];
  /** The parsed log lines, in order. */
  const logged: Record<string, unknown>[] = [];
  const log = createLog('info', (line) => logged.push(JSON.parse(line)));
  let faultsInARow = 0;
  /** Something was recorded, so there may be more to do at once. */
  let isWoken = false;

  /** The local OCP encrypts in a thread, which takes longer than all the rest of a run. */
  const exportCredentials: Ocp['exportCredentials'] = async (cluster) => ({
    name: clusterKey(cluster),
    bytes: Buffer.from('encrypted'),
  });

  async function open(): Promise<World> {
    const { clusters, ocpRecords } = await openRecords(files);
    return {
      log,
      internalErrors: createInternalErrors({ log, steady: clock, jobs: { publish: () => undefined } }),
      store: faults.around('store', await openRequests(files), ['open', 'append', 'archive']),
      vault: faults.around('vault', openVault(files, 'xoxb-test')),
      signs: { last: async () => downSince ?? now.toISOString(), give: async () => (downSince = undefined) },
      clusters: faults.around('clusters', clusters, ['change']),
      ocpRecords: faults.around('ocpRecords', ocpRecords, ['change']),
      checked: createFollowUpCache(),
      pastMoves: createDurationHistory(),
      ocps: [
        faults.around('ocp', wrapOcp({ ...local.ocp, exportCredentials })),
        faults.around('sh', wrapOcp({ ...sh.ocp, exportCredentials })),
        ...(other ? [faults.around(other.ocp.name, wrapOcp(other.ocp))] : []),
      ],
      people: {
        whyNot: async (person: string, role: Role) => notAllowed.get(`${person} as ${role}`),
        peopleIn: async (ids) => ids,
        readAccountStatus: async (user) => accounts.get(user) ?? 'active',
      },
      delivery: faults.around('delivery', {
        deliver: async (...[, , { name }]: Parameters<Delivery['deliver']>) => void delivered.push(name),
      }),
      jobs: {
        wake: () => {
          isWoken = true;
        },
        publish: () => undefined,
      },
      clock,
      steady: clock,
      pace: { ...PACE, ...RARE_LOOKS, ...pace },
      times: { calendar, approvalTtlMs: 24 * 3_600_000 },
      admins: [],
      readPassword,
      seen: createRuntimeStateStore(),
    };
  }
  let world = await open();

  async function read(id: string): Promise<MoveRequest> {
    const stored = await world.store.read(id);
    if (stored === undefined) throw new Error(`There is no request ${id}.`);
    return stored.request;
  }

  /** One pass over each lane; gives the time of the next one. */
  async function pass(id: string): Promise<Date | undefined> {
    isWoken = false;
    try {
      const due = await faults.alive(async () => {
        const looks = [];
        for (const [lane, advance] of LANES)
          looks.push(await world.internalErrors.track(lane, id, () => advance(world, id)));
        return looks.filter((look) => look !== undefined).toSorted((a, b) => a.getTime() - b.getTime())[0];
      });
      faultsInARow = 0;
      return due;
    } catch (error) {
      if (error instanceof BrokenHistory) throw error;
      if (error instanceof Crash) world = await open();
      faultsInARow += 1;
      return new Date(now.getTime() + Math.min(500 * 2 ** faultsInARow, 60_000));
    } finally {
      await new Promise((resolve) => setTimeout(resolve, 0));
    }
  }

  /** Undefined when the process dies meanwhile, or the disk refuses it. */
  async function alive<T>(work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await faults.alive(work);
    } catch (error) {
      if (error instanceof Crash) world = await open();
      else if (!(error instanceof StoreFault)) throw error;
      return undefined;
    }
  }

  /** What a person clicks on the card as it is. `silent`: the OCPs that the question named; by default it named all. */
  async function click(
    id: string,
    person: string,
    kind: ActionKind,
    silent?: readonly string[],
  ): Promise<Acted | undefined> {
    const stored = await world.store.read(id);
    const versionToken = stored === undefined ? '' : seenOf(stored.request, kind);
    return alive(async () => {
      const read = silent ?? (stored && (await silentBehind(world, stored.request, kind)));
      return act(world, id, person, { kind, versionToken, reason: 'No', unreachableOcps: read });
    });
  }

  /** Clusters of the example that go together, by the beginnings of their names and numbers. */
  async function partOf(
    names: readonly string[],
    target?: string,
    from = 'hz',
  ): Promise<Terms['migrations'][number]> {
    const listed = await (from === 'hz' ? local : sh).ocp.listClusters();
    const moves = names.map(async (name) => {
      const cluster = listed.find((one) => clusterKey(one).startsWith(name));
      const facts = cluster && (await readFacts(world, ocpNamed(world, cluster.ocp), cluster.id));
      if (facts === undefined) throw new Error(`There is no cluster ${name}.`);
      // As in the form, an offline host starts unchecked.
      const hosts = facts.cluster.hosts.filter((host) => !isOffline(host)).map(({ id }) => id);
      const move = moveWith(facts, hosts, { together: names, target });
      const known = (target === 'hz' ? local : sh).state().hosts.map((host) => host.innerIpAddress);
      const isNew = facts.cluster.hosts.some(({ address }) => !known.includes(address));
      return target !== undefined && isNew ? { ...move, addsHosts: true as const } : move;
    });
    return Promise.all(moves);
  }

  async function openFor(spec: Terms, secrets: Secrets): Promise<string> {
    const viewId = `V${spec.migrations.flat().map(clusterKey).join()}${now.getTime()}`;
    const result = await openRequest(world, { viewId, spec, secrets });
    if ('busy' in result) throw new Error(`${result.busy.request.id} is open.`);
    return result.opened.request.id;
  }

  const common = {
    requester: ADA,
    reason: 'test',
    approvers: [GRACE],
    requiredApprovals: 1,
    start: { kind: 'on-approval' },
    source: 'hz',
    excluded: [],
  } satisfies Omit<Terms, 'migrations'>;

  return {
    faults,
    local,
    sh,
    other,
    notAllowed,
    accounts,
    delivered,
    logged,
    read,
    pass,
    world: () => world,
    now: () => now,
    wait: (ms: number) => {
      now = new Date(now.getTime() + ms);
    },
    /** Moveout does not run for so long, or somebody sets the clock. */
    beAway(ms: number): void {
      downSince = now.toISOString();
      now = new Date(now.getTime() + ms);
    },
    /** Asks for a move-out of a cluster of the example, and gives its request's id. */
    async ask(name: string, change: Partial<Terms> = {}): Promise<string> {
      const spec: Terms = { ...common, migrations: [await partOf([name])], ...change };
      return openFor(spec, spec.exportedInConsole === true ? {} : { key: KEY });
    },
    /** As {@link ask}, into OCP `sh`, and approved already; in the order in which they leave, one part or several. */
    async askInto(
      names: readonly string[] | readonly (readonly string[])[],
      secrets: Secrets = {},
      change: Partial<Terms> = {},
    ): Promise<string> {
      const isOne = (part: string | readonly string[]) => typeof part === 'string';
      const rows = names.some(isOne)
        ? [names as readonly string[]]
        : (names as readonly (readonly string[])[]);
      const { target = 'sh', source } = change;
      const migrations = await Promise.all(rows.map((row) => partOf(row, target, source)));
      const spec: Terms = { ...common, migrations, target, ...change };
      const id = await openFor(spec, {
        key: KEY,
        ...answersFor(spec.migrations.flat().map(clusterKey)),
        ...secrets,
      });
      await click(id, GRACE, 'approve');
      return id;
    },
    act: click,
    /** What was in memory is gone. */
    async restart() {
      world = await open();
    },
    /** What the modal behind Retry does first. */
    async answer(id: string, change: Secrets = {}): Promise<void> {
      const { spec } = await read(id);
      const answers = answersFor(spec.migrations.flat().map(clusterKey));
      await alive(() => addSecrets(world.vault, id, { ...answers, ...change }));
    },
    /** The secrets of a request. What is sealed for a cluster stays as long as it may need it. */
    sealedFor: async (id: string) => (await world.vault.sealed()).filter((one) => one === id),
    /** How often OCP did what it was asked. */
    times: (call: string) => faults.calls.filter(({ name, done }) => name === call && done === true).length,
    /** The moves that an OCP took, in order: `ocp.moveOut` and `sh.takeOver`, each once for every time. */
    taken: () =>
      faults.calls
        .filter(({ name, done }) => done === true && /moveOut$|takeOver$/.test(name))
        .map(({ name }) => name),
    /** How an OCP lists a cluster now. */
    listed: async (ocp: LocalOcp, key: string) =>
      (await ocp.ocp.listClusters()).find((one) => clusterKey(one) === key)?.status,
    async eventsOf(id: string): Promise<readonly string[]> {
      return ((await world.store.read(id))?.events ?? []).map(({ type }) => type);
    },
    /** What happens right before the next call of that name. */
    before(call: string, by: () => unknown): void {
      faults.next(call, { kind: 'preceded', by: async () => by() });
    },
    /** What the next calls of that name answer, so many times. */
    says<T>(call: string, answer: (truth: T) => T, times = 1): void {
      faults.next(call, lies(answer), times);
    },
    approve: (id: string, person = GRACE) => click(id, person, 'approve'),
    /** Passes and waits until it is as `until` says (only people can go on, unless told), or has ended. */
    async run(id: string, until: (request: MoveRequest) => boolean = isStill): Promise<MoveRequest> {
      for (let count = 0; count < MAX_PASSES; count += 1) {
        const next = await pass(id);
        const request = await read(id);
        if (hasEnded(request)) await pass(id);
        if (hasEnded(request) || until(request) || (next === undefined && !isWoken)) return request;
        if (next === undefined) continue;
        if (!isWoken && next > now) now = next;
      }
      throw new Error(`${id} did not come to rest: ${JSON.stringify(await read(id))}`);
    },
    async close() {
      for (const ocp of [local, sh, other]) await ocp?.stop();
    },
  };
}

const ANSWER = { credentialId: 7, hostTypeId: 1 };

/** All that OCP `sh` needs for a cluster of the example. */
function answersFor(names: readonly string[]): Secrets {
  return {
    passwords: Object.fromEntries(names.map((key) => [key, 'example-sys'])),
    hosts: { hz: ANSWER, sh: ANSWER },
  };
}
