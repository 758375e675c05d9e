/**
 * Versions the stored data. Each release reads what earlier releases wrote, and refuses newer data.
 *
 * The `version` file names the newest format that the data may contain. Each record names its own
 * format inside the signed text, so old and new records can be mixed.
 */
import * as z from 'zod';
import { SetupError } from '../ports/errors.ts';
import { type StorageBackend, VERSION_FILE } from '../ports/storage.ts';

/** The format of new records. Raise it when earlier releases can no longer read them. */
export const FORMAT_VERSION = 2;

const READABLE_VERSIONS = ['1', '2'];

async function readDataVersion(backend: StorageBackend): Promise<string | undefined> {
  const version = (await backend.read(VERSION_FILE))?.toString();
  if (version === undefined || READABLE_VERSIONS.includes(version)) return version;
  throw new SetupError(
    `The data in ${backend.location} was written by a newer version of Moveout. ` +
      'Run that version, or restore a backup from before the upgrade to MOVEOUT_DATA_DIR or MOVEOUT_DATABASE_URL.',
  );
}

/**
 * Whether Moveout has stored data here. Never writes.
 *
 * @throws {SetupError} If a newer release wrote the data.
 */
export async function hasData(backend: StorageBackend): Promise<boolean> {
  return (await readDataVersion(backend)) !== undefined;
}

/**
 * Raises the `version` file so that older releases refuse the data. The leader calls this before its first write.
 *
 * @throws {SetupError} If a newer release wrote the data.
 */
export async function upgradeDataVersion(backend: StorageBackend): Promise<void> {
  const current = String(FORMAT_VERSION);
  if ((await readDataVersion(backend)) !== current) await backend.write(VERSION_FILE, current);
}

/** A record without a `format` field is in format 1. */
const formatHeader = z.looseObject({ format: z.literal(FORMAT_VERSION).optional() });

/** Extends a record's schema to accept format 1 as well. The parsed record has no `format` field. */
export function withUpcast<T>(schema: z.ZodType<T>, upcastV1: (record: unknown) => unknown): z.ZodType<T> {
  return formatHeader
    .transform(({ format, ...record }) => (format === undefined ? upcastV1(record) : record))
    .pipe(schema);
}
