/** Direct messages: credential files, and request updates while Slack rejects posts to the channel. */

import type { WebClient } from '@slack/web-api';
import { splitUsersAndGroups } from '../../domain/actions/permissions.ts';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { getClusterLabel } from '../../domain/status/cluster-status.ts';
import { PreconditionError, SlackError } from '../../ports/errors.ts';
import type { CredentialDelivery } from '../../ports/slack.ts';
import { reportError } from '../client/error-reporter.ts';
import {
  getPlatformErrorCode,
  getRetryAfterSeconds,
  isPermanentSlackError,
  wrapSlackError,
} from '../client/errors.ts';
import { sendPrivateMessage } from '../client/web-client.ts';
import type { SlackContext } from '../context.ts';
import {
  formatChannelFallback,
  formatCredentialComment,
  formatCredentialThreadIntro,
} from '../views/thread/direct-messages.ts';

/**
 * Sends updates that the channel rejected to the requester, the administrators and the approvers.
 *
 * @throws `channelError`, if no recipient could be reached.
 */
export async function notifyByDirectMessage(
  slack: SlackContext,
  { spec, approvals, id }: MigrationRequest,
  texts: readonly string[],
  channelError: unknown,
): Promise<void> {
  const text = formatChannelFallback({
    requestId: id,
    clusterLabels: spec.migrations.flat().map((cluster) => getClusterLabel(spec, cluster)),
    channel: slack.channel,
    errorCode: getPlatformErrorCode(channelError),
    texts,
  });

  const adminUsers = splitUsersAndGroups(slack.admins).users;
  const ids = [spec.requester, ...adminUsers, ...spec.approvers, ...approvals.map(({ user }) => user)];
  const { userIds } = await slack.users.expandGroups(ids);

  // One recipient who cannot be reached must not keep the message from the others.
  const results = await Promise.allSettled(
    userIds.map((userId) => sendPrivateMessage(slack.clients, { userId }, text)),
  );
  for (const result of results) {
    if (result.status === 'rejected') reportError(slack, 'direct message', result.reason, { request: id });
  }

  if (results.every(({ status }) => status === 'rejected')) throw channelError;
}

/**
 * Creates the {@link CredentialDelivery} that uploads credential files to the requester by direct message.
 * The files of a request with several clusters share one thread.
 */
export function createCredentialDelivery(client: WebClient): CredentialDelivery {
  /** The `ts` of each request's parent message. After a restart, the next file starts a new thread. */
  const threadsByRequest = new Map<string, string>();

  return {
    async deliver({ id, spec }, clusterSpec, file, importInstructions) {
      const clusterCount = spec.migrations.flat().length;
      try {
        const conversation = await client.conversations.open({ users: spec.requester });
        const channel = conversation.channel?.id;
        if (channel === undefined) {
          throw new SlackError('Slack did not open a direct message with the requester.');
        }

        if (clusterCount > 1 && !threadsByRequest.has(id)) {
          const { ts = '' } = await client.chat.postMessage({
            channel,
            text: formatCredentialThreadIntro(spec.source, clusterCount),
          });
          threadsByRequest.set(id, ts);
        }

        const threadTs = threadsByRequest.get(id);
        const destination = threadTs ? { channel_id: channel, thread_ts: threadTs } : { channel_id: channel };
        await client.filesUploadV2({
          ...destination,
          filename: file.name,
          title: file.name,
          file: Buffer.from(file.bytes),
          initial_comment: formatCredentialComment(spec, getClusterKey(clusterSpec), importInstructions),
        });
      } catch (error) {
        throw toDeliveryError(error);
      }
    },
  };
}

/**
 * Translates the error of a failed upload: to a {@link SlackError} if a later attempt may succeed, and to a
 * {@link PreconditionError} if someone must act first. An error that is not Slack's stays as it is.
 */
function toDeliveryError(error: unknown): unknown {
  const seconds = getRetryAfterSeconds(error);
  if (seconds !== undefined) {
    return new SlackError(
      `Slack is limiting uploads, and will accept the credential file in ${seconds} seconds.`,
    );
  }
  if (!isPermanentSlackError(error)) return wrapSlackError(error);

  const code = getPlatformErrorCode(error);
  if (code === 'user_disabled') {
    return new PreconditionError(
      'The requester has left Slack and cannot receive the credential file. Cancel this request and submit a new one.',
    );
  }
  return new PreconditionError(
    `Slack rejected the credential file (${code}). Allow file uploads and messages from this app.`,
  );
}
