import type { BackupSupport } from '../backup/backup-strategy.ts';

/** Where a cluster is going, and with which other clusters. */
export interface MigrationPlan {
  /** The keys of all clusters in the same migration, including this one. */
  readonly together: readonly string[];
  /** The keys of the other clusters in the request. */
  readonly others?: readonly string[];
  /** Whether the source lists an SSH credential; `undefined` if that is unknown. */
  readonly hasSourceSshCredential?: boolean | undefined;
  /** The target's name; `undefined` if the request only moves clusters out. */
  readonly target?: string | undefined;
  /** What the target supports; `undefined` if that was not read. */
  readonly backupSupport?: BackupSupport | undefined;
}
