/**
 * `/status`, the gauges in `/metrics`, and `/healthz`, served over HTTP from a real engine. By default, a request
 * migrates `payments` from OCP hz to OCP sh, this process is the leader, and no response is cached. An undisturbed
 * migration ends within two minutes.
 */

import { connect } from 'node:net';
import { networkInterfaces } from 'node:os';
import { text } from 'node:stream/consumers';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { assertNoStalledRequests, startMonitoring } from '../../../src/app/health-checks.ts';
import type { Clock } from '../../../src/ports/runtime.ts';
import type { StorageBackend } from '../../../src/ports/storage.ts';
import { StorageUnavailableError } from '../../../src/storage/backends/backend.ts';
import { runStory, type StoryDriver, stallOnRejectedTakeover } from '../../support/stories/story.ts';
import { createGate, watchTimeouts } from '../../support/system/timeout-control.ts';

const STORAGE_OUTAGE = new StorageUnavailableError('Down.');
let monitor: Awaited<ReturnType<typeof startMonitoring>>;
let backend: StorageBackend;
let url: string;
let isLeader: boolean;
/** The server asks this whenever it begins a response. */
const isHeld = vi.fn(() => isLeader);

/** Runs a story, and then serves the state in which it has ended. Returns the ID of its first request. */
async function serveAfter(
  script?: (story: StoryDriver) => Promise<unknown>,
  { setup = {}, cacheMs = 0, metricsHost = '127.0.0.1' } = {},
) {
  const { story, engine } = await runStory(setup, async (story) => {
    await script?.(story);
    const context = story.getContext();
    return {
      story,
      engine: { ...context, clock: freeze(context.clock), monotonicClock: freeze(context.monotonicClock) },
    };
  });
  backend = story.world.storage.backend;
  isLeader = true;
  isHeld.mockClear();
  const info = vi.fn();
  monitor = await startMonitoring(
    { metricsPort: 0, metricsHost },
    { backend, lease: { isHeld } },
    { log: { ...engine.log, info }, internalErrors: engine.internalErrors },
    cacheMs,
  );
  url = info.mock.calls[0]?.[1].url;
  monitor.serveStatus(engine);
  monitor.checks.push({
    name: 'runs',
    isCritical: true,
    run: () => assertNoStalledRequests(engine, new Set()),
  });
  return story.world.storage.listRequests()[0]?.id;
}

function freeze(clock: Clock): Clock {
  const time = clock.now();
  return { now: () => time };
}

afterEach(() => monitor?.close());

const fetchText = async (path: string) => (await fetch(`${url}${path}`)).text();
const fetchStatusCode = async (path: string) => (await fetch(`${url}${path}`)).status;
const fetchStatusReport = async () => JSON.parse(await fetchText('/status'));

/** Returns the body of `/healthz`, with its HTTP status as `code`. The query must make no difference. */
async function fetchHealth() {
  const response = await fetch(`${url}/healthz?probe`);
  return { code: response.status, ...JSON.parse(await response.text()) };
}

/** Returns the status gauges that are not zero. */
async function fetchGauges(): Promise<string[]> {
  return (await fetchText('/metrics')).split('\n').filter((line) => /^moveout_(?!call).* [1-9]/.test(line));
}

