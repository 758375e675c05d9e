/** Reads and writes request, cluster and OCP records as JSON files. */
import { basename } from 'node:path';
import { Low } from 'lowdb';
import PQueue from 'p-queue';
import * as z from 'zod';
import { trackedClusterSchema } from '../domain/follow-up/cluster-record.ts';
import { ocpRecordSchema } from '../domain/follow-up/ocp-record.ts';
import { formatError } from '../lib/errors.ts';
import { DamagedRecordError, isStorageError, WriteOutcomeUnknownError } from '../ports/errors.ts';
import type { RecordStore, StorageBackend } from '../ports/storage.ts';
import { StorageUnavailableError } from './backends/backend.ts';
import { INVALID_SIGNATURE_MESSAGE, listRecordPaths } from './backends/signing.ts';
import { FORMAT_VERSION, withFormatCheck } from './format-version.ts';

/** An unsigned record should not be removed, because its cluster may be in the middle of a migration. */
const UNSIGNED_REMEDY =
  'If the key has changed, restore the previous key. If the file predates the key, stop Moveout and run `moveout verify --sign`. Otherwise, restore the file from a backup.';
const DAMAGED_REMEDY = 'Restore it from a backup, or move it out of the storage.';

/** Called for each record that is skipped because it cannot be read. */
export type DamagedRecordHandler = (error: Error) => void;
type RecordSchema<T> = z.ZodType<T & { readonly id: string }>;

export const storedClusterSchema = withFormatCheck(trackedClusterSchema);
export const storedOcpSchema = withFormatCheck(ocpRecordSchema);

/** A record, and the text of its file. */
export interface ParsedFile<T> {
  readonly text: string;
  readonly record: T;
}

/** Writes a request, cluster or OCP record in the current format. Resolves to the text of the file. */
export function writeRecord(backend: StorageBackend, path: string, record: object): Promise<string> {
  return writeJsonFile(backend, path, { format: FORMAT_VERSION, ...record });
}

/** Writes a value as JSON, without a format version. Resolves to the text of the file. */
export async function writeJsonFile(
  backend: StorageBackend,
  path: string,
  content: unknown,
): Promise<string> {
  const text = JSON.stringify(content);
  await openTextFile(backend, path, text).write();
  return text;
}

/**
 * Reads and validates a record. Returns undefined if the file does not exist.
 *
 * @param parsedFiles The latest result for each path, which is reused while the file's text is the same.
 * @throws {DamagedRecordError} If it is invalid, has a bad signature, or has an ID that does not match its
 * file name.
 */
export async function readRecord<T>(
  backend: StorageBackend,
  path: string,
  schema: RecordSchema<T>,
  parsedFiles?: Map<string, ParsedFile<T>>,
): Promise<T | undefined> {
  const database = openTextFile(backend, path, '');
  try {
    await database.read();
    const text = database.data;
    if (text === '') return undefined;
    const known = parsedFiles?.get(path);
    if (known?.text === text) return known.record;
    const record = schema.parse(JSON.parse(text));
    if (!basename(path, '.json').endsWith(record.id)) throw new Error(`it contains the record ${record.id}`);
    parsedFiles?.set(path, { text, record });
    return record;
  } catch (error) {
    if (isStorageError(error)) throw error;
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
  parsedFiles?: Map<string, ParsedFile<T>>,
) {
  for (const path of (await listRecordPaths(backend, folder)).reverse())
    try {
      const record = await readRecord(backend, path, schema, parsedFiles);
      if (record !== undefined) yield record;
    } catch (error) {
      if (error instanceof StorageUnavailableError || error instanceof WriteOutcomeUnknownError) throw error;
      onDamaged?.(error instanceof Error ? error : new Error(String(error)));
    }
}

function openTextFile(backend: StorageBackend, path: string, text: string): Low<string> {
  const read = async () => {
    const content = await backend.read(path);
    // lowdb treats an empty string as a missing file, so an empty file becomes a space and fails validation.
    return content === undefined ? null : String(content) || ' ';
  };
  return new Low({ read, write: (data) => backend.write(path, data) }, text);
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
        const path = `${folder}/${id}.json`;
        if (next === undefined) {
          await backend.remove(path);
          records.delete(id);
        } else {
          await writeRecord(backend, path, next);
          records.set(id, next);
        }
      }),
  };
}
