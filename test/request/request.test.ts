/** What follows from the events of a request. Every way that a part can go is walked in test/walk. */
import { describe, expect, it } from 'vitest';
import { type EventBody, eventSchema, type PartEvent } from '../../src/request/events.ts';
import { apply, BrokenHistory, fold, hasEnded } from '../../src/request/request.ts';
import {
  ARRIVE,
  ARRIVES,
  at,
  eventsAfter,
  first,
  GRACE,
  LEAVES,
  PAYMENTS,
  requestAfter,
  TERMS,
  TWO,
} from '../support/example-request.ts';

const failure = { message: 'No.' };
const left: readonly PartEvent[] = [
  { type: 'started', clusters: [PAYMENTS], remainingHosts: [] },
  { type: 'credentials-delivered', cluster: PAYMENTS, file: 'payments.age' },
  ...LEAVES,
];
const arrived: readonly PartEvent[] = [...left, ...ARRIVES, { type: 'ended', outcome: 'migrated' }];
const approved: EventBody = { type: 'approved' };

it('every event of a whole run can be stored, and leads to its end', () => {
  const events = eventsAfter([approved, ...first(...arrived)]);
  for (const event of events) expect(eventSchema.parse(event)).toEqual(event);
  const request = fold('MO-7K3F2A', events);
  expect(request).toMatchObject({ endedAt: events.at(-1)?.at, migrations: [{ outcome: 'migrated' }] });
  expect(request.migrations[0]?.history).toMatchObject({
    delivered: [PAYMENTS],
    task: { intent: ARRIVE, id: 9 },
  });
});

it('a setting that Moveout no longer has is no fault in a stored request', () => {
  const [requested] = eventsAfter([]);
  const spec = { ...TERMS, configAddress: 'http://10.0.0.7:8080' };
  expect(eventSchema.parse({ ...requested, spec })).toEqual(requested);
});

describe('the vote', () => {
  it('is over when enough have approved', () => {
    const [one, two] = [[approved], [approved, approved]].map((events) =>
      requestAfter(events, { requiredApprovals: 2 }),
    );
    expect([one?.isApproved, two?.isApproved]).toEqual([false, true]);
  });

  it.each(['rejected', 'canceled', 'expired'] as const)('%s: what has not left stays', (outcome) => {
    const request = requestAfter([{ type: 'closed', outcome, reason: 'Not tonight' }]);
    expect(request).toMatchObject({
      closed: { outcome, reason: 'Not tonight' },
      migrations: [{ outcome: 'not-migrated' }],
    });
    expect(hasEnded(request)).toBe(true);
  });

  it('cancelled while a part is on its way: that one goes on', () => {
    const request = requestAfter([approved, ...first(...left), { type: 'closed', outcome: 'canceled' }], TWO);
    expect(request.migrations.map(({ outcome: end }) => end)).toEqual([undefined, 'not-migrated']);
    expect(hasEnded(request)).toBe(false);
  });
});

/** `since` is when the next one could have begun. */
it.each<[string, readonly PartEvent[], { isPaused: boolean; since: Date }]>([
  ['arrives', arrived, { isPaused: false, since: at(12) }],
  ['not-migrated', [{ type: 'ended', outcome: 'not-migrated' }], { isPaused: false, since: at(1) }],
  [
    'is refused',
    [...left.slice(0, 3), { type: 'operation-rejected', failure }],
    { isPaused: false, since: at(5) },
  ],
  ['is back', [...left, { type: 'ended', outcome: 'rolled-back' }], { isPaused: true, since: at(8) }],
  [
    'is finished by hand',
    [...left, { type: 'ended', outcome: 'handed-off' }],
    { isPaused: true, since: at(8) },
  ],
])('a part %s: what the next one waits for', (_, events, { isPaused, since }) => {
  const request = requestAfter([approved, ...first(...events)], TWO);
  expect(request).toMatchObject({ isPaused, since: since.toISOString() });
});

describe('a history that cannot be', () => {
  const stamp = { actor: GRACE, at: at(60).toISOString() };
  it.each<[string, EventBody]>([
    ['a task that no call began', { migration: 0, type: 'operation-accepted', taskId: 8 }],
    ['a success of nothing', { migration: 0, type: 'operation-succeeded' }],
    ['an arrival before any task', { migration: 0, type: 'operation-confirmed' }],
    ['a task undone that never was', { migration: 0, type: 'operation-rolled-back', location: 'source' }],
    ['a wish that nobody had', { migration: 0, type: 'task-recovery-sent' }],
    ['a part that is not there', { migration: 7, type: 'stall-cleared' }],
    [
      'a cluster of somebody else',
      { migration: 0, type: 'started', clusters: ['cards:1'], remainingHosts: [] },
    ],
    ['a second request', { type: 'requested', spec: requestAfter([]).spec }],
  ])('%s', (_, body) => {
    expect(() => apply(requestAfter([approved]), { ...body, ...stamp })).toThrow(BrokenHistory);
  });

  it.each([0, 1])('without its beginning, and %i events', (count) => {
    expect(() => fold('MO-7K3F2A', eventsAfter([approved]).slice(1, 1 + count))).toThrow(BrokenHistory);
  });
});
