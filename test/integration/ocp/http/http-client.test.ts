/** The HTTP client's backoffs and its log. */
import { expect, it } from 'vitest';
import {
  denyAccess,
  replyInTurn,
  replyWithError,
  type StubReply,
  stubOcp,
} from '../../../support/ocp/stub-server.ts';

const login = { kind: 'user', username: 'moveout', password: 'Hunter-22' } as const;

it.each([
  [429, 0, 10_000, { outcome: 'not-sent', retryAfterMs: 10_000 }],
  [401, 0, 300_000, { outcome: 'rejected' }],
  [400, 'IAM10003', 300_000, { outcome: 'rejected' }],
])(
  'holds back every call after HTTP %i with code %s for %i ms, each time',
  async (status, code, backoffMs, error) => {
    const { ocp, requests, clock } = await stubOcp(
      (...call): void => {
        clock.nowMs += 500;
        replyWithError(status, code, 'No.')(...call);
      },
      { login },
    );
    for (const count of [1, 2]) {
      await expect(ocp.fetchTask(7)).rejects.toMatchObject(error);
      expect(requests).toHaveLength(count);
      clock.nowMs += backoffMs - 1;
      await expect(ocp.retryTask(7)).rejects.toMatchObject(error);
      expect(requests).toHaveLength(count);
      clock.nowMs += 1;
    }
  },
);

it('logs writes, and a failing read only when its own result changes', async () => {
  const otherDenial = replyWithError(403, 'IAM10017', 'No.');
  const replies = replyInTurn(
    {},
    {},
    [{}],
    denyAccess,
    otherDenial,
    replyWithError(403, 'IAM10017', 'In other words.'),
    [],
    otherDenial,
    [],
    otherDenial,
    [],
    denyAccess,
  );
  const { ocp, loggedCalls } = await stubOcp(replies, { login });
  for (const clusterId of [1, 1, 1, 1, 1, 1, 1, 1, 2, 1])
    await Promise.allSettled([ocp.listTasks(clusterId)]);
  await ocp.deleteHosts([1]);
  await Promise.allSettled([1, 2].map(ocp.fetchTask));
  expect(loggedCalls.map(({ level }) => level).join(' ')).toBe(
    'error debug error info info debug debug info debug debug info info info',
  );
});

it.each<[string, StubReply, object]>([
  [
    'a rejection',
    replyWithError(400, 'OBE11101', 'Not Hunter-22'),
    { status: 400, code: 'OBE11101', error: 'OCP hz reported: "Not ***."' },
  ],
  [
    'a rejection with HTTP 200',
    { result: { valid: false, messages: ['Not Hunter-22'] } },
    { error: 'Not ***.' },
  ],
  [
    'a response that does not parse',
    { result: ['Hunter-22'], servers: [{}, {}, 'Hunter-22'] },
    {
      level: 'error',
      error: expect.not.stringContaining('Hunter'),
      fields: 'data.result (array), data.servers[].ip (missing), data.servers[] (string)',
    },
  ],
])('logs %s in one line, without secrets', async (_, reply, expected) => {
  const path = '/api/v2/ob/clusters/takeOverPreCheck';
  const { ocp, loggedCalls } = await stubOcp({ [path]: reply });
  await Promise.allSettled([
    ocp.precheckTakeover({ address: 'a', port: 2881, rootSysPassword: 'Hunter-22' }),
  ]);
  expect(loggedCalls).toEqual([
    {
      level: 'info',
      ocp: 'hz',
      method: 'POST',
      path,
      status: 200,
      ms: 0,
      traceId: '5f0d2c1b7a9e4c33',
      ...expected,
    },
  ]);
});
