/** Moveout's storage in memory, with its faults. It adds each stored event to the journal. */
import type { RequestEvent } from '../../../src/domain/events/events.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { applyEvent, foldRequest } from '../../../src/domain/request/request-fold.ts';
import { StorageError, WriteOutcomeUnknownError } from '../../../src/ports/errors.ts';
import type { SecretStore, StorageBackend } from '../../../src/ports/storage.ts';
import { StorageUnavailableError } from '../../../src/storage/backends/backend.ts';
import { createMemoryBackend } from '../storage/memory-backend.ts';
import { now, SECOND } from '../system/virtual-time.ts';
import { type Faults, PlantedError } from './faults.ts';
import type { Journal } from './journal.ts';

/** A leader that cannot renew its lease stops relying on it after this long. */
const LEASE_MS = 18 * SECOND;
const UNACKNOWLEDGED_SHARE = 0.3;

type StoredEvents = { readonly id: string; readonly events: readonly RequestEvent[] };

export type Storage = ReturnType<typeof createStorage>;

export function createStorage({ faults, journal }: { faults: Faults; journal: Journal }) {
  const memory = createMemoryBackend();
  const requests = new Map<string, MigrationRequest>();
  /** The content of each file, for the invariants. */
  const files = new Map<string, string>();
  const findFault = (mode: string) => faults.list('storage').find((fault) => fault.mode === mode);

  function requireConnection(): StorageBackend {
    if (findFault('down')) throw new StorageUnavailableError('The database cannot be reached.');
    return memory;
  }

  function recordEvents(content: string, isAcknowledged: boolean): void {
    const { id, events } = JSON.parse(content) as StoredEvents;
    for (const event of events.slice(requests.get(id)?.seq)) {
      const before = requests.get(id);
      const request = before === undefined ? foldRequest(id, [event]) : applyEvent(before, event);
      requests.set(id, request);
      journal.add('event', { requestId: id, event, request, isAcknowledged });
    }
  }

  /** The cursor is stored with the events. */
  function isCursorWrite(path: string, content: string): boolean {
    if (!path.startsWith('active/')) return false;
    const { id, events } = JSON.parse(content) as StoredEvents;
    return events.length === requests.get(id)?.seq;
  }

  const backend: StorageBackend = {
    location: 'memory',
    read: async (path) => requireConnection().read(path),
    list: async (folder) => requireConnection().list(folder),
    async remove(path) {
      await requireConnection().remove(path);
      files.delete(path);
    },
    async write(path, content) {
      requireConnection();
      const bug = faults
        .list('bug')
        .find(({ mode }) => mode === 'publisher' && isCursorWrite(path, String(content)));
      if (bug !== undefined) {
        bug.until = now();
        throw new PlantedError();
      }
      if (findFault('full')) throw new StorageError('The disk is full.');
      await memory.write(path, content);
      files.set(path, typeof content === 'string' ? content : Buffer.from(content).toString());
      const isAcknowledged = (findFault('unacknowledged')?.random() ?? 1) >= UNACKNOWLEDGED_SHARE;
      if (path.startsWith('active/')) recordEvents(String(content), isAcknowledged);
      if (!isAcknowledged) throw new WriteOutcomeUnknownError(undefined);
    },
  };

  return {
    backend,
    files: files as ReadonlyMap<string, string>,
    /** Writes a file behind Moveout's back. */
    plant: (path: string, content: string) => memory.write(path, content),
    /** Deletes a file behind Moveout's back. */
    erase: (path: string) => memory.remove(path),
    /** Lists the requests as they are stored, in the order of their submission. */
    listRequests: () => [...requests.values()],
    isReachable: () => findFault('down') === undefined,
    /** The lease survives a full disk, but not an outage. */
    isLeaseHeld: () => now() - (findFault('down')?.from ?? now()) < LEASE_MS,
  };
}

/** Only encodes the secrets, because encrypting them would take a fifth of a run. The real store has its own tests. */
export function createSecretStore(backend: StorageBackend): SecretStore {
  return {
    put: (id, plaintext) => backend.write(`sealed/${id}`, Buffer.from(plaintext).toString('hex')),
    async get(id) {
      const content = await backend.read(`sealed/${id}`);
      return content && Buffer.from(content.toString(), 'hex').toString();
    },
    delete: (id) => backend.remove(`sealed/${id}`),
    listIds: () => backend.list('sealed'),
  };
}
