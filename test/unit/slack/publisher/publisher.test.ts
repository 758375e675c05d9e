/**
 * The calls that the publisher makes to Slack, and how it copes when they fail. At 21:00, Ada has requested five
 * migrations, and asked Grace to approve them. The administrators are the user ADMIN and the group ONCALL.
 *
 * A run sends what is due in this order: the card, alerts, events, progress, the checklist, the result, and the daily
 * reminder. A failed call ends the run, unless it only reveals a deleted or locked message.
 */
import { WebAPIPlatformError, WebClient } from '@slack/web-api';
import { describe, expect, it, vi } from 'vitest';
import { createEngine } from '../../../../src/engine/engine.ts';
import type { Engine } from '../../../../src/ports/engine.ts';
import type { Cursor } from '../../../../src/ports/storage.ts';
import type { PriorityCheck } from '../../../../src/slack/client/rate-limiter.ts';
import type { SlackContext } from '../../../../src/slack/context.ts';
import { DEFAULT_PUBLISHER_INTERVALS } from '../../../../src/slack/publisher/intervals.ts';
import { createPublisher } from '../../../../src/slack/publisher/publisher.ts';
import type { MessageContent } from '../../../../src/slack/text/blocks.ts';
import { createIdleEngine } from '../../../support/app/idle-engine.ts';
import { createIdleSlack } from '../../../support/app/idle-slack.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { runStory, type StoryDriver } from '../../../support/stories/story.ts';
import type { ExampleBuilder } from '../../../support/views/example-builder.ts';
import { createSnapshotView, THREAD_ADMIN } from '../../../support/views/memory-thread.ts';
import { buildThreadRequest, playThread } from '../../../support/views/thread-script.ts';

interface PublisherCase {
  readonly title: string;
  /** The calls and outcomes that the results list. All others are left out. */
  readonly shows: RegExp;
  readonly script: string;
}

/**
 * Returns a function that publishes the request under a condition, and lists the accepted calls and the outcome.
 *
 * A condition holds for its line only. `(edit|post: is_archived)` makes Slack reject every edit and every post with
 * that code. `(status throws)` and `(bug in a reply)` are internal errors in the whole request, or in one reply.
 *
 * The list has these entries:
 * - `post card`, `edit card`, `post progress`, `post alert ADA GRACE`: a message, followed by the users whom it
 *   mentions. An `event` is the reply to a stored event: the request for approval (GRACE), her approval (GRACE), or the
 *   result (ADA). A plain `reply` is the alert about an internal error.
 * - `DM to U0ADA`: a direct message. Its content is named only if it has both the result and the checklist.
 * - `urgent`, `routine` or `low`: the priority of the messages.
 * - `again in 3 s`, `never again` or `failure`: when the publisher wants to run next, or that it has thrown.
 */
