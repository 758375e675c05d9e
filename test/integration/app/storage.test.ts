/**
 * How Moveout connects to its storage and loads it as the leader. A key is configured in every test.
 *
 * The key then encrypts the secrets and marks the lease. Only without one would the bot token do that.
 */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { connectStorage, createStorage } from '../../../src/app/storage.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import { StorageError } from '../../../src/ports/errors.ts';
import { createFilesystemLeaseStore } from '../../../src/storage/backends/filesystem-lease.ts';
import { appendToRequest, buildCanceledEvent, buildRequestedEvent } from '../../support/domain/requests.ts';
import { CALLBACKS } from '../../support/storage/backend-contract.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

async function connectAsProcess(location: string, botToken = 'xoxb-1') {
  const connection = await connectStorage(location, 'key', botToken);
  onTestFinished(connection.close);
  return connection;
}

/** Acquires the lease and loads the stores. `logLines` gets each warning and error. */
async function load(connection: Awaited<ReturnType<typeof connectAsProcess>>) {
  const logLines: string[] = [];
  const log = createLogger('warn', (line) => logLines.push(line));
  const { stores } = await createStorage(connection, log, vi.fn());
  return { ...stores, logLines };
}

describe('the log', () => {
  it('has one error for a damaged file, however often that is skipped', async () => {
    const connection = await connectAsProcess(await createTempDir());
    const { requestStore, logLines } = await load(connection);
    await connection.backend.write('active/MO-AAAAAA.json', '{');

    await requestStore.listActive();
    await requestStore.listActive();

    expect(logLines).toEqual([expect.stringMatching(/"error".*MO-AAAAAA/)]);
  });

  it('has an error with the request and the steps to follow if a file has lost events', async () => {
    const connection = await connectAsProcess(await createTempDir());
    const { requestStore, logLines } = await load(connection);
    const path = 'active/MO-AAAAAA.json';
    await requestStore.open('MO-AAAAAA', buildRequestedEvent());
    const olderText = String(await connection.backend.read(path));
    await appendToRequest(requestStore, 'MO-AAAAAA', [buildCanceledEvent()]);
    await connection.backend.write(path, olderText);

    await requestStore.saveCursor('MO-AAAAAA', { postedSeq: 2 });

    expect(logLines.map((line) => JSON.parse(line))).toMatchObject([
      { level: 'error', request: 'MO-AAAAAA', reason: expect.stringContaining('After a database failover') },
    ]);
  });

  it('has a warning with the reason while the lease waits for the end of an outage', async () => {
    const connection = await connectAsProcess(await createTempDir());
    const { acquire } = connection.lease;
    connection.lease.acquire = (callbacks) => {
      const isOutage = true;
      callbacks.onWaiting('Down.', isOutage);
      return acquire(callbacks);
    };

    const { logLines } = await load(connection);

    expect(logLines).toEqual([expect.stringMatching(/"warn".*Down/)]);
  });
});

describe('a new bot token, with the same key,', () => {
  it('still decrypts the stored secrets', async () => {
    const directory = await createTempDir();
    const { secretStore } = await load(await connectAsProcess(directory, 'xoxb-old'));
    await secretStore.put('A', 'secret');

    const withNewToken = await connectAsProcess(directory, 'xoxb-new');

    expect(await withNewToken.secretStore.get('A')).toBe('secret');
  });

  it("does not change the lease's mark, by which processes recognize that they share a key", async () => {
    const directory = await createTempDir();
    const { readHolder } = createFilesystemLeaseStore(directory, '');
    const withOldToken = await connectAsProcess(directory, 'xoxb-old');
    await withOldToken.lease.acquire(CALLBACKS);
    const oldHolder = await readHolder();
    await withOldToken.close();

    const withNewToken = await connectAsProcess(directory, 'xoxb-new');
    await withNewToken.lease.acquire(CALLBACKS);

    expect(await readHolder()).toHaveProperty('mark', oldHolder?.mark);
  });
});

describe('a storage error at startup', () => {
  async function loadWithError(location: string) {
    const connection = await connectAsProcess(location);
    connection.lease.acquire = () => Promise.reject(new StorageError('Failed.'));
    return load(connection);
  }

  it('gets advice about disk space for a directory', async () => {
    await expect(loadWithError('/data')).rejects.toThrow('disk space');
  });

  it('stays as it is for a database, whose errors have their own advice', async () => {
    await expect(loadWithError('mysql://db/moveout')).rejects.toHaveProperty('message', 'Failed.');
  });
});
