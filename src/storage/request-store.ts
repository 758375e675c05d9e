/** Stores each request and its events in one file. Every read goes to the storage, and parses the file if it has changed. */
import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import PQueue from 'p-queue';
import * as z from 'zod';
import { matchesClusterName } from '../domain/cluster/cluster.ts';
import { listCredentialImports } from '../domain/follow-up/credential-import.ts';
import { holdsAnyLock, listLockKeys } from '../domain/request/cluster-locks.ts';
import {
  eventSchema,
  isImportEvent,
  REQUEST_ID_PATTERN,
  type RequestEvent,
} from '../domain/request/events.ts';
import { applyEvent, foldRequest, hasEnded, type MigrationRequest } from '../domain/request/request.ts';
import { ignoreDamagedRecord, ignoreOperationalError, StorageError } from '../ports/errors.ts';
import type { StorageBackend } from '../ports/storage.ts';
import { cursorSchema, type RequestStore, type StoredRequest } from '../ports/storage.ts';
import { ensureVersionFile, hasData, withFormatCheck } from './format-version.ts';
import {
  type DamagedRecordHandler,
  type ParsedFile,
  readRecord,
  readRecords,
  storedClusterSchema,
  storedOcpSchema,
  writeRecord,
} from './record-store.ts';

type AppendListener = (request: MigrationRequest, events: readonly RequestEvent[]) => void;

/**
 * Opens the request store, and refuses data in another format. Requires the leader lease.
 *
 * @param onDamaged Called for each active request that is skipped because it cannot be read.
 * @param onEvents Called with new events just before they are written.
 */
export async function openRequestStore(
  backend: StorageBackend,
  onDamaged?: DamagedRecordHandler,
  onEvents?: AppendListener,
): Promise<RequestStore> {
  await ensureVersionFile(backend);
  for (const name of await backend.list('active')) {
    // A crash or a restored backup may have left the active file of an archived request.
    // If the archived file cannot be read, the active one is kept.
    const archived = await readArchived(backend, basename(name, '.json')).catch(ignoreOperationalError);
    if (archived === undefined) continue;
    const active = await readRecord(backend, `active/${name}`, storedRequestSchema).catch(
      ignoreDamagedRecord,
    );
    const isReactivated = active !== undefined && hasNewImportEvents(active, archived);
    await backend.remove(isReactivated ? getArchivePath(archived) : `active/${name}`);
  }
  /** Writes are serialized, so that two requests cannot lock the same cluster. */
  const writeQueue = new PQueue({ concurrency: 1 });
  const getActivePath = (id: string) => `active/${id}.json`;
  const activeFiles = new Map<string, ParsedFile<RequestFile>>();
  const readActive = (id: string) => readRecord(backend, getActivePath(id), storedRequestSchema, activeFiles);

  async function read(id: string): Promise<RequestFile | undefined> {
    if (!REQUEST_ID_PATTERN.test(id)) return undefined;
    // The request may become active again between the first two reads.
    return (await readActive(id)) ?? (await readArchived(backend, id)) ?? readActive(id);
  }
  async function readOrThrow(id: string): Promise<RequestFile> {
    const file = await read(id);
    if (file === undefined) throw new Error(`There is no request ${id}.`);
    return file;
  }
  /** Whether the latest listing skipped a file. A skipped archived file counts until the next start. */
  const hasSkipped = { active: false, archive: false };
  async function listActive(handleDamaged = onDamaged): Promise<readonly StoredRequest[]> {
    const requests: StoredRequest[] = [];
    let isIncomplete = false;
    const skip = (error: Error) => {
      isIncomplete = true;
      handleDamaged?.(error);
    };
    for await (const file of readRecords(backend, 'active', storedRequestSchema, skip, activeFiles))
      requests.push(file);
    hasSkipped.active = isIncomplete;
    return requests.sort((a, b) => a.request.requestedAt.localeCompare(b.request.requestedAt));
  }
  async function writeActive(file: RequestFile, newEvents: readonly RequestEvent[] = []) {
    const { request, ...content } = file;
    // The audit log comes first: someone with database access could intercept the signed text and store it later.
    onEvents?.(request, newEvents);
    const path = getActivePath(file.id);
    activeFiles.set(path, { text: await writeRecord(backend, path, content), record: file });
    return file;
  }

  /** The archived requests that may have an open credential import. The archive is searched only once. */
  const archivedImportIds = new Set<string>();
  let isArchiveSearched = false;
  function noteOpenImports({ request }: StoredRequest): void {
    if (listCredentialImports(request).length > 0) archivedImportIds.add(request.id);
  }
  function skipDamagedArchive(error: unknown): undefined {
    ignoreDamagedRecord(error);
    hasSkipped.archive = true;
  }
  async function listOpenImports() {
    if (!isArchiveSearched)
      for await (const file of readRecords(backend, 'archive', storedRequestSchema, skipDamagedArchive))
        noteOpenImports(file);
    isArchiveSearched = true;
    const requests = new Map((await listActive()).map(({ request }) => [request.id, request]));
    for (const id of archivedImportIds) {
      const request = requests.get(id) ?? (await read(id).catch(skipDamagedArchive))?.request;
      if (request === undefined) continue;
      requests.set(id, request);
      if (listCredentialImports(request).length === 0) archivedImportIds.delete(id);
    }
    return [...requests.values()]
      .sort((a, b) => a.requestedAt.localeCompare(b.requestedAt))
      .flatMap(listCredentialImports);
  }

  return {
    read,
    listOpenImports,
    hasSkippedRecords: () => hasSkipped.active || hasSkipped.archive,
    listActive: () => listActive(),
    open: (id, event) =>
      writeQueue.add(async () => {
        if ((await read(id)) !== undefined) throw new Error(`The request ID ${id} is already in use.`);
        const lockKeys = listLockKeys(foldRequest(id, [event]).spec);
        const activeRequests = await listActive(throwUnreadableRequest);
        const busy = activeRequests.find(({ request }) => holdsAnyLock(request, lockKeys));
        if (busy !== undefined) return { busy };
        const file = validate(requestSchema, { id, events: [event], cursor: { postedSeq: 0 } });
        return { opened: await writeActive(file, [event]) };
      }),
    append: (expected, newEvents) =>
      writeQueue.add(async () => {
        const active = await readActive(expected.id);
        const current = active ?? (await readOrThrow(expected.id));
        const concernsImport = newEvents.some(isImportEvent);
        if ((active === undefined && !concernsImport) || !isDeepStrictEqual(current.request, expected))
          return { conflict: current };
        const added = newEvents.map((event) => validate(eventSchema, event));
        const request = added.reduce(applyEvent, current.request);
        const appended = await writeActive(
          { ...current, events: [...current.events, ...added], request },
          newEvents,
        );
        // The request stays active until Slack has the new event.
        if (concernsImport && hasEnded(current.request)) await backend.remove(getArchivePath(current));
        return { appended };
      }),
    async listEnded(limit, cluster) {
      const isWanted = ({ request }: StoredRequest) =>
        cluster === undefined ||
        request.spec.migrations.flat().some((spec) => matchesClusterName(cluster, spec));
      const requests = (await listActive()).filter((file) => hasEnded(file.request) && isWanted(file));
      const maxCandidates = requests.length + limit;
      for await (const file of readRecords(backend, 'archive', storedRequestSchema)) {
        if (isWanted(file)) requests.push(file);
        if (requests.length === maxCandidates) break;
      }
      return requests.sort((a, b) => getEndTime(b).localeCompare(getEndTime(a))).slice(0, limit);
    },
    loadCursor: async (id) => (await readOrThrow(id)).cursor,
    saveCursor: (id, cursor) =>
      writeQueue.add(async () => {
        const file = await readActive(id);
        if (file !== undefined) await writeActive({ ...file, cursor: validate(cursorSchema, cursor) });
      }),
    archive: (id, lastSeq) =>
      writeQueue.add(async () => {
        const file = await readActive(id);
        if (file === undefined || (lastSeq !== undefined && file.request.seq > lastSeq)) return;
        if (!hasEnded(file.request)) throw new Error(`The request ${id} has not ended.`);
        await writeRecord(backend, getArchivePath(file), { id, events: file.events, cursor: file.cursor });
        noteOpenImports(file);
        await backend.remove(getActivePath(id));
        activeFiles.delete(getActivePath(id));
      }),
  };
}

