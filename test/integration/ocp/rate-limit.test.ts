/** Too many calls: OCP says "later", and until then nothing is sent, whatever it is. */
import { expect, it } from 'vitest';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import {
  captureOcpError,
  replyWithError,
  replyWithPage,
  startStubOcpServer,
} from '../../support/stub-server.ts';

const NOW = new Date('2026-11-25T10:00:00Z');

const CALLS: readonly [string, (ocp: OcpClient) => Promise<unknown>][] = [
  ['a list', (ocp) => ocp.listClusters()],
  ['a task', (ocp) => ocp.fetchTask(7)],
  ['a move-out', (ocp) => ocp.moveOut(5, { deleteHostIds: [], skipHostIds: [] })],
  ['a retry', (ocp) => ocp.retryTask(7)],
  ['an export', (ocp) => ocp.exportCredentials({ ocp: 'hz', id: 5, name: 'shop', obClusterId: 1 }, 'key')],
];

it.each(CALLS)(
  'Too many calls end %s at once, and hold back every other call for ten seconds',
  async (_, call) => {
    let now = NOW;
    let answer = replyWithError(429, 0, 'Too many.');
    const server = await startStubOcpServer((response, request) => answer(response, request));
    const { ocp } = server.createClient({ credentialExport: { path: '/export' } }, {}, () => now);
    const held = { unanswered: false, nextTryMs: 10_000 };
    expect(await captureOcpError(call(ocp))).toMatchObject(held);
    now = new Date(NOW.getTime() + 9_999);
    for (const [, other] of CALLS) expect(await captureOcpError(other(ocp))).toMatchObject(held);
    expect(server.requests).toHaveLength(1);
    now = new Date(NOW.getTime() + 10_000);
    answer = replyWithPage([]);
    expect(await ocp.listClusters()).toEqual([]);
  },
);
