import { WebClient } from '@slack/web-api';
import { expect, it } from 'vitest';
import { PreconditionError, SlackError } from '../../../../src/ports/errors.ts';
import { createCredentialDelivery } from '../../../../src/slack/thread/direct-messages.ts';
import { buildClusterSpec, buildRequest } from '../../../fixtures/requests.ts';

it.each([
  ['user_disabled', PreconditionError],
  ['file_uploads_disabled', PreconditionError],
  ['internal_error', SlackError],
])('tells whether a credential file can be sent again after %s', async (error, type) => {
  const client = new WebClient('xoxb-test', {
    fetch: async () => Response.json({ ok: false, error }),
  });
  const file = { name: 'payments.zip', bytes: new Uint8Array() };
  const delivery = createCredentialDelivery(client).deliver(buildRequest([]), buildClusterSpec(), file, '');
  await expect(delivery).rejects.toThrow(type);
});
