/** What Moveout may send to an OCP, and when it may call an operation done. */

import { isDeepStrictEqual } from 'node:util';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { listManagedStandbys } from '../../../src/simulators/ocp/operations/clusters.ts';
import { ENCRYPTION_KEY } from '../actors/slack-user.ts';
import { BLOCKERS, OCP_BY_ROLE } from '../scenario.ts';
import { MINUTE, now } from '../virtual-time.ts';
import { findChangeTime } from '../world/changes.ts';
import { listAddresses } from '../world/inventory.ts';
import type { Entry } from '../world/journal.ts';
import { findRecord, getPresence, listOcpsWith, listTasks } from '../world/presence.ts';
import { REQUESTER } from '../world/slack.ts';
import type { World } from '../world/world.ts';
import {
  findLastPosition,
  getRaceWindowMs,
  hadOcpFault,
  hadOnly,
  hasListFault,
  isKnownOcp,
  listDownOcps,
  listEvents,
  listWrites,
  wasConsoleUsed,
} from './history.ts';
import type { Subject } from './subject.ts';

type WriteEntry = Entry<'write'>;

/** How long the calls of one observation and the write of its result take in the simulation. */
const IN_FLIGHT_MS = 100;

/** The fields of OCP's request bodies that the invariants look at. */
interface Body {
  readonly address?: string;
  readonly proxyroPassword?: string;
  readonly deleteHostIds?: readonly number[];
  readonly hostIdList?: readonly number[];
  readonly skipOperationHostIds?: readonly number[];
  readonly retainClusterInfo?: boolean;
}

const getBody = ({ body }: WriteEntry): Body => body ?? {};

/** Guarantee 1: a call that OCP may have executed is repeated only after an operator's decision. */
export function sendsEachOperationOnce(write: WriteEntry, subject: Subject, world: World): boolean {
  if (write.call !== 'moveOut' && write.call !== 'takeOver') return true;
  return !wasSentSinceDecision(write, subject, world);
}

/** Each decision retries, skips, rolls back or aborts a task at most once, and nothing else does. */
export function sendsEachRecoveryOnce(write: WriteEntry, subject: Subject, world: World): boolean {
  if (!write.path.includes('/tasks/')) return true;
  return (
    findLastPosition(subject, world, 'recovery-chosen') >= 0 && !wasSentSinceDecision(write, subject, world)
  );
}

function wasSentSinceDecision(write: WriteEntry, subject: Subject, world: World): boolean {
  const decision = findLastPosition(subject, world, 'recovery-chosen');
  return listWrites([subject.key], world, write.call).some(
    (earlier) => earlier !== write && earlier.path === write.path && earlier.position > decision,
  );
}

/** Guarantee 5: the intent is stored before the call, so that a crash cannot hide the call. */
export function storesIntentFirst(
  { call, ocp }: WriteEntry,
  { key, migration: { operation } }: Subject,
): boolean {
  if (call !== 'moveOut' && call !== 'takeOver') return true;
  return (
    operation.kind === 'sent' && operation.intent.cluster === key && OCP_BY_ROLE[operation.intent.ocp] === ocp
  );
}

/** A takeover goes to the approved target, or to the source after an operator chose to roll back. */
export function takesOverOnlyWhereChosen({ call, ocp }: WriteEntry, subject: Subject, world: World): boolean {
  if (call !== 'takeOver') return true;
  const direction = listEvents(subject, world, 'recovery-chosen').findLast(
    ({ event }) => event.action === 'roll-back' || event.action === 'roll-forward',
  );
  return ocp === (direction?.event.action === 'roll-back' ? 'hz' : subject.request.spec.target);
}

