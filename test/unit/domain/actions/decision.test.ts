/** When each action is available, who may use it, and when it is denied. */
import { describe, expect, it } from 'vitest';
import { getAvailableActions } from '../../../../src/domain/actions/actions.ts';
import {
  type ActionInput,
  createVersionToken,
  type Denial,
  decideAction,
} from '../../../../src/domain/actions/decision.ts';
import type { Actor, RoleDenial } from '../../../../src/domain/actions/permissions.ts';
import type {
  ActionKind,
  ClusterLocations,
  EventBody,
  MigrationEvent,
  RequestSpec,
  StallReason,
} from '../../../../src/domain/request/events.ts';
import { applyEvent, type MigrationRequest } from '../../../../src/domain/request/request.ts';
import {
  ADA,
  atMinute,
  buildClusterSpec,
  buildRequest,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  MOVE_OUT_OPERATION,
  PAYMENTS,
  TAKEOVER_EVENTS,
  TWO_MIGRATIONS,
} from '../../../fixtures/requests.ts';

const approved: EventBody = { type: 'approved' };
const paused: EventBody = { type: 'paused' };
const canceled: EventBody = { type: 'closed', outcome: 'canceled' };
const failure = { message: 'No.' };
const stalled = (reason: StallReason): MigrationEvent => ({ type: 'stalled', reason, failure });
const taskFailed = (prohibitRollback: boolean, prohibitSkip?: true): MigrationEvent => {
  const subtasks = [{ id: 81, name: 'Delete hosts', ...(prohibitSkip && { prohibitSkip }) }];
  return { type: 'stalled', reason: 'task-failed', failure, task: { prohibitRollback, subtasks } };
};
const sent: MigrationEvent = { type: 'operation-intended', intent: MOVE_OUT_OPERATION, lastTaskId: 7 };
const movingOut = MOVE_OUT_EVENTS.slice(0, 2);
const takingOver = [...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS.slice(0, 2)];
const rollBack: MigrationEvent = {
  type: 'recovery-chosen',
  action: 'roll-back',
  locations: {},
  clusters: [PAYMENTS],
};
const withOne = (...events: readonly MigrationEvent[]) =>
  buildRequest([approved, ...inFirstMigration(...events)]);
const withTwo = (...bodies: readonly EventBody[]) => buildRequest([approved, ...bodies], TWO_MIGRATIONS);
const withoutTarget = (...events: readonly MigrationEvent[]) =>
  buildRequest([approved, ...inFirstMigration(...events)], { target: undefined });

const CASES: [string, MigrationRequest, readonly ActionKind[], ClusterLocations?][] = [
  ['approval is pending', buildRequest([]), ['approve', 'reject', 'cancel']],
  ['the request is approved', withOne(), ['cancel']],
  ['a preflight check blocks the migration', withOne(stalled('blocked')), ['retry-blocked', 'cancel']],
  [
    'the source rejected the move-out',
    withOne(sent, { type: 'operation-rejected', failure }),
    ['retry-blocked', 'cancel'],
  ],
  ['the move-out is running', withOne(...movingOut), ['hand-off']],
  [
    'the outcome of the move-out is unknown',
    withOne(sent, stalled('outcome-unknown')),
    ['resend', 'roll-back', 'hand-off'],
  ],
  [
    'the source still lists the hosts',
    withOne(...MOVE_OUT_EVENTS, stalled('hosts-not-deleted')),
    ['take-over-anyway', 'roll-back', 'hand-off'],
  ],
  [
    'the source is unreachable',
    withOne(...movingOut, stalled('unreachable')),
    ['retry', 'roll-back', 'roll-forward', 'hand-off'],
  ],
  [
    'the cluster is still listed after its move-out',
    withOne(...movingOut, { type: 'operation-succeeded' }, stalled('listing-mismatch')),
    ['hand-off'],
  ],
  [
    'the move-out has failed',
    withOne(...movingOut, taskFailed(false)),
    ['retry', 'roll-back', 'skip', 'hand-off'],
  ],
  [
    'the failed move-out cannot be rolled back',
    withOne(...movingOut, taskFailed(true)),
    ['retry', 'skip', 'hand-off'],
  ],
  [
    'the failed subtask cannot be skipped',
    withOne(...movingOut, taskFailed(false, true)),
    ['retry', 'roll-back', 'hand-off'],
  ],
  [
    'the target rejected the takeover',
    withOne(...MOVE_OUT_EVENTS, stalled('rejected')),
    ['retry', 'roll-back', 'hand-off'],
  ],
  [
    'the takeover has failed',
    withOne(...takingOver, taskFailed(true)),
    ['retry', 'roll-back', 'skip', 'hand-off'],
  ],
  ['a rollback is running', withOne(...MOVE_OUT_EVENTS, stalled('rejected'), rollBack), ['hand-off']],
  [
    'the source rejected the rollback',
    withOne(...MOVE_OUT_EVENTS, rollBack, stalled('rejected')),
    ['retry', 'roll-forward', 'hand-off'],
  ],
  [
    'both OCPs manage the cluster',
    withOne(...MOVE_OUT_EVENTS, stalled('managed-twice')),
    ['hand-off'],
    { [PAYMENTS]: 'both' },
  ],
  ['the cluster has migrated', withOne(...MOVE_OUT_EVENTS, { type: 'ended', outcome: 'migrated' }), []],
  [
    'a request without a target has ended',
    withoutTarget(...MOVE_OUT_EVENTS, { type: 'ended', outcome: 'moved-out' }),
    [],
  ],
  [
    'the first of two migrations is running',
    withTwo(...inFirstMigration(...movingOut)),
    ['pause', 'cancel', 'hand-off'],
  ],
  [
    'the canary is running',
    buildRequest([approved, ...inFirstMigration(...movingOut)], { ...TWO_MIGRATIONS, pauseAfterFirst: true }),
    ['cancel', 'hand-off'],
  ],
  [
    'the request is paused during a migration',
    withTwo(...inFirstMigration(...movingOut), paused),
    ['cancel', 'hand-off'],
  ],
  [
    'the request is paused between migrations',
    withTwo(...inFirstMigration({ type: 'ended', outcome: 'migrated' }), paused),
    ['resume', 'cancel'],
  ],
  [
    'the request was canceled during a migration',
    withTwo(...inFirstMigration(...movingOut), canceled),
    ['hand-off'],
  ],
];
const KINDS = [...new Set(CASES.flatMap(([, , kinds]) => kinds))];
const grace: Actor = { id: GRACE, isAdmin: false };

