/** Loads the file that `--env` names. No such file is ever read without that option. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { getSystemErrorMap, parseEnv } from 'node:util';
import { createMasker } from '../lib/redaction.ts';
import { isSystemError } from '../ports/errors.ts';
import { addFileVariable, ConfigError } from './env.ts';

/** Node.js reads these before any of Moveout's code runs. */
const NODE_STARTUP_VARIABLES = [
  'NODE_EXTRA_CA_CERTS',
  'NODE_OPTIONS',
  'NODE_USE_ENV_PROXY',
  'NODE_USE_SYSTEM_CA',
];

const ASSIGNMENT_PATTERN = /^(?:export\s+)?([A-Za-z_]\w*)\s*=(.*)$/;
const QUOTED_VALUE_PATTERN = /^\s*('[^']*'|"[^"]*"|`[^`]*`)\s*(#.*)?$/;

/**
 * Adds a file's variables to the environment. A variable that is already set keeps its value.
 *
 * @returns A warning for each variable in the file that has no effect.
 * @throws {ConfigError} If the file is unreadable or has invalid lines.
 */
export function loadEnvFile(file: string): string[] {
  const warnings: string[] = [];
  for (const [name, value] of parseEnvFile(file, readEnvFile(file))) {
    const existing = process.env[name];
    if (existing !== undefined) {
      if (existing !== value && value !== '')
        warnings.push(`${name} in ${file} is ignored, because it is already set in the environment.`);
    } else if (!NODE_STARTUP_VARIABLES.includes(name)) {
      addFileVariable(name, value);
    } else if (value !== '') {
      warnings.push(
        `${name} in ${file} has no effect, because Node.js reads it before the file is loaded. Set it in the environment instead, as in: ${name}=... moveout --env ${file}`,
      );
    }
  }
  return warnings;
}

function readEnvFile(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    if (!isSystemError(error)) throw error;
    // Docker's option of the same name takes NAME=value, so the argument may be a secret.
    if (/=|:\/\//.test(file) || createMasker([])(file) !== file)
      throw new ConfigError(
        '--env takes the path of a file, not a setting. Put NAME=value lines in that file.',
      );
    const [, reason = error.code] = getSystemErrorMap().get(error.errno) ?? [];
    throw new ConfigError(
      `Cannot read ${resolve(file)}: ${reason}. Pass --env the path of a file that this user can read.`,
    );
  }
}

/**
 * Parses `NAME=value` lines. If a name is repeated, its last value counts.
 *
 * Each line is validated and parsed on its own, because `parseEnv` reports no errors and misreads whole files:
 * Node.js 20 joins a malformed line to the next name, and 22 and 24 take the line after `NAME= ` as its value.
 *
 * @throws {ConfigError} With every invalid line. It quotes no values, because they may be secret.
 */
export function parseEnvFile(file: string, text: string): Map<string, string> {
  if (text.includes('\0')) throw new ConfigError(`${file} is not a UTF-8 text file. Save it as UTF-8.`);
  const variables = new Map<string, string>();
  const problems: string[] = [];
  for (const [index, untrimmed] of text.split(/\r\n?|\n/).entries()) {
    // This also removes a byte order mark.
    const line = untrimmed.trim();
    if (line === '' || line.startsWith('#')) continue;
    const result = parseLine(line);
    if ('problem' in result) problems.push(`- Line ${index + 1}: ${result.problem}`);
    else variables.set(result.name, result.value);
  }
  if (problems.length > 0) throw new ConfigError([`Cannot load ${file}:`, ...problems].join('\n'));
  return variables;
}

function parseLine(line: string): { name: string; value: string } | { problem: string } {
  const [, name, rawValue = ''] = ASSIGNMENT_PATTERN.exec(line) ?? [];
  if (name === undefined) return { problem: 'Expected NAME=value, or a comment that starts with #.' };
  if (/^\s*['"`]/.test(rawValue) && !QUOTED_VALUE_PATTERN.test(rawValue))
    return {
      problem: `The quotes around the value of ${name} do not match. Close them on the same line, and use a kind of quote that the value does not contain.`,
    };
  // Without quotes, the rest of the value would be dropped as a comment, which silently shortens a password.
  if (!QUOTED_VALUE_PATTERN.test(rawValue) && /^(#|[^#]*[^#\s]#)/.test(rawValue))
    return { problem: `The value of ${name} contains #. ${formatHashAdvice(name)}` };
  const { VALUE: value = '' }: NodeJS.Dict<string> = parseEnv(`VALUE=${rawValue.trim()}\n`);
  return { name, value };
}

/** Quotes do not help where the setting itself allows no #. */
function formatHashAdvice(name: string): string {
  if (name === 'MOVEOUT_CHANNEL') return 'Use the channel ID, such as C0123456789, instead of its name.';
  if (/_(URL|PROXY)$/i.test(name))
    return 'In a password, write # as %23. Otherwise, remove # and what follows it.';
  return `Put it in quotes, as in ${name}='a#b'.`;
}

/** Formats a line for such a file, with quotes if the value needs them. */
export function formatEnvLine(name: string, value: string): string {
  if (!/#|^['"`]/.test(value)) return `${name}=${value}`;
  const quote = ["'", '`'].find((candidate) => !value.includes(candidate)) ?? '"';
  return `${name}=${quote}${value}${quote}`;
}
