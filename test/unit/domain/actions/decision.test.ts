/** When each action is available, who may use it, and when it is denied. */

import { expect, it } from 'vitest';
import {
  ACTIONS,
  type CurrentLocations,
  getAvailableActions,
} from '../../../../src/domain/actions/actions.ts';
import {
  type ActionInput,
  createVersionToken,
  type Denial,
  decideAction,
} from '../../../../src/domain/actions/decision.ts';
import type { Actor } from '../../../../src/domain/actions/permissions.ts';
import {
  ACTION_KINDS,
  type ActionKind,
  type EventBody,
  type MigrationEvent,
} from '../../../../src/domain/request/events.ts';
import type { MigrationRequest } from '../../../../src/domain/request/request.ts';
import { choose, located, stall } from '../../../fixtures/migration-states.ts';
import { playScript } from '../../../fixtures/request-script.ts';
import {
  ADA,
  buildRequest,
  EXAMPLE_SPEC,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  MOVE_OUT_OPERATION,
  PAYMENTS,
  TAKEOVER_EVENTS,
  TWO_MIGRATIONS,
} from '../../../fixtures/requests.ts';
import { testRule } from '../../../fixtures/rule-table.ts';

const approved: EventBody = { type: 'approved' };
const paused: EventBody = { type: 'paused' };
const canceled: EventBody = { type: 'closed', outcome: 'canceled' };
const failure = { message: 'No.' };
const taskFailed = (prohibitRollback: boolean, prohibitSkip?: true): MigrationEvent => {
  const subtasks = [{ id: 81, name: 'Delete hosts', ...(prohibitSkip && { prohibitSkip }) }];
  return stall('task-failed', { task: { prohibitRollback, subtasks } });
};
const sent: MigrationEvent = { type: 'operation-intended', intent: MOVE_OUT_OPERATION, lastTaskId: 7 };
const movingOut = MOVE_OUT_EVENTS.slice(0, 2);
const takingOver = [...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS.slice(0, 2)];
const rollBack = choose('roll-back');
const migrated: MigrationEvent = { type: 'ended', outcome: 'migrated' };
const withOne = (...events: readonly MigrationEvent[]) =>
  buildRequest([approved, ...inFirstMigration(...events)]);
const withTwo = (...bodies: readonly EventBody[]) => buildRequest([approved, ...bodies], TWO_MIGRATIONS);
const unapproved = buildRequest([]);
const failedMoveOut = withOne(...movingOut, taskFailed(false));

const CASES: [string, MigrationRequest, readonly ActionKind[]][] = [
  ['approval is pending', unapproved, ['approve', 'reject', 'cancel']],
  ['the request is approved', withOne(), ['cancel']],
  ['a preflight check blocks the migration', withOne(stall('blocked')), ['retry-blocked', 'cancel']],
  [
    'the source rejected the move-out',
    withOne(sent, { type: 'operation-rejected', failure }),
    ['retry-blocked', 'cancel'],
  ],
  ['the move-out is running', withOne(...movingOut), ['hand-off']],
  [
    'the outcome of the move-out is unknown',
    withOne(sent, stall('outcome-unknown')),
    ['resend', 'roll-back', 'hand-off'],
  ],
  [
    'the source still lists the hosts',
    withOne(...MOVE_OUT_EVENTS, stall('hosts-not-deleted')),
    ['take-over-anyway', 'roll-back', 'hand-off'],
  ],
  [
    'the source is unreachable',
    withOne(...movingOut, stall('unreachable')),
    ['retry', 'roll-back', 'roll-forward', 'hand-off'],
  ],
  [
    'the cluster is still listed after its move-out',
    withOne(...movingOut, { type: 'operation-succeeded' }, stall('listing-mismatch')),
    ['hand-off'],
  ],
  ['the move-out has failed', failedMoveOut, ['retry', 'roll-back', 'skip', 'hand-off']],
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
    withOne(...MOVE_OUT_EVENTS, stall('rejected')),
    ['retry', 'roll-back', 'hand-off'],
  ],
  [
    'the takeover has failed',
    withOne(...takingOver, taskFailed(true)),
    ['retry', 'roll-back', 'skip', 'hand-off'],
  ],
  [
    'the rollback of a task has failed',
    withOne(...movingOut, rollBack, taskFailed(false)),
    ['retry', 'roll-forward', 'hand-off'],
  ],
  ['a failed task is being retried', withOne(...movingOut, taskFailed(false), choose('retry')), ['hand-off']],
  ['a rollback is running', withOne(...MOVE_OUT_EVENTS, stall('rejected'), rollBack), ['hand-off']],
  [
    'the source rejected the rollback',
    withOne(...MOVE_OUT_EVENTS, rollBack, stall('rejected')),
    ['retry', 'roll-forward', 'hand-off'],
  ],
  ['both OCPs manage the cluster', withOne(...MOVE_OUT_EVENTS, stall('managed-twice')), ['hand-off']],
  ['the cluster has migrated', withOne(...MOVE_OUT_EVENTS, migrated), []],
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
    withTwo(...inFirstMigration(migrated), paused),
    ['resume', 'cancel'],
  ],
  [
    'the request was canceled during a migration',
    withTwo(...inFirstMigration(...movingOut), canceled),
    ['hand-off'],
  ],
];

