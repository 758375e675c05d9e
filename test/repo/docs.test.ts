/** Checks that the links, scripts, settings and commands in the README and docs/ match the code. */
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

/** Returns the distinct values of the pattern's first capture group, sorted. */
function findMatches(pattern: RegExp, content = text): string[] {
  return [...new Set([...content.matchAll(pattern)].map(([, name = '']) => name))].sort();
}

function toAnchor(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');
}

describe('README and docs', () => {
  it.each(pages)('$path has no broken links', ({ path, text: page }) => {
    for (const link of findMatches(/(?:\]\(|src=")((?!https?:)[^)"]+)/g, page)) {
      const [file = '', heading] = link.split('#');
      const target = file === '' ? path : join(dirname(path), file);
      expect(existsSync(target), link).toBe(true);
      if (heading === undefined) continue;
      expect(findMatches(/^#+ (.+)$/gm, readFileSync(target, 'utf8')).map(toAnchor)).toContain(heading);
    }
  });

  it('mention only npm scripts that exist', () => {
    const named = findMatches(/npm run (?:--silent )?([\w:-]+)/g);
    expect(named.filter((name) => !(name in scripts))).toEqual([]);
  });

  it('never run the unpublished package with npx, which would download another one', () => {
    expect(text).not.toMatch(/\b(npx|npm exec)( -\S+)* moveout/);
  });

  it('document every setting and no unknown ones', () => {
    const page = readFileSync('docs/configuration.md', 'utf8');
    const all = [...SETTING_NAMES, ...OCP_SETTING_SUFFIXES.map((name) => `OCP_<NAME>_${name}`)];
    expect(findMatches(/^\| `([^`]+)`/gm, page)).toEqual(all.sort());
    expect(
      findMatches(/\b((?:MOVEOUT|SLACK)_[A-Z_]+)\b/g).filter((name) => !SETTING_NAMES.includes(name)),
    ).toEqual([]);
    expect(findMatches(/\bOCP_HZ_([A-Z_]+)/g).filter((name) => !OCP_SETTING_SUFFIXES.includes(name))).toEqual(
      [],
    );
  });

  it('document every subcommand', () => {
    const documented = findMatches(/^\| `\/moveout (\w+)`/gm);
    expect(SUBCOMMANDS.map(({ name }) => name).filter((name) => !documented.includes(name))).toEqual([]);
  });
});
