/** Follow-ups are exactly those that are true, and are reported each morning until they are resolved. */

import { isDeepStrictEqual } from 'node:util';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { findOcpRecord } from '../../../src/domain/follow-up/ocp-record.ts';
import { hasSucceeded } from '../../../src/domain/migration/migration.ts';
import { formatDailyReminder } from '../../../src/slack/messages/follow-ups.ts';
import { formatMentions } from '../../../src/slack/messages/timeline.ts';
import { renderReply } from '../../../src/slack/views/reply.ts';
import { HOUR } from '../virtual-time.ts';
import { listAddresses } from '../world/inventory.ts';
import type { Entry } from '../world/journal.ts';
import { listOcpsWith, listTasks } from '../world/presence.ts';
import { ADMIN, REQUESTER } from '../world/slack.ts';
import type { World } from '../world/world.ts';
import { listFollowUps, showsLostBackups } from './backups.ts';
import { listReplies, shows, toView } from './edits.ts';
import {
  hadOnly,
  listOperators,
  listPosts,
  mayRepeatMessages,
  wasClockSet,
  wasRedirected,
} from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

const DAY = 24 * HOUR;

/** Counts the times that the clock has shown 09:00 up to this time. */
const countMornings = (time: Date | string) => Math.floor((new Date(time).getTime() - 9 * HOUR) / DAY);

/** As soon as a migration has ended, its follow-ups are those that are true. */
export function showsTrueFollowUps(subject: ShownSubject, world: World): boolean {
  const { migration, key, states, managers, request } = subject;
  if (
    !hasSucceeded(migration) ||
    !hadOnly(world, 'fail-task', 'restart') ||
    world.journal.list('console').length > 0
  )
    return true;
  const kinds = listFollowUps(subject).map(({ kind }) => kind);
  if (managers.length === 0) return isDeepStrictEqual(kinds, ['unmanaged']);
  const isLeftBehind = (other: string) =>
    listAddresses(other)[0] === listAddresses(key)[0] &&
    listOcpsWith(states, other, 'managed').includes('hz');
  const sharesHost = request.migrations.some(
    ({ outcome, clusters }) => outcome !== undefined && clusters.some(isLeftBehind),
  );
  const isReported = (kind: (typeof kinds)[number], isTrue: boolean) => kinds.includes(kind) === isTrue;
  const isOnlyRequest = world.setup.requests.length === 1;
  const areAllReported = world.setup.sourceVersion !== '4.2.2' && world.setup.targetVersion !== '4.2.2';
  return (
    showsLostBackups(subject, world) &&
    (!isOnlyRequest || isReported('shared-host', sharesHost)) &&
    (!areAllReported || isReported('backups-unknown', false))
  );
}

/** A cluster that was handed off with a failed task is a follow-up until that task has ended. */
export function showsHandedOffTasks(subject: ShownSubject, world: World): boolean {
  const { migration, key, states, managers } = subject;
  if (migration.outcome !== 'handed-off' || !hadOnly(world, 'fail-task') || !managers.includes('hz'))
    return true;
  const hasFailedTask = listTasks(states, key).some(({ ocp, status }) => ocp === 'hz' && status === 'FAILED');
  return !hasFailedTask || listFollowUps(subject).some(({ kind }) => kind === 'handoff-task-failed');
}

/** Once two OCPs are known to manage a cluster whose migration has ended, everyone has been mentioned. */
export function alertsAboutTwoManagers(subject: ShownSubject, world: World): boolean {
  if (!listFollowUps(subject).some(({ kind }) => kind === 'managed-twice') || wasRedirected(world))
    return true;
  const alert = listPosts(subject, world).findLast(({ topic }) => topic?.kind === 'managed-twice');
  return [...listOperators(subject), ADMIN].every((user) => alert?.notified.includes(user));
}

/** That mention is not repeated before its all-clear. */
export function alertsOnceAboutTwoManagers(post: Entry<'post'>, subject: Subject, world: World): boolean {
  if (post.topic?.kind !== 'managed-twice') return true;
  const previous = listPosts(subject, world).findLast(
    (other) => other !== post && (other.text === post.text || other.topic?.kind === 'managed-once'),
  );
  return previous?.text !== post.text || mayRepeatMessages(world, previous.at);
}

/** Lists the daily reminders since the clock was last set to 09:00. */
function listReminders(subject: Subject, world: World): Entry<'post'>[] {
  const morning = world.journal.list('phase').findLast(({ name }) => name === 'morning')?.position ?? 0;
  return listPosts(subject, world).filter(
    ({ position, topic }) => position > morning && topic?.kind === 'daily-reminder',
  );
}

