/** What follows from the events of a request. Every way that a part can go is walked in test/model-check. */
import { describe, expect, it } from 'vitest';
import { type EventBody, eventSchema, type MigrationEvent } from '../../../src/domain/request/events.ts';
import {
  applyEvent,
  foldRequest,
  hasEnded,
  InvalidHistoryError,
} from '../../../src/domain/request/request.ts';
import {
  atMinute,
  buildEventLog,
  buildRequest,
  EXAMPLE_SPEC,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TAKEOVER_EVENTS,
  TAKEOVER_OPERATION,
  TWO_MIGRATIONS,
} from '../../fixtures/requests.ts';

const failure = { message: 'No.' };
const left: readonly MigrationEvent[] = [
  { type: 'started', clusters: [PAYMENTS], remainingHosts: [] },
  { type: 'credentials-delivered', cluster: PAYMENTS, file: 'payments.age' },
  ...MOVE_OUT_EVENTS,
];
const arrived: readonly MigrationEvent[] = [
  ...left,
  ...TAKEOVER_EVENTS,
  { type: 'ended', outcome: 'migrated' },
];
const approved: EventBody = { type: 'approved' };

it('every event of a whole run can be stored, and leads to its end', () => {
  const events = buildEventLog([approved, ...inFirstMigration(...arrived)]);
  for (const event of events) expect(eventSchema.parse(event)).toEqual(event);
  const request = foldRequest('MO-7K3F2A', events);
  expect(request).toMatchObject({ endedAt: events.at(-1)?.at, migrations: [{ outcome: 'migrated' }] });
  expect(request.migrations[0]?.history).toMatchObject({
    delivered: [PAYMENTS],
    task: { intent: TAKEOVER_OPERATION, id: 9 },
  });
});

it('a setting that Moveout no longer has is no fault in a stored request', () => {
  const [requested] = buildEventLog([]);
  const spec = { ...EXAMPLE_SPEC, configAddress: 'http://10.0.0.7:8080' };
  expect(eventSchema.parse({ ...requested, spec })).toEqual(requested);
});

describe('the vote', () => {
  it('is over when enough have approved', () => {
    const [one, two] = [[approved], [approved, approved]].map((events) =>
      buildRequest(events, { requiredApprovals: 2 }),
    );
    expect([one?.isApproved, two?.isApproved]).toEqual([false, true]);
  });

  it.each(['rejected', 'canceled', 'expired'] as const)('%s: what has not left stays', (outcome) => {
    const request = buildRequest([{ type: 'closed', outcome, reason: 'Not tonight' }]);
    expect(request).toMatchObject({
      closed: { outcome, reason: 'Not tonight' },
      migrations: [{ outcome: 'not-migrated' }],
    });
    expect(hasEnded(request)).toBe(true);
  });

  it('cancelled while a part is on its way: that one goes on', () => {
    const request = buildRequest(
      [approved, ...inFirstMigration(...left), { type: 'closed', outcome: 'canceled' }],
      TWO_MIGRATIONS,
    );
    expect(request.migrations.map(({ outcome: end }) => end)).toEqual([undefined, 'not-migrated']);
    expect(hasEnded(request)).toBe(false);
  });
});

/** `since` is when the next one could have begun. */
it.each<[string, readonly MigrationEvent[], { isPaused: boolean; since: Date }]>([
  ['arrives', arrived, { isPaused: false, since: atMinute(12) }],
  ['not-migrated', [{ type: 'ended', outcome: 'not-migrated' }], { isPaused: false, since: atMinute(1) }],
  [
    'is refused',
    [...left.slice(0, 3), { type: 'operation-rejected', failure }],
    { isPaused: false, since: atMinute(5) },
  ],
  ['is back', [...left, { type: 'ended', outcome: 'rolled-back' }], { isPaused: true, since: atMinute(8) }],
  [
    'is finished by hand',
    [...left, { type: 'ended', outcome: 'handed-off' }],
    { isPaused: true, since: atMinute(8) },
  ],
])('a part %s: what the next one waits for', (_, events, { isPaused, since }) => {
  const request = buildRequest([approved, ...inFirstMigration(...events)], TWO_MIGRATIONS);
  expect(request).toMatchObject({ isPaused, since: since.toISOString() });
});

describe('a history that cannot be', () => {
  const stamp = { actor: GRACE, at: atMinute(60).toISOString() };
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
    ['a second request', { type: 'requested', spec: buildRequest([]).spec }],
  ])('%s', (_, body) => {
    expect(() => applyEvent(buildRequest([approved]), { ...body, ...stamp })).toThrow(InvalidHistoryError);
  });

  it.each([0, 1])('without its beginning, and %i events', (count) => {
    expect(() => foldRequest('MO-7K3F2A', buildEventLog([approved]).slice(1, 1 + count))).toThrow(
      InvalidHistoryError,
    );
  });
});
