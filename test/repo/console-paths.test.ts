/** Checks that directions to OCP's console hold in every OCP version. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const files = ['src', 'docs']
  .flatMap((root) => readdirSync(root, { recursive: true, encoding: 'utf8' }).map((name) => join(root, name)))
  .concat('README.md')
  .filter((path) => /\.(ts|md)$/.test(path))
  .map((path) => ({ path, text: readFileSync(path, 'utf8').replaceAll(/[\s*]+/g, ' ') }));

function findPassages(pattern: RegExp): string[] {
  return files.flatMap(({ path, text }) => [...text.matchAll(pattern)].map(([match]) => `${path}: ${match}`));
}

it('names console pages without their parent menus, which OCP V4.5 rearranged', () => {
  expect(findPassages(/(?:System|Security) Management|Components ?[›>→]|(?:under|open) Components/g)).toEqual(
    [],
  );
});

it('says that Credential Management was called Password Box before V4.2.2', () => {
  const passages = findPassages(/Password Box.{0,40}/g);
  expect(passages).not.toEqual([]);
  expect(passages.filter((passage) => !/before (?:OCP )?V4\.2\.2/i.test(passage))).toEqual([]);
});
