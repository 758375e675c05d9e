import type { ComponentChildren, TargetedSubmitEvent } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { SimulatedChannel } from '../shared/protocol.ts';
import { MessageList } from './message.tsx';
import { Notice, useAction } from './notice.tsx';
import { formatChannelTitle, isInChannel, isReply, toHref, usePage } from './state.ts';
import { useWelcome, Welcome } from './welcome.tsx';

const ROUNDING_ERROR_PX = 2;

export function ChannelPane() {
  const { channel, messages } = usePage();
  const welcome = useWelcome();
  const title = formatChannelTitle(channel);
  const topLevel = (messages.get(channel.id) ?? []).filter(isInChannel);
  return (
    <main>
      <header>
        <h1>{title}</h1>
        <p>
          {channel.topic}
          {channel.shared && ' · shared with another organization'}
        </p>
      </header>
      <Scroller>
        {welcome && <Welcome {...welcome} />}
        {!welcome && topLevel.length === 0 && <p class="empty">No messages yet.</p>}
        <MessageList label="Messages" messages={topLevel} />
      </Scroller>
      <Composer label={`Message ${title}`} />
    </main>
  );
}

/** The open thread. On a phone it covers the channel. */
export function ThreadPane({ thread }: { thread: string }) {
  const { route, channel, messages } = usePage();
  const inThread = (messages.get(channel.id) ?? []).filter(({ ts, thread_ts = ts }) => thread_ts === thread);
  // After a restart, the URL can still name a thread that no longer exists.
  if (inThread.length === 0) return null;
  return (
    <aside aria-label="Thread">
      <header>
        <h2>Thread</h2>
        <a class="button" href={toHref({ ...route, thread: undefined })}>
          Close
        </a>
      </header>
      <Scroller>
        <MessageList
          label="First message"
          messages={inThread.filter((message) => !isReply(message))}
          isInThread
        />
        <hr />
        <MessageList label="Replies" messages={inThread.filter(isReply)} isInThread />
      </Scroller>
      <Composer label="Reply in this thread" thread={thread} />
    </aside>
  );
}

/** Uses `column-reverse`, so the browser keeps the newest message in view until the user scrolls up. */
function Scroller({ children }: { children: ComponentChildren }) {
  const ref = useRef<HTMLDivElement>(null);
  const previousOffset = ref.current ? measureOffsetFromTop(ref.current) : 0;
  useLayoutEffect(() => {
    // When a later message shrinks a lot, the browser loses the reader's place and jumps to the top.
    const scroller = ref.current;
    if (!scroller) return;
    const offset = measureOffsetFromTop(scroller);
    if (offset < ROUNDING_ERROR_PX) scroller.scrollTop += previousOffset - offset;
  });
  return (
    <div ref={ref} class="scroller">
      <div>{children}</div>
    </div>
  );
}

/** With `column-reverse`, `scrollTop` is zero at the bottom and negative above it. */
function measureOffsetFromTop({ scrollHeight, clientHeight, scrollTop }: HTMLElement): number {
  return scrollHeight - clientHeight + scrollTop;
}

function Composer({ label, thread }: { label: string; thread?: string }) {
  const { workspace, channel } = usePage();
  const { error, setError, send } = useAction();
  const [draft, setDraft] = useState('');
  const readOnlyReason = getReadOnlyReason(channel, workspace.me.id);
  const submit = async (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const text = draft.trim();
    if (text === '') return;
    const isCommand = text.startsWith('/');
    if (isCommand && thread !== undefined) {
      return setError('Slash commands do not work in threads. Run it in the channel.');
    }
    setDraft('');
    // The list is laid out in reverse, so `top: 0` is its bottom, where the answer will appear.
    event.currentTarget.parentElement?.querySelector('.scroller')?.scrollTo({ top: 0 });
    const request = { as: workspace.me.id, channel: channel.id, thread_ts: thread, text };
    const { ok } = await send(isCommand ? 'command' : 'post', request);
    if (!ok) setDraft((current) => current || text);
  };
  return (
    <form class="composer" onSubmit={(event) => void submit(event)}>
      <Notice error={error} />
      <input
        autocomplete="off"
        aria-label={label}
        placeholder={readOnlyReason ?? label}
        disabled={readOnlyReason !== undefined}
        value={draft}
        onInput={(event) => setDraft(event.currentTarget.value)}
      />
      <button type="submit" class="button primary">
        Send
      </button>
    </form>
  );
}

function getReadOnlyReason({ archived, members }: SimulatedChannel, userId: string): string | undefined {
  if (archived) return 'This channel is archived.';
  return members.includes(userId) ? undefined : 'You are not a member of this channel.';
}
