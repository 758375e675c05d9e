/** Node.js retains the source text of every loaded bundle, so whatever inflates a bundle costs memory. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

const readFiles = (extension: string) =>
  readdirSync('dist')
    .filter((file) => file.endsWith(extension))
    .map((file) => readFileSync(`dist/${file}`, 'utf8'));

describe('the bundles', () => {
  it("contain only zod's English messages", () => {
    const locales = readFiles('.js.map').flatMap((map) => map.match(/(?<=zod\/v4\/locales\/)[^"]+/g) ?? []);
    const advice =
      "`import { z }` and `z.core` bundle all of zod. Use `import * as z` and import from 'zod/v4/core'";

    expect(locales, advice).toEqual(['en.js']);
  });

  it('contain only Latin-1 characters, because any other doubles the memory that a file takes', () => {
    // U+FFFF is exempt, because mysql2 has it in a regular expression.
    const matches = readFiles('.js').flatMap((text) => text.match(/[\u0100-\ufffe].{0,40}/g) ?? []);

    expect(matches, 'esbuild does not escape regular expressions. Use \\u escapes in them').toEqual([]);
  });
});
