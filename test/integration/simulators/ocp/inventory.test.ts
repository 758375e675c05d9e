/** The MOVEOUT_INVENTORY file may contain passwords, so errors must not quote its values. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createInProcessTransport } from '../../../../src/simulators/ocp/simulator.ts';
import { loadInventory } from '../../../../src/simulators/ocp/state/inventory.ts';
import { buildInventory } from '../../../support/ocp/large-inventory.ts';
import { openInProcessOcps } from '../../../support/ocp/ocp-harness.ts';
import { createTempDir } from '../../../support/system/temp-directory.ts';

it.each([
  [
    'a password that is a number',
    '{"clusters":[],"hosts":[],"credentials":[{"password":4711}]}',
    /password$/m,
  ],
  ['a cluster without its ID', '{"clusters":[{"id":4711,"name":"shop"}]}', /obClusterId$/m],
  ['an incomplete version', '{"clusters":[],"version":"4711"}', /version$/m],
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

it.each([
  { version: undefined, reported: '4.3.5', deleteHostIds: [3_000_001] },
  { version: '4.3.3', reported: '4.3.3', deleteHostIds: [] },
])(
  'simulates a source of $reported if the version is $version',
  async ({ version, reported, deleteHostIds }) => {
    const file = join(await createTempDir(), 'inventory.json');
    await writeFile(file, JSON.stringify({ ...buildInventory(['shop']), version }));
    const { simulators, stop } = await openInProcessOcps(file);
    onTestFinished(stop);
    const { hz, sh } = simulators;
    expect(await hz.ocp.fetchVersion()).toBe(reported);
    expect(await sh.ocp.fetchVersion()).toBe('4.4.1');

    const path = '/api/v2/ob/clusters/1000000/moveOut';
    await createInProcessTransport(hz).send(
      { method: 'POST', path, body: { deleteHostIds: [3_000_001] } },
      1_000,
    );
    expect(hz.state().tasks).toMatchObject([{ deleteHostIds }]);
  },
);
