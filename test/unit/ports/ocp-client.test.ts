/** Which failed reads a caller may ignore. */
import { describe, expect, it } from 'vitest';
import {
  ignoreLastingFailure,
  ignoreReportedFailure,
  OcpError,
  UnexpectedResponseError,
  withOcpTimeout,
} from '../../../src/ports/ocp-client.ts';

describe('a failed read', () => {
  it('is both lasting and reported if OCP rejected it', async () => {
    const read = Promise.reject(new OcpError({}, { outcome: 'rejected' }));

    await expect(ignoreLastingFailure(read)).resolves.toBeUndefined();
    await expect(ignoreReportedFailure(read)).resolves.toBeUndefined();
  });

  it('is both lasting and reported if its response cannot be parsed', async () => {
    const read = Promise.reject(new UnexpectedResponseError('hz', '/', []));

    await expect(ignoreLastingFailure(read)).resolves.toBeUndefined();
    await expect(ignoreReportedFailure(read)).resolves.toBeUndefined();
  });

  it('is reported, but not lasting, if OCP gave a reason for a temporary fault', async () => {
    const error = new OcpError({ detail: 'Busy.' }, { outcome: 'unknown' });
    const read = Promise.reject(error);

    await expect(ignoreLastingFailure(read)).rejects.toBe(error);
    await expect(ignoreReportedFailure(read)).resolves.toBeUndefined();
  });

  it('is neither lasting nor reported if it was not sent', async () => {
    const error = new OcpError({}, { outcome: 'not-sent', retryAfterMs: 1 });
    const read = Promise.reject(error);

    await expect(ignoreLastingFailure(read)).rejects.toBe(error);
    await expect(ignoreReportedFailure(read)).rejects.toBe(error);
  });
});

describe('a read that times out', () => {
  it('names its OCP and has an unknown outcome, so that it is never taken for a rejection', async () => {
    const hangingRead = new Promise(() => {});

    await expect(withOcpTimeout('hz', hangingRead, 1)).rejects.toMatchObject({
      outcome: 'unknown',
      failure: { ocp: 'hz' },
    });
  });
});
