/** Decides whether Moveout can reproduce a backup strategy exactly. The warning and the takeover share this rule. */
import * as z from 'zod';
import { isClusterScope } from './backup-scope.ts';

export const permanentObstacleSchema = z.enum(['separate-log-storage', 'storage-key-missing', 'ocp-too-old']);
/** Why a backup strategy must be recreated manually. It is known before the approval. */
export type PermanentObstacle = z.infer<typeof permanentObstacleSchema>;

/** The facts that decide whether a backup strategy can be recreated. They contain no secrets. */
export interface StrategyTraits {
  readonly scope: string;
  /** For this and the following fields, see `BackupStrategy`. */
  readonly summary?: string;
  readonly isKeyMissing: boolean;
  readonly isPaused?: true | undefined;
  readonly hasSeparateLogStorage?: boolean | undefined;
}

/**
 * Returns why Moveout cannot recreate a strategy, or `undefined` if it can.
 *
 * @param hasTenantStrategyApi Whether the receiving OCP's API can create the strategies of tenants.
 */
export function findPermanentObstacle(
  { scope, isKeyMissing, hasSeparateLogStorage }: StrategyTraits,
  hasTenantStrategyApi: boolean,
): PermanentObstacle | undefined {
  // In these two cases, the settings that Moveout can save are incomplete.
  if (hasSeparateLogStorage) return 'separate-log-storage';
  if (isKeyMissing) return 'storage-key-missing';

  // Before V4.3.2, OCP's API can create only the cluster's own strategy.
  if (!isClusterScope(scope) && !hasTenantStrategyApi) return 'ocp-too-old';
  return undefined;
}
