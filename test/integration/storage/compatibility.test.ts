/** Checks that this version can read and continue from the data of every release. */
import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import moveout from '../../../package.json' with { type: 'json' };
import { listCredentialImports } from '../../../src/domain/follow-up/credential-import.ts';
import { handleImportAction } from '../../../src/engine/follow-up/import-handler.ts';
import { upcastClusterRecord, upcastOcpRecord, upcastRequestRecord } from '../../../src/storage/upcast/v1.ts';
import { copyReleasedData, loadStorageSnapshot, RELEASE_FIXTURES_DIR } from '../../fixtures/released-data.ts';
import { createEngineHarness, GRACE, summarizeState } from '../../support/engine-harness.ts';
import { createMemoryBackend } from '../../support/memory-backend.ts';

const loadReleasedData = (version: string) => copyReleasedData(version, createMemoryBackend());

/** The snapshot of 1.0.0, whose keys and values use the vocabulary of format 1. */
interface V1Snapshot {
  readonly faults: readonly string[];
  readonly alive: string;
  readonly requests: readonly { id: string; stand: string; terms: unknown; cursor: unknown }[];
  readonly clusters: readonly unknown[];
  readonly ocps: readonly unknown[];
}

const V1_STATUSES: Readonly<Record<string, string>> = {
  arrived: 'migrated',
  Continue: 'resume',
  moves: 'running',
  refused: 'rejected',
  stays: 'not-migrated',
};

/** Translates the 1.0.0 snapshot. The conversions that it relies on are pinned in upcast/v1.test.ts. */
function upcastSnapshot({ faults, alive, ...snapshot }: V1Snapshot): object {
  const requests = snapshot.requests.map(({ id, stand: status, terms, cursor }) => {
    const record = upcastRequestRecord({ events: [{ terms }], cursor }) as {
      events: object[];
      cursor: object;
    };
    return { id, state: V1_STATUSES[status] ?? status, ...record.events[0], cursor: record.cursor };
  });
  return {
    ...snapshot,
    errors: faults,
    heartbeat: alive,
    requests,
    clusters: snapshot.clusters.map(upcastClusterRecord),
    ocps: snapshot.ocps.map(upcastOcpRecord),
  };
}

const versions = readdirSync(RELEASE_FIXTURES_DIR).filter((name) => !name.endsWith('.json'));

it('has a fixture for the current version', () => {
  expect(versions).toContain(moveout.version);
});

it('resolves a credential import that 2.0.0 left open, and keeps the resolved ones closed', async () => {
  const harness = await createEngineHarness({ backend: await loadReleasedData('2.0.0') });
  const listImports = async () =>
    (await harness.engine().requestStore.listEnded(99)).flatMap(({ request }) =>
      listCredentialImports(request),
    );
  const open = await listImports();
  expect(open.flatMap(({ clusters }) => clusters.map(({ name }) => name))).toEqual(['loyalty']);
  for (const item of open) await handleImportAction(harness.engine(), GRACE, { ...item, resolution: 'done' });
  expect(await listImports()).toEqual([]);
  await harness.close();
});

describe.each(versions)('data written by %s', (version) => {
  it('is read completely', async () => {
    const snapshot = JSON.parse(await readFile(join(RELEASE_FIXTURES_DIR, `${version}.json`), 'utf8'));
    const expected = version === '1.0.0' ? upcastSnapshot(snapshot) : snapshot;
    expect(await loadStorageSnapshot(await loadReleasedData(version))).toMatchObject(expected);
  });

  it('allows a pending request to be approved and completed', async () => {
    const harness = await createEngineHarness({ backend: await loadReleasedData(version) });
    const [pending] = (await harness.engine().requestStore.listActive()).filter(
      ({ request }) => summarizeState(request) === 'approval',
    );
    const id = pending?.request.id ?? '';
    await harness.approve(id);
    expect(summarizeState(await harness.run(id))).toBe('moved-out');
    await harness.close();
  });
});
