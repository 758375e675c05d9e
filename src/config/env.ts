/** Shared functions for reading and validating environment variables. */
import { readFileSync } from 'node:fs';
import * as z from 'zod';
import { createMasker } from '../lib/redaction.ts';

/** Environment variables by name, like `process.env`. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** The configuration is invalid. The message lists every invalid setting and how to fix it, with secrets masked. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}

/** A problem with one setting. */
export interface ConfigIssue {
  readonly name: string;
  /** A clause that follows the setting's name, such as "must be a whole number". */
  readonly message: string;
}

/** Creates one error that lists all issues, and masks any secrets from `env` in its message. */
export function createConfigError(program: string, issues: readonly ConfigIssue[], env: Environment) {
  const lines = issues.map(({ name, message }) => `- ${name} ${message.replace(/\.?$/, '.')}`);
  const text = [`${program} does not start, because the environment is wrong:`, ...lines].join('\n');
  // A message may quote part of a value, and a token may have been put into the wrong variable.
  return new ConfigError(createMasker(listEnvSecrets(env))(text));
}

/** Lists the values to mask: Slack and OCP secrets, and the passwords in URLs, both encoded and decoded. */
export function listEnvSecrets(env: Environment): string[] {
  return Object.entries(env).flatMap(([name, value = '']) => {
    if (/^(SLACK|OCP)_.*(TOKEN|SECRET|PASSWORD)$/.test(name)) return [value];
    const password = tryParseUrl(value)?.password ?? '';
    return password === '' ? [] : [password, decodeURIComponent(password)];
  });
}

/** The variables from the `--env` file that contain a secret, such as a proxy URL with a password. */
const secretFileVariables = new Set<string>();

/** Adds a variable from the `--env` file to the environment. Child processes do not get it if it has a secret. */
export function addFileVariable(name: string, value: string): void {
  process.env[name] = value;
  if (listEnvSecrets({ [name]: value }).length > 0) secretFileVariables.add(name);
}

/**
 * Returns the environment for child processes. It omits Moveout's settings, which contain Slack and OCP
 * secrets.
 */
export function getChildProcessEnv(env: Environment = process.env): Environment {
  return Object.fromEntries(
    Object.entries(env).filter(
      ([name]) => !/^(SLACK|OCP|MOVEOUT)_/i.test(name) && !secretFileVariables.has(name),
    ),
  );
}

/** Matches the variables that Kubernetes injects for each Service, which may be named `moveout`. */
const KUBERNETES_SERVICE_LINK = /_SERVICE_(HOST|PORT)|_PORT_\d+_|=(tcp|udp|sctp):/;

/** Trims all values, and drops empty variables and Kubernetes service links. */
export function normalizeEnv(env: Environment = process.env): Record<string, string> {
  const entries = Object.entries(env).map(([name, value]) => [name, (value ?? '').trim()] as const);
  return Object.fromEntries(
    entries.filter(([name, value]) => value !== '' && !KUBERNETES_SERVICE_LINK.test(`${name}=${value}`)),
  );
}

/** Returns a file's trimmed content, or an empty string if it cannot be read. */
export function readFileOrEmpty(file: string): string {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    // The caller reports the setting that names this file.
    return '';
  }
}

/** Parses a URL. Returns undefined if it is invalid or its credentials cannot be percent-decoded. */
export function tryParseUrl(text: string): URL | undefined {
  try {
    const url = new URL(text);
    decodeURIComponent(`${url.username}${url.password}`);
    return url;
  } catch {
    // The error is dropped because it quotes the URL, which may hold a password.
    return undefined;
  }
}

/** Whether the text is a valid `http:` or `https:` URL. */
export function isHttpUrl(text: string): boolean {
  return /^https?:$/.test(tryParseUrl(text)?.protocol ?? '');
}

const INVALID_PROXY_URL = 'must be the address of an HTTP proxy, such as http://proxy.example.com:3128';
/** Validates the URL of an HTTP proxy. */
export const httpProxySchema = z.string().refine(isHttpUrl, INVALID_PROXY_URL);

/** Converts a validation error, if any, to issues named after the settings that failed. */
export function toConfigIssues(error: z.ZodError | undefined): ConfigIssue[] {
  return error?.issues.map((issue) => ({ name: String(issue.path[0]), message: issue.message })) ?? [];
}

/** Creates a schema that parses a decimal integer from `min` to `max`, inclusive. */
export function createIntegerSchema(min: number, max: number) {
  const message = `must be a whole number from ${min} to ${max}`;
  return createPatternSchema(/^\d{1,9}$/, message)
    .transform(Number)
    .refine((number) => number >= min && number <= max, message);
}

/** Creates a schema for strings that match `pattern`. `message` is a clause that follows the setting's name. */
export function createPatternSchema(pattern: RegExp, message: string) {
  return z.string().regex(pattern, message);
}

/** Whether a URL's hostname refers to this machine: `localhost`, `127.x.x.x` or `[::1]`. */
export function isLoopback(hostname: string): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
}

const UNKNOWN_SETTING = 'is no setting of Moveout; rename or unset it. docs/settings.md lists what there is';

const INVISIBLE_CHARACTERS = /[\p{C}\u00A0]/gu;

const INVISIBLE_CHARACTER_IN_NAME =
  'has an invisible character in its name; save the file as UTF-8 without BOM, or type the line again';

/**
 * Finds misspelled settings, which would otherwise be silently ignored: `MOVEOUT_` variables that are not in
 * `settings`, and any variable with an invisible character in its name.
 */
export function findUnknownSettings(env: Environment, settings: readonly string[]): readonly ConfigIssue[] {
  return Object.keys(env).flatMap((name) => {
    const visibleName = name.replaceAll(INVISIBLE_CHARACTERS, '');
    if (visibleName !== name) return [{ name: visibleName, message: INVISIBLE_CHARACTER_IN_NAME }];
    return /^MOVEOUT_/i.test(name) && !settings.includes(name) ? [{ name, message: UNKNOWN_SETTING }] : [];
  });
}
