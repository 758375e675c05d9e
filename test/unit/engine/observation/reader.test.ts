/** How the reader shares, limits and fails the reads of the OCPs `hz` and `sh`. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createReader, type OcpReader } from '../../../../src/engine/observation/reader.ts';
import { tryRead, UnknownFactError } from '../../../../src/engine/observation/unknown-fact.ts';
import { getOcpByName } from '../../../../src/engine/ocp-lookup.ts';
import { createTimeoutError, OcpError, UnexpectedResponseError } from '../../../../src/ports/ocp-client.ts';
import { DISK_FULL_ERROR, failWith, OCP_TIMEOUT_ERROR } from '../../../support/app/idle-engine.ts';
import { buildTask } from '../../../support/domain/clusters.ts';
import { atMinute } from '../../../support/domain/requests.ts';

const READS_BY_ID = [
  'fetchCluster',
  'fetchBackups',
  'listTasks',
  'fetchTask',
  'fetchSubtaskFailure',
] as const;
const ALL_READS = [
  ...READS_BY_ID,
  'listClusters',
  'listHosts',
  'listProxies',
  'fetchBackupSupport',
  'hasMoveOutOptions',
] as const;

/** Creates a client whose reads each respond with a text such as `hz listHosts`. */
function createEchoingOcp(name: string) {
  const client = getOcpByName({ ocps: [] }, name);
  for (const method of ALL_READS) client[method] = vi.fn().mockResolvedValue(`${name} ${method}`);
  return client;
}

function setUpReader() {
  const hz = createEchoingOcp('hz');
  const sh = createEchoingOcp('sh');
  const engine = {
    ocps: [hz, sh],
    clock: { now: () => atMinute(20) },
    monotonicClock: { now: () => atMinute(1) },
  };
  const onFailure = vi.fn();
  return { engine, hz, sh, onFailure, reader: createReader(engine, onFailure) };
}

/** Makes any read. One that takes no ID, or no subtask ID, ignores it. */
function makeRead(ocp: OcpReader, method: (typeof ALL_READS)[number], id = 1): Promise<unknown> {
  return Reflect.apply(ocp[method], ocp, [id, 100]);
}

describe('a reader', () => {
  it('keeps the time of its creation on the monotonic clock', () => {
    const { reader, engine } = setUpReader();

    engine.monotonicClock.now = () => atMinute(2);

    expect(reader.startedAt).toBe(atMinute(1).getTime());
  });

  it.each(ALL_READS)('calls %s once for simultaneous and later callers', async (method) => {
    const { reader, hz } = setUpReader();
    const read = () => makeRead(reader.from('hz'), method);

    await Promise.all([read(), read()]);

    expect(await read()).toBe(`hz ${method}`);
    expect(hz[method]).toHaveBeenCalledOnce();
  });

  it('keeps the responses of different reads and OCPs apart', async () => {
    const { reader } = setUpReader();

    for (const method of ALL_READS) {
      expect(await makeRead(reader.from('hz'), method)).toBe(`hz ${method}`);
      expect(await makeRead(reader.from('sh'), method)).toBe(`sh ${method}`);
    }
  });

  it.each(READS_BY_ID)('calls %s once for each ID', async (method) => {
    const { reader, hz } = setUpReader();

    for (const id of [1, 2, 1]) await makeRead(reader.from('hz'), method, id);

    expect(vi.mocked(hz[method]).mock.calls.map(([id]) => id)).toEqual([1, 2]);
  });

  it('reads the log of each subtask, and passes on the passwords to mask', async () => {
    const { reader, hz } = setUpReader();

    await reader.from('hz').fetchSubtaskFailure(8, 1, ['secret']);
    await reader.from('hz').fetchSubtaskFailure(8, 2, ['secret']);

    expect(vi.mocked(hz).fetchSubtaskFailure.mock.calls).toEqual([
      [8, 1, ['secret']],
      [8, 2, ['secret']],
    ]);
  });

  it('lets the client share lists between its own reads, but not with a newer reader', async () => {
    const { reader, engine, hz } = setUpReader();

    await reader.from('hz').listHosts();
    await reader.from('hz').fetchCluster(1);
    await createReader(engine).from('hz').listHosts();

    const scopes = vi.mocked(hz).listHosts.mock.calls.flat();
    expect(scopes).toEqual([{}, {}]);
    expect(vi.mocked(hz).fetchCluster.mock.lastCall?.[1]).toBe(scopes[0]);
    expect(scopes[1]).not.toBe(scopes[0]);
  });
});

