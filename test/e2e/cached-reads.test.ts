/** Lists and forms may show cached OCP responses. Decisions never use them. */
import { afterAll, expect, it, vi } from 'vitest';
import { captureEphemeralReply, startAppHarness, submitMoveOutForm } from '../support/app/app-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

const onCachedRead = vi.fn();
const app = await startAppHarness({
  wrapOcp: (ocp) => ({
    ...ocp,
    recent: {
      listClusters: () => ocp.listClusters().finally(onCachedRead),
      listHosts: () => ocp.listHosts().finally(onCachedRead),
      listProxies: () => ocp.listProxies().finally(onCachedRead),
      fetchCluster: (id) => ocp.fetchCluster(id).finally(onCachedRead),
    },
  }),
});
afterAll(() => app.stop());
const { ada, grace } = app;

const runCommand = (text: string) => captureEphemeralReply(ada, () => ada.runCommand(`/moveout ${text}`));

it('uses the cache for the list and the form, but not for an action, a follow-up or the verdict on an OCP', async () => {
  await runCommand('list');
  expect(onCachedRead).toHaveBeenCalled();

  onCachedRead.mockClear();
  app.faults.inject('hz.moveOut', { kind: 'preceded', action: () => app.setHostStatus(4301, 'OFFLINE') });
  const card = await submitMoveOutForm(ada, 'archive_2024');
  expect(onCachedRead).toHaveBeenCalled();

  onCachedRead.mockClear();
  await clickCardAction(grace, card, 'approve');
  await clickCardAction(grace, await waitForCardAction(ada, 'retry', card), 'hand-off');
  await waitForCardAction(ada, 'summary', card);
  // This command also checks the follow-ups.
  await runCommand('status hz');
  expect(onCachedRead).not.toHaveBeenCalled();
});
