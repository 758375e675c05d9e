/**
 * What happens if a user or the clock intervenes while a migration awaits a call before its first move-out. The tests
 * interrupt one call after the other, so that they also cover a call that is added later.
 */
import { setImmediate } from 'node:timers/promises';
import { describe, expect, it, vi } from 'vitest';
import type { RequestSecrets } from '../../../../../src/domain/request/secrets.ts';
import { reconcileMigrations } from '../../../../../src/engine/migration/reconciler.ts';
import { requireRequest } from '../../../../../src/engine/request/request-lookup.ts';
import { deleteUnneededSecrets } from '../../../../../src/engine/secrets/request-secrets.ts';
import type { OcpClient } from '../../../../../src/ports/ocp-client.ts';
import type { SecretStore } from '../../../../../src/ports/storage.ts';
import { buildReader } from '../../../../support/app/fake-reader.ts';
import { createIdleEngine, failWith, OCP_TIMEOUT_ERROR } from '../../../../support/app/idle-engine.ts';
import { PAYMENTS_CLUSTER, REPLICA_CLUSTER, REPLICA_SPEC } from '../../../../support/domain/clusters.ts';
import { MOVE_OUT_REQUESTED, PROXY } from '../../../../support/domain/proxies.ts';
import { buildRequest, type RequestBuilder } from '../../../../support/domain/request-builder.ts';
import {
  appendToRequest,
  atMinute,
  buildClusterSpec,
  PAYMENTS,
  REPLICA,
} from '../../../../support/domain/requests.ts';

interface Start {
  readonly history: RequestBuilder;
  /** Defaults to the key and the passwords. The password command supplies a password that is missing. */
  readonly secrets?: RequestSecrets;
}

type Intervention = (idle: Awaited<ReturnType<typeof createIdleEngine>>) => unknown;

const ENTERED_SECRETS: RequestSecrets = {
  key: 'key',
  'root@sys': { [PAYMENTS]: 'root', [REPLICA]: 'other' },
};

/** Stores the secrets without encryption, which would take most of these tests' time. */
function createPlainSecretStore(): SecretStore {
  const records = new Map<string, string>();
  return {
    get: async (id) => records.get(id),
    put: async (id, json) => void records.set(id, json),
    delete: async (id) => void records.delete(id),
    listIds: async () => [...records.keys()],
  };
}

function createHealthyClient(client: OcpClient, { migration }: RequestBuilder): OcpClient {
  const clusters = migration.clusters.map((key) => (key === REPLICA ? REPLICA_CLUSTER : PAYMENTS_CLUSTER));
  return {
    ...client,
    ...buildReader({ hz: { clusters } }).from(client.name),
    async precheckTakeover({ address }) {
      const cluster = clusters.find(({ hosts }) => hosts.some((host) => host.address === address));
      return { valid: true, objections: [], unknownHosts: [], cluster };
    },
    exportCredentials: async ({ name }) => ({ name: `${name}.zip`, bytes: new Uint8Array() }),
    formatImportInstructions: async () => '',
  };
}

/**
 * Runs the migration at minute 20, and intervenes before the response to one call arrives. A freeze begins at minute
 * 21.
 *
 * @param during The call's position, or the name of the first such call.
 */
