/** An older OCP that exports credentials only in its console and has no move-out options. */

import { expect, it } from 'vitest';
import { fillRequestForm, openForm, selectNoTarget, waitForForm } from '../support/app/app-harness.ts';
import { startApp } from '../support/app/test-app.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';

it('requires the user to confirm the manual credential export, and names the OBProxy', async () => {
  const { ada } = await startApp({
    wrapOcp: (ocp) => ({ ...ocp, needsManualExport: true, hasMoveOutOptions: async () => false }),
  });
  await (await openForm(ada, 'orders:1002')).click(BUTTONS.withStandbys);
  const form = await selectNoTarget(await waitForForm(ada));
  expect(form.hasField(FIELDS.key)).toBe(false);
  expect(form.text()).toContain('obproxy_orders');
  await fillRequestForm(form);
  await form.submit();
  expect(Object.keys(form.errors)).toEqual([FIELDS.exported]);
});
