/** A form submission is atomic: it stores exactly one request with its encrypted key, or nothing. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { handleAction } from '../../../src/engine/request/action-handler.ts';
import { submitRequest } from '../../../src/engine/request/submission.ts';
import { deleteStaleSecrets } from '../../../src/engine/secrets/request-secrets.ts';
import { StorageError } from '../../../src/ports/errors.ts';
import { buildClusterSpec, EXAMPLE_SPEC } from '../../fixtures/requests.ts';
import { createEngineHarness, type EngineHarness, GRACE, isAccepted } from '../../support/engine-harness.ts';

const KEY = 'Correct-Horse-7-Battery';
const LOYALTY = { ...EXAMPLE_SPEC, migrations: [[buildClusterSpec({ name: 'loyalty' })]] };

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

const submit = (viewId: string, spec = EXAMPLE_SPEC) =>
  submitRequest(harness.engine(), { viewId, spec, secrets: { key: KEY } });
const listSecretIds = () => harness.engine().secretStore.listIds();

it('creates one request when the same form is submitted repeatedly or concurrently', async () => {
  const results = [...(await Promise.all([submit('V1'), submit('V1')])), await submit('V1')];
  const ids = results.map((result) => 'opened' in result && result.opened.request.id);
  expect(new Set(ids).size).toBe(1);
  expect(await listSecretIds()).toEqual([ids[0]]);
});

it('allows only one open request per cluster', async () => {
  const first = await submit('V1');
  const second = await submit('V2');
  expect('busy' in second && second.busy).toEqual('opened' in first && first.opened.request);
  expect(await submit('V3', LOYALTY)).toHaveProperty('opened');
  expect(await listSecretIds()).toHaveLength(2);
});

it('leaves no secret behind when the request cannot be stored', async () => {
  const error = new StorageError('The disk is full.');
  harness.faults.inject('store.open', { kind: 'throws', error });
  await expect(submit('V1')).rejects.toBe(error);
  expect(await listSecretIds()).toEqual([]);
  expect(await submit('V1')).toHaveProperty('opened');
});

it('throws a StorageError for an action on an unknown request', async () => {
  await expect(
    handleAction(harness.engine(), 'MO-ZZZZZZ', GRACE, { kind: 'cancel', versionToken: '' }),
  ).rejects.toBeInstanceOf(StorageError);
});

it('deletes the secrets that no open request needs', async () => {
  const id = await harness.submitMoveOut('payments');
  await harness.engine().secretStore.put('MO-000000', KEY);
  await deleteStaleSecrets(harness.engine());
  expect(await listSecretIds()).toEqual([id]);
  await harness.click(id, GRACE, 'cancel');
  await deleteStaleSecrets(harness.engine());
  expect(await listSecretIds()).toEqual([]);
});

it('keeps the backup strategies of a cluster whose record is unreadable, since it may be restored', async () => {
  await harness.engine().secretStore.put('CL-0123456789ab', '[]');
  await deleteStaleSecrets(harness.engine());
  expect(await listSecretIds()).toEqual(['CL-0123456789ab']);
});

it('keeps secrets that were encrypted with another bot token until their request ends', async () => {
  const id = await harness.submitMoveOut('payments');
  const secretStore = { ...harness.engine().secretStore, get: async () => undefined };
  await harness.engine().secretStore.put('MO-000000', KEY);
  await deleteStaleSecrets({ ...harness.engine(), secretStore });
  expect(await listSecretIds()).toEqual(['MO-000000', id]);
  await harness.click(id, GRACE, 'cancel');
  await harness.tick(id);
  expect(await listSecretIds()).toEqual(['MO-000000']);
});

it('records exactly one event for each accepted action when two clicks race', async () => {
  const id = await harness.submitMoveOut('payments');
  const results = await Promise.all([harness.approve(id), harness.click(id, GRACE, 'cancel')]);
  const events = await harness.loadEventTypes(id);
  expect(results.filter(isAccepted)).toHaveLength(events.length - 1);
  expect(await harness.click('MO-ZZZZZZ', GRACE, 'cancel')).toBeUndefined();
});
