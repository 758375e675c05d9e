import { describe, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/actions.ts';
import { listFollowUps } from '../../../src/domain/follow-up/open-follow-ups.ts';
import {
  applyEvent,
  foldRequest,
  getMigration,
  isPausedAfterDowntime,
  type MigrationRequest,
} from '../../../src/domain/request/request.ts';
import { listUnapprovedResults } from '../../../src/domain/request/unapproved-results.ts';
import { convertFormat4 } from '../../../src/storage/format-4-conversion.ts';
import { BACKUP_REQUESTS, loadFormat4Record, OBPROXY_REQUESTS } from '../../support/storage/format-4-data.ts';

const REQUESTS = { ...BACKUP_REQUESTS, ...OBPROXY_REQUESTS };
const LATER = '2026-12-28T10:00:00.000Z';
const RESUMED = { at: LATER, actor: 'U0ADA', action: 'resume', type: 'resumed' };
const APPROVED = { at: LATER, actor: 'U0GRACE', action: 'approve', type: 'approved' } as const;
const UPGRADE_PAUSE = { hasManualFirstBackups: true };

/** What a test changes in a record that 4.0.0 wrote. */
interface RecordChange {
  readonly spec?: object;
  readonly laterEvents?: readonly Record<string, unknown>[];
}

async function convert(id: string, { spec, laterEvents = [] }: RecordChange = {}) {
  const { record, isArchived } = await loadFormat4Record(id);
  Object.assign(record.events[0]?.spec as object, spec);
  record.events.push(...laterEvents);

  const { events, cursor } = convertFormat4(record, { isArchived });
  return { record, events, cursor, request: foldRequest(id, events) };
}

function buildCheck(cluster: string, backups: object, ocps = ['sh']): Record<string, unknown> {
  return {
    at: LATER,
    actor: 'moveout',
    type: 'cluster-checked',
    cluster,
    check: { ocps, hasLeft: true, backups },
  };
}

function listKinds(request: MigrationRequest): string[] {
  return listFollowUps(request).map(({ kind }) => kind);
}

it.each(Object.entries(REQUESTS))(
  'keeps the sequence numbers and decisions of the request "%s"',
  async (_name, id) => {
    const { record, events } = await convert(id);
    const getMetadata = ({ at, actor, action }: Record<string, unknown>) => ({ at, actor, action });

    expect(events.slice(0, record.events.length).map(getMetadata)).toEqual(record.events.map(getMetadata));
    expect(
      events.slice(record.events.length).filter(({ actor, action }) => actor !== 'moveout' || action),
    ).toEqual([]);
  },
);

it.each(Object.entries(OBPROXY_REQUESTS))(
  'keeps the hosts and choices of the request "%s"',
  async (_name, id) => {
    const { record, request } = await convert(id);
    const text = JSON.stringify(record.events[0]?.spec);

    const { connectionMode: _dropped, ...unchanged } = JSON.parse(
      text.replace(',"manual":[],"firstBackups":[]', ''),
    );
    expect(request.spec).toEqual({ ...unchanged, hasUnwatchedProxy: true });
  },
);

describe('follow-ups', () => {
  it.each([
    { name: 'archived', kinds: [] },
    { name: 'movedOut', kinds: [] },
    { name: 'succeeded', kinds: ['credential-import'] },
    { name: 'running', kinds: ['first-backup', 'credential-import'] },
    { name: 'failed', kinds: ['first-backup', 'credential-import'] },
    { name: 'waived', kinds: ['backups-off', 'backups-off', 'credential-import'] },
    { name: 'retainedEnded', kinds: ['obproxy-takeover', 'credential-import'] },
    { name: 'unretainedEnded', kinds: ['obproxy-takeover', 'credential-import'] },
    { name: 'unlinkedEnded', kinds: ['obproxy-takeover', 'credential-import'] },
  ] as const)('leaves the request $name with $kinds, and pages nobody', async ({ name, kinds }) => {
    const { request } = await convert(REQUESTS[name]);

    expect(listKinds(request)).toEqual(kinds);
    expect(listUnapprovedResults(request)).toEqual([]);
  });

  it.each([
    { scopes: ['app'], kinds: ['first-backup', 'credential-import'] },
    { scopes: ['app', 'reports'], kinds: ['credential-import'] },
  ])('leaves $kinds after a user has closed the first backups of $scopes', async ({ scopes, kinds }) => {
    const followUps = scopes.map((scope) => ({ kind: 'backup-pending', cluster: 'shop02:1', scope }));
    const closed = { at: LATER, actor: 'U0ADA', type: 'follow-ups-closed', followUps, reason: 'Not needed' };
    const { request } = await convert(REQUESTS.running, { laterEvents: [closed] });

    expect(listKinds(request)).toEqual(kinds);
  });

  it('asks for the first backup of a tenant that had no strategy of its own', async () => {
    const laterEvents = [buildCheck('shop03:1', { app: 'on', inheriting: 'backup-overdue' })];
    const { request } = await convert(REQUESTS.failed, { laterEvents });

    expect(listKinds(request)).toEqual(['first-backup', 'credential-import']);
  });
});

describe('pauses', () => {
  it.each<RecordChange & { title: string; pauses: object[] }>([
    {
      title: 'keeps the pause after a failed first backup, with its time',
      pauses: [{ isUnapproved: true, at: '2026-12-28T08:59:03.277Z' }, UPGRADE_PAUSE],
    },
    {
      title: 'keeps that pause after the backup has succeeded',
      laterEvents: [buildCheck('shop03:1', { app: 'on' })],
      pauses: [{ isUnapproved: true }, UPGRADE_PAUSE],
    },
    {
      title: 'adds no pause for the loss of a strategy whose failure an operator had resumed after',
      laterEvents: [RESUMED, buildCheck('shop03:1', { app: 'backups-off' })],
      pauses: [UPGRADE_PAUSE],
    },
    {
      title: 'keeps the pause after a cluster became unmanaged',
      laterEvents: [RESUMED, buildCheck('shop03:1', {}, [])],
      pauses: [{ isUnapproved: true, at: LATER }, UPGRADE_PAUSE],
    },
    {
      title: "keeps an operator's pause",
      laterEvents: [RESUMED, { at: LATER, actor: 'U0ADA', action: 'pause', type: 'paused' }],
      pauses: [{ by: 'U0ADA' }, UPGRADE_PAUSE],
    },
    {
      title: 'does not pause a request that left its first backups to the users',
      spec: { startsFirstBackups: undefined },
      pauses: [],
    },
  ])('$title', async ({ pauses, ...change }) => {
    const { request } = await convert(REQUESTS.failed, change);

    expect(request.paused ?? []).toMatchObject(pauses);
    expect(isPausedAfterDowntime(request)).toBe(false);
  });

  it('warns instead of pausing if no one has approved yet', async () => {
    const { request } = await convert(REQUESTS.unapproved);

    expect(request.paused).toBeUndefined();
    expect(request.spec.migrations).toMatchObject([[{ backups: { needsFirstBackup: true } }]]);
  });

  it('pauses a partly approved request, and offers Resume only after its last approval', async () => {
    const { request } = await convert(REQUESTS.unapproved, {
      spec: { requiredApprovals: 2 },
      laterEvents: [APPROVED],
    });
    const approved = applyEvent(request, { ...APPROVED, actor: 'U0LINUS' });

    expect(getAvailableActions(request, undefined)).not.toContain('resume');
    expect(getAvailableActions(approved, undefined)).toContain('resume');
  });
});

describe('stalls and alerts', () => {
  it("keeps a backup stall with OCP's reason and its alert", async () => {
    const { record, request, cursor } = await convert(REQUESTS.stalled);

    expect(getMigration(request, 0).history.stall?.missingBackups).toEqual([
      {
        cluster: 'shop05:1',
        scope: 'app',
        state: { kind: 'rejected', reason: expect.stringContaining('/unmounted/') },
      },
    ]);
    expect(cursor).toEqual(record.cursor);
  });

  it.each([
    { updates: [{ taskId: 7 }], state: { kind: 'task-running', taskId: 7 } },
    { updates: [{ taskId: 7 }, {}], state: { kind: 'unlisted' } },
    { updates: [{ obstacle: 'not-ready' }], state: { kind: 'not-ready' } },
    { updates: [{ obstacle: 'ocp-too-old' }], state: { kind: 'manual', obstacle: 'ocp-too-old' } },
  ])('converts the updates $updates of a strategy to $state.kind', async ({ updates, state }) => {
    const event = {
      at: LATER,
      actor: 'moveout',
      migration: 0,
      type: 'strategy-updated',
      cluster: 'shop05:1',
    };
    const laterEvents = updates.map((update) => ({ ...event, strategy: { scope: 'app', ...update } }));
    const { request } = await convert(REQUESTS.stalled, { laterEvents });

    expect(getMigration(request, 0).history.backupSetups).toMatchObject({
      'shop05:1': { records: { app: { state } } },
    });
  });

  it('ends a stall on a first backup without an all-clear', async () => {
    const { record, request, cursor } = await convert(REQUESTS.refused);

    expect(getMigration(request, 0).stallReason).toBeUndefined();
    expect(cursor).toEqual({ ...record.cursor, alerts: {} });
  });

  it('forgets the alert about a failed first backup, so that it gets no all-clear', async () => {
    const { record, cursor } = await convert(REQUESTS.failed);

    expect(record.cursor).toHaveProperty('alerts.backups');
    expect(cursor).toEqual({ ...record.cursor, alerts: {} });
  });
});

it.each([
  {
    title: 'a linked OBProxy and a retained address',
    id: OBPROXY_REQUESTS.retainedOpen,
    keepClusterInfo: true,
  },
  { title: 'a linked OBProxy and no retained address', id: OBPROXY_REQUESTS.unretainedOpen },
  { title: 'an OBProxy that had already moved out', id: OBPROXY_REQUESTS.unlinkedOpen },
])(
  'keeps the retention choice and the manual confirmation of a request with $title',
  async ({ id, keepClusterInfo }) => {
    const canceled = { at: LATER, actor: 'U0ADA', action: 'cancel', type: 'closed', outcome: 'canceled' };
    const { request } = await convert(id, { laterEvents: [APPROVED, canceled] });

    expect(request.spec.keepClusterInfo).toBe(keepClusterInfo);
    expect(request.spec.proxies).toBeUndefined();
    expect(listKinds(request)).toEqual(['obproxy-takeover']);
  },
);
