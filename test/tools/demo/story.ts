/**
 * `npm run demo`: migrates `payments` with the built bot, and kills the bot halfway. It exits with 0 only if the
 * simulated OCPs confirm the migration, and have received each operation once.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RequestEvent } from '../../../src/domain/events/events.ts';
import type { OcpSimulator } from '../../../src/simulators/ocp/simulator.ts';
import type { MessageSnapshot } from '../../../src/simulators/slack/shared/protocol.ts';
import { EXAMPLE_PASSWORD } from '../../support/ocp/example-secrets.ts';
import {
  clickCardAction,
  getRequestId,
  listCardActions,
  waitForCardAction,
} from '../../support/slack/card-driver.ts';
import { CHANNEL, FIELDS } from '../../support/slack/ids.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { createProgressFollower, showFilledFields, showFormIntro, showMessage } from './slack-screen.ts';
import { canDetectCrash, deleteLeaseFiles, openStage } from './stage.ts';
import { keepLiveLine, narrate, quote, quoteTyping } from './terminal.ts';

const CONNECTED_PATTERN = /"slack":"connected"|"connected to Slack"/;

const stage = await openStage();
const ada = new UserDriver(stage.slack.url, 'U0ADA');
const grace = new UserDriver(stage.slack.url, 'U0GRACE');

let bot = stage.startBot();
await narrate(
  'Moveout migrates OceanBase clusters between management servers (OCPs). This is the real bot, with a simulated Slack and two simulated OCPs, hz and sh. Everything behind a bar comes from this run.',
  'plain',
);
await bot.waitForOutput(CONNECTED_PATTERN);

const card = await playRequest();
const followProgress = createProgressFollower(ada, card);
await playMoveOut();
await playCrash();
await playRestart();
await playResult();
await stage.exit((await playVerdict()) ? 0 : 1);

async function playRequest(): Promise<MessageSnapshot> {
  await narrate('1. Ada wants to move the cluster payments from OCP hz to OCP sh.');
  await typeSlashCommand('/moveout payments');
  const form = await ada.waitForView((modal) => modal.hasField(FIELDS.phrase));
  await showFormIntro(form);

  await narrate('2. She fills in the form.');
  for (const field of [FIELDS.rootPassword, FIELDS.proxyroPassword]) {
    if (form.hasField(field)) await form.type(field, EXAMPLE_PASSWORD);
  }
  await form.type(FIELDS.key, 'Demo-Key-2026');
  await form.type(FIELDS.reason, 'We are retiring OCP hz.');
  await form.selectUsers(FIELDS.approvers, [grace.id]);
  await form.type(FIELDS.phrase, 'move out');
  await showFilledFields(ada, form);
  await form.submit();
  assert.deepEqual(form.errors, {});

  await narrate('3. The request appears in the channel. Someone else must approve it.');
  const approvalCard = await waitForCardAction(grace, 'approve', 'payments');
  await showMessage(grace, approvalCard);
  return approvalCard;
}

async function playMoveOut(): Promise<void> {
  // The kill comes before OCP hz can report its success, so the bot cannot send the takeover, however busy the machine
  // is.
  let isKilled = false;
  stage.hz.subscribe(() => {
    if (isKilled || stage.hz.state().tasks.at(-1)?.record.status !== 'SUCCESSFUL') return;
    bot.kill('SIGKILL');
    isKilled = true;
  });

  await narrate('4. Grace approves, and the bot reports its progress in the thread.');
  await clickCardAction(grace, card, 'approve');
  await followProgress(() => isKilled);
  keepLiveLine();
}

async function playCrash(): Promise<void> {
  const { signal } = await bot.exited;
  assert.equal(signal, 'SIGKILL', 'The bot stopped before it was killed.');
  assert(!getPaymentsStatus(stage.hz) && !getPaymentsStatus(stage.sh), 'The bot was not killed halfway.');

  await narrate('5. We kill the bot at the worst moment: no OCP manages payments.', 'red');
  await quote(`Process ${bot.pid} ended with ${signal}.`);
  await showPaymentsInOcps();

  const file = `active/${getRequestId(card)}.json`;
  const { events }: { events: RequestEvent[] } = JSON.parse(
    readFileSync(join(stage.dataDirectory, file), 'utf8'),
  );
  await narrate(`6. Its lowdb file, ${file}, says how far it got.`);
  for (const event of events) {
    const [, time] = event.at.split(/[T.]/);
    await quote(`${time}  ${event.type}${'operation' in event ? ` (${event.operation.kind})` : ''}`);
  }
}

async function playRestart(): Promise<void> {
  if (!canDetectCrash()) {
    deleteLeaseFiles(stage.dataDirectory);
    await narrate(
      "On this system, a new bot would wait for the dead one's lease to expire. We delete the lease to save you the wait.",
      'plain',
    );
  }

  bot = stage.startBot();
  await narrate('7. A new process resumes from that file. Nobody clicks anything.');
  await bot.waitForOutput(CONNECTED_PATTERN);
  // The card offers its summary only once the request has ended.
  await followProgress(
    async (isStepRunning) =>
      !isStepRunning && listCardActions(await ada.refetchMessage(card)).includes('summary'),
  );
}

async function playResult(): Promise<void> {
  await narrate('8. The card in the channel now shows the result.');
  await showMessage(ada, await ada.refetchMessage(card));

  await narrate('9. Ada asks what is left to do.');
  const earlier = (await ada.fetchMessages()).map(({ ts }) => ts);
  await typeSlashCommand('/moveout status');
  const status = await ada.waitForMessage(
    CHANNEL,
    ({ ts, thread_ts }) => !thread_ts && !earlier.includes(ts),
  );
  await showMessage(ada, status);
}

/** Returns whether the simulated OCPs confirm the migration. */
async function playVerdict(): Promise<boolean> {
  await narrate('10. Finally, we ask the simulated OCPs themselves.');
  await showPaymentsInOcps();
  for (const path of stage.operations) await quote(`Received POST ${path}`);

  if (getPaymentsStatus(stage.hz) !== undefined || getPaymentsStatus(stage.sh) !== 'RUNNING') {
    await narrate('✗ payments has not moved to OCP sh.', 'red');
    return false;
  }
  // The cluster has moved, so two of the operations are its move-out and its takeover.
  if (stage.operations.length !== 2) {
    await narrate('✗ payments has moved, but an operation was repeated.', 'red');
    return false;
  }
  await narrate('✓ payments has moved. The move-out and the takeover were each sent once.', 'green');
  await narrate('To try it yourself in a browser, run: npm start', 'plain');
  return true;
}

async function typeSlashCommand(command: string): Promise<void> {
  await quoteTyping(command);
  await ada.runCommand(command);
}

async function showPaymentsInOcps(): Promise<void> {
  for (const ocp of [stage.hz, stage.sh]) {
    await quote(`payments in OCP ${ocp.name}: ${getPaymentsStatus(ocp) ?? 'not listed'}`);
  }
}

function getPaymentsStatus(ocp: OcpSimulator): string | undefined {
  return ocp.state().clusters.find(({ name }) => name === 'payments')?.status;
}
