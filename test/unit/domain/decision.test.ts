/** Each button: when it is there, who may press it, and what is refused. */
import { describe, expect, it } from 'vitest';
import { type ActionKind, getAvailableActions } from '../../../src/domain/actions/available-actions.ts';
import {
  type ActionInput,
  createVersionToken,
  type Denial,
  decideAction,
} from '../../../src/domain/actions/decision.ts';
import type { Actor, RoleDenial } from '../../../src/domain/actions/permissions.ts';
import type {
  ClusterLocations,
  EventBody,
  MigrationEvent,
  RequestSpec,
  StallReason,
} from '../../../src/domain/request/events.ts';
import { applyEvent, type MigrationRequest } from '../../../src/domain/request/request.ts';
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
} from '../../fixtures/requests.ts';

const approved: EventBody = { type: 'approved' };
const paused: EventBody = { type: 'paused' };
const cancelled: EventBody = { type: 'closed', outcome: 'canceled' };
const failure = { message: 'No.' };
const stopped = (reason: StallReason): MigrationEvent => ({ type: 'stalled', reason, failure });
const failed = (prohibitRollback: boolean, prohibitSkip?: true): MigrationEvent => {
  const subtasks = [{ id: 81, name: 'Delete hosts', ...(prohibitSkip && { prohibitSkip }) }];
  return { type: 'stalled', reason: 'task-failed', failure, task: { prohibitRollback, subtasks } };
};
const sent: MigrationEvent = { type: 'operation-intended', intent: MOVE_OUT_OPERATION, lastTaskId: 7 };
const leaving = MOVE_OUT_EVENTS.slice(0, 2);
const arriving = [...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS.slice(0, 2)];
const back: MigrationEvent = {
  type: 'recovery-chosen',
  action: 'roll-back',
  locations: {},
  clusters: [PAYMENTS],
};
const withOne = (...events: readonly MigrationEvent[]) =>
  buildRequest([approved, ...inFirstMigration(...events)]);
const withTwo = (...bodies: readonly EventBody[]) => buildRequest([approved, ...bodies], TWO_MIGRATIONS);
const alone = (...events: readonly MigrationEvent[]) =>
  buildRequest([approved, ...inFirstMigration(...events)], { target: undefined });

const OFFERS: [string, MigrationRequest, readonly ActionKind[], ClusterLocations?][] = [
  ['people vote', buildRequest([]), ['approve', 'reject', 'cancel']],
  ['it is approved', withOne(), ['cancel']],
  ['a rule blocks it', withOne(stopped('blocked')), ['retry-blocked', 'cancel']],
  [
    'OCP refused to let it go',
    withOne(sent, { type: 'operation-rejected', failure }),
    ['retry-blocked', 'cancel'],
  ],
  ['it leaves', withOne(...leaving), ['hand-off']],
  [
    'nobody knows whether it leaves',
    withOne(sent, stopped('outcome-unknown')),
    ['retry', 'roll-back', 'hand-off'],
  ],
  [
    'the old OCP is silent',
    withOne(...leaving, stopped('unreachable')),
    ['retry', 'roll-back', 'roll-forward', 'hand-off'],
  ],
  [
    'it has left, and is still listed',
    withOne(...leaving, { type: 'operation-succeeded' }, stopped('listing-mismatch')),
    ['hand-off'],
  ],
  ['the move-out has failed', withOne(...leaving, failed(false)), ['retry', 'roll-back', 'skip', 'hand-off']],
  ['it cannot be rolled back', withOne(...leaving, failed(true)), ['retry', 'skip', 'hand-off']],
  [
    'its step cannot be skipped',
    withOne(...leaving, failed(false, true)),
    ['retry', 'roll-back', 'hand-off'],
  ],
  [
    'the new OCP refuses it',
    withOne(...MOVE_OUT_EVENTS, stopped('rejected')),
    ['retry', 'roll-back', 'hand-off'],
  ],
  [
    'the take-over has failed',
    withOne(...arriving, failed(true)),
    ['retry', 'roll-back', 'skip', 'hand-off'],
  ],
  ['it goes back', withOne(...MOVE_OUT_EVENTS, stopped('rejected'), back), ['hand-off']],
  [
    'the old one refuses, too',
    withOne(...MOVE_OUT_EVENTS, back, stopped('rejected')),
    ['retry', 'roll-forward', 'hand-off'],
  ],
  [
    'both OCPs have it',
    withOne(...MOVE_OUT_EVENTS, stopped('managed-twice')),
    ['hand-off'],
    { [PAYMENTS]: 'both' },
  ],
  ['it has arrived', withOne(...MOVE_OUT_EVENTS, { type: 'ended', outcome: 'migrated' }), []],
  ['it is in no OCP of ours', alone(...MOVE_OUT_EVENTS, { type: 'ended', outcome: 'moved-out' }), []],
  ['one of two leaves', withTwo(...inFirstMigration(...leaving)), ['pause', 'cancel', 'hand-off']],
  [
    'the first of two goes alone',
    buildRequest([approved, ...inFirstMigration(...leaving)], { ...TWO_MIGRATIONS, pauseAfterFirst: true }),
    ['cancel', 'hand-off'],
  ],
  [
    'the other one waits for Continue',
    withTwo(...inFirstMigration(...leaving), paused),
    ['cancel', 'hand-off'],
  ],
  [
    'Continue is next',
    withTwo(...inFirstMigration({ type: 'ended', outcome: 'migrated' }), paused),
    ['resume', 'cancel'],
  ],
  ['the other one stays', withTwo(...inFirstMigration(...leaving), cancelled), ['hand-off']],
];
const KINDS = [...new Set(OFFERS.flatMap(([, , kinds]) => kinds))];
const grace: Actor = { id: GRACE, isAdmin: false };

