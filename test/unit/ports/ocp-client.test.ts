import { expect, it } from 'vitest';
import {
  ignoreLastingFailure,
  ignoreReportedFailure,
  OcpError,
  UnexpectedResponseError,
  withOcpTimeout,
} from '../../../src/ports/ocp-client.ts';

it.each([
  ['a rejection', new OcpError({}, { outcome: 'rejected' }), true, true],
  ['an unreadable response', new UnexpectedResponseError('hz', '/', []), true, true],
  ['a passing fault with a reason', new OcpError({ detail: 'Busy.' }, { outcome: 'unknown' }), false, true],
  ['a call that was not sent', new OcpError({}, { outcome: 'not-sent', retryAfterMs: 1 }), false, false],
])('knows whether %s is lasting, and whether OCP reported it', async (_, error, ...expected) => {
  const read = Promise.reject(error);
  const results = await Promise.allSettled([ignoreLastingFailure(read), ignoreReportedFailure(read)]);
  expect(results.map(({ status }) => status === 'fulfilled')).toEqual(expected);
});

it('never takes a timeout for a rejection', () =>
  expect(withOcpTimeout('hz', new Promise(() => {}), 1)).rejects.toMatchObject({
    outcome: 'unknown',
    failure: { ocp: 'hz' },
  }));
