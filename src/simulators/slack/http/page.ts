import { readdir, readFile } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { extname, join } from 'node:path';
import { sendError, sendResponse } from './reply.ts';

const CONTENT_TYPES: { readonly [extension: string]: string } = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};

/** Allows only same-origin scripts and styles, and forbids inline code, framing and form submission. */
const CONTENT_SECURITY_POLICY = [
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

/** Serves a file of the compiled UI, or responds with 404. */
export async function servePage(
  response: ServerResponse,
  pageDir: string | undefined,
  path: string,
): Promise<void> {
  const name = path === '/' ? 'index.html' : path.slice(1);
  const type = CONTENT_TYPES[extname(name)];
  const files = pageDir === undefined ? [] : await readdir(pageDir);
  if (pageDir === undefined || type === undefined || !files.includes(name)) {
    return sendError(response, 404, 'Page not found.');
  }
  sendResponse(response, await readFile(join(pageDir, name)), {
    headers: {
      'content-type': type,
      'content-security-policy': CONTENT_SECURITY_POLICY,
      'referrer-policy': 'no-referrer',
    },
  });
}

/** The server-sent event streams that notify open pages of changes. */
export class EventStreams {
  readonly #streams = new Set<ServerResponse>();

  add(response: ServerResponse): void {
    response.writeHead(200, {
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
    });
    response.write('retry: 500\n\n');
    this.#streams.add(response);
    response.on('close', () => this.#streams.delete(response));
    response.on('error', () => this.#streams.delete(response));
  }

  /** Tells every page to refetch its state. The state is small, and a full refetch cannot miss a change. */
  notify(): void {
    for (const response of this.#streams) response.write('data: changed\n\n');
  }

  close(): void {
    for (const response of this.#streams) response.end();
    this.#streams.clear();
  }
}
