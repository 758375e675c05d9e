/** Kills the bot repeatedly during migrations, and checks that the guarantees in docs/specification.md still hold. */

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import PQueue from 'p-queue';
import type { OcpSimulator } from '../../../src/simulators/ocp/simulator.ts';
import type { MessageSnapshot } from '../../../src/simulators/slack/shared/protocol.ts';
import type { CardAction } from '../../../src/slack/ids.ts';
import { selectNoTarget, submitMigrationForm } from '../../support/app/app-harness.ts';
import { ENCRYPTION_KEY } from '../../support/ocp/example-secrets.ts';
import {
  type ChaosHarness,
  type ChaosHarnessOptions,
  startChaosHarness,
} from '../../support/process/chaos-harness.ts';
import { getMessageText } from '../../support/slack/block-text.ts';
import {
  clickCardButton,
  listCardActions,
  waitForCard,
  waitForCardAction,
} from '../../support/slack/card-driver.ts';
import { waitForClosingMessage } from '../../support/slack/closing-message.ts';
import { FIELDS } from '../../support/slack/ids.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { createSeed, createSeededRandom } from '../../support/system/random.ts';
import { waitUntil } from '../../support/system/wait-until.ts';

const CLUSTERS_PER_ROUND = 6;
/** About how long a migration takes. Each disruption comes at a random moment within this time of an approval. */
const MIGRATION_MS = 2_500;
/** Serializes the operator's clicks, because a user can work in only one modal at a time. */
const operatorQueue = new PQueue({ concurrency: 1 });
const LONG_WAIT = { timeoutMs: 120_000 };
/** After a kill interrupts an operation, Moveout searches for its task for five minutes before it stalls. */
const STALL_WAIT = { timeoutMs: 420_000 };

interface ChaosOptions extends ChaosHarnessOptions {
  /** Reproduces the timing of an earlier run. Defaults to a random seed. */
  readonly seed?: number;
  readonly report?: (line: string) => void;
}

/**
 * Runs the chaos test and returns a description of each violated guarantee. With a database, it rotates between
 * a kill, a suspension and a database crash.
 */
export async function runChaosTest(
  kills: number,
  { seed = createSeed(), report = () => undefined, ...harnessOptions }: ChaosOptions = {},
): Promise<string[]> {
  const { database } = harnessOptions;
  const perRound = database === undefined ? 5 : 1;
  const rounds = Math.ceil(kills / perRound);
  const random = createSeededRandom(seed);
  // One cluster stays, as an OCP's metadata cluster would. If a kill loses the response to the very last
  // move-out, an empty source looks like an outage, and Moveout rightly asks an operator.
  const harness = await startChaosHarness(rounds * CLUSTERS_PER_ROUND + 1, harnessOptions);
  const disruptions = [harness.killAndRestart];
  if (database !== undefined) disruptions.push(harness.suspendLeader, () => database.crashAndRestart(8_000));
  const violations: string[] = [];
  try {
    for (let round = 0; round < rounds; round += 1) {
      const names = Array.from(
        { length: CLUSTERS_PER_ROUND },
        (_, index) => `c${round * CLUSTERS_PER_ROUND + index + 1}`,
      );
      const disrupt = disruptions[round % disruptions.length] ?? harness.killAndRestart;
      const roundViolations = await runRound(harness, names, perRound, async () => {
        await sleep(random() * MIGRATION_MS);
        await disrupt();
      });
      violations.push(...roundViolations);
      report(
        `round ${round + 1} of ${rounds}: ${roundViolations.length === 0 ? 'no violations' : roundViolations.join(' ')}`,
      );
    }
  } finally {
    report(`The longest downtime was ${Math.max(...harness.downtimesMs)} ms.`);
    await harness.close();
  }
  return violations.map((violation) => `seed ${seed}: ${violation}`);
}

async function runRound(
  harness: ChaosHarness,
  names: readonly string[],
  disruptionCount: number,
  disrupt: () => Promise<void>,
): Promise<string[]> {
  const { url } = harness.slack;
  const [ada, grace] = [new UserDriver(url, 'U0ADA'), new UserDriver(url, 'U0GRACE')];
  const cards: MessageSnapshot[] = [];
  // Every second cluster is migrated to the target. The others are only moved out.
  for (const [index, name] of names.entries()) cards.push(await submitRequest(ada, name, index % 2 === 1));
  // A new migration starts before each disruption, so that none of them hits an idle bot.
  for (const [index, card] of cards.entries()) {
    await approve(grace, card);
    if (index >= cards.length - disruptionCount) await disrupt();
  }
  for (const card of cards) await approveAgainIfLost(grace, card);
  const completionViolations = await Promise.all(names.map((name) => driveToCompletion(ada, grace, name)));
  const invariantViolations = await Promise.all(
    names.map((name, index) => checkInvariants(harness, ada, name, index % 2 === 1)),
  );
  const threadViolations = await Promise.all(cards.map((card) => checkThread(ada, card)));
  return [...completionViolations, ...invariantViolations, ...threadViolations].flat();
}

async function approve(grace: UserDriver, card: MessageSnapshot): Promise<void> {
  // No modal opens if the request is already approved, or if the bot has not reconnected to Slack yet.
  const confirmation = await openConfirmation(grace, card, 'approve');
  await confirmation?.submit().catch(() => undefined);
}

