/** The messages that are edited in place are current. They are compared with a fresh rendering, whatever its words. */

import { isInProgress } from '../../../src/domain/migration/migration.ts';
import { formatProgressMessage } from '../../../src/slack/messages/progress-message.ts';
import type { ReplyTopic } from '../../../src/slack/messages/reply.ts';
import { formatChecklist, formatFinalMessage } from '../../../src/slack/messages/timeline.ts';
import type { RequestView } from '../../../src/slack/messages/view-context.ts';
import { renderCard } from '../../../src/slack/views/card.ts';
import { renderReply } from '../../../src/slack/views/reply.ts';
import { getStatus } from '../actors/slack-user.ts';
import { HOUR, MINUTE, now, SECOND } from '../virtual-time.ts';
import type { Entry } from '../world/journal.ts';
import { type Message, readTopic } from '../world/slack.ts';
import type { World } from '../world/world.ts';
import {
  getIdleMs,
  hadOcpFault,
  hadOnly,
  hadStep,
  hasReached,
  listEvents,
  listPosts,
  mayRepeatMessages,
  wasRedirected,
} from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';
import { findOpenAlert, listAlertsSinceAllClear } from './thread.ts';

/** Returns what a message about the request would be rendered from now. */
export function toView({ request, status }: ShownSubject, { bot }: World): RequestView {
  return { spec: request.spec, status, now: bot.clock.now(), timezone: 'UTC', consoles: bot.getConsoles() };
}

/** Lists the request's replies that are about this kind of topic now. */
export function listReplies({ request }: Subject, { slack }: World, kind: ReplyTopic['kind']): Message[] {
  return slack.messages.filter(
    (message) => message.requestId === request.id && !message.isDeleted && readTopic(message)?.kind === kind,
  );
}

/** Whether a message has exactly these blocks. */
export function shows(message: Message | undefined, { blocks }: { readonly blocks: unknown }): boolean {
  return message?.blocks === JSON.stringify(blocks);
}

/** The newest progress message shows the steps of the migration that is under way. */
export function showsCurrentProgress(subject: ShownSubject, world: World): boolean {
  const { status, index } = subject;
  const open = status.clusters.filter(
    ({ migrationIndex, endedAt }) => !endedAt && status.steps[migrationIndex]?.length,
  );
  if (open[0]?.migrationIndex !== index || status.endedAt !== undefined || wasRedirected(world)) return true;
  const message = listReplies(subject, world, 'progress').at(-1);
  const topic = message && readTopic(message);
  const last = listPosts(subject, world).findLast(({ place }) => place === 'thread')?.topic;
  // An open alert stays the last reply. Otherwise a new message follows any other reply.
  const hasAlert =
    status.problems.length > 0 ||
    listPosts(subject, world).some((post) => post.topic?.kind === 'alert' && post.at > now() - 30 * MINUTE);
  if (hasAlert && hadStep(world, 'delete-progress', 'lock-progress')) return true;
  // If the alert came before the migration's first steps, or before Moveout knew that they were posted, they wait for its answer.
  const isAlerted =
    findOpenAlert(subject, world) !== undefined &&
    listAlertsSinceAllClear(subject, world).some(
      ({ topic }) => topic?.kind === 'alert' && topic.state !== 'blocked',
    );
  const startedAt = listEvents(subject, world, 'started')[0]?.at;
  const isShown =
    topic?.kind === 'progress' && topic.active === index && !mayRepeatMessages(world, startedAt);
  if (isAlerted && !isShown) return true;
  if (!hasAlert && last?.kind !== 'progress' && !mayRepeatMessages(world)) return false;
  const results = topic?.kind === 'progress' ? topic.results : [];
  return shows(
    message,
    renderReply(formatProgressMessage(toView(subject, world), { results, active: index })),
  );
}

