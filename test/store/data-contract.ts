/** What holds wherever the data are. */
import { spawn } from 'node:child_process';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { LeaseNews } from '../../src/store/one-process-works.ts';
import { openData } from '../../src/store/open-data.ts';
import { openRecords } from '../../src/store/records.ts';
import { openRequests, verifyRequests } from '../../src/store/requests.ts';
import { watched } from '../support/bot-process.ts';
import { appendTo, cancelled, KEPT, requested } from '../support/example-request.ts';
import { waitUntil } from '../support/wait-until.ts';

/** Of a lease that runs out while the test waits, and of one that does not. */
const [SHORT, LONG] = [2, 600];

/** `newPlace` gives a folder or the URL of a database, without data. */
export function testData(name: string, newPlace: () => Promise<string>): void {
  describe(name, () => {
    it('keeps files, each replaced as a whole', async () => {
      const { files } = await taken(await newPlace());
      expect([await files.read('active/a'), await files.names('active')]).toEqual([undefined, []]);
      const bytes = Buffer.from(Array.from({ length: 256 }, (_, at) => at));
      await files.write('active/b', bytes);
      await files.write('active/a', 'ä, 東京, 🚚');
      await files.write('active/a', 'short');
      await files.write('other/c', '');
      expect(await files.names('active')).toEqual(['a', 'b']);
      expect(String(await files.read('active/a'))).toBe('short');
      expect(bytes.equals((await files.read('active/b')) ?? Buffer.alloc(0))).toBe(true);
      expect(await files.read('other/c')).toHaveLength(0);
      await files.remove('active/a');
      await files.remove('active/a');
      expect(await files.names('active')).toEqual(['b']);
    });

    it('makes writes of one path in the order of the calls', async () => {
      const { files } = await taken(await newPlace());
      await Promise.all(Array.from({ length: 40 }, (_, n) => files.write('n', `${n}`)));
      expect(String(await files.read('n'))).toBe('39');
    });

    it('holds requests, open and archived', async () => {
      const { files } = await taken(await newPlace());
      const store = await openRequests(files);
      await store.open('MO-AAAAAA', requested());
      await appendTo(store, 'MO-AAAAAA', [cancelled()]);
      await store.archive('MO-AAAAAA');
      await store.open('MO-BBBBBB', requested());
      const again = await openRequests(files);
      expect((await again.ended(9)).map(({ request }) => request.id)).toEqual(['MO-AAAAAA']);
      expect((await again.active()).map(({ request }) => request.id)).toEqual(['MO-BBBBBB']);
      expect(await verifyRequests(files)).toEqual({ requests: 2, faults: [] });
    });

    it('holds what is kept of clusters, and leaves out what is damaged', async () => {
      const { files } = await taken(await newPlace());
      const { clusters } = await openRecords(files);
      const kept = { ...KEPT, strategies: [{ tenant: 'pay', summary: 'weekly' }] };
      await clusters.change(KEPT.id, () => KEPT);
      await clusters.change(KEPT.id, (before) => before && kept);
      await clusters.change('CL-000000000002', () => ({ ...KEPT, id: 'CL-000000000002' }));
      await clusters.change('CL-000000000002', () => undefined);
      await files.write('clusters/CL-000000000003.json', 'torn');
      const damages: Error[] = [];
      expect((await openRecords(files, (damage) => damages.push(damage))).clusters.all()).toEqual([kept]);
      expect(damages).toHaveLength(1);
      await openRequests(files);
      expect((await verifyRequests(files)).faults).toEqual(damages.map(({ message }) => message));
    });

    it('lets the next process begin when one has stopped, and the first one write no more', async () => {
      const place = await newPlace();
      const first = await taken(place);
      const second = await opened(place);
      const news: string[] = [];
      const taking = second.lease.acquire(tellTo(news));
      await waitUntil(
        () => news[0],
        () => 'It never waited.',
      );
      expect([first.lease.isOurs(), second.lease.isOurs()]).toEqual([true, false]);
      await expect(second.files.write('n', '2')).rejects.toThrow('another one works on them');
      await first.close();
      await taking;
      expect(news).toEqual(['Another process works on these data.']);
      await expect(first.files.write('n', '1')).rejects.toThrow();
      await second.files.write('n', '2');
    });

    it('refuses another bot token while one is at work, and only then', async () => {
      const place = await newPlace();
      const first = await taken(place, { secret: 'first', seconds: SHORT });
      const second = await opened(place, { secret: 'second' });
      await expect(second.lease.acquire(tellTo([]))).rejects.toThrow('with another bot token');
      await first.close();
      await taken(place, { secret: 'second' });
    });
  });
}

/** Two processes of their own: one is killed, the other one stopped. */
export function testKilledProcesses(newPlace: () => Promise<string>): void {
  it('goes on without a process that was killed or stopped; one that wakes up writes nothing, and ends', async () => {
    const place = await newPlace();
    const killed = await start(place);
    killed.kill('SIGKILL');
    const stopped = await start(place);
    stopped.kill('SIGSTOP');
    const { files } = await taken(place, { seconds: SHORT });
    await files.write('count', 'ours');
    stopped.kill('SIGCONT');
    expect(await stopped.exited).toMatchObject({ code: 1 });
    expect(stopped.stdout()).toMatch(/lost\n$/);
    expect(String(await files.read('count'))).toBe('ours');
  });
}

async function opened(place: string, access: Parameters<typeof openData>[1] = {}) {
  const data = await openData(place, { seconds: LONG, ...access });
  onTestFinished(data.close);
  return data;
}

async function taken(place: string, access: Parameters<typeof openData>[1] = {}) {
  const data = await opened(place, access);
  await data.lease.acquire(tellTo([]));
  return data;
}

function tellTo(news: string[]): LeaseNews {
  return { waits: (why) => news.push(why), lost: () => news.push('lost') };
}

/** A process of its own that has the lease and writes all the time. */
async function start(place: string) {
  const args = ['--import', 'tsx', 'test/store/hold-fixture.ts', place, String(SHORT)];
  // In a session of its own: a shell that ends takes what is stopped along.
  const started = watched(spawn(process.execPath, args, { detached: true }));
  onTestFinished(() => started.kill('SIGKILL'));
  await started.says(/held/, { timeoutMs: 60_000 });
  return started;
}
