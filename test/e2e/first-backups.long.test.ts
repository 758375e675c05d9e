/** Follows docs/runbook.md with generated clusters whose tenants back up to NFS, and a V4.3.5 target. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildRehearsalInventory } from '../fixtures/large-inventory.ts';
import { captureEphemeralReply, openForm, submitMigrationForm } from '../support/app-harness.ts';
import { spawnBot } from '../support/bot-process.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import {
  clickCardAction,
  confirmCredentialImport,
  confirmFollowUps,
  waitForCardAction,
} from '../support/slack/card-driver.ts';
import { SlackSimulatorControls } from '../support/slack/control-client.ts';
import { FIELDS } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';
import { selectAllClusters } from '../support/slack/picker-driver.ts';
import { UserDriver } from '../support/slack/user-driver.ts';
import { createTempDir } from '../support/temp-directory.ts';

const CLUSTER_COUNT = 9;
const PATIENT = { timeoutMs: 300_000 };

async function startRehearsal(clusterCount: number) {
  const file = join(await createTempDir(), 'rehearsal.json');
  await writeFile(file, JSON.stringify(buildRehearsalInventory(clusterCount)));
  const demo = spawnBot({ MOVEOUT_LOCAL_PORT: '0', MOVEOUT_OCP_PACE_MS: '0', MOVEOUT_INVENTORY: file });
  onTestFinished(async () => {
    demo.kill('SIGTERM');
    await demo.exited;
  });
  const url = await demo.waitForOutput(/http:\/\/127\.0\.0\.1:\d+\//, PATIENT);
  const [ada, grace] = [new UserDriver(url, 'U0ADA'), new UserDriver(url, 'U0GRACE')];

  /** Takes a form to the end of its request, and returns how many schedules were promised, or 0 if it forecast manual work. */
  async function migrate(form: ModalDriver, connectionMode = 'direct'): Promise<number> {
    const [forecast = 'no forecast'] = /Backups:.*/.exec(form.text()) ?? [];
    await submitMigrationForm(ada, { connectionMode });
    const card = await waitForCardAction(ada, 'approve', 'OCP sh', PATIENT);
    expect(getMessageText(card)).toContain(forecast);
    await clickCardAction(grace, card, 'approve');
    if (form.hasField(FIELDS.canary) && form.listChecked(FIELDS.canary).length > 0)
      await clickCardAction(ada, await waitForCardAction(ada, 'resume', card, PATIENT), 'resume');
    const finished = await waitForCardAction(ada, 'summary', card, PATIENT);
    await confirmCredentialImport(ada, finished);
    if (connectionMode === 'proxy') await confirmFollowUps(ada, finished, 'obproxy-takeover');
    return Number(/(\d+) schedules?\.$/.exec(forecast)?.[1] ?? 0);
  }
  const fetchStatus = () => captureEphemeralReply(ada, () => ada.runCommand('/moveout status hz'));
  return { ada, migrate, fetchStatus, controls: new SlackSimulatorControls(url) };
}

it('leaves no backup work in the console, as the approvers were told', { timeout: 900_000 }, async () => {
  const { ada, migrate, fetchStatus, controls } = await startRehearsal(CLUSTER_COUNT);
  let keptCount = await migrate(await openForm(ada, 'shop01'));
  const commands = [...(await fetchStatus()).matchAll(/^\/moveout (.+)$/gm)];
  expect(commands).toHaveLength(3);
  for (const [, clusters = ''] of commands) {
    await controls.runConsoleActions(`move-proxy-out/hz/${clusters.split(' ')[0]}`);
    keptCount += await migrate(await openForm(ada, clusters), 'proxy');
  }
  keptCount += await migrate(await selectAllClusters(ada));

  expect(keptCount).toBe(buildRehearsalInventory(CLUSTER_COUNT).backups?.length);
  expect(await controls.listConsoleActions()).toEqual([]);
  expect(await fetchStatus()).toMatch(/^✅/);
  expect(await controls.listRejectedCalls()).toEqual([]);
});

it('starts no backup if the box is unchecked, and lets the shutdown wait for one', async () => {
  const { ada, migrate, fetchStatus, controls } = await startRehearsal(1);
  const form = await openForm(ada, 'shop01');
  await form.waitForChange(() => form.uncheck(FIELDS.firstBackups));
  expect(await migrate(form)).toBe(0);
  expect(await fetchStatus()).not.toMatch(/^✅/);
  await controls.runConsoleActions('back-up-now/sh/shop01:1');
  expect(await fetchStatus()).toMatch(/^✅/);
});
