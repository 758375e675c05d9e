/** `/status`, the gauges and `/healthz`, served over HTTP from a real engine. */

import { connect } from 'node:net';
import { networkInterfaces } from 'node:os';
import { text } from 'node:stream/consumers';
import { afterEach, expect, it, vi } from 'vitest';
import { assertNoStalledRequests, startMonitoring } from '../../../src/app/health-checks.ts';
import type { Clock } from '../../../src/ports/runtime.ts';
import type { StorageBackend } from '../../../src/ports/storage.ts';
import { StorageUnavailableError } from '../../../src/storage/backends/backend.ts';
import { runStory, type StoryDriver, stallOnRejectedTakeover } from '../../support/stories/story.ts';
import { createGate, watchTimeouts } from '../../support/system/timeout-control.ts';

const OUTAGE = new StorageUnavailableError('Down.');
let monitor: Awaited<ReturnType<typeof startMonitoring>>;
let backend: StorageBackend;
let url: string;
let isLeader: boolean;
const isHeld = vi.fn(() => isLeader);

/** Runs a story, and then serves the state in which it has ended. */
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

const requestAndWait = (form?: Parameters<StoryDriver['request']>[0]) => async (story: StoryDriver) => {
  await story.request(form);
  await story.waitMinutes(2);
};

afterEach(() => monitor.close());

const fetchText = async (path: string) => (await fetch(`${url}${path}`)).text();
const fetchCode = async (path: string) => (await fetch(url + path)).status;

async function fetchHealth() {
  const response = await fetch(`${url}/healthz?probe`);
  return { code: response.status, ...JSON.parse(await response.text()) };
}

/** Returns the status gauges that are not zero. */
async function fetchGauges(): Promise<string[]> {
  return (await fetchText('/metrics')).split('\n').filter((line) => /^moveout_(?!call).* [1-9]/.test(line));
}

