/** Keeps each request in a file. Nothing is cached, so memory and disk cannot differ. */
import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import PQueue from 'p-queue';
import { z } from 'zod';
import { matchesClusterName } from '../domain/cluster/cluster.ts';
import { holdsAnyLock, listLockKeys } from '../domain/request/cluster-locks.ts';
import { eventSchema, REQUEST_ID_PATTERN, type RequestEvent } from '../domain/request/events.ts';
import { foldRequest, hasEnded, type MigrationRequest } from '../domain/request/request.ts';
import { ignoreOperationalError, StorageError } from '../ports/errors.ts';
import type { StorageBackend } from '../ports/storage.ts';
import { cursorSchema, type RequestStore, type StoredRequest } from '../ports/storage.ts';
import { hasData, upgradeDataVersion, withUpcast } from './format-version.ts';
import {
  type DamagedRecordHandler,
  readRecord,
  readRecords,
  storedClusterSchema,
  storedOcpSchema,
  writeRecord,
} from './record-store.ts';
import { upcastRequestRecord } from './upcast/v1.ts';

type AppendListener = (request: MigrationRequest, events: readonly RequestEvent[]) => void;

/** Needs the lease. `leftOut` is called for damaged requests that had not ended. */
export async function openRequestStore(
  files: StorageBackend,
  leftOut?: DamagedRecordHandler,
  onEvents?: AppendListener,
): Promise<RequestStore> {
  await upgradeDataVersion(files);
  for (const name of await files.list('active')) {
    // A crash, or a copy that was put back, may have left the active file of an archived request.
    // If the archived file cannot be read, the active one is kept.
    const archived = await readArchived(files, basename(name, '.json')).catch(ignoreOperationalError);
    if (archived !== undefined) await files.remove(`active/${name}`);
  }
  /** One after the other, so that no cluster is taken twice. */
  const changes = new PQueue({ concurrency: 1 });
  const activePath = (id: string) => `active/${id}.json`;
  const readActive = (id: string) => readRecord(files, activePath(id), storedRequestSchema);

  async function read(id: string): Promise<RequestFile | undefined> {
    if (!REQUEST_ID_PATTERN.test(id)) return undefined;
    return (await readActive(id)) ?? readArchived(files, id);
  }
  async function get(id: string): Promise<RequestFile> {
    const file = await read(id);
    if (file === undefined) throw new Error(`There is no request ${id}.`);
    return file;
  }
  async function active(onDamage = leftOut): Promise<readonly StoredRequest[]> {
    const found: StoredRequest[] = [];
    for await (const file of readRecords(files, 'active', storedRequestSchema, onDamage)) found.push(file);
    return found.sort((a, b) => a.request.requestedAt.localeCompare(b.request.requestedAt));
  }
  /** Returns the content as it will be read. Throws before it writes something that could not be read again. */
  async function write(path: string, content: RequestFileContent, added: readonly RequestEvent[] = []) {
    const written = requestSchema.parse(JSON.parse(JSON.stringify(content)));
    const { request, ...plain } = written;
    // Logged before it is written: somebody with access to the database could catch the signed text, and store it later.
    onEvents?.(request, added);
    await writeRecord(files, path, plain);
    return written;
  }

  return {
    read,
    listActive: () => active(),
    open: (id, event) =>
      changes.add(async () => {
        if ((await read(id)) !== undefined) throw new Error(`The request id ${id} is taken.`);
        const claims = listLockKeys(foldRequest(id, [event]).spec);
        const others = await active(throwUnreadableRequest);
        const busy = others.find(({ request }) => holdsAnyLock(request, claims));
        if (busy !== undefined) return { busy };
        const content = { id, events: [event], cursor: { postedSeq: 0 } };
        return { opened: await write(activePath(id), content, [event]) };
      }),
    append: (known, added) =>
      changes.add(async () => {
        const before = await readActive(known.id);
        if (before === undefined || !isDeepStrictEqual(before.request, known))
          return { conflict: before ?? (await get(known.id)) };
        const events = [...before.events, ...added];
        return { appended: await write(activePath(known.id), { ...before, events }, added) };
      }),
    async listEnded(limit, cluster) {
      const isWanted = ({ request }: StoredRequest) =>
        cluster === undefined ||
        request.spec.migrations.flat().some((one) => matchesClusterName(cluster, one));
      const found = (await active()).filter((file) => hasEnded(file.request) && isWanted(file));
      const enough = found.length + limit;
      for await (const file of readRecords(files, 'archive', storedRequestSchema)) {
        if (isWanted(file)) found.push(file);
        if (found.length === enough) break;
      }
      return found.sort((a, b) => getEndTime(b).localeCompare(getEndTime(a))).slice(0, limit);
    },
    loadCursor: async (id) => (await get(id)).cursor,
    saveCursor: (id, cursor) =>
      changes.add(async () => {
        const file = await readActive(id);
        if (file !== undefined) await write(activePath(id), { ...file, cursor });
      }),
    archive: (id) =>
      changes.add(async () => {
        const file = await readActive(id);
        if (file === undefined) return;
        if (!hasEnded(file.request)) throw new Error(`The request ${id} has not ended.`);
        // The name begins with the time of the end, so the archive is sorted by it.
        const name = `${getEndTime(file).replaceAll(/[:.]/g, '-')}-${id}.json`;
        await write(`archive/${name}`, file);
        await files.remove(activePath(id));
      }),
  };
}

function throwUnreadableRequest(): never {
  const why = 'The file of an open request cannot be read, and it may have the same cluster.';
  throw new StorageError(`${why} \`/moveout doctor\` names it.`);
}

export async function verifyRequests(files: StorageBackend) {
  if (!(await hasData(files))) throw new Error(`There are no data of Moveout in ${files.location}.`);
  const whole = new Set<string>();
  const faults: string[] = [];
  const leftOut = ({ message }: Error) => faults.push(message);
  // In this order, since a bot may archive a request meanwhile.
  for (const folder of ['active', 'archive'])
    for await (const { id } of readRecords(files, folder, storedRequestSchema, leftOut)) whole.add(id);
  for await (const _ of readRecords(files, 'clusters', storedClusterSchema, leftOut));
  for await (const _ of readRecords(files, 'ocps', storedOcpSchema, leftOut));
  return { requests: whole.size, faults };
}

async function readArchived(files: StorageBackend, id: string): Promise<RequestFile | undefined> {
  const name = (await files.list('archive')).find((one) => one.endsWith(`${id}.json`));
  return name === undefined ? undefined : readRecord(files, `archive/${name}`, storedRequestSchema);
}

/** The last event of an ended request is its end. */
function getEndTime({ events }: StoredRequest): string {
  return events.at(-1)?.at ?? '';
}

const requestSchema = z
  .object({
    id: z.string().regex(REQUEST_ID_PATTERN),
    events: z.array(eventSchema).min(1).readonly(),
    cursor: cursorSchema,
  })
  // Throws when the events make no sense.
  .transform((content) => ({ ...content, request: foldRequest(content.id, content.events) }));
const storedRequestSchema = withUpcast(requestSchema, upcastRequestRecord);
type RequestFile = Readonly<z.infer<typeof requestSchema>>;
type RequestFileContent = Omit<RequestFile, 'request'>;
