import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';

const SRC = resolve('src');

/** Whether a request is meant for this machine: all our servers ask it. */
const GUARD = 'loopback-guard.ts';

/** What the others may know of a run. */
const PORTS = ['run/ports', 'run/ocp-port.ts', 'run/errors.ts'];

/** What each room may import of ours, and of packages where that is bounded. */
const ROOMS: readonly { room: string; ours: readonly string[]; packages?: readonly string[] }[] = [
  { room: 'request', ours: ['request'], packages: ['zod', 'luxon', 'leven'] },
  {
    room: 'run',
    ours: ['request', 'run'],
    packages: ['node:crypto', 'node:util', 'node-cron', 'p-queue', 'p-timeout', 'zod'],
  },
  { room: 'store', ours: ['request', ...PORTS, 'store'] },
  { room: 'ocp', ours: ['request', ...PORTS, 'run/cache.ts', 'ocp', 'monitoring/log.ts'] },
  { room: 'slack', ours: ['request', 'run', 'slack', 'monitoring/log.ts'] },
  { room: 'monitoring', ours: ['request', ...PORTS, 'run/cache.ts', 'monitoring', GUARD] },
  { room: 'practice', ours: ['practice', 'simulators/ocp', 'ocp', 'request', ...PORTS, 'monitoring/log.ts'] },
  { room: 'simulators/slack', ours: ['simulators/slack', GUARD] },
  {
    room: 'simulators/ocp',
    ours: ['simulators/ocp', 'ocp', 'request', ...PORTS, 'monitoring', 'settings', GUARD],
  },
];

function sourceFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => join(folder, name));
}

function importsOf(file: string): string[] {
  const text = readFileSync(file, 'utf8');
  return [
    ...text.matchAll(/^\s*(?:import|export)\b[^'"]*?from\s+['"]([^'"]+)['"]|import\(['"]([^'"]+)['"]\)/gm),
  ].map((match) => match[1] ?? match[2] ?? '');
}

/** Imports of a file that its layer forbids, as `file -> import`. */
function forbidden(file: string, ours: readonly string[], packages: readonly string[] | undefined): string[] {
  return importsOf(file)
    .filter((specifier) => {
      if (!specifier.startsWith('.')) return packages !== undefined && !packages.includes(specifier);
      const target = relative(SRC, resolve(file, '..', specifier));
      return !ours.some((allowed) => target === allowed || target.startsWith(`${allowed}/`));
    })
    .map((specifier) => `${relative(SRC, file)} -> ${specifier}`);
}

describe('rooms', () => {
  it.each(ROOMS)('$room imports only what it may', ({ room, ours, packages }) => {
    const files = sourceFiles(join(SRC, room));
    expect(files.length).toBeGreaterThan(0);
    expect(files.flatMap((file) => forbidden(file, ours, packages))).toEqual([]);
  });

  it('sees an import that is not allowed', () => {
    const file = join(SRC, 'run', 'advance.ts');
    expect(forbidden(file, ['run'], undefined)).toContain('run/advance.ts -> ../request/next-step.ts');
  });

  it('reads the environment in settings/ and nowhere else', () => {
    const readers = sourceFiles(SRC).filter((file) => readFileSync(file, 'utf8').includes('process.env'));
    const elsewhere = readers
      .map((file) => relative(SRC, file))
      .filter((file) => !file.startsWith('settings/'));
    expect(readers).not.toEqual([]);
    expect(elsewhere).toEqual([]);
  });
});
