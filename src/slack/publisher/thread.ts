/** Makes a thread match its plan. Each message is posted before the cursor records it, so a crash loses none. */

import type { Cursor } from '../../ports/storage.ts';
import { buildSection } from '../text/blocks.ts';
import { formatChecklistReference } from '../text/follow-ups.ts';
import { formatClosedAlert } from '../views/thread/alerts.ts';
import type { Reply } from '../views/thread/reply.ts';
import type { AlertUpdate } from './alert-lifecycle.ts';
import type { CurrentMessage, PlannedMessage } from './thread-plan.ts';
import type { TimelineEntry } from './timeline.ts';

/** `deleted`: the message is gone. `locked`: the workspace no longer allows editing it. */
export type EditResult = 'updated' | 'deleted' | 'locked';

/** One request's thread in Slack, and the cursor that records what it shows. */
export interface Thread {
  getCursor(): Cursor;
  save(changes: Partial<Cursor>): Promise<void>;
  /** Posts a reply. Resolves to its `ts`, unless it cannot be edited. */
  post(reply: Reply): Promise<string | undefined>;
  /** Edits a reply unless it is up to date. */
  edit(ts: string, reply: Reply): Promise<EditResult>;
  /** Fetches a reply's permalink; `undefined` if Slack gives none. */
  fetchLink(ts: string): Promise<string | undefined>;
}

/** Posts and edits the planned messages in order. It stops at the first failure, so none overtakes another. */
export async function syncThread(thread: Thread, plan: readonly PlannedMessage[]): Promise<void> {
  for (const message of plan) {
    if (message.kind === 'once') await postOnce(thread, message);
    if (message.kind === 'current') await keepCurrent(thread, message);
    if (message.kind === 'alert') await updateAlert(thread, message);
  }
}

async function postOnce(thread: Thread, { reply, cursor }: TimelineEntry): Promise<void> {
  if (reply !== undefined) await thread.post(await appendChecklistLink(thread, reply));
  await thread.save(cursor);
}

/** The plan cannot hold this link, because the checklist may have been posted only a moment ago. */
async function appendChecklistLink(thread: Thread, reply: Reply): Promise<Reply> {
  const checklistTs = thread.getCursor().messages?.checklist;
  if (!reply.linksToChecklist || checklistTs === undefined) return reply;

  const reference = formatChecklistReference(await thread.fetchLink(checklistTs));
  const text = `${reply.text}\n${reference}`;
  return reply.blocks
    ? { ...reply, text, blocks: [...reply.blocks, buildSection(reference)] }
    : { ...reply, text };
}

/** Edits a message, or posts it if it is new, deleted or locked. */
async function keepCurrent(thread: Thread, { key, reply }: CurrentMessage): Promise<void> {
  const { messages = {} } = thread.getCursor();
  const existingTs = messages[key];
  if (existingTs !== undefined) {
    const result = await thread.edit(existingTs, reply);
    if (result === 'updated') return;
  }

  const ts = await thread.post(reply);
  if (ts !== undefined) await thread.save({ messages: { ...messages, [key]: ts } });
}

/** Posts an alert's new message, if it has one, and then brings its earlier messages up to date. */
async function updateAlert(thread: Thread, { key, content, post, state }: AlertUpdate): Promise<void> {
  const { [key]: previous, ...otherAlerts } = thread.getCursor().alerts ?? {};
  const staysOpen = state !== undefined;

  // A new message is recorded at once, so that a failed edit below does not have it posted again.
  const postedTs = post === undefined ? undefined : await thread.post(post);
  if (staysOpen) {
    const ts = postedTs ?? state.ts;
    const channelTs = post?.isBroadcast ? postedTs : state.channelTs;
    await thread.save({ alerts: { ...otherAlerts, [key]: { ...state, ts, channelTs } } });
  }

  // The message that also went to the channel always has the current content, even if a newer one exists.
  // Otherwise, the channel would see the alert end while its cause lasts.
  if (previous?.channelTs !== undefined) {
    await thread.edit(previous.channelTs, { ...content, isBroadcast: true });
  }

  // A message that is only in the thread is current until a newer one, such as a reminder, replaces it.
  if (previous?.ts !== undefined && previous.ts !== previous.channelTs) {
    const isReplaced = post !== undefined && staysOpen;
    await thread.edit(previous.ts, isReplaced ? formatClosedAlert(previous.summary, 'replaced') : content);
  }

  // A closed alert is forgotten last, so that its edits are repeated if one of them fails.
  if (!staysOpen) await thread.save({ alerts: otherAlerts });
}

/**
 * Runs a plan without Slack, for delivery by direct message. Resolves to the texts that it would post, and the
 * cursor after them. The messages that are kept current are left out, because they depend on edits.
 */
export async function collectPosts(
  initialCursor: Cursor,
  plan: readonly PlannedMessage[],
): Promise<{ texts: string[]; cursor: Cursor }> {
  const cursor = { ...initialCursor };
  const texts: string[] = [];
  const collector: Thread = {
    getCursor: () => cursor,
    async save(changes) {
      Object.assign(cursor, changes);
    },
    async post({ text }) {
      texts.push(text);
      return undefined;
    },
    edit: async () => 'locked',
    fetchLink: async () => undefined,
  };

  const postedMessages = plan.filter(({ kind }) => kind !== 'current');
  await syncThread(collector, postedMessages);
  return { texts, cursor };
}
