import { act } from './api.ts';
import { element, type Part, showParts, tell, uniqueId } from './dom.ts';
import { showAvatar } from './message.ts';
import type { Channel, LocalPerson } from './protocol.ts';
import { channelTitle, countUnread, linkTo, type PageState } from './state.ts';

const KINDS: Readonly<Record<LocalPerson['kind'], string>> = {
  member: '',
  guest: 'guest',
  deleted: 'deleted account',
  stranger: 'external',
  bot: 'app',
};
const WIDE = matchMedia('(min-width: 800px)');

/** The left side: where one can go, and who one is. On a phone it is folded. */
export function createRail(rail: HTMLElement): (state: PageState) => void {
  const here = element('summary');
  const lists = ['Channels', 'Direct messages', 'Apps', 'You are', 'Consoles of the OCPs'].map((title) => {
    const id = uniqueId();
    const heading = element('h2', { attributes: { id } }, title);
    return { heading, list: element('ul', { attributes: { 'aria-labelledby': id } }) };
  });
  const again = 'Nothing here is kept. To start over, stop Moveout and start it again.';
  const box = element(
    'details',
    {},
    here,
    ...lists.flatMap(({ heading, list }) => [heading, list]),
    element('p', { class: 'again' }, again),
  );
  const fold = (): void => {
    box.open = WIDE.matches;
  };
  WIDE.addEventListener('change', fold);
  fold();
  rail.append(box);

  return (state) => {
    const { workspace, channel } = state;
    const { channels, people, bot, me } = workspace;
    const place = state.here.app === 'home' ? bot.real_name : channelTitle(channel);
    here.replaceChildren(
      element('strong', {}, workspace.team.name),
      element('small', {}, `${place} · ${me.real_name}`),
    );
    document.title = `${place} – ${me.real_name} – ${workspace.team.name}`;
    const rows = [
      channels.filter(({ kind }) => kind !== 'im').map((each) => channelRow(each, state)),
      channels.filter(({ kind }) => kind === 'im').map((each) => channelRow(each, state)),
      [homeRow(state)],
      people.map((person) => personRow(person, state)),
      workspace.actions.filter(({ isAside }) => isAside === true).map(inList),
    ];
    lists.forEach(({ heading, list }, index) => {
      heading.hidden = rows[index]?.length === 0;
      showParts(list, rows[index] ?? []);
    });
  };
}

function channelRow(channel: Channel, state: PageState): Part {
  const { here } = state;
  return row({
    href: linkTo({ as: here.as, channel: channel.id }),
    isCurrent: here.app === undefined && channel.id === state.channel.id,
    name: channelTitle(channel),
    small: channel.kind === 'private' ? 'private' : '',
    unread: countUnread(state, channel.id),
  });
}

function homeRow({ here, workspace }: PageState): Part {
  const href = linkTo({ as: here.as, app: 'home', channel: here.channel });
  return row({ href, isCurrent: here.app === 'home', name: workspace.bot.real_name, small: 'home' });
}

function personRow({ id, real_name: name, kind }: LocalPerson, { here, channel }: PageState): Part {
  const outside = channel.kind === 'channel' && !channel.members.includes(id);
  return row({
    href: linkTo({ ...here, as: id, message: undefined }),
    isCurrent: id === here.as,
    name,
    small: outside ? 'outside' : KINDS[kind],
    avatar: true,
  });
}

function inList(action: PageState['workspace']['actions'][number]): Part {
  const part = actionPart(action);
  return { ...part, build: () => element('li', {}, part.build()) };
}

/** A button that the program around the local Slack has added. */
export function actionPart({ label }: PageState['workspace']['actions'][number]): Part {
  const build = (): HTMLElement => {
    const button = element('button', { class: 'button' }, label);
    button.addEventListener('click', () => {
      void act('action', { label }).then(({ error }) => tell(button, error));
    });
    return button;
  };
  return { key: label, data: label, build };
}

interface Row {
  readonly href: string;
  readonly isCurrent: boolean;
  readonly name: string;
  readonly small: string;
  readonly unread?: number;
  readonly avatar?: boolean;
}

function row(shown: Row): Part {
  const { href, isCurrent, name, small, unread = 0, avatar = false } = shown;
  const build = (): HTMLElement =>
    element(
      'li',
      {},
      element(
        'a',
        { attributes: { href, 'aria-current': isCurrent ? 'true' : undefined } },
        ...(avatar ? [showAvatar(name)] : []),
        element('span', { class: 'rail-name' }, name),
        element('small', {}, small),
        ...(unread === 0 ? [] : [element('b', { attributes: { title: 'unread' } }, String(unread))]),
      ),
    );
  return { key: `${name} ${href}`, data: shown, build };
}
