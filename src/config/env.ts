/** Shared functions for reading and validating environment variables. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import * as z from 'zod';
import { formatSystemError } from '../lib/errors.ts';
import { createMasker } from '../lib/redaction.ts';
import { PROXY_LOGIN_ADVICE } from '../lib/text.ts';

/** Environment variables by name, like `process.env`. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** The configuration is invalid. The message lists every invalid setting and how to fix it, with secrets masked. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}

/**
 * Creates one error that lists all issues, and masks any secrets from `env` in its message.
 *
 * @param issues Whole sentences, each of which names a setting and says how to fix it.
 */
export function createConfigError(program: string, issues: readonly string[], env: Environment): ConfigError {
  const lines = issues.map((issue) => `- ${issue}`);
  const text = [`${program} cannot start until these settings are fixed:`, ...lines].join('\n');
  // A message may quote part of a value, and a token may have been put into the wrong variable.
  return new ConfigError(createMasker(listEnvSecrets(env))(text));
}

/** Lists the values to mask: the key, Slack and OCP secrets, and the passwords in URLs, both encoded and decoded. */
export function listEnvSecrets(env: Environment): string[] {
  return Object.entries(env).flatMap(([name, value = '']) => {
    if (/^(SLACK|OCP)_.*(TOKEN|SECRET|PASSWORD)$|^MOVEOUT_KEY$/.test(name)) return [value];

    const password = tryParseUrl(value)?.password ?? '';
    if (password !== '') return [password, decodeURIComponent(password)];

    // Other programs accept a proxy that is not a valid URL, such as user:password@host.
    if (!/_PROXY$/i.test(name)) return [];
    const withoutScheme = value.replace(/^\w+:\/\//, '');
    const proxyPassword = /:(.+)@/.exec(withoutScheme)?.[1];
    return proxyPassword === undefined ? [] : [proxyPassword];
  });
}

/** Returns the environment for child processes. It omits Moveout's settings, and every URL with a password. */
export function getChildProcessEnv(): Environment {
  const safeEntries = Object.entries(process.env).filter(([name, value]) => {
    const isMoveoutSetting = /^(SLACK|OCP|MOVEOUT)_/i.test(name);
    return !isMoveoutSetting && listEnvSecrets({ [name]: value }).length === 0;
  });
  return Object.fromEntries(safeEntries);
}

/** Whether Kubernetes injected the variable for a Service, which may be named `moveout` or `ocp-hz`. */
function isKubernetesServiceLink(name: string, value: string): boolean {
  if (/_SERVICE_(HOST$|PORT(_|$))|_PORT_\d+_(TCP|UDP|SCTP)(_|$)/.test(name)) return true;
  return name.endsWith('_PORT') && /^(tcp|udp|sctp):/.test(value);
}

/** Trims all values, and drops empty variables and Kubernetes service links. */
export function normalizeEnv(env: Environment = process.env): Record<string, string> {
  const entries = Object.entries(env).map(([name, value]) => [name, (value ?? '').trim()] as const);
  return Object.fromEntries(
    entries.filter(([name, value]) => value !== '' && !isKubernetesServiceLink(name, value)),
  );
}

/**
 * Returns the path in MOVEOUT_INVENTORY as the user means it. npm runs its scripts in the project's root, and keeps the
 * directory in which the command was typed in INIT_CWD.
 */
export function locateInventory({
  MOVEOUT_INVENTORY: file,
  INIT_CWD: directory,
}: Environment): string | undefined {
  return file === undefined || directory === undefined ? file : resolve(directory, file);
}

/** Reads the file that a setting names, and yields its trimmed content. */
export const fileContentSchema = z.string().transform((file, context) => {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch (error) {
    // The path is not quoted, because the secret itself may have been given instead of its file.
    const reason = formatSystemError(error);
    context.addIssue(`names a file that cannot be read: ${reason}. Check the path and its permissions.`);
    return z.NEVER;
  }
});

/** Parses a URL. Returns undefined if it is invalid or its credentials cannot be percent-decoded. */
export function tryParseUrl(text: string): URL | undefined {
  try {
    const url = new URL(text);
    // This throws if the credentials have an invalid escape, such as a lone %.
    decodeURIComponent(`${url.username}:${url.password}`);
    return url;
  } catch {
    // The error is dropped because it quotes the URL, which may hold a password.
    return undefined;
  }
}

export function isHttpUrl(text: string): boolean {
  return /^https?:$/.test(tryParseUrl(text)?.protocol ?? '');
}

/** undici throws if anything follows the port, as the rest of a login does after an unescaped `\`, `/`, `?` or `#`. */
function isProxyUrl(text: string): boolean {
  const { pathname, search, hash } = tryParseUrl(text) ?? {};
  return isHttpUrl(text) && pathname === '/' && search === '' && hash === '';
}

const INVALID_PROXY_URL = `must be the URL of an HTTP proxy, without a path, such as http://proxy.example.com:3128. ${PROXY_LOGIN_ADVICE}`;
export const httpProxySchema = z.string().refine(isProxyUrl, INVALID_PROXY_URL);

/**
 * Converts a validation error, if any, to one sentence per problem. A schema's message is the part of the
 * sentence that follows the setting's name, such as "must be a whole number".
 *
 * @param getSettingName Returns the variable from which a key of the schema was read.
 */
export function formatConfigIssues(
  error: z.ZodError | undefined,
  getSettingName = (key: string) => key,
): string[] {
  const issues = error?.issues ?? [];
  return issues.map(
    ({ path, message }) => `${getSettingName(String(path[0]))} ${message.replace(/\.?$/, '.')}`,
  );
}

/** Creates a schema that parses a decimal integer from `min` to `max`, inclusive. */
export function createIntegerSchema(min: number, max: number): z.ZodType<number, string> {
  const message = `must be a whole number from ${min} to ${max}`;
  return createPatternSchema(/^\d{1,9}$/, message)
    .transform(Number)
    .refine((number) => number >= min && number <= max, message);
}

export function createPatternSchema(pattern: RegExp, message: string): z.ZodString {
  return z.string().regex(pattern, message);
}

/** Whether a URL's hostname refers to this machine: `localhost`, `127.x.x.x` or `[::1]`. */
export function isLoopback(hostname: string): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
}

/** Whether the user typed `npm start --fresh`. Without `--`, npm turns the option into a variable. */
export function hasNpmFreshOption(): boolean {
  return process.env.npm_config_fresh === 'true';
}

/** Whether the user typed `npm start --inventory=FILE`, which npm turns into a variable too. */
export function hasNpmInventoryOption(): boolean {
  return process.env.npm_config_inventory !== undefined;
}
