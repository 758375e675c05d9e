/** Only the process that holds the lease may call Slack and the OCPs. */
import { describe, expect, it, vi } from 'vitest';
import { guardWithLease } from '../../../src/app/lease-guard.ts';

describe('a process without the lease', () => {
  const isLeaseHeld = () => false;
  const guard = guardWithLease(isLeaseHeld, () => expect.unreachable('The call was sent.'));

  it('fails a call to Slack without sending it', async () => {
    await expect(guard.slack('slack', 'chat.update', vi.fn())).rejects.toMatchObject({
      code: 'slack-failed',
    });
  });

  it("reports a call to an OCP as not sent, as Moveout's own fault, and as worth a retry after the next renewal", async () => {
    const renewalIntervalMs = 5_000;

    await expect(guard.ocp('hz', 'moveOut', vi.fn())).rejects.toMatchObject({
      outcome: 'not-sent',
      retryAfterMs: renewalIntervalMs,
      failure: { origin: 'moveout' },
    });
  });
});
