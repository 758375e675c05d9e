/** The MOVEOUT_INVENTORY file, which describes the simulated source OCP, hz. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { assert, describe, expect, it, onTestFinished } from 'vitest';
import { createInProcessTransport } from '../../../../src/simulators/ocp/simulator.ts';
import { buildInventory } from '../../../support/ocp/large-inventory.ts';
import { openInProcessOcps } from '../../../support/ocp/ocp-harness.ts';
import { createTempDir } from '../../../support/system/temp-directory.ts';

async function writeInventoryFile(content: string): Promise<string> {
  const file = join(await createTempDir(), 'inventory.json');
  await writeFile(file, content);
  return file;
}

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