const LINUS: Actor = { id: 'U0LINUS', isAdmin: false };

/** How a click differs from one by Linus on a current card. `seen` is the fresh observation of the first migration. */
type ClickOverrides = Partial<ActionInput> & { actor?: Actor; seen?: Partial<CurrentLocations> };

/** Returns the events of an accepted action, or its denial. */
function decide(
  request: MigrationRequest,
  kind: ActionKind,
  { actor = LINUS, seen, ...input }: ClickOverrides = {},
) {
  const action = { kind, versionToken: createVersionToken(request, kind), reason: ' Not tonight ', ...input };
  const observations = new Map(seen && [[0, { locations: {}, clusters: [PAYMENTS], ...seen }]]);
  const decision = decideAction(request, action, actor, observations);
  return 'denial' in decision ? decision.denial : decision.events;
}

const ACCEPTED = expect.any(Array);

it.each(CASES)('offers and accepts only the applicable actions when %s', (_, request, kinds) => {
  expect(getAvailableActions(request)).toEqual(kinds);
  expect(ACTION_KINDS.filter((kind) => Array.isArray(decide(request, kind)))).toEqual(kinds);
});

const OUTSIDER = { requesterDenial: 'not-in-channel', approverDenial: 'not-in-channel' } as const;

it.each<[string, Partial<Actor>, toApprove: Denial | undefined, toOperate: Denial | undefined]>([
  ['the requester, even with every role', { id: ADA, isAdmin: true }, 'own-request', undefined],
  ['the requester, even without a role', { id: ADA, ...OUTSIDER }, 'own-request', undefined],
  ['a user who may only approve', { requesterDenial: 'not-on-allowlist' }, undefined, undefined],
  ['a user who may only request', { approverDenial: 'not-on-allowlist' }, 'not-on-allowlist', undefined],
  ['an administrator outside the channel', { isAdmin: true, ...OUTSIDER }, 'not-in-channel', undefined],
  ['anyone else outside the channel', OUTSIDER, 'not-in-channel', 'not-in-channel'],
])('applies the permissions of %s', (_, user, toApprove, toOperate) => {
  for (const [, request, kinds] of CASES) {
    for (const kind of kinds) {
      const denial = kind === 'approve' || kind === 'reject' ? toApprove : toOperate;
      expect(decide(request, kind, { actor: { ...LINUS, ...user } }), kind).toEqual(denial ?? ACCEPTED);
    }
  }
});

const outage = withOne(...movingOut, stall('unreachable'));
const withoutSource: ClickOverrides = {
  unreachableOcps: ['hz'],
  seen: { unreachableOcps: ['hz'], isOperationOcpUnreachable: true },
};
const inSource = { locations: located('source') };

