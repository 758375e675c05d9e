/** Routes the `/moveout` slash command to its subcommands. */

import type { App } from '@slack/bolt';
import { ACTION_KINDS, REQUEST_ID_PATTERN } from '../../domain/request/events.ts';
import { SlackError } from '../../ports/errors.ts';
import type { SlackContext } from '../context.ts';
import { openForm } from '../form/loader.ts';
import { buildMessage, buildSection, type MessageContent } from '../text/blocks.ts';
import type { SubcommandName } from '../text/usage.ts';
import { renderHelp, SKIPPED_RECORDS_WARNING } from '../views/commands/commands.ts';
import { handleDoctorCommand } from './doctor.ts';
import { handleHistoryCommand } from './history.ts';
import { handleListCommand } from './list.ts';
import { handleActionCommand, handleStatusCommand } from './status.ts';
import { authorizeViewer } from './view-access.ts';

interface Subcommand {
  readonly name: SubcommandName;
  handle(slack: SlackContext, argument: string, userId: string): Promise<MessageContent> | MessageContent;
  /** Set if workspace members outside the channel may use the subcommand, too. */
  readonly isOpenToWorkspace?: true;
}

export const SUBCOMMANDS: readonly Subcommand[] = [
  { name: 'list', handle: warnIfIncomplete(handleListCommand) },
  { name: 'status', handle: warnIfIncomplete(handleStatusCommand) },
  { name: 'history', handle: warnIfIncomplete(handleHistoryCommand) },
  { name: 'doctor', handle: handleDoctorCommand, isOpenToWorkspace: true },
  { name: 'help', handle: renderHelp, isOpenToWorkspace: true },
];

/** A cluster with one of these names is requested by its key, like one that is named after a subcommand. */
const ACTION_WORDS = [...ACTION_KINDS, 'stop', 'abort', 'continue', 'rollback'];

/** Registers the slash command. Text that is not a subcommand opens the request form. */
export function registerCommands(app: App, slack: SlackContext): void {
  // Any command name matches, because some teams rename the command in their Slack manifest.
  app.command(/^\//, async ({ command, ack, respond }) => {
    await ack();
    const userId = command.user_id;
    // A name that is copied from a message keeps its code or bold markup.
    const text = command.text.replaceAll(/[`*]/g, '');
    // The input is truncated to bound the search for similar names. The keys of a full request still fit.
    const words = text.trim().slice(0, 4_000).split(/\s+/);
    const { subcommand, argument } = parseCommand(words);
    if (subcommand === undefined) return openForm(slack, command.trigger_id, { userId, selection: argument });
    const role = subcommand.isOpenToWorkspace ? 'member' : 'viewer';
    const denial = await authorizeViewer(slack, userId, subcommand.name, role);
    const response =
      denial === undefined ? await subcommand.handle(slack, argument, userId) : buildMessage(denial);
    await respond({ ...response, response_type: 'ephemeral' }).catch((cause: unknown) => {
      throw new SlackError('The response to a command could not be sent.', { cause });
    });
  });
}

/**
 * Splits the input into a subcommand and its argument. Without a subcommand, the argument is a cluster name.
 */
function parseCommand(words: readonly string[]): {
  readonly subcommand?: Subcommand;
  readonly argument: string;
} {
  const [first = '', ...rest] = words;
  const subcommand = SUBCOMMANDS.find(({ name }) => name === first.toLowerCase());
  if (subcommand !== undefined) return { subcommand, argument: rest.join(' ') };
  if (REQUEST_ID_PATTERN.test(first.toUpperCase())) return parseCommand(['status', first]);
  if (!ACTION_WORDS.includes(first.toLowerCase())) return { argument: words.join(' ') };
  return {
    subcommand: { name: 'status', handle: warnIfIncomplete(handleActionCommand) },
    argument: rest.join(' '),
  };
}

/** Makes a subcommand that shows stored records say so if some were skipped. */
function warnIfIncomplete(handle: Subcommand['handle']): Subcommand['handle'] {
  return async (slack, ...args) => {
    const response = await handle(slack, ...args);
    if (!slack.engine.hasSkippedRecords()) return response;
    return {
      text: SKIPPED_RECORDS_WARNING,
      blocks: [buildSection(SKIPPED_RECORDS_WARNING), ...response.blocks],
    };
  };
}
