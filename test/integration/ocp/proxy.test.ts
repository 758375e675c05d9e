/** An OCP behind an HTTP proxy: reached through it, and who is to blame when it is not. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { findFreePort } from '../../support/free-port.ts';
import { type ProxyMode, startHttpProxy } from '../../support/http-proxy.ts';
import { captureOcpError, replyWithPage, startStubOcpServer } from '../../support/stub-server.ts';

async function proxy(does: ProxyMode) {
  const opened = await startHttpProxy(does);
  onTestFinished(opened.stop);
  return opened;
}

describe('through a proxy', () => {
  it('OCP is reached', async () => {
    const server = await startStubOcpServer(replyWithPage([]));
    const { url, tunnels } = await proxy('let');
    const client = server.createClient({ proxy: url });
    expect(await client.ocp.listClusters()).toEqual([]);
    await client.close();
    expect(tunnels).toEqual([`127.0.0.1:${server.port}`]);
  });

  it.each([
    ['that does not let it', async () => (await proxy('refuse')).url],
    ['at which nothing listens', async () => new URL(`http://user:secret@127.0.0.1:${await findFreePort()}`)],
  ])('%s: the proxy is named, and OCP is not blamed', async (_, urlOf) => {
    const server = await startStubOcpServer(replyWithPage([]));
    const caught = await captureOcpError(server.createClient({ proxy: await urlOf() }).ocp.listClusters());
    expect(caught).toMatchObject({ unanswered: false, nextTryMs: 2_000 });
    expect(caught.message).toContain('OCP_HZ_PROXY');
    expect(server.requests).toEqual([]);
  });

  it('that hangs up is asked once for a call, and the call counts as never sent', async () => {
    const server = await startStubOcpServer(replyWithPage([]));
    const { url, tunnels } = await proxy('hang up');
    const caught = await captureOcpError(
      server.createClient({ proxy: url }, { writeTimeoutMs: 1_000 }).ocp.retryTask(7),
    );
    expect(caught).toMatchObject({ unanswered: false, nextTryMs: 2_000 });
    expect(tunnels).toHaveLength(1);
  });

  it('that lets it wait ends in time, and what was given up is not sent later', async () => {
    const server = await startStubOcpServer(replyWithPage([]));
    const { url, tunnels, releasePendingTunnels: letWaiting } = await proxy('wait');
    const { ocp } = server.createClient({ proxy: url }, { writeTimeoutMs: 2_000 });
    const caught = await captureOcpError(ocp.retryTask(7));
    expect(caught.nextTryMs).toBeDefined();
    expect(tunnels).toHaveLength(1);
    letWaiting();
    // Whatever was to come through the tunnel would be there before an answer that is asked for after it.
    await fetch(`http://127.0.0.1:${server.port}/after`);
    await fetch(`http://127.0.0.1:${server.port}/after`);
    expect(server.requests).toEqual(['GET /after', 'GET /after']);
  });
});
