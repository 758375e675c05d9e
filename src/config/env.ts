/** How every program of this project reads its environment: empty counts as unset, and one error names all faults. */
import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { createMasker } from '../lib/redaction.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** The environment is wrong. The message names every wrong variable and what to do, and repeats no secret. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}

export interface ConfigIssue {
  readonly name: string;
  readonly message: string;
}

export function createConfigError(program: string, faults: readonly ConfigIssue[], set: Environment) {
  const lines = faults.map(({ name, message: fault }) => `- ${name} ${fault.replace(/\.?$/, '.')}`);
  const text = [`${program} does not start, because the environment is wrong:`, ...lines].join('\n');
  // A text may quote a part of a value, and somebody may have put a token into the wrong variable.
  return new ConfigError(createMasker(listEnvSecrets(set))(text));
}

/** Tokens, secrets, and the passwords in URLs, as they are written there and decoded. */
export function listEnvSecrets(set: Environment): string[] {
  return Object.entries(set).flatMap(([name, value = '']) => {
    if (/^(SLACK|OCP)_.*(TOKEN|SECRET|PASSWORD)$/.test(name)) return [value];
    const password = tryParseUrl(value)?.password ?? '';
    return password === '' ? [] : [password, decodeURIComponent(password)];
  });
}

/** For programs that Moveout starts: without its own settings, which hold Slack's tokens and the secrets of all OCPs. */
export function getChildProcessEnv(env: Environment = process.env): Environment {
  return Object.fromEntries(Object.entries(env).filter(([name]) => !/^(SLACK|OCP|MOVEOUT)_/i.test(name)));
}

/** Kubernetes sets these for each Service, and one may be called `moveout`. */
const KUBERNETES_SERVICE_LINK = /_SERVICE_(HOST|PORT)|_PORT_\d+_|=(tcp|udp|sctp):/;

/** The variables that people set: spaces around a value are dropped, and an empty one counts as unset. */
export function normalizeEnv(env: Environment = process.env): Record<string, string> {
  const entries = Object.entries(env).map(([name, value]) => [name, (value ?? '').trim()] as const);
  return Object.fromEntries(
    entries.filter(([name, value]) => value !== '' && !KUBERNETES_SERVICE_LINK.test(`${name}=${value}`)),
  );
}

/** Empty for a file that cannot be read. */
export function readFileOrEmpty(file: string): string {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    // The caller reports the setting that names this file.
    return '';
  }
}

/** Undefined for what is no URL, or has a login that cannot be decoded. */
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

export function isHttpUrl(text: string): boolean {
  return /^https?:$/.test(tryParseUrl(text)?.protocol ?? '');
}

const INVALID_PROXY_URL = 'must be the address of an HTTP proxy, such as http://proxy.example.com:3128';
export const httpProxySchema = z.string().refine(isHttpUrl, INVALID_PROXY_URL);

export function toConfigIssues(error: z.ZodError | undefined): ConfigIssue[] {
  return error?.issues.map((issue) => ({ name: String(issue.path[0]), message: issue.message })) ?? [];
}

export function createIntegerSchema(min: number, max: number) {
  const fault = `must be a whole number from ${min} to ${max}`;
  return createPatternSchema(/^\d{1,9}$/, fault)
    .transform(Number)
    .refine((number) => number >= min && number <= max, fault);
}

/** `fault` is a clause that follows the name of the variable. */
export function createPatternSchema(pattern: RegExp, fault: string) {
  return z.string().regex(pattern, fault);
}

/** Whether a host is this machine: `localhost`, `127.x.x.x` or `[::1]`, as a URL writes it. */
export function isLoopback(hostname: string): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
}

const UNKNOWN_SETTING = 'is no setting of Moveout; rename or unset it. docs/settings.md lists what there is';

const INVISIBLE_CHARACTERS = /[\p{C}\u00A0]/gu;

const INVISIBLE_CHARACTER_IN_NAME =
  'has an invisible character in its name; save the file as UTF-8 without BOM, or type the line again';

/** A misspelt setting would be ignored: each variable that begins with `MOVEOUT_` must be one of `settings`. */
export function findUnknownSettings(set: Environment, settings: readonly string[]): readonly ConfigIssue[] {
  return Object.keys(set).flatMap((name) => {
    const seen = name.replaceAll(INVISIBLE_CHARACTERS, '');
    if (seen !== name) return [{ name: seen, message: INVISIBLE_CHARACTER_IN_NAME }];
    return /^MOVEOUT_/i.test(name) && !settings.includes(name) ? [{ name, message: UNKNOWN_SETTING }] : [];
  });
}
