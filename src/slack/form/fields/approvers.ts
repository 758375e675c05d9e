import { checkPermission } from '../../../domain/actions/permissions.ts';
import { fetchActor } from '../../../engine/request/action-handler.ts';
import { buildInput } from '../../blocks/builders.ts';
import type { SlackContext } from '../../context.ts';
import { reportError } from '../../error-reporter.ts';
import { getElementState } from '../../modals/view-state.ts';
import { fetchUserName } from '../../users/user-directory.ts';
import type { FormField, FormModel } from '../model.ts';

/** The block ID of the approvers field. */
export const APPROVERS_BLOCK_ID = 'ask';

/** The field that selects approvers. If it is left empty, the configured approver groups are asked. */
export const APPROVERS_FIELD: FormField = {
  id: APPROVERS_BLOCK_ID,
  render: ({ values, approverGroups, requiredApprovals }) => {
    const userIds = (values.approvers ?? []).filter((id) => !id.startsWith('S'));
    const label = requiredApprovals === 1 ? 'Ask' : `Ask (${requiredApprovals} must approve)`;
    const placeholder = { type: 'plain_text' as const, text: 'Who should approve?' };
    const select = { type: 'multi_users_select' as const, action_id: APPROVERS_BLOCK_ID, placeholder };
    const initialUsers = userIds.length === 0 ? {} : { initial_users: userIds };
    return [
      buildInput(
        { id: APPROVERS_BLOCK_ID, label, optional: approverGroups.length > 0 },
        { ...select, ...initialUsers },
      ),
    ];
  },
  parse: (state, { approverGroups }) => {
    const userIds = getElementState(state, APPROVERS_BLOCK_ID)?.selected_users ?? [];
    return { approvers: userIds.length === 0 ? [...approverGroups] : userIds };
  },
};

/**
 * Returns an error message unless every selected user may approve and there are enough approvers in total.
 *
 * Slack's user select cannot be filtered, so this can only be checked on submission.
 */
export async function validateApprovers(slack: SlackContext, form: FormModel): Promise<string | undefined> {
  const { engine, clients } = slack;
  const { userId, values, requiredApprovals } = form;
  const { approvers = [] } = values;
  const candidates = await engine.users.expandGroups(approvers);
  const denials = await Promise.all(
    candidates.map(async (id) => checkPermission(userId, 'approve', await fetchActor(engine, id))),
  );
  const eligible = candidates.filter((_, index) => denials[index] === undefined);
  const ineligibleId = approvers.find((id) => candidates.includes(id) && !eligible.includes(id));
  if (ineligibleId !== undefined) {
    const name = await fetchUserName(clients.interactive, ineligibleId).catch((error: unknown) => {
      reportError(slack, 'user lookup', error);
      return 'One of them';
    });
    return `${name} cannot approve this. Ask another member of the channel.`;
  }
  return eligible.length < requiredApprovals
    ? `${eligible.length} of those who are asked can approve, and ${requiredApprovals} must.`
    : undefined;
}
