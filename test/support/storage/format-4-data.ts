/**
 * Two signed data directories that Moveout 4.0.0 wrote, with the key and at the time in `release-data.ts`. Each includes
 * the state of the simulated OCPs, whose target ran V4.3.5.
 */

import { createFilesystemBackend } from '../../../src/storage/backends/filesystem.ts';
import { listRecordPaths } from '../../../src/storage/backends/signing.ts';

export const BACKUP_DIRECTORY = 'test/fixtures/format-4/backups';

/** Each of these that has a target asked Moveout to start the first backups. */
export const BACKUP_REQUESTS = {
  /** The first backup of `shop01` succeeded, and its credentials were imported. */
  archived: 'MO-5TZBWM',
  /** The two first backups of `shop02` are running. */
  running: 'MO-0PONCA',
  /** The first backup of `shop03` has failed, so the request is paused with `shop04` still waiting. */
  failed: 'MO-4DMENR',
  /** The target has rejected the strategy of `shop05`, whose storage is not mounted. */
  stalled: 'MO-4UDF64',
  /** The same happened to `shop06`, and an operator continued without backups. */
  waived: 'MO-1OB4VV',
  /** The migration of `shop07` has stalled, because the target refused to start its first backup. */
  refused: 'MO-E1XCKR',
  /** `shop08` moved out without a target, and the request is archived. */
  movedOut: 'MO-IBUO64',
  /** `shop09` awaits approval. */
  unapproved: 'MO-UMRUTJ',
  /** The first backups of `shop10` have succeeded, and only its credential import is open. */
  succeeded: 'MO-J169M5',
} as const;

const OBPROXY_DIRECTORY = 'test/fixtures/format-4/obproxies';

/**
 * The requests for `shop01` to `shop06`. The ended ones have the OBProxy follow-up, and the open ones await approval.
 *
 * The source links an OBProxy to the `retained` clusters, which have `keepClusterInfo`, and to the `unretained` ones.
 * For the `unlinked` ones, the requester said that applications use an OBProxy.
 */
export const OBPROXY_REQUESTS = {
  retainedEnded: 'MO-UM1VZ2',
  unretainedEnded: 'MO-N7PEVZ',
  unlinkedEnded: 'MO-KH6RR5',
  retainedOpen: 'MO-EV3ELB',
  unretainedOpen: 'MO-IB9UHS',
  unlinkedOpen: 'MO-BGH7QE',
} as const;

interface Format4Record {
  readonly events: Record<string, unknown>[];
  readonly cursor: object;
}

/** Loads a request as 4.0.0 stored it, without checking its signature. */
export async function loadFormat4Record(
  id: string,
): Promise<{ readonly record: Format4Record; readonly isArchived: boolean }> {
  for (const directory of [BACKUP_DIRECTORY, OBPROXY_DIRECTORY]) {
    const backend = createFilesystemBackend(directory, () => false);
    for (const folder of ['active', 'archive']) {
      const path = (await listRecordPaths(backend, folder)).find((candidate) => candidate.includes(id));
      if (path === undefined) continue;

      const [text = ''] = String(await backend.read(path)).split('\n');
      return { record: JSON.parse(text), isArchived: folder === 'archive' };
    }
  }
  throw new Error(`No fixture has the request ${id}.`);
}
