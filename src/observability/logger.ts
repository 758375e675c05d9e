/** The log: one JSON object a line. Secrets are masked in each value. Never log a payload or a view. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { writeSync } from 'node:fs';
import pino from 'pino';
import type { RequestEvent } from '../domain/request/events.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { LogFields, Logger } from '../ports/runtime.ts';
import { mapStack } from './source-maps.ts';

export const LOG_LEVELS = ['debug', 'info', 'warn', 'error'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

export type { Logger };

const SECRET_FIELDS = ['key', 'secret', 'password', 'token', 'authorization', 'cookie', 'credentials'];
/** Moveout fills these with IDs and fixed words. Masking them would hide the actor of an audit line, and reveal the secret. */
const STRUCTURAL_FIELDS = [
  'request',
  'person',
  'what',
  'clusters',
  'ocp',
  'from',
  'to',
  'operation',
  'version',
];
const MASK = '***';
/** Slack tokens, age secrets and HTTP logins. "Basic Information" is the page where Slack shows the token, not a login. */
const SECRET_PATTERN =
  /\b(xox[a-z]-|xapp-|AGE-SECRET-KEY-|(?:Basic(?! Information(?![\w:+/=-]))|Bearer|OCP-ACCESS-KEY-HMACSHA1) )[\w.:+/=-]+/gi;
/** Shorter values are found in harmless words. */
const MIN_SECRET_LENGTH = 4;

const currentRequestId = new AsyncLocalStorage<string>();

export function withRequestId<T>(id: string, work: () => T): T {
  return currentRequestId.run(id, work);
}

/** A line that cannot be written, as on a full disk, is lost and stops nothing. */
export function writeToStderr(line: string): void {
  try {
    writeSync(2, line);
  } catch {
    // Without stderr there is no place to report it.
  }
}

export function createLogger(
  level: LogLevel,
  write: (line: string) => void,
  secrets: readonly string[] = [],
) {
  const masked = createMasker(secrets);
  const lines = pino(
    {
      level,
      base: null,
      timestamp: () => `,"at":"${new Date().toISOString()}"`,
      formatters: { level: (label) => ({ level: label }) },
      redact: { paths: SECRET_FIELDS, censor: MASK },
    },
    { write },
  );
  const at =
    (rank: LogLevel): Logger[LogLevel] =>
    (message, fields = {}) => {
      if (!lines.isLevelEnabled(rank)) return;
      const stack = typeof fields.stack === 'string' ? mapStack(fields.stack) : undefined;
      const request = fields.request ?? currentRequestId.getStore();
      lines[rank]({ message: masked(message), ...maskFields({ ...fields, stack, request }, masked) });
    };
  return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
}

function maskFields(fields: LogFields, mask: (text: string) => string): LogFields {
  const entries = Object.entries(fields).map(([name, value]) => {
    if (STRUCTURAL_FIELDS.includes(name) || SECRET_FIELDS.includes(name)) return [name, value];
    return [mask(name), typeof value === 'string' ? mask(value) : value];
  });
  return Object.fromEntries(entries);
}

/** Masks the secrets as JSON, URLs, HTML, shells and SQL write them, and all that looks like a token. */
export function createMasker(secrets: readonly string[]): (line: string) => string {
  const longestFirst = [...new Set(secrets)]
    .filter((secret) => secret.length >= MIN_SECRET_LENGTH)
    .sort((a, b) => b.length - a.length);
  const spellings = longestFirst.flatMap((secret) => [
    ...[...new Set([...listSqlEscapes(secret), secret])].map(buildPattern),
    ...buildShellPatterns(secret),
  ]);
  const anyOf = new RegExp(spellings.join('|') || '(?!)', 'giu');
  return (line) => line.replace(anyOf, MASK).replace(SECRET_PATTERN, `$1${MASK}`);
}

function buildPattern(text: string): string {
  return [...text].map(buildCharPattern).join('');
}

/** A shell writes `'` as `'\''` or `'"'"'`, and every further level of quoting adds more quotes and backslashes. */
function buildShellPatterns(secret: string): string[] {
  const pieces = secret.split(/['"\\]+/);
  if (!secret.includes("'") || pieces.join('') === '') return [];
  return [pieces.map(buildPattern).join(String.raw`['"\\]{1,64}`)];
}

/** SQL doubles the quotes that it uses. */
function listSqlEscapes(secret: string): string[] {
  return ["'", '"'].map((quote) => secret.replaceAll(quote, quote + quote));
}

/** A pattern that finds a character as it is, or escaped for JSON, URLs or HTML, also several times over. */
function buildCharPattern(char: string): string {
  if (/\w/.test(char)) return char;
  const itself = `\\u{${char.codePointAt(0)?.toString(16)}}`;
  const inUrl = `(?:%(?:25){0,3}\\w\\w){${Buffer.byteLength(char)}}`;
  return `(?:\\\\{0,7}${itself}|\\\\{1,7}(?:u\\w{4}|x\\w\\w)|${inUrl}|&(?:amp;){0,3}#?\\w{1,8};)`;
}

/** Who decided what, one line each: Slack and the data can be edited, a company's log store cannot. */
export function writeAuditLog(log: Logger, request: MigrationRequest, events: readonly RequestEvent[]): void {
  const { id, migrations, spec } = request;
  for (const event of events) {
    if (event.actor === 'moveout' && event.type !== 'paused') continue;
    const about = 'migration' in event ? migrations.filter((_, at) => at === event.migration) : migrations;
    const clusters = about.flatMap((part) => part.clusters).join(', ');
    const route = event.type === 'requested' ? { from: spec.source, to: spec.target } : {};
    log.info('decision', {
      request: id,
      person: event.actor,
      what: getAuditAction(event, request),
      clusters,
      ...route,
    });
  }
}

function getAuditAction(event: RequestEvent, { migrations }: MigrationRequest): string {
  if (event.type === 'closed' || event.type === 'ended') return event.outcome;
  if (event.type === 'recovery-chosen')
    return migrations[event.migration]?.history.decisions.at(-1)?.action ?? event.action;
  return event.type;
}
