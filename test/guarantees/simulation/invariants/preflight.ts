/** Guarantee 8: Moveout checks before each operation, and does not assume that it is safe. */

import { listManagedStandbys } from '../../../../src/simulators/ocp/operations/clusters.ts';
import { now } from '../../../support/system/virtual-time.ts';
import type { Entry } from '../../../support/world/journal.ts';
import { findRecord, getPresence, listTasks } from '../../../support/world/presence.ts';
import { BLOCKERS, type OcpName } from '../../../support/world/scenario.ts';
import type { World } from '../../../support/world/world.ts';
import {
  findLastPosition,
  getBody,
  getRaceWindowMs,
  isRefusal,
  listWrites,
  wasConsoleUsed,
} from './history.ts';
import type { Subject } from './subject.ts';

/** Moveout never does more than was approved: no migration starts while a preflight check or the precheck blocks. */
export function startsOnlyWithoutBlocker(write: Entry<'write'>, subject: Subject, world: World): boolean {
  const {
    migration: { clusters },
    request: { spec },
  } = subject;
  const isFirst =
    write.call === 'moveOut' && clusters.every((key) => listTasks(write.before, key).length === 0);
  if (!isFirst) return true;
  const checkedAt = now() - getRaceWindowMs(world);
  const blockers: readonly string[] = BLOCKERS.filter(
    (name) => name !== 'proxy-linked' || !spec.possiblyProxiedKeys,
  );
  const [fault] = world.faults.list('ocp', checkedAt).filter(({ ocp }) => ocp === 'hz');
  if (fault !== undefined && blockers.includes(fault.mode) && fault.from < checkedAt && fault.until > now()) {
    return false;
  }
  const areProxiesUnread =
    fault?.endpoints === 'proxies' &&
    fault.rate === undefined &&
    fault.from < checkedAt &&
    fault.until > now() &&
    !spec.possiblyProxiedKeys;
  if (areProxiesUnread) return false;
  // Another OCP may have a cluster on the hosts. Without a target they are retained, and with one the migration waits.
  const isUseUnknown = listDownOcps(world, checkedAt).some((ocp) => isKnownOcp(ocp, subject, world));
  if (spec.target === undefined) return !isUseUnknown || !getBody(write).deleteHostIds?.length;
  // Only a standby's objection, that its primary must come first, is resolved by the migration itself.
  const hasFailedPrecheck = (key: string) => {
    const { outcome } =
      world.journal
        .list('write')
        .findLast((other) => other.call === 'takeOverPreCheck' && other.cluster === key) ?? {};
    return outcome === 'rejected' || (outcome === 'objected' && key === clusters.at(-1));
  };
  return !isUseUnknown && !clusters.some(hasFailedPrecheck);
}

/** Lists the OCPs that have refused every call since `since`. */
function listDownOcps({ faults }: World, since = now()): string[] {
  const all = faults.list('ocp', since);
  return all
    .filter(
      (fault) =>
        isRefusal(fault) && fault.endpoints === undefined && fault.from <= since && fault.until > now(),
    )
    .filter((fault) => all.every((other) => other.ocp !== fault.ocp || other.mode === 'refused'))
    .map(({ ocp }) => ocp);
}

/** Whether Moveout can know of an OCP: it is configured, or the request names it. */
function isKnownOcp(ocp: string, { request: { spec } }: Subject, { ocps, bot }: World): boolean {
  const isConfigured = ocps.backends.has(ocp as OcpName) && !bot.settings.removedOcps.has(ocp as OcpName);
  return isConfigured || ocp === spec.source || ocp === spec.target;
}

/** Requirement 10: a primary moves out only after its standbys. */
export function movesStandbysFirst(
  { call, before }: Entry<'write'>,
  { key, migration }: Subject,
  world: World,
): boolean {
  const source = before.get('hz');
  const record = findRecord(source, key);
  if (call !== 'moveOut' || source === undefined || record === undefined) return true;
  return (
    listManagedStandbys(source, record).length === 0 ||
    wasConsoleUsed(migration.clusters, world, now() - getRaceWindowMs(world))
  );
}

/** Before a migration's first move-out, the target's precheck has run for its clusters in this attempt. */
export function prechecksBeforeMoveOut(write: Entry<'write'>, subject: Subject, world: World): boolean {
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
export function prechecksBeforeTakeover(write: Entry<'write'>, { key }: Subject, world: World): boolean {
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
export function prechecksBeforeAbort(write: Entry<'write'>, subject: Subject, world: World): boolean {
  if (write.call !== 'abort' || write.ocp !== 'sh') return true;
  const decision = findLastPosition(subject, world, 'recovery-chosen');
  return listPrechecks(subject.key, 'hz', decision, world).at(-1)?.outcome === 'accepted';
}

/**
 * Lists the prechecks that an OCP has run, including those that objected, as a standby's does before its primary
 * arrives.
 */
function listPrechecks(key: string, ocp: string, afterPosition: number, world: World): Entry<'write'>[] {
  return listWrites([key], world, 'takeOverPreCheck').filter(
    (precheck) => precheck.ocp === ocp && precheck.outcome !== 'unknown' && precheck.position > afterPosition,
  );
}
