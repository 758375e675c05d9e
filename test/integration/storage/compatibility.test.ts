/** An upgrade keeps the data: this version reads all that each released version has written, and goes on with it. */
import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { upcastClusterRecord, upcastOcpRecord, upcastRequestRecord } from '../../../src/storage/upcast/v1.ts';
import { copyReleasedData, loadStorageSnapshot, RELEASE_FIXTURES_DIR } from '../../fixtures/released-data.ts';
import { createEngineHarness, summarizeState } from '../../support/engine-harness.ts';
import { createMemoryBackend } from '../../support/memory-backend.ts';

const copyOf = (version: string) => copyReleasedData(version, createMemoryBackend());

/** The part of a release's snapshot that is written in the vocabulary of its format. */
interface Snapshot {
  readonly requests: readonly { id: string; stand: string; terms: unknown; cursor: unknown }[];
  readonly clusters: readonly unknown[];
  readonly ocps: readonly unknown[];
}

const V1_STATUSES: Readonly<Record<string, string>> = {
  arrived: 'migrated',
  refused: 'rejected',
  stays: 'not-migrated',
};

/** Translates the 1.0.0 snapshot. The conversions that it relies on are pinned in upcast.test.ts. */
function upcastSnapshot(snapshot: Snapshot): object {
  const requests = snapshot.requests.map(({ id, stand: status, terms, cursor }) => {
    const record = upcastRequestRecord({ events: [{ terms }], cursor }) as {
      events: object[];
      cursor: object;
    };
    return { id, stand: V1_STATUSES[status] ?? status, ...record.events[0], cursor: record.cursor };
  });
  return {
    ...snapshot,
    requests,
    clusters: snapshot.clusters.map(upcastClusterRecord),
    ocps: snapshot.ocps.map(upcastOcpRecord),
  };
}

const versions = readdirSync(RELEASE_FIXTURES_DIR).filter((name) => !name.endsWith('.json'));

describe.each(versions)('data of %s', (version) => {
  it('are all there', async () => {
    const snapshot: Snapshot = JSON.parse(
      await readFile(join(RELEASE_FIXTURES_DIR, `${version}.json`), 'utf8'),
    );
    const expected = version === '1.0.0' ? upcastSnapshot(snapshot) : snapshot;
    expect(await loadStorageSnapshot(await copyOf(version))).toMatchObject(expected);
  });

  it('a request that waited for its approval moves its cluster', async () => {
    const world = await createEngineHarness({ files: await copyOf(version) });
    const [open] = (await world.engine().requestStore.listActive()).filter(
      ({ request }) => summarizeState(request) === 'approval',
    );
    const id = open?.request.id ?? '';
    await world.approve(id);
    expect(summarizeState(await world.run(id))).toBe('moved-out');
    await world.close();
  });
});
