/** Looks up users, groups and channel members. The permission rules are in domain/actions/permissions.ts. */
import type { UsersInfoResponse, WebClient } from '@slack/web-api';
import { uniq } from 'es-toolkit';
import * as z from 'zod';
import {
  type Allowlist,
  checkRoleMembership,
  type RoleLookupFailure,
  type UserRole,
} from '../../domain/actions/permissions.ts';
import { cacheByKey, cacheResult } from '../../lib/cache.ts';
import { SlackError } from '../../ports/errors.ts';
import type { UserDirectory } from '../../ports/slack.ts';
import { getPlatformErrorCode, wrapSlackError } from './errors.ts';
import { formatSetupAdvice, isAppSetupError, isChannelHidden } from './setup-advice.ts';
import type { BotIdentity } from './web-client.ts';

type Installation = Pick<BotIdentity, 'teamId' | 'orgId'>;

/** The workspace, channel and allowlists against which roles are checked. */
export interface UserDirectoryOptions {
  readonly channel: string;
  readonly identity: Promise<Installation>;
  /** Who may submit requests. Without a list, every channel member may. */
  readonly requesters?: Allowlist | undefined;
  readonly approvers?: Allowlist | undefined;
  /** Receives the error of a lookup whose result is therefore unknown. */
  onError(error: unknown): void;
}

/** One click causes several lookups. The TTL is short so that a user who has just left cannot approve. */
const CACHE_TTL_MS = 1_000;

/** Creates a {@link UserDirectory} backed by Slack's Web API. A failed lookup never grants a role. */
export function createUserDirectory(client: WebClient, options: UserDirectoryOptions): UserDirectory {
  const getChannelMembers = cacheByKey(CACHE_TTL_MS, (channel) => fetchChannelMembers(client, channel));
  const getUser = cacheByKey(CACHE_TTL_MS, async (id) => (await client.users.info({ user: id })).user);
  const getGroupWorkspace = cacheResult(Number.POSITIVE_INFINITY, async () =>
    fetchGroupWorkspace(client, await options.identity, options.channel),
  );
  const getGroupMembers = cacheByKey(CACHE_TTL_MS, async (id) =>
    fetchGroupMembers(client, id, await getGroupWorkspace()),
  );

  function checkRole(userId: string, role: UserRole) {
    const allowlist = role === 'requester' ? options.requesters : options.approvers;
    return checkRoleMembership(userId, role, allowlist, {
      isInChannel: async () => (await getChannelMembers(options.channel)).includes(userId),
      isFullMember: async () => isFullMember(await getUser(userId), await options.identity),
      isInGroup: async (id) => (await getGroupMembers(id)).includes(userId),
    });
  }

  /** Reports a failed lookup. Its result, `undefined`, stands for the answer that is unknown. */
  function reportFailure(error: unknown): undefined {
    options.onError(toLookupError(error));
    return undefined;
  }

  return {
    checkRole: (userId, role) =>
      checkRole(userId, role).catch((error: unknown) => {
        reportFailure(error);
        return classifyLookupError(error);
      }),

    async fetchAccountStatus(userId) {
      const account = await getUser(userId).catch(reportFailure);
      if (account === undefined) return 'unknown';
      return account.deleted ? 'deactivated' : 'active';
    },

    async expandGroups(ids) {
      // The ID of a user group starts with S. Any other ID is a user's.
      const memberLists = await Promise.all(
        ids.map((id) => (id.startsWith('S') ? getGroupMembers(id).catch(reportFailure) : [id])),
      );
      const userIds = uniq(memberLists.flatMap((members) => members ?? []));
      return { userIds, isComplete: !memberLists.includes(undefined) };
    },
  };
}

function classifyLookupError(error: unknown): RoleLookupFailure {
  if (isChannelHidden(error)) return 'channel-inaccessible';
  return isAppSetupError(error) ? 'slack-app-misconfigured' : 'unknown';
}

