/** A form that was submitted is one request, with its key sealed, or nothing at all. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { handleAction } from '../../../src/engine/request/action-handler.ts';
import { submitRequest } from '../../../src/engine/request/submission.ts';
import { deleteStaleSecrets } from '../../../src/engine/secrets/request-secrets.ts';
import { StorageError } from '../../../src/ports/errors.ts';
import { buildClusterSpec, EXAMPLE_SPEC } from '../../fixtures/requests.ts';
import { createEngineHarness, type EngineHarness, GRACE } from '../../support/engine-harness.ts';

const KEY = 'Correct-Horse-7-Battery';
const LOYALTY = { ...EXAMPLE_SPEC, migrations: [[buildClusterSpec({ name: 'loyalty' })]] };

let world: EngineHarness;
beforeEach(async () => {
  world = await createEngineHarness();
});
afterEach(() => world.close());

const submit = (viewId: string, spec = EXAMPLE_SPEC) =>
  submitRequest(world.engine(), { viewId, spec, secrets: { key: KEY } });
const sealed = () => world.engine().secretStore.listIds();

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
  const error = new StorageError('The disk is full.');
  world.faults.inject('store.open', { kind: 'throws', error });
  await expect(submit('V1')).rejects.toBe(error);
  expect(await sealed()).toEqual([]);
  expect(await submit('V1')).toHaveProperty('opened');
});

it('nobody approves it once its time is over, though it still stands there', async () => {
  const id = await world.submitMoveOut('payments');
  world.advanceClock(25 * 3_600_000);
  expect(await world.click(id, GRACE, 'approve')).toMatchObject({ denial: 'action-unavailable' });
});

it('what people do about a request that cannot be found is not taken for done', async () => {
  await expect(
    handleAction(world.engine(), 'MO-ZZZZZZ', GRACE, { kind: 'cancel', versionToken: '' }),
  ).rejects.toBeInstanceOf(StorageError);
});

it('forgets at the start the secrets that no open request needs', async () => {
  const id = await world.submitMoveOut('payments');
  await world.engine().secretStore.put('MO-000000', KEY);
  await deleteStaleSecrets(world.engine());
  expect(await sealed()).toEqual([id]);
  await world.click(id, GRACE, 'cancel');
  await deleteStaleSecrets(world.engine());
  expect(await sealed()).toEqual([]);
});

it('keeps the backup strategies of a cluster whose record cannot be used: it may come back', async () => {
  await world.engine().secretStore.put('CL-0123456789ab', '[]');
  await deleteStaleSecrets(world.engine());
  expect(await sealed()).toEqual(['CL-0123456789ab']);
});

it('keeps what another bot token has sealed, until its request has ended', async () => {
  const id = await world.submitMoveOut('payments');
  const secretStore = { ...world.engine().secretStore, get: async () => undefined };
  await world.engine().secretStore.put('MO-000000', KEY);
  await deleteStaleSecrets({ ...world.engine(), secretStore });
  expect(await sealed()).toEqual(['MO-000000', id]);
  await world.click(id, GRACE, 'cancel');
  await world.tick(id);
  expect(await sealed()).toEqual(['MO-000000']);
});

it('of two clicks at once one counts, and the other is judged by what is true then', async () => {
  const id = await world.submitMoveOut('payments');
  const answers = await Promise.all([world.approve(id), world.click(id, GRACE, 'cancel')]);
  const events = await world.loadEventTypes(id);
  expect(answers.filter((answer) => answer !== undefined && 'done' in answer)).toHaveLength(
    events.length - 1,
  );
  expect(await world.click('MO-ZZZZZZ', GRACE, 'cancel')).toBeUndefined();
});
