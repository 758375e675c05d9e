import { expect, it, vi } from 'vitest';
import { guardWithLease } from '../../../src/app/lease-guard.ts';

it('reports a call without the lease as not sent', async () => {
  const guard = guardWithLease(
    () => false,
    () => expect.unreachable(),
  );
  await expect(guard.slack('slack', 'chat.update', vi.fn())).rejects.toMatchObject({ code: 'slack-failed' });
  await expect(guard.ocp('hz', 'moveOut', vi.fn())).rejects.toMatchObject({
    outcome: 'not-sent',
    retryAfterMs: 5_000,
    failure: { origin: 'moveout' },
  });
});
