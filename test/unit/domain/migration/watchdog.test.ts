/** When the watchdog speaks up. The simulation checks that it does so in every step. */
import { describe, expect, it } from 'vitest';
import { EMPTY_HISTORY } from '../../../../src/domain/migration/history.ts';
import type { Observation, ObservedTask } from '../../../../src/domain/migration/location.ts';
import { createMigrationState, type Migration } from '../../../../src/domain/migration/migration.ts';
import {
  findIdleSince,
  isUnderControl,
  type WatchdogObservation,
} from '../../../../src/domain/migration/watchdog.ts';

const KEY = 'payments:1001';
const NOW = new Date('2026-01-06T01:00:00Z');
const ago = (seconds: number) => new Date(NOW.getTime() - seconds * 1_000).toISOString();
const MOVE_OUT = { kind: 'move-out', cluster: KEY, ocp: 'source' } as const;
const IN_SOURCE = { [KEY]: 'source' } as const;
const UNMANAGED: Migration = {
  ...createMigrationState([KEY], 'target'),
  knownLocations: { [KEY]: 'none' },
  clusterSpecs: [],
  history: { ...EMPTY_HISTORY, progressAt: ago(600) },
};

describe('isUnderControl', () => {
  const withTask = (kind: ObservedTask['kind']) => ({ task: { id: 1, intent: MOVE_OUT, kind } });
  const withHost = (status: 'online' | 'deleting') => {
    const host = { cluster: KEY, name: 'a1', id: 1, status, disposition: { kind: 'delete' } } as const;
    return { hosts: { remaining: [host], isOverdue: false } };
  };

  it.each<[string, Partial<Observation>, boolean]>([
    ['a running task', withTask('running'), true],
    ['a running rollback', withTask('rolling-back'), true],
    ['a task that has ended', withTask('succeeded'), false],
    ['a host that is being deleted', withHost('deleting'), true],
    ['a host that is still online', withHost('online'), false],
    ['a managed cluster', { locations: IN_SOURCE }, true],
    ['a cluster whose location is unknown', { locations: { [KEY]: 'unknown' } }, false],
  ])('for %s', (_, observation, expected) => {
    expect(isUnderControl(UNMANAGED, { locations: { [KEY]: 'none' }, ...observation })).toBe(expected);
  });
});

describe('findIdleSince', () => {
  const storedAt = (seconds: number) => ({ history: { ...EMPTY_HISTORY, progressAt: ago(seconds) } });

  it.each<[string, Partial<Migration>, WatchdogObservation, string | undefined]>([
    ['counts from the last progress that was seen', {}, { underControlAt: ago(140) }, ago(140)],
    ['waits for two minutes', {}, { underControlAt: ago(119) }, undefined],
    [
      'counts from a later decision',
      { history: { ...EMPTY_HISTORY, decidedAt: ago(10) } },
      { underControlAt: ago(500) },
      undefined,
    ],
    [
      'is not postponed by an event that was stored late',
      storedAt(10),
      { underControlAt: ago(140) },
      ago(140),
    ],
    ['counts from the stored progress after a restart', {}, { watchedSince: ago(20) }, ago(600)],
    ['lets a migration continue first after a restart', {}, { watchedSince: ago(2) }, undefined],
    ['is not postponed by a clock that was set back', storedAt(-3_600), { watchedSince: ago(140) }, ago(140)],
    [
      'is not postponed by an event that was stored since the restart',
      storedAt(10),
      { watchedSince: ago(140) },
      ago(140),
    ],
    ['leaves a stall to its own alert', { stallReason: 'unreachable' }, {}, undefined],
    ['ignores a request without a target', { approvedDestination: 'none' }, {}, undefined],
    ['ignores a cluster that has not moved', { knownLocations: IN_SOURCE }, {}, undefined],
    [
      'covers a move-out that was sent',
      { knownLocations: IN_SOURCE, operation: { kind: 'sent', intent: MOVE_OUT } },
      {},
      ago(600),
    ],
    [
      'covers a cluster that was only seen gone',
      { knownLocations: IN_SOURCE },
      { locations: { [KEY]: 'none' } },
      ago(600),
    ],
  ])('%s', (_, changes, observation, expected) => {
    expect(findIdleSince({ ...UNMANAGED, ...changes }, { watchedSince: ago(590), ...observation }, NOW)).toBe(
      expected,
    );
  });
});
