import { WebAPIPlatformError, WebClient } from '@slack/web-api';
import { expect, it, vi } from 'vitest';
import type { Engine } from '../../../../src/ports/engine.ts';
import type { Cursor } from '../../../../src/ports/storage.ts';
import type { SlackContext } from '../../../../src/slack/context.ts';
import { createPublisher } from '../../../../src/slack/publisher/publisher.ts';
import type { MessageContent } from '../../../../src/slack/text/blocks.ts';
import { runStory, type StoryDriver } from '../../../support/stories/story.ts';
import type { ExampleBuilder } from '../../../support/views/example-builder.ts';
import { ADMIN, createSnapshotView } from '../../../support/views/memory-thread.ts';
import { buildThreadRequest, playThread } from '../../../support/views/thread-script.ts';

/**
 * Returns a function that publishes the builder under a condition, and lists what Slack has accepted.
 * A condition such as `edit|post: is_archived` makes Slack reject those calls.
 */
function startPublisher(builder: ExampleBuilder, driver: StoryDriver) {
  let condition = '';
  let cursor: Cursor = { postedSeq: 0 };
  let callCount = 0;
  let isStalled = false;
  const calls: string[] = [];

  async function receive(call: string, isUrgent?: () => boolean) {
    if (condition === 'bug in a reply' && call.startsWith('post event')) {
      throw new TypeError('A bug.');
    }

    const [pattern = '', error] = condition.split(': ');
    if (error && call.match(pattern)) throw new WebAPIPlatformError({ ok: false, error });
    isStalled = condition === 'stalls in the queue';
    const priority = isUrgent?.() ? 'urgent' : 'routine';
    isStalled = false;
    if (!calls.includes(priority)) calls.push(priority);
    calls.push(call);
    return String(++callCount);
  }

  const engine: Engine = {
    ...driver.getEngine(),
    loadRequest: async () => builder,
    getActivity: (request) => ({
      ...driver.getEngine().getActivity(request),
      hasStall: isStalled,
      requestCount: condition === 'ten requests' ? 10 : 0,
    }),
    getStatus(request) {
      if (condition.startsWith('broken')) throw new TypeError('A bug.');
      return createSnapshotView(request, builder).status;
    },
  };
  const clock = { now: () => new Date(builder.now) };
  const postMessage = ({ channel = '', text = '' }) =>
    receive(
      `tell ${channel}${/canceled.*^\*Follow-ups\*\n☐/ms.test(text) ? ' the result and the checklist' : ''}`,
    );
  const client = new WebClient('xoxb-test');
  vi.spyOn(client.users, 'info').mockRejectedValue(new Error('Slack is slow.'));
  vi.spyOn(client.conversations, 'open').mockResolvedValue({ ok: true });
  vi.spyOn(client.chat, 'postMessage').mockImplementation(async (args) => ({
    ok: true,
    ts: await postMessage(args),
  }));
  const { users, internalErrors: errors, schedulePolicy, timeouts } = driver.getContext();
  const slack: SlackContext = {
    users,
    errors,
    schedulePolicy,
    consoles: {},
    engine,
    clock: { now: () => new Date(Date.parse(builder.now) - (condition === 'clock set back' ? 300_000 : 0)) },
    channel: 'C0ONCALL',
    admins: [ADMIN, 'S0ONCALL'],
    cursors: {
      loadCursor: async () => cursor,
      saveCursor: async (_: string, next: Cursor) => {
        cursor = next;
      },
    },
    clients: { interactive: client, background: client },
  };
  const publish = createPublisher(
    slack,
    {
      post: async (_, render, threadTs, isUrgent) =>
        receive(
          `post ${threadTs && threadTs === cursor.card?.ts ? describeMessage(render()) : 'card'}`,
          isUrgent,
        ),
      async edit({ ts, isUrgent }, render) {
        const description = describeMessage(render());
        await receive(`edit ${ts === cursor.card?.ts ? 'card' : description}`, isUrgent);
        return { ok: true };
      },
      stop() {},
    },
    { monotonicClock: clock, timeouts },
  );
  return async (nextCondition: string) => {
    condition = nextCondition;
    const outcome = await publish(builder.request.id).then(
      (time) => (time ? `again in ${(Number(time) - Date.parse(builder.now)) / 1_000} s` : 'never again'),
      () => 'failure',
    );
    return [...calls.splice(0), outcome];
  };
}

function describeMessage({ text, blocks }: MessageContent): string {
  const { kind = 'reply' } = JSON.parse(blocks[0]?.block_id ?? '{}');
  return kind === 'progress' ? kind : [kind, ...(text.match(/(?<=[@^].0)\w+/g) ?? [])].join(' ');
}

