/** Steps that the stories about backups share. */

import { CLUSTER_SCOPE } from '../../src/domain/backup/backup-scope.ts';
import type { MissingBackup } from '../../src/domain/events/events.ts';
import { createBackupStrategy, createFileStorage } from '../../src/simulators/ocp/state/example-backups.ts';
import type { StoryDriver } from '../support/stories/story.ts';

export const PAYMENTS_OWNER = { clusterName: 'payments', obClusterId: 1001 };
export const CREATE_STRATEGY = 'POST .*backupStrategy';

/** Replaces the source's strategies with these of `payments`. The target rejects those that are `unmounted`. */
export async function giveStrategies(
  story: StoryDriver,
  scopes: readonly string[],
  { unmounted = [] }: { readonly unmounted?: readonly string[] } = {},
): Promise<void> {
  const backups = scopes.map((scope) => {
    const tenantName = scope === CLUSTER_SCOPE ? undefined : scope;
    const folder = unmounted.includes(scope) ? 'unmounted' : 'obbackup';
    return createBackupStrategy(
      { ...PAYMENTS_OWNER, tenantName },
      createFileStorage(`/${folder}/${tenantName ?? 'all'}`),
    );
  });
  await story.hz.updateState((state) => ({ ...state, backups }));
}

/** Deletes all strategies in the target, as a user of its console would. */
export async function deleteStrategies(story: StoryDriver): Promise<void> {
  await story.sh.updateState((state) => ({ ...state, backups: [] }));
}

/** Lists the strategies on which the request is stalled. */
export function listMissingBackups(story: StoryDriver): MissingBackup[] {
  return story
    .getStatus()
    .problems.flatMap((problem) => (problem.code === 'backups-failed' ? problem.missingBackups : []));
}
