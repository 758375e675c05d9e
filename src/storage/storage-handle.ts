import type { StorageBackend } from '../ports/storage.ts';
import type { Lease } from './lease.ts';

/** An open storage backend, its leader lease, and a function that closes both. */
export interface StorageHandle {
  readonly backend: StorageBackend;
  readonly lease: Lease;
  close(): Promise<void>;
}
