/** Finds what a restore discards. OCP does not go back in time with it, so someone must be told. */
import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from 'es-toolkit';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { isSettled, type MigrationRequest } from '../../domain/request/request.ts';
import { ignoreDamagedRecord } from '../../ports/errors.ts';
import type { StoredRequest } from '../../ports/storage.ts';
import { isRecordPath, withSignatures } from '../backends/signing.ts';
import { createRecordStore } from '../record-store.ts';
import { REQUEST_FORMAT } from '../request-store.ts';
import { createSnapshotBackend, type Snapshot } from './snapshot.ts';

/** A request of which a backup lacks some or all events, as it was before the restore. */
export interface LostRequest extends Pick<MigrationRequest, 'id' | 'seq' | 'requestedAt'> {
  /** Their keys, such as `payments:1001`. */
  readonly clusters: readonly string[];
  readonly isSettled: boolean;
}

export interface DataLoss {
  readonly requests: readonly LostRequest[];
  /** How many records are discarded whose content is unknown, because they are damaged or have another format. */
  readonly unreadableCount: number;
}

/** Compares the events of all requests, archived or not. Signatures and Slack cursors make no difference. */
export async function findDataLoss(current: Snapshot, backup: Snapshot): Promise<DataLoss> {
  // A request may be active, archived or both, and need not have the same path in the two snapshots.
  const backupPathsById = groupBy([...backup.keys()].filter(isRecordPath), parseRequestId);

  async function isBackedUp({ request, events }: StoredRequest): Promise<boolean> {
    for (const path of backupPathsById[request.id] ?? []) {
      const copy = await readRequest(backup, path);
      if (isDeepStrictEqual(copy?.events.slice(0, events.length), events)) return true;
    }
    return false;
  }

  const lostById = new Map<string, LostRequest>();
  let unreadableCount = 0;
  for (const [path, content] of current) {
    if (!isRecordPath(path) || backup.get(path)?.equals(content)) continue;
    // Parsing a large archive takes seconds, during which the timer that renews the lease must run.
    await setImmediate();

    const stored = await readRequest(current, path);
    if (stored === undefined) {
      unreadableCount += 1;
      continue;
    }

    const { request } = stored;
    const isNewestCopy = request.seq > (lostById.get(request.id)?.seq ?? 0);
    if (isNewestCopy && !(await isBackedUp(stored))) lostById.set(request.id, toLostRequest(request));
  }
  return { requests: [...lostById.values()], unreadableCount };
}

function parseRequestId(path: string): string {
  return path.slice(path.lastIndexOf('MO-'), -'.json'.length);
}

/** Resolves to `undefined` for a damaged record. It checks no signature, because the key may have been replaced. */
function readRequest(snapshot: Snapshot, path: string): Promise<StoredRequest | undefined> {
  const backend = withSignatures(createSnapshotBackend(snapshot, 'snapshot'));
  return createRecordStore(backend, REQUEST_FORMAT).read(path).catch(ignoreDamagedRecord);
}

function toLostRequest(request: MigrationRequest): LostRequest {
  const { id, seq, requestedAt, spec } = request;
  const clusters = spec.migrations.flat().map(getClusterKey);
  return { id, seq, requestedAt, clusters, isSettled: isSettled(request) };
}