const on = (request: MigrationRequest, kind: ActionKind, change: Partial<ActionInput> = {}): ActionInput => ({
  kind,
  versionToken: createVersionToken(request, kind),
  reason: 'Not tonight',
  ...change,
});

it.each(OFFERS)('%s: what can be done, and nothing else', (_, request, kinds, locations) => {
  expect(getAvailableActions(request, locations)).toEqual(kinds);
  const now = new Map(locations && [[0, { locations, clusters: [PAYMENTS] }]]);
  for (const kind of KINDS) {
    // Grace has approved, and a second click of hers is no fault.
    const person = kind === 'approve' ? { id: 'U0LINUS', isAdmin: false } : grace;
    const decision = decideAction(request, on(request, kind), person, now);
    expect('events' in decision, kind).toBe(kinds.includes(kind));
    if (!('events' in decision)) continue;
    const events = decision.events.map((body) => ({ ...body, actor: GRACE, at: atMinute(60).toISOString() }));
    expect(() => events.reduce(applyEvent, request), kind).not.toThrow();
  }
});

function refusalOf(request: MigrationRequest, action: ActionInput, person = grace): Denial | undefined {
  const decision = decideAction(request, action, person, new Map());
  return 'refusal' in decision ? decision.refusal : undefined;
}

describe('who may', () => {
  const neither = (why: RoleDenial) => ({ notRequester: why, notApprover: why });
  const PEOPLE: readonly Actor[] = [
    { id: ADA, isAdmin: true, ...neither('not-full-member') },
    grace,
    { id: 'U0ONCALL', isAdmin: false, notApprover: 'not-on-allowlist' },
    { id: 'U0ADMIN', isAdmin: true, ...neither('not-in-channel') },
    { id: 'U0GUEST', isAdmin: false, ...neither('not-full-member') },
  ];
  const may = undefined;
  const failedMove = withOne(...leaving, failed(false));

  /** The requester, an approver, one who may only request, an administrator who is elsewhere, a guest. */
  it.each<[ActionKind, MigrationRequest, (Denial | undefined)[]]>([
    [
      'approve',
      buildRequest([]),
      ['own-request', may, 'not-on-allowlist', 'not-in-channel', 'not-full-member'],
    ],
    [
      'reject',
      buildRequest([]),
      ['own-request', may, 'not-on-allowlist', 'not-in-channel', 'not-full-member'],
    ],
    ['cancel', buildRequest([]), [may, may, may, may, 'not-full-member']],
    ['pause', withTwo(...inFirstMigration(...leaving)), [may, may, may, may, 'not-full-member']],
    ['retry', failedMove, [may, may, may, may, 'not-full-member']],
    ['skip', failedMove, [may, may, may, may, 'not-full-member']],
    ['roll-back', failedMove, [may, may, may, may, 'not-full-member']],
    ['hand-off', failedMove, [may, may, may, may, 'not-full-member']],
  ])('%s', (kind, request, expected) => {
    expect(PEOPLE.map((person) => refusalOf(request, on(request, kind), person))).toEqual(expected);
  });
});

