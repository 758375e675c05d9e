/** What the log says about a migration. */
import { expect, it, vi } from 'vitest';
import { breakOcp, runStory, waitAndExpect } from '../../support/stories/story.ts';

it('shows the observation behind each transition, without a warning or a secret', () =>
  runStory({}, async (story) => {
    // Startup warns that the simulated world has no Socket Mode connection.
    await story.waitMinutes(1);
    const { log } = story.getContext();
    const [debug, warn] = [vi.spyOn(log, 'debug'), vi.spyOn(log, 'warn')];
    await story.request();
    await waitAndExpect(story, ['migrated']);
    expect(debug).toHaveBeenCalledWith(
      'observed',
      expect.objectContaining({
        presence: 'payments:1001 in hz: managed, payments:1001 in sh: absent',
        transition: story.listLogged('next step')[0]?.transition,
      }),
    );
    expect(debug).toHaveBeenCalledWith('OCP call', expect.anything());
    expect(warn).not.toHaveBeenCalled();
    expect(JSON.stringify(debug.mock.calls)).not.toMatch(/example-sys|Correct-Horse/);
  }));

it('warns once about each outage, even if it ends before the migration stalls', () =>
  runStory({}, async (story) => {
    story.on('approved', { ...breakOcp('hz', 'gateway'), seconds: 20 });
    story.on('moved-out', { ...breakOcp('sh', 'gateway', 'precheck'), seconds: 20 });
    await story.request();
    await waitAndExpect(story, ['migrated']);
    expect(story.listLogged('migration delayed')).toMatchObject([{ ocp: 'hz' }, { ocp: 'sh' }]);
  }));

it('warns once about a failed task, and again if its retry fails', () =>
  runStory({}, async (story) => {
    await story.cause({ do: 'fail-task', ocp: 'hz' });
    const warning = { request: await story.request(), clusters: 'payments:1001', reason: 'task-failed' };
    await waitAndExpect(story, ['task-failed']);
    await story.click('retry');
    await waitAndExpect(story, ['task-failed']);
    expect(story.listLogged('migration stalled')).toMatchObject([warning, warning]);
  }));
