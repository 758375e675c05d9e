/** Guarantee 5: whatever is accepted has been stored, and no message is lost. */

import type { RequestEvent } from '../../../../src/domain/events/events.ts';
import type { Entry } from '../../../support/world/journal.ts';
import { OCP_BY_ROLE } from '../../../support/world/scenario.ts';
import { USER_IDS } from '../../../support/world/slack.ts';
import type { World } from '../../../support/world/world.ts';
import { listEvents, listPosts, listRequestEntries, wasRedirected } from './history.ts';
import type { Subject } from './subject.ts';

/** The intent is stored before the call, so that a crash cannot hide the call. */
export function storesIntentFirst(
  { call, ocp }: Entry<'write'>,
  { key, migration: { operation } }: Subject,
): boolean {
  if (call !== 'moveOut' && call !== 'takeOver') return true;
  return (
    operation.kind === 'sent' &&
    operation.intent.cluster === key &&
    OCP_BY_ROLE[operation.intent.role] === ocp
  );
}

/** A click that Moveout has confirmed is stored. */
export function storesAcceptedClicks(
  { result, button, user, clickedAt }: Entry<'click'>,
  subject: Subject,
  world: World,
) {
  // A second approval by the same user changes nothing.
  const since = button === 'approve' ? 0 : clickedAt;
  const isStored = listRequestEntries(subject, world).some(
    ({ at, event }) => at >= since && event.actor === USER_IDS[user],
  );
  return result !== 'done' || isStored;
}

const ANNOUNCED_EVENTS: readonly RequestEvent['type'][] = [
  'requested',
  'reminded',
  'approved',
  'scheduled',
  'hosts-retained',
  'resumed',
  'recovery-chosen',
  'follow-ups-closed',
];

/** Each decision, each new start time and the end of the request is in the thread or a direct message. */
export function announcesEvents(subject: Subject, world: World): boolean {
  const posts = listPosts(subject, world);
  const end = listRequestEntries(subject, world).find(({ request }) => request.endedAt);
  const decisions = listEvents(subject, world, 'terminated', 'ended', 'paused').filter(
    ({ event }) => event.actor !== 'moveout',
  );
  return [...listEvents(subject, world, ...ANNOUNCED_EVENTS), ...decisions, ...(end ? [end] : [])].every(
    ({ request, position }) =>
      posts.some((post) => {
        if (post.place === 'direct') return post.position > position && wasRedirected(world);
        return post.topic?.kind === 'event' && post.topic.seq === request.seq;
      }),
  );
}
