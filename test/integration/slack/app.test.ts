/** How the Bolt app opens and reopens its Socket Mode connection, for which it first asks Slack's Web API. */
import { SocketModeReceiver } from '@slack/bolt';
import { assert, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createBoltApp } from '../../../src/slack/app.ts';
import { createBoltLogger, toBotIdentity } from '../../../src/slack/client/web-client.ts';
import { startHttpProxy } from '../../support/system/http-proxy.ts';
import { HOUR, runInVirtualTime, sleep } from '../../support/system/virtual-time.ts';
import { toResponse } from '../../support/world/slack.ts';

/**
 * Starts an app that always gets this response when it asks Slack for a connection. `fetch` has a call for each
 * attempt, `warn` gets everything that is logged above debug level, and `started` resolves to the startup's error, if
 * any.
 */
function connectToStubSlack(status: number, body = {}, options = {}) {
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

describe('the connection to Slack', () => {
  it('is attempted at least every 30 seconds throughout an outage', () =>
    runInVirtualTime(async () => {
      // The wait between attempts starts short, and grows to 30 seconds at most.
      const { fetch } = connectToStubSlack(503);

      await sleep(HOUR);

      expect(fetch.mock.calls.length).toBeGreaterThan(HOUR / 30_000);
    }));

  it('is not retried if Slack refuses it at startup, and the error names the token', () =>
    runInVirtualTime(async () => {
      const { started, fetch, warn } = connectToStubSlack(200, { error: 'invalid_auth' });

      expect(await started).toContain('SLACK_APP_TOKEN');
      expect(fetch).toHaveBeenCalledOnce();
      expect(warn).not.toHaveBeenCalled();
    }));

  it('is retried every ten seconds if Slack refuses it later, until the shutdown', () =>
    runInVirtualTime(async () => {
      const { client, started, fetch, warn } = connectToStubSlack(200, { error: 'invalid_auth' });
      await started;
      fetch.mockClear();

      // The client believes that it was connected once, and connects again.
      client.emit('connected');
      const reconnection = client.start();
      await sleep(25_000);

      // Closing a socket that is still connecting raises an error, which is not worth a warning.
      await client.disconnect();
      client.emit('error');
      await reconnection;

      // The attempts were after 0, 10 and 20 seconds.
      const warning = [expect.anything(), { error: expect.stringContaining('SLACK_APP_TOKEN') }];
      expect(fetch).toHaveBeenCalledTimes(3);
      expect(warn.mock.calls).toEqual([warning, warning, warning]);
    }));

  it('goes through the proxy, and a warning names the proxy setting if that refuses it', async () => {
    const { url, stop, tunnels } = await startHttpProxy('refuse');
    onTestFinished(stop);

    const { client, warn } = connectToStubSlack(
      200,
      { ok: true, url: 'wss://slack.test' },
      { proxy: { url: url.href } },
    );
    await new Promise((resolve) => client.once('error', resolve));
    void client.disconnect();

    expect(tunnels).toEqual(['slack.test:443']);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('HTTPS_PROXY'), expect.anything());
  });
});
