/** Says how to fix an inventory file. No text quotes an invalid value, which may be a password. */
import { minBy } from 'es-toolkit';
import leven from 'leven';
import type { YAMLError } from 'yaml';
import * as z from 'zod';
import { toDotPath } from 'zod/v4/core';
import { isLikelyTypo } from '../../../domain/cluster/cluster.ts';
import type { Inconsistency } from './consistency.ts';

const SYNTAX_FIXES: Partial<Record<YAMLError['code'], string>> = {
  DUPLICATE_KEY: 'A field appears twice. Remove one, or begin a new list entry with a dash.',
  MULTIPLE_DOCS: 'A second document begins there. Merge it into the first.',
  TAB_AS_INDENT: 'Indent with spaces instead of tabs.',
  TAG_RESOLVE_FAILED: 'Put quotes around a value that begins with "!".',
};

const TYPE_NAMES: Readonly<Record<string, string>> = {
  array: 'a list, in square brackets or with a dash before each entry',
  boolean: 'true or false',
  int: 'a whole number',
  number: 'a whole number',
  object: 'fields in the form "field: value"',
  string: 'text, in quotes if it looks like a number',
};

const CONSISTENCY_FIXES = {
  duplicate: 'Change or remove one of them.',
  'duplicate-server': 'List each host once, even if it runs several observers of this cluster.',
  'duplicate-cluster': 'If they are two clusters, add a different obClusterId, which is a number, to each.',
  'no-servers': 'Add its addresses, as in "servers: [10.30.1.11]".',
  'servers-and-zones': 'It has both servers and zones. Remove one of them.',
  'servers-and-obproxies': 'It has both servers and obproxies. Remove one of them.',
  'serves-and-links': 'It has both serves and obLinks. Remove one of them.',
  'ambiguous-cluster': 'Several clusters have this name. Add the obClusterId, as in accounts:2001.',
  'standby-of-standby': 'That cluster is a standby too. Name a primary.',
  'primary-as-standby': 'This cluster has the type PRIMARY. Remove type or standbyOf.',
  'unknown-standby': 'No cluster matches. Remove it, and add standbyOf to the standby.',
  'unknown-tenant': "The cluster has no such tenant. Add it to the cluster's tenants.",
  'unknown-address':
    'No cluster or OBProxy has this server. Correct the address, or give a separate host a name.',
  'unknown-host': 'The host at this address has another ID. Remove hostId.',
};

/** The parser's own message is never used, because it quotes the file. */
export function formatSyntaxError({ code, linePos }: YAMLError): string {
  const fix = SYNTAX_FIXES[code] ?? 'Check the indentation, brackets and quotes there and just above.';
  return `is not valid YAML or JSON at line ${linePos?.[0].line ?? 1}. ${fix}`;
}

/** Replaces zod's message for a field. */
export function formatFieldFix(issue: z.core.$ZodRawIssue): string {
  if (issue.code === 'invalid_type') {
    const fix = `Write ${TYPE_NAMES[issue.expected] ?? issue.expected}.`;
    return issue.input == null ? `The value is missing. ${fix}` : fix;
  }
  if (issue.code === 'invalid_value') {
    const known = issue.values.map(String);
    const written = typeof issue.input === 'string' ? issue.input : '';
    return suggest(written, known) ?? `Write one of ${known.join(', ')}.`;
  }
  if (issue.code === 'unrecognized_keys') {
    const known = issue.inst instanceof z.ZodObject ? Object.keys(issue.inst.shape) : [];
    return issue.keys.map((key) => formatUnknownField(key, issue.input?.[key], known)).join(' ');
  }
  if (issue.code === 'too_small') {
    return issue.origin === 'number' ? `Write at least ${issue.minimum}.` : 'It is empty. Fill it in.';
  }
  return issue.code === 'too_big' ? `Write at most ${issue.maximum}.` : 'Correct its value.';
}

function formatUnknownField(key: string, value: unknown, known: readonly string[]): string {
  // A missing space or quote turns a value into a key, as in `{ password:secret }`.
  const isFieldName = value !== null && /^[a-z_-]+$/i.test(key);
  // A server's address is `ip`, so users write that for a host too, where the nearest spelling is `id`.
  const meant = key === 'ip' ? 'innerIpAddress' : key;
  const fix = suggest(meant, known) ?? `Remove it, or use one of ${known.join(', ')}.`;
  return isFieldName ? `Unknown field ${key}. ${fix}` : `Unknown field. ${fix}`;
}

export function formatIssue({ path, message }: z.core.$ZodIssue): string {
  return `${toDotPath(path) || 'Top level'}: ${message}`;
}

export function formatInconsistency(problem: Inconsistency): string {
  if ('firstPath' in problem) {
    return `${problem.path}: It repeats ${problem.firstPath}. ${CONSISTENCY_FIXES[problem.kind]}`;
  }
  if (problem.kind === 'idle-proxy') {
    const example = problem.isListed
      ? 'serves: [accounts]'
      : `proxyClusters: [{ name: ${problem.name}, serves: [accounts] }]`;
    return `${problem.path}: This OBProxy serves no cluster, so no request would include it. Name its clusters, as in "${example}".`;
  }
  if (problem.kind === 'unknown-cluster') {
    const fix = suggest(problem.written, problem.known) ?? 'Name another cluster of this file.';
    return `${problem.path}: No cluster matches. ${fix}`;
  }
  return `${problem.path}: ${CONSISTENCY_FIXES[problem.kind]}`;
}

function suggest(written: string, known: readonly string[]): string | undefined {
  const input = written.toLowerCase();
  const similar = known.filter((name) => isLikelyTypo(input, name.toLowerCase()));
  const nearest = minBy(similar, (name) => leven(input, name.toLowerCase()));
  return nearest && `Did you mean ${nearest}?`;
}