const buildAction = (
  request: MigrationRequest,
  kind: ActionKind,
  change: Partial<ActionInput> = {},
): ActionInput => ({
  kind,
  versionToken: createVersionToken(request, kind),
  reason: 'Not tonight',
  ...change,
});

it.each(CASES)('offers and accepts only the applicable actions when %s', (_, request, kinds, locations) => {
  expect(getAvailableActions(request, locations)).toEqual(kinds);
  const observations = new Map(locations && [[0, { locations, clusters: [PAYMENTS] }]]);
  for (const kind of KINDS) {
    // Grace has already approved, and a repeated approval is never denied.
    const actor = kind === 'approve' ? { id: 'U0LINUS', isAdmin: false } : grace;
    const decision = decideAction(request, buildAction(request, kind), actor, observations);
    expect('events' in decision, kind).toBe(kinds.includes(kind));
    if (!('events' in decision)) continue;
    const events = decision.events.map((body) => ({ ...body, actor: GRACE, at: atMinute(60).toISOString() }));
    expect(() => events.reduce(applyEvent, request), kind).not.toThrow();
  }
});

function getDenial(request: MigrationRequest, action: ActionInput, actor = grace): Denial | undefined {
  const decision = decideAction(request, action, actor, new Map());
  return 'denial' in decision ? decision.denial : undefined;
}

describe('permissions', () => {
  const withoutRoles = (denial: RoleDenial) => ({ requesterDenial: denial, approverDenial: denial });
  const ACTORS: readonly Actor[] = [
    { id: ADA, isAdmin: true, ...withoutRoles('not-full-member') },
    grace,
    { id: 'U0ONCALL', isAdmin: false, approverDenial: 'not-on-allowlist' },
    { id: 'U0ADMIN', isAdmin: true, ...withoutRoles('not-in-channel') },
    { id: 'U0GUEST', isAdmin: false, ...withoutRoles('not-full-member') },
  ];
  const allowed = undefined;
  const failedMoveOut = withOne(...movingOut, taskFailed(false));

  /**
   * The columns are the requester, an approver, a user who may only request, an admin outside the channel,
   * and a guest.
   */
  it.each<[ActionKind, MigrationRequest, (Denial | undefined)[]]>([
    [
      'approve',
      buildRequest([]),
      ['own-request', allowed, 'not-on-allowlist', 'not-in-channel', 'not-full-member'],
    ],
    [
      'reject',
      buildRequest([]),
      ['own-request', allowed, 'not-on-allowlist', 'not-in-channel', 'not-full-member'],
    ],
    ['cancel', buildRequest([]), [allowed, allowed, allowed, allowed, 'not-full-member']],
    [
      'pause',
      withTwo(...inFirstMigration(...movingOut)),
      [allowed, allowed, allowed, allowed, 'not-full-member'],
    ],
    ['retry', failedMoveOut, [allowed, allowed, allowed, allowed, 'not-full-member']],
    ['skip', failedMoveOut, [allowed, allowed, allowed, allowed, 'not-full-member']],
    ['roll-back', failedMoveOut, [allowed, allowed, allowed, allowed, 'not-full-member']],
    ['hand-off', failedMoveOut, [allowed, allowed, allowed, allowed, 'not-full-member']],
  ])('allows %s only for authorized users', (kind, request, expected) => {
    expect(ACTORS.map((actor) => getDenial(request, buildAction(request, kind), actor))).toEqual(expected);
  });

  it.each(['requesterDenial', 'approverDenial'])('reports a failed lookup in %s as unknown', (role) => {
    const actor = { ...grace, ...withoutRoles('not-on-allowlist'), [role]: 'unknown' };
    expect(getDenial(failedMoveOut, buildAction(failedMoveOut, 'retry'), actor)).toBe('unknown');
  });
});

