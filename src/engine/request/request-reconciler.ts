/** The reconciler for a request as a whole: reminders, expiry, follow-ups, deletion of secrets and archiving. */

import { findNextDeadline } from '../../domain/request/deadlines.ts';
import { hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import { HOUR_MS } from '../../domain/schedule/calendar.ts';
import { canHaveFollowUps, mayBeManagedTwice } from '../../domain/status/follow-up-status.ts';
import { ignoreDamagedRecord } from '../../ports/errors.ts';
import type { Cursor } from '../../ports/storage.ts';
import type { EngineContext } from '../context.ts';
import { trackApprovedClusters, trackMissingClusters } from '../follow-up/cluster-recorder.ts';
import {
  checkFollowUps,
  checkUnsettledBackups,
  listClusterFollowUps,
} from '../follow-up/follow-up-checker.ts';
import { deleteUnneededSecrets } from '../secrets/request-secrets.ts';
import { getTimeAfter } from '../time.ts';
import { appendEvents } from './event-writer.ts';

/**
 * Reconciles everything about a request except its migrations.
 *
 * @returns When to reconcile again, or `undefined` if nothing is due until the request changes.
 */
export async function reconcileRequest(engine: EngineContext, requestId: string): Promise<Date | undefined> {
  const stored = await engine.requestStore.read(requestId);
  if (stored === undefined) return undefined;
  const { request } = stored;
  // These are idempotent and run every time, so that no caller has to report a change.
  await deleteUnneededSecrets(engine.secretStore, request);
  let needsRecheck = !(await trackApprovedClusters(engine, request));
  await trackMissingClusters(engine, request);
  for (const migration of request.migrations)
    needsRecheck = (await checkFollowUps(engine, request, migration)) || needsRecheck;
  needsRecheck = (await checkUnsettledBackups(engine, requestId)) || needsRecheck;
  const recheckAt = needsRecheck ? getTimeAfter(engine, engine.timeouts.debounceMs) : undefined;
  if (hasEnded(request)) {
    engine.memories.delete(requestId);
    engine.durationHistory.record(request);
    return recheckAt ?? archiveWhenDone(engine, request);
  }
  const now = engine.clock.now();
  const { approvalTtlMs } = engine.schedulePolicy;
  await appendEvents(engine, request, {
    decide(current) {
      const deadline = findNextDeadline(current, now, approvalTtlMs);
      return { events: deadline !== undefined && deadline.at <= now ? [deadline.event] : [] };
    },
  });
  return recheckAt ?? findNextDeadline(request, now, approvalTtlMs)?.at;
}

/** Archives an ended request once its card and thread are up to date and its daily reminders have ended. */
async function archiveWhenDone(engine: EngineContext, request: MigrationRequest): Promise<Date | undefined> {
  const { id } = request;
  const cursor = await engine.requestStore.loadCursor(id);
  if (!isPublished(request, cursor)) return getTimeAfter(engine, engine.timeouts.stalledPollMs);
  if (awaitsReminder(engine, request, cursor)) return getTimeAfter(engine, HOUR_MS);
  await engine.requestStore.archive(id);
  return undefined;
}

/**
 * Publishes the requests of tracked clusters whose thread has more to say, even if they are archived: someone may
 * decide about a follow-up, or move a cluster in the consoles, long after the end.
 */
export async function enqueueUnfinishedThreads(engine: EngineContext): Promise<void> {
  const { trackedClusters, requestStore, scheduler } = engine;
  const requestIds = trackedClusters
    .list()
    .flatMap(({ request, imports = [] }) => [request, ...imports.map(({ requestId }) => requestId)]);
  const managedTwice = listClusterFollowUps(engine).filter(mayBeManagedTwice);
  for (const id of new Set(requestIds)) {
    const stored = await requestStore.read(id).catch(ignoreDamagedRecord);
    if (stored === undefined) continue;
    const { request } = stored;
    const cursor = await requestStore.loadCursor(id);
    const mayNeedAlertOrAllClear =
      cursor.managedTwice !== undefined || managedTwice.some(({ cluster }) => cluster.request === id);
    if (!isPublished(request, cursor) || awaitsReminder(engine, request, cursor) || mayNeedAlertOrAllClear)
      scheduler.enqueuePublish(id);
  }
}

function isPublished({ seq }: MigrationRequest, { postedSeq, isRedirected, alerts }: Cursor): boolean {
  return postedSeq >= seq && !isRedirected && alerts === undefined;
}

function awaitsReminder(engine: EngineContext, request: MigrationRequest, cursor: Cursor): boolean {
  return !cursor.areRemindersDone && canHaveFollowUps(request, listClusterFollowUps(engine));
}
