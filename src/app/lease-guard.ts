import { SlackError } from '../ports/errors.ts';
import { OcpError } from '../ports/ocp-client.ts';
import type { CallInterceptor } from '../ports/runtime.ts';

/**
 * Wraps `runCall` so that only the leader calls Slack and the OCPs. Without the lease, nothing is sent, and a
 * call rejects with a retryable error of its service.
 */
export function guardWithLease(
  isLeaseHeld: () => boolean,
  runCall: CallInterceptor,
): Readonly<Record<'slack' | 'ocp', CallInterceptor>> {
  const message = 'Moveout cannot reach its storage, so it is not sending any requests.';

  function guard(createError: () => Error): CallInterceptor {
    return (...args) => (isLeaseHeld() ? runCall(...args) : Promise.reject(createError()));
  }

  return {
    slack: guard(() => new SlackError(message)),
    // The lease is renewed every 5 s, so a retry after that may succeed.
    ocp: guard(
      () => new OcpError({ message, origin: 'moveout' }, { outcome: 'not-sent', retryAfterMs: 5_000 }),
    ),
  };
}
