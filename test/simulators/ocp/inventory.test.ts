/** The file behind MOVEOUT_INVENTORY may hold passwords. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadInventory } from '../../../src/simulators/ocp/state/inventory.ts';
import { createTempDir } from '../../support/temp-directory.ts';

it.each([
  [
    'a password that is a number',
    '{"clusters":[],"hosts":[],"credentials":[{"password":4711}]}',
    /password$/m,
  ],
  ['no file', undefined, /ENOENT/],
  ['a file that breaks off', '{"credentials":[{"password":"4711"', /expected object/],
])('An inventory is refused with %s, and no value is told', async (_what, content, says) => {
  const file = join(await createTempDir(), 'inventory.json');
  if (content !== undefined) await writeFile(file, content);
  const fault = await loadInventory(file).catch((error: unknown) => String(error));
  expect(fault).toMatch(says);
  expect(fault).toContain(file);
  expect(fault).not.toContain('4711');
});