describe('a read that fails', () => {
  it.each(ALL_READS)(
    'leaves the result of %s unknown, and is made and reported only once',
    async (method) => {
      const { reader, hz, onFailure } = setUpReader();
      vi.mocked(hz[method]).mockRejectedValueOnce(OCP_TIMEOUT_ERROR);
      const failed = { kind: 'failed', failure: OCP_TIMEOUT_ERROR.failure };

      expect(await tryRead(makeRead(reader.from('hz'), method))).toEqual(failed);
      expect(await tryRead(makeRead(reader.from('hz'), method))).toEqual(failed);

      expect(hz[method]).toHaveBeenCalledOnce();
      expect(onFailure).toHaveBeenCalledExactlyOnceWith(OCP_TIMEOUT_ERROR);
    },
  );

  it.each([
    { cause: 'a storage error', error: DISK_FULL_ERROR },
    { cause: 'a bug', error: new TypeError('An example bug') },
  ])('passes on $cause, which says nothing about the OCP', async ({ error }) => {
    const { reader, hz, onFailure } = setUpReader();

    for (const method of ALL_READS) {
      hz[method] = failWith(error);
      await expect(makeRead(reader.from('hz'), method)).rejects.toBe(error);
    }

    expect(onFailure).not.toHaveBeenCalled();
  });

  it.each([
    { cause: 'a rejection', error: new OcpError({ code: '403' }, { outcome: 'rejected' }) },
    { cause: 'a response that does not parse', error: new UnexpectedResponseError('hz', '/tasks', ['id']) },
  ])('finds no tasks after $cause, but leaves the clusters unknown', async ({ error }) => {
    const { reader, hz } = setUpReader();
    for (const method of ALL_READS) hz[method] = failWith(error);

    expect(await reader.from('hz').listTasks(1)).toEqual([]);
    expect(await reader.from('hz').fetchTask(8)).toBeUndefined();
    await expect(reader.from('hz').listClusters()).rejects.toThrow(UnknownFactError);
  });

  it('goes on without one task, but not without the task list, after a temporary error with a reason', async () => {
    const { reader, hz } = setUpReader();
    const error = new OcpError({ code: '500', detail: 'The database is busy.' }, { outcome: 'unknown' });
    for (const method of ALL_READS) hz[method] = failWith(error);

    expect(await reader.from('hz').fetchTask(8)).toBeUndefined();
    await expect(reader.from('hz').listTasks(1)).rejects.toThrow(UnknownFactError);
  });
});

describe('reads that take ten seconds', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  async function fetchSlowly(id: number) {
    await new Promise((resolve) => setTimeout(resolve, 10_000));
    return buildTask(id, 'running');
  }

  it.each<{ title: string; timeoutMs?: number; result: object }>([
    {
      title: 'fail with a shorter timeout',
      timeoutMs: 9_999,
      result: { kind: 'failed', failure: createTimeoutError('hz').failure },
    },
    { title: 'succeed with a longer timeout', timeoutMs: 10_001, result: { kind: 'known' } },
    { title: 'succeed without a timeout', result: { kind: 'known' } },
  ])('$title', async ({ timeoutMs, result }) => {
    const { reader, hz } = setUpReader();
    hz.fetchTask = fetchSlowly;

    const read = tryRead(reader.from('hz', timeoutMs).fetchTask(8));
    await vi.advanceTimersByTimeAsync(10_000);

    expect(await read).toMatchObject(result);
  });

  it('run eight at a time across all OCPs, and the timeout of a ninth begins only with its turn', async () => {
    const { reader, hz, sh } = setUpReader();
    const fetchTask = vi.fn(fetchSlowly);
    hz.fetchTask = fetchTask;
    sh.fetchTask = fetchTask;

    for (let id = 1; id <= 8; id += 1) void reader.from('hz').fetchTask(id);
    const ninth = reader.from('sh', 15_000).fetchTask(9);
    await vi.advanceTimersByTimeAsync(9_999);
    expect(fetchTask).toHaveBeenCalledTimes(8);

    await vi.advanceTimersByTimeAsync(10_001);
    expect(await ninth).toMatchObject({ id: 9 });
  });
});
