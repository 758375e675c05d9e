import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { OcpPanelSnapshot } from '../../ocp-panel.ts';
import type {
  MessageSnapshot,
  SimulatedChannel,
  UserSnapshot,
  WorkspaceSnapshot,
} from '../shared/protocol.ts';
import { fetchControlApi } from './api.ts';

/** The navigation state, stored in the query string. Links reload the page, so browser history works. */
export interface PageRoute {
  /** The ID of the current user. */
  readonly as?: string | undefined;
  /** `home` shows the App Home instead of a channel. */
  readonly app?: string | undefined;
  readonly channel?: string | undefined;
  /** The timestamp of the open thread's parent message. */
  readonly thread?: string | undefined;
  /** The timestamp of the message to scroll to. */
  readonly message?: string | undefined;
}

export function parseRoute(search: string): PageRoute {
  return Object.fromEntries(new URLSearchParams(search));
}

export function toHref(route: PageRoute): string {
  const params = Object.entries(route).filter((entry): entry is [string, string] => entry[1] !== undefined);
  return `?${new URLSearchParams(params)}`;
}

/** All data that the page displays. It is refetched after every change. */
export interface PageState {
  readonly route: PageRoute;
  readonly workspace: WorkspaceSnapshot;
  readonly channel: SimulatedChannel;
  /** The messages by channel ID, oldest first. */
  readonly messages: ReadonlyMap<string, readonly MessageSnapshot[]>;
  /** Undefined until the simulated OCPs have started. */
  readonly panel: OcpPanelSnapshot | undefined;
}

export const PageContext = createContext<PageState | undefined>(undefined);

export function usePage(): PageState {
  const state = useContext(PageContext);
  if (!state) throw new Error('The component is outside of PageContext.');
  return state;
}

export async function fetchPageState(route: PageRoute): Promise<PageState> {
  const [workspace, { panel }] = await Promise.all([
    fetchControlApi<WorkspaceSnapshot>('workspace', { as: route.as }),
    fetchControlApi<{ panel?: OcpPanelSnapshot }>('ocps', {}),
  ]);
  const { channels, me } = workspace;
  const firstJoined = channels.find(({ members }) => members.includes(me.id));
  const channel = channels.find(({ id }) => id === route.channel) ?? firstJoined ?? channels[0];
  if (!channel) throw new Error(`${me.real_name} sees no channel.`);
  const histories = channels.map(async ({ id }) => {
    const { messages } = await fetchControlApi<{ messages: MessageSnapshot[] }>('history', {
      as: me.id,
      channel: id,
    });
    return [id, messages] as const;
  });
  return {
    route: { ...route, as: me.id, channel: channel.id },
    workspace,
    channel,
    messages: new Map(await Promise.all(histories)),
    panel,
  };
}

export function findUser({ me, bot, users }: WorkspaceSnapshot, id: string): UserSnapshot | undefined {
  return [me, bot, ...users].find((user) => user.id === id);
}

/** Finds the teammate who can approve the current user's requests: the first other full member. */
export function findTeammate({ me, users }: WorkspaceSnapshot): UserSnapshot | undefined {
  return users.find(({ id, kind }) => kind === 'member' && id !== me.id);
}

export function getUserName(workspace: WorkspaceSnapshot, id: string): string {
  return findUser(workspace, id)?.real_name ?? id;
}

/** Formats a channel's title: `#database-oncall`, or the other participant's name for a direct message. */
export function formatChannelTitle({ kind, name }: SimulatedChannel): string {
  return kind === 'im' ? name : `#${name}`;
}

export function isReply({ thread_ts, ts }: MessageSnapshot): boolean {
  return thread_ts !== undefined && thread_ts !== ts;
}

/** Whether a message appears in the channel itself, and not only in a thread. */
export function isInChannel(message: MessageSnapshot): boolean {
  return !isReply(message) || message.broadcast === true;
}

/**
 * Counts the messages that others have posted since the channel was last open in this tab.
 *
 * If the channel is open now, this also marks it as read.
 */
export function countUnread(
  { workspace: { me }, channel: openChannel, messages, route }: PageState,
  id: string,
): number {
  const key = `${me.id} ${id}`;
  const channelMessages = messages.get(id) ?? [];
  if (id === openChannel.id && route.app === undefined) {
    sessionStorage.setItem(key, channelMessages.at(-1)?.ts ?? '');
  }
  const lastReadTs = sessionStorage.getItem(key) ?? '';
  return channelMessages.filter(
    (message) => message.ts > lastReadTs && message.user !== me.id && isInChannel(message),
  ).length;
}
