import pino from 'pino';
import { createMasker, MASK } from '../lib/redaction.ts';
import { currentRequestId } from '../lib/request-context.ts';
import type { LogFields, Logger } from '../ports/runtime.ts';
import { mapStack } from './source-maps.ts';

/** The log levels, from least to most severe. */
export const LOG_LEVELS = ['debug', 'info', 'warn', 'error'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

/** Fields whose values are always replaced entirely. */
const SECRET_FIELDS = ['key', 'secret', 'password', 'token', 'authorization', 'cookie', 'credentials'];
/**
 * Fields that hold only IDs and fixed words, and are never masked. If a secret equaled such a value, masking
 * it would both damage the audit log and reveal the secret.
 */
const STRUCTURAL_FIELDS = [
  'request',
  'user',
  'action',
  'clusters',
  'ocp',
  'source',
  'target',
  'operation',
  'version',
];

/**
 * Writes at once, or keeps the line in memory while a pipe is full. After an error, as on a full disk, it is dropped.
 */
export function writeToStderr(line: string): void {
  process.stderr.write(line);
}

/**
 * Creates a logger that writes one JSON object per line. It masks `secrets` and anything that looks like a
 * token, adds the current request ID, and maps stack traces to source locations.
 */
export function createLogger(
  level: LogLevel,
  write: (line: string) => void,
  secrets: readonly string[] = [],
): Logger {
  const mask = createMasker(secrets);
  const pinoLogger = pino(
    {
      level,
      base: null,
      timestamp: () => `,"at":"${new Date().toISOString()}"`,
      formatters: { level: (label) => ({ level: label }) },
      redact: { paths: SECRET_FIELDS, censor: MASK },
    },
    { write },
  );

  const createMethod =
    (methodLevel: LogLevel): Logger[LogLevel] =>
    (message, fields = {}) => {
      if (!pinoLogger.isLevelEnabled(methodLevel)) return;

      const stack = typeof fields.stack === 'string' ? mapStack(fields.stack) : undefined;
      const request = fields.request ?? currentRequestId.getStore();
      pinoLogger[methodLevel]({ message: mask(message), ...maskFields({ ...fields, stack, request }, mask) });
    };

  return {
    debug: createMethod('debug'),
    info: createMethod('info'),
    warn: createMethod('warn'),
    error: createMethod('error'),
  };
}

/** Masks the secrets in the names and values of fields. Pino itself replaces the values of {@link SECRET_FIELDS}. */
function maskFields(fields: LogFields, mask: (text: string) => string): LogFields {
  const entries = Object.entries(fields).map(([name, value]) => {
    if (STRUCTURAL_FIELDS.includes(name) || SECRET_FIELDS.includes(name)) return [name, value];
    return [mask(name), typeof value === 'string' ? mask(value) : value];
  });
  return Object.fromEntries(entries);
}
