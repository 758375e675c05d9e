/** The initial data of a simulated OCP, loaded from a YAML or JSON file. */

import { readFile } from 'node:fs/promises';
import { isPlainObject } from 'es-toolkit';
import { parseDocument } from 'yaml';
import type * as z from 'zod';
import { formatSystemError } from '../../../lib/errors.ts';
import { tryParseJson } from '../../../ocp/http/response.ts';
import { SetupError } from '../../../ports/errors.ts';
import type { Inventory } from '../state/inventory.ts';
import { completeInventory } from './completion.ts';
import { findInconsistencies } from './consistency.ts';
import { formatFieldFix, formatInconsistency, formatIssue, formatSyntaxError } from './error-text.ts';
import { inventoryFileSchema } from './schema.ts';

const EXAMPLE_FILE = 'docs/examples/inventory.yaml';
/** An entry with more unknown fields than this was pasted from elsewhere, and not mistyped. */
const MAX_MISSPELLED_FIELDS = 3;

/**
 * Loads an inventory file, and derives what it leaves out. The same content always gives the same inventory.
 *
 * @throws {@link SetupError} listing each invalid field, but never its value, which may be a password.
 */
export async function loadInventory(file: string): Promise<Inventory> {
  const subject = `The inventory ${file}`;
  const createFieldError = (lines: readonly string[]) =>
    new SetupError([`${subject} is not valid. Fix these fields:`, ...lines].join('\n  '));

  const content = await readFile(file).catch((error: unknown) => {
    throw new SetupError(
      `${subject} cannot be read: ${formatSystemError(error)}. Check the path and its permissions.`,
    );
  });
  const parsed = parseContent(subject, content);
  if (parsed === null) throw new SetupError(`${subject} is empty. Start from ${EXAMPLE_FILE}.`);
  if (!(isPlainObject(parsed) && 'clusters' in parsed)) {
    throw new SetupError(`${subject} has no section named "clusters". Start from ${EXAMPLE_FILE}.`);
  }

  const { data, error } = inventoryFileSchema.safeParse(parsed, { error: formatFieldFix });
  // zod reports an entry after those inside it, so the last one is an outermost one.
  const pasted = error?.issues.findLast(isPastedEntry);
  if (pasted !== undefined) {
    const message = `It has many fields that Moveout does not know. Keep only those that ${EXAMPLE_FILE} shows.`;
    throw createFieldError([formatIssue({ ...pasted, message })]);
  }
  if (data === undefined) throw createFieldError(error.issues.map(formatIssue));

  const inventory = completeInventory(data);
  const inconsistencies = findInconsistencies(data, inventory);
  if (inconsistencies.length > 0) throw createFieldError(inconsistencies.map(formatInconsistency));
  return inventory;
}

function isPastedEntry(issue: z.core.$ZodIssue): boolean {
  return issue.code === 'unrecognized_keys' && issue.keys.length > MAX_MISSPELLED_FIELDS;
}

function parseContent(subject: string, content: Buffer): unknown {
  // Windows PowerShell redirects output as UTF-16.
  if (content.includes(0)) throw new SetupError(`${subject} is not UTF-8 text. Save it as UTF-8.`);

  // At this level, the parser prints no warning. At `silent`, it would also overlook a second document.
  const document = parseDocument(content.toString(), { logLevel: 'error', merge: true });
  const [problem] = [...document.errors, ...document.warnings];
  if (problem !== undefined) throw new SetupError(`${subject} ${formatSyntaxError(problem)}`);

  try {
    // In JSON, null means "absent", as in OCP's responses. In YAML, it is a forgotten value.
    return tryParseJson(content) ?? document.toJS();
  } catch {
    // The parser's error quotes the alias.
    throw new SetupError(
      `${subject} has an unusable YAML alias. Put quotes around a value that begins with "*".`,
    );
  }
}