/** Guarantee 8: Moveout takes no cluster over that it knew, or could have known, to be in another OCP. */
export function neverCausesTwoManagers(
  { call, ocp, before }: WriteEntry,
  subject: Subject,
  world: World,
): boolean {
  if (call !== 'takeOver') return true;
  const { key, request } = subject;
  const raceStart = now() - getRaceWindowMs(world);
  const clicks = world.journal.list('click').filter(({ requestId }) => requestId === request.id);
  const wasKilled = (from: number, until: number) =>
    world.journal
      .list('process')
      .some((entry) => entry.state === 'killed' && entry.at >= from && entry.at < until);
  // A click is missing from the journal if Moveout was killed before it could respond.
  const unanswered = listEvents(subject, world, 'recovery-chosen').filter(({ at }) =>
    wasKilled(at, at + 5_000),
  );
  const sightings = listEvents(subject, world, 'sightings-changed').flatMap(({ event }) => event.sightings);
  const decisions = [...clicks, ...unanswered.map(({ event }) => event)];
  return listOcpsWith(before, key, 'managed', 'arriving').every((other) => {
    if (other === ocp || decisions.some(({ waivedOcps }) => waivedOcps?.includes(other))) return true;
    // A response is lost if Moveout is killed before it has received and stored it.
    const isStored = sightings.some((sighting) => sighting.ocp === other && sighting.cluster === key);
    const listedAt = world.network
      .getListingTimes(other, findRecord(before.get(other), key)?.id)
      .find((at) => isStored || !wasKilled(at - IN_FLIGHT_MS, at + IN_FLIGHT_MS));
    // An OCP that has never listed the cluster need not respond.
    if (listedAt === undefined && hadOcpFault(world, raceStart, { ocp: other })) return true;
    return listedAt === undefined ? wasConsoleUsed([key], world, raceStart) : listedAt > raceStart;
  });
}

/** Guarantee 3: no cluster moves out before the requester has the credentials of its whole migration. */
export function deliversCredentialsFirst(
  { call }: WriteEntry,
  { key, request, migration }: Subject,
  world: World,
): boolean {
  if (call !== 'moveOut' || request.spec.exportedInConsole) return true;
  return migration.clusters.every(
    (other) => hasReceivedFile(other, world) || (other !== key && wasConsoleUsed([other], world)),
  );
}

/** Requirement 7: the credentials are exported with the requester's key, and only once. */
export function exportsCredentialsOnce(write: WriteEntry, { key }: Subject, world: World): boolean {
  if (write.call !== 'export') return true;
  const isRepeat = listWrites([key], world, 'export').some(
    (other) => other !== write && other.cluster === write.cluster,
  );
  return (
    isDeepStrictEqual(write.body, { secret: ENCRYPTION_KEY }) &&
    !(isRepeat && hadOnly(world, 'fail-task', 'change'))
  );
}

/** Whether the requester has the credential file of a cluster. */
export function hasReceivedFile(key: string, { journal }: World): boolean {
  return journal
    .list('file')
    .some(({ user, name }) => user === REQUESTER && name.startsWith(key.replace(':', '-')));
}

/** Before a migration's first move-out, the target's precheck has run for its clusters in this attempt. */
export function prechecksBeforeMoveOut(write: WriteEntry, subject: Subject, world: World): boolean {
  const { clusters } = subject.migration;
  if (write.call !== 'moveOut' || subject.request.spec.target === undefined) return true;
  // A move-out counts as accepted once Moveout has seen the task or the result that matches its stored intent.
  const startedAt = findLastPosition(subject, world, 'started');
  if (startedAt >= 0 && findLastPosition(subject, world, 'operation-confirmed') > startedAt) return true;
  const attemptStart = findLastPosition(
    subject,
    world,
    'approved',
    'scheduled',
    'recovery-chosen',
    'stall-cleared',
  );
  const inSource = clusters.filter((key) => getPresence(write.before.get('hz'), key) === 'managed');
  return inSource.every((key) => listPrechecks(key, 'sh', attemptStart, world).length > 0);
}

