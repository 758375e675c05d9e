/** Each button: when it is there, who may press it, and what is refused. */
import { describe, expect, it } from 'vitest';
import { type Action, decide, type Refusal, seenOf } from '../../src/request/accept-or-refuse-click.ts';
import type { EventBody, PartEvent, Places, Terms, Why } from '../../src/request/events.ts';
import { apply, type MoveRequest } from '../../src/request/request.ts';
import { type ActionKind, offers } from '../../src/request/which-buttons.ts';
import type { NotAllowed, Person } from '../../src/request/who-may.ts';
import {
  ADA,
  ARRIVES,
  at,
  first,
  GRACE,
  LEAVE,
  LEAVES,
  moveOf,
  PAYMENTS,
  requestAfter,
  TWO,
} from '../support/example-request.ts';

const approved: EventBody = { type: 'approved' };
const paused: EventBody = { type: 'paused' };
const cancelled: EventBody = { type: 'closed', outcome: 'canceled' };
const failure = { message: 'No.' };
const stopped = (reason: Why): PartEvent => ({ type: 'stalled', reason, failure });
const failed = (prohibitRollback: boolean, prohibitSkip?: true): PartEvent => {
  const subtasks = [{ id: 81, name: 'Delete hosts', ...(prohibitSkip && { prohibitSkip }) }];
  return { type: 'stalled', reason: 'task-failed', failure, task: { prohibitRollback, subtasks } };
};
const sent: PartEvent = { type: 'operation-intended', intent: LEAVE, lastTaskId: 7 };
const leaving = LEAVES.slice(0, 2);
const arriving = [...LEAVES, ...ARRIVES.slice(0, 2)];
const back: PartEvent = { type: 'recovery-chosen', action: 'roll-back', locations: {}, clusters: [PAYMENTS] };
const withOne = (...events: readonly PartEvent[]) => requestAfter([approved, ...first(...events)]);
const withTwo = (...bodies: readonly EventBody[]) => requestAfter([approved, ...bodies], TWO);
const alone = (...events: readonly PartEvent[]) =>
  requestAfter([approved, ...first(...events)], { target: undefined });

const OFFERS: [string, MoveRequest, readonly ActionKind[], Places?][] = [
  ['people vote', requestAfter([]), ['approve', 'reject', 'cancel']],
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
  ['the new OCP refuses it', withOne(...LEAVES, stopped('rejected')), ['retry', 'roll-back', 'hand-off']],
  [
    'the take-over has failed',
    withOne(...arriving, failed(true)),
    ['retry', 'roll-back', 'skip', 'hand-off'],
  ],
  ['it goes back', withOne(...LEAVES, stopped('rejected'), back), ['hand-off']],
  [
    'the old one refuses, too',
    withOne(...LEAVES, back, stopped('rejected')),
    ['retry', 'roll-forward', 'hand-off'],
  ],
  ['both OCPs have it', withOne(...LEAVES, stopped('managed-twice')), ['hand-off'], { [PAYMENTS]: 'both' }],
  ['it has arrived', withOne(...LEAVES, { type: 'ended', outcome: 'migrated' }), []],
  ['it is in no OCP of ours', alone(...LEAVES, { type: 'ended', outcome: 'moved-out' }), []],
  ['one of two leaves', withTwo(...first(...leaving)), ['pause', 'cancel', 'hand-off']],
  [
    'the first of two goes alone',
    requestAfter([approved, ...first(...leaving)], { ...TWO, pauseAfterFirst: true }),
    ['cancel', 'hand-off'],
  ],
  ['the other one waits for Continue', withTwo(...first(...leaving), paused), ['cancel', 'hand-off']],
  [
    'Continue is next',
    withTwo(...first({ type: 'ended', outcome: 'migrated' }), paused),
    ['resume', 'cancel'],
  ],
  ['the other one stays', withTwo(...first(...leaving), cancelled), ['hand-off']],
];
const KINDS = [...new Set(OFFERS.flatMap(([, , kinds]) => kinds))];
const grace: Person = { id: GRACE, isAdmin: false };

const on = (request: MoveRequest, kind: ActionKind, change: Partial<Action> = {}): Action => ({
  kind,
  versionToken: seenOf(request, kind),
  reason: 'Not tonight',
  ...change,
});

