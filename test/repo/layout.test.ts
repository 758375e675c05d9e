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
  const FUNCTION = /^(?:export )?(?:(?:async )?function\*? (\w+)|const (\w+) =\s+(?:async )?[(<])/gm;
  const CONSTANT = /^(?:export )?const (\w+)/gm;
  const EXPORTED_CONSTANT = /^export const (\w+)/gm;

  /** Lists the files that declare each name at their top level. */
  function listDeclarations(pattern: RegExp): Map<string, string[]> {
    const filesByName = new Map<string, string[]>();
    for (const file of files) {
      for (const match of readFileSync(file, 'utf8').matchAll(pattern)) {
        const name = match[1] ?? match[2] ?? '';
        filesByName.set(name, [...(filesByName.get(name) ?? []), file]);
      }
    }
    return filesByName;
  }

  it('gives no two functions the same name, so that a search finds one meaning', () => {
    const functions = listDeclarations(FUNCTION);

    expect([...functions.keys()]).toEqual(expect.arrayContaining(['buildRequest', 'atMinute']));
    expect([...functions].filter(([, declaringFiles]) => declaringFiles.length > 1)).toEqual([]);
  });

  it('gives the name of a shared constant to no other', () => {
    const shared = listDeclarations(EXPORTED_CONSTANT);
    const repeated = [...listDeclarations(CONSTANT)].filter(
      ([, declaringFiles]) => declaringFiles.length > 1,
    );

    expect([...shared.keys()]).toContain('PAYMENTS');
    expect(repeated.filter(([name]) => shared.has(name))).toEqual([]);
  });
});
