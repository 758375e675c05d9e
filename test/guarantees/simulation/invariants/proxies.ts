/** Applications keep reaching their clusters through OBProxies, and no OBProxy is forgotten. */

import type { ProxySpec } from '../../../../src/domain/cluster/proxy.ts';
import type { FollowUpKind } from '../../../../src/domain/events/follow-up-ref.ts';
import { MINUTE, now } from '../../../support/system/virtual-time.ts';
import { getStatus } from '../../../support/world/actors/slack-user.ts';
import type { Entry } from '../../../support/world/journal.ts';
import { findCommonManager, findProxyManager, getOwnerKey } from '../../../support/world/presence.ts';
import { ADMIN } from '../../../support/world/slack.ts';
import type { World } from '../../../support/world/world.ts';
import {
  getBody,
  getRaceWindowMs,
  hadOcpFault,
  listEvents,
  listPosts,
  listRequestEntries,
  wasConsoleUsed,
  wasRedirected,
} from './history.ts';
import { isAllowedToRun } from './scheduling.ts';
import type { ShownSubject, Subject } from './subject.ts';

const NO_OCP_KINDS: readonly FollowUpKind[] = ['obproxy-out', 'obproxy-unmanaged'];

function listRecordedProxies({ key, request }: Subject): ProxySpec[] {
  return (request.spec.proxies ?? []).filter(({ requestedClusters }) => requestedClusters.includes(key));
}

function listMoves(name: string, { journal }: World): Entry<'proxy'>[] {
  return journal.list('proxy').filter(({ proxy }) => proxy === name);
}

/** Whether the OBProxy has moved too recently for Moveout to know. */
export function hasJustMoved(name: string, world: World): boolean {
  return listMoves(name, world).some(({ at }) => at > now() - getRaceWindowMs(world));
}

/** Lists the kinds of the OBProxy's follow-ups that users have closed. */
function listClosedKinds(name: string, subject: Subject, world: World): FollowUpKind[] {
  return listEvents(subject, world, 'follow-ups-closed')
    .flatMap(({ event }) => event.followUps)
    .filter(({ proxy }) => proxy === name)
    .map(({ kind }) => kind);
}

/** Returns when the subject's request ended, in virtual milliseconds; `undefined` while it is open. */
function findEndTime(subject: Subject, world: World): number | undefined {
  return listRequestEntries(subject, world).find(({ request }) => request.endedAt !== undefined)?.at;
}

/** Whether no OCP has the OBProxy, and Moveout is both responsible for it and able to know that. */
function mustReportLoss(name: string, subject: ShownSubject, world: World): boolean {
  const moves = listMoves(name, world);
  const loss = moves.at(-1);
  if (loss === undefined || findProxyManager(subject.states, name) !== undefined) return false;

  // Unreadable is not gone, so an OCP that once had the OBProxy keeps its last result.
  const wasHiddenSince = (since: number) =>
    moves.some(({ ocp }) => hadOcpFault(world, since, { ocp }) || world.bot.settings.removedOcps.has(ocp));
  if (wasHiddenSince(now())) return false;

  const closedKinds = listClosedKinds(name, subject, world);
  if (closedKinds.some((kind) => NO_OCP_KINDS.includes(kind))) return false;

  const endedAt = findEndTime(subject, world);
  if (endedAt === undefined || (loss.at < endedAt && !wasHiddenSince(endedAt))) return true;

  // A later loss is found by the hourly check of an open follow-up, which has certainly run by the morning.
  const morning = world.journal.list('phase').find((phase) => phase.name === 'morning');
  const wasChecked = morning !== undefined && morning.at > loss.at;
  return wasChecked && subject.status.followUps.some(({ proxy }) => proxy === name);
}

function listLostProxies(subject: ShownSubject, world: World): string[] {
  return listRecordedProxies(subject)
    .map(({ name }) => name)
    .filter((name) => mustReportLoss(name, subject, world));
}

/** While its request or its follow-up is open, the status says so if no OCP has a recorded OBProxy. */
export function showsUnmanagedProxy(subject: ShownSubject, world: World): boolean {
  return listLostProxies(subject, world).every((name) =>
    subject.status.followUps.some(({ proxy, kind }) => proxy === name && NO_OCP_KINDS.includes(kind)),
  );
}

/** Once a request with a target has stalled or ended, such an OBProxy pages, and the administrators are mentioned. */
export function pagesForUnmanagedProxy(subject: ShownSubject, world: World): boolean {
  const { request, status } = subject;
  const hasStopped = request.endedAt !== undefined || status.phase === 'needs-attention';
  if (request.spec.target === undefined || !hasStopped) return true;

  return listLostProxies(subject, world).every((name) => {
    const isPaging = status.unapprovedResults.some(({ proxy }) => proxy === name);
    const wasPosted = listPosts(subject, world).some(
      ({ notified, topic, place }) =>
        (notified.includes(ADMIN) && topic?.kind === 'unapproved-result') ||
        (place === 'direct' && wasRedirected(world)),
    );
    return isPaging && wasPosted;
  });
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

/** Moveout asks for an OBProxy's move-out only while the request is approved, and neither closed nor paused. */
export function asksForMoveOutOnlyWhenAllowed(
  { event }: Entry<'event'>,
  subject: Subject,
  world: World,
): boolean {
  const isAsking = event.type === 'proxy-move-out-requested' || subject.request.proxyWait !== undefined;
  return !isAsking || isAllowedToRun(subject, world);
}

/** The source may be shut down only once each OBProxy is in the OCP of its clusters, or a user has closed its follow-up. */
export function keepsSourceForProxies(
  { canShutDown }: Entry<'verdict'>,
  subject: Subject,
  world: World,
): boolean {
  if (!canShutDown) return true;

  return listRecordedProxies(subject).every(({ name }) => {
    const manager = findProxyManager(subject.states, name);
    if (manager === 'hz') return false;
    if (manager !== undefined && subject.managers.includes(manager)) return true;
    return listClosedKinds(name, subject, world).length > 0 || wasWatchOver(name, subject, world);
  });
}

/** Whether the OBProxy needed nothing at some time since the request's end. Moveout does not watch it after that. */
function wasWatchOver(name: string, subject: Subject, world: World): boolean {
  const endedAt = findEndTime(subject, world);
  if (endedAt === undefined) return false;

  const moves = listMoves(name, world);
  const hasStayed = subject.migration.outcome !== 'migrated' && subject.migration.outcome !== 'moved-out';
  const wasInPlace = hasStayed || moves.some(({ action }) => action === 'takeover');
  // A console's task takes a while, so it may have begun shortly before the last check.
  const wasMovedLater =
    moves.some(({ at }) => at >= endedAt) || wasConsoleUsed([subject.key], world, endedAt - MINUTE);
  return wasInPlace && (wasMovedLater || hadOcpFault(world, endedAt));
}

/** An OBProxy's follow-up closes without a click once the target has it and all of its clusters. */
export function closesProxyFollowUps(phase: Entry<'phase'>, subject: Subject, world: World): boolean {
  if (phase.name !== 'proxies-moved' || world.bot.settings.removedOcps.size > 0) return true;

  const { request, states } = subject;
  const open = getStatus(world, request)?.followUps.map(({ proxy }) => proxy);
  return listRecordedProxies(subject)
    .filter(
      ({ name, serves }) =>
        findProxyManager(states, name) === 'sh' && findCommonManager(states, serves) === 'sh',
    )
    .every(({ name }) => open !== undefined && !open.includes(name));
}
