/** Upgrades from the data that 1.0.0 wrote, in the middle of a migration. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { handleAction } from '../../../src/engine/request/action-handler.ts';
import type { StorageBackend } from '../../../src/ports/storage.ts';
import { parseButtonValue } from '../../../src/slack/wire-ids.ts';
import { signAllRecords, withSignatures } from '../../../src/storage/backends/signing.ts';
import { createHeartbeatStore } from '../../../src/storage/heartbeat-store.ts';
import { openRecordStores } from '../../../src/storage/record-store.ts';
import { openRequestStore, verifyRequests } from '../../../src/storage/request-store.ts';
import { copyReleasedData } from '../../fixtures/released-data.ts';
import { ADA, createEngineHarness, summarizeState } from '../../support/engine-harness.ts';
import { REJECTED } from '../../support/fault-injector.ts';
import { createMemoryBackend } from '../../support/memory-backend.ts';

const KEY = 'a'.repeat(32);
/** Its primary is in the target, which then rejected the takeover of its standby. */
const STALLED = 'MO-ELGM0B';
const STALLED_PATH = `active/${STALLED}.json`;
const RETRY_BUTTON_VALUE = 'retry|MO-ELGM0B|h21';

const createV1Data = () => copyReleasedData('1.0.0', createMemoryBackend());
const readText = async (backend: StorageBackend, path: string) => String(await backend.read(path));
const readJson = async (backend: StorageBackend, path: string) => JSON.parse(await readText(backend, path));

/** Brings the simulated OCPs to the state in which the fixture was written, then swaps in its data. */
async function startFromV1Data(key: string | undefined) {
  const rawBackend = createMemoryBackend();
  const backend = withSignatures(rawBackend, key);
  const harness = await createEngineHarness({ backend });
  onTestFinished(harness.close);
  harness.beforeNextCall('sh.takeOver', () => harness.faults.inject('sh.takeOver', REJECTED));
  await harness.run(await harness.submitApprovedMigration(['orders:1003', 'orders:1002']));

  for (const folder of ['active', 'clusters', 'ocps', 'sealed'])
    for (const name of await rawBackend.list(folder)) await rawBackend.remove(`${folder}/${name}`);
  await copyReleasedData('1.0.0', rawBackend);
  if (key !== undefined) await signAllRecords(rawBackend, key);
  await harness.restart();
  return { harness, backend };
}

it.each([
  ['unsigned', undefined],
  ['signed', KEY],
])('finishes a migration that 1.0.0 started, from %s data', async (_, key) => {
  const { harness, backend } = await startFromV1Data(key);
  expect(await readJson(backend, STALLED_PATH)).not.toHaveProperty('format');
  expect(summarizeState(await harness.loadRequest(STALLED))).toBe('rejected');
  const operationsBefore = harness.listAcceptedOperations().length;
  const { action, versionToken = '' } = parseButtonValue(RETRY_BUTTON_VALUE) ?? {};
  expect(action).toBe('retry');

  expect(await handleAction(harness.engine(), STALLED, ADA, { kind: 'retry', versionToken })).toHaveProperty(
    'done',
  );

  expect(await readJson(backend, STALLED_PATH)).toMatchObject({ format: 2 });
  expect(summarizeState(await harness.run(STALLED))).toBe('migrated');
  expect(harness.listAcceptedOperations().slice(operationsBefore)).toEqual(['sh.takeOver']);
  expect(await harness.fetchClusterStatus(harness.sh, 'orders:1003')).toBe('RUNNING');
  expect(await readJson(backend, 'clusters/CL-e8c36935d439.json')).toMatchObject({ format: 2, source: 'hz' });
  // Records that did not change stay in format 1, next to the new ones.
  expect(await readJson(backend, 'active/MO-TYBKHQ.json')).not.toHaveProperty('format');
  expect(await verifyRequests(backend)).toEqual({ requests: 6, problems: [] });
});

