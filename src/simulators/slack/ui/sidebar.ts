import type { SimulatedChannel, UserSnapshot } from '../shared/protocol.ts';
import { postAction } from './api.ts';
import { createDomId, createElement, type KeyedChild, showNotice, syncChildren } from './dom.ts';
import { renderAvatar } from './message.ts';
import { countUnread, formatChannelTitle, type PageState, toHref } from './state.ts';

const USER_KIND_LABELS: Readonly<Record<UserSnapshot['kind'], string>> = {
  member: '',
  guest: 'guest',
  deleted: 'deleted account',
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
  const lists = ['Channels', 'Direct messages', 'Apps', 'You are', 'Consoles of the OCPs'].map((title) => {
    const id = createDomId();
    const heading = createElement('h2', { attributes: { id } }, title);
    return { heading, list: createElement('ul', { attributes: { 'aria-labelledby': id } }) };
  });
  const restartHint = 'Nothing here is kept. To start over, stop Moveout and start it again.';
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
      createElement('small', {}, `${title} · ${me.real_name}`),
    );
    document.title = `${title} – ${me.real_name} – ${workspace.team.name}`;
    const items = [
      channels.filter(({ kind }) => kind !== 'im').map((entry) => toChannelItem(entry, state)),
      channels.filter(({ kind }) => kind === 'im').map((entry) => toChannelItem(entry, state)),
      [toHomeItem(state)],
      users.map((user) => toUserItem(user, state)),
      workspace.actions.filter(({ isAside }) => isAside === true).map(toActionItem),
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
    unreadable: countUnread(state, channel.id),
  });
}

function toHomeItem({ route, workspace }: PageState): KeyedChild {
  const href = toHref({ as: route.as, app: 'home', channel: route.channel });
  return toKeyedItem({
    href,
    isCurrent: route.app === 'home',
    name: workspace.bot.real_name,
    caption: 'home',
  });
}

function toUserItem({ id, real_name: name, kind }: UserSnapshot, { route, channel }: PageState): KeyedChild {
  const isOutsider = channel.kind === 'channel' && !channel.members.includes(id);
  return toKeyedItem({
    href: toHref({ ...route, as: id, message: undefined }),
    isCurrent: id === route.as,
    name,
    caption: isOutsider ? 'outside' : USER_KIND_LABELS[kind],
    hasAvatar: true,
  });
}

function toActionItem(action: PageState['workspace']['actions'][number]): KeyedChild {
  const button = toActionButton(action);
  return { ...button, build: () => createElement('li', {}, button.build()) };
}

/** Converts one of the host program's extra buttons to a keyed child. */
export function toActionButton({ label }: PageState['workspace']['actions'][number]): KeyedChild {
  const build = (): HTMLElement => {
    const button = createElement('button', { class: 'button' }, label);
    button.addEventListener('click', () => {
      void postAction('action', { label }).then(({ error }) => showNotice(button, error));
    });
    return button;
  };
  return { key: label, data: label, build };
}

interface SidebarItem {
  readonly href: string;
  readonly isCurrent: boolean;
  readonly name: string;
  readonly caption: string;
  readonly unreadable?: number;
  readonly hasAvatar?: boolean;
}

function toKeyedItem(item: SidebarItem): KeyedChild {
  const { href, isCurrent, name, caption, unreadable = 0, hasAvatar = false } = item;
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
        ...(unreadable === 0
          ? []
          : [createElement('b', { attributes: { title: 'unreadable' } }, String(unreadable))]),
      ),
    );
  return { key: `${name} ${href}`, data: item, build };
}
