/** Direct messages: the credential files, and the news of a request while Slack refuses messages in the channel. */
import type { WebClient } from '@slack/web-api';
import type { MoveRequest } from '../../request/request.ts';
import { Blocked, SlackError } from '../../run/errors.ts';
import type { Delivery } from '../../run/ports/slack.ts';
import type { Bot } from '../bot.ts';
import {
  isSlackRefusal,
  platformError,
  retryAfter,
  tellPrivately,
  wrapSlackError,
} from '../connection/clients.ts';
import { reportError } from '../errors.ts';
import { channel } from '../words/mrkdwn.ts';
import { clusterCode, namesOf, ocpName } from '../words/names.ts';

/** To the requester, to administrators, to those who were asked and to those who have approved. Throws when nobody got it. */
export async function tellDirectly(
  bot: Bot,
  { spec, approvals, id }: MoveRequest,
  texts: readonly string[],
  refusal: unknown,
): Promise<void> {
  const text = [
    `${namesOf(spec, spec.migrations.flat())}: Slack takes no messages of Moveout in ${channel(bot.channel)} (${platformError(refusal)}), so you get them here.`,
    ...texts,
    `\`/moveout status ${id}\` shows the card, and \`/moveout doctor\` says what to do.`,
  ].join('\n');
  const ids = [spec.requester, ...bot.world.admins, ...spec.approvers, ...approvals.map(({ user }) => user)];
  const people = await bot.world.people.peopleIn(ids);
  const sent = await Promise.allSettled(people.map((person) => tellPrivately(bot.clients, { person }, text)));
  for (const result of sent)
    if (result.status === 'rejected') reportError(bot, 'direct message', result.reason, { request: id });
  if (sent.every(({ status }) => status === 'rejected')) throw refusal;
}

/** Sends the file as a direct message: one message a request, and the files of several clusters as replies under it. */
export function createDelivery(client: WebClient): Delivery {
  /** By request id. After a restart the next file begins a message of its own. */
  const threads = new Map<string, string>();
  return {
    async deliver({ id, spec }, move, file, howToOpen) {
      const count = spec.migrations.flat().length;
      const leadOf = (what: string) =>
        `🔑 Passwords of ${what}. ${ocpName(spec.source)} forgets them with the move.`;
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
          initial_comment: `${count > 1 ? `${clusterCode(move)}:` : leadOf(clusterCode(move))} ${howToOpen.replace('FILE', () => file.name)}`,
        });
      } catch (error) {
        const seconds = retryAfter(error);
        if (seconds !== undefined) throw new SlackError(`Slack takes the credential file in ${seconds} s.`);
        if (!isSlackRefusal(error)) throw wrapSlackError(error);
        if (platformError(error) === 'user_disabled')
          throw new Blocked(
            'The requester has left Slack and cannot receive the credential file. Cancel this request and submit a new one.',
          );
        throw new Blocked(
          `Slack does not take the credential file (${platformError(error)}). Allow file uploads and messages from this app.`,
        );
      }
    },
  };
}
