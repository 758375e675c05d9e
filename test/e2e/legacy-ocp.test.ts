/** An older OCP that exports credentials only in its console and has no move-out options. */

import { describe, expect, it } from 'vitest';
import { fillRequestForm, openForm, selectNoTarget, waitForForm } from '../support/app/app-harness.ts';
import { startApp } from '../support/app/test-app.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';

describe('the form for an older OCP', () => {
  it('asks for no key, names the OBProxy, and is rejected until the user confirms the export in the console', async () => {
    const { ada } = await startApp({
      wrapOcp: (ocp) => ({ ...ocp, needsManualExport: true, hasMoveOutOptions: async () => false }),
    });

    // The primary orders:1002 moves only together with its standby. The OBProxy obproxy_orders serves it.
    await (await openForm(ada, 'orders:1002')).click(BUTTONS.withStandbys);
    const form = await selectNoTarget(await waitForForm(ada));

    // Moveout exports no credentials here, so it has nothing to encrypt.
    expect(form.hasField(FIELDS.key)).toBe(false);
    expect(form.text()).toContain('obproxy_orders');

    // This fills in everything except the checkbox that confirms the export.
    await fillRequestForm(form);
    await form.submit();
    expect(Object.keys(form.errors)).toEqual([FIELDS.exported]);
  });
});
