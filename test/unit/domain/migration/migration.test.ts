/** What must be checked before a migration continues. */
import { describe, expect, it } from 'vitest';
import type { ActionKind, OcpRole } from '../../../../src/domain/events/events.ts';
import { EMPTY_HISTORY } from '../../../../src/domain/migration/history.ts';
import {
  awaitsFirstOwnMoveOut,
  findCompetingOcp,
  listClustersForHostCheck,
  listSpecsInSource,
  type Migration,
} from '../../../../src/domain/migration/migration.ts';
import {
  buildPairMigration,
  MOVE_OUT_SENT,
  MOVING_OUT,
  rollingBack,
  TAKING_OVER,
  UNMANAGED,
  WAITING,
  withoutTarget,
  withStall,
} from '../../../support/domain/migration-states.ts';

describe('the preflight checks and the delivery of the credentials', () => {
  it.each<{ title: string; migration: Migration; areNeeded: boolean }>([
    { title: 'are needed before the first move-out', migration: WAITING, areNeeded: true },
    {
      title: 'are still needed for the primary if someone else has moved its standby out',
      migration: buildPairMigration('source', 'none'),
      areNeeded: true,
    },
    {
      title: 'are not repeated for the primary if Moveout has moved its standby out',
      migration: {
        ...buildPairMigration('source', 'none'),
        history: { ...EMPTY_HISTORY, hasMovedOut: true },
      },
      areNeeded: false,
    },
    { title: 'are not needed while a move-out is running', migration: MOVING_OUT, areNeeded: false },
    { title: 'are not needed once no cluster is left in the source', migration: UNMANAGED, areNeeded: false },
    {
      title: 'are not needed in a rollback, which moves nothing out',
      migration: rollingBack(WAITING),
      areNeeded: false,
    },
  ])('$title', ({ migration, areNeeded }) => {
    expect(awaitsFirstOwnMoveOut(migration)).toBe(areNeeded);
  });

  it('cover a cluster that is still in the source', () => {
    expect(listSpecsInSource(WAITING)).toEqual(WAITING.clusterSpecs);
  });

  it('do not cover a cluster that has left the source', () => {
    expect(listSpecsInSource(UNMANAGED)).toEqual([]);
  });
});

describe('the hosts in the source', () => {
  it('are not checked, and so not deleted, while a takeover is running', () => {
    expect(listClustersForHostCheck(TAKING_OVER)).toEqual([]);
  });
});

// An OCP competes with an action if it may still manage a cluster that the action would give to the other OCP.
describe('while a migration is stalled on an outage,', () => {
  it.each<{ title: string; migration: Migration; action: ActionKind; competitor: OcpRole | undefined }>([
    {
      title: 'no OCP competes with a retry before the cluster has left the source',
      migration: WAITING,
      action: 'retry',
      competitor: undefined,
    },
    {
      title: 'no OCP competes with the retry of an unanswered move-out, which takes nothing over',
      migration: MOVE_OUT_SENT,
      action: 'retry',
      competitor: undefined,
    },
    {
      title: 'no OCP competes with the retry of a move-out task, which takes nothing over',
      migration: MOVING_OUT,
      action: 'retry',
      competitor: undefined,
    },
    {
      title: 'the source competes with the retry of a takeover by the target',
      migration: TAKING_OVER,
      action: 'retry',
      competitor: 'source',
    },
    {
      title: 'the target competes with the retry of a rollback',
      migration: rollingBack(UNMANAGED),
      action: 'retry',
      competitor: 'target',
    },
    {
      title: 'the target competes with a rollback, even during the move-out',
      migration: MOVING_OUT,
      action: 'roll-back',
      competitor: 'target',
    },
    {
      title: 'the source competes with continuing to the target during the move-out',
      migration: MOVING_OUT,
      action: 'roll-forward',
      competitor: 'source',
    },
    {
      title: 'no OCP competes with continuing a request without a target, which takes nothing over',
      migration: rollingBack(withoutTarget(UNMANAGED)),
      action: 'roll-forward',
      competitor: undefined,
    },
  ])('$title', ({ migration, action, competitor }) => {
    expect(findCompetingOcp(withStall(migration, 'unreachable'), action)).toBe(competitor);
  });
});
