import { createHash } from 'node:crypto';
import fs from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { SetupError } from '../../../../src/ports/errors.ts';
import { readBackupFile, writeBackupFile } from '../../../../src/storage/backup/backup-file.ts';
import { replaceBuiltin } from '../../../support/system/builtin-mock.ts';
import { skipWithout } from '../../../support/system/system-features.ts';
import { createTempDir } from '../../../support/system/temp-directory.ts';

const SNAPSHOT = new Map([['version', Buffer.from('6')]]);

let file: string;
beforeEach(async () => {
  file = join(await createTempDir(), 'moveout.backup');
});

const write = (snapshot = SNAPSHOT) => writeBackupFile(file, snapshot, 'Remedy.');
const listFolder = () => fs.readdir(dirname(file));

describe('a backup file', () => {
  it('keeps any bytes, also of a large file and an empty one', async () => {
    const allBytes = Buffer.from(Array.from({ length: 256 * 200 }, (_, index) => index % 256));
    const snapshot = new Map([
      ['sealed/MO-AAAAAA', allBytes],
      ['active/MO-AAAAAA.json', Buffer.from('')],
    ]);

    await write(snapshot);

    expect(await readBackupFile(file)).toEqual(snapshot);
    expect(await listFolder()).toEqual(['moveout.backup']);
  });

  it("is read without a Mac's hidden file, which version 0.9.0 included", async () => {
    await write(new Map([...SNAPSHOT, ['active/._MO-AAAAAA.json', Buffer.from('attributes')]]));

    expect(await readBackupFile(file)).toEqual(SNAPSHOT);
  });

  it('is private', async (context) => {
    skipWithout(context, 'file modes');
    await write();

    expect((await fs.stat(file)).mode & 0o777).toBe(0o600);
  });

  it('never replaces another file', async () => {
    await fs.writeFile(file, 'earlier');

    await expect(write()).rejects.toThrow('already exists');

    expect(await fs.readFile(file, 'utf8')).toBe('earlier');
    expect(await listFolder()).toEqual(['moveout.backup']);
  });

  it.each(['reports', 'hides'] as const)(
    'is not left behind if the disk %s an incomplete write',
    async (behavior) => {
      const { writeFile } = fs;
      replaceBuiltin(fs, 'writeFile', async (path: string, bytes: Buffer) => {
        await writeFile(path, bytes.slice(0, -1));
        if (behavior === 'reports') throw Object.assign(new Error(), { code: 'ENOSPC', errno: -28 });
      });

      await expect(write()).rejects.toThrow('Remedy.');

      expect(await listFolder()).toEqual([]);
    },
  );

  it('is refused if it is cut off anywhere, or any byte is altered or added', async () => {
    await write();
    const bytes = await fs.readFile(file);
    const variants = [...bytes.keys()].flatMap((offset) => [
      bytes.subarray(0, offset),
      bytes.map((byte, index) => (index === offset ? byte ^ 1 : byte)),
    ]);

    for (const variant of [...variants, Buffer.concat([bytes, Buffer.alloc(1)])]) {
      await fs.writeFile(file, variant);
      await expect(readBackupFile(file)).rejects.toThrow(SetupError);
    }
  });

  it('is refused if its checksum is right, but it cannot be decompressed', async () => {
    await fs.writeFile(file, `moveout-backup-1 ${createHash('sha256').update('text').digest('hex')}\ntext`);

    await expect(readBackupFile(file)).rejects.toThrow('damaged');
  });

  it.each([
    '../version',
    '/active/MO-AAAAAA.json',
    'active/../../MO-AAAAAA.json',
    'archive/..\\..\\MO-AAAAAA.json',
    'sealed/MO-AAAAAA/../../../key',
    'alive.json',
    'lease-1',
    'ocp.json',
  ])('is refused if it has the path %s, although its checksum is right', async (path) => {
    await write(new Map([...SNAPSHOT, [path, Buffer.from('')]]));

    await expect(readBackupFile(file)).rejects.toThrow('damaged');
  });
});
