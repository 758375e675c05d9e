/** Moveout expects operational errors, such as an outage, and handles them. Any other error is a bug. */
import { describe, expect, it } from 'vitest';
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

/** The root cause of an `AggregateError` is its first error. */
const cause = new AggregateError([new Error('first'), new Error('second')]);
const outage = new StorageError('Down', { cause });

describe('a bug', () => {
  it.each([
    { name: 'ignoreOperationalError', handle: ignoreOperationalError },
    { name: 'requireReportedFailure', handle: requireReportedFailure },
    { name: 'toFailure', handle: toFailure },
  ])('is rethrown by $name, so that it is never taken for an outage', ({ handle }) => {
    const bug = new TypeError('Oops');

    expect(() => handle(bug)).toThrow(bug);
  });
});

describe('a storage outage', () => {
  it('includes a write whose outcome is unknown, but not a damaged record', () => {
    expect(isStorageError(outage)).toBe(true);
    expect(isStorageError(new WriteOutcomeUnknownError(cause))).toBe(true);
    expect(isStorageError(new DamagedRecordError('Damaged.'))).toBe(false);
  });

  it('is not ignored like a damaged record, because the next read may succeed', () => {
    expect(ignoreDamagedRecord(new DamagedRecordError('Damaged.'))).toBeUndefined();
    expect(() => ignoreDamagedRecord(outage)).toThrow('Down');
  });
});

describe('the failure that is stored for an error', () => {
  it('blames Moveout for a storage outage, and adds the root cause', () => {
    expect(toFailure(outage)).toEqual({ origin: 'moveout', message: 'Down (first)' });
  });

  it('blames Slack for a Slack error, and does not repeat a root cause that the message names', () => {
    expect(toFailure(new SlackError('Down: first', { cause }))).toEqual({
      origin: 'slack',
      message: 'Down: first',
    });
  });
});

describe('the log fields of an error', () => {
  it("give an operational error's root cause and code, and the stacks of all its causes", () => {
    expect(describeError(outage)).toEqual({
      error: 'Down (first)',
      // Every StorageError has this code.
      code: 'storage-failed',
      stack: expect.stringContaining('Error: second'),
    });
  });

  it("give a bug's class as its code, and its stack even if it is its own cause", () => {
    const bug = new TypeError('cyclic');
    bug.cause = bug;

    expect(describeError(bug)).toEqual({
      error: 'TypeError: cyclic',
      code: 'TypeError',
      stack: expect.stringContaining('errors.test.ts'),
    });
  });

  it("give a DOMException's name as its code, because its own code is a number", () => {
    expect(describeError(new DOMException('Late', 'TimeoutError'))).toEqual({
      error: 'TimeoutError: Late',
      code: 'TimeoutError',
      stack: expect.stringContaining('Late'),
    });
  });

  it('give the text and the typeof of a thrown value that is not an error', () => {
    expect(describeError(null)).toEqual({ error: 'null', code: typeof null, stack: 'null' });
  });
});
