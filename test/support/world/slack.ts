/** The part of Slack's Web API that the engine and the publisher call. Faults appear as HTTP responses. */

import type { FetchFunction } from '@slack/web-api';
import type { ReplyTopic } from '../../../src/slack/views/thread/reply.ts';
import { CHANNEL } from '../slack/ids.ts';
import type { Faults, StartedFault } from './faults.ts';
import type { Journal } from './journal.ts';

export const REQUESTER = 'U0ADA';
export const APPROVER = 'U0GRACE';
/** The approver whom the requester has selected. They approve only a request that needs two approvals. */
export const NOMINEE = 'U0EDSGER';
export const ADMIN = 'U0LINUS';
export const USER_IDS = {
  requester: REQUESTER,
  approver: APPROVER,
  nominee: NOMINEE,
  admin: ADMIN,
  stranger: 'U0EVE',
};

const TEAM = 'T0SHOP';
const FULL_MEMBER = {
  team_id: TEAM,
  deleted: false,
  is_bot: false,
  is_restricted: false,
  is_ultra_restricted: false,
};

/** A message as Slack shows it now. */
export interface Message {
  readonly requestId: string | undefined;
  readonly isCard: boolean;
  text: string;
  /** As JSON. */
  blocks: string;
  isDeleted: boolean;
  isLocked?: boolean;
}

type FetchResponse = Awaited<ReturnType<FetchFunction>>;
type Arguments = Readonly<Record<string, string | undefined>>;

export type FakeSlack = ReturnType<typeof createFakeSlack>;

export function createFakeSlack({ faults, journal }: { faults: Faults; journal: Journal }) {
  /** A message's index is its `ts`. */
  const messages: Message[] = [];
  const hasFault = (mode: StartedFault<'slack'>['mode']) =>
    faults.list('slack').some((fault) => fault.mode === mode);

  function post({ channel = '', thread_ts, text = '', blocks = '' }: Arguments) {
    const isCard = channel === CHANNEL && thread_ts === undefined;
    const parent = messages[Number(thread_ts)];
    if (parent?.isDeleted) return { error: 'message_not_found' };

    // A message's text may also name other requests, so the ID in a button's value comes first.
    const buttonId = /"value":"[\w-]+\|(MO-[0-9A-Z]{6})/.exec(blocks)?.[1];
    const requestId = parent?.requestId ?? buttonId ?? /MO-[0-9A-Z]{6}/.exec(blocks + text)?.[0];
    const message = {
      requestId,
      isCard,
      text,
      blocks,
      isDeleted: false,
    };
    messages.push(message);
    if (channel === CHANNEL) {
      const notified = [...text.matchAll(/<@(\w+)>/g)].map(([, user = '']) => user);
      const topic = readTopic(message);
      journal.add('post', { requestId, place: isCard ? 'card' : 'thread', topic, notified, text });
    } else {
      journal.add('post', {
        requestId,
        place: 'direct',
        topic: undefined,
        notified: [channel.slice(1)],
        text,
      });
    }
    return { ts: String(messages.length - 1) };
  }

  function update({ ts, text = '', blocks = '' }: Arguments) {
    const message = messages[Number(ts)];
    if (message === undefined || message.isDeleted) return { error: 'message_not_found' };
    if (message.isLocked) return { error: 'edit_window_closed' };
    Object.assign(message, { text, blocks });
    return {};
  }

  function shareFiles({ channel_id = '', files = '[]' }: Arguments) {
    if (hasFault('upload-rejected')) return { error: 'file_uploads_disabled' };
    for (const { title } of JSON.parse(files)) {
      journal.add('file', { user: channel_id.slice(1), name: title });
    }
    return {};
  }

  /** Finds the newest card of a request. */
  function findCard(requestId: string): Message | undefined {
    return messages.findLast((message) => message.isCard && message.requestId === requestId);
  }

  const methods: Readonly<Record<string, (args: Arguments) => object>> = {
    'auth.test': () => ({ team_id: TEAM, bot_id: 'B0BOT', user_id: 'U0BOT' }),
    'users.info': ({ user }) => ({
      user: { ...FULL_MEMBER, deleted: user === REQUESTER && hasFault('requester-deactivated') },
    }),
    'conversations.info': () => ({ channel: { is_member: true, is_private: true } }),
    'conversations.members': () => ({ members: [REQUESTER, APPROVER, NOMINEE] }),
    'conversations.open': ({ users }) => ({ channel: { id: `D${users}` } }),
    'chat.postMessage': post,
    'chat.update': update,
    'chat.getPermalink': () => ({ permalink: 'https://slack.invalid/card' }),
    'files.getUploadURLExternal': () => ({ file_id: 'F0FILE', upload_url: 'https://slack.invalid/upload' }),
    upload: () => ({}),
    'files.completeUploadExternal': shareFiles,
  };

  return {
    messages: messages as readonly Message[],
    findCard,
    deleteCard(requestId: string): void {
      const card = findCard(requestId);
      if (card !== undefined) card.isDeleted = true;
    },
    spoilProgress(requestId: string, how: Pick<Partial<Message>, 'isDeleted' | 'isLocked'>): void {
      const isProgress = (message: Message) =>
        message.requestId === requestId && readTopic(message)?.kind === 'progress';
      Object.assign(messages.findLast(isProgress) ?? {}, how);
    },
    /** Calls a method, and fails as `fetch` does. */
    call(method: string, body: unknown): FetchResponse | Promise<FetchResponse> {
      const args: Arguments = Object.fromEntries(new URLSearchParams(typeof body === 'string' ? body : ''));
      if (hasFault('down')) throw createFetchError('ECONNREFUSED');
      if (hasFault('rate-limited')) return toResponse(429, {});
      const isRejected =
        hasFault('channel-rejects') && method.startsWith('chat.') && args.channel === CHANNEL;
      const result = isRejected
        ? { error: 'not_in_channel' }
        : (methods[method]?.(args) ?? { error: 'unknown_method' });
      if (hasFault('lost-response')) throw createFetchError('ECONNRESET');
      return toResponse(200, { ok: !('error' in result), ...result });
    },
  };
}

/** The invariants read every message's topic in every check, and parsing it each time is slow. */
const topics = new WeakMap<Message, { readonly blocks: string; readonly topic: ReplyTopic | undefined }>();

/** Reads what a reply is about from the ID of its first block. */
export function readTopic(message: Message): ReplyTopic | undefined {
  const { blocks, isCard } = message;
  if (topics.get(message)?.blocks !== blocks) {
    const id = isCard || blocks === '' ? undefined : JSON.parse(blocks)[0]?.block_id;
    topics.set(message, { blocks, topic: id && JSON.parse(id) });
  }
  return topics.get(message)?.topic;
}

function createFetchError(code: string): TypeError {
  return new TypeError('fetch failed', { cause: Object.assign(new Error(code), { code }) });
}

const HEADERS = new Headers({ 'retry-after': '30' });

/** A real `Response` would read its body through a stream, which is slow. */
export function toResponse(status: number, body: object): FetchResponse {
  return { status, headers: HEADERS, text: async () => JSON.stringify(body) } as unknown as FetchResponse;
}
