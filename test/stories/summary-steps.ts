/** Steps that the stories about summaries share. */

import { expect } from 'vitest';
import type { Trial } from '../support/stories/trial.ts';
import { fillForm } from '../support/world/actors/slack-user.ts';

/** Requests the move-out of all clusters, and waits for the pause after the first. Returns the request's ID. */
export async function moveFirstClusterOut(trial: Trial): Promise<string> {
  const migrations = trial.hz.state().clusters.map(({ name, obClusterId }) => [`${name}:${obClusterId}`]);
  const form = { migrations: [], hasNoTarget: true, hasCanary: true };
  await trial.getEngine().submitRequest(await fillForm(trial.world, form, migrations));
  await trial.tryAction('approve');
  await trial.waitMinutes(2);

  expect(trial.getStatus().phase).toBe('paused');
  return trial.getStatus().id;
}

/** Counts the distinct backup directories in a text, and thus the strategies that it describes. */
export function countStorages(text: string): number {
  return new Set(text.match(/\/obbackup\/shop\d+\/app\d+/g)).size;
}
