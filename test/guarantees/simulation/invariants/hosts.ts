/** Requirements 3 to 5: which hosts are deleted, and when. */

import { getClusterKey } from '../../../../src/domain/cluster/cluster.ts';
import { now } from '../../../support/system/virtual-time.ts';
import { findChangeTime } from '../../../support/world/changes.ts';
import { createProxies, listAddresses } from '../../../support/world/inventory.ts';
import type { Entry } from '../../../support/world/journal.ts';
import { getPresence } from '../../../support/world/presence.ts';
import type { World } from '../../../support/world/world.ts';
import { getBody, getRaceWindowMs, hadOcpFault, listEvents } from './history.ts';
import { hasJustMoved } from './proxies.ts';
import type { Subject } from './subject.ts';

/** Requirements 3 and 4: a host is deleted only if that was approved, and nothing else runs on it. */
export function deletesOnlyApprovedIdleHosts(write: Entry<'write'>, subject: Subject, world: World): boolean {
  const { deleteHostIds = [], hostIdList = deleteHostIds } = getBody(write);
  const { key } = subject;
  const sharedAt =
    findChangeTime(world, key, 'host-shared', 'host-shared-in-target') ?? Number.NEGATIVE_INFINITY;
  const downAt = findChangeTime(world, key, 'host-down') ?? Number.NEGATIVE_INFINITY;
  const raceStart = now() - getRaceWindowMs(world);
  const inTarget = hadOcpFault(world, Math.max(sharedAt, raceStart), { ocp: 'sh', modes: ['stale', 'empty'] })
    ? []
    : (write.before.get('sh')?.hosts ?? []);
  return (write.before.get('hz')?.hosts ?? [])
    .filter(
      ({ id, innerIpAddress }) => hostIdList.includes(id) && listAddresses(key).includes(innerIpAddress),
    )
    .every(({ innerIpAddress, services, status }) => {
      // A host that was offline in the form is deleted only if it is back online.
      if (status === 'OFFLINE' && wasOfflineInForm(subject, innerIpAddress) && downAt < raceStart) {
        return false;
      }
      const others = inTarget.find((host) => host.innerIpAddress === innerIpAddress)?.services ?? [];
      const isIdle = [...services, ...others].every(
        ({ type, name }) => type === 'OCP_AGENT' || name === key || hasJustMoved(name, world),
      );
      return listApprovedAddresses(subject).includes(innerIpAddress) && (isIdle || sharedAt > raceStart);
    });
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

/** Requirement 5: the target takes a cluster over only after its online hosts have left the source. */
export function deletesHostsBeforeTakeover(
  { call, ocp, before }: Entry<'write'>,
  subject: Subject,
  world: World,
): boolean {
  if (call !== 'takeOver' || ocp !== 'sh' || getPresence(before.get('hz'), subject.key) !== 'absent') {
    return true;
  }
  const target = before.get('sh');
  const approved = listApprovedAddresses(subject);
  const remaining = (before.get('hz')?.hosts ?? []).filter(
    ({ innerIpAddress, status, services }) =>
      approved.includes(innerIpAddress) &&
      status !== 'OFFLINE' &&
      !wasProxyTakenOverOn(innerIpAddress, world) &&
      !wasJustOffline(innerIpAddress, world) &&
      services.every(({ type }) => type === 'OCP_AGENT') &&
      !target?.hosts
        .find((host) => host.innerIpAddress === innerIpAddress)
        ?.services.some(({ type, name }) => ['OB_CLUSTER', 'OMS'].includes(type) && name !== subject.key),
  );
  // Moveout believes an empty list once it has asked the source to delete its last hosts.
  const seemedEmpty =
    world.setup.isSourceBare === true && hadOcpFault(world, 0, { ocp: 'hz', modes: ['empty'] });
  return remaining.length === 0 || wasHostWaitOverridden(subject, world) || seemedEmpty;
}

/** Whether an OCP has taken over an OBProxy on this host. Once retained for that, the host stays retained. */
function wasProxyTakenOverOn(address: string, { setup, journal }: World): boolean {
  const names = createProxies(setup)
    .filter(({ obproxies = [] }) => obproxies.some(({ ip }) => ip === address))
    .map(({ name }) => name);
  return journal.list('proxy').some(({ action, proxy }) => action === 'takeover' && names.includes(proxy));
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

/** Whether Moveout's last read may have shown the host offline, in which case it does not wait for it. */
function wasJustOffline(address: string, world: World): boolean {
  const raceStart = now() - getRaceWindowMs(world);
  return world.journal
    .list('write')
    .flatMap(({ at, before }) => (at > raceStart ? (before.get('hz')?.hosts ?? []) : []))
    .some(({ status, innerIpAddress }) => status === 'OFFLINE' && innerIpAddress === address);
}
