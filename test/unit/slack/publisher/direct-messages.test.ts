/**
 * The upload of credential files to the requester. Moveout tries again by itself after a `SlackError`, whereas a
 * `PreconditionError` says what someone must change first.
 */
import { WebClient } from '@slack/web-api';
import { describe, expect, it, vi } from 'vitest';
import { PreconditionError, SlackError } from '../../../../src/ports/errors.ts';
import { createCredentialDelivery } from '../../../../src/slack/publisher/direct-messages.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

const FILE = { name: 'payments.zip', bytes: new Uint8Array() };
const PAYMENTS_SPEC = buildClusterSpec({ name: 'payments' });

/** Delivers a file while Slack responds to every call with this error. */
function deliverDespite(error: string, response?: ResponseInit): Promise<void> {
  const fetch = async () => Response.json({ ok: false, error }, response);
  const client = new WebClient('xoxb-test', { rejectRateLimitedCalls: true, fetch });
  return createCredentialDelivery(client).deliver(buildRequest().request, PAYMENTS_SPEC, FILE, '');
}

/** Creates a delivery to a Slack that gives its messages the timestamps 1, 2 and so on. */
function createAcceptedDelivery() {
  let ts = 0;
  const fetch = async (url: unknown) =>
    Response.json({ ok: true, channel: { id: 'D1' }, ts: String(url).endsWith('postMessage') && ++ts });
  const client = new WebClient('xoxb-test', { fetch });
  const upload = vi.spyOn(client, 'filesUploadV2').mockResolvedValue({ ok: true, files: [] });
  return { deliver: createCredentialDelivery(client).deliver, upload };
}

describe('a credential file that Slack rejects', () => {
  it('asks to cancel the request if the requester has left Slack', async () => {
    const delivery = deliverDespite('user_disabled');

    await expect(delivery).rejects.toThrow(PreconditionError);
    await expect(delivery).rejects.toThrow('Cancel this request');
  });

  it("needs someone to act, and names Slack's code, if the workspace allows no uploads", async () => {
    const delivery = deliverDespite('file_uploads_disabled');

    await expect(delivery).rejects.toThrow(PreconditionError);
    await expect(delivery).rejects.toThrow('file_uploads_disabled');
  });

  it.each(['internal_error', 'invalid_auth'])(
    'can be sent again after %s, which is not about the file',
    async (code) => {
      const delivery = deliverDespite(code);

      await expect(delivery).rejects.toThrow(SlackError);
      await expect(delivery).rejects.toThrow('Slack');
    },
  );

  it('can be sent again after a rate limit, and says when', async () => {
    const delivery = deliverDespite('ratelimited', { status: 429, headers: { 'retry-after': '30' } });

    await expect(delivery).rejects.toThrow(SlackError);
    await expect(delivery).rejects.toThrow('30 seconds');
  });
});

describe('a credential file that Slack accepts', () => {
  it('goes to the thread of its own request if that has several clusters', async () => {
    const { deliver, upload } = createAcceptedDelivery();
    const first = buildRequest(TWO_MIGRATIONS, { id: 'MO-1' }).request;
    const second = buildRequest(TWO_MIGRATIONS, { id: 'MO-2' }).request;

    await deliver(first, PAYMENTS_SPEC, FILE, '');
    await deliver(second, PAYMENTS_SPEC, FILE, '');
    await deliver(first, PAYMENTS_SPEC, FILE, '');

    // Each request's first file posts the message that starts its thread.
    expect(upload.mock.calls.map(([{ thread_ts }]) => thread_ts)).toEqual([1, 2, 1]);
  });

  it('gets no thread if its request has only one cluster, which its comment names', async () => {
    const { deliver, upload } = createAcceptedDelivery();

    await deliver(buildRequest({ migrations: [[PAYMENTS_SPEC]] }).request, PAYMENTS_SPEC, FILE, '');

    expect(upload).toHaveBeenCalledOnce();
    expect(upload.mock.lastCall?.[0].thread_ts).toBeUndefined();
    expect(upload.mock.lastCall?.[0].initial_comment).toContain('payments:');
  });
});
