/** A user who exists when the simulator starts. */
interface UserSeed {
  readonly id: string;
  /** The username, such as `ada`. */
  readonly name: string;
  readonly realName: string;
  readonly title: string;
  /** A `guest` is a restricted member. A `stranger` is an external user in a shared channel. */
  readonly kind: 'member' | 'guest' | 'deleted' | 'stranger';
  /** The user's home workspace, if it is not this one. */
  readonly teamId?: string;
  /** The IDs of all the user's workspaces in an Enterprise Grid. */
  readonly workspaces?: readonly string[];
  /** An IANA time zone. Defaults to UTC. */
  readonly timeZone?: string;
}

interface BotSeed {
  readonly id: string;
  readonly botId: string;
  readonly appId: string;
  readonly name: string;
  readonly realName: string;
}

/** A channel that exists when the simulator starts. The bot opens direct messages later. */
export interface ChannelSeed {
  readonly id: string;
  readonly name: string;
  readonly kind: 'channel' | 'private';
  readonly topic: string;
  /** The members' user IDs, including the bot's if it is a member. */
  readonly members: readonly string[];
  readonly archived?: boolean;
  /** Whether the channel is shared with another organization through Slack Connect. */
  readonly shared?: boolean;
}

/** A user group. Slack requires at least one member. */
interface UsergroupSeed {
  /** Starts with `S`. */
  readonly id: string;
  /** The name used in mentions, without the `@`. */
  readonly handle: string;
  readonly name: string;
  /** The members' user IDs. */
  readonly members: readonly string[];
  readonly disabled?: boolean;
}

/** The initial contents of the simulated workspace. */
export interface WorkspaceSeed {
  readonly team: { readonly id: string; readonly name: string; readonly domain: string };
  /** Set if the app is installed org-wide in the Enterprise Grid with this ID. Its users then have no `team_id`. */
  readonly orgId?: string;
  /** The app that the app token belongs to, if it is not the bot's. */
  readonly appTokenAppId?: string;
  readonly bot: BotSeed;
  readonly users: readonly UserSeed[];
  readonly channels: readonly ChannelSeed[];
  readonly usergroups?: readonly UsergroupSeed[];
}

const TEAM_ID = 'T0LOCAL';
const ONCALL_MEMBERS = ['U0ADA', 'U0GRACE', 'U0LINUS', 'U0GUEST', 'U0GONE', 'U0STRANGER'];

/**
 * A small company that includes each kind of user who may not approve: a guest, an external user, a
 * deactivated user, and a user outside the channel.
 */
export const exampleWorkspace: WorkspaceSeed = {
  team: { id: TEAM_ID, name: 'Harbor Database Team', domain: 'harbor-local' },
  bot: { id: 'U0MOVEOUT', botId: 'B0MOVEOUT', appId: 'A0MOVEOUT', name: 'moveout', realName: 'Moveout' },
  users: [
    { id: 'U0ADA', name: 'ada', realName: 'Ada Lovelace', title: 'Database engineer', kind: 'member' },
    { id: 'U0GRACE', name: 'grace', realName: 'Grace Hopper', title: 'Database engineer', kind: 'member' },
    {
      id: 'U0LINUS',
      name: 'linus',
      realName: 'Linus Berg',
      title: 'Platform engineer',
      kind: 'member',
      teamId: 'T0PLATFORM',
      workspaces: ['T0PLATFORM', TEAM_ID],
    },
    { id: 'U0GUEST', name: 'priya', realName: 'Priya Nair', title: 'Contractor (guest)', kind: 'guest' },
    {
      id: 'U0OUTSIDE',
      name: 'olga',
      realName: 'Olga Petrova',
      title: 'Finance, not in #database-oncall',
      kind: 'member',
    },
    {
      id: 'U0GONE',
      name: 'barbara',
      realName: 'Barbara Liskov',
      title: 'Has left the company',
      kind: 'deleted',
    },
    {
      id: 'U0STRANGER',
      name: 'edsger',
      realName: 'Edsger Dijkstra',
      title: 'Vendor support, another workspace',
      kind: 'stranger',
      teamId: 'T0VENDOR',
    },
  ],
  channels: [
    {
      id: 'C0ONCALL',
      name: 'database-oncall',
      kind: 'channel',
      topic: 'OceanBase migrations, incidents and handoffs',
      members: [...ONCALL_MEMBERS, 'U0MOVEOUT'],
      shared: true,
    },
    {
      id: 'C0GENERAL',
      name: 'general',
      kind: 'channel',
      topic: 'Company-wide chat. Moveout is not in this channel.',
      members: [...ONCALL_MEMBERS, 'U0OUTSIDE'],
    },
    {
      id: 'G0DBA',
      name: 'dba-private',
      kind: 'private',
      topic: 'Ada, Grace and Moveout',
      members: ['U0ADA', 'U0GRACE', 'U0MOVEOUT'],
    },
  ],
  usergroups: [
    { id: 'S0DBA', handle: 'dba', name: 'Database engineers', members: ['U0GRACE', 'U0LINUS'] },
    { id: 'S0OLD', handle: 'dba-2019', name: 'Former team', members: ['U0ADA'], disabled: true },
  ],
};
