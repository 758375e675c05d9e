/** Who should approve. Slack's list of people cannot be narrowed, so those who cannot approve are refused here. */
import { whyNot } from '../../request/who-may.ts';
import { personOf } from '../../run/carry-out-click.ts';
import type { Bot } from '../bot.ts';
import { reportError } from '../errors.ts';
import { nameOf } from '../people/read-people.ts';
import { field } from '../words/elements.ts';
import type { Form, FormField } from './form.ts';
import { elementOf } from './view-state.ts';

export const ASK = 'ask';

export const ASK_FIELD: FormField = {
  id: ASK,
  blocks: ({ typed, approverGroups, approvals }) => {
    const people = (typed.approvers ?? []).filter((id) => !id.startsWith('S'));
    const label = approvals === 1 ? 'Ask' : `Ask (${approvals} must approve)`;
    const placeholder = { type: 'plain_text' as const, text: 'Who should approve?' };
    const select = { type: 'multi_users_select' as const, action_id: ASK, placeholder };
    const chosen = people.length === 0 ? {} : { initial_users: people };
    return [field({ id: ASK, label, optional: approverGroups.length > 0 }, { ...select, ...chosen })];
  },
  read: (state, { approverGroups }) => {
    const people = elementOf(state, ASK)?.selected_users ?? [];
    return { approvers: people.length === 0 ? [...approverGroups] : people };
  },
};

/** A sentence; undefined if everybody who was chosen can approve, and enough people of a group. */
export async function askFault(bot: Bot, form: Form): Promise<string | undefined> {
  const { world, clients } = bot;
  const { person, typed, approvals } = form;
  const { approvers = [] } = typed;
  const asked = await world.people.peopleIn(approvers);
  const refusals = await Promise.all(
    asked.map(async (id) => whyNot(person, 'approve', await personOf(world, id))),
  );
  const able = asked.filter((_, at) => refusals[at] === undefined);
  const unable = approvers.find((id) => asked.includes(id) && !able.includes(id));
  if (unable !== undefined) {
    const name = await nameOf(clients.interactive, unable).catch((error: unknown) => {
      reportError(bot, 'user lookup', error);
      return 'One of them';
    });
    return `${name} cannot approve this. Ask another member of the channel.`;
  }
  return able.length < approvals
    ? `${able.length} of those who are asked can approve, and ${approvals} must.`
    : undefined;
}
