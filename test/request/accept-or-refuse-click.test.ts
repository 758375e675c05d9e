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
const cancelled: EventBody = { type: 'closed', how: 'cancelled' };
const failure = { message: 'No.' };
const stopped = (why: Why): PartEvent => ({ type: 'stopped', why, failure });
const failed = (prohibitRollback: boolean, prohibitSkip?: true): PartEvent => {
  const subtasks = [{ id: 81, name: 'Delete hosts', ...(prohibitSkip && { prohibitSkip }) }];
  return { type: 'stopped', why: 'failed', failure, task: { prohibitRollback, subtasks } };
};
const sent: PartEvent = { type: 'intended', step: LEAVE, lastTaskId: 7 };
const leaving = LEAVES.slice(0, 2);
const arriving = [...LEAVES, ...ARRIVES.slice(0, 2)];
const back: PartEvent = { type: 'decided', way: 'back', places: {}, clusters: [PAYMENTS] };
const withOne = (...events: readonly PartEvent[]) => requestAfter([approved, ...first(...events)]);
const withTwo = (...bodies: readonly EventBody[]) => requestAfter([approved, ...bodies], TWO);
const alone = (...events: readonly PartEvent[]) =>
  requestAfter([approved, ...first(...events)], { to: undefined });

const OFFERS: [string, MoveRequest, readonly ActionKind[], Places?][] = [
  ['people vote', requestAfter([]), ['approve', 'reject', 'cancel']],
  ['it is approved', withOne(), ['cancel']],
  ['a rule blocks it', withOne(stopped('blocked')), ['retry others', 'cancel']],
  ['OCP refused to let it go', withOne(sent, { type: 'refused', failure }), ['retry others', 'cancel']],
  ['it leaves', withOne(...leaving), ['finish']],
  ['nobody knows whether it leaves', withOne(sent, stopped('no answer')), ['retry', 'back', 'finish']],
  ['the old OCP is silent', withOne(...leaving, stopped('silent')), ['retry', 'back', 'on', 'finish']],
  [
    'it has left, and is still listed',
    withOne(...leaving, { type: 'succeeded' }, stopped('not listed')),
    ['finish'],
  ],
  ['the move-out has failed', withOne(...leaving, failed(false)), ['retry', 'back', 'skip', 'finish']],
  ['it cannot be rolled back', withOne(...leaving, failed(true)), ['retry', 'skip', 'finish']],
  ['its step cannot be skipped', withOne(...leaving, failed(false, true)), ['retry', 'back', 'finish']],
  ['the new OCP refuses it', withOne(...LEAVES, stopped('refused')), ['retry', 'back', 'finish']],
  ['the take-over has failed', withOne(...arriving, failed(true)), ['retry', 'back', 'skip', 'finish']],
  ['it goes back', withOne(...LEAVES, stopped('refused'), back), ['finish']],
  ['the old one refuses, too', withOne(...LEAVES, back, stopped('refused')), ['retry', 'on', 'finish']],
  ['both OCPs have it', withOne(...LEAVES, stopped('in both')), ['finish'], { [PAYMENTS]: 'both' }],
  ['it has arrived', withOne(...LEAVES, { type: 'ended', how: 'arrived' }), []],
  ['it is in no OCP of ours', alone(...LEAVES, { type: 'ended', how: 'out' }), []],
  ['one of two leaves', withTwo(...first(...leaving)), ['pause', 'cancel', 'finish']],
  [
    'the first of two goes alone',
    requestAfter([approved, ...first(...leaving)], { ...TWO, pauseAfterFirst: true }),
    ['cancel', 'finish'],
  ],
  ['the other one waits for Continue', withTwo(...first(...leaving), paused), ['cancel', 'finish']],
  ['Continue is next', withTwo(...first({ type: 'ended', how: 'arrived' }), paused), ['continue', 'cancel']],
  ['the other one stays', withTwo(...first(...leaving), cancelled), ['finish']],
];
const KINDS = [...new Set(OFFERS.flatMap(([, , kinds]) => kinds))];
const grace: Person = { id: GRACE, isAdmin: false };

const on = (request: MoveRequest, kind: ActionKind, change: Partial<Action> = {}): Action => ({
  kind,
  seen: seenOf(request, kind),
  reason: 'Not tonight',
  ...change,
});

