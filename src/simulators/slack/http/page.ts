import { readdir, readFile } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { extname, join } from 'node:path';
import { reply, replyError } from './reply.ts';

const TYPES: { readonly [extension: string]: string } = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};

/** Scripts and styles from here only, no inline ones, no frames, no forms. */
const PAGE_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "connect-src 'self'",
  "font-src 'self'",
  "img-src 'self' data:",
  "form-action 'none'",
  "base-uri 'none'",
  "frame-ancestors 'none'",
].join('; ');

/** Serves one file of the compiled page; anything else is answered 404. */
export async function servePage(
  response: ServerResponse,
  folder: string | undefined,
  path: string,
): Promise<void> {
  const name = path === '/' ? 'index.html' : path.slice(1);
  const type = TYPES[extname(name)];
  const files = folder === undefined ? [] : await readdir(folder);
  if (folder === undefined || type === undefined || !files.includes(name))
    return replyError(response, 404, 'There is no such page.');
  reply(response, await readFile(join(folder, name)), {
    headers: {
      'content-type': type,
      'content-security-policy': PAGE_POLICY,
      'referrer-policy': 'no-referrer',
    },
  });
}

/** The pages that want to know when something has changed. */
export class EventStreams {
  readonly #open = new Set<ServerResponse>();

  add(response: ServerResponse): void {
    response.writeHead(200, {
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
    });
    response.write('retry: 500\n\n');
    this.#open.add(response);
    response.on('close', () => this.#open.delete(response));
    response.on('error', () => this.#open.delete(response));
  }

  /** After a change a page reads everything again. That is little, and it misses nothing. */
  tell(): void {
    for (const response of this.#open) response.write('data: changed\n\n');
  }

  close(): void {
    for (const response of this.#open) response.end();
    this.#open.clear();
  }
}
