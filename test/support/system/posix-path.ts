import { sep } from 'node:path';

/** Writes a path with forward slashes, so that a test can compare it with the same text on every system. */
export function toPosixPath(path: string): string {
  return path.replaceAll(sep, '/');
}
