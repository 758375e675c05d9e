/**
 * A move-out deletes the backup strategies, so their settings must stay available in the request's summary. OCP hz
 * moves clusters out without a target. By default that is `payments`, whose backups go to a directory in `/obbackup/`.
 * In a batch, every tenant backs up to a directory of its own, such as `/obbackup/shop1/app1`.
 */

import { describe, expect, it } from 'vitest';
import { getFollowUpSeverity } from '../../src/domain/status/severity.ts';
import { buildBatchInventory } from '../support/ocp/large-inventory.ts';
import { UNTIL_REPAIRED } from '../support/stories/story.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';
import { readTopic } from '../support/world/slack.ts';
import { countStorages, moveFirstClusterOut } from './summary-steps.ts';

function readChecklist({ world }: Trial): string | undefined {
  return world.slack.messages.find((message) => readTopic(message)?.kind === 'checklist')?.blocks;
}

describe('the settings of the old strategies', () => {
  it('stay in the checklist after a confirmed takeover, and in the summary after archiving', () =>
    runTrial({}, async (trial) => {
      const id = await trial.request({ hasNoTarget: true });
      await trial.waitMinutes(4);

      // This confirms that an OCP unknown to Moveout has the cluster, but not that it has backups there.
      await trial.closeFollowUps('unmanaged');
      await trial.waitMinutes(1);
      // `backup-setup` asks for the lost backups, and is not routine.
      expect(trial.listFollowUps()).toEqual(['backup-setup', 'credential-import']);
      expect(getFollowUpSeverity(trial.getStatus())).toBe('warning');
      expect(readChecklist(trial)).toContain('/obbackup/');

      // A request without follow-ups is archived by the next hourly check.
      const { followUps } = trial.getStatus();
      expect(await trial.tryAction('close-follow-ups', { followUps })).toBeUndefined();
      await trial.waitHours(1.1);
      expect(trial.isArchived()).toBe(true);

      // The summary is short enough to need no file.
      expect(await trial.slack.ask(`history ${id}`)).toContain('/obbackup/');
      expect((await trial.clickCard('summary'))?.text()).toContain('/obbackup/');
      expect(trial.world.journal.list('file')).toEqual([]);
    }));

  it('are left to the summary by a long checklist, and shown in part if Slack rejects the file', () =>
    runTrial({ inventory: buildBatchInventory(2, 70) }, async (trial) => {
      const id = await moveFirstClusterOut(trial);

      // The 70 strategies do not fit, but each follow-up keeps its checkbox.
      expect(readChecklist(trial)).toContain(`/moveout history ${id}`);
      expect(readChecklist(trial)?.match(/☐/g)).toHaveLength(trial.listFollowUps().length);

      // The response has Slack's error and some strategies. Slack rejects a message above about 11,000 characters.
      await trial.cause({ do: 'slack', mode: 'upload-rejected', ...UNTIL_REPAIRED });
      const response = await trial.slack.ask(`history ${id}`);
      expect(response).toContain('file_uploads_disabled');
      expect(countStorages(response)).toBeGreaterThan(0);
      expect(response.length).toBeLessThan(11_000);
    }));
});
