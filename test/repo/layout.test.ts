/** Enforces the layout of `test` that docs/CONTRIBUTING.md describes. */
import { readdirSync } from 'node:fs';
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
