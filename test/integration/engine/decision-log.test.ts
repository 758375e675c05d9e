/** Each decision is recorded once, and appears in the audit log, the thread and the summary. */

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { listCredentialImports } from '../../../src/domain/follow-up/credential-import.ts';
import type { FollowUpActionKind } from '../../../src/domain/request/events.ts';
import { resolveFollowUp } from '../../../src/engine/follow-up/follow-up-resolver.ts';
import { enqueueUnfinishedThreads } from '../../../src/engine/request/request-reconciler.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import type { StorageBackend } from '../../../src/ports/storage.ts';
import { formatSummary } from '../../../src/slack/views/summary.ts';
import {
  ADA,
  createEngineHarness,
  type EngineHarness,
  GRACE,
  LINUS,
  summarizeState,
} from '../../support/engine-harness.ts';
import { NO_RESPONSE } from '../../support/fault-injector.ts';
import { createMemoryBackend } from '../../support/memory-backend.ts';
import { MemoryThread } from '../../support/memory-thread.ts';

let backend: StorageBackend;
let harness: EngineHarness;
beforeEach(async () => {
  backend = createMemoryBackend();
  harness = await createEngineHarness({ backend });
});
afterEach(() => harness.close());

const listAudited = () => harness.logEntries.filter(({ message }) => message === 'decision');
const listTracked = () => harness.engine().trackedClusters.list();

/** Migrates a cluster with a backup strategy for its tenant `points`, and returns the request ID. */
async function migrateLoyalty(): Promise<string> {
  const id = await harness.submitApprovedMigration(['loyalty']);
  expect(summarizeState(await harness.run(id))).toBe('migrated');
  return id;
}

function act(requestId: string, kind: FollowUpActionKind, detail: string, user = GRACE) {
  const clusterIds = listTracked().map(({ id }) => id);
  return resolveFollowUp(harness.engine(), user, { kind, requestId, clusterIds, detail });
}

async function syncThread(thread: MemoryThread, id: string): Promise<string[]> {
  const { events = [] } = (await harness.engine().requestStore.read(id)) ?? {};
  return thread.sync({ events, observations: {}, now: harness.now().toISOString() });
}

async function loadSummary(id: string) {
  const request = await harness.loadRequest(id);
  const status = getRequestStatus(harness.engine(), request);
  return formatSummary({ spec: request.spec, status, now: harness.now(), timezone: 'UTC' });
}

it('audits Resend under its own name', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('sh.takeOver', NO_RESPONSE);
  expect(summarizeState(await harness.run(id))).toBe('outcome-unknown');
  expect(await harness.click(id, GRACE, 'retry')).toMatchObject({ denial: 'action-unavailable' });
  await harness.click(id, GRACE, 'resend');
  expect(listAudited()).toMatchObject([
    { request: id, user: ADA, action: 'request' },
    { request: id, user: GRACE, action: 'approve' },
    { request: id, user: GRACE, action: 'resend', clusters: 'payments:1001' },
  ]);
});

it.each(['active', 'archived'])(
  'reports each action on a follow-up, and leaves the request %s',
  async (state) => {
    const id = await migrateLoyalty();
    const { requestStore } = harness.engine();
    if (state === 'archived') await requestStore.archive(id);
    const thread = new MemoryThread();
    await syncThread(thread, id);
    const actions = [
      ['dismiss-backups', 'points', /U0GRACE.* dismissed .*points.*loyalty/],
      ['mark-taken-over', 'ocp-bj', /U0GRACE.* marked .*loyalty.*ocp-bj/],
      ['undo-taken-over', '', /U0GRACE.* removed the mark .*loyalty/],
      ['complete-import', 'sh', /U0GRACE.* marked .*loyalty.* as done/],
    ] as const;
    for (const [kind, detail] of actions) await act(id, kind, detail);

    expect(listAudited().slice(2)).toMatchObject(
      actions.map(([action]) => ({ request: id, user: GRACE, action, clusters: 'loyalty:1007' })),
    );
    const sentences = actions.map(([, , pattern]) => expect.stringMatching(pattern));
    expect(await syncThread(thread, id)).toEqual(sentences);
    expect(await loadSummary(id)).toEqual(expect.arrayContaining(sentences));
    expect(await backend.list('active')).toHaveLength(state === 'active' ? 1 : 0);
    expect(await backend.list('archive')).toHaveLength(state === 'archived' ? 1 : 0);
  },
);