/** Requirement 19: for a week, open follow-ups are reported at 09:00, once. A credential import only on the first morning. */
export function remindsAboutFollowUps(subject: ShownSubject, world: World): boolean {
  const { followUps, credentialImports, endedAt } = subject.status;
  if (endedAt === undefined) return true;
  const reminders = listReminders(subject, world);
  const age = countMornings(world.bot.clock.now()) - countMornings(endedAt);
  const imports = age === 1 ? credentialImports : [];
  if (followUps.length === 0) {
    const isQuiet = reminders.length <= 1 && reminders.every(({ notified }) => !notified.includes(ADMIN));
    const mentionsRequester = reminders.some(({ notified }) => notified.includes(REQUESTER));
    const isImportDue = imports.length > 0;
    return isQuiet && (!hadOnly(world, 'fail-task') || mentionsRequester === isImportDue);
  }
  if (age > 7) return reminders.length === 0;
  const mentions = formatMentions([...listOperators(subject), ADMIN]);
  const expected = formatDailyReminder(toView(subject, world), mentions, imports);
  return (
    reminders.length === 1 &&
    (shows(
      listReplies(subject, world, 'daily-reminder').at(-1),
      renderReply({ ...expected, topic: { kind: 'daily-reminder' } }),
    ) ||
      !hadOnly(world, 'fail-task'))
  );
}

/** No daily reminder comes before the first 09:00 after the request has ended. */
export function remindsOnlyInTheMorning(
  { topic }: Entry<'post'>,
  { request }: Subject,
  world: World,
): boolean {
  if (topic?.kind !== 'daily-reminder' || wasClockSet(world)) return true;
  return countMornings(world.bot.clock.now()) > countMornings(request.endedAt ?? world.bot.clock.now());
}

/** `/moveout status` notices that follow-ups have been resolved. */
export function dropsResolvedFollowUps({ status }: ShownSubject, world: World): boolean {
  return status.followUps.length === 0 || !hadOnly(world, 'fail-task');
}

/** Once everything is resolved, the thread says so, once, if it has reminded anyone. */
export function closesResolvedFollowUps(subject: ShownSubject, world: World): boolean {
  if (!hadOnly(world, 'fail-task')) return true;
  const { followUps, credentialImports } = subject.status;
  const resolvedAt = world.journal.list('phase').find(({ name }) => name === 'resolved')?.position ?? 0;
  const reminders = listPosts(subject, world).filter(({ topic }) => topic?.kind === 'daily-reminder');
  const wasOpen = reminders.some(({ notified }) => notified.includes(ADMIN));
  const isAnswered = reminders.filter(({ position }) => position > resolvedAt).length === Number(wasOpen);
  return followUps.length === 0 && credentialImports.length === 0 && isAnswered;
}

/** A cluster that has left is tracked for 30 days. Its strategies, which may contain keys, are deleted once it is resolved. */
export function tracksClustersForThirtyDays(subject: ShownSubject, world: World): boolean {
  const { key, migration, request } = subject;
  if (!hadOnly(world, 'fail-task') || !hasSucceeded(migration)) return true;
  const tracked = world.bot
    .getContext()
    ?.trackedClusters.list()
    .find((cluster) => getClusterKey(cluster) === key);
  const isOld = world.bot.clock.now().getTime() - Date.parse(request.endedAt ?? '') > 31 * DAY;
  const hasSecrets = [...world.storage.files.keys()].some((path) => path.startsWith('sealed/'));
  return !hasSecrets && isOld === (tracked === undefined);
}

/** Moveout remembers a failed clock check or SSH credential of the target, until a takeover there has added hosts. */
export function remembersRecurringProblems(_subject: ShownSubject, world: World): boolean {
  if (!hadOnly(world, 'fail-clock-check', 'repair', 'restart')) return true;
  const attempts = world.journal.list('event').flatMap(({ event, request }) => {
    const { history, destination } = ('migration' in event && request.migrations[event.migration]) || {};
    if (history?.credentialId === undefined || destination !== 'target') return [];
    if (event.type === 'operation-succeeded') return ['added'];
    return event.type === 'stalled' || event.type === 'operation-rejected' ? (event.failure?.kind ?? []) : [];
  });
  const record = findOcpRecord(world.bot.getContext()?.ocpRecords.list() ?? [], 'sh');
  const isClockCheckFailing = attempts.lastIndexOf('clock-skew') > attempts.lastIndexOf('added');
  const hasRejectedCredential = Object.keys(record?.rejectedCredentials ?? {}).length > 0;
  return (
    (record?.clockCheckFailedFor !== undefined) === isClockCheckFailing &&
    hasRejectedCredential === attempts.includes('wrong-ssh-credential')
  );
}

/** Later estimates rest on every migration that has succeeded, even after a restart. */
export function remembersDurations(_subject: ShownSubject, world: World): boolean {
  const migrations = world.storage.listRequests().flatMap((request) => request.migrations);
  const timed = migrations.filter((migration) => hasSucceeded(migration) && migration.history.startedAt);
  return (
    !hadOnly(world, 'fail-task', 'restart') ||
    world.bot.getContext()?.durationHistory.list().length === timed.length
  );
}
