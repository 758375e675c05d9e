import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Lists the TypeScript files in a directory and below it. */
export function listSourceFiles(directory: string): string[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.tsx?$/.test(name))
    .map((name) => join(directory, name));
}

/** Lists the packages and relative paths that a file imports, as it spells them. */
export function listImports(file: string): string[] {
  const pattern = /^\s*(?:import|export)\b[^'"]*?from\s+['"]([^'"]+)['"]|import\(['"]([^'"]+)['"]\)/gm;
  return [...readFileSync(file, 'utf8').matchAll(pattern)].map((match) => match[1] ?? match[2] ?? '');
}
