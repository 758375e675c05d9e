import { expect, it } from 'vitest';
import {
  DamagedRecordError,
  describeError,
  ignoreDamagedRecord,
  ignoreOperationalError,
  isStorageError,
  SlackError,
  StorageError,
  WriteOutcomeUnknownError,
} from '../../../src/ports/errors.ts';
import { toFailure } from '../../../src/ports/failure-mapping.ts';
import { requireReportedFailure } from '../../../src/ports/ocp-client.ts';

const bug = new TypeError('cyclic');
bug.cause = bug;
const cause = new AggregateError([new Error('first'), new Error('second')]);
const outage = new StorageError('Down', { cause });

it.each([ignoreOperationalError, requireReportedFailure, toFailure])(
  'never takes a bug for an outage in %o',
  (handle) => {
    expect(() => handle(bug)).toThrow('cyclic');
  },
);

it('tells a storage outage from a damaged record', () => {
  const damage = new DamagedRecordError();
  expect([outage, new WriteOutcomeUnknownError(cause), damage].map(isStorageError)).toEqual([
    true,
    true,
    false,
  ]);
  expect(ignoreDamagedRecord(damage)).toBeUndefined();
  expect(() => ignoreDamagedRecord(outage)).toThrow('Down');
});

it('attributes a failure to Slack or Moveout, and names its root cause once', () => {
  expect(toFailure(outage)).toEqual({ origin: 'moveout', message: 'Down (first)' });
  expect(toFailure(new SlackError('Down: first', { cause }))).toEqual({
    origin: 'slack',
    message: 'Down: first',
  });
});

it.each([
  [outage, 'Down (first)', 'storage-failed', 'Error: second'],
  [bug, 'TypeError: cyclic', 'TypeError', 'errors.test.ts'],
  [new DOMException('Late', 'TimeoutError'), 'TimeoutError: Late', 'TimeoutError', 'Late'],
  [null, 'null', 'object', 'null'],
])('logs %s with its code and the stacks of its causes', (thrown, error, code, stack) => {
  expect(describeError(thrown)).toEqual({ error, code, stack: expect.stringContaining(stack) });
});