it('has a credential import only for a request that ends after the upgrade', async () => {
  const { harness } = await startFromV1Data(undefined);
  const { requestStore } = harness.engine();
  const ended = await requestStore.listEnded(10);
  expect(ended.flatMap(({ request }) => request.migrations.map(({ outcome }) => outcome))).toContain(
    'migrated',
  );
  // Saving a cursor rewrites the record in the current format.
  for (const { request } of ended) await requestStore.saveCursor(request.id, { postedSeq: request.seq });
  expect(await requestStore.listOpenImports()).toEqual([]);

  await handleAction(harness.engine(), STALLED, ADA, { kind: 'retry', versionToken: 'h21' });
  await harness.run(STALLED);
  expect(await requestStore.listOpenImports()).toMatchObject([{ requestId: STALLED, ocp: 'sh' }]);
});

describe('the format of a record', () => {
  it('is covered by the signature', async () => {
    const rawBackend = await createV1Data();
    await signAllRecords(rawBackend, KEY);
    const backend = withSignatures(rawBackend, KEY);
    await (await openRequestStore(backend)).saveCursor(STALLED, { postedSeq: 1 });

    await rawBackend.write(
      STALLED_PATH,
      (await readText(rawBackend, STALLED_PATH)).replace('"format":2,', ''),
    );

    expect((await verifyRequests(backend)).problems).toEqual([
      expect.stringMatching(/ELGM0B.*MOVEOUT_KEY_FILE/),
    ]);
  });

  it('makes the record unreadable if it is unknown', async () => {
    const backend = await createV1Data();
    await (await openRequestStore(backend)).saveCursor(STALLED, { postedSeq: 1 });

    await backend.write(
      STALLED_PATH,
      JSON.stringify({ ...(await readJson(backend, STALLED_PATH)), format: 3 }),
    );

    expect((await verifyRequests(backend)).problems).toEqual([expect.stringMatching(/ELGM0B.*format/s)]);
  });

  it('is stored in OCP records, but not in the heartbeat', async () => {
    const backend = await createV1Data();
    const at = '2026-11-03T10:00:00.000Z';

    await (await openRecordStores(backend)).ocpRecords.update('OCP-sh', (record) => record && { ...record });
    await createHeartbeatStore(backend).write(at);

    expect(await readJson(backend, 'ocps/OCP-sh.json')).toEqual({
      format: 2,
      id: 'OCP-sh',
      clockCheckFailedFor: 'loans:1003',
      rejectedCredentials: { 17: { cause: { code: 'legacy', detail: 'OCP sh refused it.' } } },
    });
    expect(await readJson(backend, 'alive.json')).toEqual({ id: 'alive', at });
  });
});

describe('the version file', () => {
  async function createSpiedData(version: string | undefined) {
    const rawBackend = await createV1Data();
    await (version === undefined ? rawBackend.remove('version') : rawBackend.write('version', version));
    const writtenPaths: string[] = [];
    const write: StorageBackend['write'] = (path, content) => {
      writtenPaths.push(path);
      return rawBackend.write(path, content);
    };
    return { backend: { ...rawBackend, write }, writtenPaths };
  }

  it.each([
    [undefined, ['version', STALLED_PATH]],
    ['1', ['version', STALLED_PATH]],
    ['2', [STALLED_PATH]],
  ])('is 2 before the leader writes a record, starting from %s', async (version, expected) => {
    const { backend, writtenPaths } = await createSpiedData(version);

    await (await openRequestStore(backend)).saveCursor(STALLED, { postedSeq: 1 });

    expect(writtenPaths).toEqual(expected);
    expect(await readText(backend, 'version')).toBe('2');
  });

  it.each(['1', '2'])('is accepted as %s, and not written, by verifyRequests', async (version) => {
    const { backend, writtenPaths } = await createSpiedData(version);

    expect(await verifyRequests(backend)).toEqual({ requests: 6, problems: [] });
    expect(writtenPaths).toEqual([]);
  });

  it('is not written when the data is signed', async () => {
    const { backend, writtenPaths } = await createSpiedData('1');

    await signAllRecords(backend, KEY);

    expect(writtenPaths).not.toContain('version');
  });

  it('stops both the leader and verifyRequests if it is newer', async () => {
    const { backend, writtenPaths } = await createSpiedData('3');

    await expect(openRequestStore(backend)).rejects.toThrow('a newer version');
    await expect(verifyRequests(backend)).rejects.toThrow('a newer version');
    expect(writtenPaths).toEqual([]);
  });
});
