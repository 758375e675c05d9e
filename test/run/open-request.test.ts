/** A form that was submitted is one request, with its key sealed, or nothing at all. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { act } from '../../src/run/carry-out-click.ts';
import { StoreFault } from '../../src/run/errors.ts';
import { forgetStaleSecrets } from '../../src/run/keep-and-delete-secrets.ts';
import { openRequest } from '../../src/run/open-request.ts';
import { moveOf, TERMS } from '../support/example-request.ts';
import { createRunWorld, GRACE, type RunWorld } from '../support/run-world.ts';

const KEY = 'Correct-Horse-7-Battery';
const LOYALTY = { ...TERMS, migrations: [[moveOf({ name: 'loyalty' })]] };

let world: RunWorld;
beforeEach(async () => {
  world = await createRunWorld();
});
afterEach(() => world.close());

const submit = (viewId: string, spec = TERMS) =>
  openRequest(world.world(), { viewId, spec, secrets: { key: KEY } });
const sealed = () => world.world().vault.sealed();

it('the same form submitted twice, even at once, is one request', async () => {
  const results = [...(await Promise.all([submit('V1'), submit('V1')])), await submit('V1')];
  const ids = results.map((result) => 'opened' in result && result.opened.request.id);
  expect(new Set(ids).size).toBe(1);
  expect(await sealed()).toEqual([ids[0]]);
});

it('a cluster has one open request', async () => {
  const first = await submit('V1');
  const second = await submit('V2');
  expect('busy' in second && second.busy.request).toEqual('opened' in first && first.opened.request);
  expect(await submit('V3', LOYALTY)).toHaveProperty('opened');
  expect(await sealed()).toHaveLength(2);
});

it('keeps nothing when the disk refuses', async () => {
  const error = new StoreFault('The disk is full.');
  world.faults.next('store.open', { kind: 'throws', error });
  await expect(submit('V1')).rejects.toBe(error);
  expect(await sealed()).toEqual([]);
  expect(await submit('V1')).toHaveProperty('opened');
});

it('nobody approves it once its time is over, though it still stands there', async () => {
  const id = await world.ask('payments');
  world.wait(25 * 3_600_000);
  expect(await world.act(id, GRACE, 'approve')).toMatchObject({ refusal: 'action-unavailable' });
});

it('what people do about a request that cannot be found is not taken for done', async () => {
  await expect(
    act(world.world(), 'MO-ZZZZZZ', GRACE, { kind: 'cancel', versionToken: '' }),
  ).rejects.toBeInstanceOf(StoreFault);
});

it('forgets at the start the secrets that no open request needs', async () => {
  const id = await world.ask('payments');
  await world.world().vault.seal('MO-000000', KEY);
  await forgetStaleSecrets(world.world());
  expect(await sealed()).toEqual([id]);
  await world.act(id, GRACE, 'cancel');
  await forgetStaleSecrets(world.world());
  expect(await sealed()).toEqual([]);
});

it('keeps the backup strategies of a cluster whose record cannot be used: it may come back', async () => {
  await world.world().vault.seal('CL-0123456789ab', '[]');
  await forgetStaleSecrets(world.world());
  expect(await sealed()).toEqual(['CL-0123456789ab']);
});

it('keeps what another bot token has sealed, until its request has ended', async () => {
  const id = await world.ask('payments');
  const vault = { ...world.world().vault, unseal: async () => undefined };
  await world.world().vault.seal('MO-000000', KEY);
  await forgetStaleSecrets({ ...world.world(), vault });
  expect(await sealed()).toEqual(['MO-000000', id]);
  await world.act(id, GRACE, 'cancel');
  await world.pass(id);
  expect(await sealed()).toEqual(['MO-000000']);
});

it('of two clicks at once one counts, and the other is judged by what is true then', async () => {
  const id = await world.ask('payments');
  const answers = await Promise.all([world.approve(id), world.act(id, GRACE, 'cancel')]);
  const events = await world.eventsOf(id);
  expect(answers.filter((answer) => answer !== undefined && 'done' in answer)).toHaveLength(
    events.length - 1,
  );
  expect(await world.act('MO-ZZZZZZ', GRACE, 'cancel')).toBeUndefined();
});
