/** Folding a request from its events. test/model-check explores every path of a migration. */
import { describe, expect, it } from 'vitest';
import { type EventBody, eventSchema, type MigrationEvent } from '../../../../src/domain/request/events.ts';
import {
  applyEvent,
  findActiveMigrationIndex,
  foldRequest,
  hasEnded,
  InvalidHistoryError,
} from '../../../../src/domain/request/request.ts';
import { mergeSecrets } from '../../../../src/domain/request/secrets.ts';
import {
  atMinute,
  buildEventLog,
  buildRequest,
  EXAMPLE_SPEC,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  MOVE_OUT_OPERATION,
  PAYMENTS,
  TAKEOVER_EVENTS,
  TAKEOVER_OPERATION,
  TWO_MIGRATIONS,
} from '../../../fixtures/requests.ts';

const failure = { message: 'No.' };
const movedOut: readonly MigrationEvent[] = [
  { type: 'started', clusters: [PAYMENTS] },
  { type: 'credentials-delivered', cluster: PAYMENTS, file: 'payments.age' },
  ...MOVE_OUT_EVENTS,
];
const migrated: readonly MigrationEvent[] = [
  ...movedOut,
  ...TAKEOVER_EVENTS,
  { type: 'ended', outcome: 'migrated' },
];
const approved: EventBody = { type: 'approved' };

it('validates every event of a complete migration and folds them into an ended request', () => {
  const events = buildEventLog([approved, ...inFirstMigration(...migrated)]);
  for (const event of events) expect(eventSchema.parse(event)).toEqual(event);
  const request = foldRequest('MO-7K3F2A', events);
  expect(request).toMatchObject({ endedAt: events.at(-1)?.at, migrations: [{ outcome: 'migrated' }] });
  expect(request.migrations[0]?.history).toMatchObject({
    credentialFiles: { [PAYMENTS]: expect.any(String) },
    task: { intent: TAKEOVER_OPERATION, id: 9 },
  });
});

it('ignores an obsolete field in a stored spec', () => {
  const [requested] = buildEventLog([]);
  const spec = { ...EXAMPLE_SPEC, configAddress: 'http://10.0.0.7:8080' };
  expect(eventSchema.parse({ ...requested, spec })).toEqual(requested);
});

describe('approval', () => {
  it('is complete once enough users have approved', () => {
    const [afterOne, afterTwo] = [[approved], [approved, approved]].map((events) =>
      buildRequest(events, { requiredApprovals: 2 }),
    );
    expect([afterOne?.isApproved, afterTwo?.isApproved]).toEqual([false, true]);
  });

  it.each(['rejected', 'canceled', 'expired'] as const)(
    'ends pending migrations when the request is %s',
    (outcome) => {
      const request = buildRequest([{ type: 'closed', outcome, reason: 'Not tonight' }]);
      expect(request).toMatchObject({
        closed: { outcome, reason: 'Not tonight' },
        migrations: [{ outcome: 'not-migrated' }],
      });
      expect(hasEnded(request)).toBe(true);
    },
  );

  it('lets a migration in progress continue when the request is canceled', () => {
    const request = buildRequest(
      [approved, ...inFirstMigration(...movedOut), { type: 'closed', outcome: 'canceled' }],
      TWO_MIGRATIONS,
    );
    expect(request.migrations.map(({ outcome }) => outcome)).toEqual([undefined, 'not-migrated']);
    expect(hasEnded(request)).toBe(false);
  });
});

/** `since` is the earliest start of the next migration. */
it.each<[string, readonly MigrationEvent[], { isPaused: boolean; since: Date }]>([
  ['succeeds', migrated, { isPaused: false, since: atMinute(12) }],
  [
    'ends without starting',
    [{ type: 'ended', outcome: 'not-migrated' }],
    { isPaused: false, since: atMinute(1) },
  ],
  [
    'is rejected',
    [...movedOut.slice(0, 3), { type: 'operation-rejected', failure }],
    { isPaused: false, since: atMinute(5) },
  ],
  [
    'is rolled back',
    [...movedOut, { type: 'ended', outcome: 'rolled-back' }],
    { isPaused: true, since: atMinute(8) },
  ],
  [
    'is handed off',
    [...movedOut, { type: 'ended', outcome: 'handed-off' }],
    { isPaused: true, since: atMinute(8) },
  ],
])('sets the pause and the earliest next start when a migration %s', (_, events, { isPaused, since }) => {
  const request = buildRequest([approved, ...inFirstMigration(...events)], TWO_MIGRATIONS);
  expect(request.paused !== undefined).toBe(isPaused);
  expect(request.since).toBe(since.toISOString());
});

