/** Backup strategies as an OCP reports and creates them. */

import * as z from 'zod';
import { flagSchema } from '../../lib/schemas.ts';
import type { BackupObstacle } from './backup-obstacle.ts';

export const backupStrategySchema = z.object({
  /** The tenant's name, or `CLUSTER_SCOPE`; see `domain/backup/backup-scope.ts`. */
  scope: z.string(),
  /** The settings without IDs, ready for another OCP. They may contain storage keys, so they are secret. */
  settings: z.record(z.string(), z.unknown()),
  /** The ID of its storage in the OCP that reported it. */
  storageId: z.number().optional(),
  /** OCP masked or omitted the storage keys, so an operator must recreate this strategy manually. */
  isKeyMissing: z.boolean(),
  /** Its archived logs have their own storage, which `settings` lacks, so an operator must recreate it manually. */
  hasSeparateLogStorage: flagSchema,
  /** Its schedule is switched off. */
  isPaused: flagSchema,
  /** A description without secrets, such as `full on Tuesday, 02:15 +08:00, logs, NFS /obbackup/pay`. */
  summary: z.string(),
});

/** The backup strategy of a cluster or a tenant, in a form that another OCP can recreate. */
export type BackupStrategy = Readonly<z.infer<typeof backupStrategySchema>>;

/** How an OCP's version treats the backup strategies of tenants. */
export interface BackupSupport {
  /** Its API can read and create them. */
  readonly hasTenantStrategyApi: boolean;
  /** It runs a new one only after a first backup of that tenant. */
  readonly needsFirstBackups: boolean;
}

/** The data backups that an OCP lists for a tenant. */
export interface BackupActivity {
  /** When the latest successful one began. */
  readonly succeededAt?: Date | undefined;
  /** When the latest failed or canceled one ended, and OCP's masked reason. */
  readonly failedAt?: Date | undefined;
  readonly failureReason?: string | undefined;
  readonly isRunning: boolean;
  readonly runningSince?: Date | undefined;
}

/** What an OCP reports about a cluster's backups. */
export interface BackupReport {
  readonly strategies: readonly BackupStrategy[];
  /** The scopes whose strategy OCP did not report; see `domain/backup/backup-scope.ts`. */
  readonly unreadable: readonly string[];
  /** Names the call or response field that could not be read. It contains no values. */
  readonly parseError?: string | undefined;
  /** Every tenant has a strategy of its own, so none needs the cluster's. */
  readonly coversAllTenants?: boolean | undefined;
  /** The tenants that could have a strategy of their own, but have none. */
  readonly inheritingTenants?: readonly string[];
  /** The tenants whose strategy runs only after a first backup, whether or not they have had it. */
  readonly firstBackups?: readonly {
    readonly scope: string;
    readonly tenantId: number;
    /** Its storage has no key that a task's log could reveal. */
    readonly isKeyless?: boolean;
    readonly activity: BackupActivity | 'unreadable';
  }[];
  /** The names of all of the cluster's tenants. Absent if they could not be read. */
  readonly tenantNames?: readonly string[];
  /** The names of the cluster's standby tenants. */
  readonly standbyTenants?: readonly string[];
}

/** The result of creating a backup strategy. Its messages contain no secrets. */
export type BackupOutcome =
  /** The strategy exists. `taskId` is the task that sets it up, if OCP needs one. */
  | { readonly set: { readonly taskId?: number | undefined } }
  | { readonly rejected: string }
  /** Nothing was sent. `not-ready`: OCP does not list the tenant yet, or is still operating on it. */
  | { readonly obstacle: BackupObstacle };
