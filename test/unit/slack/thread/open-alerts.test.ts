/** Which alerts have buttons, and which also appear in the channel. */
import { expect, it } from 'vitest';
import type { Reply } from '../../../../src/slack/messages/reply.ts';
import { planReminder } from '../../../../src/slack/thread/alerts.ts';
import { isAlertReplaced } from '../../../../src/slack/thread/open-alerts.ts';
import { renderReply } from '../../../../src/slack/views/reply.ts';
import { buildFixture, type Size } from '../../../gallery/requests.ts';
import { Story } from '../../../gallery/story.ts';
import { MemoryThread } from '../../../support/memory-thread.ts';

const OUTAGE = { reason: 'unreachable', failure: { message: 'Timed out.', ocp: 'sh' } } as const;

const findButtons = (reply: Reply | undefined) =>
  reply && renderReply(reply).blocks.find(({ type }) => type === 'actions');

async function startThread(tell: (story: Story) => Story, size: Size = 'single') {
  const story = tell(new Story(buildFixture('running', size).request.spec, 0).approve());
  const thread = new MemoryThread();
  await thread.sync(story);
  const listAlerts = () =>
    thread.posts.flatMap(({ topic, isBroadcast = false }, index) => {
      const reply = thread.replies[index];
      const isOpen = reply?.topic?.kind === 'alert';
      return topic?.kind === 'alert'
        ? { ts: String(index), isBroadcast, isOpen, buttons: findButtons(reply) }
        : [];
    });
  return { story, thread, listAlerts };
}

it('moves the buttons to each reminder, and keeps only the first alert in the channel', async () => {
  const { story, thread, listAlerts } = await startThread((story) => story.moveOut().stall(OUTAGE));
  await thread.sync(story.wait(15));
  await thread.sync(story.wait(60));
  expect(listAlerts()).toMatchObject([
    { isBroadcast: true, isOpen: true, buttons: undefined },
    { isBroadcast: false, isOpen: false, buttons: undefined },
    { isBroadcast: false, isOpen: true, buttons: expect.anything() },
  ]);
  expect(listAlerts().map(({ ts }) => isAlertReplaced(ts, thread.getCursor()))).toEqual([true, true, false]);
  expect(isAlertReplaced('9', thread.getCursor()), 'an alert that is not stored yet').toBe(false);
});

it.each<[string, (story: Story) => Story]>([
  ['a decision', (story) => story.choose('roll-back')],
  ['a hand-off', (story) => story.record({ type: 'ended', outcome: 'handed-off' })],
  ['a recovery', (story) => story.record({ type: 'stall-cleared' }).wait(2)],
])('closes an alert after %s', async (_, answer) => {
  const { story, thread, listAlerts } = await startThread((story) => story.moveOut().stall(OUTAGE));
  await thread.sync(answer(story));
  expect(listAlerts()).toMatchObject([{ isOpen: false, buttons: undefined }]);
  expect(thread.getCursor().alerts).toBeUndefined();
});

it('gives an alert new buttons when its problem recurs without another mention', async () => {
  const { story, thread, listAlerts } = await startThread((story) => story.moveOut().stall(OUTAGE));
  const [before] = listAlerts();
  await thread.sync(story.record({ type: 'stall-cleared' }));
  expect(listAlerts()).toMatchObject([{ buttons: undefined }]);
  await thread.sync(story.stall(OUTAGE));
  expect(listAlerts()).toMatchObject([{ buttons: expect.anything() }]);
  expect(listAlerts()[0]?.buttons).not.toEqual(before?.buttons);
});

it('keeps a note below the buttons of an alert in the channel', async () => {
  const { thread } = await startThread((story) => story.moveOut().stall(OUTAGE));
  const blocks = thread.replies.filter(findButtons).flatMap((reply) => renderReply(reply).blocks);
  expect(blocks.at(-1)?.type).toBe('context');
});

it('keeps an alert out of the channel until the cluster is unmanaged', async () => {
  const { story, thread, listAlerts } = await startThread((story) =>
    story.start().run('move-out').stall({ reason: 'task-failed' }),
  );
  expect(listAlerts()).toMatchObject([{ isBroadcast: false, buttons: expect.anything() }]);
  await thread.sync(story.wait(1).observe({ locations: story.locate('none') }));
  expect(listAlerts()).toMatchObject([{ isOpen: false }, { isBroadcast: true }]);
});

it('edits only one alert for migrations that are blocked in the same way', async () => {
  const block = (story: Story) =>
    story.stall({ reason: 'blocked', failure: { message: story.keys.join() } }).next();
  const { thread, listAlerts } = await startThread((story) => block(block(block(story))), 'batch');
  expect(listAlerts()).toHaveLength(3);
  expect(thread.getCursor().alerts).toHaveLength(1);
});

it('gives the newest notice about a pause the buttons, until the request is resumed', async () => {
  const { story, thread } = await startThread((story) => story.add({ type: 'paused' }, 'moveout'));
  await thread.sync(story.wait(16));
  expect(thread.replies.slice(-2).map(findButtons)).toEqual([undefined, expect.anything()]);
  await thread.sync(story.add({ type: 'resumed' }));
  expect(thread.replies.filter(findButtons)).toEqual([]);
});

it('tells the channel when two OCPs manage a cluster after its migration, and when that ends', async () => {
  const { story, thread } = await startThread((story) => story.migrate());
  await thread.sync(story.track(() => [{ kind: 'managed-twice', ocps: ['hz', 'sh'] }]));
  await thread.sync(story.track(() => []));
  const broadcasts = thread.posts.filter(({ isBroadcast }) => isBroadcast);
  expect(broadcasts.map(({ topic }) => topic?.kind)).toEqual(['managed-twice', 'managed-once']);
});

it('mentions a user group of administrators in a reminder', () => {
  const { view } = buildFixture('problem-task-failed');
  const later = { ...view, now: new Date(view.now.getTime() + 3_600_000) };
  expect(planReminder(later, {}, ['S0ONCALL'])?.replies[0]?.text).toContain('<!subteam^S0ONCALL>');
});
