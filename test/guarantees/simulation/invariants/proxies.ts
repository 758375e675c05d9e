/** Applications keep reaching their clusters through OBProxies, and no OBProxy is forgotten. */

import { MINUTE, now } from '../../../support/system/virtual-time.ts';
import { createProxies } from '../../../support/world/inventory.ts';
import type { Entry } from '../../../support/world/journal.ts';
import {
  findProxyManager,
  getOwnerKey,
  getPresence,
  type OcpStates,
} from '../../../support/world/presence.ts';
import { ADMIN, readTopic } from '../../../support/world/slack.ts';
import type { World } from '../../../support/world/world.ts';
import {
  getBody,
  getRaceWindowMs,
  hadOcpFault,
  listEvents,
  listMorningReminders,
  listOperators,
  listRequestEntries,
  wasConsoleUsed,
  wasMovedOutInConsole,
} from './history.ts';
import { isAllowedToRun } from './scheduling.ts';
import type { ShownSubject, Subject } from './subject.ts';

/** Lists the names of the OBProxies that really serve the cluster. */
function listProxies({ key }: Subject, { setup }: World): string[] {
  return createProxies(setup)
    .filter(({ obLinks = [] }) => obLinks.map(getOwnerKey).includes(key))
    .map(({ name }) => name);
}

function listMoves(name: string, { journal }: World): Entry<'proxy'>[] {
  return journal.list('proxy').filter(({ proxy }) => proxy === name);
}

/** Whether the OBProxy has moved too recently for Moveout to know. */
export function hasJustMoved(name: string, world: World): boolean {
  return listMoves(name, world).some(({ at }) => at > now() - getRaceWindowMs(world));
}

/** Whether the cluster has ever left the source while its request was responsible for it. */
function hasClusterLeft(subject: Subject, world: World): boolean {
  const { key, migration } = subject;
  const isAbsent = (states: OcpStates) => getPresence(states.get('hz'), key) === 'absent';

  // A cluster returns only through a takeover, and the journal has the OCPs' states before each one.
  const absence = world.journal.entries.find((entry) => 'before' in entry && isAbsent(entry.before));
  if (absence === undefined && !isAbsent(subject.states)) return false;

  const wasSeen = listEvents(subject, world, 'cluster-checked').some(
    ({ event }) => event.cluster === key && event.check.hasLeft,
  );
  if (wasSeen || migration.outcome === 'migrated' || migration.outcome === 'moved-out') return true;

  // Moveout need not notice what a console does with a cluster whose migration never began, or has ended without it.
  if (migration.outcome === 'not-migrated') return !wasConsoleUsed([key], world);
  const endedAt = listEvents(subject, world, 'ended').at(-1)?.at ?? now();
  if (absence !== undefined && absence.at <= endedAt) return true;

  // A console's task takes a while, so it may have begun shortly before the end.
  return !wasConsoleUsed([key], world, endedAt - MINUTE);
}

/** Whether the OBProxy had to move first, and was out of the source when the subject's migration started. */
function wasGoneAtStart(name: string, subject: Subject, world: World): boolean {
  const order = subject.request.spec.proxies?.find((proxy) => proxy.name === name)?.order;
  if (order !== 'proxy-first') return false;

  const sourceMoves = listMoves(name, world).filter(({ ocp }) => ocp === 'hz');
  return listEvents(subject, world, 'started').some(
    (start) => sourceMoves.findLast(({ position }) => position < start.position)?.action === 'move-out',
  );
}

/** Whether the request may have parted the OBProxy from the cluster, and no user has confirmed its move. */
function needsConfirmation(name: string, subject: Subject, world: World): boolean {
  const events = listRequestEntries(subject, world).map(({ event }) => event);
  const askedIndex = events.findLastIndex(
    (event) => event.type === 'proxy-move-out-requested' && event.proxies.includes(name),
  );
  const confirmedIndex = events.findLastIndex(
    (event) => event.type === 'follow-ups-closed' && event.followUps.some(({ proxy }) => proxy === name),
  );
  if (confirmedIndex > askedIndex) return false;

  return askedIndex >= 0 || wasGoneAtStart(name, subject, world) || hasClusterLeft(subject, world);
}

