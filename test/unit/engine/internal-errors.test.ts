import { expect, it, vi } from 'vitest';
import { StorageError } from '../../../src/ports/errors.ts';
import { RequestNotBuiltError } from '../../../src/ports/ocp-client.ts';
import { createIdleEngine, DISK_FULL, failWith, NO_RESPONSE } from '../../support/app/idle-engine.ts';
import { atMinute } from '../../support/domain/requests.ts';

const bug = new TypeError('A bug.');

it('logs a repeated error ever more rarely, until it has been gone for ten minutes', async () => {
  const { internalErrors, log, monotonicClock } = await createIdleEngine();
  for (const minute of [0, 10, 20, 30, 31, 32, 43]) {
    monotonicClock.now = () => atMinute(minute);
    internalErrors.report('step', bug);
  }
  internalErrors.report('step', new TypeError('A bug.'));
  internalErrors.report('step', bug, { request: 'A' });
  internalErrors.report('publish', bug);
  internalErrors.report('step', new RequestNotBuiltError('hz', 'No key.', bug));
  expect(log.error.mock.calls.map(([, { times }]) => times).join(' ')).toBe('1 2 4 1 1 1 1 1');

  monotonicClock.now = () => atMinute(44.9);
  expect(internalErrors.isRecent()).toBe(true);
  monotonicClock.now = () => atMinute(45);
  for (const error of [DISK_FULL, NO_RESPONSE, new StorageError('Still full.')])
    internalErrors.report('step', error, { request: 'A' });
  expect(log.warn).toHaveBeenLastCalledWith('step failed', {
    request: 'A',
    error: 'Still full.',
    code: 'storage-failed',
    times: 2,
  });
  expect(internalErrors.isRecent()).toBe(false);
});

it('blocks a request until no queue but the publisher ends in an internal error, and publishes each change', async () => {
  const { internalErrors, scheduler } = await createIdleEngine();
  for (const [queue, error, isBlocking] of [
    ['publish', bug, false],
    ['active', bug, true],
    ['request', bug, true],
    ['request', undefined, true],
    ['waiting', undefined, true],
    ['active', DISK_FULL, false],
  ] as const) {
    expect(
      await internalErrors.track(queue, 'A', error ? failWith(error) : vi.fn()).catch((thrown) => thrown),
    ).toBe(error);
    expect(['A', 'B'].map(internalErrors.isBlocking)).toEqual([isBlocking, false]);
  }
  expect(scheduler.enqueuePublish).toHaveBeenCalledTimes(4);
});