async function runMoveOut(
  { history, secrets = ENTERED_SECRETS }: Start,
  during?: number | string,
  intervene?: Intervention,
) {
  const idle = await createIdleEngine(history);
  const { id } = idle;
  const plainStore = createPlainSecretStore();
  await plainStore.put(id, JSON.stringify(secrets));

  const calls: string[] = [];
  const moveOut = vi.fn(failWith(OCP_TIMEOUT_ERROR));
  let cleanup: Promise<void> | undefined;

  async function noteCall(call: string): Promise<void> {
    if (moveOut.mock.calls.length > 0) return;
    const isInterrupted = during === calls.length || (during === call && !calls.includes(call));
    calls.push(call);
    if (!isInterrupted) return;
    await intervene?.(idle);

    // The request's own reconciler reacts to the change, and gets as far as it can before the response arrives.
    cleanup = deleteUnneededSecrets(engine.secretStore, await requireRequest(idle.engine, id));
    await setImmediate();
  }

  function intercept<Service extends object>(name: string, service: Service): Service {
    const members = Object.entries(service).map(([key, member]) => {
      if (typeof member !== 'function') return [key, member];
      async function callAndNote(...args: unknown[]) {
        const response = await member(...args);
        await noteCall(`${name} ${key}`);
        return response;
      }
      return [key, callAndNote];
    });
    return Object.fromEntries(members);
  }

  const calendar = { timezone: 'UTC', freeze: [{ from: atMinute(21), to: atMinute(60) }] };
  const engine = {
    ...idle.engine,
    ...intercept('command', { readPassword: async () => 'provided' }),
    ocps: idle.ocps.map((client) => ({
      ...intercept(client.name, createHealthyClient(client, history)),
      moveOut,
    })),
    delivery: intercept('slack', idle.delivery),
    secretStore: intercept('secrets', plainStore),
    heartbeatStore: intercept('heartbeat', idle.heartbeatStore),
    // An append is not interrupted, because its events are stored by the time that it responds.
    requestStore: { ...intercept('requests', idle.requestStore), append: idle.requestStore.append },
    timeouts: { ...idle.timeouts, blockedRecheckMs: 0 },
    schedulePolicy: { ...idle.schedulePolicy, calendar },
  };
  await reconcileMigrations(engine, id, history.migration.stallReason === undefined ? 'active' : 'blocked');
  await cleanup;

  return {
    calls,
    moveOut,
    memory: engine.memories.get(id)?.[0],
    storedSecrets: await plainStore.get(id),
    events: (await idle.requestStore.read(id))?.events ?? [],
  };
}

function storeLastEventOf({ events }: RequestBuilder): Intervention {
  return ({ requestStore, id }) => appendToRequest(requestStore, id, events.slice(-1));
}

const CANCELLATION = storeLastEventOf(buildRequest().approve().cancel());
const PAUSE = storeLastEventOf(buildRequest().approve().pause());
const SHUTDOWN: Intervention = ({ scheduler }) => scheduler.isStopped.mockReturnValue(true);

const buildStarted = () =>
  buildRequest()
    .approve()
    .record({ type: 'started', clusters: [PAYMENTS] });

