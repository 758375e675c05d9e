/** The MOVEOUT_INVENTORY file may contain passwords, so errors must not quote its values. */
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
  ['a cluster without its ID', '{"clusters":[{"id":4711,"name":"shop"}]}', /obClusterId$/m],
  ['a missing file', undefined, /ENOENT/],
  ['truncated JSON', '{"credentials":[{"password":"4711"', /not valid JSON/],
])('rejects an inventory with %s without revealing its values', async (_name, content, expectedMessage) => {
  const file = join(await createTempDir(), 'inventory.json');
  if (content !== undefined) await writeFile(file, content);
  const message = await loadInventory(file).catch((error: unknown) => String(error));
  expect(message).toMatch(expectedMessage);
  expect(message).toContain(`${file} in MOVEOUT_INVENTORY`);
  expect(message).not.toContain('4711');
});