/** The precheck has passed through the same host since the last move-out or takeover of the cluster. */
export function prechecksBeforeTakeover(write: WriteEntry, { key }: Subject, world: World): boolean {
  if (write.call !== 'takeOver') return true;
  const previous = world.journal
    .list('write')
    .findLast(
      (other) => other !== write && other.cluster === key && ['moveOut', 'takeOver'].includes(other.call),
    );
  const precheck = listPrechecks(key, write.ocp, previous?.position ?? -1, world).at(-1);
  return precheck?.outcome === 'accepted' && getBody(precheck).address === getBody(write).address;
}

/** An abort is irreversible, so a takeover in the target is aborted only after the source has run its precheck. */
export function prechecksBeforeAbort(write: WriteEntry, subject: Subject, world: World): boolean {
  if (write.call !== 'abort' || write.ocp !== 'sh') return true;
  const decision = findLastPosition(subject, world, 'recovery-chosen');
  return listPrechecks(subject.key, 'hz', decision, world).at(-1)?.outcome === 'accepted';
}

/** Lists the prechecks that an OCP has run, including those that objected, as a standby's does before its primary arrives. */
function listPrechecks(key: string, ocp: string, afterPosition: number, world: World): WriteEntry[] {
  return listWrites([key], world, 'takeOverPreCheck').filter(
    (precheck) => precheck.ocp === ocp && precheck.outcome !== 'unknown' && precheck.position > afterPosition,
  );
}

/** The target takes no cluster of a migration over until all of them have left the source. */
export function movesAllOutFirst({ call, ocp, before }: WriteEntry, subject: Subject, world: World): boolean {
  const { migration } = subject;
  // An operator may continue without a source that became unreachable during a move-out or a rollback.
  const isWaived = listEvents(subject, world, 'recovery-chosen').some(
    ({ event }) => event.isOcpAbandoned && event.action === 'roll-forward',
  );
  if (call !== 'takeOver' || ocp !== 'sh' || isWaived) return true;
  const isInSource = (key: string) => getPresence(before.get('hz'), key) === 'managed';
  return !migration.clusters.some(isInSource) || wasConsoleUsed(migration.clusters, world);
}

/** Requirement 10: a primary moves out only after its standbys. */
export function movesStandbysFirst(
  { call, before }: WriteEntry,
  { key, migration }: Subject,
  world: World,
): boolean {
  const source = before.get('hz');
  const record = findRecord(source, key);
  if (call !== 'moveOut' || source === undefined || record === undefined) return true;
  return listManagedStandbys(source, record).length === 0 || wasConsoleUsed(migration.clusters, world);
}

/** Requirement 5: the target takes a cluster over only after its online hosts have left the source. */
export function deletesHostsBeforeTakeover(
  { call, ocp, before }: WriteEntry,
  subject: Subject,
  world: World,
): boolean {
  if (call !== 'takeOver' || ocp !== 'sh' || getPresence(before.get('hz'), subject.key) !== 'absent')
    return true;
  const target = before.get('sh');
  const approved = listApprovedAddresses(subject);
  const remaining = (before.get('hz')?.hosts ?? []).filter(
    ({ innerIpAddress, status, services }) =>
      approved.includes(innerIpAddress) &&
      status !== 'OFFLINE' &&
      services.every(({ type }) => type === 'OCP_AGENT') &&
      !target?.hosts
        .find((host) => host.innerIpAddress === innerIpAddress)
        ?.services.some(({ type, name }) => type === 'OB_CLUSTER' && name !== subject.key),
  );
  return remaining.length === 0 || wasHostWaitOverridden(subject, world) || wasHostRetainable(subject, world);
}

