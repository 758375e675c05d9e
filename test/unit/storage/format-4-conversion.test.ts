/**
 * Converts requests that Moveout 4.0.0 has really stored. Some tests append events in that old format first.
 *
 * 4.0.0 started first backups itself, and tracked them for each tenant. Now a user starts them, and a cluster has one
 * `first-backup` follow-up. 4.0.0 also did not watch OBProxies, so a user confirms their takeover. Every migrated cluster
 * has a `credential-import` follow-up until a user closes it.
 *
 * Follow-ups are listed in a fixed order of their kinds. A test's title or comment says what has happened in its
 * example. `test/support/storage/format-4-data.ts` describes all of them.
 */
import { describe, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/actions.ts';
import { listFollowUps } from '../../../src/domain/follow-up/open-follow-ups.ts';
import {
  getMigration,
  isPausedAfterDowntime,
  type MigrationRequest,
} from '../../../src/domain/request/request.ts';
import { applyEvent, foldRequest } from '../../../src/domain/request/request-fold.ts';
import { listUnapprovedResults } from '../../../src/domain/request/unapproved-results.ts';
import { convertFormat4 } from '../../../src/storage/format-4-conversion.ts';
import { BACKUP_REQUESTS, loadFormat4Record, OBPROXY_REQUESTS } from '../../support/storage/format-4-data.ts';

type OldEvent = Record<string, unknown>;

/** A time after all stored events. */
const LATER = '2026-12-28T10:00:00.000Z';
const RESUME_EVENT = { at: LATER, actor: 'U0ADA', action: 'resume', type: 'resumed' };
const APPROVAL_EVENT = { at: LATER, actor: 'U0GRACE', action: 'approve', type: 'approved' } as const;

/** What a test changes in a record that 4.0.0 wrote. */
interface RecordChange {
  readonly spec?: object;
  readonly laterEvents?: readonly OldEvent[];
}

/** Loads, changes and converts a request. `record` is the old form, and the rest is the new one. */
async function convert(id: string, { spec, laterEvents = [] }: RecordChange = {}) {
  const { record, isArchived } = await loadFormat4Record(id);
  Object.assign(record.events[0]?.spec as object, spec);
  record.events.push(...laterEvents);

  const { events, cursor } = convertFormat4(record, { isArchived });
  return { record, events, cursor, request: foldRequest(id, events) };
}

/** Builds a follow-up check of `shop03`. `backups` has each tenant's state, and `ocps` list the cluster. */
function buildOldCheck({ backups = {}, ocps = ['sh'] }: { backups?: object; ocps?: string[] }): OldEvent {
  const check = { ocps, hasLeft: true, backups };
  return { at: LATER, actor: 'moveout', type: 'cluster-checked', cluster: 'shop03:1', check };
}

function listFollowUpKinds(request: MigrationRequest): string[] {
  return listFollowUps(request).map(({ kind }) => kind);
}

describe('the events', () => {
  const getMetadata = ({ at, actor, action }: OldEvent) => ({ at, actor, action });

  // Buttons and cursors refer to events by their positions.
  it.each(Object.entries({ ...BACKUP_REQUESTS, ...OBPROXY_REQUESTS }))(
    'of the example "%s" keep their positions, times and actors, and no added one looks like a decision',
    async (_name, id) => {
      const { record, events } = await convert(id);

      const convertedEvents = events.slice(0, record.events.length);
      const addedEvents = events.slice(record.events.length);
      expect(convertedEvents.map(getMetadata)).toEqual(record.events.map(getMetadata));
      expect(addedEvents.filter(({ actor, action }) => actor !== 'moveout' || action)).toEqual([]);
    },
  );
});

describe('a request with an OBProxy', () => {
  it.each(Object.entries(OBPROXY_REQUESTS))(
    'keeps the spec of the example "%s", except that it drops obsolete fields and marks the OBProxy as unwatched',
    async (_name, id) => {
      const { record, request } = await convert(id);

      const obsoleteFields = ['connectionMode', 'manual', 'firstBackups'];
      const oldSpecText = JSON.stringify(record.events[0]?.spec);
      const keptSpec = JSON.parse(oldSpecText, (name, value) =>
        obsoleteFields.includes(name) ? undefined : value,
      );
      expect(request.spec).toEqual({ ...keptSpec, hasUnwatchedProxy: true });
    },
  );

  // `keepClusterInfo` asks the source to retain the cluster's address for its OBProxies.
  it.each<{ situation: string; id: string; keepClusterInfo: true | undefined }>([
    {
      situation: 'a linked OBProxy and a retained address',
      id: OBPROXY_REQUESTS.retainedOpen,
      keepClusterInfo: true,
    },
    {
      situation: 'a linked OBProxy and no retained address',
      id: OBPROXY_REQUESTS.unretainedOpen,
      keepClusterInfo: undefined,
    },
    {
      situation: 'an OBProxy that had already moved out',
      id: OBPROXY_REQUESTS.unlinkedOpen,
      keepClusterInfo: undefined,
    },
  ])(
    "keeps its choice, and asks a user to confirm the OBProxy's takeover even after a cancellation, with $situation",
    async ({ id, keepClusterInfo }) => {
      // The example awaits approval. Its cluster never moves, so there is no `credential-import`. But such an OBProxy
      // moves out before its clusters, so it may be in no OCP.
      const canceled = { at: LATER, actor: 'U0ADA', action: 'cancel', type: 'closed', outcome: 'canceled' };

      const { request } = await convert(id, { laterEvents: [APPROVAL_EVENT, canceled] });

      expect(request.spec.keepClusterInfo).toBe(keepClusterInfo);
      expect(request.spec.proxies).toBeUndefined();
      expect(listFollowUpKinds(request)).toEqual(['obproxy-takeover']);
    },
  );
});

describe('the follow-ups after the conversion, none of which alerts anyone', () => {
  it.each<{ title: string; id: string; kinds: string[] }>([
    // 4.0.0 archived a request only once nothing was left to do, so the new rules must not reopen it.
    { title: 'stay closed for an archived migration', id: BACKUP_REQUESTS.archived, kinds: [] },
    {
      title: 'stay closed for an archived move-out without a target',
      id: BACKUP_REQUESTS.movedOut,
      kinds: [],
    },
    {
      title: 'ask for no backup if the first backups have succeeded',
      id: BACKUP_REQUESTS.succeeded,
      kinds: ['credential-import'],
    },
    {
      title: 'include one first backup if those of two tenants were still running',
      id: BACKUP_REQUESTS.running,
      kinds: ['first-backup', 'credential-import'],
    },
    {
      title: 'include the first backup if that had failed',
      id: BACKUP_REQUESTS.failed,
      kinds: ['first-backup', 'credential-import'],
    },
    {
      title: 'include each of the two strategies without which an operator continued',
      // The target has rejected the strategies of the tenants `app` and `reports`.
      id: BACKUP_REQUESTS.waived,
      kinds: ['backups-off', 'backups-off', 'credential-import'],
    },
    {
      title: "include the takeover of a linked OBProxy for which the source retains the cluster's address",
      id: OBPROXY_REQUESTS.retainedEnded,
      kinds: ['obproxy-takeover', 'credential-import'],
    },
    {
      title: 'include the takeover of a linked OBProxy without a retained address',
      id: OBPROXY_REQUESTS.unretainedEnded,
      kinds: ['obproxy-takeover', 'credential-import'],
    },
    {
      title: 'include the takeover of an OBProxy that only the requester mentioned',
      id: OBPROXY_REQUESTS.unlinkedEnded,
      kinds: ['obproxy-takeover', 'credential-import'],
    },
  ])('$title', async ({ id, kinds }) => {
    const { request } = await convert(id);

    expect(listFollowUpKinds(request)).toEqual(kinds);
    expect(listUnapprovedResults(request)).toEqual([]);
  });
});

describe("a cluster's first-backup follow-up", () => {
  /** Converts the request whose tenants `app` and `reports` had running first backups, after a user has closed some. */
  async function convertAfterClosing(tenants: string[]): Promise<MigrationRequest> {
    const followUps = tenants.map((scope) => ({ kind: 'backup-pending', cluster: 'shop02:1', scope }));
    const closed = { at: LATER, actor: 'U0ADA', type: 'follow-ups-closed', followUps, reason: 'Not needed' };
    return (await convert(BACKUP_REQUESTS.running, { laterEvents: [closed] })).request;
  }

  it('is open if a user had closed that of only one of its two tenants', async () => {
    const request = await convertAfterClosing(['app']);

    expect(listFollowUpKinds(request)).toEqual(['first-backup', 'credential-import']);
  });

  it('is closed if a user had closed those of both its tenants', async () => {
    const request = await convertAfterClosing(['app', 'reports']);

    expect(listFollowUpKinds(request)).toEqual(['credential-import']);
  });

  it('is open if the only overdue backup is that of a tenant without a strategy of its own', async () => {
    // The first backup of `app`, which had failed, has now succeeded. The tenant `inheriting` uses its cluster's
    // strategy.
    const check = buildOldCheck({ backups: { app: 'on', inheriting: 'backup-overdue' } });

    const { request } = await convert(BACKUP_REQUESTS.failed, { laterEvents: [check] });

    expect(listFollowUpKinds(request)).toEqual(['first-backup', 'credential-import']);
  });
});

// 4.0.0 paused this request when the first backup of shop03's tenant `app` failed. Its migration of shop04 still waits.
describe('the pauses of a request whose first backup had failed', () => {
  const BACKUP_FAILED_AT = '2026-12-28T08:59:03.277Z';
  /** The conversion adds this pause, because the approvers had expected Moveout to start the first backups. */
  const UPGRADE_PAUSE = { hasManualFirstBackups: true };

  it.each<RecordChange & { title: string; pauses: object[] }>([
    {
      title: 'keep the pause for that unapproved result with its time, and add one for the upgrade',
      pauses: [{ isUnapproved: true, at: BACKUP_FAILED_AT }, UPGRADE_PAUSE],
    },
    {
      title: 'keep that pause after the backup has succeeded, because no one has resumed',
      laterEvents: [buildOldCheck({ backups: { app: 'on' } })],
      pauses: [{ isUnapproved: true }, UPGRADE_PAUSE],
    },
    {
      title:
        "include none for the loss of that tenant's strategy, if an operator had resumed after its failure",
      // 4.0.0 paused only for a new problem, and the operator already knew that this tenant's backups did not work.
      laterEvents: [RESUME_EVENT, buildOldCheck({ backups: { app: 'backups-off' } })],
      pauses: [UPGRADE_PAUSE],
    },
    {
      title: 'include a new one if the cluster became unmanaged after an operator had resumed',
      laterEvents: [RESUME_EVENT, buildOldCheck({ ocps: [] })],
      pauses: [{ isUnapproved: true, at: LATER }, UPGRADE_PAUSE],
    },
    {
      title: "keep an operator's own pause",
      laterEvents: [RESUME_EVENT, { at: LATER, actor: 'U0ADA', action: 'pause', type: 'paused' }],
      pauses: [{ by: 'U0ADA' }, UPGRADE_PAUSE],
    },
    {
      title: 'are none if the request had left its first backups to the users all along',
      // The approvers then knew that the first backup would be missing, and the upgrade changes nothing for them.
      spec: { startsFirstBackups: undefined },
      pauses: [],
    },
  ])('$title', async ({ pauses, ...change }) => {
    const { request } = await convert(BACKUP_REQUESTS.failed, change);

    expect(request.paused ?? []).toMatchObject(pauses);
    // None of these may be mistaken for the pause that Moveout makes after it has been down.
    expect(isPausedAfterDowntime(request)).toBe(false);
  });
});

describe('a request that asked Moveout to start first backups, and awaits approval', () => {
  it('warns its approvers instead of pausing if no one has approved yet', async () => {
    const { request } = await convert(BACKUP_REQUESTS.unapproved);

    expect(request.paused).toBeUndefined();
    // This flag puts the warning on the card.
    expect(request.spec.migrations).toMatchObject([[{ backups: { needsFirstBackup: true } }]]);
  });

  it('is paused if it has one of two approvals, and offers Resume only after the second', async () => {
    const { request } = await convert(BACKUP_REQUESTS.unapproved, {
      spec: { requiredApprovals: 2 },
      laterEvents: [APPROVAL_EVENT],
    });
    const approved = applyEvent(request, { ...APPROVAL_EVENT, actor: 'U0LINUS' });

    expect(getAvailableActions(request, undefined)).not.toContain('resume');
    expect(getAvailableActions(approved, undefined)).toContain('resume');
  });
});

describe("a migration that stalled because the target rejected the strategy of shop05's tenant app", () => {
  it("keeps its alert, and OCP's reason that the storage is not mounted", async () => {
    const { record, request, cursor } = await convert(BACKUP_REQUESTS.stalled);

    expect(getMigration(request, 0).history.stall?.missingBackups).toEqual([
      {
        cluster: 'shop05:1',
        scope: 'app',
        state: { kind: 'rejected', reason: expect.stringContaining('/unmounted/') },
      },
    ]);
    // The cursor holds the open alerts.
    expect(cursor).toEqual(record.cursor);
  });

  it.each<{ title: string; updates: object[]; state: object }>([
    {
      title: 'awaits the task of a later attempt',
      updates: [{ taskId: 7 }],
      state: { kind: 'task-running', taskId: 7 },
    },
    {
      title: 'waits for OCP to list the strategy once a later update no longer names that task',
      updates: [{ taskId: 7 }, {}],
      state: { kind: 'unlisted' },
    },
    {
      title: 'notes that OCP did not list the tenant as ready',
      updates: [{ obstacle: 'not-ready' }],
      state: { kind: 'not-ready' },
    },
    {
      title: 'leaves the strategy to a user after a permanent obstacle',
      updates: [{ obstacle: 'ocp-too-old' }],
      state: { kind: 'manual', obstacle: 'ocp-too-old' },
    },
  ])('$title', async ({ updates, state }) => {
    // With each such event, 4.0.0 recorded what it then knew about its attempt to create the strategy.
    const event = {
      at: LATER,
      actor: 'moveout',
      migration: 0,
      type: 'strategy-updated',
      cluster: 'shop05:1',
    };
    const laterEvents = updates.map((update) => ({ ...event, strategy: { scope: 'app', ...update } }));

    const { request } = await convert(BACKUP_REQUESTS.stalled, { laterEvents });

    expect(getMigration(request, 0).history.backupSetups).toMatchObject({
      'shop05:1': { records: { app: { state } } },
    });
  });
});

// A first backup no longer stalls or alerts. An alert that stayed in the cursor would end with a false all-clear.
describe('an alert about a first backup', () => {
  it('is forgotten, and its stall ends, if the target had refused to start that backup', async () => {
    const { record, request, cursor } = await convert(BACKUP_REQUESTS.refused);

    expect(getMigration(request, 0).stallReason).toBeUndefined();
    expect(cursor).toEqual({ ...record.cursor, alerts: {} });
  });

  it('is forgotten if that backup had failed, so that it gets no false all-clear', async () => {
    const { record, cursor } = await convert(BACKUP_REQUESTS.failed);

    expect(record.cursor).toHaveProperty('alerts.backups');
    expect(cursor).toEqual({ ...record.cursor, alerts: {} });
  });
});
