import { writeSync } from 'node:fs';
import pino from 'pino';
import { createMasker, MASK } from '../lib/redaction.ts';
import { currentRequestId } from '../lib/request-context.ts';
import type { LogFields, Logger } from '../ports/runtime.ts';
import { mapStack } from './source-maps.ts';

export const LOG_LEVELS = ['debug', 'info', 'warn', 'error'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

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
