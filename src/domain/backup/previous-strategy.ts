/** What the event log knows about the backup strategies that a cluster had. Their settings are among the secrets. */

import * as z from 'zod';
import { groupBy } from '../../lib/grouping.ts';
import { flagSchema } from '../../lib/schemas.ts';
import { failureSchema } from '../failure/failure.ts';
import { backupObstacleSchema } from './backup-obstacle.ts';
import { coversBackupScope, isClusterScope } from './backup-scope.ts';

export const previousStrategySchema = z.object({
  /** The key of its scope; see `backup-scope.ts`. */
  scope: z.string(),
  /** A description without keys; absent if the source did not report the strategy. */
  summary: z.string().optional(),
  isPaused: flagSchema,
  /** The tenant used the cluster's strategy, which its new OCP has turned into one of its own. */
  isConverted: flagSchema,
  /** What the cluster's new OCP reported when it rejected the strategy. */
  rejection: z.string().optional(),
  /** The task with which the new OCP sets the strategy up, until Moveout has seen it succeed. */
  taskId: z.number().optional(),
  obstacle: backupObstacleSchema.optional(),
  /** Stored before Moveout asks for the tenant's first backup, so that it never asks twice. */
  firstBackup: z
    .object({
      requestedAt: z.iso.datetime(),
      taskId: z.number().optional(),
      rejection: failureSchema.optional(),
    })
    .optional(),
});

/** A backup strategy that a cluster had before it moved out, and what became of it. */
export type PreviousStrategy = Readonly<z.infer<typeof previousStrategySchema>>;

/**
 * Applies a new read of the source. An earlier strategy stays only if it is unreadable now, or if the cluster
 * has left and returned since, which deleted it.
 */
export function mergeStrategies(
  earlier: readonly PreviousStrategy[],
  {
    strategies,
    unreadable,
  }: { readonly strategies: readonly PreviousStrategy[]; readonly unreadable: readonly string[] },
  hasReturned = false,
): PreviousStrategy[] {
  const remaining = earlier.filter(
    ({ scope }) => hasReturned || unreadable.some((unread) => coversBackupScope(unread, scope)),
  );
  const candidates = [
    ...strategies.map(({ scope, summary, isPaused }) => ({ scope, summary, ...(isPaused && { isPaused }) })),
    ...remaining,
    ...unreadable.map((scope) => ({ scope })),
  ];
  return groupBy(candidates, ({ scope }) => scope).map(([best]) => best);
}

/**
 * Adds those of these tenants that used the cluster's strategy. V4.3.5 may give each a strategy of its own instead,
 * which has not been confirmed with a real OCP.
 */
export function addConvertedStrategies(
  previous: readonly PreviousStrategy[],
  tenants: readonly string[],
): readonly PreviousStrategy[] {
  const origin = previous.find(({ scope }) => isClusterScope(scope));
  if (origin === undefined) return previous;
  const converted = [...new Set(tenants)]
    .filter((tenant) => !previous.some(({ scope }) => scope === tenant))
    .map(
      (scope): PreviousStrategy => ({
        scope,
        summary: origin.summary,
        taskId: origin.taskId,
        isConverted: true,
      }),
    );
  return [...previous, ...converted];
}
