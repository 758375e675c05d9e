/** A proxy that accepts a connection, but never answers its CONNECT. Each test waits for the real timeout. */
import { readFile } from 'node:fs/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { startSlackSimulator } from '../../../src/simulators/slack/simulator.ts';
import { createBoltApp } from '../../../src/slack/app.ts';
import { createBoltLogger, toBotIdentity } from '../../../src/slack/client/web-client.ts';
import { replyWithPage, type StubHandler, stubOcp } from '../../support/ocp/stub-server.ts';
import { startHttpProxy } from '../../support/system/http-proxy.ts';
import { SILENT_LOG } from '../../support/system/silent-log.ts';
import { createGate } from '../../support/system/timeout-control.ts';

describe('a tunnel that never opens', () => {
  it('is given up by Socket Mode, which then connects through a new one', async () => {
    const slack = await startSlackSimulator({ manifest: await readFile('manifest.yml', 'utf8') });
    onTestFinished(slack.stop);
    // The proxy ignores only the first CONNECT.
    const proxy = await startHttpProxy('wait');
    onTestFinished(proxy.stop);
    proxy.server.once('connect', () => proxy.setMode('allow'));
    const { app, socketMonitor } = createBoltApp({
      ...slack,
      log: SILENT_LOG,
      logger: createBoltLogger(SILENT_LOG),
      identity: Promise.resolve(toBotIdentity({ ok: true })),
      proxy: { url: proxy.url.href, except: undefined },
      // The Web API bypasses the proxy, so that every tunnel is the socket's.
      fetch,
    });

    const started = app.start();

    await expect.poll(socketMonitor.isConnected).toBe(true);
    expect(proxy.tunnels).toHaveLength(2);
    await started;
    await app.stop();
  });

  it('fails a write as not sent, while an earlier write keeps waiting in its open tunnel', async () => {
    // The proxy answers only the first CONNECT.
    const proxy = await startHttpProxy('wait');
    onTestFinished(proxy.stop);
    proxy.server.once('connect', proxy.releasePendingTunnels);
    const slowResponse = createGate();
    const replySlowly: StubHandler = (...args) => slowResponse.opened.then(() => replyWithPage([])(...args));
    const { ocp, requests } = await stubOcp(replySlowly, { proxy: proxy.url });
    const slowWrite = ocp.retryTask(1);
    await expect.poll(() => requests).toHaveLength(1);

    // The write's own timeout would not name the proxy.
    await expect(ocp.retryTask(2)).rejects.toMatchObject({
      outcome: 'not-sent',
      message: expect.stringContaining('OCP_HZ_PROXY'),
    });

    slowResponse.open();
    await slowWrite;
    expect(requests).toEqual(['POST /api/v2/tasks/instances/1/retry']);
  });
});
