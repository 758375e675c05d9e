import type { FileSnapshot, MessageSnapshot } from '../shared/protocol.ts';
import { buildStateValues } from '../shared/state-values.ts';
import { renderBlocks } from './blocks.ts';
import { renderDate } from './dates.ts';
import { createElement, createNotice, type KeyedChild } from './dom.ts';
import { renderMrkdwn } from './mrkdwn.ts';
import { findUser, getUserName, isReply, type PageState, toHref } from './state.ts';

/** Converts messages to keyed list items. */
export function toMessageItems(
  state: PageState,
  messages: readonly MessageSnapshot[],
  pane: 'channel' | 'thread',
): KeyedChild[] {
  const channelMessages = state.messages.get(state.channel.id) ?? [];
  return messages.map((message) => {
    const replyCount = channelMessages.filter(
      (candidate) => isReply(candidate) && candidate.thread_ts === message.ts && !candidate.ephemeral,
    ).length;
    const parentText =
      message.broadcast && pane === 'channel'
        ? (channelMessages.find(({ ts }) => ts === message.thread_ts)?.text ?? 'This message was deleted.')
        : undefined;
    return {
      key: message.ts,
      data: [message, replyCount, parentText],
      build: () => renderMessage(state, message, replyCount, parentText),
    };
  });
}

function renderMessage(
  state: PageState,
  message: MessageSnapshot,
  replyCount: number,
  parentText?: string,
): HTMLElement {
  const { workspace } = state;
  const { user: userId, ts, channel, blocks = [], files = [], text, edited, ephemeral } = message;
  const body = createElement('div', { class: 'blocks' });
  if (blocks.length === 0)
    body.append(createElement('div', { class: 'text' }, ...renderMrkdwn(text, workspace)));
  else {
    const container = { kind: 'message', channel, ts } as const;
    renderBlocks(body, blocks, { workspace, container, values: buildStateValues(blocks) });
  }
  const isBot = findUser(workspace, userId)?.kind === 'bot';
  const avatar = renderAvatar(getUserName(workspace, userId));
  avatar.classList.toggle('bot', isBot);
  return createElement(
    'li',
    { class: `message notice-scope ${ephemeral ? 'ephemeral' : ''}`, attributes: { 'data-ts': ts } },
    avatar,
    createElement(
      'div',
      { class: 'message-body' },
      createElement('strong', {}, getUserName(workspace, userId)),
      ...(isBot ? [createElement('small', { class: 'tag' }, 'App')] : []),
      createElement('small', {}, renderDate(Number(ts), '{time}')),
      ...(edited ? [createElement('small', {}, '(edited)')] : []),
      ...(ephemeral ? [createElement('small', {}, 'Only visible to you')] : []),
      ...(message.broadcast ? [renderBroadcastNote(state, message, parentText)] : []),
      body,
      ...files.map((file) => renderFile(file, workspace.me.id)),
      createNotice(),
      ...(ephemeral || isReply(message) ? [] : [renderThreadLink(state, message, replyCount)]),
    ),
  );
}

/** In the channel, a broadcast reply links to its thread by `parentText`. In the thread, that is undefined. */
function renderBroadcastNote(
  { route, workspace }: PageState,
  { thread_ts: thread }: MessageSnapshot,
  parentText: string | undefined,
): HTMLElement {
  if (parentText === undefined) return createElement('p', { class: 'broadcast' }, 'Also sent to the channel');
  const href = toHref({ ...route, thread, message: thread });
  const link = createElement('a', { attributes: { href } }, ...renderMrkdwn(parentText, workspace));
  return createElement('p', { class: 'broadcast' }, 'replied to a thread: ', link);
}

function renderThreadLink({ route }: PageState, { ts }: MessageSnapshot, replyCount: number): HTMLElement {
  const countLabel = replyCount === 1 ? '1 reply' : `${replyCount} replies`;
  const label = replyCount === 0 ? 'Reply' : countLabel;
  const href = toHref({ ...route, thread: ts, message: ts });
  return createElement('a', { class: 'replies', attributes: { href } }, label);
}

function renderFile({ id, name, size }: FileSnapshot, userId: string): HTMLElement {
  const href = `/local/files/${id}?as=${userId}`;
  const kB = Math.max(1, Math.round(size / 1_000));
  return createElement('a', { class: 'file', attributes: { href, download: name } }, `${name} (${kB} kB)`);
}

/** Renders a user's initials on a color derived from their name. */
export function renderAvatar(name: string): HTMLElement {
  const words = name.split(' ');
  const initials = [words[0], words.slice(1).at(-1)].map((word) => word?.charAt(0) ?? '').join('');
  const avatar = createElement('span', { class: 'avatar', attributes: { 'aria-hidden': 'true' } }, initials);
  const hue = [...name].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 360, 0);
  avatar.style.setProperty('--hue', String(hue));
  return avatar;
}