it('reports a stalled, unmanaged cluster in the same way everywhere, without users, reasons, hosts or quotes', async () => {
  const id = await serveAfter(stallOnRejectedTakeover);
  expect(JSON.parse(await fetchText('/status'))).toMatchObject({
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
  expect(await fetchText('/livez')).toBe('alive\n');
  for (const path of ['/status', '/healthz'])
    expect(await fetchText(path)).not.toMatch(/U0[A-Z]|retired|payments-a1|10\.20\.|Not today/);
});

it('stays healthy during the normal minutes between move-out and takeover', async () => {
  await serveAfter(async (story) => {
    story.on('takeover-sent', { do: 'slow-subtask', seconds: 300 });
    await requestAndWait()(story);
  });
  expect(await fetchGauges()).toEqual([
    'moveout_requests{phase="running"} 1',
    'moveout_unmanaged_clusters{state="migrating"} 1',
  ]);
  expect(await fetchHealth()).toHaveProperty('code', 200);
});

it('counts a move-out without a target as a follow-up, not as an alert', async () => {
  const id = await serveAfter(requestAndWait({ hasNoTarget: true }));
  expect(JSON.parse(await fetchText('/status'))).toEqual({
    hasSkippedRecords: false,
    requests: [],
    followUps: ['unmanaged', 'backup-setup', 'credential-import'].map((kind) => ({
      kind,
      cluster: 'payments:1001',
      request: id,
      isAlerting: false,
    })),
  });
  expect(await fetchGauges()).toEqual([
    'moveout_unmanaged_clusters{state="awaiting-takeover"} 1',
    'moveout_follow_ups{kind="unmanaged"} 1',
    'moveout_follow_ups{kind="backup-setup"} 1',
    'moveout_follow_ups{kind="credential-import"} 1',
  ]);
  expect(await fetchHealth()).toHaveProperty('code', 200);
});

it('fails while a restored source manages a migrated cluster too', async () => {
  const id = await serveAfter(async (story) => {
    const backup = story.hz.state();
    await requestAndWait()(story);
    await story.hz.updateState(() => backup);
    await story.restart();
    await story.waitMinutes(3);
  });
  expect(await fetchHealth()).toHaveProperty('faults.runs', `${id}: managed-twice (payments:1001)`);
});

it('counts requests that wait for next week as scheduled, not as running', async () => {
  const clusters = ['payments', 'billing'] as const;
  await serveAfter(
    async (story) => {
      for (const name of clusters) await story.request({ migrations: [name], startsInMinutes: 7 * 24 * 60 });
    },
    { setup: { clusters } },
  );
  expect(await fetchGauges()).toEqual(['moveout_requests{phase="scheduled"} 2']);
});

it('responds to /status with 503, reports no gauges and writes nothing, unless it is the leader', async () => {
  await serveAfter();
  expect(await fetchText('/metrics')).toContain('\nmoveout_status_incomplete 0');
  isLeader = false;
  expect(await fetchText('/metrics')).not.toMatch(/^moveout_/m);
  expect(await fetchCode('/status')).toBe(503);
  vi.spyOn(backend, 'write').mockRejectedValue(OUTAGE);
  expect(await fetchHealth()).toMatchObject({ code: 200, status: 'waiting' });
  isLeader = true;
  expect(await fetchHealth()).toMatchObject({ code: 503, faults: { store: 'Down.' } });
  isLeader = false;
  expect(await fetchHealth()).toHaveProperty('code', 200);
  vi.spyOn(backend, 'list').mockRejectedValue(OUTAGE);
  expect(await fetchHealth()).toHaveProperty('faults.store');
});

it('is degraded by a minor check that hangs, and fails on a bug in one without quoting it', async () => {
  await serveAfter();
  const [expireTimeout, isCritical] = [watchTimeouts(2_000), false];
  monitor.checks.push({ name: 'slow', isCritical, run: () => new Promise(() => undefined) });
  const [health] = await Promise.all([fetchHealth(), expireTimeout()]);
  expect(health).toMatchObject({ code: 200, status: 'degraded' });
  monitor.checks.pop();
  monitor.checks.push(
    { name: 'bug', isCritical, run: () => Promise.reject(new TypeError('hunter')) },
    { name: 'later', isCritical, run: () => Promise.reject(OUTAGE) },
  );
  expect(await fetchHealth()).toMatchObject({
    code: 503,
    faults: { bug: expect.not.stringContaining('hunter') },
  });
});

it('counts calls by their result', async () => {
  await serveAfter();
  await monitor.metrics.timeCall('hz', 'read', async () => 1);
  await expect(monitor.metrics.timeCall('sh', 'write', () => Promise.reject(1))).rejects.toBe(1);
  expect(await fetchText('/metrics')).toMatch(
    /count\{to="hz",call="read",result="ok"\} 1.*count\{to="sh",call="write",result="failed"\} 1/s,
  );
});

it('says that it has skipped a record', async () => {
  await serveAfter(async (story) => {
    await story.world.storage.plant('active/MO-AAAAAA.json', '{');
    await story.restart();
  });
  expect(await fetchGauges()).toEqual(['moveout_status_incomplete 1']);
  expect(JSON.parse(await fetchText('/status')).hasSkippedRecords).toBe(true);
});

it.each([
  ['works', '200,200,200,200,404'],
  ['fails', '500,500,503,200,404'],
])('does not use the storage for repeated requests while it %s', async (state, codes) => {
  await serveAfter(undefined, { cacheMs: Number.POSITIVE_INFINITY });
  const spies = (['list', 'read', 'write'] as const).map((method) => vi.spyOn(backend, method));
  if (state === 'fails') for (const spy of spies) spy.mockRejectedValue(OUTAGE);
  const paths = ['/metrics', '/status', '/healthz', '/livez', '/other'];
  expect(String(await Promise.all(paths.map(fetchCode)))).toBe(codes);
  for (const spy of spies) spy.mockClear();
  await Promise.all(paths.map((path) => fetchText(`${path}?again`)));
  for (const spy of spies) expect(spy).not.toHaveBeenCalled();
});

it('starts no further read while the storage hangs, and reads again afterward', async () => {
  await serveAfter();
  const gate = createGate();
  const list = vi.spyOn(backend, 'list').mockReturnValue(gate.opened.then(() => []));
  const responses = ['/metrics', '/status', '/metrics'].map(fetchText);
  await expect.poll(() => isHeld).toHaveBeenCalledTimes(3);
  gate.open();
  await Promise.all(responses);
  expect(list).toHaveBeenCalledOnce();
  await fetchText('/status');
  expect(list).toHaveBeenCalledTimes(2);
});

it('probes the storage with content, and only once at a time', async () => {
  await serveAfter();
  const write = vi.spyOn(backend, 'write');
  const [check] = monitor.checks;
  await Promise.allSettled([check?.run(), check?.run()]);
  expect(write).toHaveBeenCalledTimes(1);
  expect(write.mock.lastCall?.[1]).not.toHaveLength(0);
});

it('lists the open requests once per scrape, and reads no archived one', async () => {
  await serveAfter(async (story) => {
    await story.submit();
    await story.click('cancel');
    await story.waitMinutes(5);
  });
  const [list, read] = [vi.spyOn(backend, 'list'), vi.spyOn(backend, 'read')];
  await fetchGauges();
  expect([...list.mock.calls, ...read.mock.calls]).toEqual([['active']]);
});

it('serves only the first of several pipelined requests', async () => {
  await serveAfter();
  const socket = connect(Number(new URL(url).port), '127.0.0.1');
  const request = 'GET /metrics HTTP/1.1\r\nHost: moveout\r\n';
  socket.write(`${request}\r\n${request}Connection: close\r\n\r\n`);
  expect((await text(socket)).match(/200 OK/g)).toHaveLength(1);
});

const hasIpv6 = Object.values(networkInterfaces())
  .flat()
  .some((entry) => entry?.address === '::1');

it.runIf(hasIpv6)('logs a usable URL for an IPv6 address', async () => {
  await serveAfter(undefined, { metricsHost: '::1' });
  expect(await fetchText('/livez')).toBe('alive\n');
});