function startPublisher(builder: ExampleBuilder, driver: StoryDriver) {
  let condition = '';
  let cursor: Cursor = { postedSeq: 0 };
  let callCount = 0;
  let isStalled = false;
  const calls: string[] = [];

  async function receive(call: string, getPriority?: PriorityCheck) {
    if (condition === 'bug in a reply' && call.startsWith('post event')) {
      throw new TypeError('A bug.');
    }

    const [, pattern = '', error] = /(?:^|; )([^;]+): (\w+)$/.exec(condition) ?? [];
    if (error && call.match(pattern)) throw new WebAPIPlatformError({ ok: false, error });
    isStalled = condition === 'stalls while queued';
    const priority = getPriority?.() ?? 'routine';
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
      if (condition.startsWith('status throws')) throw new TypeError('A bug.');
      return createSnapshotView(request, builder).status;
    },
  };
  const clock = { now: () => new Date(builder.now) };
  const postMessage = ({ channel = '', text = '' }) =>
    receive(
      `DM to ${channel}${/canceled.*^\*Follow-ups\*\n☐/ms.test(text) ? ' with the result and the checklist' : ''}`,
    );
  const client = new WebClient('xoxb-test');
  vi.spyOn(client.users, 'info').mockRejectedValue(new Error('Slack is slow.'));
  vi.spyOn(client.chat, 'getPermalink').mockResolvedValue({ ok: true });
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
    clock: {
      now: () => new Date(Date.parse(builder.now) - (condition === 'clock set back 5 min' ? 300_000 : 0)),
    },
    channel: 'C0ONCALL',
    admins: [THREAD_ADMIN, 'S0ONCALL'],
    cursors: {
      loadCursor: async () => cursor,
      saveCursor: async (_: string, next: Cursor) => {
        cursor = next;
      },
    },
    clients: { interactive: client, background: client },
  };
  const start = () =>
    createPublisher(
      slack,
      {
        post: async (_, render, threadTs, getPriority) =>
          receive(
            `post ${threadTs && threadTs === cursor.card?.ts ? describeMessage(render()) : 'card'}`,
            getPriority,
          ),
        async edit({ ts, getPriority }, render) {
          const description = describeMessage(render());
          await receive(`edit ${ts === cursor.card?.ts ? 'card' : description}`, getPriority);
          return { ok: true };
        },
        stop() {},
      },
      { monotonicClock: clock, timeouts: { ...timeouts, ...DEFAULT_PUBLISHER_INTERVALS } },
    );
  let publish = start();
  return async (nextCondition: string) => {
    condition = nextCondition;
    if (condition === 'new process') publish = start();
    const outcome = await publish(builder.request.id).then(
      (time) => (time ? `again in ${(Number(time) - Date.parse(builder.now)) / 1_000} s` : 'never again'),
      () => 'failure',
    );
    return [...calls.splice(0), outcome];
  };
}

/** Returns a message's topic, followed by the users and groups that it mentions. */
function describeMessage({ text, blocks }: MessageContent): string {
  const { kind = 'reply' } = JSON.parse(blocks[0]?.block_id ?? '{}');
  return kind === 'progress' ? kind : [kind, ...(text.match(/(?<=[@^].0)\w+/g) ?? [])].join(' ');
}

function testPublisherScripts(cases: readonly PublisherCase[]): void {
  it.each(cases)('$title', ({ shows, script }) =>
    runStory({}, (driver) => {
      const builder = buildThreadRequest();
      const publish = startPublisher(builder, driver);

      return playThread(script, builder, async (condition) =>
        (await publish(condition)).filter((call) => shows.test(call)),
      );
    }),
  );
}

describe('the card', () => {
  testPublisherScripts([
    {
      // In the third line, the event is Grace's approval. The last line repeats no event, because nothing is left to
      // ask.
      title:
        'is posted again with its thread after it was deleted, and asks again only for an approval that is missing',
      shows: /post/,
      script: `0 min => post card, post event GRACE
               5 min (edit card: message_not_found) => post card, post event GRACE
               approve, migrate, backups unknown, start => post event GRACE, post progress, post checklist
               5 min (edit card: message_not_found) => post card, post progress, post checklist`,
    },
    {
      title:
        'is replaced when Slack has locked it only for news such as an alert, not for progress or a reminder',
      shows: /post card/,
      script: `approve => post card
               start, move-out runs (edit card: edit_window_closed) => nothing
               task fails (edit card: cant_update_message) => post card
               15 min (edit card: edit_window_closed) => nothing`,
    },
    {
      // The first line posts the card, and the second is its first edit. An identical edit reveals a deleted card.
      title:
        'gets an identical edit again only after a failure, or after five minutes, even if the clock was set back',
      shows: /edit|failure/,
      script: `0 min => nothing
               0 min => edit card
               4 min => nothing
               1 min (edit: internal_error) => failure
               0 min => edit card
               5 min (clock set back 5 min) => edit card`,
    },
  ]);

  it('gets no identical edit after the last messages of another request', async () => {
    const canceled = buildRequest({}, { id: 'MO-000000' }).cancel();
    const { engine, requestStore, id } = await createIdleEngine(buildRequest(), [canceled]);
    await requestStore.saveCursor(id, { postedSeq: 1, card: { channel: 'C0ONCALL', ts: 'open' } });
    await requestStore.saveCursor(canceled.id, {
      postedSeq: 1,
      card: { channel: 'C0ONCALL', ts: 'canceled' },
    });
    const editedCards: string[] = [];
    const publish = createPublisher(
      { ...(await createIdleSlack()), engine: createEngine(engine), cursors: requestStore },
      {
        post: async () => 'reply',
        async edit({ ts }, render) {
          render();
          editedCards.push(ts);
          return { ok: true };
        },
        stop() {},
      },
      { ...engine, timeouts: { ...engine.timeouts, ...DEFAULT_PUBLISHER_INTERVALS } },
    );

    await publish(id);
    await publish(canceled.id);
    await publish(id);

    expect(editedCards).toEqual(['open', 'canceled']);
  });
});