describe('the monitoring of requests', () => {
  it('reports a stalled, unmanaged cluster in the same way everywhere, without private details', async () => {
    // The cluster has left hz, and sh has rejected its takeover. No OCP manages it, which makes the stall critical.
    const id = await serveAfter(stallOnRejectedTakeover);

    expect(await fetchStatusReport()).toMatchObject({
      requests: [
        {
          id,
          phase: 'needs-attention',
          severity: 'critical',
          isAlerting: true,
          clusters: [{ cluster: 'payments:1001', location: 'none', unmanagedSince: expect.any(String) }],
          problems: [{ code: 'rejected', clusters: ['payments:1001'] }],
        },
      ],
    });
    expect(await fetchGauges()).toEqual([
      'moveout_requests{phase="needs-attention"} 1',
      'moveout_unmanaged_clusters{state="stalled"} 1',
    ]);
    expect(await fetchHealth()).toEqual({
      code: 503,
      status: 'failing',
      faults: { runs: `${id}: rejected (payments:1001)` },
    });

    // A stall must not make a liveness probe restart the process.
    expect(await fetchText('/livez')).toBe('alive\n');

    // These are a user's ID, the request's reason, a host's name and address, and OCP's own words.
    const privateDetails = /U0[A-Z]|retired|payments-a1|10\.20\.|Not today/;
    expect(await fetchText('/status')).not.toMatch(privateDetails);
    expect(await fetchText('/healthz')).not.toMatch(privateDetails);
  });

  it('stays healthy during the normal minutes between move-out and takeover', async () => {
    await serveAfter(async (story) => {
      // The takeover's task is still running after two minutes. That is no failure, so the migration does not stall.
      story.on('takeover-sent', { do: 'slow-subtask', seconds: 300 });
      await story.request();
      await story.waitMinutes(2);
    });

    expect(await fetchGauges()).toEqual([
      'moveout_requests{phase="running"} 1',
      'moveout_unmanaged_clusters{state="migrating"} 1',
    ]);
    expect(await fetchHealth()).toHaveProperty('code', 200);
  });

  it('counts a finished move-out without a target as follow-ups, not as an alert', async () => {
    const id = await serveAfter(async (story) => {
      await story.request({ hasNoTarget: true });
      await story.waitMinutes(2);
    });

    // Someone must still take the cluster over, set up its backups, and import its credentials.
    const followUp = { cluster: 'payments:1001', request: id, isAlerting: false };
    // The request has ended, so only its follow-ups are listed. The approvers expected all three.
    expect(await fetchStatusReport()).toEqual({
      hasSkippedRecords: false,
      requests: [],
      followUps: [
        { ...followUp, kind: 'unmanaged' },
        { ...followUp, kind: 'backup-setup' },
        { ...followUp, kind: 'credential-import' },
      ],
    });
    expect(await fetchGauges()).toEqual([
      'moveout_unmanaged_clusters{state="awaiting-takeover"} 1',
      'moveout_follow_ups{kind="unmanaged"} 1',
      'moveout_follow_ups{kind="backup-setup"} 1',
      'moveout_follow_ups{kind="credential-import"} 1',
    ]);
    expect(await fetchHealth()).toHaveProperty('code', 200);
  });

  it('fails while a source that was restored from a backup manages a migrated cluster too', async () => {
    const id = await serveAfter(async (story) => {
      const stateBeforeMigration = story.hz.state();
      await story.request();
      await story.waitMinutes(2);

      await story.hz.updateState(() => stateBeforeMigration);
      await story.restart();
      await story.waitMinutes(3);
    });

    expect(await fetchHealth()).toHaveProperty('faults.runs', `${id}: managed-twice (payments:1001)`);
  });

  it('counts requests that wait for next week as scheduled, not as running', async () => {
    const startsInMinutes = 7 * 24 * 60;
    await serveAfter(
      async (story) => {
        await story.request({ migrations: ['payments'], startsInMinutes });
        await story.request({ migrations: ['billing'], startsInMinutes });
      },
      { setup: { clusters: ['payments', 'billing'] } },
    );

    expect(await fetchGauges()).toEqual(['moveout_requests{phase="scheduled"} 2']);
  });

  it('says that it is incomplete if a damaged record was skipped', async () => {
    await serveAfter(async (story) => {
      await story.world.storage.plant('active/MO-AAAAAA.json', '{');
      await story.restart();
    });

    expect(await fetchGauges()).toEqual(['moveout_status_incomplete 1']);
    expect(await fetchStatusReport()).toMatchObject({ hasSkippedRecords: true });
  });
});

describe('a standby process', () => {
  it('serves neither the gauges nor /status, unlike the leader', async () => {
    await serveAfter();
    // The leader serves this gauge even without any request.
    expect(await fetchText('/metrics')).toContain('\nmoveout_status_incomplete 0');

    isLeader = false;

    expect(await fetchText('/metrics')).not.toMatch(/^moveout_/m);
    expect(await fetchStatusCode('/status')).toBe(503);
  });

  it('is healthy as long as it can read the storage, while the leader must also write', async () => {
    await serveAfter();
    vi.spyOn(backend, 'write').mockRejectedValue(STORAGE_OUTAGE);

    isLeader = true;
    expect(await fetchHealth()).toMatchObject({ code: 503, faults: { store: STORAGE_OUTAGE.message } });

    isLeader = false;
    expect(await fetchHealth()).toMatchObject({ code: 200, status: 'waiting' });

    vi.spyOn(backend, 'list').mockRejectedValue(STORAGE_OUTAGE);
    expect(await fetchHealth()).toHaveProperty('faults.store');
  });
});

describe('a health check that is not critical', () => {
  it('only degrades the status if it hangs for two seconds', async () => {
    await serveAfter();
    const expireTimeout = watchTimeouts(2_000);
    monitor.checks.push({ name: 'slow', isCritical: false, run: () => new Promise(() => undefined) });

    const [health] = await Promise.all([fetchHealth(), expireTimeout()]);

    expect(health).toMatchObject({ code: 200, status: 'degraded' });
  });

  it('fails the status if it has a bug, which is not quoted, even if a minor failure follows', async () => {
    await serveAfter();
    monitor.checks.push(
      // A TypeError is a bug, unlike a storage error, and its message could hold a secret.
      { name: 'bug', isCritical: false, run: () => Promise.reject(new TypeError('hunter')) },
      { name: 'minor', isCritical: false, run: () => Promise.reject(STORAGE_OUTAGE) },
    );

    expect(await fetchHealth()).toMatchObject({
      code: 503,
      faults: { bug: expect.not.stringContaining('hunter') },
    });
  });
});

