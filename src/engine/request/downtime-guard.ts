/** Pauses pending migrations after downtime, because the data may be a restored backup or the clock may be wrong. */

import { isPending } from '../../domain/migration/migration.ts';
import { isPausedAfterDowntime, type MigrationRequest } from '../../domain/request/request.ts';
import { ignoreDamagedRecord } from '../../ports/errors.ts';
import type { EngineContext } from '../context.ts';
import { appendEvents } from './event-writer.ts';

const DOWNTIME_THRESHOLD_MS = 15 * 60_000;
export const HEARTBEAT_INTERVAL_MS = 60_000;

/**
 * Writes a heartbeat. If the previous one is missing or more than 15 minutes off, it first pauses all
 * approved requests that have pending migrations.
 *
 * The heartbeat is a time that is stored with the requests every minute. An old one may mean that the data was restored
 * from a backup, which lacks later events such as a cancellation. So no migration starts until an operator resumes.
 *
 * @returns Whether downtime was detected.
 */
export async function writeHeartbeatAndPauseIfLate(engine: EngineContext): Promise<boolean> {
  const { heartbeatStore, requestStore, clock } = engine;
  const lastHeartbeat = await heartbeatStore.read();
  const now = clock.now();

  // The difference counts in both directions, because the clock may have been set back.
  const downtimeMs =
    lastHeartbeat === undefined
      ? Number.POSITIVE_INFINITY
      : Math.abs(now.getTime() - Date.parse(lastHeartbeat));

  // Besides its timer, this function runs before each event of a pending migration, so that none can start after
  // unnoticed downtime. Those calls are frequent, so a fresh heartbeat is not written again.
  if (downtimeMs < HEARTBEAT_INTERVAL_MS / 2) return false;

  const wasDown = downtimeMs > DOWNTIME_THRESHOLD_MS;
  if (wasDown) {
    for (const request of await requestStore.listActive(ignoreDamagedRecord)) {
      await appendEvents(engine, request, {
        decide: (current) => ({
          kind: 'allowed',
          events: needsDowntimePause(current) ? [{ type: 'paused', downSince: lastHeartbeat }] : [],
        }),
      });
    }
  }

  // The heartbeat comes last. If a request cannot be read or paused, the next attempt still sees the downtime.
  await heartbeatStore.write(now.toISOString());
  return wasDown;
}

/**
 * Whether a request has migrations that could start without anyone having heard of the downtime.
 *
 * A request that awaits approval needs no pause, because it cannot start without a new decision. One that is
 * paused for another reason does, so that whoever resumes it knows about the downtime.
 */
function needsDowntimePause(request: MigrationRequest): boolean {
  return request.isApproved && !isPausedAfterDowntime(request) && request.migrations.some(isPending);
}
