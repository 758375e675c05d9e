/** The MOVEOUT_INVENTORY file, which describes the simulated source OCP, hz. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { assert, describe, expect, it, onTestFinished } from 'vitest';
import { createInProcessTransport } from '../../../../src/simulators/ocp/simulator.ts';
import { loadInventory } from '../../../../src/simulators/ocp/state/inventory.ts';
import { buildInventory } from '../../../support/ocp/large-inventory.ts';
import { openInProcessOcps } from '../../../support/ocp/ocp-harness.ts';
import { createTempDir } from '../../../support/system/temp-directory.ts';

async function writeInventoryFile(content: string): Promise<string> {
  const file = join(await createTempDir(), 'inventory.json');
  await writeFile(file, content);
  return file;
}

describe('the error for an unusable file', () => {
  /** The file may contain passwords, so an error must not quote any value. */
  const VALUE = 471_147_114_711;

  it.each([
    {
      // The problem with a field is reported in a line that ends with the field's name.
      flaw: 'a password that is a number',
      content: `{"clusters":[],"hosts":[],"credentials":[{"password":${VALUE}}]}`,
      problem: /password$/m,
    },
    {
      flaw: 'a cluster without its OceanBase ID',
      content: `{"clusters":[{"id":${VALUE},"name":"shop"}]}`,
      problem: /obClusterId$/m,
    },
    // A version needs dots, as in 4.3.5.
    { flaw: 'an incomplete version', content: `{"clusters":[],"version":"${VALUE}"}`, problem: /version$/m },
    { flaw: 'truncated JSON', content: `{"credentials":[{"password":"${VALUE}"`, problem: /not valid JSON/ },
  ])('names the file and the problem, but no value, for $flaw', async ({ content, problem }) => {
    const file = await writeInventoryFile(content);

    const message = await loadInventory(file).catch(String);

    expect(message).toMatch(problem);
    expect(message).toContain(`${file} in MOVEOUT_INVENTORY`);
    expect(message).not.toContain('47114711');
  });

  it('names a file that is missing', async () => {
    const file = join(await createTempDir(), 'inventory.json');

    const message = await loadInventory(file).catch(String);

    expect(message).toContain('ENOENT');
    expect(message).toContain(`${file} in MOVEOUT_INVENTORY`);
  });
});

describe("the file's version", () => {
  const inventory = buildInventory(['shop']);
  const [shop] = inventory.clusters;
  const [host] = inventory.hosts;
  assert(shop && host);
  /** Sent directly, because Moveout's client would leave out what an old version does not accept. */
  const moveOutThatDeletesHost = {
    method: 'POST',
    path: `/api/v2/ob/clusters/${shop.id}/moveOut`,
    body: { deleteHostIds: [host.id] },
  } as const;

  async function openWithVersion(version: string | undefined) {
    const { simulators, stop } = await openInProcessOcps(
      await writeInventoryFile(JSON.stringify({ ...inventory, version })),
    );
    onTestFinished(stop);
    return simulators;
  }

  it('defaults to 4.3.5, the first version whose move-out accepts the hosts to delete', async () => {
    const { hz } = await openWithVersion(undefined);

    await createInProcessTransport(hz).send(moveOutThatDeletesHost, 1_000);

    expect(await hz.ocp.fetchVersion()).toBe('4.3.5');
    expect(hz.state().tasks).toMatchObject([{ deleteHostIds: [host.id] }]);
  });

  it('makes a source before 4.3.5 ignore the hosts to delete', async () => {
    const { hz } = await openWithVersion('4.3.3');

    await createInProcessTransport(hz).send(moveOutThatDeletesHost, 1_000);

    expect(await hz.ocp.fetchVersion()).toBe('4.3.3');
    expect(hz.state().tasks).toMatchObject([{ deleteHostIds: [] }]);
  });

  it('does not affect the target, which is always 4.4.1', async () => {
    const { sh } = await openWithVersion('4.3.3');

    expect(await sh.ocp.fetchVersion()).toBe('4.4.1');
  });
});
