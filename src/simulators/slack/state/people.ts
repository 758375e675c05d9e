import type { LocalPerson, Usergroup } from '../page/protocol.ts';
import type { WorkspaceSeed } from '../workspace-seed.ts';

/** Somebody who acts or is shown: a person of the seed or the bot. */
export interface Person {
  readonly id: string;
  readonly name: string;
  readonly realName: string;
  readonly title: string;
  readonly kind: LocalPerson['kind'];
  readonly teamId: string;
  readonly workspaces?: readonly string[];
  readonly timeZone: string;
}

/** Everybody of a seed by id, the bot last. */
export function peopleOf(seed: WorkspaceSeed): ReadonlyMap<string, Person> {
  const { team, bot } = seed;
  const persons: Person[] = seed.people.map((person) => ({
    ...person,
    teamId: person.teamId ?? team.id,
    timeZone: person.timeZone ?? 'UTC',
  }));
  persons.push({
    id: bot.id,
    name: bot.name,
    realName: bot.realName,
    title: 'App',
    kind: 'bot',
    teamId: team.id,
    timeZone: 'UTC',
  });
  return new Map(persons.map((person) => [person.id, person]));
}

/** The person as the page gets it. */
export function shownPerson({ id, name, realName, title, kind }: Person): LocalPerson {
  return { id, name, real_name: realName, title, kind };
}

/** The usergroups of a seed by id. */
export function usergroupsOf({ usergroups = [] }: WorkspaceSeed): ReadonlyMap<string, Usergroup> {
  return new Map(usergroups.map((group) => [group.id, { ...group, disabled: group.disabled ?? false }]));
}
