/** When the watchdog alerts. */
import { expect, it } from 'vitest';
import { EMPTY_HISTORY, type MigrationHistory } from '../../../../src/domain/migration/history.ts';
import type { Observation } from '../../../../src/domain/migration/location.ts';
import type { Migration } from '../../../../src/domain/migration/migration.ts';
import {
  findIdleSince,
  isUnderControl,
  type WatchdogObservation,
} from '../../../../src/domain/migration/watchdog.ts';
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

it.each<[string, Migration, Partial<Observation>, boolean]>([
  ['trusts a running task', UNMANAGED, { task: buildObservedTask('running') }, true],
  ['trusts a running rollback', UNMANAGED, { task: buildObservedTask('rolling-back') }, true],
  ['does not trust a task that has ended', UNMANAGED, { task: buildObservedTask('succeeded') }, false],
  [
    'trusts a host deletion',
    UNMANAGED,
    { hosts: { remaining: [buildRemainingHost('deleting'), buildRemainingHost('online')] } },
    true,
  ],
  [
    'does not trust a host that is still online',
    UNMANAGED,
    { hosts: { remaining: [buildRemainingHost('online')] } },
    false,
  ],
  ['trusts a managed cluster', UNMANAGED, { locations: buildLocations('source') }, true],
  [
    'notices an unmanaged standby',
    buildPairMigration('target', 'none'),
    { locations: buildLocations('target', 'none') },
    false,
  ],
  ['does not trust an unknown location', WAITING, {}, false],
  ['trusts the source alone before the move-out', WAITING, { areAllInSource: true }, true],
])('the watchdog %s', (_, migration, observation, expected) => {
  expect(isUnderControl(migration, { locations: buildLocations('unknown'), ...observation })).toBe(expected);
});

const ago = (seconds: number) => atMinute(-seconds / 60).toISOString();
const withHistory = (history: Partial<MigrationHistory>) => ({
  ...UNMANAGED,
  history: { ...EMPTY_HISTORY, ...history },
});

it.each<[string, Migration, WatchdogObservation, idleSeconds: number | undefined]>([
  ['counts from the last progress that was seen', UNMANAGED, { underControlAt: ago(135) }, 135],
  ['waits for two minutes and 15 seconds', UNMANAGED, { underControlAt: ago(134) }, undefined],
  ['counts from a later decision', withHistory({ decidedAt: ago(200) }), {}, 200],
  ['ignores an earlier decision', withHistory({ decidedAt: ago(900) }), {}, 600],
  ['is not postponed by an event that was stored late', withHistory({ progressAt: ago(10) }), {}, 600],
  [
    'is not postponed by a clock that was set back',
    withHistory({ progressAt: ago(-60), decidedAt: ago(-60) }),
    {},
    600,
  ],
  [
    'counts from the stored progress after a restart',
    withHistory({ progressAt: ago(900) }),
    { watchedSince: ago(15) },
    900,
  ],
  [
    'lets a migration continue first after a restart',
    withHistory({ progressAt: ago(900) }),
    { watchedSince: ago(14) },
    undefined,
  ],
  ['leaves a stall to its own alert', withStall(UNMANAGED, 'unreachable'), {}, undefined],
  ['ignores a request without a target', withoutTarget(UNMANAGED), {}, undefined],
  ['ignores a cluster that has not moved', WAITING, {}, undefined],
  ['covers a move-out that was sent', MOVE_OUT_SENT, {}, 600],
  ['covers a cluster that was only seen gone', WAITING, { locations: buildLocations('none') }, 600],
])('the watchdog %s', (_, migration, observation, idleSeconds) => {
  const idleSince = findIdleSince(migration, { watchedSince: ago(600), ...observation }, atMinute(0));
  expect(idleSince).toBe(idleSeconds && ago(idleSeconds));
});
