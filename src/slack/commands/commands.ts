/** The slash command `/moveout`: the words that people can type after it, with the answers to `help` and `doctor`. */
import type { App } from '@slack/bolt';
import pTimeout from 'p-timeout';
import { REQUEST_ID } from '../../request/events.ts';
import { ACTION_KINDS } from '../../request/which-buttons.ts';
import { CheckFailedError, SlackError } from '../../run/errors.ts';
import type { Bot, Checkup } from '../bot.ts';
import { reportError } from '../errors.ts';
import { openForm } from '../form/open.ts';
import { authorizeViewer, whyNotView } from '../people/who-may-view.ts';
import { type Message, message } from '../words/elements.ts';
import { escapeText } from '../words/mrkdwn.ts';
import { answerHistory, answerList, answerStatus } from './list-status-history.ts';

interface Command {
  readonly word: string;
  readonly about?: string;
  readonly help: string;
  answer(bot: Bot, typed: string, person: string): Promise<Message> | Message;
  /** Also for members of the workspace who are not in the channel. */
  readonly isForAll?: true;
}

export const COMMANDS: readonly Command[] = [
  { word: 'list', about: '[part of a name]', help: 'the clusters of every OCP', answer: answerList },
  {
    word: 'status',
    about: '[cluster, request or OCP]',
    help: 'what waits and runs now; can an OCP be switched off?',
    answer: answerStatus,
  },
  { word: 'history', about: '[cluster]', help: 'the last move-outs', answer: answerHistory },
  { word: 'doctor', help: 'is everything set up as it should be?', answer: answerDoctor, isForAll: true },
  { word: 'help', help: 'this text', answer: () => helpMessage(), isForAll: true },
];

function helpMessage(): Message {
  const commands = COMMANDS.map(
    ({ word, about = '', help }) => `\`/moveout ${`${word} ${about}`.trim()}\` ${help}`,
  );
  const first = '`/moveout [cluster]` asks for a move-out';
  return message('Move an OceanBase cluster out of OCP, with approval.', [first, ...commands]);
}

export function registerCommands(app: App, bot: Bot): void {
  // Any name: some teams rename the command in their Slack manifest.
  app.command(/^\//, async ({ command, ack, respond }) => {
    await ack();
    const person = command.user_id;
    // No name is longer, and an answer may repeat it.
    const { asked, about } = meant(command.text.trim().slice(0, 300).split(/\s+/));
    if (asked === undefined) return openForm(bot, command.trigger_id, { person, target: about });
    const because = await authorizeViewer(bot, person, asked.word, asked.isForAll ? 'member' : 'viewer');
    const answer = because === undefined ? await asked.answer(bot, about, person) : message(because);
    await respond({ ...answer, response_type: 'ephemeral' }).catch((cause: unknown) => {
      throw new SlackError('The response to a command could not be sent.', { cause });
    });
  });
}

/** The command that was typed, and what stands behind it; without a command it names a cluster to move out. */
function meant(words: readonly string[]): { readonly asked?: Command; readonly about: string } {
  const [first = '', ...rest] = words;
  const asked = COMMANDS.find(({ word }) => word === first.toLowerCase());
  if (asked !== undefined) return { asked, about: rest.join(' ') };
  if (REQUEST_ID.test(first.toUpperCase())) return meant(['status', first]);
  // `cancel payments` and the like show the card, which has the buttons.
  const isButton = ACTION_KINDS.some((kind) => kind === first.toLowerCase());
  return isButton && rest.length > 0 ? meant(['status', ...rest]) : { about: words.join(' ') };
}

/** What is wrong first, then how much else is fine. */
async function answerDoctor(bot: Bot, _: string, person: string): Promise<Message> {
  const isMember = (await whyNotView(bot, person)) === undefined;
  const checkups = bot.checkups.filter(({ isForMembers }) => isMember || !isForMembers);
  const wrong: string[] = [];
  const hints: string[] = [];
  const examine = async ({ about, look }: Checkup) => {
    try {
      const hint = await pTimeout(look(), {
        milliseconds: 8_000,
        message: new CheckFailedError('No answer within 8 s.'),
      });
      if (hint !== undefined) hints.push(`💡 *${about}*: ${escapeText(hint, 700)}`);
    } catch (error) {
      wrong.push(`❌ *${about}*: ${escapeText(reportError(bot, 'doctor', error), 2_000)}`);
    }
  };
  await Promise.all(checkups.map(examine));
  const well = checkups.length - wrong.length;
  const lead = wrong.length === 0 ? '✓ All' : `❌ ${wrong.length} to mend, the other`;
  return message(`${lead} ${well} checks are fine.`, [...wrong, ...hints]);
}
