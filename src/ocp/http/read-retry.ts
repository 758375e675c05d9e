/**
 * Repeats a read after a transient fault.
 *
 * undici's retry interceptor is not used, because it fails an assertion on an empty 502 that closes its connection.
 */
import { retry } from 'es-toolkit';
import { UNAVAILABLE_STATUSES } from '../errors.ts';

const TRANSIENT_ERROR_CODES = [
  'ECONNREFUSED',
  'ECONNRESET',
  'EHOSTDOWN',
  'EHOSTUNREACH',
  'ENETDOWN',
  'ENETUNREACH',
  'ENOTFOUND',
  'EPIPE',
  'UND_ERR_SOCKET',
];
const MAX_RETRIES = 2;
const MAX_DELAY_MS = 30_000;

/**
 * Calls `read` up to three times, and returns its last response or throws its last error.
 *
 * The delay doubles each time, unless the response has a `Retry-After` header. `signal` ends the retries.
 */
export function retryRead<T extends { readonly status: number; readonly retryAfter?: string | undefined }>(
  read: () => Promise<T>,
  { firstDelayMs, signal }: { readonly firstDelayMs: number; readonly signal: AbortSignal },
): Promise<T> {
  let attempts = 0;

  async function attemptRead(): Promise<T> {
    attempts += 1;
    const response = await read();
    // The last response is returned whatever its status, so that the caller can report OCP's own error.
    if (attempts > MAX_RETRIES || !UNAVAILABLE_STATUSES.includes(response.status)) return response;
    throw new UnavailableError(response.retryAfter);
  }

  function getDelayMs(retryIndex: number, error: unknown): number {
    const requestedMs = error instanceof UnavailableError ? error.retryAfterMs : 0;
    return requestedMs > 0 ? Math.min(requestedMs, MAX_DELAY_MS) : firstDelayMs * 2 ** retryIndex;
  }

  return retry(attemptRead, { retries: MAX_RETRIES, shouldRetry: isTransient, delay: getDelayMs, signal });
}

/** Stands for a response that is worth another attempt, because `retry` repeats only a call that throws. */
class UnavailableError extends Error {
  /** Positive only if the response asks for a delay, in seconds or as a date. */
  readonly retryAfterMs: number;

  constructor(retryAfter = '0') {
    super('OCP is unavailable.');
    const seconds = Number(retryAfter);
    this.retryAfterMs = Number.isNaN(seconds) ? Date.parse(retryAfter) - Date.now() : seconds * 1_000;
  }
}

function isTransient(error: unknown): boolean {
  if (error instanceof UnavailableError) return true;
  return error instanceof Error && 'code' in error && TRANSIENT_ERROR_CODES.includes(String(error.code));
}
