/** Who should approve. Slack's list of people cannot be narrowed, so those who cannot approve are refused here. */
import { checkPermission } from '../../../domain/actions/permissions.ts';
import { fetchActor } from '../../../engine/request/action-handler.ts';
import { buildInput } from '../../blocks/builders.ts';
import type { SlackContext } from '../../context.ts';
import { reportError } from '../../error-reporter.ts';
import { getElementState } from '../../modals/view-state.ts';
import { fetchUserName } from '../../users/user-directory.ts';
import type { FormField, FormModel } from '../model.ts';

export const APPROVERS_BLOCK_ID = 'ask';

export const APPROVERS_FIELD: FormField = {
  id: APPROVERS_BLOCK_ID,
  render: ({ values: typed, approverGroups, requiredApprovals: approvals }) => {
    const people = (typed.approvers ?? []).filter((id) => !id.startsWith('S'));
    const label = approvals === 1 ? 'Ask' : `Ask (${approvals} must approve)`;
    const placeholder = { type: 'plain_text' as const, text: 'Who should approve?' };
    const select = { type: 'multi_users_select' as const, action_id: APPROVERS_BLOCK_ID, placeholder };
    const chosen = people.length === 0 ? {} : { initial_users: people };
    return [
      buildInput(
        { id: APPROVERS_BLOCK_ID, label, optional: approverGroups.length > 0 },
        { ...select, ...chosen },
      ),
    ];
  },
  parse: (state, { approverGroups }) => {
    const people = getElementState(state, APPROVERS_BLOCK_ID)?.selected_users ?? [];
    return { approvers: people.length === 0 ? [...approverGroups] : people };
  },
};

/** A sentence; undefined if everybody who was chosen can approve, and enough people of a group. */
export async function validateApprovers(bot: SlackContext, form: FormModel): Promise<string | undefined> {
  const { engine: world, clients } = bot;
  const { userId: person, values: typed, requiredApprovals: approvals } = form;
  const { approvers = [] } = typed;
  const asked = await world.users.expandGroups(approvers);
  const refusals = await Promise.all(
    asked.map(async (id) => checkPermission(person, 'approve', await fetchActor(world, id))),
  );
  const able = asked.filter((_, at) => refusals[at] === undefined);
  const unable = approvers.find((id) => asked.includes(id) && !able.includes(id));
  if (unable !== undefined) {
    const name = await fetchUserName(clients.interactive, unable).catch((error: unknown) => {
      reportError(bot, 'user lookup', error);
      return 'One of them';
    });
    return `${name} cannot approve this. Ask another member of the channel.`;
  }
  return able.length < approvals
    ? `${able.length} of those who are asked can approve, and ${approvals} must.`
    : undefined;
}