describe('is refused', () => {
  const failedMove = withOne(...leaving, failed(false));
  const again = withOne(...leaving, failed(false), { type: 'stall-cleared' }, failed(false));
  const asked = buildRequest([]);

  it.each<ActionKind>(['retry', 'skip', 'roll-back', 'hand-off'])(
    '%s, when another failure has come since',
    (kind) => {
      expect(refusalOf(again, on(failedMove, kind))).toBe('stale-card');
      expect(refusalOf(again, on(again, kind))).toBeUndefined();
    },
  );

  it('an approval of other terms than were read', () => {
    const spec = { ...asked.spec, reason: 'Another one' };
    expect(refusalOf(asked, on(asked, 'approve', { spec }))).toBe('stale-card');
    expect(refusalOf(asked, on(asked, 'approve', { spec: asked.spec }))).toBeUndefined();
  });

  const arrived: MigrationEvent = { type: 'ended', outcome: 'migrated' };
  const second = (event: MigrationEvent): EventBody => ({ ...event, migration: 1 });
  const THREE: Partial<RequestSpec> = {
    migrations: [...(TWO_MIGRATIONS.migrations ?? []), [buildClusterSpec({ id: 3, name: 'search' })]],
  };
  const row = (...events: readonly EventBody[]) => buildRequest([approved, ...events], THREE);

  /** What people saw, and what has happened when they answer. */
  it.each<[ActionKind, readonly EventBody[], readonly EventBody[]]>([
    ['resume', [paused], [{ type: 'resumed' }, ...inFirstMigration(arrived), paused]],
    ['cancel', [], inFirstMigration(...leaving)],
    ['pause', inFirstMigration(...leaving), [...inFirstMigration(arrived), second(sent)]],
    ['hand-off', inFirstMigration(...leaving), [...inFirstMigration(arrived), second(sent)]],
  ])('%s, when it would be about another cluster now', (kind, before, since) => {
    const [seen, now] = [row(...before), row(...before, ...since)];
    expect(refusalOf(seen, on(seen, kind))).toBeUndefined();
    expect(refusalOf(now, on(seen, kind))).toBe('stale-card');
    expect(refusalOf(now, on(now, kind))).toBeUndefined();
  });

  it.each(['', ' '])('a rejection with %j as its reason', (reason) => {
    const request = buildRequest([]);
    expect(refusalOf(request, on(request, 'reject', { reason }))).toBe('reason-missing');
  });

  it('a second vote of the same person', () => {
    const request = buildRequest([approved], { requiredApprovals: 2 });
    expect(refusalOf(request, on(request, 'approve'))).toBeUndefined();
    expect(decideAction(request, on(request, 'approve'), grace, new Map())).toEqual({ events: [] });
    expect(refusalOf(request, on(request, 'approve'), { id: 'U0LINUS', isAdmin: false })).toBeUndefined();
  });
});

it('Skip names the steps that OCP can leave out; a decision carries where the clusters are now', () => {
  const request = withOne(...leaving, failed(false));
  const now = new Map([[0, { locations: { [PAYMENTS]: 'source' as const }, clusters: [PAYMENTS] }]]);
  expect(decideAction(request, on(request, 'skip'), grace, now)).toEqual({
    events: [
      {
        migration: 0,
        type: 'recovery-chosen',
        action: 'retry',
        skip: [81],
        locations: { [PAYMENTS]: 'source' },
        clusters: [PAYMENTS],
      },
    ],
  });
});
