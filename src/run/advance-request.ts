/** Works on a request as a whole: reminds people, ends it when nobody decides, deletes its secrets, and archives it. */
import { HOUR_MS } from '../request/calendar.ts';
import { dueOf } from '../request/reminder-and-deadlines.ts';
import { hasEnded, type MoveRequest } from '../request/request.ts';
import { canHaveFollowUps, checkNeeds } from './check-needs.ts';
import { forgetSecrets } from './keep-and-delete-secrets.ts';
import { recordApproved, trackMissingClusters } from './record-clusters.ts';
import { later } from './time.ts';
import type { World } from './world.ts';

/** Gives the time of the next pass. */
export async function advanceRequest(world: World, id: string): Promise<Date | undefined> {
  for (;;) {
    const stored = await world.store.read(id);
    if (stored === undefined) return undefined;
    const { request } = stored;
    // Runs each time, so that no caller has to report a change.
    await forgetSecrets(world.vault, request);
    await recordApproved(world, request);
    await trackMissingClusters(world, request);
    let isUnsure = false;
    for (const part of request.migrations) isUnsure = (await checkNeeds(world, request, part)) || isUnsure;
    const secondLook = isUnsure ? later(world, world.pace.surprise) : undefined;
    if (hasEnded(request)) return secondLook ?? archiveWhenDone(world, request);
    const due = dueOf(request, world.clock.now(), world.times.approvalTtlMs);
    if (due instanceof Date || due === undefined) return secondLook ?? due;
    const at = world.clock.now().toISOString();
    await world.store.append(request, [{ ...due, at, actor: 'moveout' }]);
    world.jobs.wake(id);
  }
}

/** Archives the request once all its lines are posted, and the thread has nothing more to say in the morning. */
async function archiveWhenDone(world: World, request: MoveRequest): Promise<Date | undefined> {
  const { id, seq } = request;
  world.seen.delete(id);
  world.pastMoves.record(request);
  const { postedSeq, areRemindersDone } = await world.store.cursor(id);
  if (postedSeq < seq) return later(world, world.pace.watch);
  if (canHaveFollowUps(world, request) && !areRemindersDone) return later(world, HOUR_MS);
  await world.store.archive(id);
  return undefined;
}
