/** Shows a request's summary, or sends it as a file if Slack has no room for it. */

import { SlackError } from '../../ports/errors.ts';
import type { StoredRequest } from '../../ports/storage.ts';
import { reportError } from '../client/error-reporter.ts';
import { getPlatformErrorCode, isPermanentSlackError } from '../client/errors.ts';
import { fetchUserName } from '../client/user-directory.ts';
import { createRequestView, type ListenerContext } from '../context.ts';
import { MAX_MESSAGE_SECTIONS, packLines } from '../text/blocks.ts';
import { listMentionedUsers, toPlainText } from '../text/plain-text.ts';
import { formatSummary, formatSummaryNotSent, formatSummarySent } from '../views/modals/summary.ts';

/** A modal's limit is 250 kB, and a Chinese character takes three bytes. */
const MAX_SECTIONS = { message: MAX_MESSAGE_SECTIONS, modal: 25 } as const;

/** Who has asked for a summary, and where the answer appears. */
interface SummaryReader {
  readonly userId: string;
  readonly surface: keyof typeof MAX_SECTIONS;
}

/**
 * Resolves to the mrkdwn that answers a user who may view the request: the summary, or the notice that they got it
 * by direct message. If the file cannot be sent, the answer is an error and as much of the summary as fits.
 */
export async function deliverSummary(
  slack: ListenerContext,
  { request, events }: StoredRequest,
  { userId, surface }: SummaryReader,
): Promise<string[]> {
  const lines = formatSummary(createRequestView(slack, request), events);
  const sections = packLines(lines);
  if (sections.length <= MAX_SECTIONS[surface]) return sections;

  const filename = `${request.id}-summary.txt`;
  const mrkdwn = `${lines.join('\n')}\n`;
  const text = toPlainText(mrkdwn, await fetchUserNames(slack, listMentionedUsers(mrkdwn)));

  try {
    await sendFile(slack, { userId, filename, text });
    return [formatSummarySent(filename)];
  } catch (error) {
    reportError(slack, 'summary file', error, { request: request.id, user: userId });
    const rejectionCode = isPermanentSlackError(error) ? getPlatformErrorCode(error) : undefined;
    return [formatSummaryNotSent(rejectionCode), ...sections.slice(0, MAX_SECTIONS[surface])];
  }
}

/** A file cannot show mentions. A user whose name cannot be fetched is known by their ID. */
async function fetchUserNames(
  { clients }: ListenerContext,
  ids: readonly string[],
): Promise<Map<string, string>> {
  const names = new Map<string, string>();
  for (const id of ids) {
    names.set(id, await fetchUserName(clients.interactive, id).catch(() => id));
  }
  return names;
}

async function sendFile(
  { clients }: ListenerContext,
  { userId, filename, text }: { readonly userId: string; readonly filename: string; readonly text: string },
): Promise<void> {
  const { channel } = await clients.background.conversations.open({ users: userId });
  if (channel?.id === undefined) throw new SlackError('Slack did not open a direct message.');

  await clients.background.filesUploadV2({
    channel_id: channel.id,
    filename,
    title: filename,
    file: Buffer.from(text),
  });
}
