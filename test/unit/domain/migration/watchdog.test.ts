/** The watchdog alerts about a cluster that may be unmanaged while nothing is happening. */
import { describe, expect, it } from 'vitest';
import { EMPTY_HISTORY, type MigrationHistory } from '../../../../src/domain/migration/history.ts';
import type { ClusterObservation } from '../../../../src/domain/migration/location.ts';
import type { Migration } from '../../../../src/domain/migration/migration.ts';
import { findIdleSince, isUnderControl, type WatchTimes } from '../../../../src/domain/migration/watchdog.ts';
import {
  buildLocations,
  buildObservedTask,
  buildPairMigration,
  buildRemainingHost,
  MOVE_OUT_SENT,
  UNMANAGED,
  WAITING,
  withoutTarget,
  withStall,
} from '../../../support/domain/migration-states.ts';
import { atMinute } from '../../../support/domain/requests.ts';

// The location of the cluster is unknown unless a row says otherwise.
describe('a migration', () => {
  it.each<{
    title: string;
    migration: Migration;
    observed: Partial<ClusterObservation>;
    isControlled: boolean;
  }>([
    {
      title: 'is under control while a task is running',
      migration: UNMANAGED,
      observed: { task: buildObservedTask('running') },
      isControlled: true,
    },
    {
      title: 'is under control while a task is being rolled back',
      migration: UNMANAGED,
      observed: { task: buildObservedTask('rolling-back') },
      isControlled: true,
    },
    {
      title: 'is not kept under control by a task that has ended',
      migration: UNMANAGED,
      observed: { task: buildObservedTask('succeeded') },
      isControlled: false,
    },
    {
      title: 'is under control while OCP is deleting at least one of its hosts',
      migration: UNMANAGED,
      observed: { hosts: { remaining: [buildRemainingHost('deleting'), buildRemainingHost('online')] } },
      isControlled: true,
    },
    {
      title: 'is not under control while its host merely stays online',
      migration: UNMANAGED,
      observed: { hosts: { remaining: [buildRemainingHost('online')] } },
      isControlled: false,
    },
    {
      title: 'is under control if an OCP is seen to manage its cluster, whatever was recorded',
      migration: UNMANAGED,
      observed: { locations: buildLocations('source') },
      isControlled: true,
    },
    {
      title: 'is not under control if its primary is in the target, but its standby is unmanaged',
      migration: buildPairMigration('target', 'none'),
      observed: { locations: buildLocations('target', 'none') },
      isControlled: false,
    },
    {
      title: 'is not under control while the location of its cluster is unknown',
      migration: WAITING,
      observed: { locations: buildLocations('unknown') },
      isControlled: false,
    },
    {
      title:
        'is under control before its start if the source lists the cluster, even if a silent target makes the location unknown',
      migration: WAITING,
      observed: { areAllInSource: true },
      isControlled: true,
    },
  ])('$title', ({ migration, observed, isControlled }) => {
    expect(isUnderControl(migration, { locations: buildLocations('unknown'), ...observed })).toBe(
      isControlled,
    );
  });
});

const CURRENT_TIME = atMinute(0);
const secondsAgo = (seconds: number) => new Date(CURRENT_TIME.getTime() - seconds * 1_000).toISOString();

/** Returns the unmanaged cluster's migration, with the stored times of its last progress or decision. */
function buildUnmanagedWith(history: Partial<MigrationHistory>): Migration {
  return { ...UNMANAGED, history: { ...EMPTY_HISTORY, ...history } };
}

interface IdleCase {
  readonly title: string;
  readonly migration: Migration;
  /** What this process has seen. `watchedSince` is its first look at the migration. */
  readonly seen: WatchTimes;
  /** The time that the alert names; `undefined` if there is no alert. */
  readonly idleSince: string | undefined;
}

// It alerts after two minutes without progress and a grace period of 15 seconds, so after 135 seconds. If it has never
// seen the migration under control, it counts from its first look, or from stored progress that is older than that.
describe('the watchdog', () => {
  const watchedSince = secondsAgo(600);

  it.each<IdleCase>([
    {
      title: 'alerts 135 seconds after it last saw the migration under control',
      migration: UNMANAGED,
      seen: { watchedSince, underControlAt: secondsAgo(135) },
      idleSince: secondsAgo(135),
    },
    {
      title: 'does not alert 134 seconds after it last saw the migration under control',
      migration: UNMANAGED,
      seen: { watchedSince, underControlAt: secondsAgo(134) },
      idleSince: undefined,
    },
    {
      title: "counts from an operator's decision that is later than its first look",
      migration: buildUnmanagedWith({ decidedAt: secondsAgo(200) }),
      seen: { watchedSince },
      idleSince: secondsAgo(200),
    },
    {
      title: "counts from its first look if an operator's decision is older",
      migration: buildUnmanagedWith({ decidedAt: secondsAgo(900) }),
      seen: { watchedSince },
      idleSince: watchedSince,
    },
    {
      title:
        'is not postponed by progress that was stored after its first look, since events may be stored late',
      migration: buildUnmanagedWith({ progressAt: secondsAgo(10) }),
      seen: { watchedSince },
      idleSince: watchedSince,
    },
    {
      title: 'is not postponed by stored times that are in the future because the clock was set back',
      migration: buildUnmanagedWith({ progressAt: secondsAgo(-60), decidedAt: secondsAgo(-60) }),
      seen: { watchedSince },
      idleSince: watchedSince,
    },
    {
      title: 'counts from the stored progress 15 seconds after a restart',
      migration: buildUnmanagedWith({ progressAt: secondsAgo(900) }),
      seen: { watchedSince: secondsAgo(15) },
      idleSince: secondsAgo(900),
    },
    {
      title: 'does not alert within 15 seconds of a restart, so that the migration can continue first',
      migration: buildUnmanagedWith({ progressAt: secondsAgo(900) }),
      seen: { watchedSince: secondsAgo(14) },
      idleSince: undefined,
    },
    {
      title: 'does not alert about a stalled migration, which has its own alert',
      migration: withStall(UNMANAGED, 'unreachable'),
      seen: { watchedSince },
      idleSince: undefined,
    },
    {
      title: 'does not alert without a target, because the cluster is then meant to be unmanaged',
      migration: withoutTarget(UNMANAGED),
      seen: { watchedSince },
      idleSince: undefined,
    },
    {
      title: 'does not alert about a cluster that waits in the source',
      migration: WAITING,
      seen: { watchedSince },
      idleSince: undefined,
    },
    {
      title: 'alerts about an unanswered move-out, which may have left the cluster unmanaged',
      migration: MOVE_OUT_SENT,
      seen: { watchedSince },
      idleSince: watchedSince,
    },
    {
      title: 'alerts about a cluster that was seen in no OCP, even if that is not recorded',
      migration: WAITING,
      seen: { watchedSince, locations: buildLocations('none') },
      idleSince: watchedSince,
    },
  ])('$title', ({ migration, seen, idleSince }) => {
    expect(findIdleSince(migration, seen, CURRENT_TIME)).toBe(idleSince);
  });
});
