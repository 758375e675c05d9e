import type { SimulatedChannel } from '../shared/protocol.ts';
import { postAction } from './api.ts';
import { createElement, createNotice, showNotice, syncChildren } from './dom.ts';
import { toMessageItems } from './message.ts';
import { formatChannelTitle, isInChannel, isReply, type PageState, toHref } from './state.ts';
import { toWelcomeItems } from './welcome.ts';

/** Creates the channel pane with its composer, and returns the function that updates it. */
export function createChannelPane(main: HTMLElement): (state: PageState) => void {
  const header = createElement('header');
  const list = createElement('ol', { attributes: { 'aria-label': 'Messages' } });
  const welcome = createElement('div');
  const emptyState = createElement('p', { class: 'empty' }, 'No messages yet.');
  const composer = createComposer();
  // The scroller uses `column-reverse`, so the browser keeps the newest message in view.
  const scroller = createElement(
    'div',
    { class: 'scroller' },
    createElement('div', {}, welcome, emptyState, list),
  );
  main.append(header, scroller, composer.node);
  return (state) => {
    const { channel, messages } = state;
    const topLevel = (messages.get(channel.id) ?? []).filter(isInChannel);
    header.replaceChildren(
      createElement('h1', {}, formatChannelTitle(channel)),
      createElement(
        'p',
        {},
        `${channel.topic}${channel.shared ? ' · shared with another organization' : ''}`,
      ),
    );
    const welcomeItems = toWelcomeItems(state);
    syncChildren(welcome, welcomeItems);
    emptyState.hidden = topLevel.length + welcomeItems.length > 0;
    syncChildren(list, toMessageItems(state, topLevel, 'channel'));
    composer.update(state, `Message ${formatChannelTitle(channel)}`);
  };
}

/** Creates the thread pane and returns the function that updates it. On a phone it covers the channel. */
export function createThreadPane(aside: HTMLElement): (state: PageState) => void {
  const closeLink = createElement('a', { class: 'button' }, 'Close');
  const parent = createElement('ol', { attributes: { 'aria-label': 'First message' } });
  const replies = createElement('ol', { attributes: { 'aria-label': 'Replies' } });
  const composer = createComposer();
  const scroller = createElement(
    'div',
    { class: 'scroller' },
    createElement('div', {}, parent, createElement('hr'), replies),
  );
  aside.append(
    createElement('header', {}, createElement('h2', {}, 'Thread'), closeLink),
    scroller,
    composer.node,
  );
  return (state) => {
    const { route, channel, messages } = state;
    const threadMessages = (messages.get(channel.id) ?? []).filter(
      ({ ts, thread_ts = ts }) => route.thread !== undefined && thread_ts === route.thread,
    );
    // After a restart, the URL can still name a thread that no longer exists.
    aside.hidden = threadMessages.length === 0;
    closeLink.href = toHref({ ...route, thread: undefined });
    syncChildren(
      parent,
      toMessageItems(
        state,
        threadMessages.filter((message) => !isReply(message)),
        'thread',
      ),
    );
    syncChildren(replies, toMessageItems(state, threadMessages.filter(isReply), 'thread'));
    composer.update(state, 'Reply in this thread');
  };
}

interface MessageComposer {
  readonly node: HTMLElement;
  readonly update: (state: PageState, label: string) => void;
}

function createComposer(): MessageComposer {
  const input = createElement('input', { attributes: { autocomplete: 'off' } });
  const node = createElement(
    'form',
    { class: 'composer notice-scope' },
    createNotice(),
    input,
    createElement('button', { class: 'button primary' }, 'Send'),
  );
  let destination: { readonly as: string; readonly channel: string; readonly thread_ts?: string | undefined };
  node.addEventListener('submit', (event) => {
    event.preventDefault();
    const text = input.value.trim();
    if (text === '') return;
    const isCommand = text.startsWith('/');
    if (isCommand && destination.thread_ts !== undefined)
      return showNotice(node, 'Slash commands do not work in threads. Run it in the channel.');
    input.value = '';
    showNotice(node);
    void postAction(isCommand ? 'command' : 'post', { ...destination, text }).then(({ error }) => {
      showNotice(node, error);
      if (error !== undefined && input.value === '') input.value = text;
    });
  });
  return {
    node,
    update({ workspace: { me }, channel, route }, label) {
      const isThread = node.closest('aside') !== null;
      destination = { as: me.id, channel: channel.id, ...(isThread ? { thread_ts: route.thread } : {}) };
      input.setAttribute('aria-label', label);
      const readOnlyReason = getReadOnlyReason(channel, me.id);
      input.placeholder = readOnlyReason ?? label;
      input.disabled = readOnlyReason !== undefined;
    },
  };
}

function getReadOnlyReason({ archived, members }: SimulatedChannel, userId: string): string | undefined {
  if (archived) return 'This channel is archived.';
  return members.includes(userId) ? undefined : 'You are not a member of this channel.';
}
