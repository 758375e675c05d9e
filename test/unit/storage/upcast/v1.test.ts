/** Lists every event type, field and literal of format 1, because the 1.0.0 fixture contains only some of them. */
import { describe, expect, it } from 'vitest';
import { trackedClusterSchema } from '../../../../src/domain/follow-up/cluster-record.ts';
import { ocpRecordSchema } from '../../../../src/domain/follow-up/ocp-record.ts';
import { eventSchema } from '../../../../src/domain/request/events.ts';
import {
  upcastClusterRecord,
  upcastOcpRecord,
  upcastRequestRecord,
} from '../../../../src/storage/upcast/v1.ts';

type Pair = readonly [v1: object, v2: object];

const TIME = '2026-11-02T10:00:00.000Z';
const STAMP = { at: TIME, actor: 'U0ADA' };
const CLUSTER = 'payments:1001';
const IDENTITY = { id: 1, name: 'payments', obClusterId: 1001 };
const HOST = { id: 1, name: 'a1', address: '10.0.1.1', zone: 'zone1', sqlPort: 2881, sshPort: 22 };
const OFFLINE_HOST = { ...HOST, id: 2, isOffline: true, deleteIfOnline: true, isUseUnknown: true };
const DELETIONS = [{ cluster: CLUSTER, name: 'a1', isOffline: true }];
const toLegacy = (detail: string) => ({ code: 'legacy', detail });
const FAILURE_FIELDS = { certainty: 'probable', ocp: 'old', code: 'E1', origin: 'slack' };
const V1_FAILURE = { message: 'No.', ...FAILURE_FIELDS };
const FAILURE = { cause: toLegacy('No.'), ...FAILURE_FIELDS };
const TASK = {
  prohibitRollback: true,
  isGone: true,
  subtasks: [{ id: 1, name: 'leave', host: 'a1', isOffline: true, prohibitSkip: true }],
};

const LOCATIONS = {
  old: 'source',
  new: 'target',
  both: 'both',
  elsewhere: 'other',
  neither: 'none',
  unknown: 'unknown',
};

const STALL_REASONS = {
  blocked: 'blocked',
  refused: 'rejected',
  failed: 'task-failed',
  undone: 'task-rolled-back',
  'no answer': 'outcome-unknown',
  silent: 'unreachable',
  'not listed': 'listing-mismatch',
  'host not deleted': 'hosts-not-deleted',
  'in both': 'managed-twice',
  'moved by somebody': 'moved-externally',
};

const FAILURE_KINDS = {
  'login refused': 'login-rejected',
  'no permission': 'permission-denied',
  'not found': 'not-found',
  'metadata cluster': 'metadata-cluster',
  'record exists': 'record-exists',
  'primary first': 'primary-first',
  'still managed': 'still-managed',
  'other place': 'idc-mismatch',
  'wrong password': 'wrong-password',
  'wrong proxyro password': 'wrong-proxyro-password',
  'wrong credential': 'wrong-ssh-credential',
  'cannot decrypt': 'decryption-failed',
  'clocks differ': 'clock-skew',
  'host check failed': 'host-check-failed',
  'no backup strategy': 'no-backup-strategy',
};

const OUTCOMES = {
  arrived: 'migrated',
  out: 'moved-out',
  back: 'rolled-back',
  stays: 'not-migrated',
  'by hand': 'handed-off',
};

function pairEach(literals: Record<string, string>, create: (v1: string, v2: string) => Pair): Pair[] {
  return Object.entries(literals).map(([v1, v2]) => create(v1, v2));
}

/** An event whose fields did not change. */
function pairTypes(v1: string, v2: string, fields: object = {}): Pair {
  return [
    { type: v1, ...fields },
    { type: v2, ...fields },
  ];
}

/** Free text and OCP names look like format 1 literals here, and must be left alone. */
function pairRequested(v1Start: object, v2Start = v1Start): Pair {
  const cluster = {
    ...IDENTITY,
    type: 'PRIMARY',
    status: 'RUNNING',
    obVersion: '4.2.5.3',
    warnings: ['stays'],
    addsHosts: true,
    proxyClusters: ['proxy'],
  };
  const unchanged = {
    requester: 'U0ADA',
    reason: 'by hand',
    hours: { timezone: 'UTC', offPeak: [{ weekday: 1, from: 60, to: 120 }] },
    proxied: [CLUSTER],
    exportedInConsole: true,
    keepClusterInfo: true,
    pauseAfterFirst: true,
  };
  const terms = {
    ...unchanged,
    ask: ['U0GRACE'],
    neededApprovals: 2,
    start: v1Start,
    ocp: 'old',
    to: 'new',
    parts: [[{ ...cluster, deleteHosts: [HOST], keepHosts: [OFFLINE_HOST] }]],
    leftOut: [{ ...IDENTITY, why: 'failed' }],
  };
  const spec = {
    ...unchanged,
    approvers: ['U0GRACE'],
    requiredApprovals: 2,
    start: v2Start,
    source: 'old',
    target: 'new',
    migrations: [
      [{ ...cluster, warnings: [toLegacy('stays')], hostsToDelete: [HOST], retainedHosts: [OFFLINE_HOST] }],
    ],
    excluded: [{ ...IDENTITY, reason: { cause: toLegacy('failed') } }],
  };
  return [
    { type: 'requested', terms },
    { type: 'requested', spec },
  ];
}

