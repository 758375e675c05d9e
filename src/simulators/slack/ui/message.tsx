import { useLayoutEffect, useRef } from 'preact/hooks';
import type { FileSnapshot, JsonObject, MessageSnapshot } from '../shared/protocol.ts';
import { Blocks } from './blocks.tsx';
import { LiveDate } from './dates.tsx';
import { Mrkdwn } from './mrkdwn.tsx';
import { Notice } from './notice.tsx';
import { findUser, getUserName, isReply, toHref, usePage } from './state.ts';
import { useSurface } from './surface.ts';

interface MessageProps {
  readonly message: MessageSnapshot;
  readonly isInThread: boolean;
}

const NO_BLOCKS: readonly JsonObject[] = [];

export function MessageList({
  label,
  messages,
  isInThread = false,
}: {
  label: string;
  messages: readonly MessageSnapshot[];
  isInThread?: boolean;
}) {
  return (
    <ol aria-label={label}>
      {messages.map((message) => (
        <Message key={message.ts} message={message} isInThread={isInThread} />
      ))}
    </ol>
  );
}

function Message({ message, isInThread }: MessageProps) {
  const { workspace, route } = usePage();
  const { user, ts, channel, blocks = NO_BLOCKS, files = [], text, edited, ephemeral } = message;
  const surface = useSurface({ kind: 'message', channel, ts }, blocks);
  const name = getUserName(workspace, user);
  const isBot = findUser(workspace, user)?.kind === 'bot';
  const isLinked = !isInThread && route.message === ts;
  const item = useRef<HTMLLIElement>(null);
  useLayoutEffect(() => {
    if (isLinked) item.current?.scrollIntoView({ block: 'center' });
  }, [isLinked]);
  return (
    <li
      ref={item}
      class={`message ${ephemeral ? 'ephemeral' : ''} ${isLinked ? 'highlighted' : ''}`}
      data-ts={ts}
    >
      <Avatar name={name} isBot={isBot} />
      <div class="message-body">
        <strong>{name}</strong>
        {isBot && <small>App</small>}
        <small>
          <LiveDate epochSeconds={Number(ts)} format="{time}" />
        </small>
        {edited && <small>(edited)</small>}
        {ephemeral && <small>Only visible to you</small>}
        {message.broadcast && <BroadcastNote message={message} isInThread={isInThread} />}
        {blocks.length > 0 ? (
          <Blocks surface={surface} />
        ) : (
          <div class="blocks">
            <div class="text">
              <Mrkdwn source={text} />
            </div>
          </div>
        )}
        {files.map((file) => (
          <FileLink key={file.id} {...file} />
        ))}
        <Notice error={surface.error} />
        {!ephemeral && !isReply(message) && <ThreadLink ts={ts} />}
      </div>
    </li>
  );
}

function BroadcastNote({ message: { channel, thread_ts: thread }, isInThread }: MessageProps) {
  const { route, messages } = usePage();
  if (isInThread) return <p class="broadcast">Also sent to the channel</p>;
  const parent = messages.get(channel)?.find(({ ts }) => ts === thread);
  return (
    <p class="broadcast">
      replied to a thread:{' '}
      <a href={toHref({ ...route, thread, message: thread })}>
        <Mrkdwn source={parent?.text ?? 'This message was deleted.'} />
      </a>
    </p>
  );
}

function ThreadLink({ ts }: { ts: string }) {
  const { route, messages, channel } = usePage();
  const replies = (messages.get(channel.id) ?? []).filter(
    (message) => isReply(message) && message.thread_ts === ts && !message.ephemeral,
  );
  const count = replies.length === 1 ? '1 reply' : `${replies.length} replies`;
  return (
    <a class="replies" href={toHref({ ...route, thread: ts, message: ts })}>
      {replies.length === 0 ? 'Reply' : count}
    </a>
  );
}

function FileLink({ id, name, size }: FileSnapshot) {
  const { me } = usePage().workspace;
  return (
    <a class="file" href={`/local/files/${id}?as=${me.id}`} download={name}>
      {name} ({Math.max(1, Math.round(size / 1_000))} kB)
    </a>
  );
}

/** A user's initials on a color derived from their name. */
export function Avatar({ name, isBot }: { name: string; isBot?: boolean }) {
  const words = name.split(' ');
  const initials = [words[0], words.slice(1).at(-1)].map((word) => word?.charAt(0) ?? '').join('');
  const hue = [...name].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 360, 0);
  return (
    <span class={isBot ? 'avatar bot' : 'avatar'} aria-hidden="true" style={{ '--hue': hue }}>
      {initials}
    </span>
  );
}
