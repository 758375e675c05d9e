/** How errors are logged and remembered. The monotonic clock starts at minute 0. */
import { describe, expect, it } from 'vitest';
import { StorageError } from '../../../src/ports/errors.ts';
import { RequestNotBuiltError } from '../../../src/ports/ocp-client.ts';
import {
  createIdleEngine,
  DISK_FULL_ERROR,
  failWith,
  OCP_TIMEOUT_ERROR,
} from '../../support/app/idle-engine.ts';
import { atMinute } from '../../support/domain/requests.ts';

const BUG = new TypeError('A bug.');

// A repeated error is logged only when its count, `times`, is a power of two.
describe('the log', () => {
  /** Reports the same bug at each of these minutes, and returns the count of occurrences in each log line. */
  async function reportBugAt(minutes: readonly number[]) {
    const { internalErrors, log, monotonicClock } = await createIdleEngine();
    for (const minute of minutes) {
      monotonicClock.now = () => atMinute(minute);
      internalErrors.report('step', BUG);
    }
    return log.error.mock.calls.map(([, { times }]) => times);
  }

  it('has a repeated error ever more rarely: only the first, second and fourth of six occurrences', async () => {
    expect(await reportBugAt([0, 1, 2, 3, 4, 5])).toEqual([1, 2, 4]);
  });

  it('keeps counting an error that returns after exactly ten minutes', async () => {
    expect(await reportBugAt([0, 10, 20, 30])).toEqual([1, 2, 4]);
  });

  it('counts from one again once an error has been gone for more than ten minutes', async () => {
    expect(await reportBugAt([0, 1, 12])).toEqual([1, 2, 1]);
  });

  it.each<{ difference: string; operation: string; error: Error; fields?: { request: string } }>([
    // This error has the same message as BUG, but its stack starts on this line.
    { difference: 'was thrown in another place', operation: 'step', error: new TypeError('A bug.') },
    { difference: 'concerns a request', operation: 'step', error: BUG, fields: { request: 'A' } },
    { difference: 'occurs in another operation', operation: 'publish', error: BUG },
  ])('counts a bug separately if it $difference', async ({ operation, error, fields }) => {
    const { internalErrors, log } = await createIdleEngine();

    internalErrors.report('step', BUG);
    internalErrors.report(operation, error, fields);

    expect(log.error.mock.calls.map(([, details]) => details)).toMatchObject([{ times: 1 }, { times: 1 }]);
  });

  it('has an internal error if Moveout could not even build its call to an OCP', async () => {
    const { internalErrors, log } = await createIdleEngine();

    internalErrors.report('step', new RequestNotBuiltError('hz', 'No key.', BUG));

    expect(log.error).toHaveBeenCalledExactlyOnceWith(
      'internal error',
      expect.objectContaining({ times: 1 }),
    );
  });

  it('has an operational error as a warning, and counts it by its code, whatever the message says', async () => {
    const { internalErrors, log } = await createIdleEngine();

    // The first and the third are both a StorageError, whose code is `storage-failed`. The timeout has another.
    internalErrors.report('step', DISK_FULL_ERROR, { request: 'A' });
    internalErrors.report('step', OCP_TIMEOUT_ERROR, { request: 'A' });
    internalErrors.report('step', new StorageError('Still full.'), { request: 'A' });

    expect(log.warn).toHaveBeenLastCalledWith('step failed', {
      request: 'A',
      error: 'Still full.',
      code: 'storage-failed',
      times: 2,
    });
    expect(log.error).not.toHaveBeenCalled();
  });
});

describe('a recent internal error', () => {
  it('is reported for two minutes', async () => {
    const { internalErrors, monotonicClock } = await createIdleEngine();
    monotonicClock.now = () => atMinute(5);
    internalErrors.report('step', BUG);

    monotonicClock.now = () => atMinute(6.9);
    expect(internalErrors.isRecent()).toBe(true);

    monotonicClock.now = () => atMinute(7);
    expect(internalErrors.isRecent()).toBe(false);
  });

  it('is not reported after operational errors', async () => {
    const { internalErrors } = await createIdleEngine();

    internalErrors.report('step', DISK_FULL_ERROR);
    internalErrors.report('step', OCP_TIMEOUT_ERROR);

    expect(internalErrors.isRecent()).toBe(false);
  });
});

describe('a tracked reconciliation', () => {
  const succeed = async () => 'done';

  it('blocks only its own request if it ends in a bug, and has the card show that', async () => {
    const { internalErrors, scheduler } = await createIdleEngine();

    await expect(internalErrors.track('active', 'A', failWith(BUG))).rejects.toBe(BUG);

    expect(internalErrors.isBlocking('A')).toBe(true);
    expect(internalErrors.isBlocking('B')).toBe(false);
    expect(scheduler.enqueuePublish).toHaveBeenCalledExactlyOnceWith('A');
  });

  it('blocks nothing if the publisher has the bug, because it cannot show its own error on the card', async () => {
    const { internalErrors, scheduler } = await createIdleEngine();

    await expect(internalErrors.track('publish', 'A', failWith(BUG))).rejects.toBe(BUG);

    expect(internalErrors.isBlocking('A')).toBe(false);
    expect(scheduler.enqueuePublish).not.toHaveBeenCalled();
  });

  it('changes nothing if it succeeds while another queue has a bug', async () => {
    const { internalErrors, scheduler } = await createIdleEngine();
    await expect(internalErrors.track('active', 'A', failWith(BUG))).rejects.toBe(BUG);
    scheduler.enqueuePublish.mockClear();

    expect(await internalErrors.track('waiting', 'A', succeed)).toBe('done');

    expect(internalErrors.isBlocking('A')).toBe(true);
    expect(scheduler.enqueuePublish).not.toHaveBeenCalled();
  });

  it('unblocks the request only once no queue ends in a bug, and publishes each change', async () => {
    const { internalErrors, scheduler } = await createIdleEngine();
    await expect(internalErrors.track('active', 'A', failWith(BUG))).rejects.toBe(BUG);
    await expect(internalErrors.track('request', 'A', failWith(BUG))).rejects.toBe(BUG);

    await internalErrors.track('request', 'A', succeed);
    expect(internalErrors.isBlocking('A')).toBe(true);

    // An operational error is no bug.
    await expect(internalErrors.track('active', 'A', failWith(DISK_FULL_ERROR))).rejects.toBe(
      DISK_FULL_ERROR,
    );
    expect(internalErrors.isBlocking('A')).toBe(false);

    // Each of the two queues was blocked and unblocked.
    expect(scheduler.enqueuePublish).toHaveBeenCalledTimes(4);
  });
});

it('keeps a bug with its own request while another request succeeds', async () => {
  const { internalErrors } = await createIdleEngine();

  await expect(internalErrors.track('active', 'A', failWith(BUG))).rejects.toBe(BUG);
  await internalErrors.track('active', 'B', async () => undefined);

  expect(['A', 'B'].filter((id) => internalErrors.isBlocking(id))).toEqual(['A']);
});