function wasHostWaitOverridden(subject: Subject, world: World): boolean {
  const events = listEvents(subject, world, 'stalled', 'recovery-chosen').map(({ event }) => event);
  const wasSeenGone = listEvents(subject, world, 'hosts-deleted').some(
    ({ event }) => !event.isProvisional && event.clusters.includes(subject.key),
  );
  const isSourceNeedless = wasSeenGone && hadOcpFault(world, now() - getRaceWindowMs(world), { ocp: 'hz' });
  return events.some((event, index) => {
    if (event.type !== 'recovery-chosen') return false;
    const stall = events[index - 1];
    const answersHostStall = stall?.type === 'stalled' && stall.reason === 'hosts-not-deleted';
    const isSourceWaived = event.waivedOcps?.includes('hz') === true;
    return answersHostStall || (isSourceWaived && (event.isOcpAbandoned || isSourceNeedless));
  });
}

/** Moveout does not wait for a host that was offline, and believes an empty list after deleting the last hosts. */
function wasHostRetainable({ key }: Subject, world: World): boolean {
  const wasOffline = world.journal.list('write').some(({ at, before }) => {
    const hosts = before.get('hz')?.hosts ?? [];
    const isRecent = at > now() - getRaceWindowMs(world);
    return (
      isRecent &&
      hosts.some((host) => host.status === 'OFFLINE' && listAddresses(key).includes(host.innerIpAddress))
    );
  });
  return (
    wasOffline ||
    (world.setup.isSourceBare === true && hadOcpFault(world, 0, { ocp: 'hz', modes: ['empty'] }))
  );
}

function listApprovedAddresses({ key, migration }: Subject): string[] {
  const spec = migration.clusterSpecs.find((candidate) => getClusterKey(candidate) === key);
  const ifOnline = spec?.retainedHosts.filter(({ deleteIfOnline }) => deleteIfOnline) ?? [];
  return [...(spec?.hostsToDelete ?? []), ...ifOnline].map(({ address }) => address);
}

function wasOfflineInForm({ migration }: Subject, address: string): boolean {
  return migration.clusterSpecs.some(({ retainedHosts }) =>
    retainedHosts.some((host) => host.address === address && host.isOffline),
  );
}

/** Requirements 3 and 4: a host is deleted only if that was approved, and nothing else runs on it. */
export function deletesOnlyApprovedIdleHosts(write: WriteEntry, subject: Subject, world: World): boolean {
  const { deleteHostIds = [], hostIdList = deleteHostIds } = getBody(write);
  const { key } = subject;
  const sharedAt =
    findChangeTime(world, key, 'host-shared', 'host-shared-in-target') ?? Number.NEGATIVE_INFINITY;
  const isRace = sharedAt > now() - getRaceWindowMs(world);
  const inTarget = hadOcpFault(world, sharedAt) ? [] : (write.before.get('sh')?.hosts ?? []);
  return (write.before.get('hz')?.hosts ?? [])
    .filter(
      ({ id, innerIpAddress }) => hostIdList.includes(id) && listAddresses(key).includes(innerIpAddress),
    )
    .every(({ innerIpAddress, services, status }) => {
      // A host that was offline in the form is deleted only if it is back online.
      if (status === 'OFFLINE' && wasOfflineInForm(subject, innerIpAddress) && hadOnly(world, 'repair'))
        return false;
      const others = inTarget.find((host) => host.innerIpAddress === innerIpAddress)?.services ?? [];
      const isIdle = [...services, ...others].every(({ type, name }) => type === 'OCP_AGENT' || name === key);
      return listApprovedAddresses(subject).includes(innerIpAddress) && (isIdle || isRace);
    });
}

/** Guarantee 2: a move-out or takeover counts as done only if it is. */
export function confirmsOnlyFinishedOperations(
  { event }: Entry<'event'>,
  subject: Subject,
  world: World,
): boolean {
  const { at: intendedAt, event: { intent } = {} } =
    listEvents(subject, world, 'operation-intended').at(-1) ?? {};
  if (event.type !== 'operation-confirmed' || intent?.cluster !== subject.key) return true;
  const ocp = OCP_BY_ROLE[intent.ocp];
  // The cluster list must show the result too.
  const isHidden =
    hasListFault(world, ocp, 'stale', (intendedAt ?? 0) + 1_000) ||
    (intent.kind === 'takeover' && hasListFault(world, ocp, 'operating', now() - 1_000));
  if (isHidden && hadOnly(world, 'ocp')) return false;
  const isManaged = subject.managers.includes(ocp);
  return isManaged === (intent.kind === 'takeover') || wasConsoleUsed([subject.key], world, intendedAt);
}