describe('a migration that someone has moved in a console', () => {
  const movedInConsole: EventBody = {
    migration: 0,
    type: 'stalled',
    reason: 'moved-externally',
    locations: { [PAYMENTS]: 'none' },
  };
  const loyalty = 'loyalty:1001';
  const ownMoveOut: readonly EventBody[] = [
    { migration: 1, type: 'started', clusters: [loyalty] },
    {
      migration: 1,
      type: 'operation-intended',
      intent: { ...MOVE_OUT_OPERATION, cluster: loyalty },
      lastTaskId: 0,
    },
  ];

  it.each<[string, EventBody[], number]>([
    ['has the buttons while another one runs', [], 0],
    [
      'leaves the buttons to one that Moveout has started',
      [{ migration: 1, type: 'stalled', reason: 'unreachable' }],
      1,
    ],
  ])('%s', (_, later, expected) => {
    const request = buildRequest([approved, ...ownMoveOut, movedInConsole, ...later], TWO_MIGRATIONS);
    expect(findActiveMigrationIndex(request)).toBe(expected);
  });
});

describe('an invalid history', () => {
  const metadata = { actor: GRACE, at: atMinute(60).toISOString() };
  it.each<[string, EventBody]>([
    ['a task without an operation', { migration: 0, type: 'operation-accepted', taskId: 8 }],
    ['a success without an operation', { migration: 0, type: 'operation-succeeded' }],
    ['a confirmation before any task', { migration: 0, type: 'operation-confirmed' }],
    ['a rollback without an operation', { migration: 0, type: 'operation-rolled-back', location: 'source' }],
    ['a task recovery that no operator chose', { migration: 0, type: 'task-recovery-sent' }],
    ['an unknown migration', { migration: 7, type: 'stall-cleared' }],
    ['a cluster outside the request', { migration: 0, type: 'started', clusters: ['cards:1'] }],
    ['a second request', { type: 'requested', spec: buildRequest([]).spec }],
  ])('throws for %s', (_, body) => {
    expect(() => applyEvent(buildRequest([approved]), { ...body, ...metadata })).toThrow(InvalidHistoryError);
  });

  it.each([0, 1])('throws for a log of %i events that lacks the "requested" event', (count) => {
    expect(() => foldRequest('MO-7K3F2A', buildEventLog([approved]).slice(1, 1 + count))).toThrow(
      InvalidHistoryError,
    );
  });
});

it.each(['migrated', 'moved-out'] as const)('pauses after a canary that ends as %s', (outcome) => {
  const events = inFirstMigration(...movedOut, { type: 'ended', outcome });
  const { paused } = buildRequest([approved, ...events], { ...TWO_MIGRATIONS, pauseAfterFirst: true });
  expect(paused).toHaveLength(1);
});

it.each(['root@sys', 'proxyro@sys'])('keeps the other secrets when a %s password is corrected', (account) => {
  const stored = { key: 'key', [account]: { a: 'old', b: 'old' }, hosts: { hz: {} } };
  expect(mergeSecrets(stored, { [account]: { b: 'new' }, hosts: { sh: {} } })).toMatchObject({
    key: 'key',
    [account]: { a: 'old', b: 'new' },
    hosts: { hz: {}, sh: {} },
  });
});

it('counts the next start from Resume, so that a long pause does not miss it', () => {
  const { since } = buildRequest([approved, { type: 'paused' }, { type: 'resumed' }]);
  expect(since).toBe(atMinute(3).toISOString());
});
