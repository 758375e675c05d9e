/** After a gap nothing begins by itself: the data may be an old copy, or the clock wrong. */
import type { RequestEvent } from '../request/events.ts';
import { isWaiting } from '../request/part.ts';
import type { MoveRequest } from '../request/request.ts';
import type { World } from './world.ts';

const GAP_MS = 15 * 60_000;
export const SIGN_EVERY_MS = 60_000;

/** Gives a sign of life. If the last one is far from now, first pauses everything that has not begun, and returns true. */
export async function pauseAfterGap(world: World): Promise<boolean> {
  const { signs, store, clock } = world;
  const last = await signs.last();
  const now = clock.now();
  const awayMs = last === undefined ? Number.POSITIVE_INFINITY : Math.abs(now.getTime() - Date.parse(last));
  if (awayMs < SIGN_EVERY_MS / 2) return false;
  const isGap = awayMs > GAP_MS;
  if (isGap) for (const { request } of await store.active()) await pause(world, request, last);
  await signs.give(now.toISOString());
  return isGap;
}

/** A request that waits for approval needs no pause: people decide about it now. */
function hasNotBegun({ isApproved, isPaused, migrations }: MoveRequest): boolean {
  return isApproved && !isPaused && migrations.some(isWaiting);
}

async function pause(world: World, request: MoveRequest, downSince: string | undefined): Promise<void> {
  if (!hasNotBegun(request)) return;
  const at = world.clock.now().toISOString();
  const event: RequestEvent = { type: 'paused', downSince, at, actor: 'moveout' };
  const result = await world.store.append(request, [event]);
  // Somebody has changed the request since it was read.
  if ('conflict' in result) return pause(world, result.conflict.request, downSince);
  world.jobs.wake(request.id);
}
