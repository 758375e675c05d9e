/** The bot is killed again and again while clusters move; the promises of the README hold all the same. */

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import PQueue from 'p-queue';
import type { OcpSimulator } from '../../src/simulators/ocp/simulator.ts';
import type { MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import { ENCRYPTION_KEY, selectNoTarget, submitMigrationForm } from '../support/app-harness.ts';
import type { DatabaseServer } from '../support/database-server.ts';
import { createSeed, createSeededRandom } from '../support/random.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction } from '../support/slack/card-driver.ts';
import { UserDriver } from '../support/slack/user-driver.ts';
import { type ChaosHarness, startChaosHarness } from './environment.ts';

const CHANNEL = 'C0ONCALL';
const ROOT_PASSWORD_LABEL = /^Password of root@sys/;
const CLUSTERS_PER_ROUND = 6;
/** So long do they take at least. */
const MIN_MIGRATION_MS = 17_500;
/** Grace has one screen for all clusters. */
const operatorQueue = new PQueue({ concurrency: 1 });
const LONG_WAIT = { timeoutMs: 120_000 };
/** A call that a kill has cut off is looked for during five minutes before people are asked. */
const STALL_WAIT = { timeoutMs: 420_000 };

interface ChaosOptions {
  /** Repeats the times of an earlier run; else they are new. */
  readonly seed?: number;
  readonly report?: (line: string) => void;
  /** With it two bots run: one is killed, then one is held up, then the database dies, and so on. */
  readonly database?: DatabaseServer;
}

/** Gives what did not hold, as sentences; none when everything did. */
export async function runChaosTest(
  kills: number,
  { seed = createSeed(), report: say = () => undefined, database }: ChaosOptions = {},
): Promise<string[]> {
  const perRound = database === undefined ? 5 : 1;
  const rounds = Math.ceil(kills / perRound);
  const random = createSeededRandom(seed);
  // One cluster stays, as an OCP's metadata cluster would. If concurrent requests emptied the source,
  // Moveout could not tell its empty lists from an outage, and would ask an operator.
  const town = await startChaosHarness(rounds * CLUSTERS_PER_ROUND + 1, database);
  const strikes = [town.killAndRestart];
  if (database !== undefined)
    strikes.push(
      () => town.suspendLeader(40_000),
      () => database.crashAndRestart(8_000),
    );
  const violations: string[] = [];
  try {
    for (let round = 0; round < rounds; round += 1) {
      const names = Array.from(
        { length: CLUSTERS_PER_ROUND },
        (_, at) => `c${round * CLUSTERS_PER_ROUND + at + 1}`,
      );
      const strike = strikes[round % strikes.length] ?? town.killAndRestart;
      const found = await runRound(town, names, async () => {
        for (let count = 0; count < perRound; count += 1) {
          await pause(200 + (random() * MIN_MIGRATION_MS) / perRound);
          await strike();
        }
      });
      violations.push(...found);
      say(`round ${round + 1} of ${rounds}: ${found.length === 0 ? 'every claim held' : found.join(' ')}`);
    }
  } finally {
    say(`Nobody worked for at most ${Math.max(...town.downtimesMs)} ms: ${town.downtimesMs.join(', ')}`);
    await town.close();
  }
  return violations.map((one) => `seed ${seed}: ${one}`);
}

async function runRound(
  town: ChaosHarness,
  names: readonly string[],
  disturb: () => Promise<void>,
): Promise<string[]> {
  const { url } = town.slack;
  const [ada, grace] = [new UserDriver(url, 'U0ADA'), new UserDriver(url, 'U0GRACE')];
  const cards: MessageSnapshot[] = [];
  // Every second cluster goes into the other OCP.
  for (const [at, name] of names.entries()) cards.push(await submitRequest(ada, name, at % 2 === 1));
  for (const card of cards) await approve(grace, card);
  await disturb();
  // Whoever sees that the click was lost with the bot clicks again.
  for (const card of cards)
    if (getMessageText(await ada.refetchMessage(card)).startsWith('⏳')) await approve(grace, card);
  const ended = await Promise.all(names.map((name) => driveToCompletion(ada, grace, name)));
  const held = await Promise.all(names.map((name, at) => checkInvariants(town, ada, name, at % 2 === 1)));
  const told = await Promise.all(cards.map((card) => checkThread(ada, card)));
  return [...ended, ...held, ...told].flat();
}

async function approve(grace: UserDriver, card: MessageSnapshot): Promise<void> {
  // It may be approved since it was read.
  await clickCardAction(grace, card, 'approve').catch(() => undefined);
}

async function submitRequest(ada: UserDriver, name: string, into: boolean): Promise<MessageSnapshot> {
  await ada.runCommand(`/moveout ${name}`);
  const opened = await ada.waitForView(/Type move out/, LONG_WAIT);
  if (!into) await selectNoTarget(opened);
  const { errors } = await submitMigrationForm(ada);
  if (Object.keys(errors).length > 0) throw new Error(`The form was refused: ${JSON.stringify(errors)}`);
  const card = new RegExp(`^⏳ .*\\b${name}:1\\b`);
  const posted = await ada.waitForMessage(CHANNEL, card, LONG_WAIT).catch(async (cause: unknown) => {
    throw new Error(`The form came back: ${(await ada.fetchTopModal())?.text()}`, { cause });
  });
  await (await ada.fetchTopModal())?.close();
  return posted;
}

/** What people do whom the card asks for help; then the cluster must have moved. */
async function driveToCompletion(ada: UserDriver, grace: UserDriver, name: string): Promise<string[]> {
  // Replies in the thread mention people first.
  const isCard = new RegExp(`^(✅|⚠|❓|❌|🚫|⌛) [^@]*\\b${name}:1\\b`);
  // A surprise is looked at again after a minute, and a click is refused until then.
  for (let help = 0; help < 60; help += 1) {
    const card = await ada.waitForMessage(CHANNEL, isCard, STALL_WAIT).catch(() => undefined);
    if (card === undefined) return [`${name} never came to an end.`];
    const text = getMessageText(card);
    if (SUCCESS_PATTERN.test(text)) return [];
    if (/^(🚫|⌛)/.test(text)) return [`${name} did not move: ${text}`];
    await operatorQueue.add(() => retryStalledMigration(grace, card));
    await pause(1_500);
  }
  return [`${name} asked for help again and again.`];
}

/** Out of its OCP alone, or into the other one. */
const SUCCESS_PATTERN = /^(✅|⚠) .*(has moved|is in OCP sh)/;

async function retryStalledMigration(grace: UserDriver, card: MessageSnapshot): Promise<void> {
  const label = /\bSend Again\b/.test(getMessageText(card)) ? 'Send Again' : 'Retry';
  // A click replaces the modal of the one before.
  await (await grace.fetchTopModal())?.close();
  // It may have gone on by itself meanwhile, and not every click is followed by a question.
  const view = await grace
    .clickButton(card, label)
    .then(() => grace.waitForView(({ view }) => view.submit !== undefined, { timeoutMs: 5_000 }))
    .catch(() => undefined);
  // The OCP says first what it needs.
  if (/root@sys/.test(view?.text() ?? '')) await view?.type(ROOT_PASSWORD_LABEL, 'example-sys');
  await view?.submit();
}

/** Out once, in once, after its credentials, and nothing secret on disk. */
async function checkInvariants(
  town: ChaosHarness,
  ada: UserDriver,
  name: string,
  into: boolean,
): Promise<string[]> {
  const files = (await ada.fetchDirectMessages()).flatMap((message) => message.files ?? []);
  const out = countTasks(town.hz, /^Move out/, name);
  const taken = countTasks(town.sh, /^Take over/, name);
  return [
    ...(out === 1 ? [] : [`${name} was moved out ${out} times.`]),
    ...(taken === (into ? 1 : 0) ? [] : [`${name} was taken over ${taken} times.`]),
    ...(files.some((file) => file.name.startsWith(`${name}-`))
      ? []
      : [`The credentials of ${name} never came.`]),
    ...((await isOnDisk(town.dataDir, ENCRYPTION_KEY)) ? ['The encryption key is on disk.'] : []),
  ];
}

/** A message may come twice; none is missing. */
async function checkThread(ada: UserDriver, card: MessageSnapshot): Promise<string[]> {
  const lines = [/can you approve/, /approved\./, SUCCESS_PATTERN].map((line) =>
    ada.waitForReply(card, line, LONG_WAIT).then(
      () => [],
      (error: unknown) => [`A message is missing: ${error}`],
    ),
  );
  return (await Promise.all(lines)).flat();
}

function countTasks({ state }: OcpSimulator, title: RegExp, cluster: string): number {
  return state().tasks.filter(
    ({ record, subject }) =>
      title.test(record.name) && subject?.cluster.name === cluster && record.operation !== 'ROLLBACK',
  ).length;
}

async function isOnDisk(folder: string, secret: string): Promise<boolean> {
  const names = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = names.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  const contents = await Promise.all(files.map((file) => readFile(file).catch(() => Buffer.alloc(0))));
  return contents.some((bytes) => bytes.includes(secret));
}
