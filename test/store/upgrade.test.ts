/** Upgrades from the data that 1.0.0 wrote, in the middle of a migration. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { act } from '../../src/run/carry-out-click.ts';
import { parseCardValue } from '../../src/slack/card/button-labels.ts';
import type { Files } from '../../src/store/files.ts';
import { openRecords } from '../../src/store/records.ts';
import { openRequests, verifyRequests } from '../../src/store/requests.ts';
import { signAll, signedFiles } from '../../src/store/signed-files.ts';
import { signsOfLife } from '../../src/store/signs-of-life.ts';
import { refused } from '../support/faults.ts';
import { memoryFiles } from '../support/memory-files.ts';
import { ADA, createRunWorld, stand } from '../support/run-world.ts';
import { copyReleasedData } from './released-data.ts';

const KEY = 'a'.repeat(32);
/** Its primary is in the target, which then rejected the takeover of its standby. */
const STALLED = 'MO-ELGM0B';
const STALLED_PATH = `active/${STALLED}.json`;
const RETRY_BUTTON_VALUE = 'retry|MO-ELGM0B|h21';

const createV1Data = () => copyReleasedData('1.0.0', memoryFiles());
const readText = async (files: Files, path: string) => String(await files.read(path));
const readJson = async (files: Files, path: string) => JSON.parse(await readText(files, path));

/** Brings the simulated OCPs to the state in which the fixture was written, then swaps in its data. */
async function startFromV1Data(key: string | undefined) {
  const backend = memoryFiles();
  const files = signedFiles(backend, key);
  const harness = await createRunWorld({ files });
  onTestFinished(harness.close);
  harness.before('sh.takeOver', () => harness.faults.next('sh.takeOver', refused));
  await harness.run(await harness.askInto(['orders:1003', 'orders:1002']));

  for (const folder of ['active', 'clusters', 'ocps', 'sealed'])
    for (const name of await backend.names(folder)) await backend.remove(`${folder}/${name}`);
  await copyReleasedData('1.0.0', backend);
  if (key !== undefined) await signAll(backend, key);
  await harness.restart();
  return { harness, files };
}

it.each([
  ['unsigned', undefined],
  ['signed', KEY],
])('finishes a migration that 1.0.0 started, from %s data', async (_, key) => {
  const { harness, files } = await startFromV1Data(key);
  expect(await readJson(files, STALLED_PATH)).not.toHaveProperty('format');
  expect(stand(await harness.read(STALLED))).toBe('rejected');
  const operationsBefore = harness.taken().length;
  const { action, versionToken = '' } = parseCardValue(RETRY_BUTTON_VALUE) ?? {};
  expect(action).toBe('retry');

  expect(await act(harness.world(), STALLED, ADA, { kind: 'retry', versionToken })).toHaveProperty('done');

  expect(await readJson(files, STALLED_PATH)).toMatchObject({ format: 2 });
  expect(stand(await harness.run(STALLED))).toBe('migrated');
  expect(harness.taken().slice(operationsBefore)).toEqual(['sh.takeOver']);
  expect(await harness.listed(harness.sh, 'orders:1003')).toBe('RUNNING');
  expect(await readJson(files, 'clusters/CL-e8c36935d439.json')).toMatchObject({ format: 2, source: 'hz' });
  // Records that did not change stay in format 1, next to the new ones.
  expect(await readJson(files, 'active/MO-TYBKHQ.json')).not.toHaveProperty('format');
  expect(await verifyRequests(files)).toEqual({ requests: 6, faults: [] });
});

describe('the format of a record', () => {
  it('is covered by the signature', async () => {
    const backend = await createV1Data();
    await signAll(backend, KEY);
    const files = signedFiles(backend, KEY);
    await (await openRequests(files)).saveCursor(STALLED, { postedSeq: 1 });

    await backend.write(STALLED_PATH, (await readText(backend, STALLED_PATH)).replace('"format":2,', ''));

    expect((await verifyRequests(files)).faults).toEqual([expect.stringMatching(/ELGM0B.*MOVEOUT_KEY_FILE/)]);
  });

  it('makes the record unreadable if it is unknown', async () => {
    const files = await createV1Data();
    await (await openRequests(files)).saveCursor(STALLED, { postedSeq: 1 });

    await files.write(STALLED_PATH, JSON.stringify({ ...(await readJson(files, STALLED_PATH)), format: 3 }));

    expect((await verifyRequests(files)).faults).toEqual([expect.stringMatching(/ELGM0B.*format/s)]);
  });

  it('is stored in OCP records, but not in the heartbeat', async () => {
    const files = await createV1Data();
    const at = '2026-11-03T10:00:00.000Z';

    await (await openRecords(files)).ocpRecords.change('OCP-sh', (record) => record && { ...record });
    await signsOfLife(files).give(at);

    expect(await readJson(files, 'ocps/OCP-sh.json')).toEqual({
      format: 2,
      id: 'OCP-sh',
      clockCheckFailedFor: 'loans:1003',
      rejectedCredentials: { 17: 'OCP sh refused it.' },
    });
    expect(await readJson(files, 'alive.json')).toEqual({ id: 'alive', at });
  });
});

describe('the version file', () => {
  async function createSpiedData(version: string | undefined) {
    const backend = await createV1Data();
    await (version === undefined ? backend.remove('version') : backend.write('version', version));
    const written: string[] = [];
    const write: Files['write'] = (path, content) => {
      written.push(path);
      return backend.write(path, content);
    };
    return { files: { ...backend, write }, written };
  }

  it.each([
    [undefined, ['version', STALLED_PATH]],
    ['1', ['version', STALLED_PATH]],
    ['2', [STALLED_PATH]],
  ])('is 2 before the leader writes a record, starting from %s', async (version, expected) => {
    const { files, written } = await createSpiedData(version);

    await (await openRequests(files)).saveCursor(STALLED, { postedSeq: 1 });

    expect(written).toEqual(expected);
    expect(await readText(files, 'version')).toBe('2');
  });

  it.each(['1', '2'])(
    'is accepted as %s, and not written, by the check of verify and doctor',
    async (version) => {
      const { files, written } = await createSpiedData(version);

      expect(await verifyRequests(files)).toEqual({ requests: 6, faults: [] });
      expect(written).toEqual([]);
    },
  );

  it('is not written when the data is signed', async () => {
    const { files, written } = await createSpiedData('1');

    await signAll(files, KEY);

    expect(written).not.toContain('version');
  });

  it('stops the leader and the check if it is newer', async () => {
    const { files, written } = await createSpiedData('3');

    await expect(openRequests(files)).rejects.toThrow('A newer Moveout');
    await expect(verifyRequests(files)).rejects.toThrow('A newer Moveout');
    expect(written).toEqual([]);
  });
});