describe('the load on the storage', () => {
  const PATHS = ['/metrics', '/status', '/healthz', '/livez', '/other'];
  const spyOnStorage = () => [
    vi.spyOn(backend, 'list'),
    vi.spyOn(backend, 'read'),
    vi.spyOn(backend, 'write'),
  ];

  /** Requests every path, and returns the HTTP status of each. */
  async function fetchStatusCodes(query = '') {
    return Object.fromEntries(
      await Promise.all(PATHS.map(async (path) => [path, await fetchStatusCode(`${path}${query}`)])),
    );
  }

  it('does not grow with repeated requests, whose responses are cached whatever their query', async () => {
    await serveAfter(undefined, { cacheMs: Number.POSITIVE_INFINITY });
    const codes = { '/metrics': 200, '/status': 200, '/healthz': 200, '/livez': 200, '/other': 404 };
    expect(await fetchStatusCodes()).toEqual(codes);
    const spies = spyOnStorage();

    expect(await fetchStatusCodes('?again')).toEqual(codes);

    expect(spies.flatMap((spy): unknown[] => spy.mock.calls)).toEqual([]);
  });

  it('does not grow with repeated requests during an outage, because failures are cached too', async () => {
    await serveAfter(undefined, { cacheMs: Number.POSITIVE_INFINITY });
    const spies = spyOnStorage();
    for (const spy of spies) spy.mockRejectedValue(STORAGE_OUTAGE);
    // The two reports cannot be loaded, and the `store` check fails. `/livez` never reads the storage.
    const codes = { '/metrics': 500, '/status': 500, '/healthz': 503, '/livez': 200, '/other': 404 };
    expect(await fetchStatusCodes()).toEqual(codes);
    for (const spy of spies) spy.mockClear();

    expect(await fetchStatusCodes('?again')).toEqual(codes);

    expect(spies.flatMap((spy): unknown[] => spy.mock.calls)).toEqual([]);
  });

  it('stays at one read while the storage hangs, and a new read starts only afterward', async () => {
    await serveAfter();
    const gate = createGate();
    const list = vi.spyOn(backend, 'list').mockReturnValue(gate.opened.then(() => []));

    // Three requests arrive before the first read returns.
    const responses = ['/metrics', '/status', '/metrics'].map(fetchText);
    await expect.poll(() => isHeld).toHaveBeenCalledTimes(3);
    gate.open();
    await Promise.all(responses);
    expect(list).toHaveBeenCalledOnce();

    await fetchText('/status');
    expect(list).toHaveBeenCalledTimes(2);
  });

  it('is one write for two simultaneous storage checks, with content so that a full disk is noticed', async () => {
    await serveAfter();
    const write = vi.spyOn(backend, 'write');
    const storageCheck = monitor.checks.find(({ name }) => name === 'store');

    await Promise.allSettled([storageCheck?.run(), storageCheck?.run()]);

    expect(write).toHaveBeenCalledOnce();
    expect(write.mock.lastCall?.[1]).not.toHaveLength(0);
  });

  it('is one listing of the active requests for each scrape, and no read of an archived one', async () => {
    await serveAfter(async (story) => {
      await story.submit();
      await story.click('cancel');
      await story.waitMinutes(5);
      expect(story.isArchived()).toBe(true);
    });
    const list = vi.spyOn(backend, 'list');
    const read = vi.spyOn(backend, 'read');

    await fetchGauges();

    expect(list).toHaveBeenCalledExactlyOnceWith('active');
    expect(read).not.toHaveBeenCalled();
  });
});

describe('the monitoring server', () => {
  it('counts calls by their destination, kind and result', async () => {
    await serveAfter();
    const error = new Error('Refused.');

    await monitor.metrics.timeCall('hz', 'read', async () => 'data');
    await expect(monitor.metrics.timeCall('sh', 'write', () => Promise.reject(error))).rejects.toBe(error);

    const metrics = await fetchText('/metrics');
    expect(metrics).toContain('count{to="hz",call="read",result="ok"} 1');
    expect(metrics).toContain('count{to="sh",call="write",result="failed"} 1');
  });

  it('serves only the first of several pipelined requests, which could otherwise pile up in memory', async () => {
    await serveAfter();
    const socket = connect(Number(new URL(url).port), '127.0.0.1');
    const request = 'GET /metrics HTTP/1.1\r\nHost: moveout\r\n';

    socket.write(`${request}\r\n${request}Connection: close\r\n\r\n`);

    expect((await text(socket)).match(/200 OK/g)).toHaveLength(1);
  });

  it('logs a usable URL for an IPv6 address', async (context) => {
    const addresses = Object.values(networkInterfaces()).flatMap((entries) => entries ?? []);
    context.skip(
      !addresses.some(({ address }) => address === '::1'),
      'It needs IPv6, which this machine does not have.',
    );

    await serveAfter(undefined, { metricsHost: '::1' });

    expect(await fetchText('/livez')).toBe('alive\n');
  });
});
