/** Questions about the past that several invariants ask. Times are in virtual milliseconds. */

import type { RequestEvent } from '../../../src/domain/request/events.ts';
import type { Action, OcpFault, OcpName } from '../scenario.ts';
import { MINUTE, now, SECOND } from '../virtual-time.ts';
import type { Entry, WriteCall } from '../world/journal.ts';
import { REQUESTER } from '../world/slack.ts';
import type { World } from '../world/world.ts';
import type { Subject } from './subject.ts';

type EventEntry<Type extends RequestEvent['type']> = Entry<'event'> & {
  readonly event: { readonly type: Type };
};

/** Lists the events of these types that concern the subject's migration or its whole request. */
export function listEvents<Type extends RequestEvent['type']>(
  subject: Subject,
  world: World,
  ...types: readonly Type[]
): EventEntry<Type>[] {
  return listRequestEntries(subject, world)
    .filter(({ event }) => !('migration' in event) || event.migration === subject.index)
    .filter((entry): entry is EventEntry<Type> => types.some((type) => type === entry.event.type));
}

/** Lists the events of all migrations of the subject's request. */
export function listRequestEntries({ request }: Subject, { journal }: World): Entry<'event'>[] {
  return journal.list('event').filter(({ requestId }) => requestId === request.id);
}

/** Lists the events with which the subject's migration has stalled or was blocked. */
export function listStalls(subject: Subject, world: World) {
  return listEvents(subject, world, 'stalled', 'operation-rejected');
}

/** Whether the run has reached this phase. */
export function hasReached({ journal }: World, phase: Entry<'phase'>['name']): boolean {
  return journal.list('phase').some(({ name }) => name === phase);
}

/** Returns the journal position of the latest such event, or -1 if there is none. */
export function findLastPosition(
  subject: Subject,
  world: World,
  ...types: readonly RequestEvent['type'][]
): number {
  return listEvents(subject, world, ...types).at(-1)?.position ?? -1;
}

/** Returns how long ago the subject's request stored its latest event. */
export function getIdleMs(subject: Subject, world: World): number {
  return now() - (listRequestEntries(subject, world).at(-1)?.at ?? 0);
}

/** Lists Moveout's calls about these clusters that an OCP may have executed. */
export function listWrites(keys: readonly string[], { journal }: World, call: WriteCall): Entry<'write'>[] {
  return journal
    .list('write')
    .filter(
      (write) => write.call === call && write.outcome !== 'rejected' && keys.includes(write.cluster ?? ''),
    );
}

/** Lists the messages about the subject's request. */
export function listPosts({ request }: Subject, { journal }: World): Entry<'post'>[] {
  return journal.list('post').filter(({ requestId }) => requestId === request.id);
}

type StepFilter = Action['do'] | ((action: Action, at: number) => boolean);

/**
 * Whether every step so far, other than a click, a wait or an hourly check, is of an allowed kind or passes an allowed test.
 * Exact times and counts can be required only then, because any other step may shift them.
 */
export function hadOnly({ journal }: World, ...allowed: readonly StepFilter[]): boolean {
  const filters: readonly StepFilter[] = ['click', 'wait', 'hourly-check', ...allowed];
  return journal
    .list('step')
    .every(({ action, at }) =>
      filters.some((filter) => (typeof filter === 'string' ? filter === action.do : filter(action, at))),
    );
}

/** Whether a step makes an OCP refuse every call, or every call of its scope. */
export function isRefusal(action: Action): action is OcpFault {
  return action.do === 'ocp' && action.mode === 'refused' && action.rate === undefined;
}

/** Lists the OCPs that have refused every call since `since`. */
export function listDownOcps({ faults }: World, since = now()): string[] {
  const all = faults.list('ocp', since);
  return all
    .filter(
      (fault) => isRefusal(fault) && fault.scope === undefined && fault.from <= since && fault.until > now(),
    )
    .filter((fault) => all.every((other) => other.ocp !== fault.ocp || other.mode === 'refused'))
    .map(({ ocp }) => ocp);
}

/** Whether Moveout can know of an OCP: it is configured, or the request names it. */
export function isKnownOcp(ocp: string, { request: { spec } }: Subject, { ocps, bot }: World): boolean {
  const isConfigured = ocps.backends.has(ocp as OcpName) && !bot.settings.removedOcps.has(ocp as OcpName);
  return isConfigured || ocp === spec.source || ocp === spec.target;
}

/** Whether a step of one of these kinds has happened. */
export function hadStep(world: World, ...kinds: readonly Action['do'][]): boolean {
  return hadStepBy(world, now(), ...kinds);
}

/** Whether a step of one of these kinds had happened by `time`. */
export function hadStepBy({ journal }: World, time: number, ...kinds: readonly Action['do'][]): boolean {
  return journal.list('step').some(({ at, action }) => at <= time && kinds.includes(action.do));
}

/** Lists the requester and everyone who has approved. */
export function listOperators({ request }: Pick<Subject, 'request'>): string[] {
  return [REQUESTER, ...request.approvals.map(({ user }) => user)];
}

