import { SocketModeReceiver } from '@slack/bolt';
import { assert, expect, it, onTestFinished, vi } from 'vitest';
import { createBoltApp } from '../../../src/slack/app.ts';
import { createBoltLogger, toBotIdentity } from '../../../src/slack/client/web-client.ts';
import { startHttpProxy } from '../../support/system/http-proxy.ts';
import { HOUR, runInVirtualTime, sleep } from '../../support/system/virtual-time.ts';
import { toResponse } from '../../support/world/slack.ts';

/** Starts an app that always gets this response when it asks Slack for a connection. */
function connect(status: number, body = {}, options = {}) {
  const start = vi.spyOn(SocketModeReceiver.prototype, 'start');
  const fetch = vi.fn(async () => toResponse(status, body));
  const warn = vi.fn();
  const log = { debug: vi.fn(), info: warn, warn, error: warn };
  const { app } = createBoltApp({
    botToken: '',
    appToken: 'xapp',
    log,
    logger: createBoltLogger(log),
    identity: Promise.resolve(toBotIdentity({ ok: true })),
    fetch,
    ...options,
  });
  const started = app.start().catch(String);
  const receiver = start.mock.contexts.at(-1);
  assert(receiver instanceof SocketModeReceiver);
  return { client: receiver.client, started, fetch, warn };
}

it('tries to connect at least every 30 seconds throughout an outage', () =>
  runInVirtualTime(async () => {
    const { fetch } = connect(503);
    await sleep(HOUR);
    expect(fetch.mock.calls.length).toBeGreaterThan(120);
  }));

it('retries a refused connection every ten seconds, but not at startup or shutdown', () =>
  runInVirtualTime(async () => {
    const { client, started, fetch, warn } = connect(200, { error: 'invalid_auth' });
    expect(await started).toContain('SLACK_APP_TOKEN');
    client.emit('connected');
    const reconnected = client.start();
    await sleep(25_000);
    await client.disconnect();
    client.emit('error');
    await reconnected;
    expect(fetch).toHaveBeenCalledTimes(4);
    expect(warn.mock.calls).toEqual(
      Array(3).fill([expect.anything(), { error: expect.stringContaining('SLACK_APP_TOKEN') }]),
    );
  }));

it('opens the WebSocket through the proxy, and logs its failure', async () => {
  const { url, stop, tunnels } = await startHttpProxy('refuse');
  onTestFinished(stop);
  const { client, warn } = connect(200, { ok: true, url: 'wss://slack.test' }, { proxy: { url: url.href } });
  await new Promise((resolve) => client.once('error', resolve));
  void client.disconnect();
  expect(tunnels).toEqual(['slack.test:443']);
  expect(warn.mock.calls.join()).toContain('HTTPS_PROXY');
});