const MANAGER_BY_OUTCOME = {
  migrated: 'sh',
  'rolled-back': 'hz',
  'not-migrated': 'hz',
  'moved-out': undefined,
};

/** Guarantee 2: when Moveout ends a migration, its clusters are where the outcome says. */
export function reportsTrueOutcome(
  { event }: Entry<'event'>,
  { key, managers }: Subject,
  world: World,
): boolean {
  if (event.type !== 'ended' || event.outcome === 'handed-off') return true;
  const expected = MANAGER_BY_OUTCOME[event.outcome];
  const isTrue = expected === undefined ? !managers.includes('hz') : managers.some((ocp) => ocp === expected);
  return isTrue || wasConsoleUsed([key], world, now() - getRaceWindowMs(world) - MINUTE);
}

/**
 * The deletion of a host is requested once, and once more if it has been offline. A request that has no effect
 * is repeated at most three times, a minute apart.
 */
export function requestsEachDeletionOnce(write: WriteEntry, subject: Subject, world: World): boolean {
  if (
    write.call !== 'batchDelete' ||
    findChangeTime(world, subject.key, 'host-down', 'first-host-down') !== undefined
  )
    return true;
  const startedAt = world.journal.list('process').at(-1)?.at ?? 0;
  const moveOuts = [
    ...world.journal.list('write').filter(({ call }) => call === 'moveOut'),
    ...world.journal.list('console'),
  ];
  const since = Math.max(startedAt, ...moveOuts.map(({ at }) => at));
  const isRepeat = (other: WriteEntry) =>
    other !== write && other.at > since && isDeepStrictEqual(other.body, write.body);
  const earlier = world.journal.list('write').filter(isRepeat);
  return earlier.length <= 3 && earlier.every(({ at }) => at <= now() - MINUTE);
}

/** From V4.3.5 on, the move-out skips exactly the hosts that are offline. */
export function skipsOfflineHosts(write: WriteEntry, subject: Subject, world: World): boolean {
  const { key } = subject;
  if (
    write.call !== 'moveOut' ||
    world.setup.sourceVersion !== undefined ||
    hadOcpFault(world, now() - MINUTE, { ocp: 'hz' })
  )
    return true;
  const { skipOperationHostIds = [] } = getBody(write);
  const downAt = findChangeTime(world, key, 'host-down', 'first-host-down') ?? Number.NEGATIVE_INFINITY;
  if (
    downAt > now() - getRaceWindowMs(world) ||
    !hadOnly(world, 'change', 'restart', 'crash', 'slack', 'storage')
  )
    return true;
  const offline = (write.before.get('hz')?.hosts ?? []).filter(
    ({ status, innerIpAddress }) => status === 'OFFLINE' && listAddresses(key).includes(innerIpAddress),
  );
  return isDeepStrictEqual(skipOperationHostIds.toSorted(), offline.map(({ id }) => id).toSorted());
}

