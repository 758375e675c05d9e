/**
 * Failed tasks, rollbacks, hosts that stay, and what people do in the consoles meanwhile. Moveout acts on a change in a
 * console once it has lasted a minute.
 */

import { describe, expect, it } from 'vitest';
import type { ActionKind } from '../../src/domain/events/events.ts';
import {
  failPrecheck,
  patchRows,
  rejectCall,
  respondIf,
  type Variation,
} from '../support/stories/ocp-variation.ts';
import {
  breakOcp,
  runStory,
  type StoryState,
  stallOnRejectedTakeover,
  waitAndExpect,
} from '../support/stories/story.ts';
import type { OcpName } from '../support/world/scenario.ts';

describe('a failed task', () => {
  interface RecoveryStoryCase {
    readonly title: string;
    /** The move-out runs in hz, and the takeover in sh. */
    readonly ocp: OcpName;
    readonly button: ActionKind;
    readonly outcome: StoryState;
    readonly operations: readonly string[];
  }

  it.each<RecoveryStoryCase>([
    {
      title: 'of the move-out continues after Skip Failed Step',
      ocp: 'hz',
      button: 'skip',
      outcome: 'migrated',
      operations: ['hz moveOut', 'hz skip', 'sh takeOver'],
    },
    {
      title: 'of the move-out is rolled back in the source, which keeps the cluster',
      ocp: 'hz',
      button: 'roll-back',
      outcome: 'rolled-back',
      operations: ['hz moveOut', 'hz rollback'],
    },
    {
      title: 'of the takeover is retried, without a second takeover',
      ocp: 'sh',
      button: 'retry',
      outcome: 'migrated',
      operations: ['hz moveOut', 'sh takeOver', 'sh retry'],
    },
    {
      title: 'of the takeover is rolled back before the source takes the cluster over again',
      ocp: 'sh',
      button: 'roll-back',
      outcome: 'rolled-back',
      operations: ['hz moveOut', 'sh takeOver', 'sh rollback', 'hz takeOver'],
    },
  ])('$title, and can be viewed even while its OCP is down', ({ ocp, button, outcome, operations }) =>
    runStory({}, async (story) => {
      const fetchReport = () => story.getEngine().fetchTaskReport(story.getRequest());
      await story.cause({ do: 'fail-task', ocp });
      await story.request();
      await waitAndExpect(story, ['task-failed']);

      // During an outage, View Task shows the task as it was last seen, together with the error.
      const report = await fetchReport();
      expect(report).toMatchObject({ ocp, task: { state: 'failed' } });
      await story.cause(breakOcp(ocp, 'refused'));
      expect(await fetchReport()).toEqual({ ...report, kind: 'stale', error: expect.any(Error) });

      await story.repair();
      await story.click(button);
      await waitAndExpect(story, [outcome]);
      expect(story.listOperations()).toEqual(operations);
    }),
  );
});

describe('a rollback', () => {
  it('returns a standby whose primary cannot move out, although the request has no target', () =>
    runStory({ clusters: ['orders'] }, async (story) => {
      // The source accepts only the first move-out, which is the standby's.
      story.vary({ moveOut: respondIf(({ secondsSince }) => secondsSince('moveOut') > 0, rejectCall) });
      await story.request({ hasNoTarget: true });
      await waitAndExpect(story, ['rejected']);

      await story.click('roll-back');

      await waitAndExpect(story, ['rolled-back']);
    }));

  it('aborts a takeover that OCP cannot roll back, and returns the cluster', () =>
    runStory({ clusters: ['logistics'] }, async (story) => {
      // The simulated OCP prohibits the rollback of a task that fails this check.
      await story.cause({ do: 'fail-clock-check', ocp: 'sh' });
      await story.request();
      await waitAndExpect(story, ['task-failed']);

      await story.click('roll-back');

      await waitAndExpect(story, ['rolled-back']);
      expect(story.listOperations()).toEqual(['hz moveOut', 'sh takeOver', 'sh abort', 'hz takeOver']);
    }));

  it('returns a primary with its standby, and pauses the rest of the batch', () =>
    runStory({ clusters: ['orders', 'payments'] }, async (story) => {
      await stallOnRejectedTakeover(story);

      await story.click('roll-back');

      await waitAndExpect(story, ['rolled-back', 'open'], { minutes: 10 });
      expect(story.listOperations()).toEqual(['hz moveOut', 'hz moveOut', 'hz takeOver', 'hz takeOver']);
    }));

  it('can be given up for the target if the source rejects the cluster too', () =>
    runStory({}, async (story) => {
      await stallOnRejectedTakeover(story);
      story.vary({ 'hz .*takeOver': rejectCall });
      await story.click('roll-back');
      await waitAndExpect(story, ['rejected']);

      // This is Continue to OCP sh. Only hz rejects takeovers now.
      await story.click('roll-forward');

      await waitAndExpect(story, ['migrated']);
    }));
});

