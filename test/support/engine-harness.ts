/** Everything that a run works with but Slack: the real store, two local OCPs, and a clock that the test moves. */
import { Memory } from 'lowdb';
import type { ActionKind } from '../../src/domain/actions/available-actions.ts';
import { createVersionToken } from '../../src/domain/actions/decision.ts';
import type { AccountStatus, RoleDenial, UserRole } from '../../src/domain/actions/permissions.ts';
import { getClusterKey, isOffline } from '../../src/domain/cluster/cluster.ts';
import { createClusterSpec } from '../../src/domain/cluster/cluster-plan.ts';
import type { RequestSpec } from '../../src/domain/request/events.ts';
import {
  findActiveMigrationIndex,
  hasEnded,
  InvalidHistoryError,
  type MigrationRequest,
} from '../../src/domain/request/request.ts';
import { selectNextMigration } from '../../src/domain/request/sequencing.ts';
import type { EngineContext } from '../../src/engine/context.ts';
import { createDurationHistory } from '../../src/engine/duration-history.ts';
import { createFollowUpCache } from '../../src/engine/follow-up/follow-up-cache.ts';
import { createInternalErrors } from '../../src/engine/internal-errors.ts';
import {
  reconcileBlockedMigrations,
  reconcileNextMigration,
} from '../../src/engine/migration/migration-reconciler.ts';
import { fetchClusterFacts } from '../../src/engine/observation/cluster-facts.ts';
import { getOcpByName } from '../../src/engine/ocp-lookup.ts';
import {
  type ActionResult,
  findUnreachableOcps,
  handleAction,
} from '../../src/engine/request/action-handler.ts';
import { reconcileRequest } from '../../src/engine/request/request-reconciler.ts';
import { submitRequest } from '../../src/engine/request/submission.ts';
import { createRuntimeStateStore } from '../../src/engine/runtime-state.ts';
import { addSecrets, type RequestSecrets } from '../../src/engine/secrets/request-secrets.ts';
import { DEFAULT_TIMEOUTS, type Timeouts } from '../../src/engine/timeouts.ts';
import { createLogger } from '../../src/observability/logger.ts';
import { StorageError } from '../../src/ports/errors.ts';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import type { CredentialDelivery } from '../../src/ports/slack.ts';
import type { StorageBackend } from '../../src/ports/storage.ts';
import { createSecretStore } from '../../src/secrets/secret-store.ts';
import { toIdleHostInventory } from '../../src/simulators/ocp/factory.ts';
import { type OcpSimulator, openOcpSimulator } from '../../src/simulators/ocp/simulator.ts';
import { createExampleInventory } from '../../src/simulators/ocp/state/example-inventory.ts';
import type { Inventory } from '../../src/simulators/ocp/state/inventory.ts';
import { openRecordStores } from '../../src/storage/record-store.ts';
import { openRequestStore } from '../../src/storage/request-store.ts';
import { alterResponse, createFaultInjector, SimulatedCrash } from './fault-injector.ts';
import { createMemoryBackend } from './memory-backend.ts';

export const ADA = 'U0ADA';
export const GRACE = 'U0GRACE';
export const LINUS = 'U0LINUS';
const ENCRYPTION_KEY = 'Correct-Horse-7-Battery';
const START_TIME = '2026-11-02T10:00:00.000Z';
/** Nothing of what is tested here happens between two looks. */
const SLOW_POLLING = { taskPollMs: 15_000, retryDelayMs: 15_000, stalledPollMs: 60_000 };
/** A run that needs more passes than this goes round in circles. */
const MAX_TICKS = 900;

const QUEUES = [
  ['vote', reconcileRequest],
  ['next', reconcileNextMigration],
  ['held up', reconcileBlockedMigrations],
] as const;

/** Where a request stands, in a word: how its parts ended, why one stands still, or what it waits for. */
export function summarizeState(request: MigrationRequest): string {
  if (hasEnded(request)) return request.migrations.map(({ outcome }) => outcome).join();
  const halted = request.migrations[findActiveMigrationIndex(request) ?? -1]?.stallReason;
  const next = selectNextMigration(request);
  if (next === 'people')
    return (
      halted ?? request.migrations.find(({ stallReason }) => stallReason !== undefined)?.stallReason ?? next
    );
  return typeof next === 'number' ? 'moves' : next;
}

