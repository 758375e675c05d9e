import type { ComponentChildren } from 'preact';
import { isObject } from '../shared/json.ts';
import type { Json, WorkspaceSnapshot } from '../shared/protocol.ts';
import { isDateFormat, LiveDate } from './dates.tsx';
import { formatChannelTitle, getUserName, parseRoute, toHref, usePage } from './state.ts';

/** Matches inline code, `<...>` tokens, and text between formatting marks at word boundaries. */
const INLINE = /`([^`\n]+)`|<([^<>\n]+)>|(?<![\p{L}\p{N}*_~])([*_~])(\S|\S[^\n]*?\S)\3(?![\p{L}\p{N}*_~])/gu;
const TAGS_BY_MARK: Readonly<Record<string, 'strong' | 'em' | 's'>> = { '*': 'strong', _: 'em', '~': 's' };
const CODE_BLOCK = /```\n?([\s\S]+?)\n?```\n?/g;
const QUOTE = /^(?:>|&gt;) ?/;
const ENTITIES: Readonly<Record<string, string>> = { '&amp;': '&', '&lt;': '<', '&gt;': '>' };

/** Decodes the only three entities that Slack escapes. */
function unescapeEntities(text: string): string {
  return text.replace(/&(?:amp|lt|gt);/g, (entity) => ENTITIES[entity] ?? entity);
}

/** Returns the unescaped text of a `plain_text` or `mrkdwn` object, without applying formatting. */
export function toPlainText(text: Json | undefined): string {
  return isObject(text) && typeof text.text === 'string' ? unescapeEntities(text.text) : '';
}

/** Renders a `plain_text` or `mrkdwn` object. */
export function SlackText({ text }: { text: Json | undefined }) {
  return isObject(text) && text.type === 'mrkdwn' ? <Mrkdwn source={String(text.text)} /> : toPlainText(text);
}

/** Renders mrkdwn, including block quotes and code blocks. */
export function Mrkdwn({ source }: { source: string }) {
  const { workspace } = usePage();
  // The pattern has one capture group, so every odd part is a code block.
  return source
    .split(CODE_BLOCK)
    .map((part, index) =>
      index % 2 === 1 ? (
        <pre>{unescapeEntities(part)}</pre>
      ) : (
        part
          .split(/((?:^(?:>|&gt;).*\n?)+)/m)
          .map((lines) =>
            QUOTE.test(lines) ? (
              <blockquote>{renderInline(stripQuoteMarks(lines), workspace)}</blockquote>
            ) : (
              renderInline(lines, workspace)
            ),
          )
      ),
    );
}

function stripQuoteMarks(lines: string): string {
  return lines
    .trimEnd()
    .split('\n')
    .map((line) => line.replace(QUOTE, ''))
    .join('\n');
}

function renderInline(source: string, workspace: WorkspaceSnapshot): ComponentChildren {
  const nodes: ComponentChildren[] = [];
  let offset = 0;
  for (const match of source.matchAll(INLINE)) {
    const [whole, code, token, mark = '', marked = ''] = match;
    const Tag = TAGS_BY_MARK[mark] ?? 's';
    nodes.push(unescapeEntities(source.slice(offset, match.index)));
    if (code !== undefined) nodes.push(<code>{unescapeEntities(code)}</code>);
    else if (token !== undefined) nodes.push(renderToken(token, workspace) ?? unescapeEntities(whole));
    else nodes.push(<Tag>{renderInline(marked, workspace)}</Tag>);
    offset = match.index + whole.length;
  }
  return [...nodes, unescapeEntities(source.slice(offset))];
}

/** Renders the content of a `<...>` token: a mention, a date or a link. */
function renderToken(token: string, workspace: WorkspaceSnapshot): ComponentChildren {
  const [head = '', label] = token.split(/\|(.*)/);
  const [, kind, id = ''] = /^(@|#|!subteam\^)(\w+)$/.exec(head) ?? [];
  if (kind === '@') return renderMention(`@${getUserName(workspace, id)}`, id === workspace.me.id);
  if (kind === '#') {
    const channel = workspace.channels.find((candidate) => candidate.id === id);
    return renderMention(channel ? formatChannelTitle(channel) : 'a private channel');
  }
  if (kind !== undefined) {
    const group = workspace.usergroups.find((candidate) => candidate.id === id);
    return renderMention(`@${group?.handle ?? id}`, group?.members.includes(workspace.me.id));
  }
  const [, epochSeconds, format = ''] = /^!date\^(\d+)\^([^^]+)/.exec(head) ?? [];
  if (epochSeconds !== undefined) {
    return isDateFormat(format) ? (
      <LiveDate epochSeconds={Number(epochSeconds)} format={format} />
    ) : (
      unescapeEntities(label ?? '')
    );
  }
  const url = unescapeEntities(head);
  return renderLink(url, label === undefined ? [url] : renderInline(label, workspace), workspace);
}

function renderMention(label: string, isMe = false): ComponentChildren {
  return <span class={isMe ? 'mention me' : 'mention'}>{label}</span>;
}

/**
 * Renders an HTTP(S) or mailto link, and no other scheme. Links into this workspace keep the current user.
 */
function renderLink(url: string, label: ComponentChildren, { me }: WorkspaceSnapshot): ComponentChildren {
  const target = /^(?:https?|mailto):/.test(url) ? URL.parse(url) : null;
  if (!target) return undefined;
  // The page itself may be open under another address, such as localhost or a forwarded port.
  if (target.hostname === '127.0.0.1' && target.pathname.startsWith('/ocp-panel')) {
    return <a href="#ocp-panel">{label}</a>;
  }
  if (target.origin === location.origin) {
    return <a href={toHref({ ...parseRoute(target.search), as: me.id })}>{label}</a>;
  }
  return (
    <a href={url} target="_blank" rel="noopener noreferrer">
      {label}
    </a>
  );
}
