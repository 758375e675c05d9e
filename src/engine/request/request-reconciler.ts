/** Works on a request as a whole: reminds people, ends it when nobody decides, deletes its secrets, and archives it. */

import { getDueAction } from '../../domain/request/deadlines.ts';
import { hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import { HOUR_MS } from '../../domain/schedule/calendar.ts';
import type { EngineContext } from '../context.ts';
import { trackApprovedClusters, trackMissingClusters } from '../follow-up/cluster-recorder.ts';
import { canHaveFollowUps, checkFollowUps } from '../follow-up/follow-up-checker.ts';
import { deleteUnneededSecrets } from '../secrets/request-secrets.ts';
import { getTimeAfter } from '../time.ts';

/** Gives the time of the next pass. */
export async function reconcileRequest(world: EngineContext, id: string): Promise<Date | undefined> {
  for (;;) {
    const stored = await world.requestStore.read(id);
    if (stored === undefined) return undefined;
    const { request } = stored;
    // Runs each time, so that no caller has to report a change.
    await deleteUnneededSecrets(world.secretStore, request);
    await trackApprovedClusters(world, request);
    await trackMissingClusters(world, request);
    let isUnsure = false;
    for (const part of request.migrations)
      isUnsure = (await checkFollowUps(world, request, part)) || isUnsure;
    const secondLook = isUnsure ? getTimeAfter(world, world.timeouts.debounceMs) : undefined;
    if (hasEnded(request)) return secondLook ?? archiveWhenDone(world, request);
    const due = getDueAction(request, world.clock.now(), world.schedulePolicy.approvalTtlMs);
    if (due instanceof Date || due === undefined) return secondLook ?? due;
    const at = world.clock.now().toISOString();
    await world.requestStore.append(request, [{ ...due, at, actor: 'moveout' }]);
    world.scheduler.enqueue(id);
  }
}

/** Archives the request once all its lines are posted, and the thread has nothing more to say in the morning. */
async function archiveWhenDone(world: EngineContext, request: MigrationRequest): Promise<Date | undefined> {
  const { id, seq } = request;
  world.runtimeStates.delete(id);
  world.durationHistory.record(request);
  const { postedSeq, areRemindersDone } = await world.requestStore.loadCursor(id);
  if (postedSeq < seq) return getTimeAfter(world, world.timeouts.stalledPollMs);
  if (canHaveFollowUps(world, request) && !areRemindersDone) return getTimeAfter(world, HOUR_MS);
  await world.requestStore.archive(id);
  return undefined;
}
