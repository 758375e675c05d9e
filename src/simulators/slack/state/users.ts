import type { SimulatedUsergroup, UserSnapshot } from '../shared/protocol.ts';
import type { WorkspaceSeed } from '../workspace-seed.ts';

/** A user from the seed, or the bot user. */
export interface SimulatedUser {
  readonly id: string;
  readonly name: string;
  readonly realName: string;
  readonly title: string;
  readonly kind: UserSnapshot['kind'];
  readonly teamId: string;
  readonly workspaces?: readonly string[];
  readonly timeZone: string;
}

export function createUsers(seed: WorkspaceSeed): ReadonlyMap<string, SimulatedUser> {
  const { team, bot } = seed;
  const users: SimulatedUser[] = seed.users.map((user) => ({
    ...user,
    teamId: user.teamId ?? team.id,
    timeZone: user.timeZone ?? 'UTC',
  }));
  users.push({
    id: bot.id,
    name: bot.name,
    realName: bot.realName,
    title: 'App',
    kind: 'bot',
    teamId: team.id,
    timeZone: 'UTC',
  });
  return new Map(users.map((user) => [user.id, user]));
}

export function toUserSnapshot({ id, name, realName, title, kind }: SimulatedUser): UserSnapshot {
  return { id, name, real_name: realName, title, kind };
}

export function createUsergroups({
  usergroups = [],
}: WorkspaceSeed): ReadonlyMap<string, SimulatedUsergroup> {
  return new Map(usergroups.map((group) => [group.id, { ...group, disabled: group.disabled ?? false }]));
}
