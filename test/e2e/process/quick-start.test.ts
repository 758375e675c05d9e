/** Follows the README's quick start with the built program. CI also runs this on Windows and macOS. */
import { expect, it } from 'vitest';
import { fillRequestForm, openForm } from '../../support/app-harness.ts';
import { clickCardAction, waitForCardAction } from '../../support/slack/card-driver.ts';
import { SlackSimulatorControls } from '../../support/slack/control-client.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { startCommand } from './command.ts';

it('migrates payments from hz to sh in the demo, without a warning', async () => {
  const demo = await startCommand('start', { MOVEOUT_OCP_PACE_MS: '0' });
  const url = await demo.waitForOutput(/http:\/\/127\.0\.0\.1:\d+\//);
  expect((await fetch(`${url}page.js`)).status).toBe(200);

  const ada = new UserDriver(url, 'U0ADA');
  const form = await openForm(ada, 'payments');
  await fillRequestForm(form, { key: 'Demo-Key-2026' });
  await form.submit();

  const card = await waitForCardAction(ada, 'approve', 'payments');
  await clickCardAction(new UserDriver(url, 'U0GRACE'), card, 'approve');
  await waitForCardAction(ada, 'summary', card);

  const { ocps } = await new SlackSimulatorControls(url).fetchOcpPanel();
  const managers = ocps.filter(({ clusters }) => clusters.some(({ key }) => key === 'payments:1001'));
  expect(managers).toMatchObject([{ name: 'sh', clusters: [{ status: 'RUNNING' }] }]);
  expect(demo.stderr()).toBe('');
});
