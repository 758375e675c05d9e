/** An alert is enough to act on, and an earlier one offers nothing. */

import { findActiveStall } from '../../../src/domain/status/status.ts';
import { encodeButtonValue } from '../../../src/slack/wire-ids.ts';
import { type Message, readTopic } from '../world/slack.ts';
import type { World } from '../world/world.ts';
import { listReplies } from './edits.ts';
import { hadOnly, mayRepeatMessages, wasRedirected } from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

const REQUEST_ACTIONS = ['pause', 'cancel', 'retry-blocked'];

/** Lists the messages that still present themselves as alerts about the migration. */
function listAlerts(subject: Subject, world: World): Message[] {
  return listReplies(subject, world, 'alert').filter((message) => {
    const topic = readTopic(message);
    return topic?.kind === 'alert' && topic.migrationIndex === subject.index;
  });
}

const hasButtons = ({ blocks }: Message) => blocks.includes('"action_id"');

/** An alert about the active stall has every recovery action, with the current version token. */
export function offersRecoveryInAlert(subject: ShownSubject, world: World): boolean {
  const { status, index } = subject;
  if (findActiveStall(status)?.migrationIndex !== index || wasRedirected(world)) return true;
  const values = status.actions
    .filter(({ kind }) => !REQUEST_ACTIONS.includes(kind))
    .map(({ kind, versionToken }) => encodeButtonValue({ action: kind, id: status.id, versionToken }));
  return listAlerts(subject, world).some(({ blocks }) =>
    values.every((value) => blocks.includes(`"${value}"`)),
  );
}

/** At most one alert per problem has buttons, unless Moveout lost track of a message. */
export function retiresEarlierAlerts(subject: ShownSubject, world: World): boolean {
  const problems = subject.status.problems.filter(({ migrationIndex }) => migrationIndex === subject.index);
  return listAlerts(subject, world).filter(hasButtons).length <= problems.length || mayRepeatMessages(world);
}

/** A failed task is shown in the channel once if it has left the cluster unmanaged, and otherwise not at all. */
export function broadcastsCriticalAlerts(subject: ShownSubject, world: World): boolean {
  const { migration, shown, managers } = subject;
  if (shown.phase !== 'stalled' || migration.clusters.length > 1 || !hadOnly(world, 'fail-task')) return true;
  const count = listAlerts(subject, world).filter(({ isBroadcast }) => isBroadcast).length;
  return count === (managers.length === 0 ? 1 : 0);
}
