/** After a gap nothing begins by itself: the data may be an old copy, or the clock wrong. */

import { isPending } from '../../domain/migration/migration.ts';
import type { RequestEvent } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import type { EngineContext } from '../context.ts';

const DOWNTIME_THRESHOLD_MS = 15 * 60_000;
export const HEARTBEAT_INTERVAL_MS = 60_000;

/** Gives a sign of life. If the last one is far from now, first pauses everything that has not begun, and returns true. */
export async function pauseAfterDowntime(world: EngineContext): Promise<boolean> {
  const { heartbeatStore, requestStore: store, clock } = world;
  const last = await heartbeatStore.read();
  const now = clock.now();
  const awayMs = last === undefined ? Number.POSITIVE_INFINITY : Math.abs(now.getTime() - Date.parse(last));
  if (awayMs < HEARTBEAT_INTERVAL_MS / 2) return false;
  const isGap = awayMs > DOWNTIME_THRESHOLD_MS;
  if (isGap) for (const { request } of await store.listActive()) await pauseRequest(world, request, last);
  await heartbeatStore.write(now.toISOString());
  return isGap;
}

/** A request that waits for approval needs no pause: people decide about it now. */
function needsDowntimePause({ isApproved, isPaused, migrations }: MigrationRequest): boolean {
  return isApproved && !isPaused && migrations.some(isPending);
}

async function pauseRequest(
  world: EngineContext,
  request: MigrationRequest,
  downSince: string | undefined,
): Promise<void> {
  if (!needsDowntimePause(request)) return;
  const at = world.clock.now().toISOString();
  const event: RequestEvent = { type: 'paused', downSince, at, actor: 'moveout' };
  const result = await world.requestStore.append(request, [event]);
  // Somebody has changed the request since it was read.
  if ('conflict' in result) return pauseRequest(world, result.conflict.request, downSince);
  world.scheduler.enqueue(request.id);
}
