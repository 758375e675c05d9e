/**
 * A person takes a cluster over in a console. All messages must agree on whether that is still needed, so these stories
 * read their text.
 */

import { assert, describe, expect, it } from 'vitest';
import { getClusterKey } from '../../src/domain/cluster/cluster.ts';
import { filterObjects } from '../../src/simulators/slack/shared/json.ts';
import type { ReplyTopic } from '../../src/slack/views/thread/reply.ts';
import { flattenBlocks } from '../support/slack/block-text.ts';
import { breakOcp, runStory, stallOnRejectedTakeover, waitAndExpect } from '../support/stories/story.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';
import type { RequestSetup } from '../support/world/scenario.ts';
import { readTopic } from '../support/world/slack.ts';

const ASKS_FOR_TAKEOVER = /takeover needed|awaits a manual takeover|Take (\S+ )?over /;
const FORBIDS_DELETION = /do not delete/i;

/** Reads everything that describes the newest request, after its next reminder. */
async function readMessages(trial: Trial): Promise<Record<string, string>> {
  const toText = (blocks = '') => flattenBlocks(filterObjects(JSON.parse(blocks)));
  const readReply = (kind: ReplyTopic['kind']) =>
    toText(trial.world.slack.messages.findLast((message) => readTopic(message)?.kind === kind)?.blocks);

  await trial.cause({ do: 'set-clock', bySeconds: 24 * 3_600 });
  await trial.cause({ do: 'hourly-check' });
  await trial.waitMinutes(2);
  return {
    card: trial.readCard(),
    checklist: readReply('checklist'),
    reminder: readReply('daily-reminder'),
    status: toText(await trial.slack.ask('status')),
    'status hz': toText(await trial.slack.ask('status hz')),
    history: toText(await trial.slack.ask('history')),
  };
}

async function expectAllToAskForTakeover(trial: Trial): Promise<void> {
  for (const [place, text] of Object.entries(await readMessages(trial))) {
    expect.soft(text, place).toMatch(ASKS_FOR_TAKEOVER);
    expect.soft(text, place).not.toMatch(FORBIDS_DELETION);
  }
}

async function expectNoneToAskForTakeover(trial: Trial): Promise<void> {
  for (const [place, text] of Object.entries(await readMessages(trial))) {
    expect.soft(text, place).not.toMatch(ASKS_FOR_TAKEOVER);
  }
}

/** Deletes the procedure's hosts, and takes its clusters over in its order. OCP refuses a standby that comes too soon. */
async function followProcedure(trial: Trial): Promise<void> {
  const { hostsToDelete, clusters } = trial.getStatus().takeover;
  assert.isNotEmpty(clusters);
  await trial.hz.updateState((state) => ({
    ...state,
    hosts: state.hosts.filter((host) => !hostsToDelete.some(({ id }) => id === host.id)),
  }));

  for (const cluster of clusters) {
    expect(trial.hz.state().hosts.filter(({ name }) => name.startsWith(cluster.name))).toEqual([]);
    await trial.cause({ do: 'console', ocp: 'sh', action: 'takeover', cluster: getClusterKey(cluster) });
    await trial.waitMinutes(1);
    expect(trial.sh.state().clusters.at(-1)).toMatchObject({
      obClusterId: cluster.obClusterId,
      status: 'RUNNING',
    });
  }
}

const listTakeoverStates = (trial: Trial) =>
  new Set(trial.getStatus().clusters.map(({ takeoverState }) => takeoverState));

describe('the takeover after a plain move-out', () => {
  it.each<{ title: string; request: RequestSetup }>([
    { title: 'an ordinary cluster', request: { migrations: ['billing'] } },
    { title: 'a cluster with an unchecked host', request: { migrations: ['payments'], keepsHost: true } },
    { title: 'a pair', request: { migrations: ['orders'] } },
    { title: 'a cluster with an OBProxy', request: { migrations: ['payments'], isProxied: true } },
  ])('of $title is needed until a user confirms it', ({ request }) =>
    runTrial({ requests: [request], hasSingleOcp: true }, async (trial) => {
      await trial.request(request);
      await waitAndExpect(trial, ['moved-out']);
      await expectAllToAskForTakeover(trial);

      await followProcedure(trial);
      expect(listTakeoverStates(trial)).toEqual(new Set(['needed']));

      await trial.closeFollowUps('unmanaged');
      await expectNoneToAskForTakeover(trial);
      expect(listTakeoverStates(trial)).toEqual(new Set(['confirmed']));
    }),
  );

  it.each([
    { ocp: 'sh', state: 'confirmed', result: /taken over by OCP sh/i },
    { ocp: 'hz', state: 'taken-back', result: /taken back by OCP hz/i },
  ] as const)(
    'is $state on the card, in status and in history once OCP $ocp lists the cluster',
    ({ ocp, state, result }) =>
      runTrial({}, async (trial) => {
        await trial.request({ hasNoTarget: true });
        await waitAndExpect(trial, ['moved-out']);

        await trial.useConsole(ocp, 'takeover');
        await trial.checkFollowUps();
        await trial.waitMinutes(2);
        await expectNoneToAskForTakeover(trial);
        expect(listTakeoverStates(trial)).toEqual(new Set([state]));

        expect(trial.readCard()).toMatch(result);
        for (const command of ['history', 'status payments', `history ${trial.getStatus().id}`]) {
          expect.soft(await trial.slack.ask(command), command).toMatch(result);
        }
      }),
  );
});