const REQUEST_EVENTS: readonly Pair[] = [
  pairRequested({ kind: 'when approved' }, { kind: 'on-approval' }),
  pairRequested({ kind: 'off-peak' }),
  pairRequested({ kind: 'at', at: TIME }),
  ...['approved', 'reminded', 'paused', 'resumed'].map((type) => pairTypes(type, type)),
  [
    { type: 'paused', awaySince: TIME },
    { type: 'paused', downSince: TIME },
  ],
  ...pairEach({ rejected: 'rejected', cancelled: 'canceled', expired: 'expired' }, (how, outcome) => [
    { type: 'closed', how, reason: 'silent' },
    { type: 'closed', outcome, reason: 'silent' },
  ]),
];

const INTENDED = { lastTaskId: 3, clusterId: 1, status: 'RUNNING', credentialId: 7, hasOnlyTheseHosts: true };
const CHOSEN = { clusters: [CLUSTER], skip: [4] };
const STALLED = { task: TASK, hosts: ['a1'], isInventoryUnreadable: true };

const MIGRATION_EVENTS: readonly Pair[] = [
  pairTypes('waits', 'scheduled', { until: TIME }),
  pairTypes('began', 'started', { clusters: [CLUSTER] }),
  pairTypes('delivered', 'credentials-delivered', { cluster: CLUSTER, file: 'payments.zip' }),
  pairTypes('accepted', 'operation-accepted', { taskId: 4, clusterId: 1 }),
  pairTypes('put off', 'operation-deferred'),
  pairTypes('succeeded', 'operation-succeeded'),
  pairTypes('confirmed', 'operation-confirmed'),
  pairTypes('hosts retained', 'hosts-retained', { hosts: ['a1'], reason: { code: 'in-use' } }),
  pairTypes('hosts retained', 'hosts-retained', {
    hosts: ['a1'],
    reason: { code: 'unknown', unreadableOcps: ['old'] },
  }),
  pairTypes('hosts reappeared', 'hosts-reappeared', { clusters: [CLUSTER] }),
  pairTypes('backups set', 'backups-recreated'),
  pairTypes('went on', 'stall-cleared'),
  pairTypes('steered', 'task-recovery-sent'),
  [
    { type: 'began', clusters: [CLUSTER], keptHosts: ['a1'] },
    { type: 'started', clusters: [CLUSTER], remainingHosts: ['a1'] },
  ],
  [
    {
      type: 'intended',
      step: { name: 'leave', cluster: CLUSTER, ocp: 'old' },
      deleteHosts: DELETIONS,
      ...INTENDED,
    },
    {
      type: 'operation-intended',
      intent: { kind: 'move-out', cluster: CLUSTER, ocp: 'source' },
      hostsToDelete: DELETIONS,
      ...INTENDED,
    },
  ],
  [
    { type: 'intended', step: { name: 'arrive', cluster: CLUSTER, ocp: 'new' }, lastTaskId: 0 },
    {
      type: 'operation-intended',
      intent: { kind: 'takeover', cluster: CLUSTER, ocp: 'target' },
      lastTaskId: 0,
    },
  ],
  [
    { type: 'host deletion requested', hosts: DELETIONS, rejection: { ...V1_FAILURE, kind: 'not found' } },
    { type: 'host-deletion-requested', hosts: DELETIONS, rejection: { ...FAILURE, kind: 'not-found' } },
  ],
  [
    { type: 'hosts deleted', clusters: [CLUSTER], keptHosts: ['a1'], isProvisional: true },
    { type: 'hosts-deleted', clusters: [CLUSTER], remainingHosts: ['a1'], isProvisional: true },
  ],
  [
    {
      type: 'stopped',
      why: 'failed',
      failure: { ...V1_FAILURE, kind: 'clocks differ' },
      places: { [CLUSTER]: 'neither' },
      ...STALLED,
    },
    {
      type: 'stalled',
      reason: 'task-failed',
      failure: { ...FAILURE, kind: 'clock-skew' },
      locations: { [CLUSTER]: 'none' },
      ...STALLED,
    },
  ],
  ...pairEach({ retry: 'retry', undo: 'roll-back' }, (wish, pendingAction) => [
    { type: 'put off', wish, skip: [4] },
    { type: 'operation-deferred', pendingAction, skip: [4] },
  ]),
  ...pairEach(FAILURE_KINDS, (v1, v2) => [
    { type: 'refused', failure: { ...V1_FAILURE, kind: v1 } },
    { type: 'operation-rejected', failure: { ...FAILURE, kind: v2 } },
  ]),
  ...pairEach(LOCATIONS, (place, location) => [
    { type: 'undone', place },
    { type: 'operation-rolled-back', location },
  ]),
  ...pairEach(STALL_REASONS, (why, reason) => [
    { type: 'stopped', why },
    { type: 'stalled', reason },
  ]),
  ...pairEach({ retry: 'retry', back: 'roll-back', on: 'roll-forward' }, (way, action) => [
    { type: 'decided', way, places: { [CLUSTER]: 'old' }, isGivenUp: true, ...CHOSEN },
    { type: 'recovery-chosen', action, locations: { [CLUSTER]: 'source' }, isOcpAbandoned: true, ...CHOSEN },
  ]),
  ...pairEach(OUTCOMES, (how, outcome) => [
    { type: 'ended', how, reason: 'out' },
    { type: 'ended', outcome, reason: { cause: toLegacy('out') } },
  ]),
];

