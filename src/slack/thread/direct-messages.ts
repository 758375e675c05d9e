/** Direct messages: the credential files, and the news of a request while Slack refuses messages in the channel. */
import type { WebClient } from '@slack/web-api';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { PreconditionError, SlackError } from '../../ports/errors.ts';
import type { CredentialDelivery } from '../../ports/slack.ts';
import { formatChannel } from '../blocks/mrkdwn.ts';
import {
  getPlatformErrorCode,
  getRetryAfterSeconds,
  isPermanentSlackError,
  wrapSlackError,
} from '../client/errors.ts';
import { sendPrivateMessage } from '../client/web-client.ts';
import type { SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { formatClusterKey, formatClusterNames, formatOcpName } from '../messages/names.ts';

/** To the requester, to administrators, to those who were asked and to those who have approved. Throws when nobody got it. */
export async function notifyByDirectMessage(
  bot: SlackContext,
  { spec, approvals, id }: MigrationRequest,
  texts: readonly string[],
  refusal: unknown,
): Promise<void> {
  const text = [
    `${formatClusterNames(spec, spec.migrations.flat())}: Slack takes no messages of Moveout in ${formatChannel(bot.channel)} (${getPlatformErrorCode(refusal)}), so you get them here.`,
    ...texts,
    `\`/moveout status ${id}\` shows the card, and \`/moveout doctor\` says what to do.`,
  ].join('\n');
  const ids = [spec.requester, ...bot.engine.admins, ...spec.approvers, ...approvals.map(({ user }) => user)];
  const people = await bot.engine.users.expandGroups(ids);
  const sent = await Promise.allSettled(
    people.map((person) => sendPrivateMessage(bot.clients, { userId: person }, text)),
  );
  for (const result of sent)
    if (result.status === 'rejected') reportError(bot, 'direct message', result.reason, { request: id });
  if (sent.every(({ status }) => status === 'rejected')) throw refusal;
}

/** Sends the file as a direct message: one message a request, and the files of several clusters as replies under it. */
export function createCredentialDelivery(client: WebClient): CredentialDelivery {
  /** By request id. After a restart the next file begins a message of its own. */
  const threads = new Map<string, string>();
  return {
    async deliver({ id, spec }, move, file, howToOpen) {
      const count = spec.migrations.flat().length;
      const leadOf = (what: string) =>
        `🔑 Passwords of ${what}. ${formatOcpName(spec.source)} forgets them with the move.`;
      try {
        const { channel: { id: channel } = {} } = await client.conversations.open({ users: spec.requester });
        if (channel === undefined) throw new SlackError('Slack opened no direct message with the requester.');
        if (count > 1 && !threads.has(id)) {
          const { ts = '' } = await client.chat.postMessage({ channel, text: leadOf(`${count} clusters`) });
          threads.set(id, ts);
        }
        const thread = threads.get(id);
        await client.filesUploadV2({
          ...(thread ? { channel_id: channel, thread_ts: thread } : { channel_id: channel }),
          filename: file.name,
          title: file.name,
          file: Buffer.from(file.bytes),
          initial_comment: `${count > 1 ? `${formatClusterKey(move)}:` : leadOf(formatClusterKey(move))} ${howToOpen.replace('FILE', () => file.name)}`,
        });
      } catch (error) {
        const seconds = getRetryAfterSeconds(error);
        if (seconds !== undefined) throw new SlackError(`Slack takes the credential file in ${seconds} s.`);
        if (!isPermanentSlackError(error)) throw wrapSlackError(error);
        if (getPlatformErrorCode(error) === 'user_disabled')
          throw new PreconditionError(
            'The requester has left Slack and cannot receive the credential file. Cancel this request and submit a new one.',
          );
        throw new PreconditionError(
          `Slack does not take the credential file (${getPlatformErrorCode(error)}). Allow file uploads and messages from this app.`,
        );
      }
    },
  };
}
