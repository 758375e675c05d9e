/** Runs the engine without Slack, using the real stores, two OCP simulators and a manual clock. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { Memory } from 'lowdb';
import PQueue from 'p-queue';
import { createVersionToken } from '../../src/domain/actions/decision.ts';
import type { AccountStatus, RoleDenial, UserRole } from '../../src/domain/actions/permissions.ts';
import { getClusterKey, isOffline } from '../../src/domain/cluster/cluster.ts';
import { createClusterSpec } from '../../src/domain/cluster/cluster-plan.ts';
import type { Timeouts } from '../../src/domain/planner/timeouts.ts';
import { DEFAULT_TIMEOUTS } from '../../src/domain/planner/timeouts.ts';
import type { ActionKind, RequestSpec } from '../../src/domain/request/events.ts';
import {
  findActiveMigrationIndex,
  hasEnded,
  InvalidHistoryError,
  type MigrationRequest,
} from '../../src/domain/request/request.ts';
import type { RequestSecrets } from '../../src/domain/request/secrets.ts';
import { selectNextMigration } from '../../src/domain/request/sequencing.ts';
import type { EngineContext } from '../../src/engine/context.ts';
import { createDurationHistory } from '../../src/engine/duration-history.ts';
import { createFollowUpCache } from '../../src/engine/follow-up/follow-up-cache.ts';
import { createInternalErrors } from '../../src/engine/internal-errors.ts';
import { reconcileMigrations } from '../../src/engine/migration/reconciler.ts';
import { fetchSelectedFacts } from '../../src/engine/observation/cluster-facts.ts';
import { findUnreachableOcps, handleAction } from '../../src/engine/request/action-handler.ts';
import { reconcileRequest } from '../../src/engine/request/request-reconciler.ts';
import { submitRequest } from '../../src/engine/request/submission.ts';
import { addSecrets } from '../../src/engine/secrets/request-secrets.ts';
import { writeAuditLog } from '../../src/observability/audit-log.ts';
import { createLogger, type LogLevel } from '../../src/observability/logger.ts';
import type { ActionResult } from '../../src/ports/engine.ts';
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
import { memoizeOcpReads, memoizeSecretReads } from './memoized-reads.ts';
import { createMemoryBackend } from './memory-backend.ts';

export const ADA = 'U0ADA';
export const GRACE = 'U0GRACE';
export const LINUS = 'U0LINUS';
const ENCRYPTION_KEY = 'Correct-Horse-7-Battery';
const START_TIME = '2026-11-02T10:00:00.000Z';
/** Long polling intervals save ticks, because nothing under test happens between two observations. */
const SLOW_POLLING = {
  taskPollMs: 15_000,
  retryDelayMs: 15_000,
  stalledPollMs: 60_000,
  waitingPollMs: 3_600_000,
};
/** A request that needs more ticks than this is assumed to be in an endless loop. */
const MAX_TICKS = 900;

const QUEUES = [
  ['request', reconcileRequest],
  ['active', (engine: EngineContext, id: string) => reconcileMigrations(engine, id, 'active')],
  ['blocked', (engine: EngineContext, id: string) => reconcileMigrations(engine, id, 'blocked')],
  ['waiting', (engine: EngineContext, id: string) => reconcileMigrations(engine, id, 'waiting')],
] as const;

/** Summarizes a request's state: its outcomes, its stall reason, or what it is waiting for. */
export function summarizeState(request: MigrationRequest): string {
  if (hasEnded(request)) return request.migrations.map(({ outcome }) => outcome).join();
  const next = selectNextMigration(request);
  if (typeof next === 'number') return 'running';
  if (next !== 'operator') return next;
  const active = request.migrations[findActiveMigrationIndex(request) ?? -1];
  const firstStalled = request.migrations.find(({ stallReason }) => stallReason !== undefined);
  return active?.stallReason ?? firstStalled?.stallReason ?? next;
}

