/** Reads and writes request, cluster and OCP records as JSON files. */
import { basename } from 'node:path';
import { Low } from 'lowdb';
import PQueue from 'p-queue';
import * as z from 'zod';
import { trackedClusterSchema } from '../domain/follow-up/cluster-record.ts';
import { ocpRecordSchema } from '../domain/follow-up/ocp-record.ts';
import { formatError } from '../lib/errors.ts';
import { DamagedRecordError, StorageError, WriteOutcomeUnknownError } from '../ports/errors.ts';
import type { RecordStore, StorageBackend } from '../ports/storage.ts';
import { StorageUnavailableError } from './backends/backend.ts';
import { INVALID_SIGNATURE_MESSAGE, listRecordPaths } from './backends/signing.ts';
import { FORMAT_VERSION, withUpcast } from './format-version.ts';
import { upcastClusterRecord, upcastOcpRecord } from './upcast/v1.ts';

/** An unsigned record should not be removed, because its cluster may be in the middle of a migration. */
const UNSIGNED_REMEDY =
  'If the key has changed, restore the previous key. If the file predates the key, stop Moveout and run `moveout verify --sign`. Otherwise, restore the file from a backup.';
const DAMAGED_REMEDY = 'Restore it from a backup, or move it out of the storage.';

/** Called for each record that is skipped because it cannot be read. */
export type DamagedRecordHandler = (error: Error) => void;
type RecordSchema<T> = z.ZodType<T & { readonly id: string }>;

/** Parses a tracked cluster in any readable format. */
export const storedClusterSchema = withUpcast(trackedClusterSchema, upcastClusterRecord);
/** Parses an OCP record in any readable format. */
export const storedOcpSchema = withUpcast(ocpRecordSchema, upcastOcpRecord);

/** Writes a request, cluster or OCP record in the current format. */
export async function writeRecord(backend: StorageBackend, path: string, record: object): Promise<void> {
  await writeJsonFile(backend, path, { format: FORMAT_VERSION, ...record });
}

/** Writes a value as JSON, without a format version. */
export async function writeJsonFile(backend: StorageBackend, path: string, content: unknown): Promise<void> {
  await openJsonFile(backend, path, content).write();
}

/**
 * Reads and validates a record. Returns undefined if the file does not exist.
 *
 * @throws {DamagedRecordError} If it is invalid, has a bad signature, or has an ID that does not match its
 * file name.
 */
export async function readRecord<T>(
  backend: StorageBackend,
  path: string,
  schema: RecordSchema<T>,
): Promise<T | undefined> {
  const database = openJsonFile(backend, path, null);
  try {
    await database.read();
    if (database.data === null) return undefined;
    const record = schema.parse(database.data);
    if (!basename(path, '.json').endsWith(record.id)) throw new Error(`it contains the record ${record.id}`);
    return record;
  } catch (error) {
    if (error instanceof StorageError || error instanceof WriteOutcomeUnknownError) throw error;
    const problem = formatParseError(error);
    const remedy = problem === INVALID_SIGNATURE_MESSAGE ? UNSIGNED_REMEDY : DAMAGED_REMEDY;
    // The cause is omitted, because a parser's error may quote the file.
    throw new DamagedRecordError(
      `${backend.location}/${path} cannot be used (${problem}). ${remedy} Then restart Moveout.`,
    );
  }
}

/**
 * Yields the records in a folder in descending order of name. Unreadable ones go to `onDamaged` and are
 * skipped.
 */
export async function* readRecords<T>(
  backend: StorageBackend,
  folder: string,
  schema: RecordSchema<T>,
  onDamaged?: DamagedRecordHandler,
) {
  for (const path of (await listRecordPaths(backend, folder)).reverse())
    try {
      const record = await readRecord(backend, path, schema);
      if (record !== undefined) yield record;
    } catch (error) {
      if (error instanceof StorageUnavailableError || error instanceof WriteOutcomeUnknownError) throw error;
      onDamaged?.(error instanceof Error ? error : new Error(String(error)));
    }
}

function openJsonFile(backend: StorageBackend, path: string, content: unknown): Low<unknown> {
  const read = async () => {
    const text = await backend.read(path);
    // lowdb treats any falsy value as a missing file, so such content becomes `{}` and fails validation.
    return text === undefined ? null : JSON.parse(String(text)) || {};
  };
  return new Low({ read, write: (data) => backend.write(path, JSON.stringify(data)) }, content);
}

/** Describes why a record is invalid without quoting its content, which may be secret. */
function formatParseError(error: unknown): string {
  if (error instanceof SyntaxError) return 'it is not valid JSON';
  return error instanceof z.ZodError ? z.prettifyError(error) : formatError(error);
}

/** Loads the tracked clusters and OCP records into write-through stores. Requires the leader lease. */
export async function openRecordStores(backend: StorageBackend, onDamaged?: DamagedRecordHandler) {
  return {
    trackedClusters: await openRecordStore(backend, 'clusters', storedClusterSchema, onDamaged),
    ocpRecords: await openRecordStore(backend, 'ocps', storedOcpSchema, onDamaged),
  };
}

async function openRecordStore<T extends { readonly id: string }>(
  backend: StorageBackend,
  folder: string,
  schema: RecordSchema<T>,
  onDamaged?: DamagedRecordHandler,
): Promise<RecordStore<T>> {
  const records = new Map<string, T>();
  let hasSkipped = false;
  const skip = (error: Error) => {
    hasSkipped = true;
    onDamaged?.(error);
  };
  for await (const record of readRecords(backend, folder, schema, skip)) records.set(record.id, record);
  const writeQueue = new PQueue({ concurrency: 1 });
  return {
    list: () => [...records.values()],
    hasSkippedRecords: () => hasSkipped,
    update: (id, change) =>
      writeQueue.add(async () => {
        const current = records.get(id);
        const next = change(current);
        if (next === current) return;
        if (next === undefined) await backend.remove(`${folder}/${id}.json`);
        else await writeRecord(backend, `${folder}/${id}.json`, next);
        if (next === undefined) records.delete(id);
        else records.set(id, next);
      }),
  };
}
