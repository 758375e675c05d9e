/**
 * Pastes the documentation's blocks into a scratch server, as intended and after ordinary mistakes. This shows nothing
 * about permissions or systemd. The current data and the backup come from two releases, so their requests differ.
 */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { RELEASE_DATA } from '../support/storage/release-data.ts';
import { snapshotDirectory } from '../support/system/directory-snapshot.ts';
import { skipWithout } from '../support/system/system-features.ts';
import { listFencedBlocks } from './markdown.ts';
import { createScratchServer, type ScratchServer } from './scratch-server.ts';

const CURRENT_DATA = join(RELEASE_DATA.directory, '0.8.2');
const BACKUP_DATA = join(RELEASE_DATA.directory, '0.7.0');
const REFUSED = { hasSucceeded: false, serviceCalls: [] };

let server: ScratchServer;

beforeEach(async (context) => {
  skipWithout(context, 'GNU coreutils');
  server = await createScratchServer();
  copyToServer(CURRENT_DATA, 'var/lib/private/moveout');
});

/** Reads the only block of a page under docs/ that contains this text. */
function readBlock(page: string, text: string): string {
  const blocks = listFencedBlocks(readFileSync(join('docs', page), 'utf8')).filter((block) =>
    block.includes(text),
  );
  expect(blocks).toHaveLength(1);
  return blocks.join('');
}

function copyToServer(source: string, path: string): void {
  cpSync(source, server.locate(path), { recursive: true });
}

async function readFiles(directory: string) {
  return (await snapshotDirectory(directory)).map(({ name, bytes }) => ({ name, text: bytes?.toString() }));
}

async function expectCopy(path: string, source: string): Promise<void> {
  expect(await readFiles(server.locate(path))).toEqual(await readFiles(source));
}

/** Makes every copy of this directory's contents fail, as a full disk would. */
function breakCopiesFrom(directory: string): void {
  server.installCommand('cp', `case "$*" in *"${directory}/. "*) exit 1 ;; esac; command -p cp "$@"`);
}

describe('the documented backup', () => {
  const backUp = () => server.paste(readBlock('operations.md', '/var/lib/moveout/. moveout-backup'));

  it('copies the data', async () => {
    expect(backUp().hasSucceeded).toBe(true);
    await expectCopy('home/moveout-backup', CURRENT_DATA);
  });

  it('refuses to overwrite an earlier backup', async () => {
    copyToServer(BACKUP_DATA, 'home/moveout-backup');

    expect(backUp()).toEqual(REFUSED);
    await expectCopy('home/moveout-backup', BACKUP_DATA);
  });
});

describe('the documented restore', () => {
  const restore = () => server.paste(readBlock('operations.md', 'moveout-backup/. /var/lib/moveout/'));

  it('replaces the data only once, and keeps what it replaces', async () => {
    copyToServer(BACKUP_DATA, 'home/moveout-backup');

    expect(restore()).toEqual({ hasSucceeded: true, serviceCalls: ['stop moveout', 'start moveout'] });
    expect(restore()).toEqual(REFUSED);
    await expectCopy('var/lib/private/moveout', BACKUP_DATA);
    await expectCopy('home/moveout-before-restore', CURRENT_DATA);
  });

  it('works on a new server, which has no data directory', async () => {
    copyToServer(BACKUP_DATA, 'home/moveout-backup');
    rmSync(server.locate('var/lib'), { recursive: true });
    mkdirSync(server.locate('var/lib'));

    expect(restore().hasSucceeded).toBe(true);
    await expectCopy('var/lib/moveout', BACKUP_DATA);
  });

  it.each(['missing', 'empty'] as const)(
    'leaves the service and its data alone if the backup is %s',
    async (backup) => {
      if (backup === 'empty') mkdirSync(server.locate('home/moveout-backup'));

      expect(restore()).toEqual(REFUSED);
      await expectCopy('var/lib/moveout', CURRENT_DATA);
    },
  );

  it('keeps the current data if it cannot be saved', async () => {
    copyToServer(BACKUP_DATA, 'home/moveout-backup');
    breakCopiesFrom('var/lib/moveout');

    expect(restore()).toEqual({ hasSucceeded: false, serviceCalls: ['stop moveout'] });
    await expectCopy('var/lib/moveout', CURRENT_DATA);
  });

  it('does not start the service if the backup cannot be copied', async () => {
    copyToServer(BACKUP_DATA, 'home/moveout-backup');
    breakCopiesFrom('moveout-backup');

    expect(restore()).toEqual({ hasSucceeded: false, serviceCalls: ['stop moveout'] });
    await expectCopy('home/moveout-before-restore', CURRENT_DATA);
  });
});

