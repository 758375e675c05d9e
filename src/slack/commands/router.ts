/** The slash command `/moveout`: the words that people can type after it, with the answers to `help` and `doctor`. */
import type { App } from '@slack/bolt';
import { ACTION_KINDS } from '../../domain/actions/available-actions.ts';
import { REQUEST_ID_PATTERN } from '../../domain/request/events.ts';
import { SlackError } from '../../ports/errors.ts';
import { buildMessage, type MessageContent } from '../blocks/builders.ts';
import type { SlackContext } from '../context.ts';
import { openForm } from '../form/loader.ts';
import { authorizeViewer } from '../users/view-access.ts';
import { handleDoctorCommand } from './doctor.ts';
import { handleHistoryCommand } from './history.ts';
import { handleListCommand } from './list.ts';
import { handleStatusCommand } from './status.ts';

interface Subcommand {
  readonly name: string;
  readonly usage?: string;
  readonly help: string;
  handle(slack: SlackContext, argument: string, userId: string): Promise<MessageContent> | MessageContent;
  /** Also for members of the workspace who are not in the channel. */
  readonly isOpenToWorkspace?: true;
}

export const SUBCOMMANDS: readonly Subcommand[] = [
  { name: 'list', usage: '[part of a name]', help: 'the clusters of every OCP', handle: handleListCommand },
  {
    name: 'status',
    usage: '[cluster, request or OCP]',
    help: 'what waits and runs now; can an OCP be switched off?',
    handle: handleStatusCommand,
  },
  { name: 'history', usage: '[cluster]', help: 'the last move-outs', handle: handleHistoryCommand },
  {
    name: 'doctor',
    help: 'is everything set up as it should be?',
    handle: handleDoctorCommand,
    isOpenToWorkspace: true,
  },
  { name: 'help', help: 'this text', handle: () => renderHelp(), isOpenToWorkspace: true },
];

function renderHelp(): MessageContent {
  const commands = SUBCOMMANDS.map(
    ({ name, usage = '', help }) => `\`/moveout ${`${name} ${usage}`.trim()}\` ${help}`,
  );
  const first = '`/moveout [cluster]` asks for a move-out';
  return buildMessage('Move an OceanBase cluster out of OCP, with approval.', [first, ...commands]);
}

export function registerCommands(app: App, slack: SlackContext): void {
  // Any name: some teams rename the command in their Slack manifest.
  app.command(/^\//, async ({ command, ack, respond }) => {
    await ack();
    const userId = command.user_id;
    // No name is longer, and an answer may repeat it.
    const { subcommand, argument } = parseCommand(command.text.trim().slice(0, 300).split(/\s+/));
    if (subcommand === undefined) return openForm(slack, command.trigger_id, { userId, selection: argument });
    const denial = await authorizeViewer(
      slack,
      userId,
      subcommand.name,
      subcommand.isOpenToWorkspace ? 'member' : 'viewer',
    );
    const response =
      denial === undefined ? await subcommand.handle(slack, argument, userId) : buildMessage(denial);
    await respond({ ...response, response_type: 'ephemeral' }).catch((cause: unknown) => {
      throw new SlackError('The response to a command could not be sent.', { cause });
    });
  });
}

/** The command that was typed, and what stands behind it; without a command it names a cluster to move out. */
function parseCommand(words: readonly string[]): {
  readonly subcommand?: Subcommand;
  readonly argument: string;
} {
  const [first = '', ...rest] = words;
  const subcommand = SUBCOMMANDS.find(({ name }) => name === first.toLowerCase());
  if (subcommand !== undefined) return { subcommand, argument: rest.join(' ') };
  if (REQUEST_ID_PATTERN.test(first.toUpperCase())) return parseCommand(['status', first]);
  // `cancel payments` and the like show the card, which has the buttons.
  const isCardAction = ACTION_KINDS.some((kind) => kind === first.toLowerCase());
  return isCardAction && rest.length > 0 ? parseCommand(['status', ...rest]) : { argument: words.join(' ') };
}
