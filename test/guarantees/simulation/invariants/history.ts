/** Questions about the past that several invariants ask. Times are in virtual milliseconds. */

import type { RequestEvent } from '../../../../src/domain/events/events.ts';
import { MINUTE, now, SECOND } from '../../../support/system/virtual-time.ts';
import type { Entry, WriteCall } from '../../../support/world/journal.ts';
import type { Action, OcpFault } from '../../../support/world/scenario.ts';
import { REQUESTER } from '../../../support/world/slack.ts';
import type { World } from '../../../support/world/world.ts';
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
    .filter(({ event }) => !('migrationIndex' in event) || event.migrationIndex === subject.index)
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

/** The fields of OCP's request bodies that the invariants look at. */
interface Body {
  readonly address?: string;
  readonly proxyroPassword?: string;
  readonly deleteHostIds?: readonly number[];
  readonly hostIdList?: readonly number[];
  readonly retainClusterInfo?: boolean;
}

export const getBody = ({ body }: Entry<'write'>): Body => body ?? {};

/** Lists the messages about the subject's request. */
export function listPosts({ request }: Subject, { journal }: World): Entry<'post'>[] {
  return journal.list('post').filter(({ requestId }) => requestId === request.id);
}

/** Lists the daily reminders about the subject's request on the morning after the last request. */
export function listMorningReminders(subject: Subject, world: World): Entry<'post'>[] {
  const morning = world.journal.list('phase').findLast(({ name }) => name === 'morning')?.position ?? 0;
  return listPosts(subject, world).filter(
    ({ position, topic }) => position > morning && topic?.kind === 'daily-reminder',
  );
}

/** Whether the requester has the credential file of a cluster. */
export function hasReceivedFile(key: string, { journal }: World): boolean {
  return journal
    .list('file')
    .some(({ user, name }) => user === REQUESTER && name.includes(`-${key.replace(':', '-')}-`));
}

/** Whether a step makes an OCP refuse every call, or every call to its endpoints. */
export function isRefusal(action: Action): boolean {
  return action.do === 'ocp' && action.mode === 'refused' && action.rate === undefined;
}

/** Whether a step of this kind has happened. */
export function hadStep({ journal }: World, kind: Action['do']): boolean {
  return journal.list('step').some(({ action }) => action.do === kind);
}

/** Lists the requester and everyone who has approved. */
export function listOperators({ request }: Pick<Subject, 'request'>): string[] {
  return [REQUESTER, ...request.approvals.map(({ user }) => user)];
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

/** The faults in which what Moveout has read may be out of date. */
export const LAGGING_MODES = ['timeout', 'slow', 'stale', 'empty'] as const;

/**
 * Returns how old the reads can be on which Moveout is acting now. What has changed since then is a race that it
 * cannot win. Timeouts, lists that lag and a slow delivery through Slack make that much longer.
 */
export function getRaceWindowMs(world: World, modes: readonly OcpFault['mode'][] = LAGGING_MODES): number {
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

/**
 * Whether a move-out whose task Moveout did not see has emptied an OCP's list too recently to be believed, which takes
 * five minutes.
 */
export function isEmptyListUnconfirmed(subject: Subject, world: World): boolean {
  const { migration, states } = subject;
  const hasEmptyList =
    [...states.values()].some(({ clusters, tasks }) => clusters.length === 0 && tasks.length > 0) ||
    hadOcpFault(world, now(), { modes: ['empty'] });
  // The five minutes begin no earlier than the approval, and again after a restart or an outage.
  const hasJustBegun = [...world.journal.list('process'), ...listEvents(subject, world, 'approved')].some(
    ({ at }) => at > now() - 5 * MINUTE,
  );
  const storageOutage = world.faults.list('storage', now() - 5 * MINUTE).find(({ mode }) => mode === 'down');
  const since =
    hasJustBegun || hadOcpFault(world, now() - 5 * MINUTE) ? 0 : (storageOutage?.from ?? now()) - 5 * MINUTE;
  const wasTaskHidden =
    world.ocps.getChangeTime() > since &&
    world.faults.list('ocp').some(({ endpoints }) => endpoints === 'tasks');
  return hasEmptyList && (wasTaskHidden || wasConsoleUsed(migration.clusters, world, since));
}

/** Whether Slack may have rejected a reply. It went to direct messages then, which have no topic. */
export function wasRedirected(world: World): boolean {
  return (
    hadStep(world, 'delete-card') ||
    world.faults.list('slack', 0).some(({ mode }) => mode === 'channel-rejects')
  );
}

/** Whether a step has set the wall clock after `since`, which shifts whatever Moveout times by it. */
export function wasClockSet({ journal }: World, since = 0): boolean {
  return journal.list('step').some(({ at, action }) => at >= since && action.do === 'set-clock');
}
