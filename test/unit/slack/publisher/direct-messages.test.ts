import { WebClient } from '@slack/web-api';
import { expect, it, vi } from 'vitest';
import { PreconditionError, SlackError } from '../../../../src/ports/errors.ts';
import { createCredentialDelivery } from '../../../../src/slack/publisher/direct-messages.ts';
import { buildClusterSpec, foldEventBodies } from '../../../support/domain/requests.ts';

const file = { name: 'payments.zip', bytes: new Uint8Array() };

it.each([
  ['user_disabled', PreconditionError, 'Cancel'],
  ['file_uploads_disabled', PreconditionError, 'file_uploads_disabled'],
  ['internal_error', SlackError, 'Slack'],
  ['invalid_auth', SlackError, 'Slack'],
  ['ratelimited', SlackError, '30 seconds'],
])('tells whether a credential file can be sent again after %s', async (error, type, advice) => {
  const client = new WebClient('xoxb-test', {
    rejectRateLimitedCalls: true,
    fetch: async () =>
      Response.json(
        { ok: false, error },
        { status: error === 'ratelimited' ? 429 : 200, headers: { 'retry-after': '30' } },
      ),
  });
  const delivery = createCredentialDelivery(client).deliver(
    foldEventBodies([]),
    buildClusterSpec(),
    file,
    '',
  );
  await expect(delivery).rejects.toThrow(type);
  await expect(delivery).rejects.toThrow(advice);
});

it('gives the files of each request with several clusters their own thread', async () => {
  let ts = 0;
  const fetch = async (url: unknown) =>
    Response.json({ ok: true, channel: { id: 'D1' }, ts: String(url).endsWith('postMessage') && ++ts });
  const client = new WebClient('xoxb-test', { fetch });
  const upload = vi.spyOn(client, 'filesUploadV2').mockResolvedValue({ ok: true, files: [] });
  const { deliver } = createCredentialDelivery(client);
  const cluster = buildClusterSpec();
  const pair = { ...foldEventBodies([], { migrations: [[cluster, cluster]] }), id: 'MO-1' };
  for (const request of [pair, { ...pair, id: 'MO-2' }, pair, foldEventBodies([])])
    await deliver(request, cluster, file, '');
  expect(upload.mock.calls.map(([{ thread_ts }]) => thread_ts)).toEqual([1, 2, 1, undefined]);
  expect(upload.mock.lastCall?.[0].initial_comment).toContain('payments:');
});
