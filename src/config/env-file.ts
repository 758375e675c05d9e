/** Loads the file that `--env` names. No such file is ever read without that option. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { getSystemErrorMap } from 'node:util';
import { createMasker } from '../lib/redaction.ts';
import { isSystemError } from '../ports/errors.ts';
import { ConfigError } from './env.ts';

/** Node.js reads these before any of Moveout's code runs. */
const NODE_STARTUP_VARIABLES = [
  'NODE_EXTRA_CA_CERTS',
  'NODE_OPTIONS',
  'NODE_USE_ENV_PROXY',
  'NODE_USE_SYSTEM_CA',
];

/** A `NAME=value` line. The value has no quotes or escapes left. */
export interface Assignment {
  readonly name: string;
  readonly value: string;
  readonly lineNumber: number;
  readonly hasQuotes: boolean;
}

const ASSIGNMENT_PATTERN = /^\s*([A-Za-z_]\w*)=[ \t]*(.*?)[ \t]*$/;
const UNQUOTED_PATTERN = /^(?!\s*['"`])[^#$\\]*$/;
/** Docker Compose takes a backslash before the closing quote for an escape. */
const SINGLE_QUOTED_PATTERN = /^'[^']*(?<!\\)'$/;
const DOUBLE_QUOTED_PATTERN = /^"([^"$\\]|\\["$\\])*"$/;

const LINE_PROBLEMS: readonly (readonly [RegExp, string])[] = [
  [/\r./, 'Docker does not end a line at a carriage return. Save the file with Unix line endings.'],
  [/\uFFFD/, 'Docker and systemd reject text in this encoding. Save the file as UTF-8.'],
  [
    /^\s*[^\S \t]\s*\w/,
    'systemd ignores a line that starts with an invisible character. Retype it, and save the file without a byte order mark.',
  ],
  [
    /^\s*#.*\\$/,
    'The comment ends with a backslash, so systemd may ignore the next line. Remove the backslash.',
  ],
  [/^\s*export\s/, 'systemd would ignore this line, and docker run would reject it. Remove "export".'],
  [/^\s*\w+\s+=/, 'docker run would reject this line. Remove the space before =.'],
];

/**
 * Adds a file's variables to the environment. A variable that is already set keeps its value.
 *
 * @returns The file's assignments, and a warning for each one that has no effect.
 * @throws {ConfigError} If the file is unreadable or has invalid lines.
 */
export function loadEnvFile(file: string): { assignments: Assignment[]; warnings: string[] } {
  const assignments = parseEnvFile(file, readEnvFile(file));
  const warnings: string[] = [];
  for (const { name, value } of assignments) {
    const existing = process.env[name];
    if (existing !== undefined) {
      if (existing !== value && value !== '')
        warnings.push(`${name} in ${file} is ignored, because it is already set in the environment.`);
    } else if (!NODE_STARTUP_VARIABLES.includes(name)) {
      process.env[name] = value;
    } else if (value !== '') {
      warnings.push(
        `${name} in ${file} has no effect, because Node.js reads it before the file is loaded. Set it in the environment instead, as in: ${name}=... moveout --env ${file}`,
      );
    }
  }
  return { assignments, warnings };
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
    const result = parseLine(line, assignments);
    if (result === undefined) continue;
    if ('problem' in result) problems.push(`- Line ${index + 1}: ${result.problem}`);
    else assignments.push({ ...result, lineNumber: index + 1 });
  }
  if (problems.length > 0) throw new ConfigError([`Cannot load ${file}:`, ...problems].join('\n'));
  return assignments;
}

/** Returns undefined for a blank line or a comment. */
function parseLine(
  line: string,
  earlier: readonly Assignment[],
): Omit<Assignment, 'lineNumber'> | { problem: string } | undefined {
  const [, problem] = LINE_PROBLEMS.find(([pattern]) => pattern.test(line)) ?? [];
  if (problem !== undefined) return { problem };
  if (/^\s*(#|$)/.test(line)) return undefined;
  const [, name, text = ''] = ASSIGNMENT_PATTERN.exec(line) ?? [];
  if (name === undefined) return { problem: 'Expected NAME=value, or a comment that starts with #.' };
  const first = earlier.find((assignment) => assignment.name === name);
  if (first !== undefined)
    return {
      problem: `${name} is already set on line ${first.lineNumber}. Remove one of the lines, or merge them if the value is a list.`,
    };
  if (UNQUOTED_PATTERN.test(text)) return { name, value: text, hasQuotes: false };
  if (SINGLE_QUOTED_PATTERN.test(text)) return { name, value: text.slice(1, -1), hasQuotes: true };
  if (DOUBLE_QUOTED_PATTERN.test(text))
    return { name, value: text.slice(1, -1).replaceAll(/\\(.)/g, '$1'), hasQuotes: true };
  return { problem: describeInvalidValue(name, text) };
}

function describeInvalidValue(name: string, text: string): string {
  const hasTrailingComment = /^(# |('[^']*'|"[^"]*")\s*#|[^'"`].*\s#)/.test(text);
  const startsWithQuote = /^\s*['"]/.test(text);
  const hasMatchingQuotes = /^('[^']*'|"([^"\\]|\\.)*")$/.test(text);
  const hasUnquotedHash = /^(?!['"]).*#/.test(text);
  if (hasTrailingComment)
    return `systemd and docker run would add the comment to the value of ${name}. Move the comment to its own line, or put the value in single quotes if # belongs to it.`;
  if (text.startsWith('`'))
    return `The value of ${name} starts with a backtick, which is not a quote. Use single quotes.`;
  if (startsWithQuote && !hasMatchingQuotes)
    return `The quotes around the value of ${name} do not match. Close them on the same line, and use a kind of quote that the value does not contain.`;
  if (hasUnquotedHash) return `The value of ${name} contains #. ${formatHashAdvice(name)}`;
  return `The value of ${name} contains $ or \\, which systemd or Docker Compose would interpret. Put it in single quotes. If it contains ' or ends with \\, use double quotes, and write \\ before each $, " and \\.`;
}

/** Quotes do not help where the setting itself allows no #. */
function formatHashAdvice(name: string): string {
  if (name === 'MOVEOUT_CHANNEL') return 'Use the channel ID, such as C0123456789, instead of its name.';
  if (/_(URL|PROXY)$/i.test(name))
    return 'In a user name or password, write # as %23, as in user@tenant%23cluster. In the address of a web page, remove # and what follows it.';
  return `Put it in quotes, as in ${name}='a#b'.`;
}

/** Formats a line for such a file, with quotes if the value needs them. */
export function formatEnvLine(name: string, value: string): string {
  if (UNQUOTED_PATTERN.test(value)) return `${name}=${value}`;
  return `${name}="${value.replaceAll(/["$\\]/g, '\\$&')}"`;
}