it.each(OFFERS)('%s: what can be done, and nothing else', (_, request, kinds, places) => {
  expect(offers(request, places)).toEqual(kinds);
  const now = new Map(places && [[0, { places, clusters: [PAYMENTS] }]]);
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
    { id: ADA, isAdmin: true, ...neither('no full member') },
    grace,
    { id: 'U0ONCALL', isAdmin: false, notApprover: 'not on the list' },
    { id: 'U0ADMIN', isAdmin: true, ...neither('not in the channel') },
    { id: 'U0GUEST', isAdmin: false, ...neither('no full member') },
  ];
  const may = undefined;
  const failedMove = withOne(...leaving, failed(false));

  /** The requester, an approver, one who may only request, an administrator who is elsewhere, a guest. */
  it.each<[ActionKind, MoveRequest, (Refusal | undefined)[]]>([
    [
      'approve',
      requestAfter([]),
      ['own request', may, 'not on the list', 'not in the channel', 'no full member'],
    ],
    [
      'reject',
      requestAfter([]),
      ['own request', may, 'not on the list', 'not in the channel', 'no full member'],
    ],
    ['cancel', requestAfter([]), [may, may, may, may, 'no full member']],
    ['pause', withTwo(...first(...leaving)), [may, may, may, may, 'no full member']],
    ['retry', failedMove, [may, may, may, may, 'no full member']],
    ['skip', failedMove, [may, may, may, may, 'no full member']],
    ['back', failedMove, [may, may, may, may, 'no full member']],
    ['finish', failedMove, [may, may, may, may, 'no full member']],
  ])('%s', (kind, request, expected) => {
    expect(PEOPLE.map((person) => refusalOf(request, on(request, kind), person))).toEqual(expected);
  });
});

describe('is refused', () => {
  const failedMove = withOne(...leaving, failed(false));
  const again = withOne(...leaving, failed(false), { type: 'went on' }, failed(false));
  const asked = requestAfter([]);

  it.each<ActionKind>(['retry', 'skip', 'back', 'finish'])(
    '%s, when another failure has come since',
    (kind) => {
      expect(refusalOf(again, on(failedMove, kind))).toBe('card is old');
      expect(refusalOf(again, on(again, kind))).toBeUndefined();
    },
  );

  it('an approval of other terms than were read', () => {
    const terms = { ...asked.terms, reason: 'Another one' };
    expect(refusalOf(asked, on(asked, 'approve', { terms }))).toBe('card is old');
    expect(refusalOf(asked, on(asked, 'approve', { terms: asked.terms }))).toBeUndefined();
  });

  const arrived: PartEvent = { type: 'ended', how: 'arrived' };
  const second = (event: PartEvent): EventBody => ({ ...event, part: 1 });
  const THREE: Partial<Terms> = { parts: [...(TWO.parts ?? []), [moveOf({ id: 3, name: 'search' })]] };
  const row = (...events: readonly EventBody[]) => requestAfter([approved, ...events], THREE);

  /** What people saw, and what has happened when they answer. */
  it.each<[ActionKind, readonly EventBody[], readonly EventBody[]]>([
    ['continue', [paused], [{ type: 'resumed' }, ...first(arrived), paused]],
    ['cancel', [], first(...leaving)],
    ['pause', first(...leaving), [...first(arrived), second(sent)]],
    ['finish', first(...leaving), [...first(arrived), second(sent)]],
  ])('%s, when it would be about another cluster now', (kind, before, since) => {
    const [seen, now] = [row(...before), row(...before, ...since)];
    expect(refusalOf(seen, on(seen, kind))).toBeUndefined();
    expect(refusalOf(now, on(seen, kind))).toBe('card is old');
    expect(refusalOf(now, on(now, kind))).toBeUndefined();
  });

  it.each(['', ' '])('a rejection with %j as its reason', (reason) => {
    const request = requestAfter([]);
    expect(refusalOf(request, on(request, 'reject', { reason }))).toBe('reason missing');
  });

  it('a second vote of the same person', () => {
    const request = requestAfter([approved], { neededApprovals: 2 });
    expect(refusalOf(request, on(request, 'approve'))).toBeUndefined();
    expect(decide(request, on(request, 'approve'), grace, new Map())).toEqual({ events: [] });
    expect(refusalOf(request, on(request, 'approve'), { id: 'U0LINUS', isAdmin: false })).toBeUndefined();
  });
});

it('Skip names the steps that OCP can leave out; a decision carries where the clusters are now', () => {
  const request = withOne(...leaving, failed(false));
  const now = new Map([[0, { places: { [PAYMENTS]: 'old' as const }, clusters: [PAYMENTS] }]]);
  expect(decide(request, on(request, 'skip'), grace, now)).toEqual({
    events: [
      {
        part: 0,
        type: 'decided',
        way: 'retry',
        skip: [81],
        places: { [PAYMENTS]: 'old' },
        clusters: [PAYMENTS],
      },
    ],
  });
});
