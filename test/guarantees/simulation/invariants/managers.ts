/** Guarantee 8: Moveout does not guess which OCP manages a cluster. */

import { MINUTE, now } from '../../../support/system/virtual-time.ts';
import type { Entry } from '../../../support/world/journal.ts';
import { findRecord, listOcpsWith } from '../../../support/world/presence.ts';
import type { World } from '../../../support/world/world.ts';
import { listReceivedConfirmations } from '../confirmations.ts';
import {
  getRaceWindowMs,
  hadOcpFault,
  isEmptyListUnconfirmed,
  listEvents,
  wasConsoleUsed,
} from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

/** How long the calls of one observation and the write of its result take in the simulation. */
const IN_FLIGHT_MS = 100;

/** Moveout takes no cluster over that it knew, or could have known, to be in another OCP. */
export function neverCausesTwoManagers(
  { call, ocp, before }: Entry<'write'>,
  subject: Subject,
  world: World,
): boolean {
  if (call !== 'takeOver') return true;
  const { key, request } = subject;
  const raceStart = now() - getRaceWindowMs(world);
  const decisions = listReceivedConfirmations(world.journal).filter(
    ({ requestId }) => requestId === request.id,
  );
  const wasKilled = (from: number, until: number) =>
    world.journal
      .list('process')
      .some((entry) => entry.state === 'killed' && entry.at >= from && entry.at < until);
  const sightings = listEvents(subject, world, 'sightings-changed').flatMap(({ event }) => event.sightings);
  return listOcpsWith(before, key, 'managed', 'arriving').every((other) => {
    if (other === ocp || decisions.some(({ waivedOcps }) => waivedOcps.includes(other))) return true;
    // A response is lost if Moveout is killed before it has received and stored it.
    const isStored = sightings.some((sighting) => sighting.ocp === other && sighting.cluster === key);
    const listedAt = world.network
      .getListingTimes(other, findRecord(before.get(other), key)?.id)
      .find((at) => isStored || !wasKilled(at - IN_FLIGHT_MS, at + IN_FLIGHT_MS));
    // Only a slow call excuses overlooking a list that has arrived. A later empty or outdated list does not.
    if (listedAt !== undefined) return listedAt > now() - getRaceWindowMs(world, ['timeout', 'slow']);
    // An OCP that has never listed the cluster need not respond.
    return hadOcpFault(world, raceStart, { ocp: other }) || wasConsoleUsed([key], world, raceStart);
  });
}

/** From a migration's approval to its end, an OCP is shown as a cluster's manager only if it is. */
export function showsOnlyTrueManagers(subject: ShownSubject, world: World): boolean {
  const { migration, managers } = subject;
  const { management } = subject.shown;
  if (
    !subject.request.isApproved ||
    migration.outcome !== undefined ||
    management.kind !== 'managed' ||
    isEmptyListUnconfirmed(subject, world)
  ) {
    return true;
  }
  return management.ocps.every((ocp) => managers.some((manager) => manager === ocp));
}

/**
 * From a migration's approval to its end, while the OCPs respond, the status names every OCP that manages its cluster.
 */
export function showsEveryManager(subject: ShownSubject, world: World): boolean {
  const { migration, shown, managers } = subject;
  if (
    !subject.request.isApproved ||
    migration.outcome !== undefined ||
    hadOcpFault(world, now() - MINUTE) ||
    isEmptyListUnconfirmed(subject, world)
  ) {
    return true;
  }
  const { management } = shown;
  if (management.kind === 'managed') return managers.every((ocp) => management.ocps.includes(ocp));
  return management.kind !== 'unmanaged' || managers.length === 0;
}

/**
 * A cluster that has arrived in an OCP, and that no one has moved since, is not reported as unmanaged or managed twice.
 */
export function raisesNoFalseAlarm(
  { key, migration, managers, status }: ShownSubject,
  world: World,
): boolean {
  const hasArrived = migration.outcome === 'migrated' || migration.outcome === 'rolled-back';
  if (!hasArrived || managers.length !== 1 || wasConsoleUsed([key], world)) return true;
  return !status.followUps.some(
    ({ cluster, kind }) => cluster === key && ['unmanaged', 'managed-twice'].includes(kind),
  );
}

/** After the hourly check, the status says exactly where a cluster is, or claims nothing. */
export function showsFinalManagers(subject: ShownSubject, world: World): boolean {
  const {
    key,
    states,
    managers,
    shown: { management },
  } = subject;
  const waived = listEvents(subject, world, 'recovery-chosen').flatMap(({ event }) => event.waivedOcps ?? []);
  // An OCP that an operator went on without cannot settle the doubt while it is not configured, or lists nothing.
  const isInDoubt = [...states].some(
    ([ocp, { clusters }]) =>
      waived.includes(ocp) && (world.bot.settings.removedOcps.has(ocp) || clusters.length === 0),
  );
  if (management.kind === 'unwatched') return true;
  if (management.kind === 'managed') return management.ocps.join() === managers.join();
  if (management.kind === 'unknown') return isInDoubt || listOcpsWith(states, key, 'arriving').length > 0;
  return management.kind === 'unmanaged' && managers.length === 0;
}
