/** The log line of a failed call, with which a user finds the cause in OCP's own log. */
import { expect, it } from 'vitest';
import {
  replyWithData,
  replyWithError,
  type StubHandler,
  startStubOcpServer,
} from '../../../support/stub-server.ts';

const PARAMS = { address: '10.0.0.1', port: 2881, rootSysPassword: 'Hunter-22' };
const CALL = { method: 'POST', path: '/api/v2/ob/clusters/takeOverPreCheck', traceId: '5f0d2c1b7a9e4c33' };

it.each<[string, StubHandler, object]>([
  [
    'a rejection',
    replyWithError(400, 'OBE11101', 'Not Hunter-22'),
    { level: 'info', status: 400, code: 'OBE11101', error: expect.stringContaining('Not ***') },
  ],
  [
    'a rejection with HTTP 200',
    replyWithData({ result: { valid: false, messages: ['Not Hunter-22'] } }),
    { level: 'info', status: 200, error: 'Not ***.' },
  ],
  [
    'a response that does not parse',
    replyWithData({ result: 'Hunter-22', servers: [{}, {}] }),
    { level: 'error', fields: 'data.result (string), data.servers[].ip (missing)' },
  ],
])('logs %s in one line, without secrets', async (_name, handler, expected) => {
  const server = await startStubOcpServer(handler);
  await Promise.allSettled([server.createClient().ocp.precheckTakeover(PARAMS)]);
  expect(server.loggedCalls).toMatchObject([{ ...CALL, ...expected }]);
  expect(JSON.stringify(server.loggedCalls)).not.toContain('Hunter');
});

it('logs a failing read at the default level only when its result changes', async () => {
  const denied = replyWithError(403, 'IAM11000', 'No.');
  const replies = [
    replyWithData({}),
    replyWithData({}),
    denied,
    denied,
    replyWithData({ id: 1, status: 'RUNNING' }),
    denied,
  ];
  const server = await startStubOcpServer((...call) => replies.shift()?.(...call));
  const { ocp } = server.createClient();
  while (replies.length > 0) await Promise.allSettled([ocp.fetchTask(1)]);
  expect(server.loggedCalls.map(({ level }) => level).join(' ')).toBe('error debug info debug debug info');
});
