/** The built program with a real MariaDB replica. Its replication is stopped, so that no test depends on a lag. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { MessageSnapshot } from '../../../src/simulators/slack/shared/protocol.ts';
import { restoreSnapshot } from '../../../src/storage/backup/restore.ts';
import { takeSnapshot } from '../../../src/storage/backup/snapshot.ts';
import { createRecordStore } from '../../../src/storage/record-store.ts';
import { openRequestStore, REQUEST_FORMAT } from '../../../src/storage/request-store.ts';
import { buildRequestedEvent } from '../../support/domain/requests.ts';
import { getRequestId } from '../../support/slack/card-driver.ts';
import { openAsLeader, openTestStorage } from '../../support/storage/backend-contract.ts';
import { MARIADB } from '../../support/storage/database-server.ts';
import { startReplicatedDatabase } from '../../support/storage/replicated-database.ts';
import { skipMissingProgram } from '../../support/system/missing-program.ts';
import { startInstallation } from './installation.ts';

const OPERATION_EVENTS = [
  'operation-intended',
  'operation-accepted',
  'operation-succeeded',
  'operation-confirmed',
];
/** What an undisturbed migration stores. Its operations are the move-out and the takeover. */
const MIGRATION_EVENTS = [
  'requested',
  'approved',
  'started',
  'credentials-delivered',
  ...OPERATION_EVENTS,
  'hosts-deleted',
  ...OPERATION_EVENTS,
  'backups-recreated',
  'ended',
];
/** How many of these are stored depends on when Moveout polls. */
const POLLING_EVENTS = ['strategy-states-changed', 'backups-awaited', 'cluster-checked', 'sightings-changed'];

beforeEach((context) => {
  if (!MARIADB.isInstalled) {
    skipMissingProgram(context, 'MariaDB is not installed. Run .ci/install-databases.');
  }
});

async function startWithReplica() {
  const database = await startReplicatedDatabase();
  const installation = await startInstallation();
  await installation.start({ MOVEOUT_DATABASE_URL: database.url });
  return { ...installation, database };
}

/** Reads an active request without the lease. Resolves to `undefined` if it is not found at that URL. */
async function readEventTypes(url: string, card: MessageSnapshot): Promise<string[] | undefined> {
  const { backend } = await openTestStorage(url);
  const file = await createRecordStore(backend, REQUEST_FORMAT).read(`active/${getRequestId(card)}.json`);
  return file?.events.map(({ type }) => type).filter((type) => !POLLING_EVENTS.includes(type));
}

describe('behind a proxy that sends plain reads to an outdated replica', () => {
  it('a migration finishes with every event', async () => {
    const { database, request, click, expectMigration } = await startWithReplica();
    await database.stopReplication();
    await database.splitReads();

    const card = await request();
    await click(card, 'approve');

    await expectMigration(card);
    expect(await readEventTypes(database.primaryUrl, card)).toEqual(MIGRATION_EVENTS);
    // A process without the lease still reads from the replica.
    expect(await readEventTypes(database.url, card)).toBeUndefined();
  });

  it('a restore removes a later request that only the primary has', async () => {
    const database = await startReplicatedDatabase();
    const { backend } = await openAsLeader(database.url);
    const store = await openRequestStore(backend);
    await store.open('MO-AAAAAA', buildRequestedEvent({ name: 'payments' }));
    const snapshot = await takeSnapshot(backend);
    await database.stopReplication();
    await store.open('MO-BBBBBB', buildRequestedEvent({ name: 'orders' }));
    await database.splitReads();

    await restoreSnapshot(backend, snapshot, async () => undefined);

    const primary = await openTestStorage(database.primaryUrl);
    expect(await primary.backend.list('active')).toEqual(['MO-AAAAAA.json']);
  });
});

describe('after a failover', () => {
  it("a migration finishes with every event, although its move-out's intent was lost", async () => {
    const { database, hz, request, click, expectMigration } = await startWithReplica();
    const card = await request();
    database.stopReplicationBefore('operation-intended');

    // The failover happens while the source handles the move-out.
    let survivingEvents: string[] | undefined;
    const { applyTaskChange } = hz;
    vi.spyOn(hz, 'applyTaskChange').mockImplementationOnce(async (change) => {
      survivingEvents = await readEventTypes(database.replicaUrl, card);
      await database.failOver();
      return applyTaskChange(change);
    });
    await click(card, 'approve');

    await expectMigration(card);
    expect(survivingEvents).toContain('started');
    expect(survivingEvents).not.toContain('operation-intended');
    expect(await readEventTypes(database.replicaUrl, card)).toEqual(MIGRATION_EVENTS);
  });
});
