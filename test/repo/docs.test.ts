/** What README and docs/ name exists. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { SETTING_NAMES } from '../../src/config/config.ts';
import { OCP_SETTING_SUFFIXES } from '../../src/config/ocp-config.ts';
import { SUBCOMMANDS } from '../../src/slack/commands/router.ts';

const pages = ['README.md', ...readdirSync('docs').map((name) => join('docs', name))]
  .filter((path) => path.endsWith('.md'))
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));
const text = pages.map((page) => page.text).join('\n');
const { scripts } = z
  .object({ scripts: z.record(z.string(), z.string()) })
  .parse(JSON.parse(readFileSync('package.json', 'utf8')));

/** Every first group that the pattern finds, once, sorted. */
function found(pattern: RegExp, where = text): string[] {
  return [...new Set([...where.matchAll(pattern)].map(([, name = '']) => name))].sort();
}

function anchor(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');
}

describe('README and docs', () => {
  it.each(pages)('$path links to what is there', ({ path, text: page }) => {
    for (const link of found(/(?:\]\(|src=")((?!https?:)[^)"]+)/g, page)) {
      const [file = '', heading] = link.split('#');
      const target = file === '' ? path : join(dirname(path), file);
      expect(existsSync(target), link).toBe(true);
      if (heading === undefined) continue;
      expect(found(/^#+ (.+)$/gm, readFileSync(target, 'utf8')).map(anchor)).toContain(heading);
    }
  });

  it('name scripts that exist', () => {
    const named = found(/npm run (?:--silent )?([\w:-]+)/g);
    expect(named.filter((name) => !(name in scripts))).toEqual([]);
  });

  it('tell of every setting, and of no other', () => {
    const page = readFileSync('docs/settings.md', 'utf8');
    const all = [...SETTING_NAMES, ...OCP_SETTING_SUFFIXES.map((name) => `OCP_<NAME>_${name}`)];
    expect(found(/^\| `([^`]+)`/gm, page)).toEqual(all.sort());
    expect(found(/\b((?:MOVEOUT|SLACK)_[A-Z_]+)\b/g).filter((name) => !SETTING_NAMES.includes(name))).toEqual(
      [],
    );
    expect(found(/\bOCP_HZ_([A-Z_]+)/g).filter((name) => !OCP_SETTING_SUFFIXES.includes(name))).toEqual([]);
  });

  it('tell of every command', () => {
    const told = found(/^\| `\/moveout (\w+)`/gm);
    expect(SUBCOMMANDS.map(({ name: word }) => word).filter((word) => !told.includes(word))).toEqual([]);
  });
});
