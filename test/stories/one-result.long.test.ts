/** Every view must give `payments` the same result, before and after a person's takeover. So these stories read text. */

import { describe, expect, it } from 'vitest';
import { filterObjects } from '../../src/simulators/slack/shared/json.ts';
import type { ReplyTopic } from '../../src/slack/views/thread/reply.ts';
import { flattenBlocks } from '../support/slack/block-text.ts';
import { rejectCall } from '../support/stories/ocp-variation.ts';
import { breakOcp, waitAndExpect } from '../support/stories/story.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';
import { readTopic } from '../support/world/slack.ts';

type Result = 'handed-off' | 'moved-out' | 'migrated';

/** The ways in which the views word each result. */
const WORDINGS: Readonly<Record<Result, RegExp>> = {
  'handed-off': /to be finished manually|stopped migrating|awaits? a manual takeover/,
  'moved-out': /moved out/,
  migrated: /migrated/,
};
const ASKS_FOR_TAKEOVER = /takeover needed|Take (\S+ )?over /i;

const toText = (blocks = '') => flattenBlocks(filterObjects(JSON.parse(blocks)));
const findReply = ({ world }: Trial, kind: ReplyTopic['kind']) =>
  world.slack.messages.findLast((message) => readTopic(message)?.kind === kind);

async function readViews(trial: Trial, cluster = 'payments') {
  const ask = async (command: string) => toText(await trial.slack.ask(command));
  await trial.checkFollowUps();
  await trial.waitMinutes(2);
  return {
    card: trial.readCard(),
    progress: toText(findReply(trial, 'progress')?.blocks),
    status: await ask('status'),
    clusterStatus: await ask(`status ${cluster}`),
    history: await ask('history'),
    clusterHistory: await ask(`history ${cluster}`),
    summary: await ask(`history ${trial.getRequest().id}`),
  };
}

function listResults(text: string): string[] {
  return Object.entries(WORDINGS).flatMap(([result, wording]) => (wording.test(text) ? result : []));
}

/** Checks that each view gives this result and no other, and returns the views. */
async function expectResult(trial: Trial, result: Result) {
  const views = await readViews(trial);
  for (const [name, text] of Object.entries(views)) {
    // While there is open work, `status` lists that instead of the result.
    const listsWork = name === 'status' && trial.listFollowUps().length > 0;
    expect.soft(listResults(text), `${name}: ${text}`).toEqual(listsWork ? [] : [result]);
  }
  return views;
}

async function moveOut(trial: Trial): Promise<void> {
  await trial.request({ hasNoTarget: true });
  await trial.waitMinutes(4);
}

/** Hands each plain move-out off after its task has failed, and retries that task in the console. */
async function handOffMoveOuts(trial: Trial): Promise<void> {
  await trial.submit({ hasNoTarget: true });
  for (const index of trial.getRequest().migrations.keys()) {
    await trial.cause({ do: 'fail-task', ocp: 'hz' });
    await trial.decide(index === 0 ? 'approve' : 'resume');
    await trial.decide('hand-off');
    await trial.repair();
    await trial.useConsole('hz', 'retry');
  }
}

/** Hands each migration off after OCP sh has rejected its takeover. */
async function handOffTakeovers(trial: Trial): Promise<void> {
  trial.vary({ 'sh .*takeOver': rejectCall });
  await trial.submit();
  for (const index of trial.getRequest().migrations.keys()) {
    await trial.decide(index === 0 ? 'approve' : 'resume');
    await trial.decide('hand-off');
  }
  trial.endVariation();
}

/** Takes `payments` over in OCP sh, and confirms that if Moveout cannot see it. */
async function takeOver(trial: Trial): Promise<void> {
  await trial.useConsole('sh', 'takeover');
  if (!trial.world.setup.hasSingleOcp) return;

  const followUps = [{ kind: 'unmanaged', cluster: 'payments:1001' }] as const;
  expect(await trial.tryAction('close-follow-ups', { followUps })).toBeUndefined();
}

interface ResultCase {
  readonly title: string;
  readonly hasSingleOcp: boolean;
  readonly leaveSource: (trial: Trial) => Promise<void>;
  readonly before: Result;
  readonly after: Result;
}

