import { WebClient } from '@slack/web-api';
import { expect, it } from 'vitest';
import { PreconditionError } from '../../../../src/ports/errors.ts';
import { createCredentialDelivery } from '../../../../src/slack/thread/direct-messages.ts';
import { buildClusterSpec, buildRequest } from '../../../fixtures/requests.ts';

it('gives up delivering the credential file to a requester who has left Slack', async () => {
  const client = new WebClient('xoxb-test', {
    fetch: async () => Response.json({ ok: false, error: 'user_disabled' }),
  });
  const file = { name: 'payments.zip', bytes: new Uint8Array() };
  const delivery = createCredentialDelivery(client).deliver(buildRequest([]), buildClusterSpec(), file, '');
  await expect(delivery).rejects.toThrow(PreconditionError);
});
