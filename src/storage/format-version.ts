/**
 * Versions the stored data. Moveout writes one format, converts the previous one, and refuses any other.
 *
 * The `version` file names the format of the data. Each record repeats it inside the signed text, so that a
 * file restored from another version's backup is never misread.
 */
import * as z from 'zod';
import { findRootCause } from '../lib/errors.ts';
import { getErrorCode, SetupError, StorageError } from '../ports/errors.ts';
import { type StorageBackend, VERSION_FILE } from '../ports/storage.ts';

/** The format of the data. Raise it when the previous release could not read new records, or would misread them. */
export const FORMAT_VERSION = 5;
const PREVIOUS_FORMAT = 4;

/** The `version` file says this while records are being converted. The previous release refuses it. */
const PARTLY_CONVERTED = `${PREVIOUS_FORMAT} to ${FORMAT_VERSION}`;
const READABLE_VERSIONS = [String(PREVIOUS_FORMAT), PARTLY_CONVERTED, String(FORMAT_VERSION)];
const EARLIER_VERSIONS = ['1', '2', '3'];

/**
 * Whether Moveout has stored data here. Never writes, and needs no lease.
 *
 * @throws {SetupError} If the data is in a format that this version cannot read.
 */
export async function hasData(backend: StorageBackend): Promise<boolean> {
  return (await loadVersion(backend)) !== undefined;
}

/**
 * Reads the `version` file; `undefined` if the storage is empty.
 *
 * @throws {SetupError} If the data is in a format that this version cannot read.
 */
async function loadVersion(backend: StorageBackend): Promise<string | undefined> {
  const version = (await backend.read(VERSION_FILE).catch(ignoreMissingTable))?.toString().trim();
  if (version === undefined || READABLE_VERSIONS.includes(version)) return version;

  if (EARLIER_VERSIONS.includes(version)) {
    throw new SetupError(
      `The data in ${backend.location} was written by an earlier version of Moveout, and this version cannot read it. ` +
        'Finish any open requests with the previous version, and then start this one with empty storage: ' +
        'set MOVEOUT_DATA_DIR to a new directory, or MOVEOUT_DATABASE_URL to a new database.',
    );
  }

  // Every version of Moveout begins the file with a number.
  if (!/^\d/.test(version)) {
    throw new SetupError(
      `The file "${VERSION_FILE}" in ${backend.location} is empty or damaged. Restore it from a backup, ` +
        `or write the data's format into it: ${FORMAT_VERSION} if this version of Moveout last used the data, ` +
        `or ${PREVIOUS_FORMAT} if 4.0.0 did.`,
    );
  }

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
 * Accepts empty storage and data in the current or the previous format. Never writes, and needs no lease.
 *
 * @throws {SetupError} If the data is in a format that this version cannot read.
 */
export async function assertReadableFormat(backend: StorageBackend): Promise<void> {
  await hasData(backend);
}

/**
 * Brings the storage to the current format, or resumes a conversion that was interrupted. The leader calls this
 * before its first write.
 *
 * @param rewriteRecords Writes every intact record in the current format. It must be safe to repeat.
 * @throws {SetupError} If this version cannot read the data, or lacks the key to convert it.
 */
export async function ensureCurrentFormat(
  backend: StorageBackend,
  rewriteRecords: () => Promise<void>,
): Promise<void> {
  const version = await loadVersion(backend);
  if (version === String(FORMAT_VERSION)) return;

  // Empty storage has nothing to convert.
  if (version !== undefined) {
    await assertConvertible(backend);

    // This comes first, because the previous release would otherwise start, and skip the converted requests.
    await backend.write(VERSION_FILE, PARTLY_CONVERTED);
    await rewriteRecords();
  }

  await backend.write(VERSION_FILE, String(FORMAT_VERSION));
}

/** Refuses a conversion that would remove the signatures, after which no one could tell a forged record. */
async function assertConvertible(backend: StorageBackend): Promise<void> {
  if (await backend.isKeyMissing?.()) {
    throw new SetupError(
      `The data in ${backend.location} is signed, and Moveout cannot convert it for this version without the key. ` +
        'Set MOVEOUT_KEY_FILE as it was before the upgrade. ' +
        'If that key is lost, set a new one, and run `moveout verify --sign`.',
    );
  }
}

const formatHeader = z.looseObject({
  format: z.literal([PREVIOUS_FORMAT, FORMAT_VERSION], 'another version of Moveout wrote it'),
});

/**
 * Extends a record's schema to require a readable format. The parsed record has no `format` field.
 *
 * @param convert Converts a record of the previous format in memory.
 */
export function withFormatCheck<T>(
  schema: z.ZodType<T>,
  convert: (record: unknown) => unknown,
): z.ZodType<T> {
  return formatHeader
    .transform(({ format, ...record }): unknown => (format === FORMAT_VERSION ? record : convert(record)))
    .pipe(schema);
}