it.each(OFFERS)('%s: what can be done, and nothing else', (_, request, kinds, locations) => {
  expect(offers(request, locations)).toEqual(kinds);
  const now = new Map(locations && [[0, { locations, clusters: [PAYMENTS] }]]);
  for (const kind of KINDS) {
    // Grace has approved, and a second click of hers is no fault.
    const person = kind === 'approve' ? { id: 'U0LINUS', isAdmin: false } : grace;
    const decision = decide(request, on(request, kind), person, now);
    expect('events' in decision, kind).toBe(kinds.includes(kind));
    if (!('events' in decision)) continue;
    const events = decision.events.map((body) => ({ ...body, actor: GRACE, at: at(60).toISOString() }));
    expect(() => events.reduce(apply, request), kind).not.toThrow();
  }
});

function refusalOf(request: MoveRequest, action: Action, person = grace): Refusal | undefined {
  const decision = decide(request, action, person, new Map());
  return 'refusal' in decision ? decision.refusal : undefined;
}

describe('who may', () => {
  const neither = (why: NotAllowed) => ({ notRequester: why, notApprover: why });
  const PEOPLE: readonly Person[] = [
    { id: ADA, isAdmin: true, ...neither('not-full-member') },
    grace,
    { id: 'U0ONCALL', isAdmin: false, notApprover: 'not-on-allowlist' },
    { id: 'U0ADMIN', isAdmin: true, ...neither('not-in-channel') },
    { id: 'U0GUEST', isAdmin: false, ...neither('not-full-member') },
  ];
  const may = undefined;
  const failedMove = withOne(...leaving, failed(false));

  /** The requester, an approver, one who may only request, an administrator who is elsewhere, a guest. */
  it.each<[ActionKind, MoveRequest, (Refusal | undefined)[]]>([
    [
      'approve',
      requestAfter([]),
      ['own-request', may, 'not-on-allowlist', 'not-in-channel', 'not-full-member'],
    ],
    [
      'reject',
      requestAfter([]),
      ['own-request', may, 'not-on-allowlist', 'not-in-channel', 'not-full-member'],
    ],
    ['cancel', requestAfter([]), [may, may, may, may, 'not-full-member']],
    ['pause', withTwo(...first(...leaving)), [may, may, may, may, 'not-full-member']],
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
  const asked = requestAfter([]);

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

  const arrived: PartEvent = { type: 'ended', outcome: 'migrated' };
  const second = (event: PartEvent): EventBody => ({ ...event, migration: 1 });
  const THREE: Partial<Terms> = {
    migrations: [...(TWO.migrations ?? []), [moveOf({ id: 3, name: 'search' })]],
  };
  const row = (...events: readonly EventBody[]) => requestAfter([approved, ...events], THREE);

  /** What people saw, and what has happened when they answer. */
  it.each<[ActionKind, readonly EventBody[], readonly EventBody[]]>([
    ['resume', [paused], [{ type: 'resumed' }, ...first(arrived), paused]],
    ['cancel', [], first(...leaving)],
    ['pause', first(...leaving), [...first(arrived), second(sent)]],
    ['hand-off', first(...leaving), [...first(arrived), second(sent)]],
  ])('%s, when it would be about another cluster now', (kind, before, since) => {
    const [seen, now] = [row(...before), row(...before, ...since)];
    expect(refusalOf(seen, on(seen, kind))).toBeUndefined();
    expect(refusalOf(now, on(seen, kind))).toBe('stale-card');
    expect(refusalOf(now, on(now, kind))).toBeUndefined();
  });

  it.each(['', ' '])('a rejection with %j as its reason', (reason) => {
    const request = requestAfter([]);
    expect(refusalOf(request, on(request, 'reject', { reason }))).toBe('reason-missing');
  });

  it('a second vote of the same person', () => {
    const request = requestAfter([approved], { requiredApprovals: 2 });
    expect(refusalOf(request, on(request, 'approve'))).toBeUndefined();
    expect(decide(request, on(request, 'approve'), grace, new Map())).toEqual({ events: [] });
    expect(refusalOf(request, on(request, 'approve'), { id: 'U0LINUS', isAdmin: false })).toBeUndefined();
  });
});

it('Skip names the steps that OCP can leave out; a decision carries where the clusters are now', () => {
  const request = withOne(...leaving, failed(false));
  const now = new Map([[0, { locations: { [PAYMENTS]: 'source' as const }, clusters: [PAYMENTS] }]]);
  expect(decide(request, on(request, 'skip'), grace, now)).toEqual({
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
