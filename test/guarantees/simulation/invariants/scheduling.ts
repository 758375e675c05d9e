/** Nothing starts at a time that no one intended ("Scheduling" in the specification). */

import type { RequestEvent } from '../../../../src/domain/events/events.ts';
import { HOUR, MINUTE, now, SECOND } from '../../../support/system/virtual-time.ts';
import type { Entry } from '../../../support/world/journal.ts';
import type { World } from '../../../support/world/world.ts';
import {
  findLastPosition,
  getRaceWindowMs,
  listEvents,
  listRequestEntries,
  listStalls,
  listWrites,
  wasClockSet,
} from './history.ts';
import type { Subject } from './subject.ts';

/** Whether Moveout is about to move the first cluster of a migration that no one has touched. */
function isStart({ event }: Entry<'event'>, subject: Subject, world: World): boolean {
  const { clusters, knownLocations } = subject.migration;
  return (
    event.type === 'operation-intended' &&
    event.operation.kind === 'move-out' &&
    !isResending(subject, world) &&
    listWrites(clusters, world, 'moveOut').length === 0 &&
    Object.values(knownLocations).every((location) => location === 'source')
  );
}

/** Whether an operator has asked to send an operation again, because its outcome was unknown. */
function isResending(subject: Subject, world: World): boolean {
  const decision = listEvents(subject, world, 'recovery-chosen').at(-1);
  const stall = listStalls(subject, world).findLast(({ position }) => position < (decision?.position ?? 0));
  const wasRejected = findLastPosition(subject, world, 'operation-rejected') > (decision?.position ?? 0);
  return stall?.event.type === 'stalled' && stall.event.reason === 'outcome-unknown' && !wasRejected;
}

function listRequestEvents(subject: Subject, world: World): RequestEvent[] {
  return listRequestEntries(subject, world).map(({ event }) => event);
}

/** A migration starts only in a request that is approved, and neither terminated nor paused. */
export function startsOnlyWhenAllowed(entry: Entry<'event'>, subject: Subject, world: World): boolean {
  return !isStart(entry, subject, world) || isAllowedToRun(subject, world);
}

/** Whether users have approved the subject's request, and have neither terminated nor paused it. */
export function isAllowedToRun(subject: Subject, world: World): boolean {
  const types = listRequestEvents(subject, world).map(({ type }) => type);
  return (
    types.filter((type) => type === 'approved').length === subject.request.spec.requiredApprovals &&
    !types.includes('terminated') &&
    types.lastIndexOf('paused') <= types.lastIndexOf('resumed')
  );
}

/** After the canary, a rollback or a hand-off, nothing starts until an operator resumes the request. */
export function pausesAfterCanaryOrSetback(entry: Entry<'event'>, subject: Subject, world: World): boolean {
  if (!isStart(entry, subject, world)) return true;
  const events = listRequestEvents(subject, world);
  const findEnd = (...outcomes: readonly string[]) =>
    events.flatMap((event, index) =>
      event.type === 'ended' && outcomes.includes(event.outcome) ? [index] : [],
    );
  const canary = subject.request.spec.pauseAfterFirst ? findEnd('migrated', 'moved-out').slice(0, 1) : [];
  const resumedAt = events.findLastIndex(({ type }) => type === 'resumed');
  return [...canary, ...findEnd('rolled-back', 'handed-off')].every((index) => index < resumedAt);
}

/**
 * After downtime, the data may be a restored backup or the clock may be wrong, so nothing starts until an operator
 * resumes.
 */
export function pausesAfterDowntime(entry: Entry<'event'>, subject: Subject, world: World): boolean {
  if (!isStart(entry, subject, world)) return true;
  // A migration with an unanswered move-out had started already, so no downtime until its Resend pauses it.
  const allowedAt =
    listEvents(subject, world, 'approved', 'resumed', 'recovery-chosen').findLast(
      ({ event }) => event.type !== 'recovery-chosen' || event.action === 'resend',
    )?.at ?? 0;
  return (
    !wasDown(world, allowedAt) && !hasLostHeartbeat(world, allowedAt) && !hasClockJumped(world, allowedAt)
  );
}

/** Whether Moveout was down for more than 15 minutes. A clock that is set after its last heartbeat may hide that. */
function wasDown(world: World, since: number): boolean {
  const changes = world.journal.list('process');
  return changes.some(({ state, at }, index) => {
    const downMs = (changes[index + 1]?.at ?? at) - at;
    return state === 'killed' && at >= since && downMs >= 16 * MINUTE && !wasClockSet(world, at - MINUTE);
  });
}

function hasLostHeartbeat({ journal }: World, since: number): boolean {
  return journal
    .list('step')
    .some(
      ({ at, action }) =>
        at >= since && at < now() - SECOND && action.do === 'restart' && action.losesHeartbeat,
    );
}

function hasClockJumped(world: World, since: number): boolean {
  const [jump, ...others] = world.journal
    .list('step')
    .flatMap(({ at, action }) => (action.do === 'set-clock' ? [{ at, action }] : []));
  // Several jumps may cancel each other out before Moveout looks at the clock.
  if (jump === undefined || others.length > 0) return false;
  return (
    Math.abs(jump.action.bySeconds) * SECOND >= HOUR &&
    jump.at >= since &&
    jump.at <= now() - getRaceWindowMs(world)
  );
}

/** Moveout starts no migration while another one of the request has moved a cluster and not ended. */
export function runsOneMigrationAtATime(entry: Entry<'event'>, subject: Subject, world: World): boolean {
  if (!isStart(entry, subject, world)) return true;
  const isUnderWay = ({ outcome, clusters }: Subject['migration']) =>
    outcome === undefined &&
    listWrites(clusters, world, 'moveOut').some((write) => write.outcome === 'accepted');
  return !subject.request.migrations.some(isUnderWay);
}

/** Nothing starts before the chosen time, in a change freeze, or outside the chosen off-peak hours. */
export function startsOnlyAtPermittedTimes(entry: Entry<'event'>, subject: Subject, world: World): boolean {
  if (!isStart(entry, subject, world) || wasClockSet(world, now() - SECOND)) return true;
  const startedAt = Date.parse(entry.event.at);
  // Moveout saves the backup strategies between its last look at the clock and the intent.
  return [startedAt, startedAt - SECOND].some((time) => isPermitted(time, subject, world));
}

/** For each calendar, the times of day (UTC) at which off-peak migrations may start. */
const OFF_PEAK_STARTS: Readonly<Record<string, readonly [from: string, to: string]>> = {
  'off-peak-begins': ['00:05', '05:30'],
  'off-peak-ends': ['22:00', '24:00'],
};

const FROZEN_DATES: Readonly<Record<string, string>> = {
  'freeze-ends': '2026-11-02',
  'freeze-begins': '2026-11-03',
};

function isPermitted(time: number, { request: { spec } }: Subject, { setup: { calendar } }: World): boolean {
  const [date, timeOfDay = ''] = new Date(time).toISOString().split('T');
  const [from, to] = OFF_PEAK_STARTS[calendar ?? ''] ?? ['00:00', '24:00'];
  if (date === FROZEN_DATES[calendar ?? '']) return false;
  if (spec.start.kind === 'at') return time >= Date.parse(spec.start.at);
  return timeOfDay >= from && timeOfDay < to;
}