describe('decideAction', () => {
  const failedMoveOut = withOne(...movingOut, taskFailed(false));
  const failedAgain = withOne(...movingOut, taskFailed(false), { type: 'stall-cleared' }, taskFailed(false));
  const unapproved = buildRequest([]);

  it.each<ActionKind>(['retry', 'skip', 'roll-back', 'hand-off'])(
    'denies %s if a newer failure has occurred',
    (kind) => {
      expect(getDenial(failedAgain, buildAction(failedMoveOut, kind))).toBe('stale-card');
      expect(getDenial(failedAgain, buildAction(failedAgain, kind))).toBeUndefined();
    },
  );

  it('denies an approval if the user read a different spec', () => {
    const spec = { ...unapproved.spec, reason: 'Another one' };
    expect(getDenial(unapproved, buildAction(unapproved, 'approve', { spec }))).toBe('stale-card');
    expect(
      getDenial(unapproved, buildAction(unapproved, 'approve', { spec: unapproved.spec })),
    ).toBeUndefined();
  });

  const migrated: MigrationEvent = { type: 'ended', outcome: 'migrated' };
  const inSecondMigration = (event: MigrationEvent): EventBody => ({ ...event, migration: 1 });
  const THREE_MIGRATIONS: Partial<RequestSpec> = {
    migrations: [...(TWO_MIGRATIONS.migrations ?? []), [buildClusterSpec({ id: 3, name: 'search' })]],
  };
  const withThree = (...events: readonly EventBody[]) =>
    buildRequest([approved, ...events], THREE_MIGRATIONS);

  /** Each case has the events before the card was rendered, and those between then and the click. */
  it.each<[ActionKind, readonly EventBody[], readonly EventBody[]]>([
    ['resume', [paused], [{ type: 'resumed' }, ...inFirstMigration(migrated), paused]],
    ['cancel', [], inFirstMigration(...movingOut)],
    ['pause', inFirstMigration(...movingOut), [...inFirstMigration(migrated), inSecondMigration(sent)]],
    ['hand-off', inFirstMigration(...movingOut), [...inFirstMigration(migrated), inSecondMigration(sent)]],
  ])('denies %s if it would now affect another cluster', (kind, before, since) => {
    const [shown, current] = [withThree(...before), withThree(...before, ...since)];
    expect(getDenial(shown, buildAction(shown, kind))).toBeUndefined();
    expect(getDenial(current, buildAction(shown, kind))).toBe('stale-card');
    expect(getDenial(current, buildAction(current, kind))).toBeUndefined();
  });

  it.each(['', ' '])('denies a rejection whose reason is %j', (reason) => {
    const request = buildRequest([]);
    expect(getDenial(request, buildAction(request, 'reject', { reason }))).toBe('reason-missing');
  });

  it('ignores a second approval by the same user', () => {
    const request = buildRequest([approved], { requiredApprovals: 2 });
    expect(getDenial(request, buildAction(request, 'approve'))).toBeUndefined();
    expect(decideAction(request, buildAction(request, 'approve'), grace, new Map())).toEqual({ events: [] });
    expect(
      getDenial(request, buildAction(request, 'approve'), { id: 'U0LINUS', isAdmin: false }),
    ).toBeUndefined();
  });
});

it('records the skippable subtasks and the current locations when a user skips', () => {
  const request = withOne(...movingOut, taskFailed(false));
  const observations = new Map([[0, { locations: { [PAYMENTS]: 'source' as const }, clusters: [PAYMENTS] }]]);
  expect(decideAction(request, buildAction(request, 'skip'), grace, observations)).toEqual({
    events: [
      {
        migration: 0,
        type: 'recovery-chosen',
        action: 'skip',
        skip: [81],
        locations: { [PAYMENTS]: 'source' },
        clusters: [PAYMENTS],
      },
    ],
  });
});

it('denies Finish Manually once its migration has ended, although another is in progress', () => {
  const bothRunning = [
    ...inFirstMigration(...movingOut),
    ...movingOut.map((event) => ({ ...event, migration: 1 })),
  ];
  const click = buildAction(withTwo(...bothRunning), 'hand-off');
  const firstEnded = inFirstMigration({ type: 'ended', outcome: 'handed-off' });
  expect(getDenial(withTwo(...bothRunning), click)).toBeUndefined();
  expect(getDenial(withTwo(...bothRunning, ...firstEnded), click)).toBe('stale-card');
});
