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
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { installData, OFFLINE_INSTALLATION } from '../support/storage/offline-installation.ts';
import { RELEASE_DATA } from '../support/storage/release-data.ts';
import { skipWithout } from '../support/system/system-features.ts';
import { listFencedBlocks } from './markdown.ts';
import { createScratchServer, type ScratchServer } from './scratch-server.ts';

const CURRENT_DATA = join(RELEASE_DATA.directory, '0.8.2');
const BACKUP_DATA = join(RELEASE_DATA.directory, '0.7.0');
const REFUSED = { hasSucceeded: false, serviceCalls: [] };
const RESTARTED = { hasSucceeded: true, serviceCalls: ['stop moveout', 'start moveout'] };

let server: ScratchServer;

beforeEach(async (context) => {
  skipWithout(context, 'GNU coreutils');
  server = await createScratchServer();
  installData(CURRENT_DATA, server.locate('var/lib/private/moveout'));

  const settings = { ...OFFLINE_INSTALLATION, MOVEOUT_DATA_DIR: server.locate('var/lib/moveout') };
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(server.locate('etc/moveout.env'), lines.join(''));
});

/** Reads the only block of a page under docs/ that contains this text. */
function readBlock(page: string, text: string): string {
  const blocks = listFencedBlocks(readFileSync(join('docs', page), 'utf8')).filter((block) =>
    block.includes(text),
  );
  expect(blocks).toHaveLength(1);
  return blocks.join('');
}

function expectRequestsOf(source: string): void {
  expect(readdirSync(server.locate('var/lib/moveout/active'))).toEqual(readdirSync(join(source, 'active')));
}

describe('the documented restore', () => {
  const backUp = () => server.paste(readBlock('operations.md', 'backup moveout.backup'));
  const restore = () => server.paste(readBlock('operations.md', 'restore moveout.backup'));

  it('restores the documented backup on a new server, which has no data directory', () => {
    backUp();
    rmSync(server.locate('var/lib'), { recursive: true });

    expect(restore()).toEqual(RESTARTED);
    expectRequestsOf(CURRENT_DATA);
  });

  it('restores an old backup directory that was converted as the changelog says', () => {
    installData(BACKUP_DATA, server.locate('home/moveout-backup'));
    server.paste(readBlock('CHANGELOG.md', 'backup moveout.backup'));

    expect(restore()).toEqual(RESTARTED);
    expectRequestsOf(BACKUP_DATA);
  });

  it.each(['missing', 'cut off'] as const)(
    'leaves the service and its data alone if the backup is %s',
    (backup) => {
      if (backup === 'cut off') {
        backUp();
        truncateSync(server.locate('home/moveout.backup'), 500);
      }

      expect(restore()).toEqual(REFUSED);
      expectRequestsOf(CURRENT_DATA);
    },
  );
});

describe('the documented installation', () => {
  it.each([
    { situation: 'finds', sudo: 'exec env "$@"', isInstalled: true },
    { situation: 'does not find', sudo: '[ "$1" != node ] && exec env "$@"', isInstalled: false },
  ])('installs the settings ($isInstalled) if sudo $situation Node.js', ({ sudo, isInstalled }) => {
    renameSync(server.locate('etc/moveout.env'), server.locate('home/.env'));
    renameSync(server.locate('opt/moveout/dist'), server.locate('home/dist'));
    writeFileSync(server.locate('home/moveout.service'), '');
    server.installCommand('sudo', sudo);

    // The rest of the block leaves the scratch folder.
    server.paste(readBlock('installation.md', 'sudo install').replace(/ &&\s+printf.*/s, ''));

    expect(existsSync(server.locate('etc/moveout.env'))).toBe(isInstalled);
  });
});

describe('the documented upgrade', () => {
  const upgrade = (directory?: string) => server.paste(readBlock('operations.md', 'dist.new'), directory);
  const listInstalledVersions = () =>
    readdirSync(server.locate('opt/moveout/dist')).filter((name) => ['old', 'new'].includes(name));

  // An empty file tells the two copies of the program apart.
  beforeEach(() => {
    cpSync('dist', server.locate('home/dist'), { recursive: true });
    writeFileSync(server.locate('home/dist/new'), '');
    writeFileSync(server.locate('opt/moveout/dist/old'), '');
  });

  it('replaces the program', () => {
    expect(upgrade()).toEqual(RESTARTED);
    expect(listInstalledVersions()).toEqual(['new']);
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
