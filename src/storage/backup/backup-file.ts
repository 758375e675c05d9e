/**
 * The file that holds a snapshot. Its first line has a label and the SHA-256 of all that follows, which is compressed
 * with gzip. There, each stored file is one line of JSON: its path, and its bytes as Latin-1 text.
 */
import { createHash, randomUUID } from 'node:crypto';
import * as fs from 'node:fs/promises';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { createGunzip, createGzip } from 'node:zlib';
import * as z from 'zod';
import { formatSystemError } from '../../lib/errors.ts';
import { isSystemError, SetupError } from '../../ports/errors.ts';
import { isHiddenFile } from '../backends/backend.ts';
import { syncDirectory } from '../backends/filesystem-directories.ts';
import { isSnapshotPath, type Snapshot } from './snapshot.ts';

const LABEL = 'moveout-backup-1';
const entrySchema = z.tuple([z.string().refine(isSnapshotPath), z.string()]);

/**
 * Writes a private file, flushes it and reads it back. Only then does the file get its name.
 *
 * @param remedy What the user can do if the file cannot be written, as a sentence.
 * @throws {SetupError} If the file exists or cannot be written.
 */
export async function writeBackupFile(file: string, snapshot: Snapshot, remedy: string): Promise<void> {
  const body = await buffer(Readable.from(formatEntries(snapshot)).pipe(createGzip()));
  const bytes = Buffer.concat([formatHeader(body), body]);

  const stagedFile = `${file}.${randomUUID()}.unfinished`;
  const createdFiles = [stagedFile];
  try {
    await fs.writeFile(stagedFile, bytes, { flag: 'wx', mode: 0o600, flush: true });
    if (!bytes.equals(await fs.readFile(stagedFile))) {
      throw new SetupError(`${file} was not stored correctly. ${remedy}`);
    }

    // A rename would replace another file, and not every file system has hard links. So the name is claimed first.
    await fs.writeFile(file, '', { flag: 'wx', mode: 0o600 });
    createdFiles.push(file);
    await fs.rename(stagedFile, file);
    await syncDirectory(dirname(file));
  } catch (error) {
    await Promise.allSettled(createdFiles.map((path) => fs.rm(path)));
    if (!isSystemError(error)) throw error;
    if (error.code === 'EEXIST') {
      throw new SetupError(`${file} already exists. Rename it, or choose another name.`);
    }
    throw new SetupError(`${file} cannot be written: ${formatSystemError(error)}. ${remedy}`);
  }
}

/** @throws {SetupError} If the file is unreadable, is no backup, or has changed since it was written. */
export async function readBackupFile(file: string): Promise<Snapshot> {
  const bytes = await fs.readFile(file).catch((error: unknown) => {
    throw new SetupError(
      `${file} cannot be read: ${formatSystemError(error)}. Name a file that \`moveout backup\` wrote, and that this user can read.`,
    );
  });
  if (bytes.toString('latin1', 0, LABEL.length) !== LABEL) {
    throw new SetupError(`${file} is not a backup. Name a file that \`moveout backup\` wrote.`);
  }

  const headerLength = bytes.indexOf('\n') + 1;
  const body = bytes.subarray(headerLength);
  const hasValidChecksum = formatHeader(body).equals(bytes.subarray(0, headerLength));
  // A parser's error is dropped, because it may quote the file.
  const snapshot = hasValidChecksum ? await parseEntries(body).catch(() => undefined) : undefined;
  if (snapshot === undefined) {
    throw new SetupError(`${file} is incomplete or damaged. Copy it again, or use another backup.`);
  }
  return snapshot;
}

function formatHeader(body: Buffer): Buffer {
  return Buffer.from(`${LABEL} ${createHash('sha256').update(body).digest('hex')}\n`);
}

function* formatEntries(snapshot: Snapshot): Generator<string> {
  for (const [path, content] of snapshot) yield `${JSON.stringify([path, content.toString('latin1')])}\n`;
}

async function parseEntries(body: Buffer): Promise<Snapshot> {
  const snapshot = new Map<string, Buffer>();
  for await (const line of createInterface({ input: createGunzip().end(body) })) {
    const [path, text] = entrySchema.parse(JSON.parse(line));
    // Version 0.9.0 took hidden files for records, and backed them up.
    if (!isHiddenFile(path)) snapshot.set(path, Buffer.from(text, 'latin1'));
  }
  return snapshot;
}
