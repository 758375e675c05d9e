/** After OCP responds with HTTP 429, the client sends no calls of any kind until the backoff ends. */
import { expect, it } from 'vitest';
import type { OcpClient } from '../../../../src/ports/ocp-client.ts';
import {
  captureOcpError,
  replyWithError,
  replyWithPage,
  startStubOcpServer,
} from '../../../support/stub-server.ts';

const NOW = new Date('2026-11-25T10:00:00Z');

const CALLS: readonly [string, (ocp: OcpClient) => Promise<unknown>][] = [
  ['a cluster listing', (ocp) => ocp.listClusters()],
  ['a task lookup', (ocp) => ocp.fetchTask(7)],
  ['a move-out', (ocp) => ocp.moveOut(5, { deleteHostIds: [], skipHostIds: [] })],
  ['a retry', (ocp) => ocp.retryTask(7)],
  ['an export', (ocp) => ocp.exportCredentials({ ocp: 'hz', id: 5, name: 'shop', obClusterId: 1 }, 'key')],
];

it.each(CALLS)(
  'fails %s immediately on HTTP 429, and holds back all calls for ten seconds',
  async (_, call) => {
    let now = NOW;
    let handler = replyWithError(429, 0, 'Too many.');
    const server = await startStubOcpServer((response, request) => handler(response, request));
    const { ocp } = server.createClient({ credentialExport: { path: '/export' } }, {}, () => now);
    const throttled = { outcome: 'not-sent', retryAfterMs: 10_000 };
    expect(await captureOcpError(call(ocp))).toMatchObject(throttled);
    now = new Date(NOW.getTime() + 9_999);
    for (const [, otherCall] of CALLS) expect(await captureOcpError(otherCall(ocp))).toMatchObject(throttled);
    expect(server.requests).toHaveLength(1);
    now = new Date(NOW.getTime() + 10_000);
    handler = replyWithPage([]);
    expect(await ocp.listClusters()).toEqual([]);
  },
);
