/** Loads the file that `--env` names. No such file is ever read without that option. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { formatSystemError } from '../lib/errors.ts';
import { createMasker } from '../lib/redaction.ts';
import { ConfigError } from './env.ts';

/** Node.js reads these before any of Moveout's code runs. */
const NODE_STARTUP_VARIABLES = [
  'NODE_EXTRA_CA_CERTS',
  'NODE_OPTIONS',
  'NODE_USE_ENV_PROXY',
  'NODE_USE_SYSTEM_CA',
];

/** A `NAME=value` line. The value has no quotes or escapes left. */
interface Assignment {
  readonly name: string;
  readonly value: string;
  readonly lineNumber: number;
}

/** What one line of the file holds. A comment counts as blank. */
type EnvFileLine =
  | { readonly kind: 'blank' }
  | { readonly kind: 'assignment'; readonly name: string; readonly value: string }
  | { readonly kind: 'invalid'; readonly problem: string };

const ASSIGNMENT_PATTERN = /^\s*([A-Za-z_]\w*)=[ \t]*(.*?)[ \t]*$/;
const UNQUOTED_PATTERN = /^(?!\s*['"`])[^#$\\]*$/;
/** Docker Compose takes a backslash before the closing quote for an escape. */
const SINGLE_QUOTED_PATTERN = /^'[^']*(?<!\\)'$/;
const DOUBLE_QUOTED_PATTERN = /^"([^"$\\]|\\["$\\])*"$/;

const LINE_PROBLEMS: readonly (readonly [RegExp, string])[] = [
  [/\r./, 'Docker does not end a line at a carriage return. Save the file with Unix line endings.'],
  // Bytes that are not UTF-8, such as an accented letter in Latin-1, are decoded as this character.
  [/\uFFFD/, 'Docker and systemd reject text in this encoding. Save the file as UTF-8.'],
  [
    /^\s*[^\S \t]\s*\w/,
    'systemd ignores a line that starts with an invisible character. Retype it, and save the file without a byte order mark.',
  ],
  [
    /^\s*#.*\\$/,
    'The comment ends with a backslash, so systemd may ignore the next line. Remove the backslash.',
  ],
];

/**
 * Adds a file's variables to the environment. A variable that is already set keeps its value.
 *
 * @returns A warning for each assignment that has no effect.
 * @throws {ConfigError} If the file is unreadable or has invalid lines.
 */
export function loadEnvFile(file: string): string[] {
  const warnings: string[] = [];
  for (const { name, value } of parseEnvFile(file, readEnvFile(file))) {
    const existing = process.env[name];
    if (existing === undefined && !NODE_STARTUP_VARIABLES.includes(name)) {
      process.env[name] = value;
      continue;
    }

    // The assignment has no effect. That is worth a warning only if it would have changed something.
    if (value === '' || value === existing) continue;

    if (existing !== undefined) {
      warnings.push(`${name} in ${file} is ignored, because it is already set in the environment.`);
    } else {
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
    // Docker's option of the same name takes NAME=value, so the argument may be a secret.
    const looksLikeSetting = /=|:\/\//.test(file);
    const looksLikeToken = createMasker([])(file) !== file;
    if (looksLikeSetting || looksLikeToken) {
      throw new ConfigError(
        '--env takes the path of a file, not a setting. Put NAME=value lines in that file.',
      );
    }
    throw new ConfigError(
      `Cannot read ${resolve(file)}: ${formatSystemError(error)}. Pass --env the path of a file that this user can read.`,
    );
  }
}

/**
 * Parses `NAME=value` lines. It accepts only what systemd's `EnvironmentFile` and Docker Compose's `env_file` read
 * in the same way, so that `doctor` checks the settings that the service gets. `docker run` also agrees, except
 * that it keeps quotes.
 *
 * @throws {ConfigError} With every invalid line. It quotes no values, because they may be secret.
 */
export function parseEnvFile(file: string, text: string): Assignment[] {
  if (text.includes('\0')) throw new ConfigError(`${file} is not a UTF-8 text file. Save it as UTF-8.`);

  const assignments: Assignment[] = [];
  const problems: string[] = [];
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    const lineNumber = index + 1;
    const parsed = parseLine(line, assignments);
    if (parsed.kind === 'invalid') problems.push(`- Line ${lineNumber}: ${parsed.problem}`);
    if (parsed.kind === 'assignment') {
      assignments.push({ name: parsed.name, value: parsed.value, lineNumber });
    }
  }

  if (problems.length > 0) throw new ConfigError([`Cannot load ${file}:`, ...problems].join('\n'));
  return assignments;
}

function parseLine(line: string, earlier: readonly Assignment[]): EnvFileLine {
  // These problems affect comments too, so they are checked first.
  for (const [pattern, problem] of LINE_PROBLEMS) {
    if (pattern.test(line)) return { kind: 'invalid', problem };
  }
  if (/^\s*(#|$)/.test(line)) return { kind: 'blank' };

  const [, name, text = ''] = ASSIGNMENT_PATTERN.exec(line) ?? [];
  if (name === undefined) {
    return { kind: 'invalid', problem: 'Expected NAME=value, without "export" or a space before =.' };
  }

  const first = earlier.find((assignment) => assignment.name === name);
  if (first !== undefined) {
    return {
      kind: 'invalid',
      problem: `${name} is already set on line ${first.lineNumber}. Remove one of the lines, or merge them if the value is a list.`,
    };
  }

  const value = unquoteValue(text);
  if (value !== undefined) return { kind: 'assignment', name, value };
  return {
    kind: 'invalid',
    problem: `systemd and Docker may misread the value of ${name}. Move any comment to its own line, and put the value in single quotes. If it contains ' or ends with \\, use double quotes, and write \\ before each $, " and \\.`,
  };
}

/** Removes a value's quotes and escapes. Returns undefined if systemd and Docker may read it differently. */
function unquoteValue(text: string): string | undefined {
  if (UNQUOTED_PATTERN.test(text)) return text;
  if (SINGLE_QUOTED_PATTERN.test(text)) return text.slice(1, -1);
  if (DOUBLE_QUOTED_PATTERN.test(text)) return text.slice(1, -1).replaceAll(/\\(.)/g, '$1');
  return undefined;
}

/** Formats a line for such a file, with quotes if the value needs them. */
export function formatEnvLine(name: string, value: string): string {
  if (UNQUOTED_PATTERN.test(value)) return `${name}=${value}`;
  return `${name}="${value.replaceAll(/["$\\]/g, '\\$&')}"`;
}
