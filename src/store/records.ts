/** Reads and writes the records of requests, clusters and OCPs, each a JSON file. */
import { basename } from 'node:path';
import { Low } from 'lowdb';
import PQueue from 'p-queue';
import { z } from 'zod';
import { clusterRecordSchema } from '../request/cluster-record.ts';
import { reasonOf } from '../request/sentence.ts';
import { ocpRecordSchema } from '../request/trouble-for-next-cluster.ts';
import { DamagedRecordError, NotKnown, StoreFault } from '../run/errors.ts';
import type { Records } from '../run/ports/storage.ts';
import { FORMAT_VERSION, withUpcast } from './data-version.ts';
import { type Files, SilentStore } from './files.ts';
import { recordsIn, UNSIGNED } from './signed-files.ts';
import { upcastClusterRecord, upcastOcpRecord } from './upcast/v1.ts';

/** For a file without a valid signature. Such a file stays where it is: its cluster may be on its way. */
const SIGN =
  'if it is older than that key, stop Moveout and run verify.js --sign, else restore it from a backup';

export type OnDamage = (damage: Error) => void;
type Schema<T> = z.ZodType<T & { readonly id: string }>;

/** Parses a tracked cluster in any readable format. */
export const storedClusterSchema = withUpcast(clusterRecordSchema, upcastClusterRecord);
/** Parses an OCP record in any readable format. */
export const storedOcpSchema = withUpcast(ocpRecordSchema, upcastOcpRecord);

/** Writes a request, cluster or OCP record in the current format. */
export async function writeRecord(files: Files, path: string, record: object): Promise<void> {
  await writeStored(files, path, { format: FORMAT_VERSION, ...record });
}

export async function writeStored(files: Files, path: string, content: unknown): Promise<void> {
  await databaseAt(files, path, content).write();
}

/** Undefined when there is no such file. Throws when it is damaged, or holds another id than its name. */
export async function readStored<T>(files: Files, path: string, schema: Schema<T>): Promise<T | undefined> {
  const database = databaseAt(files, path, null);
  try {
    await database.read();
    if (database.data === null) return undefined;
    const record = schema.parse(database.data);
    if (!basename(path, '.json').endsWith(record.id)) throw new Error(`it is ${record.id}`);
    return record;
  } catch (error) {
    if (error instanceof StoreFault || error instanceof NotKnown) throw error;
    const wrong = faultsOf(error);
    const remedy = wrong === UNSIGNED ? SIGN : 'restore it from a backup or move it away';
    // The cause is omitted, because a parser's error may quote the file.
    throw new DamagedRecordError(
      `${files.place}/${path} cannot be used (${wrong}); ${remedy}, and start Moveout again.`,
    );
  }
}

/** The records of a folder, the last name first. Reports a damaged file to `leftOut` and reads the others. */
export async function* readAllStored<T>(files: Files, folder: string, schema: Schema<T>, leftOut?: OnDamage) {
  for (const path of (await recordsIn(files, folder)).reverse())
    try {
      const record = await readStored(files, path, schema);
      if (record !== undefined) yield record;
    } catch (error) {
      if (error instanceof SilentStore || error instanceof NotKnown) throw error;
      leftOut?.(error instanceof Error ? error : new Error(String(error)));
    }
}

function databaseAt(files: Files, path: string, content: unknown): Low<unknown> {
  const read = async () => {
    const text = await files.read(path);
    // lowdb takes null and the like for a file that is not there.
    return text === undefined ? null : JSON.parse(String(text)) || {};
  };
  return new Low({ read, write: (data) => files.write(path, JSON.stringify(data)) }, content);
}

/** Never quotes the content, which may be secret. */
function faultsOf(error: unknown): string {
  if (error instanceof SyntaxError) return 'it does not parse';
  return error instanceof z.ZodError ? z.prettifyError(error) : reasonOf(error);
}

/** Needs the lease. */
export async function openRecords(files: Files, leftOut?: OnDamage) {
  return {
    clusters: await readAll(files, 'clusters', storedClusterSchema, leftOut),
    ocpRecords: await readAll(files, 'ocps', storedOcpSchema, leftOut),
  };
}

async function readAll<T extends { readonly id: string }>(
  files: Files,
  folder: string,
  schema: Schema<T>,
  leftOut?: OnDamage,
): Promise<Records<T>> {
  const known = new Map<string, T>();
  for await (const record of readAllStored(files, folder, schema, leftOut)) known.set(record.id, record);
  const changes = new PQueue({ concurrency: 1 });
  return {
    all: () => [...known.values()],
    change: (id, to) =>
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
