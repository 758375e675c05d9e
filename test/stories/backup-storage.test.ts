/**
 * Storages that the target already has, and records that only look like a strategy. In the cluster `orders`, only the
 * tenant `orders` has a backup strategy. BAK29023 means that the target has a storage with that name or path. Moveout
 * can reuse one only by its ID, which it looks for in the target's strategies.
 */

import { describe, expect, it } from 'vitest';
import { createBackupStrategy, createFileStorage } from '../../src/simulators/ocp/state/example-backups.ts';
import { rejectWith, respondWith } from '../support/stories/ocp-variation.ts';
import { runStory, waitAndExpect } from '../support/stories/story.ts';

describe('a backup storage whose name the target already has', () => {
  it('sends the operator to the console if no strategy reveals its ID, and the migration then continues', () =>
    runStory({ clusters: ['orders'] }, async (story) => {
      story.vary({ 'sh POST .*backupStrategy': rejectWith(400, 'BAK29023', 'The name exists.') });
      await story.request();
      await waitAndExpect(story, ['backups-failed'], { minutes: 6 });
      expect(story.getRequest().migrations[0]?.history.stall?.missingBackups).toMatchObject([
        {
          scope: 'orders',
          state: { kind: 'rejected', reason: expect.stringMatching(/console.*The name exists/) },
        },
      ]);

      await story.sh.setUpBackups();
      await waitAndExpect(story, ['migrated']);
    }));

  it('is shared by the tenants of two clusters, as it was in the source', () =>
    runStory({ clusters: ['payments', 'loyalty'] }, async (story) => {
      const backups = [
        { clusterName: 'payments', obClusterId: 1001, tenantName: 'checkout' },
        { clusterName: 'payments', obClusterId: 1001, tenantName: 'ledger' },
        { clusterName: 'loyalty', obClusterId: 1007, tenantName: 'points' },
      ].map((owner) => createBackupStrategy(owner, createFileStorage('/obbackup/shared')));
      await story.hz.updateState((state) => ({ ...state, backups }));

      await story.request();

      // The first strategy registers the target's first storage. Each of the others is rejected once, and then names
      // its ID.
      await waitAndExpect(story, ['migrated', 'migrated']);
      const onFirstStorage = { obBackupServiceStorageConfig: { storageId: 1 } };
      expect(story.sh.state().backups).toMatchObject([onFirstStorage, onFirstStorage, onFirstStorage]);
      expect(story.countWrites('backupStrategy')).toBe(1 + 2 * 2);
    }));
});

describe('a record that has `retainMode` but no ID', () => {
  it('means that there is no strategy, and so opens no backup follow-up', () =>
    runStory({}, async (story) => {
      // V4.4.1 responds like this where there is none. Here, the source does so even for `payments`.
      story.vary({ 'GET .*backupStrategy': respondWith({ physical: false, retainMode: 'DAYS' }) });

      await story.request();

      await waitAndExpect(story, ['migrated']);
      expect(story.listFollowUps()).toEqual(['credential-import']);
    }));
});