/** A disruption may lose an approval, so this repeats it until the card shows it. */
async function approveAgainIfLost(grace: UserDriver, card: MessageSnapshot): Promise<void> {
  await waitUntil(
    async () => {
      if (!listCardActions(await grace.refetchMessage(card)).includes('approve')) return true;
      await approve(grace, card);
      return undefined;
    },
    () => `The request was never approved: ${getMessageText(card)}`,
    { ...LONG_WAIT, intervalMs: 500 },
  );
}

/** Clicks a button of the card, and returns the confirmation modal if one opens soon. */
async function openConfirmation(grace: UserDriver, card: MessageSnapshot, action: CardAction) {
  // Close any modal that an earlier click left open.
  await (await grace.fetchTopModal())?.close();
  return clickCardButton(grace, card, action)
    .then(() => grace.waitForView(({ view }) => view.submit !== undefined, { timeoutMs: 5_000 }))
    .catch(() => undefined);
}

async function submitRequest(ada: UserDriver, name: string, hasTarget: boolean): Promise<MessageSnapshot> {
  await ada.runCommand(`/moveout ${name}`);
  const form = await ada.waitForView((modal) => modal.hasField(FIELDS.phrase), LONG_WAIT);
  if (!hasTarget) await selectNoTarget(form);
  const { errors } = await submitMigrationForm(ada);
  if (Object.keys(errors).length > 0) throw new Error(`The form was rejected: ${JSON.stringify(errors)}`);
  const posted = await waitForCardAction(ada, 'approve', `${name}:1`, LONG_WAIT).catch(
    async (cause: unknown) => {
      throw new Error(`No card was posted. The modal shows: ${(await ada.fetchTopModal())?.text()}`, {
        cause,
      });
    },
  );
  await (await ada.fetchTopModal())?.close();
  return posted;
}

/** Retries whenever the card needs attention, until the migration ends. Returns any violations. */
async function driveToCompletion(ada: UserDriver, grace: UserDriver, name: string): Promise<string[]> {
  const isSettled = (card: MessageSnapshot) =>
    listCardActions(card).some(
      (action) => action === 'summary' || action === 'request-again' || isRetry(action),
    );
  // An unexpected observation is debounced for a minute, and clicks are denied until then.
  for (let attempt = 0; attempt < 60; attempt += 1) {
    const card = await waitForCard(ada, `${name}:1`, isSettled, STALL_WAIT).catch(() => undefined);
    if (card === undefined) return [`${name} never finished.`];
    const actions = listCardActions(card);
    if (actions.includes('request-again')) return [`${name} did not move: ${getMessageText(card)}`];
    const retry = actions.find(isRetry);
    if (retry === undefined) return [];
    await operatorQueue.add(() => retryStalledMigration(grace, card, retry));
    await sleep(1_500);
  }
  return [`${name} kept stalling.`];
}

const RETRIES: readonly CardAction[] = [
  'retry',
  'resend',
  'take-over-anyway',
  'retry-blocked',
  'retry-backups',
];
const isRetry = (action: CardAction | undefined) => RETRIES.some((retry) => retry === action);

async function retryStalledMigration(
  grace: UserDriver,
  card: MessageSnapshot,
  retry: CardAction,
): Promise<void> {
  // The migration may have resumed automatically, and not every click opens a confirmation modal.
  const view = await openConfirmation(grace, card, retry);
  // The modal asks for the password only if the OCP needs it.
  if (view?.hasField(FIELDS.rootPassword)) await view.type(FIELDS.rootPassword, 'example-sys');
  await view?.submit();
}

/** Checks that each operation ran once, the credentials were delivered, and the key is not on disk. */
async function checkInvariants(
  harness: ChaosHarness,
  ada: UserDriver,
  name: string,
  hasTarget: boolean,
): Promise<string[]> {
  const files = (await ada.fetchDirectMessages()).flatMap((message) => message.files ?? []);
  const moveOutCount = countTasks(harness.hz, /^Move out/, name);
  const takeoverCount = countTasks(harness.sh, /^Take over/, name);
  return [
    ...(moveOutCount === 1 ? [] : [`${name} was moved out ${moveOutCount} times.`]),
    ...(takeoverCount === (hasTarget ? 1 : 0) ? [] : [`${name} was taken over ${takeoverCount} times.`]),
    ...(files.some((file) => file.name.includes(`-${name}-`))
      ? []
      : [`The credentials of ${name} were never delivered.`]),
    ...((await isOnDisk(harness.dataDir, ENCRYPTION_KEY)) ? ['The encryption key is on disk.'] : []),
  ];
}

/** Checks that no thread message is missing. Duplicates are allowed. */
async function checkThread(ada: UserDriver, card: MessageSnapshot): Promise<string[]> {
  const results = [
    // The request for approval, and the approval.
    ada.waitForReply(card, /^@U0GRACE/, LONG_WAIT),
    ada.waitForReply(card, /^👍 (Grace Hopper|@U0GRACE)/, LONG_WAIT),
    waitForClosingMessage(ada, card, LONG_WAIT),
  ].map((reply) =>
    reply.then(
      () => [],
      (error: unknown) => [`A message is missing: ${error}`],
    ),
  );
  return (await Promise.all(results)).flat();
}

function countTasks({ state }: OcpSimulator, title: RegExp, cluster: string): number {
  return state().tasks.filter(
    ({ record, subject }) =>
      title.test(record.name) && subject?.cluster.name === cluster && record.operation !== 'ROLLBACK',
  ).length;
}

async function isOnDisk(directory: string, secret: string): Promise<boolean> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  const contents = await Promise.all(files.map((file) => readFile(file).catch(() => Buffer.alloc(0))));
  return contents.some((bytes) => bytes.includes(secret));
}
