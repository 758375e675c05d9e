import type { SimulatedChannel, UserSnapshot } from '../shared/protocol.ts';
import { createDomId, createElement, type KeyedChild, syncChildren } from './dom.ts';
import { renderAvatar } from './message.ts';
import { countUnread, formatChannelTitle, type PageState, toHref } from './state.ts';

const USER_KIND_LABELS: Readonly<Record<UserSnapshot['kind'], string>> = {
  member: '',
  guest: 'guest',
  deleted: 'deactivated',
  stranger: 'external',
  bot: 'app',
};
const WIDE_SCREEN = matchMedia('(min-width: 800px)');

/**
 * Creates the sidebar, which switches channels and users, and returns the function that updates it.
 *
 * On a phone it starts collapsed.
 */
export function createSidebar(sidebar: HTMLElement): (state: PageState) => void {
  const summary = createElement('summary');
  const lists = ['Channels', 'Direct messages', 'Apps', 'Switch user'].map((title) => {
    const id = createDomId();
    const heading = createElement('h2', { attributes: { id } }, title);
    return { heading, list: createElement('ul', { attributes: { 'aria-labelledby': id } }) };
  });
  const restartHint = 'Nothing is saved. Restart Moveout to start over.';
  const details = createElement(
    'details',
    {},
    summary,
    ...lists.flatMap(({ heading, list }) => [heading, list]),
    createElement('p', { class: 'restart-hint' }, restartHint),
  );
  const syncCollapsed = (): void => {
    details.open = WIDE_SCREEN.matches;
  };
  WIDE_SCREEN.addEventListener('change', syncCollapsed);
  syncCollapsed();
  sidebar.append(details);

  return (state) => {
    const { workspace, channel } = state;
    const { channels, users, bot, me } = workspace;
    const title = state.route.app === 'home' ? bot.real_name : formatChannelTitle(channel);
    summary.replaceChildren(
      createElement('strong', {}, workspace.team.name),
      createElement('small', {}, title),
    );
    document.title = `${title} – ${me.real_name} – ${workspace.team.name}`;
    const items = [
      channels.filter(({ kind }) => kind !== 'im').map((entry) => toChannelItem(entry, state)),
      channels.filter(({ kind }) => kind === 'im').map((entry) => toChannelItem(entry, state)),
      [toHomeItem(state)],
      users.map((user) => toUserItem(user, state)),
    ];
    lists.forEach(({ heading, list }, index) => {
      heading.hidden = items[index]?.length === 0;
      syncChildren(list, items[index] ?? []);
    });
  };
}

function toChannelItem(channel: SimulatedChannel, state: PageState): KeyedChild {
  const { route } = state;
  return toKeyedItem({
    href: toHref({ as: route.as, channel: channel.id }),
    isCurrent: route.app === undefined && channel.id === state.channel.id,
    name: formatChannelTitle(channel),
    caption: channel.kind === 'private' ? 'private' : '',
    unread: countUnread(state, channel.id),
  });
}

function toHomeItem({ route, workspace }: PageState): KeyedChild {
  const href = toHref({ as: route.as, app: 'home', channel: route.channel });
  return toKeyedItem({
    href,
    isCurrent: route.app === 'home',
    name: workspace.bot.real_name,
    caption: 'Home',
  });
}

function toUserItem({ id, real_name: name, kind }: UserSnapshot, { route, channel }: PageState): KeyedChild {
  const isOutsider = channel.kind === 'channel' && !channel.members.includes(id);
  return toKeyedItem({
    href: toHref({ ...route, as: id, message: undefined }),
    isCurrent: id === route.as,
    name,
    caption: isOutsider ? 'outsider' : USER_KIND_LABELS[kind],
    hasAvatar: true,
  });
}

interface SidebarItem {
  readonly href: string;
  readonly isCurrent: boolean;
  readonly name: string;
  readonly caption: string;
  readonly unread?: number;
  readonly hasAvatar?: boolean;
}

function toKeyedItem(item: SidebarItem): KeyedChild {
  const { href, isCurrent, name, caption, unread = 0, hasAvatar = false } = item;
  const build = (): HTMLElement =>
    createElement(
      'li',
      {},
      createElement(
        'a',
        { attributes: { href, 'aria-current': isCurrent ? 'true' : undefined } },
        ...(hasAvatar ? [renderAvatar(name)] : []),
        createElement('span', { class: 'sidebar-name' }, name),
        createElement('small', {}, caption),
        ...(unread === 0
          ? []
          : [createElement('b', { attributes: { title: 'Unread messages' } }, String(unread))]),
      ),
    );
  return { key: `${name} ${href}`, data: item, build };
}