describe.each<Start & { title: string }>([
  { title: 'a cluster with a target', history: buildRequest().approve() },
  { title: 'a cluster without a target', history: buildRequest({ target: undefined }).approve() },
  { title: 'a migration that started in an earlier attempt', history: buildStarted() },
  {
    title: 'a standby and its primary',
    history: buildRequest({ migrations: [[REPLICA_SPEC, buildClusterSpec()]] }).approve(),
  },
  {
    title: 'a cluster whose OBProxy has just left',
    history: buildRequest({ proxies: [PROXY] })
      .approve()
      .record(MOVE_OUT_REQUESTED),
  },
  {
    title: 'a cluster that needs the password command',
    history: buildRequest().approve(),
    secrets: { key: 'key' },
  },
])('the first move-out of $title', (start) => {
  /** Runs the migration once for each of its calls, and intervenes during that call. */
  async function interruptEachCall(intervene: Intervention) {
    const undisturbed = await runMoveOut(start);
    expect(undisturbed.moveOut).toHaveBeenCalledOnce();
    expect(undisturbed.calls).toEqual(expect.arrayContaining(['slack deliver', 'secrets put']));

    return Promise.all(
      undisturbed.calls.map(async (call, position) => {
        const run = await runMoveOut(start, position, intervene);
        return { ...run, call, laterCalls: run.calls.slice(position + 1) };
      }),
    );
  }

  it.each<{ change: string; intervene: Intervention }>([
    { change: 'a cancellation', intervene: CANCELLATION },
    { change: 'a pause', intervene: PAUSE },
    { change: 'a shutdown', intervene: SHUTDOWN },
    { change: 'the start of a freeze', intervene: ({ clock }) => (clock.now = () => atMinute(22)) },
    {
      change: 'a doubt about an earlier cluster',
      intervene: ({ checkMemories, id }) => {
        const since = atMinute(0).getTime();
        checkMemories.set(
          id,
          new Map([['orders:2', { readAt: since, unconfirmed: { condition: '', since } }]]),
        );
      },
    },
  ])('is prevented by $change during any call before it', async ({ intervene }) => {
    const runs = await interruptEachCall(intervene);

    for (const { call, moveOut } of runs) expect(moveOut, call).not.toHaveBeenCalled();

    // A call to the storage may be part of an effect that has already begun. After an OCP's response, none begins.
    for (const { call, laterCalls } of runs.filter((run) => /^(hz|sh) /.test(run.call))) {
      expect(laterCalls, call).not.toContain('sh precheckTakeover');
      expect(laterCalls, call).not.toContain('hz exportCredentials');
    }
  });

  it('writes no secret again that a cancellation during any call has deleted', async () => {
    const runs = await interruptEachCall(CANCELLATION);

    expect(runs.filter(({ storedSecrets }) => storedSecrets !== undefined).map(({ call }) => call)).toEqual(
      [],
    );
  });
});

describe('a move-out', () => {
  const approved = { history: buildRequest().approve() };
  const thenTimeOut =
    (intervene: Intervention): Intervention =>
    async (idle) => {
      await intervene(idle);
      throw OCP_TIMEOUT_ERROR;
    };

  it('records a delivery during which the request was paused, so that the file is not sent twice', async () => {
    const { events } = await runMoveOut(approved, 'hz exportCredentials', PAUSE);

    expect(events.slice(-2)).toMatchObject([{ type: 'paused' }, { type: 'credentials-delivered' }]);
  });

  it('records a delivery during which the shutdown began', async () => {
    const { events } = await runMoveOut(approved, 'hz exportCredentials', SHUTDOWN);

    expect(events.at(-1)).toMatchObject({ type: 'credentials-delivered' });
  });

  it('is not delayed by a read that fails after a pause', async () => {
    const { memory } = await runMoveOut(approved, 'hz fetchBackups', thenTimeOut(PAUSE));

    expect(memory?.locations).toBeDefined();
    expect(memory?.delay).toBeUndefined();
  });

  it('keeps no wait from the repeated checks of a blocked migration that was canceled during them', async () => {
    const history = buildRequest().approve().stall({ reason: 'blocked' });

    const { memory, events } = await runMoveOut({ history }, 'hz fetchBackups', thenTimeOut(CANCELLATION));

    expect(events.at(-1)).toMatchObject({ type: 'terminated' });
    expect(memory?.dueAt).toBeUndefined();
  });

  it('has each of its calls to the OCPs and Slack tried before a stall on an outage ends', async () => {
    const selectRemote = (calls: string[]) => new Set(calls.filter((call) => /^(hz|sh|slack) /.test(call)));

    const real = await runMoveOut(approved);
    const probe = await runMoveOut({ history: buildStarted().stall({ reason: 'unreachable' }) });

    expect(selectRemote(probe.calls)).toEqual(selectRemote(real.calls));
    expect(probe.events.at(-1)).toMatchObject({ type: 'stall-cleared' });
  });

  it('is blocked if the key for the credential file is lost', async () => {
    const { events } = await runMoveOut({ ...approved, secrets: { ...ENTERED_SECRETS, key: undefined } });

    expect(events.at(-1)).toMatchObject({
      reason: 'blocked',
      failure: { cause: { code: 'encryption-key-lost' } },
    });
  });
});