/** Returns the error to log for a failed lookup, with the fix if the setup caused it. */
function toLookupError(cause: unknown): unknown {
  if (cause instanceof z.ZodError) return new SlackError('Slack sent an incomplete response.', { cause });
  const advice = isChannelHidden(cause)
    ? 'Moveout cannot see its channel. Invite @Moveout, or check MOVEOUT_CHANNEL.'
    : formatSetupAdvice(cause, 'SLACK_BOT_TOKEN');
  return advice === undefined ? wrapSlackError(cause) : new SlackError(advice, { cause });
}

const idsSchema = z.array(z.string());
const membersPageSchema = z.object({ members: idsSchema });

/** The fields that distinguish a full member from a guest. If a required one is missing, access is denied. */
const userSchema = z.object({
  team_id: z.string().nullish(),
  is_bot: z.boolean(),
  is_restricted: z.boolean(),
  is_ultra_restricted: z.boolean(),
  is_stranger: z.boolean().optional(),
  enterprise_user: z.object({ enterprise_id: z.string().optional(), teams: idsSchema.optional() }).optional(),
});

/**
 * Whether an account is an active person in the app's workspace, and not a bot, a guest or an external user.
 *
 * @throws {SlackError} If Slack does not say where the user belongs.
 * @throws {z.ZodError} If Slack omits a field that identifies guests.
 */
function isFullMember(account: UsersInfoResponse['user'], { teamId, orgId }: Installation): boolean {
  // This comes before the parsing, because a deleted account lacks some of the required fields.
  if (account?.deleted || account?.is_bot) return false;

  const user = userSchema.parse(account);
  if (user.is_restricted || user.is_ultra_restricted || user.is_stranger) return false;

  // In Enterprise Grid, a user can belong to several workspaces, and `team_id` may be missing or name the
  // organization. Belonging to the organization is enough only if the app is installed org-wide.
  const isOrgWide = orgId !== undefined;
  const gridIds = isOrgWide ? [user.enterprise_user?.enterprise_id] : (user.enterprise_user?.teams ?? []);
  const memberships = [user.team_id, ...gridIds].filter(Boolean);
  if (memberships.length === 0) {
    throw new SlackError('Slack did not report which workspace a user belongs to.');
  }
  return memberships.includes(isOrgWide ? orgId : teamId);
}

/** Fetches the user IDs of a channel's members, from all pages of Slack's response. */
export async function fetchChannelMembers(client: WebClient, channel: string): Promise<readonly string[]> {
  const members: string[] = [];
  for await (const page of client.paginate('conversations.members', { channel, limit: 1_000 })) {
    members.push(...membersPageSchema.parse(page).members);
  }
  return members;
}

/**
 * Fetches the ID of the workspace in which to look up groups and bots, which Slack requires for an org-wide install
 * only. It is assumed to be the channel's workspace; this was not confirmed in a real Enterprise Grid.
 */
export async function fetchGroupWorkspace(
  client: WebClient,
  { orgId }: Installation,
  channel: string,
): Promise<string | undefined> {
  if (orgId === undefined) return undefined;
  return (await client.conversations.info({ channel })).channel?.context_team_id;
}

/** Fetches the members of a user group. A group that does not exist counts as empty. */
export async function fetchGroupMembers(
  client: WebClient,
  usergroup: string,
  workspace: string | undefined,
): Promise<readonly string[]> {
  try {
    const team = workspace === undefined ? {} : { team_id: workspace };
    return idsSchema.parse((await client.usergroups.users.list({ usergroup, ...team })).users);
  } catch (error) {
    if (getPlatformErrorCode(error) === 'no_such_subteam') return [];
    throw error;
  }
}

/** Fetches a user's real name, for places where Slack does not render mentions, such as field errors. */
export async function fetchUserName(client: WebClient, userId: string): Promise<string> {
  const { user } = await client.users.info({ user: userId });
  return user?.profile?.real_name ?? userId;
}