/** Whether a click was neither denied nor interrupted. */
export function isAccepted(result: ActionResult | undefined): boolean {
  return result !== undefined && result.denial === undefined;
}

/** Whether no migration of the request can proceed on its own. */
export function isWaitingForUser(request: MigrationRequest): boolean {
  return typeof selectNextMigration(request) !== 'number';
}

/** The engine with simulated OCPs and without Slack. */
export type EngineHarness = Awaited<ReturnType<typeof createEngineHarness>>;

/**
 * Creates the harness. Calls to the source OCP `hz` are recorded as `ocp.<method>`, and calls to the target
 * OCP `sh` as `sh.<method>`.
 */
export async function createEngineHarness({
  calendar = { timezone: 'UTC', freeze: [] },
  wrapOcp = (ocp: OcpClient) => ocp,
  readPassword,
  thirdOcpName,
  timeouts,
  logLevel = 'info',
  inventory = createExampleInventory(),
  backend = createMemoryBackend(),
}: {
  readonly calendar?: EngineContext['schedulePolicy']['calendar'];
  readonly readPassword?: EngineContext['readPassword'];
  readonly wrapOcp?: (ocp: OcpClient) => OcpClient;
  /** The name of an additional OCP that is neither source nor target. */
  readonly thirdOcpName?: string;
  readonly logLevel?: LogLevel;
  readonly timeouts?: Partial<Timeouts>;
  /** The initial inventory of OCP `hz`. */
  readonly inventory?: Inventory;
  /** The storage backend. Defaults to an in-memory one. */
  readonly backend?: StorageBackend;
} = {}) {
  let now = new Date(START_TIME);
  const clock = { now: () => now };
  /** The last heartbeat before a simulated downtime. Otherwise the heartbeat always reads as current. */
  let downSince: string | undefined;
  const faults = createFaultInjector();
  const openOcp = (name: string, initialInventory: Inventory, getPeers: () => readonly OcpSimulator[]) =>
    openOcpSimulator({
      name,
      file: name,
      adapter: new Memory(),
      subtaskDurationMs: 0,
      clock,
      getPeers,
      inventory: async () => initialInventory,
      onWriteError: (error) => {
        throw error;
      },
    });
  const hz: OcpSimulator = await openOcp('hz', inventory, () => [sh]);
  const sh: OcpSimulator = await openOcp('sh', toIdleHostInventory(inventory), () => [hz]);
  const openThird = (name: string) => openOcp(name, toIdleHostInventory(inventory), () => [hz, sh]);
  const thirdOcp = thirdOcpName === undefined ? undefined : await openThird(thirdOcpName);
  /** Role denials, keyed by `<user ID> as <role>`. */
  const denials = new Map<string, RoleDenial>();
  /** By user ID. Everyone else is active. */
  const accounts = new Map<string, AccountStatus>();
  const deliveredFiles: string[] = [];
  /** The parsed log lines, in order. */
  const logEntries: Record<string, unknown>[] = [];
  const log = createLogger(logLevel, (line) => logEntries.push(JSON.parse(line)));
  let consecutiveFailures = 0;
  /** Whether the engine enqueued more work during the current tick. */
  let isEnqueued = false;

  /** Skips the simulator's encryption, which would take longer than the rest of the test. */
  const exportCredentials: OcpClient['exportCredentials'] = async (cluster) => ({
    name: getClusterKey(cluster),
    bytes: Buffer.from('encrypted'),
  });

  async function createEngine(): Promise<EngineContext> {
    const { trackedClusters, ocpRecords } = await openRecordStores(backend);
    const requestStore = await openRequestStore(backend, undefined, (request, events) =>
      writeAuditLog(log, request, events),
    );
    return {
      log,
      internalErrors: createInternalErrors({
        log,
        monotonicClock: clock,
        scheduler: { enqueuePublish: () => undefined },
      }),
      requestStore: faults.wrap('store', requestStore, ['open', 'append', 'archive']),
      secretStore: faults.wrap(
        'secretStore',
        memoizeSecretReads(createSecretStore(backend, 'xoxb-test'), backend),
      ),
      heartbeatStore: {
        read: async () => downSince ?? now.toISOString(),
        write: async () => (downSince = undefined),
      },
      trackedClusters: faults.wrap('clusters', trackedClusters, ['update']),
      ocpRecords: faults.wrap('ocpRecords', ocpRecords, ['update']),
      followUpCache: createFollowUpCache(),
      followUpQueue: new PQueue({ concurrency: 1 }),
      durationHistory: createDurationHistory(),
      ocps: [
        faults.wrap('ocp', wrapOcp({ ...memoizeOcpReads(hz), exportCredentials })),
        faults.wrap('sh', wrapOcp({ ...memoizeOcpReads(sh), exportCredentials })),
        ...(thirdOcp ? [faults.wrap(thirdOcp.ocp.name, wrapOcp(memoizeOcpReads(thirdOcp)))] : []),
      ],
      users: {
        checkRole: async (user: string, role: UserRole) => denials.get(`${user} as ${role}`),
        expandGroups: async (userIds) => ({ userIds, isComplete: true }),
        fetchAccountStatus: async (user) => accounts.get(user) ?? 'active',
      },
      delivery: faults.wrap('delivery', {
        deliver: async (...[, , { name }]: Parameters<CredentialDelivery['deliver']>) =>
          void deliveredFiles.push(name),
      }),
      scheduler: {
        enqueue: () => {
          isEnqueued = true;
        },
        enqueuePublish: () => undefined,
      },
      clock,
      monotonicClock: clock,
      timeouts: { ...DEFAULT_TIMEOUTS, ...SLOW_POLLING, ...timeouts },
      schedulePolicy: { calendar, approvalTtlMs: 24 * 3_600_000 },
      admins: [],
      readPassword,
      memories: new Map(),
    };
  }
  let engine = await createEngine();

  async function loadRequest(id: string): Promise<MigrationRequest> {
    const stored = await engine.requestStore.read(id);
    if (stored === undefined) throw new Error(`There is no request ${id}.`);
    return stored.request;
  }

  /** Runs each queue's reconciler once and returns when the next tick is due. */
  async function tick(id: string): Promise<Date | undefined> {
    isEnqueued = false;
    try {
      const nextTickAt = await faults.runUntilCrash(async () => {
        const dueTimes = [];
        for (const [queueName, reconcile] of QUEUES)
          dueTimes.push(await engine.internalErrors.track(queueName, id, () => reconcile(engine, id)));
        return dueTimes
          .filter((dueAt) => dueAt !== undefined)
          .toSorted((a, b) => a.getTime() - b.getTime())[0];
      });
      consecutiveFailures = 0;
      return nextTickAt;
    } catch (error) {
      if (error instanceof InvalidHistoryError) throw error;
      if (error instanceof SimulatedCrash) engine = await createEngine();
      consecutiveFailures += 1;
      return new Date(now.getTime() + Math.min(500 * 2 ** consecutiveFailures, 60_000));
    } finally {
      // The simulators' subtasks take no time, so their tasks settle within one turn of the event loop.
      await nextTurn();
    }
  }

  /**
   * Runs `work`, returning `undefined` after a storage error or a simulated crash, which restarts the engine.
   */
  async function runRecovering<T>(work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await faults.runUntilCrash(work);
    } catch (error) {
      if (error instanceof SimulatedCrash) engine = await createEngine();
      else if (!(error instanceof StorageError)) throw error;
      return undefined;
    }
  }

  /**
   * Clicks an action on the current card. `acknowledgedOcps` are the unreachable OCPs that the confirmation
   * modal listed, by default all of them.
   */
  async function click(
    id: string,
    user: string,
    kind: ActionKind,
    acknowledgedOcps?: readonly string[],
  ): Promise<ActionResult | undefined> {
    const stored = await engine.requestStore.read(id);
    const versionToken = stored === undefined ? '' : createVersionToken(stored.request, kind);
    return runRecovering(async () => {
      const unreachableOcps =
        acknowledgedOcps ?? (stored && (await findUnreachableOcps(engine, stored.request, kind)));
      return handleAction(engine, id, user, { kind, versionToken, reason: 'No', unreachableOcps });
    });
  }

  /** Builds the spec of one migration from prefixes of cluster keys, such as `orders:1003`. */
  async function buildMigrationSpec(
    names: readonly string[],
    target?: string,
    source = 'hz',
  ): Promise<RequestSpec['migrations'][number]> {
    const listed = await (source === 'hz' ? hz : sh).ocp.listClusters();
    const clusterSpecs = names.map(async (name) => {
      const cluster = listed.find((candidate) => getClusterKey(candidate).startsWith(name));
      const keys = cluster === undefined ? [] : [getClusterKey(cluster)];
      const facts = (await fetchSelectedFacts(engine, source, keys, false)).migrations?.[0]?.[0];
      if (facts === undefined) throw new Error(`There is no cluster ${name}.`);
      // As in the form, an offline host starts unchecked.
      const hosts = facts.cluster.hosts.filter((host) => !isOffline(host)).map(({ id }) => id);
      const clusterSpec = createClusterSpec(facts, hosts, { together: names, target });
      const knownAddresses = (target === 'hz' ? hz : sh).state().hosts.map((host) => host.innerIpAddress);
      const hasNewHosts = facts.cluster.hosts.some(({ address }) => !knownAddresses.includes(address));
      return target !== undefined && hasNewHosts ? { ...clusterSpec, addsHosts: true as const } : clusterSpec;
    });
    return Promise.all(clusterSpecs);
  }

  async function submit(spec: RequestSpec, secrets: RequestSecrets): Promise<string> {
    const viewId = `V${spec.migrations.flat().map(getClusterKey).join()}${now.getTime()}`;
    const result = await submitRequest(engine, { viewId, spec, secrets });
    if ('busy' in result) throw new Error(`${result.busy.id} is open.`);
    return result.opened.request.id;
  }

  const specDefaults = {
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
    hz,
    sh,
    thirdOcp,
    denials,
    accounts,
    deliveredFiles,
    logEntries,
    loadRequest,
    tick,
    engine: () => engine,
    now: () => now,
    advanceClock: (ms: number) => {
      now = new Date(now.getTime() + ms);
    },
    /** Advances the clock without heartbeats, as after downtime or a clock change. */
    simulateDowntime(ms: number): void {
      downSince = now.toISOString();
      now = new Date(now.getTime() + ms);
    },
    /** Requests a move-out of an example cluster and returns the request ID. */
    async submitMoveOut(name: string, overrides: Partial<RequestSpec> = {}): Promise<string> {
      const spec: RequestSpec = {
        ...specDefaults,
        migrations: [await buildMigrationSpec([name])],
        ...overrides,
      };
      return submit(spec, spec.exportedInConsole === true ? {} : { key: ENCRYPTION_KEY });
    },
    /**
     * Submits and approves a migration to OCP `sh`, and returns the request ID. `names` lists the clusters of
     * one migration in move-out order, or holds one such list per migration.
     */
    async submitApprovedMigration(
      names: readonly string[] | readonly (readonly string[])[],
      secrets: RequestSecrets = {},
      overrides: Partial<RequestSpec> = {},
    ): Promise<string> {
      const isClusterName = (entry: string | readonly string[]) => typeof entry === 'string';
      const groups = names.some(isClusterName)
        ? [names as readonly string[]]
        : (names as readonly (readonly string[])[]);
      const { target = 'sh', source } = overrides;
      const migrations = await Promise.all(groups.map((group) => buildMigrationSpec(group, target, source)));
      const spec: RequestSpec = { ...specDefaults, migrations, target, ...overrides };
      const id = await submit(spec, {
        key: ENCRYPTION_KEY,
        ...buildTakeoverSecrets(spec.migrations.flat().map(getClusterKey)),
        ...secrets,
      });
      await click(id, GRACE, 'approve');
      return id;
    },
    click,
    /** Restarts the engine, discarding its in-memory state. */
    async restart() {
      engine = await createEngine();
    },
    /** Stores the takeover secrets, as the Retry modal does. */
    async provideSecrets(id: string, overrides: RequestSecrets = {}): Promise<void> {
      const { spec } = await loadRequest(id);
      const takeoverSecrets = buildTakeoverSecrets(spec.migrations.flat().map(getClusterKey));
      await runRecovering(() => addSecrets(engine.secretStore, id, { ...takeoverSecrets, ...overrides }));
    },
    /** Lists the request's own entry in the secret store. Cluster secrets may outlive the request. */
    listSecretIds: async (id: string) =>
      (await engine.secretStore.listIds()).filter((secretId) => secretId === id),
    /** Counts the successful calls with this name. */
    countCalls: (call: string) =>
      faults.calls.filter(({ name, succeeded }) => name === call && succeeded === true).length,
    /** Lists the move-outs and takeovers that the OCPs accepted, in order, such as `ocp.moveOut`. */
    listAcceptedOperations: () =>
      faults.calls
        .filter(({ name, succeeded }) => succeeded === true && /moveOut$|takeOver$/.test(name))
        .map(({ name }) => name),
    /** Returns the cluster's status in an OCP, or `undefined` if that OCP does not list it. */
    fetchClusterStatus: async (ocp: OcpSimulator, key: string) =>
      (await ocp.ocp.listClusters()).find((cluster) => getClusterKey(cluster) === key)?.status,
    async loadEventTypes(id: string): Promise<readonly string[]> {
      return ((await engine.requestStore.read(id))?.events ?? []).map(({ type }) => type);
    },
    /** Runs `action` right before the next call with this name. */
    beforeNextCall(call: string, action: () => unknown): void {
      faults.inject(call, { kind: 'preceded', action: async () => action() });
    },
    /** Transforms the responses of the next `times` calls with this name. */
    stubResponse<T>(call: string, transform: (response: T) => T, times = 1): void {
      faults.inject(call, alterResponse(transform), times);
    },
    approve: (id: string, user = GRACE) => click(id, user, 'approve'),
    /** Ticks and advances the clock until `isDone` holds, the request ends, or no work is left. */
    async run(
      id: string,
      isDone: (request: MigrationRequest) => boolean = isWaitingForUser,
    ): Promise<MigrationRequest> {
      for (let count = 0; count < MAX_TICKS; count += 1) {
        const nextTickAt = await tick(id);
        const request = await loadRequest(id);
        if (hasEnded(request)) await tick(id);
        if (hasEnded(request) || isDone(request) || (nextTickAt === undefined && !isEnqueued)) return request;
        if (nextTickAt === undefined) continue;
        if (!isEnqueued && nextTickAt > now) now = nextTickAt;
      }
      throw new Error(`${id} did not settle: ${JSON.stringify(await loadRequest(id))}`);
    },
    async close() {
      for (const ocp of [hz, sh, thirdOcp]) await ocp?.stop();
    },
  };
}

const HOST_ACCESS = { credentialId: 7, hostTypeId: 1 };

/** Builds the secrets that a takeover of these example clusters needs. */
function buildTakeoverSecrets(names: readonly string[]): RequestSecrets {
  const passwords = Object.fromEntries(names.map((key) => [key, 'example-sys']));
  return {
    'root@sys': passwords,
    'proxyro@sys': passwords,
    hosts: { hz: HOST_ACCESS, sh: HOST_ACCESS },
  };
}
