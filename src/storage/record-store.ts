/** Reads and writes the records of requests, clusters and OCPs, each a JSON file. */
import { basename } from 'node:path';
import { Low } from 'lowdb';
import PQueue from 'p-queue';
import { z } from 'zod';
import { trackedClusterSchema } from '../domain/follow-up/cluster-record.ts';
import { ocpRecordSchema } from '../domain/follow-up/ocp-record.ts';
import { formatError } from '../lib/errors.ts';
import { DamagedRecordError, StorageError, WriteOutcomeUnknownError } from '../ports/errors.ts';
import type { RecordStore, StorageBackend } from '../ports/storage.ts';
import { StorageUnavailableError } from './backends/backend.ts';
import { INVALID_SIGNATURE_MESSAGE, listRecordPaths } from './backends/signing.ts';
import { FORMAT_VERSION, withUpcast } from './format-version.ts';
import { upcastClusterRecord, upcastOcpRecord } from './upcast/v1.ts';

/** For a file without a valid signature. Such a file stays where it is: its cluster may be on its way. */
const UNSIGNED_REMEDY =
  'if it is older than that key, stop Moveout and run verify.js --sign, else restore it from a backup';

export type DamagedRecordHandler = (damage: Error) => void;
type RecordSchema<T> = z.ZodType<T & { readonly id: string }>;

/** Parses a tracked cluster in any readable format. */
export const storedClusterSchema = withUpcast(trackedClusterSchema, upcastClusterRecord);
/** Parses an OCP record in any readable format. */
export const storedOcpSchema = withUpcast(ocpRecordSchema, upcastOcpRecord);

/** Writes a request, cluster or OCP record in the current format. */
export async function writeRecord(files: StorageBackend, path: string, record: object): Promise<void> {
  await writeJsonFile(files, path, { format: FORMAT_VERSION, ...record });
}

export async function writeJsonFile(files: StorageBackend, path: string, content: unknown): Promise<void> {
  await openJsonFile(files, path, content).write();
}

/** Undefined when there is no such file. Throws when it is damaged, or holds another id than its name. */
export async function readRecord<T>(
  files: StorageBackend,
  path: string,
  schema: RecordSchema<T>,
): Promise<T | undefined> {
  const database = openJsonFile(files, path, null);
  try {
    await database.read();
    if (database.data === null) return undefined;
    const record = schema.parse(database.data);
    if (!basename(path, '.json').endsWith(record.id)) throw new Error(`it is ${record.id}`);
    return record;
  } catch (error) {
    if (error instanceof StorageError || error instanceof WriteOutcomeUnknownError) throw error;
    const wrong = formatParseError(error);
    const remedy =
      wrong === INVALID_SIGNATURE_MESSAGE ? UNSIGNED_REMEDY : 'restore it from a backup or move it away';
    // The cause is omitted, because a parser's error may quote the file.
    throw new DamagedRecordError(
      `${files.location}/${path} cannot be used (${wrong}); ${remedy}, and start Moveout again.`,
    );
  }
}

/** The records of a folder, the last name first. Reports a damaged file to `leftOut` and reads the others. */
export async function* readRecords<T>(
  files: StorageBackend,
  folder: string,
  schema: RecordSchema<T>,
  leftOut?: DamagedRecordHandler,
) {
  for (const path of (await listRecordPaths(files, folder)).reverse())
    try {
      const record = await readRecord(files, path, schema);
      if (record !== undefined) yield record;
    } catch (error) {
      if (error instanceof StorageUnavailableError || error instanceof WriteOutcomeUnknownError) throw error;
      leftOut?.(error instanceof Error ? error : new Error(String(error)));
    }
}

function openJsonFile(files: StorageBackend, path: string, content: unknown): Low<unknown> {
  const read = async () => {
    const text = await files.read(path);
    // lowdb takes null and the like for a file that is not there.
    return text === undefined ? null : JSON.parse(String(text)) || {};
  };
  return new Low({ read, write: (data) => files.write(path, JSON.stringify(data)) }, content);
}

/** Never quotes the content, which may be secret. */
function formatParseError(error: unknown): string {
  if (error instanceof SyntaxError) return 'it does not parse';
  return error instanceof z.ZodError ? z.prettifyError(error) : formatError(error);
}

/** Needs the lease. */
export async function openRecordStores(files: StorageBackend, leftOut?: DamagedRecordHandler) {
  return {
    trackedClusters: await openRecordStore(files, 'clusters', storedClusterSchema, leftOut),
    ocpRecords: await openRecordStore(files, 'ocps', storedOcpSchema, leftOut),
  };
}

async function openRecordStore<T extends { readonly id: string }>(
  files: StorageBackend,
  folder: string,
  schema: RecordSchema<T>,
  leftOut?: DamagedRecordHandler,
): Promise<RecordStore<T>> {
  const known = new Map<string, T>();
  for await (const record of readRecords(files, folder, schema, leftOut)) known.set(record.id, record);
  const changes = new PQueue({ concurrency: 1 });
  return {
    list: () => [...known.values()],
    update: (id, to) =>
      changes.add(async () => {
        const before = known.get(id);
        const next = to(before);
        if (next === before) return;
        if (next === undefined) await files.remove(`${folder}/${id}.json`);
        else await writeRecord(files, `${folder}/${id}.json`, next);
        if (next === undefined) known.delete(id);
        else known.set(id, next);
      }),
  };
}