describe('the thread', () => {
  testPublisherScripts([
    {
      // Neither an outage nor a rejected token is the channel's fault, so there are no direct messages. A
      // failed call ends the run, so the replies after it wait for the next one. The two events are the request for
      // approval and the approval. The first migration stays blocked, so its alert gets no all-clear. A progress
      // message that was deleted is posted again.
      title: 'gets only the missing replies after a transient failure, its alert first',
      shows: /post|DM/,
      script: `approve, blocked as busy (post alert: internal_error) => post card
               0 min => post alert ADA GRACE, post event GRACE, post event GRACE
               next migration, migrate (post progress: internal_error) => nothing
               0 min => post progress
               start (edit progress: message_not_found) => post progress
               0 min (edit: invalid_auth) => nothing`,
    },
    {
      title: 'still gets alerts while a canceled request finishes the migration that it had started',
      shows: /post alert/,
      script: `approve, move out, cancel, sh down => post alert ADA GRACE`,
    },
    {
      // The second line ends shortly before 10:00.
      title:
        'gets one reminder each morning, even if its first attempt fails or its card is replaced, until no follow-up is left',
      shows: /daily-reminder/,
      script: `approve, migrate the rest, unmanaged => nothing
               12 h (post daily-reminder: internal_error) => nothing
               0 min => post daily-reminder ADA GRACE ADMIN ONCALL
               60 min => nothing
               5 min (edit card: message_not_found) => nothing
               24 h => post daily-reminder ADA GRACE ADMIN ONCALL
               close follow-ups, 24 h => nothing`,
    },
  ]);
});

// Direct messages go to the requester, the administrators who are users (so not to ONCALL), the approvers who were
// asked, and anyone else who has approved, in this order. Each gets one message with all the replies that are due.
// These count as delivered once anyone has received them, so the others never get them later.
describe('a channel that rejects messages for good', () => {
  testPublisherScripts([
    {
      // Lines 1 to 3: the first outage. After it, a new card asks again for the approval that is still missing.
      // Line 4: the card's edit, which is repeated every five minutes, reveals a second outage. From now on, that edit
      // ends each run before anything is posted.
      // Lines 5 and 6: only Grace can be reached. The update is her approval, and she gets it once.
      // Line 7: the checklist and the progress need edits, so they are no updates. But the result relies on the
      // checklist, which is therefore added once the request has ended.
      title: 'is replaced by direct messages: once when each outage begins, and then for each update',
      shows: /DM|post/,
      script: `0 min (post: is_archived) => DM to U0ADA, DM to U0ADMIN, DM to U0GRACE
               5 min (post: is_archived) => nothing
               5 min => post card, post event GRACE
               5 min (edit: is_archived) => DM to U0ADA, DM to U0ADMIN, DM to U0GRACE
               approve, migrate, backups unknown (edit|DM to U0ADA|DM to U0ADMIN: is_archived) => DM to U0GRACE
               5 min (edit|DM to U0ADA|DM to U0ADMIN: is_archived) => nothing
               cancel (edit|DM to U0ADA|DM to U0ADMIN: is_archived) => DM to U0GRACE with the result and the checklist`,
    },
    {
      title: 'causes a direct message both to the approver who was asked and to another who has approved',
      shows: /GRACE|LINUS/,
      script: `Linus approves (post: is_archived) => DM to U0GRACE, DM to U0LINUS`,
    },
    {
      // The result reaches neither the channel nor any user, so it stays due. The last outage is not announced, because
      // the request has ended, and no one needs its card anymore.
      title:
        'later gets a reply that no one could receive, and causes no direct message once nothing is left to say',
      shows: /DM|post/,
      script: `approve => post card, post event GRACE, post event GRACE
               cancel (edit|DM: restricted_action) => nothing
               0 min => post event ADA
               5 min (edit: is_archived) => nothing`,
    },
  ]);
});