/**
 * Each OBProxy that needs a confirmation has a follow-up, and the morning's reminder names it and mentions everyone.
 */
export function remindsAboutProxies(subject: ShownSubject, world: World): boolean {
  const names = listProxies(subject, world).filter((name) => needsConfirmation(name, subject, world));
  if (names.length === 0) return true;

  const reminder = listMorningReminders(subject, world).at(-1);
  const mentionsEveryone = [...listOperators(subject), ADMIN].every((user) =>
    reminder?.notified.includes(user),
  );

  // The journal has only the text of the notification.
  const message = world.slack.messages.findLast(
    (posted) => posted.requestId === subject.request.id && readTopic(posted)?.kind === 'daily-reminder',
  );
  const isReported = (name: string) =>
    message?.blocks.includes(`\`${name}\``) && subject.status.followUps.some(({ proxy }) => proxy === name);
  return mentionsEveryone && names.every(isReported);
}

/**
 * An OBProxy's follow-up is closed only by a user, and only once the request's migrations of its clusters have ended.
 */
export function confirmsProxyOnlyAfterMigrations(
  { event }: Entry<'event'>,
  subject: Subject,
  world: World,
): boolean {
  if (event.type !== 'follow-ups-closed') return true;

  const isConfirmed = listProxies(subject, world).some((name) =>
    event.followUps.some(({ proxy }) => proxy === name),
  );
  return !isConfirmed || (event.actor !== 'moveout' && subject.migration.outcome !== undefined);
}

/** No cluster moves out while the source has its OBProxy, unless the source retains its address. */
export function cutsNoProxyOff(write: Entry<'write'>, { key }: Subject, world: World): boolean {
  if (write.call !== 'moveOut') return true;
  const canRetain = world.setup.sourceVersion === undefined;
  if (canRetain && getBody(write).retainClusterInfo) return true;

  return (write.before.get('hz')?.proxyClusters ?? [])
    .filter(({ obLinks = [] }) => obLinks.map(getOwnerKey).includes(key))
    .every(({ name }) => hasJustMoved(name, world));
}

/** No host is deleted from the source while the source or the target has an OBProxy on it. */
export function deletesNoHostUnderProxy(write: Entry<'write'>, _subject: Subject, world: World): boolean {
  const { deleteHostIds = [], hostIdList = deleteHostIds } = getBody(write);
  const hosts = write.before.get('hz')?.hosts ?? [];
  const deleted = hosts.filter(({ id }) => hostIdList.includes(id)).map((host) => host.innerIpAddress);

  // A host list that is wrongly empty hides what the target has.
  const isTargetHidden = hadOcpFault(world, now() - getRaceWindowMs(world), { ocp: 'sh', modes: ['empty'] });
  const ocps = isTargetHidden ? (['hz'] as const) : (['hz', 'sh'] as const);
  return ocps
    .flatMap((ocp) => write.before.get(ocp)?.proxyClusters ?? [])
    .filter(({ obproxies = [] }) => obproxies.some(({ ip }) => deleted.includes(ip)))
    .every(({ name }) => hasJustMoved(name, world));
}

/**
 * Moveout asks for an OBProxy's move-out only while the request is approved, and neither terminated nor paused. The
 * exception is a migration whose standby has left in a console, because a migration in progress continues.
 */
export function asksForMoveOutOnlyWhenAllowed(
  { event }: Entry<'event'>,
  subject: Subject,
  world: World,
): boolean {
  const { proxyWait, migrations } = subject.request;
  const wait = event.type === 'proxy-move-out-requested' ? event : proxyWait;
  if (wait === undefined || isAllowedToRun(subject, world)) return true;

  return Object.entries(migrations[wait.migrationIndex]?.knownLocations ?? {}).some(
    ([key, location]) => location !== 'source' && wasMovedOutInConsole(key, world),
  );
}

/** The source may be shut down only once it has no OBProxy, and none needs a confirmation. */
export function keepsSourceForProxies(
  { canShutDown }: Entry<'verdict'>,
  subject: Subject,
  world: World,
): boolean {
  if (!canShutDown) return true;

  return listProxies(subject, world).every(
    (name) => findProxyManager(subject.states, name) !== 'hz' && !needsConfirmation(name, subject, world),
  );
}
