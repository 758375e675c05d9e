/** The bot is killed again and again while clusters move; the promises of the README hold all the same. */

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import PQueue from 'p-queue';
import type { LocalOcp } from '../../src/simulators/ocp/local-ocp.ts';
import type { MessageSnapshot } from '../../src/simulators/slack/page/protocol.ts';
import { press } from '../support/cards.ts';
import type { DatabaseServer } from '../support/database-server.ts';
import { messageText } from '../support/flatten-blocks.ts';
import { Person } from '../support/person.ts';
import { newSeed, randomOf } from '../support/random.ts';
import { alone, askIntoSh, KEY } from '../support/scene.ts';
import { openTown, type Town } from './town.ts';

const CHANNEL = 'C0ONCALL';
const ROOT = /^Password of root@sys/;
const AT_ONCE = 6;
/** So long do they take at least. */
const MOVE_MS = 17_500;
/** Grace has one screen for all clusters. */
const hands = new PQueue({ concurrency: 1 });
const PATIENT = { timeoutMs: 120_000 };
/** A call that a kill has cut off is looked for during five minutes before people are asked. */
const UNTIL_ASKED = { timeoutMs: 420_000 };

interface KillOptions {
  /** Repeats the times of an earlier run; else they are new. */
  readonly seed?: number;
  readonly say?: (line: string) => void;
  /** With it two bots run: one is killed, then one is held up, then the database dies, and so on. */
  readonly database?: DatabaseServer;
}

/** Gives what did not hold, as sentences; none when everything did. */
export async function runKills(
  kills: number,
  { seed = newSeed(), say = () => undefined, database }: KillOptions = {},
): Promise<string[]> {
  const perRound = database === undefined ? 5 : 1;
  const rounds = Math.ceil(kills / perRound);
  const random = randomOf(seed);
  const town = await openTown(rounds * AT_ONCE, database);
  const strikes = [town.killAndStart];
  if (database !== undefined)
    strikes.push(
      () => town.holdUp(40_000),
      () => database.loseFor(8_000),
    );
  const violations: string[] = [];
  try {
    for (let round = 0; round < rounds; round += 1) {
      const names = Array.from({ length: AT_ONCE }, (_, at) => `c${round * AT_ONCE + at + 1}`);
      const strike = strikes[round % strikes.length] ?? town.killAndStart;
      const found = await playRound(town, names, async () => {
        for (let count = 0; count < perRound; count += 1) {
          await pause(200 + (random() * MOVE_MS) / perRound);
          await strike();
        }
      });
      violations.push(...found);
      say(`round ${round + 1} of ${rounds}: ${found.length === 0 ? 'every claim held' : found.join(' ')}`);
    }
  } finally {
    say(`Nobody worked for at most ${Math.max(...town.pausesMs)} ms: ${town.pausesMs.join(', ')}`);
    await town.close();
  }
  return violations.map((one) => `seed ${seed}: ${one}`);
}

async function playRound(
  town: Town,
  names: readonly string[],
  disturb: () => Promise<void>,
): Promise<string[]> {
  const { url } = town.slack;
  const [ada, grace] = [new Person(url, 'U0ADA'), new Person(url, 'U0GRACE')];
  const cards: MessageSnapshot[] = [];
  // Every second cluster goes into the other OCP.
  for (const [at, name] of names.entries()) cards.push(await ask(ada, name, at % 2 === 1));
  for (const card of cards) await approve(grace, card);
  await disturb();
  // Whoever sees that the click was lost with the bot clicks again.
  for (const card of cards)
    if (messageText(await ada.reread(card)).startsWith('⏳')) await approve(grace, card);
  const ended = await Promise.all(names.map((name) => finish(ada, grace, name)));
  const held = await Promise.all(names.map((name, at) => check(town, ada, name, at % 2 === 1)));
  const told = await Promise.all(cards.map((card) => checkThread(ada, card)));
  return [...ended, ...held, ...told].flat();
}

