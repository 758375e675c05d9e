/** At nine in the morning the thread says what its clusters still need. */
import { DAY_MS, lastMorning } from '../../request/calendar.ts';
import type { MoveRequest } from '../../request/request.ts';
import { namesOf } from '../words/names.ts';
import { checkedOf, sharedNeeds } from '../words/needs.ts';
import type { About } from '../words/time.ts';
import { whoDecides } from './lines-and-mentions.ts';

/** What the thread says this morning; undefined if that is not due, or not certain yet. `isLast`: no other morning follows. */
export function morningAfter(
  request: MoveRequest,
  postedAt: string,
  about: About,
  admins: readonly string[],
) {
  const { spec, endedAt = '' } = request;
  const morning = lastMorning(about.now, about.times.calendar.timezone);
  if (morning <= new Date(postedAt)) return undefined;
  // If a later request has moved a cluster, the thread of that request reports it.
  const own = checkedOf(request, about);
  // An OCP has just changed what it says. Its list may be old, so wait for the second look.
  if (own.some(({ isUnconfirmed }) => isUnconfirmed)) return undefined;
  const toDo = sharedNeeds(request, about).map((text) => `⚠ ${text}`);
  if (toDo.length > 0) {
    const isLate = morning.getTime() - Date.parse(endedAt) > 7 * DAY_MS;
    return { isLast: false, text: isLate ? undefined : [whoDecides(request, admins), ...toDo].join('\n') };
  }
  // Moveout has not asked the OCPs since it started.
  if (own.some(({ at }) => at === undefined)) return undefined;
  // A person finishes the move by hand, and the old OCP still has the cluster.
  if (own.some(({ kept }) => kept.handoff !== undefined && kept.locations[kept.source]))
    return { isLast: false };
  const seen = own.map(({ kept }) => kept).filter(({ externalOcp }) => externalOcp === undefined);
  const text = `✅ ${namesOf(spec, seen)}: watched, and backed up as before.`;
  return { isLast: true, text: seen.length === 0 ? undefined : text };
}