const CASES: readonly ResultCase[] = [
  {
    title: 'a plain move-out with one OCP',
    hasSingleOcp: true,
    leaveSource: moveOut,
    before: 'moved-out',
    after: 'moved-out',
  },
  {
    title: 'a plain move-out with two OCPs',
    hasSingleOcp: false,
    leaveSource: moveOut,
    before: 'moved-out',
    after: 'moved-out',
  },
  {
    title: 'a hand-off with one OCP',
    hasSingleOcp: true,
    leaveSource: handOffMoveOuts,
    before: 'handed-off',
    after: 'moved-out',
  },
  {
    title: 'a hand-off with two OCPs and no target',
    hasSingleOcp: false,
    leaveSource: handOffMoveOuts,
    before: 'handed-off',
    after: 'moved-out',
  },
  {
    title: 'a hand-off with a target',
    hasSingleOcp: false,
    leaveSource: handOffTakeovers,
    before: 'handed-off',
    after: 'migrated',
  },
];

describe.each(CASES)('after $title', ({ hasSingleOcp, leaveSource, before, after }) => {
  it('the views agree before the takeover, after it, and after the last follow-up', () =>
    runTrial({ hasSingleOcp }, async (trial) => {
      await leaveSource(trial);
      const { card, status, clusterStatus, summary } = await expectResult(trial, before);
      for (const text of [card, status, clusterStatus, summary]) expect(text).toMatch(ASKS_FOR_TAKEOVER);

      await takeOver(trial);
      for (const text of Object.values(await expectResult(trial, after))) {
        expect(text).not.toMatch(ASKS_FOR_TAKEOVER);
      }
      expect(trial.readCard()).not.toContain('Finish the manual');
      expect(trial.listFollowUps().includes('hand-off')).toBe(before === 'handed-off');

      for (const kind of trial.listFollowUps()) await trial.closeFollowUps(kind);
      const settled = await expectResult(trial, after);
      expect(trial.isArchived()).toBe(true);
      for (const text of [settled.clusterStatus, settled.summary]) {
        expect(text.includes('OCP sh'), text).toBe(!hasSingleOcp);
        expect(text.includes('after a hand-off'), text).toBe(before === 'handed-off');
      }
    }));

  it('the views tell two clusters apart, of which only one is taken over', () =>
    runTrial({ hasSingleOcp, requests: [{ migrations: ['payments', 'billing'] }] }, async (trial) => {
      await leaveSource(trial);
      await readViews(trial);
      await takeOver(trial);

      for (const [cluster, result] of Object.entries({ payments: after, billing: before })) {
        const { progress, clusterStatus, clusterHistory, summary } = await readViews(trial, cluster);
        for (const text of [progress, clusterStatus, clusterHistory, summary]) {
          const lines = text.split('\n').filter((line) => line.includes(cluster));
          expect.soft(listResults(lines.join()), text).toEqual([result]);
        }
      }

      // The other views describe the whole request, so they name the cluster that still needs someone.
      const { card, status, history } = await readViews(trial);
      for (const text of [card, status, history]) {
        expect.soft(text).toMatch(/takeover needed for billing|Take over billing|billing awaits a manual/);
        expect.soft(text).not.toMatch(/takeover needed for payments|Take over payments|billing migrated/);
      }
    }));
});

describe("the thread's final message, which is never edited,", () => {
  it('stays true after the takeover of a plain move-out, for which its notification asks', () =>
    runTrial({}, async (trial) => {
      await moveOut(trial);

      const message = findReply(trial, 'event');
      expect(message?.text).toMatch(ASKS_FOR_TAKEOVER);
      // The list of tasks is dated, so it stays true too.
      const undated = toText(message?.blocks).replace(/^Left to do when the request ended:(\n•.*)+/m, '');
      expect(undated).not.toMatch(ASKS_FOR_TAKEOVER);
      expect(toText(message?.blocks)).toContain('No monitoring until the takeover');
    }));

  it("warns about a handed-off cluster's retained host, even while the target is down", () =>
    runTrial({ requests: [{ migrations: ['loyalty', 'coupons'] }] }, async (trial) => {
      trial.on('moved-out', breakOcp('sh', 'refused'));
      await trial.request({ migrations: ['loyalty'] });
      await waitAndExpect(trial, ['unreachable']);
      await trial.decide('hand-off');

      expect((await readViews(trial, 'loyalty')).summary).toContain('Deleted from OCP hz');
      const text = toText(findReply(trial, 'event')?.blocks);
      expect(text).toContain('loyalty-a1 was kept');
      // Only the procedure can say which hosts the takeover needs deleted.
      expect(text).toContain('do not delete it unless');
    }));
});
