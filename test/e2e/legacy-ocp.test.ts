/** An older OCP that exports credentials only in its console and has no move-out options. */

import { expect, it } from 'vitest';
import { fillRequestForm, selectNoTarget, startAppHarness } from '../support/app-harness.ts';
import { BUTTONS } from '../support/slack/ids.ts';

it('requires the user to confirm the manual credential export and the impact on OBProxies', async () => {
  const manualExportInstructions = 'Export the credentials in the OCP console.';
  const { ada, stop } = await startAppHarness({
    wrapOcp: (ocp) => ({ ...ocp, manualExportInstructions, hasMoveOutOptions: async () => false }),
  });
  await ada.runCommand('/moveout orders:1002');
  await (await ada.waitForView(/cannot move/)).click(BUTTONS.withStandbys);
  const form = await selectNoTarget(await ada.waitForView(/Type move out/));
  expect(form.view.blocks.some(({ block_id: id }) => id === 'key')).toBe(false);
  await fillRequestForm(form);
  await form.submit();
  expect(Object.keys(form.errors).sort()).toEqual([expect.stringContaining('obproxy_orders'), 'Credentials']);
  await stop();
});