it.each<[ActionKind, string, MigrationRequest, ClickOverrides, EventBody[]]>([
  ['approve', 'the approval', unapproved, { spec: EXAMPLE_SPEC, versionToken: '' }, [approved]],
  [
    'approve',
    'no second approval by the same user',
    buildRequest([approved], { requiredApprovals: 2 }),
    { actor: { ...LINUS, id: GRACE } },
    [],
  ],
  ['reject', 'the reason', unapproved, {}, [{ type: 'closed', outcome: 'rejected', reason: 'Not tonight' }]],
  [
    'cancel',
    'the end, even for a user who has approved',
    withOne(),
    { actor: { ...LINUS, id: GRACE }, reason: '' },
    [canceled],
  ],
  ['pause', 'the pause', withTwo(...inFirstMigration(sent)), {}, [paused]],
  ['resume', 'the end of the pause', withTwo(paused), {}, [{ type: 'resumed' }]],
  [
    'hand-off',
    'the end of the migration',
    outage,
    {},
    inFirstMigration({ type: 'ended', outcome: 'handed-off' }),
  ],
  [
    'skip',
    'the subtasks and the locations',
    failedMoveOut,
    { seen: inSource },
    inFirstMigration(choose('skip', { skip: [81], ...inSource })),
  ],
  ['roll-back', 'no waiver if the OCPs respond', failedMoveOut, {}, inFirstMigration(rollBack)],
  [
    'retry-blocked',
    'a decision only for the blocked migration',
    withTwo(...inFirstMigration(stall('blocked'))),
    {},
    inFirstMigration(choose('retry-blocked')),
  ],
  [
    'retry',
    'a waiver that keeps the operation',
    outage,
    withoutSource,
    inFirstMigration(choose('retry', { waivedOcps: ['hz'] })),
  ],
  [
    'roll-forward',
    'a waiver that gives up the operation',
    outage,
    withoutSource,
    inFirstMigration(choose('roll-forward', { waivedOcps: ['hz'], isOcpAbandoned: true })),
  ],
])('%s stores %s', (action, _, request, click, events) => {
  expect(decide(request, action, click)).toEqual(events.map((event) => ({ action, ...event })));
});

it.each<[ActionKind, string, MigrationRequest, ClickOverrides, Denial]>([
  [
    'approve',
    'the user read a different spec',
    unapproved,
    { spec: { ...EXAMPLE_SPEC, target: 'bj' } },
    'stale-card',
  ],
  ['reject', 'the reason is blank', unapproved, { reason: ' ' }, 'reason-missing'],
  ['reject', 'there is no reason', unapproved, { reason: undefined }, 'reason-missing'],
  [
    'retry',
    'the user was not warned of an unreachable OCP',
    outage,
    { seen: { unreachableOcps: ['hz'] } },
    'stale-card',
  ],
  [
    'retry',
    'another OCP has become unreachable',
    outage,
    { ...withoutSource, seen: { unreachableOcps: ['hz', 'bj'] } },
    'stale-card',
  ],
  [
    'retry',
    'a change has not lasted a minute',
    outage,
    { seen: { isUnconfirmed: true } },
    'observation-unconfirmed',
  ],
  [
    'roll-back',
    'the target has the cluster by now',
    outage,
    { seen: { locations: located('target') } },
    'action-unavailable',
  ],
])('denies %s if %s', (kind, _, request, click, denial) => {
  expect(decide(request, kind, click)).toBe(denial);
});

it('checks the observation of the active migration, even if it is not the first', () => {
  const request = withTwo({ ...sent, migration: 1 }, { ...stall('unreachable'), migration: 1 });
  const action: ActionInput = { kind: 'retry', versionToken: createVersionToken(request, 'retry') };
  const observations = new Map([[1, { locations: {}, clusters: [], unreachableOcps: ['hz'] }]]);
  expect(decideAction(request, action, LINUS, observations)).toEqual({ denial: 'stale-card' });
});

const secondSent: EventBody = { ...sent, migration: 1 };

it.each<[ActionKind, string, beforeCard: EventBody[], beforeClick: EventBody[]]>([
  [
    'retry',
    'a newer failure',
    inFirstMigration(...movingOut, taskFailed(false)),
    inFirstMigration(taskFailed(false)),
  ],
  ['resume', 'the end of a migration', [paused], inFirstMigration(migrated)],
  ['cancel', 'the start of a migration', [], inFirstMigration(sent)],
  [
    'hand-off',
    'the start of the next migration',
    inFirstMigration(sent),
    [...inFirstMigration(migrated), secondSent],
  ],
  [
    'hand-off',
    'the end of one of two running migrations',
    [...inFirstMigration(sent), secondSent],
    inFirstMigration(migrated),
  ],
  [
    'retry-blocked',
    'the end of an older blocker',
    [...inFirstMigration(stall('blocked')), { ...stall('blocked'), migration: 1 }],
    inFirstMigration({ type: 'stall-cleared' }),
  ],
])('denies %s on a card from before %s', (kind, _, beforeCard, beforeClick) => {
  const versionToken = createVersionToken(withTwo(...beforeCard), kind);
  const request = withTwo(...beforeCard, ...beforeClick);
  expect(decide(request, kind, { versionToken })).toBe('stale-card');
  expect(decide(request, kind)).toEqual(ACCEPTED);
});

testRule(
  'resumes without a confirmation only if nothing starts and Moveout was not down',
  (script) => ACTIONS.resume.isHarmless?.(playScript(script).request),
  ['stall blocked, paused | true', 'stall blocked, downtime | false'],
);