/** Whether a fault of this mode has affected every read of an OCP's cluster list since `since`. */
export function hasListFault({ faults }: World, ocp: string, mode: OcpFault['mode'], since: number): boolean {
  const [fault, ...others] = faults.list('ocp', since).filter((candidate) => candidate.ocp === ocp);
  const isComplete =
    fault?.mode === mode &&
    fault.rate === undefined &&
    [undefined, 'lists', 'clusters'].includes(fault.scope);
  return isComplete && others.length === 0 && fault.from <= since && fault.until > now();
}

/** Whether an OCP, by default any, has had a fault or been removed from the settings at some time after `since`. */
export function hadOcpFault(
  { faults, journal }: World,
  since: number,
  { ocp, modes }: { readonly ocp?: string | undefined; readonly modes?: readonly OcpFault['mode'][] } = {},
): boolean {
  const healedAt = journal.list('phase')[0]?.at ?? now();
  const wasRemoved = journal
    .list('step')
    .some(({ action }) => action.do === 'remove-ocp' && action.ocp === (ocp ?? action.ocp));
  if (wasRemoved && modes === undefined && healedAt >= since) return true;
  return faults.list('ocp', since - LOGIN_BACKOFF_MS).some((fault) => {
    const until = fault.until + (fault.mode === 'login-rejected' ? LOGIN_BACKOFF_MS : 0);
    return until > since && fault.ocp === (ocp ?? fault.ocp) && (modes?.includes(fault.mode) ?? true);
  });
}

/** After a rejected login, Moveout does not call that OCP for this long. */
const LOGIN_BACKOFF_MS = 5 * MINUTE;

/**
 * Returns how old the reads can be on which Moveout is acting now. What has changed since then is a race that it
 * cannot win. Timeouts, lists that lag and a slow delivery through Slack make that much longer.
 */
export function getRaceWindowMs(world: World): number {
  const modes = ['timeout', 'slow', 'stale', 'empty'] as const;
  const since = now() - 5 * MINUTE;
  const isSlow = hadOcpFault(world, since, { modes }) || world.faults.list('slack', since).length > 0;
  return isSlow ? 7 * MINUTE : 5 * SECOND;
}

/** Whether someone has used a console on one of these clusters after `since`. */
export function wasConsoleUsed(keys: readonly string[], { journal }: World, since = 0): boolean {
  return journal.list('console').some(({ at, cluster }) => at >= since && keys.includes(cluster));
}

/** Whether someone has moved the cluster out in a console after `since`. */
export function wasMovedOutInConsole(key: string, { journal }: World, since = 0): boolean {
  return journal
    .list('console')
    .some(({ at, cluster, action }) => at >= since && cluster === key && action === 'move-out');
}

/** Whether Moveout may have lost track of a message from `since`, so that the specification allows it twice. */
export function mayRepeatMessages(world: World, since = 0): boolean {
  const { faults } = world;
  return (
    wasKilled(world, since) ||
    hadStep(world, 'delete-card', 'lock-progress', 'bug') ||
    // On a full disk, Moveout remembers in memory what it has posted.
    faults.list('storage', since).some(({ mode }) => mode !== 'full') ||
    faults.list('slack', since).length > 0
  );
}

/** Whether the process was killed after `since`, or so shortly before that a call of it could still arrive. */
export function wasKilled({ journal }: World, since: number): boolean {
  return journal.list('process').some(({ at, state }) => state === 'killed' && at > since - SECOND);
}

/** Whether an operator has asked to send an operation again, because its outcome was unknown. */
export function isResending(subject: Subject, world: World): boolean {
  const decision = listEvents(subject, world, 'recovery-chosen').at(-1);
  const stall = listStalls(subject, world).findLast(({ position }) => position < (decision?.position ?? 0));
  const wasRejected = findLastPosition(subject, world, 'operation-rejected') > (decision?.position ?? 0);
  return stall?.event.type === 'stalled' && stall.event.reason === 'outcome-unknown' && !wasRejected;
}

/** Whether a move-out whose task Moveout did not see has emptied an OCP's list too recently to be believed, which takes five minutes. */
export function isEmptyListUnconfirmed({ migration, states }: Subject, world: World): boolean {
  const hasEmptyList =
    [...states.values()].some(({ clusters, tasks }) => clusters.length === 0 && tasks.length > 0) ||
    hadOcpFault(world, now(), { modes: ['empty'] });
  // A restart or an outage begins the five minutes again.
  const wasRestarted = (world.journal.list('process').at(-1)?.at ?? 0) > now() - 5 * MINUTE;
  const storageOutage = world.faults.list('storage', now() - 5 * MINUTE).find(({ mode }) => mode === 'down');
  const since =
    wasRestarted || hadOcpFault(world, now() - 5 * MINUTE) ? 0 : (storageOutage?.from ?? now()) - 5 * MINUTE;
  const wasTaskHidden =
    world.ocps.getChangeTime() > since && world.faults.list('ocp').some(({ scope }) => scope === 'tasks');
  return hasEmptyList && (wasTaskHidden || wasConsoleUsed(migration.clusters, world, since));
}

/** Whether Slack may have rejected a reply. It went to direct messages then, which have no topic. */
export function wasRedirected(world: World): boolean {
  return (
    hadStep(world, 'delete-card') ||
    world.faults.list('slack', 0).some(({ mode }) => mode === 'channel-rejects')
  );
}

/** Whether a step has set the wall clock, which shifts whatever Moveout times by it. */
export function wasClockSet(world: World): boolean {
  return hadStep(world, 'set-clock');
}
