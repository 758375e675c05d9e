/** Makes a thread match its plan. Each message is posted before the cursor records it, so a crash loses none. */

import type { Cursor } from '../../ports/storage.ts';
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
  /** Stores changes to the cursor. */
  save(changes: Partial<Cursor>): Promise<void>;
  /** Posts a reply. Resolves to its `ts`, unless it cannot be edited. */
  post(reply: Reply): Promise<string | undefined>;
  /** Edits a reply unless it is up to date. */
  edit(ts: string, reply: Reply): Promise<EditResult>;
}

export async function syncThread(thread: Thread, plan: readonly PlannedMessage[]): Promise<void> {
  for (const message of plan) {
    if (message.kind === 'once') await postOnce(thread, message);
    if (message.kind === 'current') await keepCurrent(thread, message);
    if (message.kind === 'alert') await updateAlert(thread, message);
  }
}

async function postOnce(thread: Thread, { reply, cursor }: TimelineEntry): Promise<void> {
  if (reply !== undefined) await thread.post(reply);
  await thread.save(cursor);
}

async function keepCurrent(thread: Thread, { key, reply }: CurrentMessage): Promise<void> {
  const { messages = {} } = thread.getCursor();
  if (messages[key] !== undefined && (await thread.edit(messages[key], reply)) === 'updated') return;
  const ts = await thread.post(reply);
  if (ts !== undefined) await thread.save({ messages: { ...messages, [key]: ts } });
}

async function updateAlert(thread: Thread, { key, content, post, state }: AlertUpdate): Promise<void> {
  const { [key]: before, ...others } = thread.getCursor().alerts ?? {};
  const postedTs = post && (await thread.post(post));
  if (state !== undefined) {
    const channelTs = post?.isBroadcast ? postedTs : state.channelTs;
    await thread.save({ alerts: { ...others, [key]: { ...state, ts: postedTs ?? state.ts, channelTs } } });
  }
  // The channel must not see an alert end while its cause lasts, so a newer message does not replace that copy.
  if (before?.channelTs !== undefined) await thread.edit(before.channelTs, { ...content, isBroadcast: true });
  if (before?.ts !== undefined && before.ts !== before.channelTs) {
    await thread.edit(before.ts, post && state ? formatClosedAlert(before.summary, 'replaced') : content);
  }
  if (state === undefined) await thread.save({ alerts: others });
}

/** Returns the texts that a plan would post, other than those that need edits, and the cursor after them. */
export async function collectPosts(initial: Cursor, plan: readonly PlannedMessage[]) {
  const cursor = { ...initial };
  const texts: string[] = [];
  const collector: Thread = {
    getCursor: () => cursor,
    save: async (changes) => void Object.assign(cursor, changes),
    post: async ({ text }) => void texts.push(text),
    edit: async () => 'locked',
  };
  await syncThread(
    collector,
    plan.filter(({ kind }) => kind !== 'current'),
  );
  return { texts, cursor };
}
