/** When a migration may start, and when Moveout may give it up. */
import { isPending } from '../../../src/domain/migration/migration.ts';
import type { RequestEvent } from '../../../src/domain/request/events.ts';
import type { Action } from '../scenario.ts';
import { HOUR, MINUTE, now, SECOND } from '../virtual-time.ts';
import type { Entry } from '../world/journal.ts';
import type { World } from '../world/world.ts';
import {
  getRaceWindowMs,
  hadOcpFault,
  hadOnly,
  hasReached,
  isRefusal,
  isResending,
  listDownOcps,
  listEvents,
  listRequestEntries,
  listStalls,
  listWrites,
  wasClockSet,
} from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

type Stored = Entry<'event'>;

/** Whether Moveout is about to move the first cluster of a migration that no one has touched. */
function isStart({ event }: Stored, subject: Subject, world: World): boolean {
  const { clusters, knownLocations } = subject.migration;
  return (
    event.type === 'operation-intended' &&
    event.intent.kind === 'move-out' &&
    !isResending(subject, world) &&
    listWrites(clusters, world, 'moveOut').length === 0 &&
    Object.values(knownLocations).every((location) => location === 'source')
  );
}

function listRequestEvents(subject: Subject, world: World): RequestEvent[] {
  return listRequestEntries(subject, world).map(({ event }) => event);
}

/** Returns when an approval or a resume last allowed the request to run. */
function getAllowedTime(subject: Subject, world: World): number {
  return listEvents(subject, world, 'approved', 'resumed').at(-1)?.at ?? 0;
}

/** A migration starts only in a request that is approved, and neither closed nor paused. */
export function startsOnlyWhenAllowed(entry: Stored, subject: Subject, world: World): boolean {
  if (!isStart(entry, subject, world)) return true;
  const types = listRequestEvents(subject, world).map(({ type }) => type);
  return (
    types.filter((type) => type === 'approved').length === subject.request.spec.requiredApprovals &&
    !types.includes('closed') &&
    types.lastIndexOf('paused') <= types.lastIndexOf('resumed')
  );
}

