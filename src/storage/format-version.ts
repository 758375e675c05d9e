/**
 * Versions the stored data. Moveout reads one format, and refuses data in any other.
 *
 * The `version` file names the format of the data. Each record repeats it inside the signed text, so that a
 * file restored from another version's backup is reported as damaged instead of being misread.
 */
import * as z from 'zod';
import { findRootCause } from '../lib/errors.ts';
import { getErrorCode, SetupError, StorageError } from '../ports/errors.ts';
import { type StorageBackend, VERSION_FILE } from '../ports/storage.ts';

/** The format of the data. Raise it when the previous release could not read new records, or would misread them. */
export const FORMAT_VERSION = 4;

const EARLIER_VERSIONS = ['1', '2', '3'];

/**
 * Whether Moveout has stored data here. Never writes, and needs no lease.
 *
 * @throws {SetupError} If the data is in another format.
 */
export async function hasData(backend: StorageBackend): Promise<boolean> {
  const version = (await backend.read(VERSION_FILE).catch(ignoreMissingTable))?.toString().trim();
  if (version === undefined) return false;
  if (version === String(FORMAT_VERSION)) return true;
  if (EARLIER_VERSIONS.includes(version))
    throw new SetupError(
      `The data in ${backend.location} was written by an earlier version of Moveout, and this version cannot read it. ` +
        'Finish any open requests with the previous version, and then start this one with empty storage: ' +
        'set MOVEOUT_DATA_DIR to a new directory, or MOVEOUT_DATABASE_URL to a new database.',
    );
  throw new SetupError(
    `The data in ${backend.location} was written by a newer version of Moveout. ` +
      'Run that version, or restore a backup from before the upgrade to MOVEOUT_DATA_DIR or MOVEOUT_DATABASE_URL.',
  );
}

/** A database has no tables until Moveout first asks for the lease. */
function ignoreMissingTable(error: unknown): undefined {
  if (error instanceof StorageError && getErrorCode(findRootCause(error)) === 'ER_NO_SUCH_TABLE') return;
  throw error;
}

/**
 * Accepts empty storage and data in the current format. Never writes, and needs no lease.
 *
 * @throws {SetupError} If the data is in another format.
 */
export async function assertReadableFormat(backend: StorageBackend): Promise<void> {
  await hasData(backend);
}

/**
 * Writes the `version` file if the storage is empty. The leader calls this before its first write.
 *
 * @throws {SetupError} If the data is in another format.
 */
export async function ensureVersionFile(backend: StorageBackend): Promise<void> {
  if (!(await hasData(backend))) await backend.write(VERSION_FILE, String(FORMAT_VERSION));
}

const formatHeader = z.looseObject({
  format: z.literal(FORMAT_VERSION, 'another version of Moveout wrote it'),
});

/** Extends a record's schema to require the current format. The parsed record has no `format` field. */
export function withFormatCheck<T>(schema: z.ZodType<T>): z.ZodType<T> {
  return formatHeader.transform(({ format: _, ...record }): unknown => record).pipe(schema);
}
