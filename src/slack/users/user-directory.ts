/** Looks up users, groups and channel members. The permission rules are in domain/actions/permissions.ts. */
import type { UsersInfoResponse, WebClient } from '@slack/web-api';
import * as z from 'zod';
import { type Allowlist, checkRoleMembership, type UserRole } from '../../domain/actions/permissions.ts';
import { cacheByKey } from '../../lib/cache.ts';
import { SlackError } from '../../ports/errors.ts';
import type { UserDirectory } from '../../ports/slack.ts';
import { getPlatformErrorCode, wrapSlackError } from '../client/errors.ts';

/** The workspace, channel and allowlists against which roles are checked. */
export interface UserDirectoryOptions {
  readonly channel: string;
  readonly identity: Promise<{ readonly teamId: string }>;
  /** Who may submit requests. Without a list, every channel member may. */
  readonly requesters?: Allowlist | undefined;
  readonly approvers?: Allowlist | undefined;
  /** Receives the error of a lookup whose result is therefore unknown. */
  onError?(error: unknown): void;
}

/** One click causes several lookups. The TTL is short so that a user who has just left cannot approve. */
const CACHE_TTL_MS = 1_000;

/** Creates a {@link UserDirectory} backed by Slack's Web API. Failed lookups yield `unknown` or no members. */
export function createUserDirectory(client: WebClient, options: UserDirectoryOptions): UserDirectory {
  const getChannelMembers = cacheByKey(CACHE_TTL_MS, (channel) => fetchChannelMembers(client, channel));
  const getUser = cacheByKey(CACHE_TTL_MS, async (id) => (await client.users.info({ user: id })).user);
  const getGroupMembers = cacheByKey(CACHE_TTL_MS, (id) => fetchGroupMembers(client, id));
  const checkRole = (userId: string, role: UserRole) =>
    checkRoleMembership(userId, role, role === 'requester' ? options.requesters : options.approvers, {
      isInChannel: async () => (await getChannelMembers(options.channel)).includes(userId),
      isFullMember: async () => isFullMember(await getUser(userId), await options.identity),
      isInGroup: async (id) => (await getGroupMembers(id)).includes(userId),
    });
  const reportAndReturn =
    <T>(fallback: T) =>
    (error: unknown) => {
      const isMalformed = error instanceof z.ZodError;
      options.onError?.(
        isMalformed
          ? new SlackError('Slack sent an incomplete response.', { cause: error })
          : wrapSlackError(error),
      );
      return fallback;
    };
  return {
    checkRole: (userId, role) => checkRole(userId, role).catch(reportAndReturn('unknown' as const)),
    async fetchAccountStatus(user) {
      const account = await getUser(user).catch(reportAndReturn(undefined));
      if (account?.deleted === undefined) return 'unknown';
      return account.deleted ? 'deactivated' : 'active';
    },
    async expandGroups(ids) {
      const userIds = await Promise.all(
        ids.map((id) => (id.startsWith('S') ? getGroupMembers(id).catch(reportAndReturn([])) : [id])),
      );
      return [...new Set(userIds.flat())];
    },
  };
}

const idsSchema = z.array(z.string());

/** The fields that distinguish a full member from a guest. If a required one is missing, access is denied. */
const userSchema = z.object({
  deleted: z.boolean(),
  team_id: z.string(),
  is_bot: z.boolean(),
  is_restricted: z.boolean(),
  is_ultra_restricted: z.boolean(),
  is_stranger: z.boolean().optional(),
  enterprise_user: z.object({ teams: idsSchema.optional() }).optional(),
});

function isFullMember(account: UsersInfoResponse['user'], { teamId }: { readonly teamId: string }): boolean {
  if (account?.deleted) return false;
  const user = userSchema.parse(account);
  // In Enterprise Grid, a user can belong to several workspaces.
  const teams = [user.team_id, ...(user.enterprise_user?.teams ?? [])];
  const isBotOrGuest = user.is_bot || user.is_restricted || user.is_ultra_restricted || user.is_stranger;
  return !isBotOrGuest && teams.includes(teamId);
}

async function fetchChannelMembers(client: WebClient, channel: string): Promise<readonly string[]> {
  const members: string[] = [];
  for await (const page of client.paginate('conversations.members', { channel, limit: 1_000 }))
    members.push(...z.object({ members: idsSchema }).parse(page).members);
  return members;
}

/** Fetches the members of a user group. A group that does not exist counts as empty. */
async function fetchGroupMembers(client: WebClient, usergroup: string): Promise<readonly string[]> {
  try {
    return idsSchema.parse((await client.usergroups.users.list({ usergroup })).users);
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
