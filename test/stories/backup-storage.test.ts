/** Storages that the target already has, and records that only look like a strategy. */

import { expect, it } from 'vitest';
import { createBackupStrategy, createFileStorage } from '../../src/simulators/ocp/state/example-backups.ts';
import { rejectWith, respondWith } from '../support/stories/ocp-variation.ts';
import { runStory, waitAndExpect } from '../support/stories/story.ts';

it('sends the operator to the console for a storage that no strategy uses, and then continues', () =>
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

it('shares one storage between the tenants of two clusters', () =>
  runStory({ clusters: ['payments', 'loyalty'] }, async (story) => {
    const backups = [
      { clusterName: 'payments', obClusterId: 1001, tenantName: 'checkout' },
      { clusterName: 'payments', obClusterId: 1001, tenantName: 'ledger' },
      { clusterName: 'loyalty', obClusterId: 1007, tenantName: 'points' },
    ].map((owner) => createBackupStrategy(owner, createFileStorage('/obbackup/shared')));
    await story.hz.updateState((state) => ({ ...state, backups }));

    await story.request();
    await waitAndExpect(story, ['migrated', 'migrated']);
    expect(story.sh.state().backups).toMatchObject(
      backups.map(() => ({ obBackupServiceStorageConfig: { storageId: 1 } })),
    );
    // The first strategy registers the storage. Each of the others is rejected once, and then names its ID.
    expect(story.countWrites('backupStrategy')).toBe(5);
  }));

it('opens no backup follow-up for a record that has `retainMode` but no ID', () =>
  runStory({}, async (story) => {
    story.vary({ 'GET .*backupStrategy': respondWith({ physical: false, retainMode: 'DAYS' }) });
    await story.request();
    await waitAndExpect(story, ['migrated']);
    expect(story.listFollowUps().filter((kind) => kind.includes('backup'))).toEqual([]);
  }));
