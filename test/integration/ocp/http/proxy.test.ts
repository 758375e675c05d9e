/** Reaching an OCP through an HTTP proxy, and attributing failures to the proxy. */
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { findFreePort } from '../../../support/free-port.ts';
import { type ProxyMode, startHttpProxy } from '../../../support/http-proxy.ts';
import { captureOcpError, replyWithPage, startStubOcpServer } from '../../../support/stub-server.ts';

async function startProxy(mode: ProxyMode) {
  const proxy = await startHttpProxy(mode);
  onTestFinished(proxy.stop);
  return proxy;
}

describe('a call through a proxy', () => {
  it('reaches an OCP whose certificate is from a private CA', async () => {
    const [key, cert] = ['key', 'cert'].map((name) =>
      readFileSync(`test/fixtures/tls/localhost-${name}.pem`, 'utf8'),
    );
    const server = await startStubOcpServer(replyWithPage([]), { key, cert });
    const { url, tunnels } = await startProxy('allow');
    const client = server.createClient({ proxy: url, ca: cert });
    expect(await client.ocp.listClusters()).toEqual([]);
    await client.close();
    expect(tunnels).toEqual([`localhost:${server.port}`]);
  });

  it.each([
    ['denies the tunnel', async () => (await startProxy('refuse')).url],
    ['is not listening', async () => new URL(`http://user:secret@127.0.0.1:${await findFreePort()}`)],
  ])('names the proxy setting in its error when the proxy %s', async (_, getProxyUrl) => {
    const server = await startStubOcpServer(replyWithPage([]));
    const error = await captureOcpError(
      server.createClient({ proxy: await getProxyUrl() }).ocp.listClusters(),
    );
    expect(error).toMatchObject({ outcome: 'not-sent', retryAfterMs: 2_000 });
    expect(error.message).toContain('OCP_HZ_PROXY');
    expect(server.requests).toEqual([]);
  });

  it('is attempted once and counts as not sent when the proxy hangs up', async () => {
    const server = await startStubOcpServer(replyWithPage([]));
    const { url, tunnels } = await startProxy('hang-up');
    const error = await captureOcpError(
      server.createClient({ proxy: url }, { writeTimeoutMs: 1_000 }).ocp.retryTask(7),
    );
    expect(error).toMatchObject({ outcome: 'not-sent', retryAfterMs: 2_000 });
    expect(tunnels).toHaveLength(1);
  });

  it('times out when the proxy hangs, and is not sent later', async () => {
    const server = await startStubOcpServer(replyWithPage([]));
    const { url, tunnels, releasePendingTunnels } = await startProxy('wait');
    const { ocp } = server.createClient({ proxy: url }, { writeTimeoutMs: 2_000 });
    const deadline = new AbortController();
    const startTimeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(deadline.signal);
    onTestFinished(() => startTimeout.mockRestore());
    const pendingError = captureOcpError(ocp.retryTask(7));
    await expect.poll(() => tunnels).toHaveLength(1);
    expect(startTimeout).toHaveBeenCalledWith(2_000);
    deadline.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
    const error = await pendingError;
    expect(error.retryAfterMs).toBeDefined();
    expect(tunnels).toHaveLength(1);
    releasePendingTunnels();
    // A request sent through the released tunnel would arrive before these two complete.
    await fetch(`http://127.0.0.1:${server.port}/after`);
    await fetch(`http://127.0.0.1:${server.port}/after`);
    expect(server.requests).toEqual(['GET /after', 'GET /after']);
  });
});