// Each row ends with the calls and outcomes that it is about.
it.each([
  [
    'replaces a deleted card, and asks again only for an approval that is missing',
    `0 min => post card, post event GRACE
     5 min (edit card: message_not_found) => post card, post event GRACE
     approve, migrate, backups unknown, start => post event GRACE, post progress, post checklist
     5 min (edit card: message_not_found) => post card, post progress, post checklist`,
    /post/,
  ],
  [
    'replaces a locked card only for a new reply to an event',
    `approve => post card
     start, run (edit card: edit_window_closed) => nothing
     task fails (edit card: cant_update_message) => post card
     15 min (edit card: edit_window_closed) => nothing`,
    /post card/,
  ],
  [
    'repeats an identical edit only after five minutes or a failure',
    `0 min => nothing
     0 min => edit card
     4 min => nothing
     1 min (edit: internal_error) => failure
     0 min => edit card
     5 min (clock set back) => edit card`,
    /edit|failure/,
  ],
  [
    'posts only the missing replies after a transient failure',
    `approve, busy (post alert: internal_error) => post card
     0 min => post alert ADA GRACE, post event GRACE, post event GRACE
     next, migrate (post progress: internal_error) => nothing
     0 min => post progress
     start (edit progress: message_not_found) => post progress
     0 min (edit: invalid_auth) => nothing`,
    /post|tell/,
  ],
  [
    'sends direct messages once for each outage of the channel, and for each update',
    `0 min (post: is_archived) => tell U0ADA, tell U0ADMIN, tell U0GRACE
     5 min (post: is_archived) => nothing
     5 min => post card, post event GRACE
     5 min (edit: is_archived) => tell U0ADA, tell U0ADMIN, tell U0GRACE
     approve, migrate, backups unknown (edit|tell U0AD: is_archived) => tell U0GRACE
     5 min (edit|tell U0AD: is_archived) => nothing
     cancel (edit|tell U0AD: is_archived) => tell U0GRACE the result and the checklist`,
    /tell|post/,
  ],
  [
    'tells an approver who was not asked',
    'Linus approves (post: is_archived) => tell U0GRACE, tell U0LINUS',
    /GRACE|LINUS/,
  ],
  [
    'keeps posting while a canceled request finishes its migration',
    'approve, move out, cancel, sh down => post alert ADA GRACE',
    /post alert/,
  ],
  [
    'keeps a reply that no one can receive, and is silent about an ended request',
    `approve => post card, post event GRACE, post event GRACE
     cancel (edit|tell: restricted_action) => nothing
     0 min => post event ADA
     5 min (edit: is_archived) => nothing`,
    /tell|post/,
  ],
  [
    'alerts while it cannot render a request, and gives the all-clear after a minute',
    `0 min => post card, post event GRACE
     0 min (broken|post: internal_error) => nothing
     0 min (broken) => post reply ADA ADMIN ONCALL
     14 min (broken) => nothing
     1 min (broken) => post reply ADA ADMIN ONCALL
     0 min => nothing
     1 min => post all-clear ADA`,
    /post/,
  ],
  ['alerts in the channel if it cannot render the first card', '0 min (broken) => post card', /post/],
  [
    'posts one reminder each morning, until nothing is left',
    `approve, migrate the rest, unmanaged => nothing
     720 min (post daily: internal_error) => nothing
     0 min => post daily-reminder ADA GRACE ADMIN ONCALL
     60 min => nothing
     1440 min => post daily-reminder ADA GRACE ADMIN ONCALL
     close follow-ups, 1440 min => nothing`,
    /daily/,
  ],
  [
    "returns as often as the request can change and Slack's limit allows",
    `0 min => again in 300 s
     approve, busy, downtime => again in 60 s
     resume, next, start, run => again in 3 s
     0 min (ten requests) => again in 30 s
     task fails => again in 15 s
     0 min (ten requests) => again in 30 s
     hand off, cancel => never again`,
    /again/,
  ],
  [
    'lets the messages of a request jump the queue while it needs someone',
    `approve, downtime => urgent
     resume, migrate, start, run => routine
     slow subtask => urgent
     restart, managed twice => urgent
     fixed, task fails => urgent
     hand off, resume => routine
     5 min (stalls in the queue) => urgent
     0 min (broken) => urgent`,
    /urgent|routine/,
  ],
])('%s', (_, script, pattern) =>
  runStory({}, (driver) => {
    const builder = buildThreadRequest();
    const publish = startPublisher(builder, driver);
    return playThread(script, builder, async (condition) =>
      (await publish(condition)).filter((call) => pattern.test(call)),
    );
  }),
);

it.each([
  { state: 'an open request', step: 'approve' },
  { state: 'an ended request', step: 'cancel' },
])('keeps one alert open for as long as a reply to $state fails', ({ step }) =>
  runStory({}, (driver) => {
    const builder = buildThreadRequest();
    const publish = startPublisher(builder, driver);
    const script = `${step} (bug in a reply) => post reply
      1 min (bug in a reply) => nothing
      1 min (bug in a reply) => nothing`;

    return playThread(script, builder, async (condition) => {
      const calls = await publish(condition);
      expect(calls.at(-1)).toBe('failure');
      return calls.flatMap((call) => call.match(/^\w+ (?:reply|all-clear)/) ?? []);
    });
  }),
);

it('gives the all-clear for an ended request after the replies that had failed', () =>
  runStory({}, (driver) => {
    const builder = buildThreadRequest();
    const publish = startPublisher(builder, driver);
    const script = `0 min => post event GRACE
      cancel (bug in a reply) => nothing
      1 min => post event ADA, post all-clear ADA`;

    return playThread(script, builder, async (condition) =>
      (await publish(condition)).filter((call) => /post (event|all-clear)/.test(call)),
    );
  }));