/** Open follow-ups are in one checklist, which is kept current until the last one is resolved. */
export function showsCurrentChecklist(subject: ShownSubject, world: World): boolean {
  const isDue = subject.status.endedAt !== undefined || subject.request.migrations.length > 1;
  // The closing message of a canceled request waits up to ten minutes for an unexpected location to be confirmed.
  const isHeldBack =
    subject.request.closed !== undefined &&
    (world.journal.list('console').length > 0 ||
      hadOcpFault(world, now() - MINUTE, { modes: ['empty', 'stale', 'restored'] })) &&
    getIdleMs(subject, world) < 11 * MINUTE;
  // Its times gain a weekday at midnight, and only an hourly check that succeeds brings that about.
  const mayHaveAged = hadStep(world, 'storage', 'set-clock') && !hasReached(world, 'morning');
  if (
    !isDue ||
    isHeldBack ||
    mayHaveAged ||
    subject.shown !== subject.status.clusters[0] ||
    wasRedirected(world)
  )
    return true;
  const checklists = listReplies(subject, world, 'checklist');
  const postedAt = listPosts(subject, world).findLast(({ topic }) => topic?.kind === 'checklist')?.at ?? 0;
  // Moveout cannot edit a message if it was killed before it could store the message's timestamp.
  const isLost = world.journal
    .list('process')
    .some(({ at, state }) => state === 'killed' && Math.abs(at - postedAt) < SECOND / 10);
  if (subject.status.followUps.length === 0 && (checklists.length === 0 || isLost)) return true;
  const isCurrent = shows(checklists.at(-1), renderReply(formatChecklist(toView(subject, world))));
  return isCurrent && (checklists.length === 1 || mayRepeatMessages(world));
}

/** The progress messages list the result of each migration that Moveout or an operator ended, once. */
export function listsEveryResult(subject: Subject, world: World): boolean {
  if (listEvents(subject, world, 'ended').length === 0 || wasRedirected(world)) return true;
  const count = listReplies(subject, world, 'progress')
    .map(readTopic)
    .filter((topic) => topic?.kind === 'progress' && topic.results.includes(subject.index)).length;
  const mayBeDeleted =
    hadStep(world, 'delete-progress') && !hadOnly(world, 'delete-progress', 'slow-subtask');
  return count === 1 || (count > 1 && mayRepeatMessages(world)) || mayBeDeleted;
}

/** The thread is a timeline: events are reported in their order, and the final message follows all results. */
export function keepsThreadInOrder(post: Entry<'post'>, subject: Subject, world: World): boolean {
  const { topic } = post;
  if (topic?.kind !== 'event' || mayRepeatMessages(world)) return true;
  const isLate = listPosts(subject, world).some(
    (other) => other.topic?.kind === 'event' && other.topic.seq > topic.seq,
  );
  const isFinal = subject.request.endedAt !== undefined && topic.seq === subject.request.seq;
  return !isLate && (!isFinal || listsEveryResult(subject, world));
}

/** No new progress message pushes the alert of a migration that is still stalled out of sight. */
export function keepsAlertsInSight(post: Entry<'post'>, subject: Subject, world: World): boolean {
  const { topic } = post;
  if (
    topic?.kind !== 'progress' ||
    topic.active !== subject.index ||
    topic.results.length > 0 ||
    mayRepeatMessages(world)
  )
    return true;
  const previous = listPosts(subject, world).findLast(
    (other) => other !== post && other.place === 'thread',
  )?.topic;
  return (
    previous?.kind !== 'alert' ||
    previous.migrationIndex !== subject.index ||
    (previous.state !== 'stalled' && previous.code !== 'slow-subtask')
  );
}

/** Once a request has ended, no message shows a migration as under way, unless Slack no longer allows editing it. */
export function retiresOldProgress(subject: ShownSubject, world: World): boolean {
  const topics = listReplies(subject, world, 'progress').map(readTopic);
  return (
    mayRepeatMessages(world) ||
    topics.every((topic) => topic?.kind === 'progress' && topic.active === undefined)
  );
}

