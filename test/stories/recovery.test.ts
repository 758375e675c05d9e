/** Failed tasks, rollbacks, hosts that stay, and what people do in the consoles meanwhile. */

import { expect, it } from 'vitest';
import {
  failPrecheck,
  patchRows,
  rejectCall,
  respondIf,
  type Variation,
} from '../support/stories/ocp-variation.ts';
import {
  breakOcp,
  ONE_OF_EACH,
  runStory,
  stallOnRejectedTakeover,
  waitAndExpect,
} from '../support/stories/story.ts';

it.each([
  ['hz', 'skip', 'migrated', ['hz moveOut', 'hz skip', 'sh takeOver']],
  ['hz', 'roll-back', 'rolled-back', ['hz moveOut', 'hz rollback']],
  ['sh', 'retry', 'migrated', [...ONE_OF_EACH, 'sh retry']],
  ['sh', 'roll-back', 'rolled-back', [...ONE_OF_EACH, 'sh rollback', 'hz takeOver']],
] as const)(
  'reports a failed task even while %s is down, and recovers with %s',
  (ocp, button, outcome, operations) =>
    runStory({}, async (story) => {
      await story.cause({ do: 'fail-task', ocp });
      await story.request();
      await waitAndExpect(story, ['task-failed']);
      const fetchReport = () => story.getEngine().fetchTaskReport(story.getRequest());
      const report = await fetchReport();
      expect(report).toMatchObject({ ocp, task: { state: 'failed' } });
      await story.cause(breakOcp(ocp, 'refused'));
      expect(await fetchReport()).toEqual({ ...report, error: expect.any(Error) });
      await story.repair();
      await story.click(button);
      await waitAndExpect(story, [outcome]);
      expect(story.listOperations()).toEqual(operations);
    }),
);

it('returns a standby whose primary cannot move out, although the request has no target', () =>
  runStory({ clusters: ['orders'] }, async (story) => {
    story.vary({ moveOut: respondIf(({ secondsSince }) => secondsSince('moveOut') > 0, rejectCall) });
    await story.request({ hasNoTarget: true });
    await waitAndExpect(story, ['rejected']);
    await story.click('roll-back');
    await waitAndExpect(story, ['rolled-back']);
  }));

it('aborts a takeover that OCP cannot roll back, and returns the cluster', () =>
  runStory({ clusters: ['logistics'] }, async (story) => {
    await story.cause({ do: 'fail-clock-check', ocp: 'sh' });
    await story.request();
    await waitAndExpect(story, ['task-failed']);
    await story.click('roll-back');
    await waitAndExpect(story, ['rolled-back']);
    expect(story.listOperations()).toEqual([...ONE_OF_EACH, 'sh abort', 'hz takeOver']);
  }));

it('returns a primary with its standby, and pauses the rest of the batch', () =>
  runStory({ clusters: ['orders', 'payments'] }, async (story) => {
    await stallOnRejectedTakeover(story);
    await story.click('roll-back');
    await waitAndExpect(story, ['rolled-back', 'open'], { minutes: 10 });
    expect(story.listOperations()).toEqual(['hz moveOut', 'hz moveOut', 'hz takeOver', 'hz takeOver']);
  }));

it('rolls forward if the source rejects the cluster too', () =>
  runStory({}, async (story) => {
    await stallOnRejectedTakeover(story);
    story.vary({ 'hz .*takeOver': rejectCall });
    await story.click('roll-back');
    await waitAndExpect(story, ['rejected']);
    await story.click('roll-forward');
    await waitAndExpect(story, ['migrated']);
  }));

it.each([
  ['sh', 'migrated'],
  ['hz', 'rolled-back'],
  ['bj', 'moved-externally'],
] as const)('sends no takeover after someone has taken the cluster over in %s', (ocp, state) =>
  runStory({ hasThirdOcp: true }, async (story) => {
    await stallOnRejectedTakeover(story);
    await story.useConsole(ocp, 'takeover');
    expect(await story.attempt('retry')).toBeDefined();
    await waitAndExpect(story, [state]);
    expect(story.listOperations()).toEqual(['hz moveOut']);
  }),
);

it('alerts about a move-out in the console before the start, and deletes the hosts before the takeover', () =>
  runStory({}, async (story) => {
    await story.request({ startsInMinutes: 600 });
    await story.waitMinutes(2);
    await story.useConsole('hz', 'move-out');
    await waitAndExpect(story, ['moved-externally']);
    expect(story.listMentions('alert')).not.toEqual([]);
    await story.click('retry');
    await waitAndExpect(story, ['migrated']);
    expect(story.listOperations()).toEqual(['hz batchDelete', 'sh takeOver']);
    expect(story.listFollowUps()).toEqual(['backups-off', 'credential-import']);
  }));

it.each<[string, Variation, string[]]>([
  [
    'the source lists a namesake on other hosts',
    { 'hz .*ob/clusters': patchRows(() => ({ zones: [{ name: 'zone1', servers: [{ ip: '10.99.0.1' }] }] })) },
    [],
  ],
  [
    'the precheck objects only to the source',
    { PreCheck: failPrecheck('The cluster is managed by another OCP.') },
    ['hz moveOut'],
  ],
  [
    'the precheck objects to the source and more',
    { PreCheck: failPrecheck('The cluster is managed by another OCP. A disk is full.') },
    [],
  ],
])('stops in time if %s', (_, variation, operations) =>
  runStory({}, async (story) => {
    await story.submit();
    story.vary(variation);
    await story.click('approve');
    await story.waitMinutes(10);
    expect([story.getStatus().phase, story.listOperations()]).toEqual(['needs-attention', operations]);
  }),
);

it.each([
  breakOcp('hz', 'gateway', 'hosts'),
  breakOcp('hz', 'empty', 'hosts'),
  breakOcp('hz', 'throttled', 'delete-hosts'),
])('delays the takeover until a separate call has deleted the hosts ($scope: $mode)', (fault) =>
  runStory({ sourceVersion: '4.3.3' }, async (story) => {
    story.on('move-out-accepted', fault);
    await story.request();
    await story.waitMinutes(20);
    expect(story.getStatus()).toMatchObject({ phase: 'needs-attention', severity: 'critical' });
    await story.repair();
    await waitAndExpect(story, ['migrated'], { minutes: 10 });
    expect(story.listOperations()).toEqual(['hz moveOut', 'hz batchDelete', 'sh takeOver']);
    expect(JSON.stringify(story.hz.state().hosts)).not.toContain('payments');
  }),
);

it('moves the right cluster after a reinstalled source has given its ID to another', () =>
  runStory({ clusters: ['payments', 'billing'] }, async (story) => {
    await story.submit({ migrations: ['payments'] });
    await story.hz.updateState((state) => ({
      ...state,
      clusters: state.clusters.map((cluster, index) => ({
        ...cluster,
        id: state.clusters.at(index - 1)?.id ?? 0,
      })),
    }));
    await story.click('approve');
    await waitAndExpect(story, ['migrated']);
    expect(story.sh.state().clusters).toMatchObject([{ name: 'payments' }]);
  }));
