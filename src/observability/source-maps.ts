/**
 * Translates stack traces of the minified build into source locations.
 *
 * Maps are read only when a stack is logged. Node's own support (`process.setSourceMapsEnabled`) reads them all at
 * startup and never frees them. On Node.js 20, it slowed the start by about 10 percent, and kept 3 MB more on the
 * heap, or 20 MB once a stack had been read.
 */
import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';

/** In the build, this is `dist/`, which holds every bundle and its map. */
const BUNDLE_DIRECTORY = new URL('.', import.meta.url).href;
const STACK_LOCATION_PATTERN = /(file:\/\/\S+\.js):(\d+):(\d+)/g;

/** A burst of errors shares one parsed map, and the garbage collector frees it afterward. */
const parsedMaps = new Map<string, WeakRef<SourceMap>>();

/** Replaces each location in a bundle with one such as `src/main.ts:16:3`, and leaves the others unchanged. */
export function mapStack(stack: string): string {
  return stack.replace(STACK_LOCATION_PATTERN, (location, url: string, line: string, column: string) => {
    if (!url.startsWith(BUNDLE_DIRECTORY)) return location;

    // A stack counts lines and columns from one, and a source map from zero.
    const entry = loadSourceMap(url)?.findEntry(Number(line) - 1, Number(column) - 1);
    if (entry === undefined || !('originalSource' in entry)) return location;

    const file = entry.originalSource.replace(/^(\.\.\/)+/, '');
    return `${file}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  });
}

function loadSourceMap(url: string): SourceMap | undefined {
  try {
    const map =
      parsedMaps.get(url)?.deref() ?? new SourceMap(JSON.parse(readFileSync(new URL(`${url}.map`), 'utf8')));
    parsedMaps.set(url, new WeakRef(map));
    return map;
  } catch {
    // A missing or damaged map must not lose the log line, which keeps its minified locations instead.
    return undefined;
  }
}
