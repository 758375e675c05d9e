/** The storage fails to read an intact request. */

import { describe, expect, it } from 'vitest';
import { StorageError } from '../../src/ports/errors.ts';
import { waitAndExpect } from '../support/stories/story.ts';
import { type Conditions, runTrial, type Trial } from '../support/stories/trial.ts';
import { MINUTE } from '../support/system/virtual-time.ts';
import { addProxy, confirmProxy, LOGISTICS, PROXY_NAME, TWO_CLUSTERS } from './proxy-steps.ts';

const SINGLE_OCP: Conditions = { requests: [{ migrations: TWO_CLUSTERS.clusters }], hasSingleOcp: true };

/** Makes the next `count` reads of a request's file fail. Returns the function that ends this early. */
function failReads({ world }: Trial, id: string, count = Number.POSITIVE_INFINITY): () => void {
  const { backend } = world.storage;
  const { read } = backend;
  let failures = 0;
  backend.read = async (path) => {
    if (path.endsWith(`${id}.json`) && failures++ < count) throw new StorageError(`${path}: i/o error.`);
    return read(path);
  };
  return () => void Object.assign(backend, { read });
}

describe("a request that has left an OBProxy on another cluster's host", () => {
  it.each([
    { folder: 'active', closedKinds: [] },
    { folder: 'archive', closedKinds: ['unmanaged', 'credential-import'] },
  ] as const)('holds up that move-out while its file in $folder cannot be read', ({ folder, closedKinds }) =>
    runTrial(SINGLE_OCP, async (trial) => {
      await addProxy(trial, { serves: ['coupons'], onHostOf: LOGISTICS });
      const scheduled = await trial.request({ migrations: ['logistics'], startsInMinutes: 10 });
      const protector = await trial.request({ migrations: ['coupons'] });
      await waitAndExpect(trial, ['moved-out']);
      await trial.hz.moveProxiesOut([PROXY_NAME]);
      await confirmProxy(trial);
      for (const kind of closedKinds) await trial.closeFollowUps(kind);
      await trial.waitMinutes(2);
      expect(trial.isArchived()).toBe(folder === 'archive');

      const repair = failReads(trial, protector);
      await trial.waitMinutes(15);
      expect(trial.countWrites('moveOut')).toBe(1);
      expect(trial.getStatus(scheduled).problems).toMatchObject([{ code: 'storage-failed' }]);
      expect(trial.listMentions('alert')).toMatchObject([{ requestId: scheduled }]);
      expect(trial.listLogged('migration delayed')).toMatchObject([{ cause: 'storage-failed' }]);

      repair();
      await trial.waitMinutes(4);
      expect(trial.listStates(scheduled)).toEqual(['moved-out']);
      expect(trial.hz.state().hosts.filter(({ name }) => name.startsWith('logistics'))).toMatchObject([
        { name: 'logistics-c1' },
      ]);
    }),
  );
});

describe('a request whose read fails', () => {
  it('makes the form refuse and name the file, until it can be read', () =>
    runTrial(SINGLE_OCP, async (trial) => {
      const id = await trial.request({ migrations: ['coupons'] });
      await waitAndExpect(trial, ['moved-out']);

      const repair = failReads(trial, id);
      const refusal = await trial.openForm('logistics');
      expect(refusal.text()).toContain(`active/${id}.json`);
      expect(refusal.listFieldIds()).toEqual([]);

      repair();
      expect(await trial.complete(await trial.openForm('logistics'))).toBeUndefined();
      expect(await trial.decide('approve')).toMatchObject({ phase: 'completed' });
    }));

  it('is still paused after a long downtime, once it can be read', () =>
    runTrial({}, async (trial) => {
      const repair = failReads(trial, await trial.request({ startsInMinutes: 30 }));
      await trial.restart(20 * MINUTE);

      repair();
      await trial.restart();
      expect(trial.getStatus().pause).toMatchObject({ reason: 'downtime' });
    }));

  it('keeps its source from being shut down, even if the next read succeeds', () =>
    runTrial({}, async (trial) => {
      const id = await trial.request();
      await waitAndExpect(trial, ['migrated']);

      failReads(trial, id, 1);
      expect(await trial.fetchVerdict()).toBe('no');
    }));
});
