/** The messages that are edited in place are current. They are compared with a fresh rendering, whatever its words. */
import { formatProgressMessage } from '../../../src/slack/messages/progress-message.ts';
import { formatChecklist, type ReplyTopic } from '../../../src/slack/messages/timeline.ts';
import type { RequestView } from '../../../src/slack/messages/view-context.ts';
import { renderCard } from '../../../src/slack/views/card.ts';
import { renderReply } from '../../../src/slack/views/reply.ts';
import { type Message, readTopic } from '../world/slack.ts';
import type { World } from '../world/world.ts';
import { listEvents, mayRepeatMessages, wasRedirected } from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

function toView({ request, status }: ShownSubject, { bot }: World): RequestView {
  return { spec: request.spec, status, now: bot.clock.now(), timezone: 'UTC' };
}

function listReplies({ request }: Subject, { slack }: World, kind: ReplyTopic['kind']): Message[] {
  return slack.messages.filter(
    (message) => message.requestId === request.id && readTopic(message)?.kind === kind,
  );
}

function shows(message: Message | undefined, { blocks }: { readonly blocks: unknown }): boolean {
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
  const results = topic?.kind === 'progress' ? topic.results : [];
  return shows(
    message,
    renderReply(formatProgressMessage(toView(subject, world), { results, active: index })),
  );
}

/** Open follow-ups are in one checklist, which is kept current until the last one is resolved. */
export function showsCurrentChecklist(subject: ShownSubject, world: World): boolean {
  if (subject.status.endedAt === undefined || wasRedirected(world)) return true;
  const checklists = listReplies(subject, world, 'checklist');
  if (subject.status.followUps.length === 0 && checklists.length === 0) return true;
  const isCurrent = shows(checklists.at(-1), renderReply(formatChecklist(toView(subject, world))));
  return isCurrent && (checklists.length === 1 || mayRepeatMessages(world));
}

/** The progress messages list the result of each migration that Moveout or an operator ended, once. */
export function listsEveryResult(subject: Subject, world: World): boolean {
  if (listEvents(subject, world, 'ended').length === 0 || wasRedirected(world)) return true;
  const count = listReplies(subject, world, 'progress')
    .map(readTopic)
    .filter((topic) => topic?.kind === 'progress' && topic.results.includes(subject.index)).length;
  return count === 1 || (count > 1 && mayRepeatMessages(world));
}

/** The card in Slack has the icon and the buttons that it would have if it were posted now. */
export function showsCurrentCard(subject: ShownSubject, world: World): boolean {
  const card = world.slack.findCard(subject.request.id);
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

/** A deleted card of an open request is posted again. */
export function replacesDeletedCard({ request }: Subject, { slack, faults }: World): boolean {
  return (
    request.endedAt !== undefined || !slack.findCard(request.id)?.isDeleted || faults.list('slack').length > 0
  );
}

/** No message shows a value that was not filled in. */
export function fillsInEveryValue(_subject: Subject, { slack }: World): boolean {
  return !slack.messages.some(({ text, blocks }) => /\b(NaN|undefined|Invalid Date)\b/.test(text + blocks));
}