/** Returns a value as a later read would, and throws if that read would fail. Nothing unreadable is stored. */
function validate<T>(schema: z.ZodType<T>, value: unknown): T {
  return schema.parse(JSON.parse(JSON.stringify(value)));
}

/** Whether the active file continues the archived one with events about a credential import. */
function hasNewImportEvents(active: StoredRequest, archived: StoredRequest): boolean {
  const newEvents = active.events.slice(archived.events.length);
  return hasEnded(active.request) && newEvents.length > 0 && newEvents.every(isImportEvent);
}

/** The name starts with the end time, so the archive sorts chronologically. */
function getArchivePath(file: StoredRequest): string {
  return `archive/${getEndTime(file).replaceAll(/[:.]/g, '-')}-${file.request.id}.json`;
}

function throwUnreadableRequest(): never {
  const reason = 'The file of an open request cannot be read, and that request may include the same cluster.';
  throw new StorageError(`${reason} Run /moveout doctor to see which file.`);
}

/**
 * Validates all request, cluster and OCP records. It never writes, and needs no lease.
 *
 * @returns The number of valid requests, and a message for each damaged record.
 * @throws If the location has no data, or data in another format.
 */
export async function verifyRequests(backend: StorageBackend) {
  if (!(await hasData(backend)))
    throw new Error(
      `No Moveout data was found in ${backend.location}. Check MOVEOUT_DATA_DIR or MOVEOUT_DATABASE_URL.`,
    );
  const validIds = new Set<string>();
  const problems: string[] = [];
  const onDamaged = ({ message }: Error) => problems.push(message);
  // Active requests are read first, so that one that the leader archives meanwhile is not missed.
  for (const folder of ['active', 'archive'])
    for await (const { id } of readRecords(backend, folder, storedRequestSchema, onDamaged)) validIds.add(id);
  for await (const _ of readRecords(backend, 'clusters', storedClusterSchema, onDamaged));
  for await (const _ of readRecords(backend, 'ocps', storedOcpSchema, onDamaged));
  return { requests: validIds.size, problems };
}

async function readArchived(backend: StorageBackend, id: string): Promise<RequestFile | undefined> {
  const name = (await backend.list('archive')).find((fileName) => fileName.endsWith(`${id}.json`));
  return name === undefined ? undefined : readRecord(backend, `archive/${name}`, storedRequestSchema);
}

/** Returns when an ended request ended. */
function getEndTime({ request }: StoredRequest): string {
  return request.endedAt ?? '';
}

const requestSchema = z
  .object({
    id: z.string().regex(REQUEST_ID_PATTERN),
    events: z.array(eventSchema).min(1).readonly(),
    cursor: cursorSchema,
  })
  // Folding throws if the sequence of events is invalid.
  .transform((content) => ({ ...content, request: foldRequest(content.id, content.events) }));
const storedRequestSchema = withFormatCheck(requestSchema);
type RequestFile = Readonly<z.infer<typeof requestSchema>>;