describe('the status of an OCP that was not the target', () => {
  it('lists the follow-ups of a plain move-out once it has taken the cluster over, even while it is unreachable', () =>
    runTrial({}, async (trial) => {
      await trial.request({ hasNoTarget: true });
      await waitAndExpect(trial, ['moved-out']);
      const { id } = trial.getStatus();
      expect(await trial.slack.ask('status sh')).not.toContain(id);

      await trial.useConsole('sh', 'takeover');
      await trial.checkFollowUps();
      expect(await trial.slack.ask('status sh')).toContain(id);

      await trial.cause(breakOcp('sh', 'refused'));
      expect(await trial.slack.ask('status sh')).toContain(id);
    }));
});

describe('the pause after the first plain move-out of a batch', () => {
  it('asks for its takeover only until a user confirms that', () =>
    runTrial({ requests: [{ migrations: ['payments', 'billing'] }], hasSingleOcp: true }, async (trial) => {
      await trial.request({ hasCanary: true });
      await waitAndExpect(trial, ['moved-out', 'open']);
      expect(trial.readCard()).toMatch(ASKS_FOR_TAKEOVER);

      await trial.closeFollowUps('unmanaged');
      await expectNoneToAskForTakeover(trial);
    }));

  it.each([
    { ocp: 'sh', text: /In OCP sh, / },
    { ocp: 'hz', text: /In OCP hz, .*Taken back by OCP hz: payments/s },
  ] as const)('sends its reader to OCP $ocp once that has the cluster', ({ ocp, text }) =>
    runTrial({ requests: [{ migrations: ['payments', 'billing'] }] }, async (trial) => {
      await trial.request({ hasCanary: true, hasNoTarget: true });
      await waitAndExpect(trial, ['moved-out', 'open']);

      await trial.useConsole(ocp, 'takeover');
      await trial.checkFollowUps();
      await trial.waitMinutes(2);

      expect(trial.readCard()).toMatch(text);
    }),
  );
});

describe.each([
  { title: 'with a target', hasSingleOcp: false },
  { title: 'with one OCP', hasSingleOcp: true },
])('a hand-off $title, before V4.3.3 has deleted the hosts,', ({ hasSingleOcp }) => {
  it('gets the procedure once the cluster has left, and never forbids their deletion', () =>
    runTrial({ sourceVersion: '4.3.3', hasSingleOcp }, async (trial) => {
      await trial.cause({ do: 'fail-task', ocp: 'hz' });
      await trial.request();
      await waitAndExpect(trial, ['task-failed']);
      await trial.decide('hand-off');
      expect(trial.getStatus().takeover.clusters).toEqual([]);

      await trial.repair();
      await trial.useConsole('hz', 'retry');
      expect(await trial.slack.ask('status hz')).not.toMatch(FORBIDS_DELETION);
      await trial.waitMinutes(2);
      await expectAllToAskForTakeover(trial);

      await followProcedure(trial);
      await (hasSingleOcp ? trial.closeFollowUps('unmanaged') : trial.checkFollowUps());
      await expectNoneToAskForTakeover(trial);
    }));
});

describe('a rejected takeover that someone does in a console', () => {
  it.each([
    { title: 'the target', ocp: 'sh', phase: 'setting-up-backups', outcome: 'migrated' },
    { title: 'the source', ocp: 'hz', phase: 'rolling-back', outcome: 'rolled-back' },
  ] as const)('ends the stall while $title still sets up the backups', ({ ocp, phase, outcome }) =>
    runStory({}, async (story) => {
      await stallOnRejectedTakeover(story);
      await story.cause(breakOcp(ocp, 'refused', 'backups'));

      await story.useConsole(ocp, 'takeover');
      await story.waitMinutes(2);
      expect(story.getStatus()).toMatchObject({ problems: [], clusters: [{ phase }] });

      await story.repair();
      await waitAndExpect(story, [outcome]);
      expect(story.countWrites('moveOut')).toBe(1);
    }),
  );
});

describe('the status of a cluster that has moved out together with another', () => {
  const conditions = { requests: [{ migrations: ['payments', 'billing'] }], hasSingleOcp: true } as const;

  it.each<{ obstacle: string; list: 'hosts' | 'clusters'; name: string; status: string }>([
    { obstacle: 'has an offline host', list: 'hosts', name: 'billing-c1', status: 'OFFLINE' },
    { obstacle: 'is stopped', list: 'clusters', name: 'billing', status: 'STOPPED' },
  ])('asks for preparation only for the one that $obstacle', ({ list, name, status }) =>
    runTrial(conditions, async ({ hz, complete, openForm, decide, slack }) => {
      await hz.updateState((state) => ({
        ...state,
        [list]: state[list].map((entry) => (entry.name === name ? { ...entry, status } : entry)),
      }));
      expect(await complete(await openForm('payments billing'))).toBeUndefined();
      expect(await decide('approve')).toMatchObject({ phase: 'completed' });

      expect(await slack.ask('status billing')).toContain('needs preparation');
      expect(await slack.ask('status payments')).not.toContain('needs preparation');
    }),
  );
});
