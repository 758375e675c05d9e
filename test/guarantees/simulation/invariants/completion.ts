/** Guarantee 2: nothing counts as complete before it is. */

import { getUniqueHostName, listSpecHosts } from '../../../../src/domain/cluster/spec-hosts.ts';
import { getClusterSpec } from '../../../../src/domain/request/request.ts';
import type { ProgressStep } from '../../../../src/domain/status/progress-steps.ts';
import { MINUTE, now } from '../../../support/system/virtual-time.ts';
import type { Entry } from '../../../support/world/journal.ts';
import { listTasks } from '../../../support/world/presence.ts';
import { OCP_BY_ROLE, type OcpFault } from '../../../support/world/scenario.ts';
import type { World } from '../../../support/world/world.ts';
import { getRaceWindowMs, hasReceivedFile, listEvents, wasConsoleUsed } from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

/** A move-out or takeover counts as done only if it is. */
export function confirmsOnlyFinishedOperations(
  { event }: Entry<'event'>,
  subject: Subject,
  world: World,
): boolean {
  const { at: intendedAt, event: { operation: intent } = {} } =
    listEvents(subject, world, 'operation-intended').at(-1) ?? {};
  if (event.type !== 'operation-confirmed' || intent?.cluster !== subject.key) return true;
  const ocp = OCP_BY_ROLE[intent.role];
  const wasTouched = wasConsoleUsed([subject.key], world, intendedAt);
  // The cluster list must show the result too. A cluster that someone is moving out is not shown as OPERATING.
  const isHidden =
    hasListFault(world, ocp, 'stale', (intendedAt ?? 0) + 1_000) ||
    (intent.kind === 'takeover' && !wasTouched && hasListFault(world, ocp, 'operating', now() - 1_000));
  if (isHidden) return false;
  const isManaged = subject.managers.includes(ocp);
  // Someone may have undone a finished operation in a console before Moveout could confirm it.
  return isManaged === (intent.kind === 'takeover') || wasTouched;
}

/** Whether a fault of this mode has affected every read of an OCP's cluster list since `since`. */
function hasListFault({ faults }: World, ocp: string, mode: OcpFault['mode'], since: number): boolean {
  const [fault, ...others] = faults.list('ocp', since).filter((candidate) => candidate.ocp === ocp);
  const isComplete =
    fault?.mode === mode &&
    fault.rate === undefined &&
    [undefined, 'lists', 'clusters'].includes(fault.endpoints);
  return isComplete && others.length === 0 && fault.from <= since && fault.until > now();
}

const MANAGER_BY_OUTCOME = {
  migrated: 'sh',
  'rolled-back': 'hz',
  'not-migrated': 'hz',
  'moved-out': undefined,
};

/** When Moveout ends a migration, its clusters are where the outcome says. */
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

/** A step is shown as done only if it happened. */
export function showsOnlyFinishedSteps(subject: ShownSubject, world: World): boolean {
  const steps = subject.status.steps[subject.index] ?? [];
  const hasRollback = steps.some(({ kind }) => kind === 'rollback');
  return steps
    .filter((step) => !hasRollback || namesCluster(step, subject))
    .every(({ kind, state }) => state !== 'done' || hasHappened(kind, subject, world));
}

/** Before a rollback, only half of a pair may have left. The steps then name that cluster and its hosts. */
function namesCluster({ movedOutKeys, hosts }: ProgressStep, { key, migration }: Subject): boolean {
  if (movedOutKeys !== undefined) return movedOutKeys.includes(key);
  const clusterHosts = listSpecHosts(getClusterSpec(migration, key));
  return (
    hosts === undefined || clusterHosts.some((host) => hosts.includes(getUniqueHostName(migration, host)))
  );
}

function hasHappened(step: ProgressStep['kind'], subject: Subject, world: World): boolean {
  const { key, states, migration } = subject;
  const hasFinishedTask = (ocp: string) =>
    listTasks(states, key).some((task) => task.ocp === ocp && task.status === 'SUCCESSFUL');
  switch (step) {
    case 'preflight':
      return listEvents(subject, world, 'started').length > 0;
    case 'credentials':
      return migration.clusters.some((cluster) => hasReceivedFile(cluster, world));
    // `deletesHostsBeforeTakeover` checks the hosts themselves.
    case 'move-out':
    case 'host-deletion':
      return hasFinishedTask('hz');
    case 'takeover':
      return hasFinishedTask('sh');
    case 'backups':
      return false;
    case 'rollback':
      return subject.managers.includes('hz') || hasFinishedTask('hz');
  }
}