describe('the documented upgrade', () => {
  const upgrade = (directory?: string) =>
    server.paste(readBlock('operations.md', '/var/lib/moveout/. moveout-before-upgrade'), directory);
  const emptyStorage = () => server.paste(readBlock('operations.md', 'sudo diff'));
  const listInstalledVersions = () =>
    readdirSync(server.locate('opt/moveout/dist')).filter((name) => ['old', 'new'].includes(name));

  // An empty file tells the two copies of the program apart.
  beforeEach(() => {
    copyToServer('dist', 'home/dist');
    writeFileSync(server.locate('home/dist/new'), '');
    writeFileSync(server.locate('opt/moveout/dist/old'), '');
  });

  it('backs up the data, replaces the program, and can then empty the storage', async () => {
    expect(upgrade()).toEqual({ hasSucceeded: true, serviceCalls: ['stop moveout'] });
    expect(listInstalledVersions()).toEqual(['new']);

    expect(emptyStorage().hasSucceeded).toBe(true);
    expect(readdirSync(server.locate('var/lib/moveout'))).toEqual([]);
    await expectCopy('home/moveout-before-upgrade', CURRENT_DATA);
  });

  it.each(['missing', 'empty'] as const)('leaves the service and its program alone if dist is %s', (dist) => {
    rmSync(server.locate('home/dist'), { recursive: true });
    if (dist === 'empty') mkdirSync(server.locate('home/dist'));

    expect(upgrade()).toEqual(REFUSED);
    expect(listInstalledVersions()).toEqual(['old']);
  });

  it('keeps the program if dist is the installed program itself', () => {
    upgrade('opt/moveout');

    expect(listInstalledVersions()).toEqual(['old']);
  });

  it('keeps the program, and refuses to empty the storage, if the backup fails', async () => {
    breakCopiesFrom('var/lib/moveout');

    expect(upgrade()).toEqual({ hasSucceeded: false, serviceCalls: ['stop moveout'] });
    expect(listInstalledVersions()).toEqual(['old']);

    expect(emptyStorage()).toEqual(REFUSED);
    await expectCopy('var/lib/moveout', CURRENT_DATA);
  });

  it('refuses to overwrite the backup of an earlier upgrade', async () => {
    copyToServer(BACKUP_DATA, 'home/moveout-before-upgrade');

    expect(upgrade()).toEqual(REFUSED);
    await expectCopy('home/moveout-before-upgrade', BACKUP_DATA);
  });
});

describe('the documented key', () => {
  const generateKey = () => server.paste(readBlock('SECURITY.md', 'openssl rand'));
  const moveKeyAside = () => server.paste(readBlock('SECURITY.md', 'moveout.key.old'));

  it('is private, and is never overwritten', () => {
    expect(generateKey().hasSucceeded).toBe(true);
    const key = server.read('etc/moveout.key');
    expect(key).toMatch(/^[\da-f]{64}\n$/);
    expect(statSync(server.locate('etc/moveout.key')).mode & 0o777).toBe(0o600);

    expect(generateKey()).toEqual(REFUSED);
    expect(server.read('etc/moveout.key')).toBe(key);
  });

  // A file that appears although sudo fails was written by the user's own shell, which may not write to /etc.
  it.each(['sudo', 'openssl'])('is not created if %s fails', (command) => {
    server.installCommand(command, 'exit 1');

    expect(generateKey()).toEqual(REFUSED);
    expect(existsSync(server.locate('etc/moveout.key'))).toBe(false);
  });

  it('can be replaced twice without losing an old one', () => {
    for (const step of [generateKey, moveKeyAside, generateKey, moveKeyAside, generateKey]) {
      expect(step().hasSucceeded).toBe(true);
    }

    expect(readdirSync(server.locate('etc')).filter((name) => name.startsWith('moveout.key'))).toHaveLength(
      3,
    );
  });
});

it.each([
  '/srv/moveout',
  '"/etc/moveout.key"',
  '/opt/moveout/..',
  '/opt/moveout /',
  '~',
  '$HOME',
  '$unset/usr',
])('refuses to run a block that names %s, which is outside the scratch folder', (path) => {
  expect(() => server.paste(`touch started && ls ${path}`)).toThrow('outside the scratch folder');
  expect(existsSync(server.locate('home/started'))).toBe(false);
});