async function approve(grace: Person, card: MessageSnapshot): Promise<void> {
  // It may be approved since it was read.
  await press(grace, card, 'approve').catch(() => undefined);
}

async function ask(ada: Person, name: string, into: boolean): Promise<MessageSnapshot> {
  await ada.command(`/moveout ${name}`);
  const opened = await ada.waitForView(/Type move out/, PATIENT);
  if (!into) await alone(opened);
  const { errors } = await askIntoSh(ada);
  if (Object.keys(errors).length > 0) throw new Error(`The form was refused: ${JSON.stringify(errors)}`);
  const card = new RegExp(`^⏳ .*\\b${name}:1\\b`);
  const posted = await ada.waitForMessage(CHANNEL, card, PATIENT).catch(async (cause: unknown) => {
    throw new Error(`The form came back: ${(await ada.openView())?.text()}`, { cause });
  });
  await (await ada.openView())?.close();
  return posted;
}

/** What people do whom the card asks for help; then the cluster must have moved. */
async function finish(ada: Person, grace: Person, name: string): Promise<string[]> {
  // Replies in the thread mention people first.
  const isCard = new RegExp(`^(✅|⚠|❓|❌|🚫|⌛) [^@]*\\b${name}:1\\b`);
  // A surprise is looked at again after a minute, and a click is refused until then.
  for (let help = 0; help < 60; help += 1) {
    const card = await ada.waitForMessage(CHANNEL, isCard, UNTIL_ASKED).catch(() => undefined);
    if (card === undefined) return [`${name} never came to an end.`];
    const text = messageText(card);
    if (MOVED.test(text)) return [];
    if (/^(🚫|⌛)/.test(text)) return [`${name} did not move: ${text}`];
    await hands.add(() => helped(grace, card));
    await pause(1_500);
  }
  return [`${name} asked for help again and again.`];
}

/** Out of its OCP alone, or into the other one. */
const MOVED = /^(✅|⚠) .*(has moved|is in OCP sh)/;

async function helped(grace: Person, card: MessageSnapshot): Promise<void> {
  const label = /\bSend Again\b/.test(messageText(card)) ? 'Send Again' : 'Retry';
  // A click replaces the modal of the one before.
  await (await grace.openView())?.close();
  // It may have gone on by itself meanwhile, and not every click is followed by a question.
  const view = await grace
    .clickButton(card, label)
    .then(() => grace.waitForView(({ view }) => view.submit !== undefined, { timeoutMs: 5_000 }))
    .catch(() => undefined);
  // The OCP says first what it needs.
  if (/root@sys/.test(view?.text() ?? '')) await view?.type(ROOT, 'example-sys');
  await view?.submit();
}

/** Out once, in once, after its credentials, and nothing secret on disk. */
async function check(town: Town, ada: Person, name: string, into: boolean): Promise<string[]> {
  const files = (await ada.directMessages()).flatMap((message) => message.files ?? []);
  const out = tasksOf(town.hz, /^Move out/, name);
  const taken = tasksOf(town.sh, /^Take over/, name);
  return [
    ...(out === 1 ? [] : [`${name} was moved out ${out} times.`]),
    ...(taken === (into ? 1 : 0) ? [] : [`${name} was taken over ${taken} times.`]),
    ...(files.some((file) => file.name.startsWith(`${name}-`))
      ? []
      : [`The credentials of ${name} never came.`]),
    ...((await isOnDisk(town.dataFolder, KEY)) ? ['The encryption key is on disk.'] : []),
  ];
}

/** A message may come twice; none is missing. */
async function checkThread(ada: Person, card: MessageSnapshot): Promise<string[]> {
  const lines = [/can you approve/, /approved\./, MOVED].map((line) =>
    ada.waitForReply(card, line, PATIENT).then(
      () => [],
      (error: unknown) => [`A message is missing: ${error}`],
    ),
  );
  return (await Promise.all(lines)).flat();
}

function tasksOf({ state }: LocalOcp, title: RegExp, cluster: string): number {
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
