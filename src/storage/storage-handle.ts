import type { StorageBackend } from '../ports/storage.ts';
import type { Lease } from './lease.ts';

export interface StorageHandle {
  readonly backend: StorageBackend;
  readonly lease: Lease;
  close(): Promise<void>;
}
