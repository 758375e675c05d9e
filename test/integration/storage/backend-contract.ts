/** What holds wherever the data are. */
import { spawn } from 'node:child_process';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { LeaseCallbacks } from '../../../src/storage/lease.ts';
import { openRecordStores } from '../../../src/storage/record-store.ts';
import { openRequestStore, verifyRequests } from '../../../src/storage/request-store.ts';
import { openStorage } from '../../../src/storage/storage.ts';
import {
  appendToRequest,
  buildCanceledEvent,
  buildRequestedEvent,
  TRACKED_CLUSTER,
} from '../../fixtures/requests.ts';
import { watchProcess } from '../../support/bot-process.ts';
import { waitUntil } from '../../support/wait-until.ts';

/** Of a lease that runs out while the test waits, and of one that does not. */
const [SHORT, LONG] = [2, 600];

/** `newPlace` gives a folder or the URL of a database, without data. */
export function describeStorageContract(name: string, newPlace: () => Promise<string>): void {
  describe(name, () => {
    it('keeps files, each replaced as a whole', async () => {
      const { backend: files } = await openAsLeader(await newPlace());
      expect([await files.read('active/a'), await files.list('active')]).toEqual([undefined, []]);
      const bytes = Buffer.from(Array.from({ length: 256 }, (_, at) => at));
      await files.write('active/b', bytes);
      await files.write('active/a', 'ä, 東京, 🚚');
      await files.write('active/a', 'short');
      await files.write('other/c', '');
      expect(await files.list('active')).toEqual(['a', 'b']);
      expect(String(await files.read('active/a'))).toBe('short');
      expect(bytes.equals((await files.read('active/b')) ?? Buffer.alloc(0))).toBe(true);
      expect(await files.read('other/c')).toHaveLength(0);
      await files.remove('active/a');
      await files.remove('active/a');
      expect(await files.list('active')).toEqual(['b']);
    });

    it('makes writes of one path in the order of the calls', async () => {
      const { backend: files } = await openAsLeader(await newPlace());
      await Promise.all(Array.from({ length: 40 }, (_, n) => files.write('n', `${n}`)));
      expect(String(await files.read('n'))).toBe('39');
    });

    it('holds requests, open and archived', async () => {
      const { backend: files } = await openAsLeader(await newPlace());
      const store = await openRequestStore(files);
      await store.open('MO-AAAAAA', buildRequestedEvent());
      await appendToRequest(store, 'MO-AAAAAA', [buildCanceledEvent()]);
      await store.archive('MO-AAAAAA');
      await store.open('MO-BBBBBB', buildRequestedEvent());
      const again = await openRequestStore(files);
      expect((await again.listEnded(9)).map(({ request }) => request.id)).toEqual(['MO-AAAAAA']);
      expect((await again.listActive()).map(({ request }) => request.id)).toEqual(['MO-BBBBBB']);
      expect(await verifyRequests(files)).toEqual({ requests: 2, faults: [] });
    });

    it('holds what is kept of clusters, and leaves out what is damaged', async () => {
      const { backend: files } = await openAsLeader(await newPlace());
      const { trackedClusters: clusters } = await openRecordStores(files);
      const kept = { ...TRACKED_CLUSTER, strategies: [{ tenant: 'pay', summary: 'weekly' }] };
      await clusters.update(TRACKED_CLUSTER.id, () => TRACKED_CLUSTER);
      await clusters.update(TRACKED_CLUSTER.id, (before) => before && kept);
      await clusters.update('CL-000000000002', () => ({ ...TRACKED_CLUSTER, id: 'CL-000000000002' }));
      await clusters.update('CL-000000000002', () => undefined);
      await files.write('clusters/CL-000000000003.json', 'torn');
      const damages: Error[] = [];
      expect(
        (await openRecordStores(files, (damage) => damages.push(damage))).trackedClusters.list(),
      ).toEqual([kept]);
      expect(damages).toHaveLength(1);
      await openRequestStore(files);
      expect((await verifyRequests(files)).faults).toEqual(damages.map(({ message }) => message));
    });

    it('lets the next process begin when one has stopped, and the first one write no more', async () => {
      const place = await newPlace();
      const first = await openAsLeader(place);
      const second = await openTestStorage(place);
      const news: string[] = [];
      const taking = second.lease.acquire(recordLeaseEvents(news));
      await waitUntil(
        () => news[0],
        () => 'It never waited.',
      );
      expect([first.lease.isHeld(), second.lease.isHeld()]).toEqual([true, false]);
      await expect(second.backend.write('n', '2')).rejects.toThrow('another one works on them');
      await first.close();
      await taking;
      expect(news).toEqual(['Another process works on these data.']);
      await expect(first.backend.write('n', '1')).rejects.toThrow();
      await second.backend.write('n', '2');
    });

    it('refuses another bot token while one is at work, and only then', async () => {
      const place = await newPlace();
      const first = await openAsLeader(place, { secret: 'first', seconds: SHORT });
      const second = await openTestStorage(place, { secret: 'second' });
      await expect(second.lease.acquire(recordLeaseEvents([]))).rejects.toThrow('with another bot token');
      await first.close();
      await openAsLeader(place, { secret: 'second' });
    });
  });
}

/** Two processes of their own: one is killed, the other one stopped. */
export function defineLeaseFailoverTest(newPlace: () => Promise<string>): void {
  it('goes on without a process that was killed or stopped; one that wakes up writes nothing, and ends', async () => {
    const place = await newPlace();
    const killed = await spawnLeaseHolder(place);
    killed.kill('SIGKILL');
    const stopped = await spawnLeaseHolder(place);
    stopped.kill('SIGSTOP');
    const { backend: files } = await openAsLeader(place, { seconds: SHORT });
    await files.write('count', 'ours');
    stopped.kill('SIGCONT');
    expect(await stopped.exited).toMatchObject({ code: 1 });
    expect(stopped.stdout()).toMatch(/lost\n$/);
    expect(String(await files.read('count'))).toBe('ours');
  });
}

async function openTestStorage(place: string, access: Parameters<typeof openStorage>[1] = {}) {
  const data = await openStorage(place, { seconds: LONG, ...access });
  onTestFinished(data.close);
  return data;
}

async function openAsLeader(place: string, access: Parameters<typeof openStorage>[1] = {}) {
  const data = await openTestStorage(place, access);
  await data.lease.acquire(recordLeaseEvents([]));
  return data;
}

function recordLeaseEvents(news: string[]): LeaseCallbacks {
  return { onWaiting: (why) => news.push(why), onLost: () => news.push('lost') };
}

/** A process of its own that has the lease and writes all the time. */
async function spawnLeaseHolder(place: string) {
  const args = ['--import', 'tsx', 'test/fixtures/lease-holder.ts', place, String(SHORT)];
  // In a session of its own: a shell that ends takes what is stopped along.
  const started = watchProcess(spawn(process.execPath, args, { detached: true }));
  onTestFinished(() => started.kill('SIGKILL'));
  await started.waitForOutput(/held/, { timeoutMs: 60_000 });
  return started;
}
