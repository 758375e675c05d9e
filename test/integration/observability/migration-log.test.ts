/** What the log says about a migration of `payments` from OCP hz to OCP sh. */

import { describe, expect, it, vi } from 'vitest';
import { ENCRYPTION_KEY } from '../../support/ocp/example-secrets.ts';
import { breakOcp, runStory, waitAndExpect } from '../../support/stories/story.ts';
import { PASSWORDS } from '../../support/world/changes.ts';

describe('the log of a migration', () => {
  it('shows the observation behind each transition, without a warning or a secret', () =>
    runStory({}, async (story) => {
      // Startup warns that the simulated world has no Socket Mode connection.
      await story.waitMinutes(1);
      const { log } = story.getContext();
      const debug = vi.spyOn(log, 'debug');
      const warn = vi.spyOn(log, 'warn');

      await story.request();
      await waitAndExpect(story, ['migrated']);

      // At the first step, the cluster is still in the source.
      const [firstStep] = story.listLogged('next step');
      expect(debug).toHaveBeenCalledWith(
        'observed',
        expect.objectContaining({
          presence: 'payments:1001 in hz: managed, payments:1001 in sh: absent',
          transition: firstStep?.transition,
        }),
      );
      expect(debug).toHaveBeenCalledWith('OCP call', expect.anything());
      expect(warn).not.toHaveBeenCalled();

      const debugOutput = JSON.stringify(debug.mock.calls);
      expect(debugOutput).not.toContain(PASSWORDS.initial);
      expect(debugOutput).not.toContain(ENCRYPTION_KEY);
    }));

  it('warns once about each outage, even if it ends before the migration stalls', () =>
    runStory({}, async (story) => {
      // Each OCP answers with a gateway's error for 20 seconds, while a stall takes at least two minutes.
      story.on('approved', { ...breakOcp('hz', 'gateway'), seconds: 20 });
      story.on('moved-out', { ...breakOcp('sh', 'gateway', 'precheck'), seconds: 20 });

      await story.request();
      await waitAndExpect(story, ['migrated']);

      expect(story.listLogged('migration delayed')).toMatchObject([{ ocp: 'hz' }, { ocp: 'sh' }]);
    }));

  it('warns once about a failed task, and again if its retry fails', () =>
    runStory({}, async (story) => {
      // The move-out's task fails until someone repairs the cause.
      await story.cause({ do: 'fail-task', ocp: 'hz' });
      const id = await story.request();
      await waitAndExpect(story, ['task-failed']);

      // Nobody has repaired the cause, so the task fails again.
      await story.click('retry');
      await waitAndExpect(story, ['task-failed']);

      const warning = { request: id, clusters: 'payments:1001', reason: 'task-failed' };
      expect(story.listLogged('migration stalled')).toMatchObject([warning, warning]);
    }));
});
