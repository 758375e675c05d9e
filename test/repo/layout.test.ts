/** Enforces the layout of `test` that docs/CONTRIBUTING.md describes. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { toPosixPath } from '../support/system/posix-path.ts';
import { listImports, listSourceFiles } from './source-files.ts';

const files = listSourceFiles('test').map(toPosixPath);

describe('the folders of test', () => {
  /** These run or inspect the tests of other folders. */
  const FREE_FOLDERS = ['tools', 'repo'];

  /** Returns the folder of `test` that has this file, such as `unit`, or `..` for a file outside `test`. */
  const getFolder = (file: string) => toPosixPath(relative('test', file)).split('/')[0] ?? '';

  function listForeignImports(file: string): string[] {
    const allowed = [getFolder(file), 'support', '..'];
    return listImports(file)
      .filter((specifier) => specifier.startsWith('.'))
      .filter((specifier) => !allowed.includes(getFolder(resolve(file, '..', specifier))))
      .map((specifier) => `${file} imports ${specifier}`);
  }

  it('share code only through support', () => {
    const restricted = files.filter((file) => !FREE_FOLDERS.includes(getFolder(file)));

    expect(restricted.flatMap(listForeignImports)).toEqual([]);
  });

  it('keep code out of fixtures', () => {
    const names = readdirSync(join('test', 'fixtures'), { recursive: true, encoding: 'utf8' });

    expect(names.filter((name) => /\.(m?[jt]s|sh)$/.test(name))).toEqual([]);
  });

  it('keep tests out of support', () => {
    expect(files.filter((file) => getFolder(file) === 'support' && file.endsWith('.test.ts'))).toEqual([]);
  });
});

describe('the names of helpers', () => {
  const DECLARATION = /^(export )?(?:async )?(?:function\*?|const) (\w+)/gm;
  const helpers = files.flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(DECLARATION)].map(([, exported, name]) => ({
      name,
      file,
      isExported: exported !== undefined,
    })),
  );

  it('gives the name of an exported helper to no other, so that a search finds one meaning', () => {
    const exported = helpers.filter(({ isExported }) => isExported);
    const clashes = exported.flatMap((helper) =>
      helpers
        .filter((other) => other !== helper && other.name === helper.name)
        .map((other) => `${helper.name} is in ${helper.file} and ${other.file}`),
    );

    // A well-known helper shows that the search works.
    expect(exported.map(({ name }) => name)).toContain('buildRequest');
    expect(clashes).toEqual([]);
  });
});
