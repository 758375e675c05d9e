/** Only the requester holds the credentials, so nothing starts once their Slack account is deactivated. */
import { WebClient } from '@slack/web-api';
import { expect, it, onTestFinished } from 'vitest';
import { Blocked } from '../../src/run/errors.ts';
import { createDelivery } from '../../src/slack/thread/direct-messages.ts';
import { ADA, createRunWorld, GRACE } from '../support/run-world.ts';

async function openRequest() {
  const world = await createRunWorld();
  onTestFinished(world.close);
  return { world, id: await world.ask('payments') };
}

it.each([
  ['deactivated', 'requester-deactivated'],
  ['unknown', 'requester-unknown'],
] as const)(
  "denies approval but allows rejection when the requester's account is %s",
  async (status, refusal) => {
    const { world, id } = await openRequest();
    world.accounts.set(ADA, status);
    expect(await world.approve(id)).toMatchObject({ refusal });
    expect(await world.eventsOf(id)).toEqual(['requested']);
    expect(await world.act(id, GRACE, 'reject')).toHaveProperty('done');
  },
);

it('says that the requester has left Slack when the credential file cannot be delivered to them', async () => {
  const { world, id } = await openRequest();
  const request = await world.read(id);
  const client = new WebClient('xoxb-test', {
    fetch: async () => Response.json({ ok: false, error: 'user_disabled' }),
  });
  const file = { name: 'payments.zip', bytes: new Uint8Array() };
  const deliveries = request.spec.migrations
    .flat()
    .map((move) => createDelivery(client).deliver(request, move, file, ''));
  await expect(Promise.all(deliveries)).rejects.toThrow(Blocked);
  await expect(Promise.all(deliveries)).rejects.toThrow(/requester has left Slack/);
});