/** After the canary, a rollback or a hand-off, nothing starts until an operator resumes the request. */
export function pausesAfterCanaryOrSetback(entry: Stored, subject: Subject, world: World): boolean {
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

/** After more than 15 minutes of downtime, an approved request waits for an operator. */
export function pausesAfterDowntime(entry: Stored, subject: Subject, world: World): boolean {
  if (!isStart(entry, subject, world)) return true;
  const allowedAt = getAllowedTime(subject, world);
  const changes = world.journal.list('process');
  return changes.every(({ state, at }, index) => {
    const downMs = (changes[index + 1]?.at ?? at) - at;
    return state === 'ready' || at < allowedAt || downMs < 16 * MINUTE || wasClockSet(world);
  });
}

/** After a restart without a heartbeat, the data may be a restored backup, so an approved request waits for an operator. */
export function pausesWithoutHeartbeat(entry: Stored, subject: Subject, world: World): boolean {
  if (!isStart(entry, subject, world) || world.faults.list('storage', 0).length > 0) return true;
  const allowedAt = getAllowedTime(subject, world);
  return !world.journal
    .list('step')
    .some(
      ({ at, action }) =>
        at >= allowedAt && at < now() - SECOND && action.do === 'restart' && action.losesHeartbeat,
    );
}

/** Moveout pauses a request for downtime only if there was some, and only if migrations are waiting. */
export function pausesOnlyAfterDowntime(
  { event, request }: Stored,
  _subject: Subject,
  world: World,
): boolean {
  if (event.type !== 'paused' || event.actor !== 'moveout') return true;
  const steps = world.journal.list('step').map(({ action }) => action);
  const getShiftSeconds = (action: Action) => {
    if (action.do === 'set-clock') return Math.abs(action.bySeconds);
    if (action.do === 'restart' && action.losesHeartbeat) return Number.POSITIVE_INFINITY;
    return action.do === 'restart' || action.do === 'storage' ? action.seconds : 0;
  };
  const downMs = steps.reduce((sum, action) => sum + getShiftSeconds(action), 0) * SECOND;
  const hasAgedOvernight = hasReached(world, 'morning');
  return (
    (downMs > 13 * MINUTE || hasAgedOvernight) && request.isApproved && request.migrations.some(isPending)
  );
}

/** A clock that has jumped by more than 15 minutes, in either direction, counts as downtime. */
export function pausesAfterClockJump(entry: Stored, subject: Subject, world: World): boolean {
  if (!isStart(entry, subject, world)) return true;
  const allowedAt = getAllowedTime(subject, world);
  const jumps = world.journal
    .list('step')
    .flatMap(({ at, action }) => (action.do === 'set-clock' ? [{ at, action }] : []));
  // Several jumps may cancel each other out before Moveout looks at the clock.
  const [jump, ...others] = jumps;
  if (jump === undefined || others.length > 0 || Math.abs(jump.action.bySeconds) * SECOND < HOUR) return true;
  return jump.at < allowedAt || jump.at > now() - getRaceWindowMs(world);
}

/** Moveout starts no migration while another one of the request has moved a cluster and not ended. */
export function runsOneMigrationAtATime(entry: Stored, subject: Subject, world: World): boolean {
  if (!isStart(entry, subject, world)) return true;
  const isUnderWay = ({ outcome, clusters }: Subject['migration']) =>
    outcome === undefined &&
    listWrites(clusters, world, 'moveOut').some((write) => write.outcome === 'accepted');
  return !subject.request.migrations.some(isUnderWay);
}

/** Nothing starts before the chosen time, in a change freeze, or outside the chosen off-peak hours. */
export function startsOnlyAtPermittedTimes(entry: Stored, subject: Subject, world: World): boolean {
  if (!isStart(entry, subject, world) || wasClockSet(world)) return true;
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

/** Moveout gives a migration up only after two hours in which it was allowed to start, and only if the source responds. */
export function givesUpOnlyAfterTwoHours({ event }: Stored, subject: Subject, world: World): boolean {
  if (event.type !== 'ended' || event.outcome !== 'not-migrated') return true;
  if (event.reason?.cause?.code === 'metadata-cluster') return subject.key === 'ocp_meta:1';
  if (listDownOcps(world, now() - 30 * SECOND).includes('hz')) return false;
  if (wasClockSet(world)) return true;
  const readyAt = listEvents(subject, world, 'approved', 'recovery-chosen').at(-1)?.at ?? 0;
  return now() - readyAt >= 2 * HOUR;
}

/** A migration stays blocked for two hours at most, if the source confirms that it has the clusters. */
export function givesUpAfterTwoHours(subject: ShownSubject, world: World): boolean {
  if (subject.shown.phase !== 'blocked' || wasClockSet(world) || hadOcpFault(world, now())) return true;
  const restart =
    listEvents(subject, world, 'recovery-chosen', 'resumed', 'scheduled').at(-1)?.position ?? -1;
  const firstFailure = listStalls(subject, world).find(({ position }) => position > restart);
  return now() - (firstFailure?.at ?? now()) < 2 * HOUR;
}

/** A blocked migration is retried only every ten minutes, unless an operator asks. */
export function retriesBlockedSparingly({ event }: Stored, subject: Subject, world: World): boolean {
  const stall = listStalls(subject, world).at(-1);
  if (
    event.type !== 'stall-cleared' ||
    stall === undefined ||
    listWrites(subject.migration.clusters, world, 'moveOut').length > 0
  )
    return true;
  const isBlocked = stall.event.type === 'operation-rejected' || stall.event.reason === 'blocked';
  // After a Retry, the timer of the earlier failure keeps running.
  return (
    !isBlocked || now() - stall.at >= 10 * MINUTE || listEvents(subject, world, 'recovery-chosen').length > 0
  );
}

/** Each stall takes one decision, so a second click on the same buttons is denied. */
export function decidesEachStallOnce({ event }: Stored, subject: Subject, world: World): boolean {
  if (event.type !== 'recovery-chosen') return true;
  const types = [
    'recovery-chosen',
    'stalled',
    'operation-rejected',
    'operation-rolled-back',
    'stall-cleared',
  ] as const;
  const previous = listEvents(subject, world, ...types).at(-2)?.event.type;
  return previous !== 'recovery-chosen' && previous !== 'stall-cleared';
}

/** A request is archived once its reminders are over, and not while a follow-up is open. */
export function archivesFinishedRequests({ request, status }: ShownSubject, { storage }: World): boolean {
  const isArchived = !storage.files.has(`active/${request.id}.json`);
  if (request.endedAt === undefined || request.migrations.some(({ outcome }) => outcome === 'handed-off'))
    return true;
  // A request that moved nothing is archived at once, and someone may move its cluster afterward.
  const hasMoved = request.migrations.some(({ history }) => history.movedOutAt !== undefined);
  return status.followUps.length === 0 ? isArchived : !(isArchived && hasMoved);
}

/** A cluster that the source has rejected as its metadata cluster is not tried again, and is blocked from then on. */
export function givesUpOnMetadataCluster({ key }: ShownSubject, world: World): boolean {
  const attempts = world.journal
    .list('write')
    .filter(({ call, cluster }) => call === 'moveOut' && cluster === key);
  if (key !== 'ocp_meta:1' || attempts.length === 0 || !hadOnly(world)) return true;
  const tracked = world.bot.getContext()?.trackedClusters.list() ?? [];
  return attempts.length === 1 && tracked.some(({ isMetadataCluster }) => isMetadataCluster);
}

/** A migration that has missed its start by more than two hours does not start. */
export function endsMissedStarts(entry: Entry<'event'>, subject: Subject, world: World): boolean {
  const { spec, migrations, decisions, approvals } = subject.request;
  const isSimple =
    spec.start.kind === 'on-approval' && migrations.length === 1 && decisions.length === approvals.length;
  if (
    !isStart(entry, subject, world) ||
    !isSimple ||
    world.setup.calendar !== undefined ||
    !hadOnly(world, 'set-clock', isRefusal)
  )
    return true;
  const hasJustJumped = world.journal
    .list('step')
    .some(({ at, action }) => action.do === 'set-clock' && at > now() - 2 * SECOND);
  return (
    hasJustJumped || Date.parse(entry.event.at) - Date.parse(approvals.at(-1)?.at ?? '') <= 2 * HOUR + MINUTE
  );
}
