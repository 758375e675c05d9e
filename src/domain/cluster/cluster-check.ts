import * as z from 'zod';
import { namesSchema } from '../../lib/schemas.ts';
import { observedBackupSchema } from '../backup/observed-backup.ts';

const firstBackupResultSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('succeeded') }),
  z.object({ kind: z.literal('failed'), reason: z.string() }),
]);
/** How a tenant's first backup ended. The reason is OCP's, and is masked. */
export type FirstBackupResult = z.infer<typeof firstBackupResultSchema>;

export const clusterCheckSchema = z.object({
  /** The OCPs that manage the cluster; absent if that is unknown. */
  ocps: namesSchema.optional(),
  /** The migration's `doubtedOcps` that have given no clear answer since. They may manage it too. */
  silentOcps: namesSchema.optional(),
  /** Whether it has left the source, even if it is back. It has then lost its credentials and backup strategies. */
  hasLeft: z.boolean(),
  /** The state of each previous strategy, by scope key. Empty unless it has left, and exactly one OCP manages it. */
  backups: z.record(z.string(), observedBackupSchema),
  /** By tenant; absent if no first backup has ended. */
  firstBackups: z.record(z.string(), firstBackupResultSchema).optional(),
});

/** The result of a check. It has no time, so that an unchanged result compares as equal. */
export type ClusterCheck = Readonly<z.infer<typeof clusterCheckSchema>>;
