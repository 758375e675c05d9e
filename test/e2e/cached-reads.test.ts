/** Lists and forms may show cached OCP responses. Decisions never use them. */
import { afterAll, beforeEach, expect, it } from 'vitest';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import { captureEphemeralReply, startAppHarness, submitMoveOutForm } from '../support/app-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

let cachedReadCount = 0;

function wrapOcp(ocp: OcpClient): OcpClient {
  function count<T>(read: Promise<T>): Promise<T> {
    cachedReadCount += 1;
    return read;
  }
  const reads: Pick<OcpClient, 'listClusters' | 'fetchCluster' | 'listHosts'> = {
    listClusters: () => count(ocp.listClusters()),
    fetchCluster: (id) => count(ocp.fetchCluster(id)),
    listHosts: () => count(ocp.listHosts()),
  };
  return { ...ocp, recent: reads };
}

const app = await startAppHarness({ wrapOcp });
afterAll(() => app.stop());
beforeEach(() => {
  cachedReadCount = 0;
});
const { ada, grace } = app;

const runCommand = (text: string) => captureEphemeralReply(ada, () => ada.runCommand(`/moveout ${text}`));

it('lists clusters from the cache', async () => {
  await runCommand('list');
  expect(cachedReadCount).toBeGreaterThan(0);
});

it('decides without the cache whether an OCP can be decommissioned', async () => {
  await runCommand('status hz');
  expect(cachedReadCount).toBe(0);
});

it('loads the form from the cache, but confirms an action and checks its follow-ups without it', async () => {
  app.faults.inject('hz.moveOut', { kind: 'preceded', action: () => app.setHostStatus(4301, 'OFFLINE') });
  const card = await submitMoveOutForm(ada, 'archive_2024');
  expect(cachedReadCount).toBeGreaterThan(0);

  cachedReadCount = 0;
  await clickCardAction(grace, card, 'approve');
  await clickCardAction(grace, await waitForCardAction(ada, 'retry', card), 'hand-off');
  await waitForCardAction(ada, 'summary', card);
  await runCommand('status');
  expect(cachedReadCount).toBe(0);
});
