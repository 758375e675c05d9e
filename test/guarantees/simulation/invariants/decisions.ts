/** Requirement 13: Moveout does only what a permitted user has approved or chosen. */

import { MINUTE, now } from '../../../support/system/virtual-time.ts';
import type { Entry } from '../../../support/world/journal.ts';
import { findRecord, listTasks } from '../../../support/world/presence.ts';
import type { World } from '../../../support/world/world.ts';
import { getBody, hadOcpFault, listEvents } from './history.ts';
import type { Subject } from './subject.ts';

const ROLE_DENIALS = ['own-request', 'not-in-channel', 'not-full-member', 'not-on-allowlist'];

/**
 * Requirement 13: only another member of the channel approves, and only once. Operators include the requester and the
 * administrators.
 */
export function enforcesPermissions(
  { user, button, result, clickedAt }: Entry<'click'>,
  { request }: Subject,
  { faults }: World,
): boolean {
  const approvers = request.approvals.map((approval) => approval.user);
  if (new Set(approvers).size < approvers.length) return false;
  const isReview = button === 'approve' || button === 'reject';
  if (user === 'stranger' || (isReview && user !== 'approver' && user !== 'nominee')) {
    return result !== 'done';
  }
  const isRequesterGone = faults
    .list('slack')
    .some(({ mode, from }) => mode === 'requester-deactivated' && from < clickedAt);
  return isRequesterGone && button === 'approve' ? result !== 'done' : !ROLE_DENIALS.includes(result);
}

/** A takeover goes to the approved target, or to the source after an operator chose to roll back. */
export function takesOverOnlyWhereChosen(
  { call, ocp }: Entry<'write'>,
  subject: Subject,
  world: World,
): boolean {
  if (call !== 'takeOver') return true;
  const direction = listEvents(subject, world, 'recovery-chosen').findLast(
    ({ event }) => event.action === 'roll-back' || event.action === 'roll-forward',
  );
  return ocp === (direction?.event.action === 'roll-back' ? 'hz' : subject.request.spec.target);
}

/** A failed task gets the call that the operator chose. Only a takeover that cannot be rolled back is aborted. */
export function recoversTasksAsChosen(
  { call, path, ocp, before }: Entry<'write'>,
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
  ) {
    return true;
  }
  if (decision.skip !== undefined) return call === 'skip';
  const { operation, destination } = subject.migration;
  const isTakeover = operation.kind !== 'none' && operation.intent.kind === 'takeover';
  const isWanted = isTakeover ? ocp === (destination === 'source' ? 'hz' : 'sh') : destination !== 'source';
  // A return uses its own inputs, so it does not retry a takeover that someone started in the source's console.
  if ((isWanted && decision.action !== 'roll-back') || task.operation === 'ROLLBACK') return call === 'retry';
  return call === (isTakeover && task.prohibitRollback ? 'abort' : 'rollback');
}

/**
 * The source keeps the address of a primary for its OBProxies if that was approved, and the takeover gets their
 * password.
 */
export function keepsProxiesWorking(
  write: Entry<'write'>,
  { key, request: { spec } }: Subject,
  world: World,
): boolean {
  const { proxyroPassword, retainClusterInfo = false } = getBody(write);
  const isProxied = spec.possiblyProxiedKeys?.includes(key);
  if (write.call === 'takeOver') return !isProxied || proxyroPassword !== undefined;
  if (write.call !== 'moveOut' || world.setup.sourceVersion !== undefined) return true;

  const isApproved = (spec.proxies ?? []).some(
    ({ order, serves }) => order === 'clusters-first' && serves.includes(key),
  );
  return retainClusterInfo === isApproved || findRecord(write.before.get('hz'), key) === undefined;
}