/** The card in Slack has the icon and the buttons that it would have if it were posted now. */
export function showsCurrentCard(subject: ShownSubject, world: World): boolean {
  const card = world.slack.findCard(subject.request.id);
  // After 30 days its clusters are no longer tracked, and the card rightly keeps what was last known.
  if (world.bot.clock.now().getTime() - Date.parse(subject.request.endedAt ?? '') > 30 * 24 * HOUR)
    return true;
  // Rendering is slow, so it is done for only one cluster of the request.
  if (
    subject.shown !== subject.status.clusters[0] ||
    card?.isDeleted ||
    world.faults.list('slack').length > 0
  )
    return true;
  const { text, blocks } = renderCard(toView(subject, world), {});
  const listButtons = (json = '') => json.match(/"(action_id|value)":"[^"]*"/g)?.join();
  return (
    card?.text.split(' ')[0] === text.split(' ')[0] &&
    listButtons(card?.blocks) === listButtons(JSON.stringify(blocks))
  );
}

/** A deleted card of an open request is posted again, and its new thread shows the progress. */
export function replacesDeletedCard({ request, migration }: Subject, world: World): boolean {
  const { slack, faults } = world;
  const card = slack.findCard(request.id);
  if (request.endedAt !== undefined || card === undefined || faults.list('slack').length > 0) return true;
  const hasProgress = slack.messages
    .slice(slack.messages.indexOf(card))
    .some((message) => readTopic(message)?.kind === 'progress');
  return (
    !card.isDeleted &&
    (hasProgress || !isInProgress(migration) || !hadOnly(world, 'delete-card', 'fail-task'))
  );
}

/** No message shows a value that was not filled in. */
export function fillsInEveryValue(_subject: Subject, { slack }: World): boolean {
  return !slack.messages.some(({ text, blocks }) => /\b(NaN|undefined|Invalid Date)\b/.test(text + blocks));
}

/** The progress message is edited in place for as long as it is the last reply. */
export function editsProgressInPlace(post: Entry<'post'>, subject: Subject, world: World): boolean {
  // The message of a migration that could not start is closed.
  const wasClosed = subject.request.migrations.some(({ history }) => history.stall !== undefined);
  if (
    post.topic?.kind !== 'progress' ||
    wasClosed ||
    mayRepeatMessages(world) ||
    hadStep(world, 'delete-progress')
  )
    return true;
  return (
    listPosts(subject, world).findLast((other) => other !== post && other.place === 'thread')?.topic?.kind !==
    'progress'
  );
}

/** A credential import alone gets no checklist. */
export function postsNoEmptyChecklist({ topic }: Entry<'post'>, { request }: Subject, world: World): boolean {
  const status =
    topic?.kind === 'checklist' && hadOnly(world, 'fail-task') ? getStatus(world, request) : undefined;
  return status === undefined || status.followUps.length + status.manualSteps.length > 0;
}

/** If the channel rejects the final message and the checklist, they arrive as a direct message. */
export function redirectsFinalMessage(subject: ShownSubject, world: World): boolean {
  const endedAt = listEvents(subject, world, 'ended').at(-1)?.at ?? 0;
  const isRejected = world.faults
    .list('slack', endedAt + MINUTE)
    .some(({ mode, from }) => mode === 'channel-rejects' && from < endedAt);
  const isSimple =
    subject.request.migrations.length === 1 &&
    subject.migration.outcome === 'migrated' &&
    world.faults.list('slack', 0).length === 1;
  if (!isRejected || !isSimple || !hadOnly(world, 'slack')) return true;
  const view = toView(subject, world);
  const expected = [
    formatFinalMessage(view),
    ...(view.status.followUps.length > 0 ? [formatChecklist(view)] : []),
  ];
  const direct = listPosts(subject, world).filter(({ place }) => place === 'direct');
  return expected.every(({ text }) => direct.some((post) => post.text.includes(`${text.split('\n')[0]}\n`)));
}