/** Nothing goes on before a person decides. */
export function isWaitingForUser(request: MigrationRequest): boolean {
  return typeof selectNextMigration(request) !== 'number';
}

export type EngineHarness = Awaited<ReturnType<typeof createEngineHarness>>;

/** The calls of OCP `hz`, which has the clusters, are noted as `ocp.…`, those of the new one as `sh.…`. */
export async function createEngineHarness({
  calendar = { timezone: 'UTC', freeze: [] },
  wrapOcp = (ocp: OcpClient) => ocp,
  readPassword,
  thirdOcpName: third,
  timeouts,
  inventory = createExampleInventory(),
  files = createMemoryBackend(),
}: {
  readonly calendar?: EngineContext['schedulePolicy']['calendar'];
  readonly readPassword?: EngineContext['readPassword'];
  readonly wrapOcp?: (ocp: OcpClient) => OcpClient;
  /** Name of one more OCP, which no request is about. */
  readonly thirdOcpName?: string;
  readonly timeouts?: Partial<Timeouts>;
  /** What OCP `hz` begins with. */
  readonly inventory?: Inventory;
  /** The data. */
  readonly files?: StorageBackend;
} = {}) {
  let now = new Date(START_TIME);
  const clock = { now: () => now };
  /** While Moveout runs, its last sign of life is always new, however far a test moves the clock. */
  let downSince: string | undefined;
  const faults = createFaultInjector();
  const openOcp = (name: string, own: Inventory, others: () => readonly OcpSimulator[]) =>
    openOcpSimulator({
      name,
      file: name,
      adapter: new Memory(),
      subtaskDurationMs: 0,
      clock,
      getPeers: others,
      inventory: async () => own,
      onWriteError: (error) => {
        throw error;
      },
    });
  const local: OcpSimulator = await openOcp('hz', inventory, () => [sh]);
  const sh: OcpSimulator = await openOcp('sh', toIdleHostInventory(inventory), () => [local]);
  const openThird = (name: string) => openOcp(name, toIdleHostInventory(inventory), () => [local, sh]);
  const other = third === undefined ? undefined : await openThird(third);
  /** By `<person> as <role>`. */
  const notAllowed = new Map<string, RoleDenial>();
  /** By user ID. Everyone else is active. */
  const accounts = new Map<string, AccountStatus>();
  const delivered: string[] = [];
  /** The parsed log lines, in order. */
  const logged: Record<string, unknown>[] = [];
  const log = createLogger('info', (line) => logged.push(JSON.parse(line)));
  let faultsInARow = 0;
  /** Something was recorded, so there may be more to do at once. */
  let isWoken = false;

  /** The local OCP encrypts in a thread, which takes longer than all the rest of a run. */
  const exportCredentials: OcpClient['exportCredentials'] = async (cluster) => ({
    name: getClusterKey(cluster),
    bytes: Buffer.from('encrypted'),
  });

  async function open(): Promise<EngineContext> {
    const { trackedClusters: clusters, ocpRecords } = await openRecordStores(files);
    return {
      log,
      internalErrors: createInternalErrors({
        log,
        monotonicClock: clock,
        scheduler: { enqueuePublish: () => undefined },
      }),
      requestStore: faults.wrap('store', await openRequestStore(files), ['open', 'append', 'archive']),
      secretStore: faults.wrap('vault', createSecretStore(files, 'xoxb-test')),
      heartbeatStore: {
        read: async () => downSince ?? now.toISOString(),
        write: async () => (downSince = undefined),
      },
      trackedClusters: faults.wrap('clusters', clusters, ['update']),
      ocpRecords: faults.wrap('ocpRecords', ocpRecords, ['update']),
      followUpCache: createFollowUpCache(),
      durationHistory: createDurationHistory(),
      ocps: [
        faults.wrap('ocp', wrapOcp({ ...local.ocp, exportCredentials })),
        faults.wrap('sh', wrapOcp({ ...sh.ocp, exportCredentials })),
        ...(other ? [faults.wrap(other.ocp.name, wrapOcp(other.ocp))] : []),
      ],
      users: {
        checkRole: async (person: string, role: UserRole) => notAllowed.get(`${person} as ${role}`),
        expandGroups: async (ids) => ids,
        fetchAccountStatus: async (user) => accounts.get(user) ?? 'active',
      },
      delivery: faults.wrap('delivery', {
        deliver: async (...[, , { name }]: Parameters<CredentialDelivery['deliver']>) =>
          void delivered.push(name),
      }),
      scheduler: {
        enqueue: () => {
          isWoken = true;
        },
        enqueuePublish: () => undefined,
      },
      clock,
      monotonicClock: clock,
      timeouts: { ...DEFAULT_TIMEOUTS, ...SLOW_POLLING, ...timeouts },
      schedulePolicy: { calendar, approvalTtlMs: 24 * 3_600_000 },
      admins: [],
      readPassword,
      runtimeStates: createRuntimeStateStore(),
    };
  }
  let world = await open();

  async function read(id: string): Promise<MigrationRequest> {
    const stored = await world.requestStore.read(id);
    if (stored === undefined) throw new Error(`There is no request ${id}.`);
    return stored.request;
  }

  /** One pass over each lane; gives the time of the next one. */
  async function pass(id: string): Promise<Date | undefined> {
    isWoken = false;
    try {
      const due = await faults.runUntilCrash(async () => {
        const looks = [];
        for (const [queueName, advance] of QUEUES)
          looks.push(await world.internalErrors.track(queueName, id, () => advance(world, id)));
        return looks.filter((look) => look !== undefined).toSorted((a, b) => a.getTime() - b.getTime())[0];
      });
      faultsInARow = 0;
      return due;
    } catch (error) {
      if (error instanceof InvalidHistoryError) throw error;
      if (error instanceof SimulatedCrash) world = await open();
      faultsInARow += 1;
      return new Date(now.getTime() + Math.min(500 * 2 ** faultsInARow, 60_000));
    } finally {
      await new Promise((resolve) => setTimeout(resolve, 0));
    }
  }

  /** Undefined when the process dies meanwhile, or the disk refuses it. */
  async function alive<T>(work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await faults.runUntilCrash(work);
    } catch (error) {
      if (error instanceof SimulatedCrash) world = await open();
      else if (!(error instanceof StorageError)) throw error;
      return undefined;
    }
  }

  /** What a person clicks on the card as it is. `silent`: the OCPs that the question named; by default it named all. */
  async function click(
    id: string,
    person: string,
    kind: ActionKind,
    silent?: readonly string[],
  ): Promise<ActionResult | undefined> {
    const stored = await world.requestStore.read(id);
    const versionToken = stored === undefined ? '' : createVersionToken(stored.request, kind);
    return alive(async () => {
      const read = silent ?? (stored && (await findUnreachableOcps(world, stored.request, kind)));
      return handleAction(world, id, person, { kind, versionToken, reason: 'No', unreachableOcps: read });
    });
  }

  /** Clusters of the example that go together, by the beginnings of their names and numbers. */
  async function partOf(
    names: readonly string[],
    target?: string,
    from = 'hz',
  ): Promise<RequestSpec['migrations'][number]> {
    const listed = await (from === 'hz' ? local : sh).ocp.listClusters();
    const moves = names.map(async (name) => {
      const cluster = listed.find((one) => getClusterKey(one).startsWith(name));
      const facts = cluster && (await fetchClusterFacts(world, getOcpByName(world, cluster.ocp), cluster.id));
      if (facts === undefined) throw new Error(`There is no cluster ${name}.`);
      // As in the form, an offline host starts unchecked.
      const hosts = facts.cluster.hosts.filter((host) => !isOffline(host)).map(({ id }) => id);
      const move = createClusterSpec(facts, hosts, { together: names, target });
      const known = (target === 'hz' ? local : sh).state().hosts.map((host) => host.innerIpAddress);
      const isNew = facts.cluster.hosts.some(({ address }) => !known.includes(address));
      return target !== undefined && isNew ? { ...move, addsHosts: true as const } : move;
    });
    return Promise.all(moves);
  }

  async function openFor(spec: RequestSpec, secrets: RequestSecrets): Promise<string> {
    const viewId = `V${spec.migrations.flat().map(getClusterKey).join()}${now.getTime()}`;
    const result = await submitRequest(world, { viewId, spec, secrets });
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
  } satisfies Omit<RequestSpec, 'migrations'>;

  return {
    faults,
    hz: local,
    sh,
    thirdOcp: other,
    denials: notAllowed,
    accounts,
    deliveredFiles: delivered,
    logEntries: logged,
    loadRequest: read,
    tick: pass,
    engine: () => world,
    now: () => now,
    advanceClock: (ms: number) => {
      now = new Date(now.getTime() + ms);
    },
    /** Moveout does not run for so long, or somebody sets the clock. */
    simulateDowntime(ms: number): void {
      downSince = now.toISOString();
      now = new Date(now.getTime() + ms);
    },
    /** Asks for a move-out of a cluster of the example, and gives its request's id. */
    async submitMoveOut(name: string, change: Partial<RequestSpec> = {}): Promise<string> {
      const spec: RequestSpec = { ...common, migrations: [await partOf([name])], ...change };
      return openFor(spec, spec.exportedInConsole === true ? {} : { key: ENCRYPTION_KEY });
    },
    /** As {@link ask}, into OCP `sh`, and approved already; in the order in which they leave, one part or several. */
    async submitApprovedMigration(
      names: readonly string[] | readonly (readonly string[])[],
      secrets: RequestSecrets = {},
      change: Partial<RequestSpec> = {},
    ): Promise<string> {
      const isOne = (part: string | readonly string[]) => typeof part === 'string';
      const rows = names.some(isOne)
        ? [names as readonly string[]]
        : (names as readonly (readonly string[])[]);
      const { target = 'sh', source } = change;
      const migrations = await Promise.all(rows.map((row) => partOf(row, target, source)));
      const spec: RequestSpec = { ...common, migrations, target, ...change };
      const id = await openFor(spec, {
        key: ENCRYPTION_KEY,
        ...buildTakeoverSecrets(spec.migrations.flat().map(getClusterKey)),
        ...secrets,
      });
      await click(id, GRACE, 'approve');
      return id;
    },
    click: click,
    /** What was in memory is gone. */
    async restart() {
      world = await open();
    },
    /** What the modal behind Retry does first. */
    async provideSecrets(id: string, change: RequestSecrets = {}): Promise<void> {
      const { spec } = await read(id);
      const answers = buildTakeoverSecrets(spec.migrations.flat().map(getClusterKey));
      await alive(() => addSecrets(world.secretStore, id, { ...answers, ...change }));
    },
    /** The secrets of a request. What is sealed for a cluster stays as long as it may need it. */
    listSecretIds: async (id: string) => (await world.secretStore.listIds()).filter((one) => one === id),
    /** How often OCP did what it was asked. */
    countCalls: (call: string) =>
      faults.calls.filter(({ name, succeeded: done }) => name === call && done === true).length,
    /** The moves that an OCP took, in order: `ocp.moveOut` and `sh.takeOver`, each once for every time. */
    listAcceptedOperations: () =>
      faults.calls
        .filter(({ name, succeeded: done }) => done === true && /moveOut$|takeOver$/.test(name))
        .map(({ name }) => name),
    /** How an OCP lists a cluster now. */
    fetchClusterStatus: async (ocp: OcpSimulator, key: string) =>
      (await ocp.ocp.listClusters()).find((one) => getClusterKey(one) === key)?.status,
    async loadEventTypes(id: string): Promise<readonly string[]> {
      return ((await world.requestStore.read(id))?.events ?? []).map(({ type }) => type);
    },
    /** What happens right before the next call of that name. */
    beforeNextCall(call: string, by: () => unknown): void {
      faults.inject(call, { kind: 'preceded', action: async () => by() });
    },
    /** What the next calls of that name answer, so many times. */
    stubResponse<T>(call: string, answer: (truth: T) => T, times = 1): void {
      faults.inject(call, alterResponse(answer), times);
    },
    approve: (id: string, person = GRACE) => click(id, person, 'approve'),
    /** Passes and waits until it is as `until` says (only people can go on, unless told), or has ended. */
    async run(
      id: string,
      until: (request: MigrationRequest) => boolean = isWaitingForUser,
    ): Promise<MigrationRequest> {
      for (let count = 0; count < MAX_TICKS; count += 1) {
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

const HOST_ACCESS = { credentialId: 7, hostTypeId: 1 };

/** All that OCP `sh` needs for a cluster of the example. */
function buildTakeoverSecrets(names: readonly string[]): RequestSecrets {
  return {
    passwords: Object.fromEntries(names.map((key) => [key, 'example-sys'])),
    hosts: { hz: HOST_ACCESS, sh: HOST_ACCESS },
  };
}
