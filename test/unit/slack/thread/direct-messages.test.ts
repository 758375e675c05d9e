/** Only the requester holds the credentials, so nothing starts once their Slack account is deactivated. */
import { WebClient } from '@slack/web-api';
import { expect, it, onTestFinished } from 'vitest';
import { PreconditionError } from '../../../../src/ports/errors.ts';
import { createCredentialDelivery } from '../../../../src/slack/thread/direct-messages.ts';
import { ADA, createEngineHarness, GRACE, isAccepted } from '../../../support/engine-harness.ts';

async function openRequest() {
  const harness = await createEngineHarness();
  onTestFinished(harness.close);
  return { harness, id: await harness.submitMoveOut('payments') };
}

it.each([
  ['deactivated', 'requester-deactivated'],
  ['unknown', 'requester-unknown'],
] as const)(
  "denies approval but allows rejection when the requester's account is %s",
  async (status, denial) => {
    const { harness, id } = await openRequest();
    harness.accounts.set(ADA, status);
    expect(await harness.approve(id)).toMatchObject({ denial });
    expect(await harness.loadEventTypes(id)).toEqual(['requested']);
    expect(await harness.click(id, GRACE, 'reject')).toSatisfy(isAccepted);
  },
);

it('says that the requester has left Slack when the credential file cannot be delivered to them', async () => {
  const { harness, id } = await openRequest();
  const request = await harness.loadRequest(id);
  const client = new WebClient('xoxb-test', {
    fetch: async () => Response.json({ ok: false, error: 'user_disabled' }),
  });
  const file = { name: 'payments.zip', bytes: new Uint8Array() };
  const deliveries = request.spec.migrations
    .flat()
    .map((clusterSpec) => createCredentialDelivery(client).deliver(request, clusterSpec, file, ''));
  await expect(Promise.all(deliveries)).rejects.toThrow(PreconditionError);
  await expect(Promise.all(deliveries)).rejects.toThrow(/requester has left Slack/);
});