describe('an internal error', () => {
  testPublisherScripts([
    {
      // Grace is not mentioned, because she has not approved yet. An all-clear does not mention the administrators.
      title:
        'gets an alert as soon as Slack accepts one, a reminder after 15 minutes, and an all-clear a minute after its end',
      shows: /post/,
      script: `0 min => post card, post event GRACE
               0 min (status throws; post: internal_error) => nothing
               0 min (status throws) => post reply ADA ADMIN ONCALL
               14 min (status throws) => nothing
               1 min (status throws) => post reply ADA ADMIN ONCALL
               0 min => nothing
               1 min => post all-clear ADA`,
    },
    {
      // `post card` stands for any message outside a thread. Here, that is the alert.
      title: 'gets its alert in the channel if not even the first card can be rendered',
      shows: /post/,
      script: `0 min (status throws) => post card`,
    },
    {
      title: 'in the result of an ended request gets its all-clear only after that result has been posted',
      shows: /post (event|all-clear)/,
      script: `0 min => post event GRACE
               cancel (bug in a reply) => nothing
               1 min => post event ADA, post all-clear ADA`,
    },
  ]);

  it.each([
    { state: 'an open request', step: 'approve' },
    { state: 'an ended request', step: 'cancel' },
  ])('in a reply to $state gets one alert, which stays open for as long as that reply fails', ({ step }) =>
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
});

describe('the pace of the publisher', () => {
  testPublisherScripts([
    {
      // The pause between two runs is 300 seconds for an idle request, 60 if that has an open alert, 3 for a running
      // migration, and 15 for a stalled one. All requests share Slack's limit, so each of ten gets at most one turn in
      // 10 × 3 seconds.
      title: "is as fast as the request can change and Slack's limit allows",
      shows: /again/,
      script: `0 min => again in 300 s
               approve, blocked as busy, pause after downtime => again in 60 s
               resume, next migration, start, move-out runs => again in 3 s
               0 min (ten requests) => again in 30 s
               task fails => again in 15 s
               0 min (ten requests) => again in 30 s
               hand off, cancel => never again`,
    },
    {
      // `restart` forgets the slow subtask. In `(stalls while queued)`, the stall begins after the request was loaded.
      title: "lets a request's messages jump the queue only while it needs someone's attention",
      shows: /urgent|routine/,
      script: `approve, pause after downtime => urgent
               resume, migrate, start, move-out runs => routine
               slow subtask => urgent
               restart, managed twice => urgent
               fixed, task fails => urgent
               hand off, resume => routine
               5 min (stalls while queued) => urgent
               0 min (status throws) => urgent`,
    },
    {
      title: "lets others go first while it repeats an ended request's messages after a restart",
      shows: /urgent|routine|low/,
      script: `approve, migrate, backups unknown => routine
               5 min (new process) => routine
               cancel, 1 min (new process) => routine
               5 min (new process) => low
               5 min => routine`,
    },
  ]);
});