it('stores one decision if the import of an archived request is resolved twice at once', async () => {
  const id = await migrateLoyalty();
  const { seq } = await harness.loadRequest(id);
  await harness.engine().requestStore.archive(id);
  const results = await Promise.all([act(id, 'complete-import', 'sh'), act(id, 'dismiss-import', 'sh')]);
  expect(results.filter((result) => 'denial' in result)).toEqual([{ denial: 'already-resolved' }]);
  expect((await harness.loadRequest(id)).seq).toBe(seq + 1);
});

describe.each<[FollowUpActionKind, string]>([
  ['complete-import', 'sh'],
  ['dismiss-import', 'sh'],
  ['dismiss-backups', 'points'],
  ['mark-taken-over', 'ocp-bj'],
  ['undo-taken-over', ''],
])('%s', (kind, detail) => {
  let id: string;
  beforeEach(async () => {
    id = await migrateLoyalty();
    if (kind === 'undo-taken-over') await act(id, 'mark-taken-over', 'ocp-bj');
    harness.logEntries.length = 0;
  });

  it('is logged once after a double click', async () => {
    const results = await Promise.all([act(id, kind, detail), act(id, kind, detail)]);
    expect(results).toMatchObject([{ clusters: [{ name: 'loyalty' }] }, { denial: 'already-resolved' }]);
    expect(listAudited()).toMatchObject([{ action: kind }]);
    expect((await harness.loadRequest(id)).decisions.filter(({ action }) => action === kind)).toHaveLength(1);
  });

  it('changes nothing if the user is not an operator', async () => {
    harness.denials.set(`${LINUS} as requester`, 'not-in-channel');
    harness.denials.set(`${LINUS} as approver`, 'not-in-channel');
    const before = [listTracked(), await harness.loadRequest(id)];
    expect(await act(id, kind, detail, LINUS)).toEqual({ denial: 'not-in-channel' });
    expect([listTracked(), await harness.loadRequest(id)]).toEqual(before);
    expect(listAudited()).toEqual([]);
  });
});

it.each([
  ['missing', (path: string) => backend.remove(path)],
  ['damaged', (path: string) => backend.write(path, Buffer.from('{'))],
])('dismisses and audits a follow-up whose request file is %s', async (_, lose) => {
  const id = await migrateLoyalty();
  await lose(`active/${id}.json`);
  await harness.restart();
  expect(listCredentialImports(listTracked())).toHaveLength(1);
  await act(id, 'dismiss-import', 'sh');
  expect(listCredentialImports(listTracked())).toEqual([]);
  expect(listAudited().slice(2)).toMatchObject([
    { request: id, user: GRACE, action: 'dismiss-import', clusters: 'loyalty:1007' },
  ]);
});

it('enqueues an archived request at startup only if its thread lacks a decision', async () => {
  const id = await migrateLoyalty();
  const { requestStore } = harness.engine();
  await requestStore.saveCursor(id, {
    postedSeq: (await harness.loadRequest(id)).seq,
    areRemindersDone: true,
  });
  await requestStore.archive(id);
  const listEnqueuedAtStartup = async () => {
    await harness.restart();
    const enqueuePublish = vi.spyOn(harness.engine().scheduler, 'enqueuePublish');
    await enqueueUnfinishedThreads(harness.engine());
    return enqueuePublish.mock.calls.flat();
  };
  expect(await listEnqueuedAtStartup()).toEqual([]);
  await act(id, 'complete-import', 'sh');
  expect(await listEnqueuedAtStartup()).toEqual([id]);
});
