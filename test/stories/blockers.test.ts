/** The alert and the card of a blocked migration name its cause, and offer a way out that works. */

import { assert, describe, expect, it } from 'vitest';
import { findHeadlineProblem } from '../../src/domain/status/severity.ts';
import { type CardAction, toCardActionId } from '../../src/slack/ids.ts';
import { listButtons } from '../support/slack/button-finder.ts';
import { runStory, type StoryDriver, waitAndExpect } from '../support/stories/story.ts';
import { withAddedHost } from '../support/world/blockers.ts';
import { type Message, readTopic } from '../support/world/slack.ts';
import { requestAndWait, runWithProxyOnSharedHost } from './proxy-first-steps.ts';
import { COUPONS, LOGISTICS, PROXY_NAME } from './proxy-steps.ts';

const addHost = ({ hz }: StoryDriver, key: string) => hz.updateState((state) => withAddedHost(state, key));
const findAlert = ({ world }: StoryDriver) =>
  world.slack.messages.findLast((message) => readTopic(message)?.kind === 'alert');
const findCard = (story: StoryDriver) => story.world.slack.findCard(story.getRequest().id);

/** Expects exactly these buttons outside the menu. */
function expectButtons(message: Message | undefined, actions: CardAction[]): void {
  assert(message);
  const buttons = listButtons(JSON.parse(message.blocks)).filter(({ option }) => option === undefined);
  expect(buttons.map(({ actionId }) => actionId)).toEqual(actions.map(toCardActionId));
}

describe('a host that joins after the approval', () => {
  it.each([
    { title: 'with a target', hasNoTarget: false, outcome: 'migrated' },
    { title: 'without a target', hasNoTarget: true, outcome: 'moved-out' },
  ] as const)('needs a cancellation and a new request $title', ({ hasNoTarget, outcome }) =>
    runStory({ clusters: ['coupons'] }, async (story) => {
      await story.request({ hasNoTarget, startsInMinutes: 3 });
      await addHost(story, COUPONS);

      await waitAndExpect(story, ['blocked']);
      expect(story.getStatus().problems).toMatchObject([
        { code: 'request-outdated', failure: { cause: { code: 'hosts-added' } } },
      ]);
      expect(story.listOperations()).toEqual([]);
      expectButtons(findAlert(story), ['cancel']);
      expectButtons(findCard(story), ['cancel']);

      await story.click('cancel');
      await story.request({ hasNoTarget });
      await waitAndExpect(story, [outcome]);
    }),
  );

  it('leads to a cancellation only once the rest of the batch has run', () =>
    runStory({ clusters: ['coupons', 'logistics', 'payments'] }, async (story) => {
      await story.request({ startsInMinutes: 3 });
      await addHost(story, COUPONS);

      await waitAndExpect(story, ['blocked', 'open', 'open'], { minutes: 3.2 });
      expectButtons(findAlert(story), []);
      expectButtons(findCard(story), ['task']);

      await waitAndExpect(story, ['blocked', 'migrated', 'migrated']);
      expectButtons(findCard(story), ['task', 'cancel']);

      await story.click('cancel');
      await story.request({ migrations: ['coupons'] });
      await waitAndExpect(story, ['migrated']);
    }));

  it('lets a new request finish a group whose OBProxy is out', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await requestAndWait(story);
      await addHost(story, LOGISTICS);
      await story.hz.moveProxiesOut([PROXY_NAME]);
      await waitAndExpect(story, ['migrated', 'blocked']);

      await story.click('cancel');
      await story.request({ migrations: ['logistics'] });
      await waitAndExpect(story, ['migrated']);
    }));

  it('needs a rollback if someone has moved the standby out', () =>
    runStory({ clusters: ['orders'] }, async (story) => {
      await story.request({ startsInMinutes: 10 });
      await story.useConsole('hz', 'move-out');
      await addHost(story, 'orders:1002');
      await waitAndExpect(story, ['moved-externally'], { minutes: 12 });
      await story.click('retry');

      await waitAndExpect(story, ['blocked']);
      expectButtons(findAlert(story), ['roll-back']);
      expectButtons(findCard(story), ['roll-back']);

      await story.click('roll-back');
      await waitAndExpect(story, ['rolled-back']);
      for (const kind of story.listFollowUps()) await story.closeFollowUps(kind);
      await story.request();
      await waitAndExpect(story, ['migrated']);
    }));
});

it.each([
  { cluster: COUPONS, migrationIndex: 0 },
  { cluster: LOGISTICS, migrationIndex: 1 },
])(
  'explains a blocked group with the password of $cluster, on the card and in the alert',
  ({ cluster, migrationIndex }) =>
    runWithProxyOnSharedHost({}, async (story) => {
      await story.submit();
      await story.cause({ do: 'change', change: 'password', cluster });
      await story.click('approve');

      // This includes the first reminder.
      await waitAndExpect(story, ['blocked', 'blocked'], { minutes: 17 });

      const cause = { code: 'credentials-rejected', migrationIndex };
      expect(findHeadlineProblem(story.getStatus())).toMatchObject(cause);
      expect(story.listMentions('alert').at(-1)?.topic).toMatchObject(cause);
    }),
);
