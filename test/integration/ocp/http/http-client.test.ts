/** The HTTP client's backoffs and its log. A stub server plays OCP hz. */
import { describe, expect, it } from 'vitest';
import type { OcpCallLogEntry } from '../../../../src/ocp/http/call-log.ts';
import {
  captureOcpError,
  denyAccess,
  replyInTurn,
  replyWithData,
  replyWithError,
  type StubReply,
  stubOcp,
} from '../../../support/ocp/stub-server.ts';

describe('a backoff', () => {
  interface HttpCallCase {
    cause: string;
    status: number;
    /** OCP's error code, or 0 for none. */
    code: string | number;
    backoffMs: number;
    error: object;
  }

  // OCP counts requests in windows of 10 seconds, and locks an account after a few failed logins.
  it.each<HttpCallCase>([
    {
      cause: 'a rate limit',
      status: 429,
      code: 0,
      backoffMs: 10_000,
      error: { outcome: 'not-sent', retryAfterMs: 10_000 },
    },
    {
      cause: 'a password that is rejected with HTTP 401',
      status: 401,
      code: 0,
      backoffMs: 5 * 60_000,
      error: { outcome: 'rejected' },
    },
    {
      cause: 'a password that is rejected with an error code',
      status: 400,
      code: 'IAM10003',
      backoffMs: 5 * 60_000,
      error: { outcome: 'rejected' },
    },
  ])('holds back every call for $backoffMs ms after $cause, each time', async (testCase) => {
    const { status, code, backoffMs, error } = testCase;
    const { ocp, requests, clock } = await stubOcp(
      (response, request): void => {
        // The response takes time, and the backoff counts from its arrival.
        clock.nowMs += 500;
        replyWithError(status, code, 'No.')(response, request);
      },
      { login: { kind: 'user', username: 'moveout', password: 'Hunter-22' } },
    );
    await expect(ocp.fetchTask(7)).rejects.toMatchObject(error);
    expect(requests).toHaveLength(1);

    // Until the last millisecond, even another call fails in the same way without being sent.
    clock.nowMs += backoffMs - 1;
    await expect(ocp.retryTask(7)).rejects.toMatchObject(error);
    expect(requests).toHaveLength(1);

    clock.nowMs += 1;
    await expect(ocp.fetchTask(7)).rejects.toMatchObject(error);
    expect(requests).toHaveLength(2);

    // That call has started a second backoff.
    clock.nowMs += backoffMs - 1;
    await expect(ocp.retryTask(7)).rejects.toMatchObject(error);
    expect(requests).toHaveLength(2);
  });
});

// Moveout polls, so a read that keeps failing in the same way must not flood the log. A rejection is first logged as
// info, and a response that does not parse as an error. Their repetitions, and successful reads, are debug.
describe("the level of a call's log entry", () => {
  const emptyList: StubReply = [];
  const listLevels = (calls: readonly OcpCallLogEntry[]) => calls.map(({ level }) => level);

  /** Repeats one read, once for each reply, and returns the level at which each call was logged. */
  async function logRepeatedRead(...replies: StubReply[]) {
    const { ocp, loggedCalls } = await stubOcp(replyInTurn(...replies));
    for (const _reply of replies) await Promise.allSettled([ocp.listTasks(1)]);
    return listLevels(loggedCalls);
  }

  it('is debug for a successful read', async () => {
    expect(await logRepeatedRead(emptyList)).toEqual(['debug']);
  });

  it('is info for a successful write', async () => {
    const { ocp, loggedCalls } = await stubOcp(replyWithData(null));

    await ocp.deleteHosts([1]);

    expect(listLevels(loggedCalls)).toEqual(['info']);
  });

  it('is error for a response that does not parse, and debug when it comes again', async () => {
    const noList = {};

    expect(await logRepeatedRead(noList, noList)).toEqual(['error', 'debug']);
  });

  it('is error again when other fields do not parse', async () => {
    const noList = {};
    const taskWithoutId = [{}];

    expect(await logRepeatedRead(noList, taskWithoutId)).toEqual(['error', 'error']);
  });

  it('is info for a rejected read, and debug when its code comes again, even in other words', async () => {
    const levels = await logRepeatedRead(
      replyWithError(403, 'IAM10017', 'No.'),
      replyWithError(403, 'IAM10017', 'In other words.'),
    );

    expect(levels).toEqual(['info', 'debug']);
  });

  it('is info again when a read is rejected with another code', async () => {
    const levels = await logRepeatedRead(
      replyWithError(403, 'IAM11000', 'No.'),
      replyWithError(403, 'IAM10017', 'No.'),
    );

    expect(levels).toEqual(['info', 'info']);
  });

  it('is info again when a rejection returns after a success', async () => {
    expect(await logRepeatedRead(denyAccess, emptyList, denyAccess)).toEqual(['info', 'debug', 'info']);
  });

  it("stays debug for a repeated rejection if only another cluster's read has succeeded since", async () => {
    const { ocp, loggedCalls } = await stubOcp(replyInTurn(denyAccess, emptyList, denyAccess));

    await captureOcpError(ocp.listTasks(1));
    await ocp.listTasks(2);
    await captureOcpError(ocp.listTasks(1));

    expect(listLevels(loggedCalls)).toEqual(['info', 'debug', 'debug']);
  });

  it('is info for the first rejection of each task, although the code is the same', async () => {
    const { ocp, loggedCalls } = await stubOcp(denyAccess);

    await captureOcpError(ocp.fetchTask(1));
    await captureOcpError(ocp.fetchTask(2));

    expect(listLevels(loggedCalls)).toEqual(['info', 'info']);
  });
});

describe('the one log entry of a failed precheck, whose request has the password Hunter-22', () => {
  const path = '/api/v2/ob/clusters/takeOverPreCheck';
  /** The clock stands still, so a call takes 0 ms. The stub server puts this trace ID in every response. */
  const commonFields = { ocp: 'hz', method: 'POST', path, ms: 0, traceId: '5f0d2c1b7a9e4c33' };

  async function logPrecheck(reply: StubReply) {
    const { ocp, loggedCalls } = await stubOcp({ [path]: reply });
    await Promise.allSettled([
      ocp.precheckTakeover({ address: 'a', port: 2881, rootSysPassword: 'Hunter-22' }),
    ]);
    return loggedCalls;
  }

  it("has a rejection's code and its masked reason", async () => {
    const entries = await logPrecheck(replyWithError(400, 'OBE11101', 'Not Hunter-22'));

    expect(entries).toEqual([
      { ...commonFields, level: 'info', status: 400, code: 'OBE11101', error: 'OCP hz reported: "Not ***."' },
    ]);
  });

  it('has the masked objection that came with HTTP 200', async () => {
    const entries = await logPrecheck({ result: { valid: false, messages: ['Not Hunter-22'] } });

    // Each reason is logged as a sentence, with a period.
    expect(entries).toEqual([{ ...commonFields, level: 'info', status: 200, error: 'Not ***.' }]);
  });

  it('names each field that does not parse once, with the type that came but without the value', async () => {
    // `result` must be an object, and each server an object with an `ip`. The two empty servers have the same flaw.
    const entries = await logPrecheck({ result: ['Hunter-22'], servers: [{}, {}, 'Hunter-22'] });

    expect(entries).toEqual([
      {
        ...commonFields,
        level: 'error',
        status: 200,
        error: expect.not.stringContaining('Hunter'),
        fields: 'data.result (array), data.servers[].ip (missing), data.servers[] (string)',
      },
    ]);
  });
});