describe('in a console', () => {
  it.each<{ title: string; ocp: OcpName; state: StoryState }>([
    { title: 'a takeover by the target completes a stalled migration', ocp: 'sh', state: 'migrated' },
    {
      title: 'a takeover by the source ends a stalled migration as rolled back',
      ocp: 'hz',
      state: 'rolled-back',
    },
    { title: 'a takeover by a third OCP keeps a migration stalled', ocp: 'bj', state: 'moved-externally' },
  ])('$title, and Retry is denied', ({ ocp, state }) =>
    runStory({ hasThirdOcp: true }, async (story) => {
      await stallOnRejectedTakeover(story);

      await story.useConsole(ocp, 'takeover');

      // Retry would take over a cluster that an OCP already manages.
      expect(await story.tryAction('retry')).toBeDefined();
      await waitAndExpect(story, [state]);
      expect(story.listOperations()).toEqual(['hz moveOut']);
    }),
  );

  it('a move-out before the start alerts, and Retry deletes the hosts before the takeover', () =>
    runStory({}, async (story) => {
      await story.request({ startsInMinutes: 600 });
      await story.waitMinutes(2);
      await story.useConsole('hz', 'move-out');
      await waitAndExpect(story, ['moved-externally']);
      expect(story.listMentions('alert')).not.toEqual([]);

      // The backups stay off, because Moveout saves a strategy only right before its own move-out.
      await story.click('retry');
      await waitAndExpect(story, ['migrated']);
      expect(story.listOperations()).toEqual(['hz batchDelete', 'sh takeOver']);
      expect(story.listFollowUps()).toEqual(['backups-off', 'credential-import']);
    }));
});

describe('a change between the form and the start', () => {
  it.each<{ title: string; variation: Variation; operations: string[] }>([
    {
      // An OCP's cluster is the requested one only if it has the same name, the same ID and one of its servers.
      title: 'prevents the move-out if the source now lists a namesake on other hosts',
      variation: {
        'hz .*ob/clusters': patchRows(() => ({ zones: [{ name: 'zone1', servers: [{ ip: '10.99.0.1' }] }] })),
      },
      operations: [],
    },
    {
      title:
        'prevents only the takeover if the precheck keeps objecting to the source, which a move-out should resolve',
      variation: { PreCheck: failPrecheck('The cluster is managed by another OCP.') },
      operations: ['hz moveOut'],
    },
    {
      // Moveout ignores the objection to the source only if it is the only one.
      title: 'prevents the move-out if the precheck objects to the source and to something else',
      variation: { PreCheck: failPrecheck('The cluster is managed by another OCP. A disk is full.') },
      operations: [],
    },
  ])('$title', ({ variation, operations }) =>
    runStory({}, async (story) => {
      await story.submit();
      story.vary(variation);

      await story.click('approve');
      await story.waitMinutes(10);

      expect(story.getStatus().phase).toBe('needs-attention');
      expect(story.listOperations()).toEqual(operations);
    }),
  );

  it('does not move the wrong cluster if a reinstalled source has given its record ID to another', () =>
    runStory({ clusters: ['payments', 'billing'] }, async (story) => {
      await story.submit({ migrations: ['payments'] });
      // Each cluster gets the record ID of the one before it.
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
});