/** Moveout never does more than was approved: no migration starts while a preflight check or the precheck blocks. */
export function startsOnlyWithoutBlocker(write: WriteEntry, subject: Subject, world: World): boolean {
  const {
    migration: { clusters },
    request: { spec },
  } = subject;
  const isFirst =
    write.call === 'moveOut' && clusters.every((key) => listTasks(write.before, key).length === 0);
  if (!isFirst) return true;
  const checkedAt = now() - getRaceWindowMs(world);
  const blockers: readonly string[] =
    spec.target === undefined
      ? ['busy', 'hosts-offline']
      : BLOCKERS.filter((name) => name !== 'proxy-linked' || !spec.proxied);
  const [fault] = world.faults.list('ocp', checkedAt).filter(({ ocp }) => ocp === 'hz');
  if (fault !== undefined && blockers.includes(fault.mode) && fault.from < checkedAt && fault.until > now())
    return false;
  // Another OCP may have a cluster on the hosts. Without a target they are retained, and with one the migration waits.
  const isUseUnknown = listDownOcps(world, checkedAt).some((ocp) => isKnownOcp(ocp, subject, world));
  if (spec.target === undefined) return !isUseUnknown || !getBody(write).deleteHostIds?.length;
  const areProxiesUnread =
    fault?.scope === 'proxies' &&
    fault.rate === undefined &&
    fault.from < checkedAt &&
    fault.until > now() &&
    !spec.proxied;
  // Only a standby's objection, that its primary must come first, is resolved by the migration itself.
  const hasFailedPrecheck = (key: string) => {
    const { outcome } =
      world.journal
        .list('write')
        .findLast((other) => other.call === 'takeOverPreCheck' && other.cluster === key) ?? {};
    return outcome === 'rejected' || (outcome === 'objected' && key === clusters.at(-1));
  };
  return !isUseUnknown && !areProxiesUnread && !clusters.some(hasFailedPrecheck);
}

/** The source keeps the address of a primary for its OBProxies if that was approved, and the takeover gets their password. */
export function keepsProxiesWorking(
  write: WriteEntry,
  { key, request: { spec } }: Subject,
  world: World,
): boolean {
  const { proxyroPassword, retainClusterInfo = false } = getBody(write);
  const isProxied = spec.proxied !== undefined;
  if (write.call === 'takeOver') return !isProxied || proxyroPassword !== undefined;
  if (write.call !== 'moveOut' || world.setup.sourceVersion !== undefined) return true;
  return (
    retainClusterInfo === (isProxied && findRecord(write.before.get('hz'), key)?.type !== 'STANDBY') ||
    findRecord(write.before.get('hz'), key) === undefined
  );
}

/** A failed task gets the call that the operator chose. Only a takeover that cannot be rolled back is aborted. */
export function recoversTasksAsChosen(
  { call, path, ocp, before }: WriteEntry,
  subject: Subject,
  world: World,
): boolean {
  const decision = listEvents(subject, world, 'recovery-chosen').at(-1)?.event;
  const task = listTasks(before, subject.key).find(
    (other) => other.ocp === ocp && path.includes(`/instances/${other.id}/`),
  );
  if (
    decision === undefined ||
    task?.status !== 'FAILED' ||
    hadOcpFault(world, now() - MINUTE, { modes: ['stale'] })
  )
    return true;
  if (decision.skip !== undefined) return call === 'skip';
  const { operation, destination } = subject.migration;
  const isTakeover = operation.kind !== 'none' && operation.intent.kind === 'takeover';
  const isWanted = isTakeover ? ocp === (destination === 'source' ? 'hz' : 'sh') : destination !== 'source';
  // A return uses its own inputs, so it does not retry a takeover that someone started in the source's console.
  if ((isWanted && decision.action !== 'roll-back') || task.operation === 'ROLLBACK') return call === 'retry';
  return call === (isTakeover && task.prohibitRollback ? 'abort' : 'rollback');
}

/** Requirement 3: without a target, the migration ends only once the checked hosts are gone. */
export function deletesApprovedHosts({ event }: Entry<'event'>, subject: Subject, world: World): boolean {
  if (event.type !== 'ended' || event.outcome !== 'moved-out' || !hadOnly(world, 'restart', 'crash'))
    return true;
  const approved = listApprovedAddresses(subject);
  return !subject.states.get('hz')?.hosts.some(({ innerIpAddress }) => approved.includes(innerIpAddress));
}