describe('a request record', () => {
  it.each([
    ...REQUEST_EVENTS,
    ...MIGRATION_EVENTS.map(
      ([v1, v2]): Pair => [
        { part: 1, ...v1 },
        { migration: 1, ...v2 },
      ],
    ),
  ])('converts the event %j', (v1, v2) => {
    const expected = { ...STAMP, ...v2 };

    expect(upcastRequestRecord({ events: [{ ...STAMP, ...v1 }] })).toEqual({ events: [expected] });
    // The schema drops unknown fields, so this catches a field that was converted to the wrong name.
    expect(eventSchema.parse(expected)).toEqual(expected);
  });

  it('converts the cursor', () => {
    const unchanged = { postedSeq: 4, card: { channel: 'C1', ts: '1.1' }, progressTs: '1.2' };
    const cursor = { ...unchanged, toDoTs: '1.3', morningAt: TIME, isMorningOver: true };

    expect(upcastRequestRecord({ cursor })).toEqual({
      cursor: { ...unchanged, checklistTs: '1.3', reminderCheckedAt: TIME, areRemindersDone: true },
    });
  });

  it.each([null, 7, { events: 'none' }, { events: [null, [], { type: 'constructor', failure: 7 }] }])(
    'leaves the damaged record %j for the schema to reject',
    (record) => {
      expect(upcastRequestRecord(record)).toEqual(record);
    },
  );
});

it('converts a tracked cluster', () => {
  const unchanged = {
    id: 'CL-000000000001',
    name: 'payments',
    obClusterId: 1001,
    addresses: ['10.0.1.1'],
    request: 'MO-7K3F2A',
    leftAt: TIME,
  };
  const strategy = { tenant: 'every tenant', summary: 'weekly' };
  const v1 = {
    ...unchanged,
    isMoving: true,
    strategies: [{ ...strategy, refusal: 'No.', isFromMemory: true }],
    from: 'old',
    byHand: { by: 'U0ADA', task: 4 },
    places: { old: false, new: true },
    isOcpsOwn: true,
    hasAll: true,
    elsewhere: { ocp: 'bj', by: 'U0ADA' },
  };

  expect(trackedClusterSchema.parse(upcastClusterRecord(v1))).toEqual({
    ...unchanged,
    isMigrating: true,
    strategies: [{ ...strategy, rejection: 'No.', isFromEarlierMigration: true }],
    source: 'old',
    handoff: { by: 'U0ADA', task: 4 },
    locations: { old: false, new: true },
    isMetadataCluster: true,
    isResolved: true,
    externalOcp: { ocp: 'bj', by: 'U0ADA' },
  });
});

it('converts an OCP record', () => {
  const v1 = { id: 'OCP-sh', clocksFailedFor: CLUSTER, refusedCredentials: { 17: 'No.' } };

  expect(ocpRecordSchema.parse(upcastOcpRecord(v1))).toEqual({
    id: 'OCP-sh',
    clockCheckFailedFor: CLUSTER,
    rejectedCredentials: { 17: { cause: toLegacy('No.') } },
  });
});
