import type { MultiUsersSelect } from '@slack/types';
import { getElementState } from '../../modals/view-state.ts';
import { buildInput } from '../../text/blocks.ts';
import { compact } from '../../text/mrkdwn.ts';
import type { FormField } from '../model.ts';

export const APPROVERS_BLOCK_ID = 'approvers';

/** The field that selects who is notified. If it is left empty, the configured approver groups are asked. */
export const APPROVERS_FIELD: FormField = {
  id: APPROVERS_BLOCK_ID,
  render: ({ values, approverGroups, requiredApprovals }) => {
    const hasGroups = approverGroups.length > 0;
    const hint = compact([
      requiredApprovals > 1 && `${requiredApprovals} approvals are required.`,
      'Other approvers in the channel can also approve.',
      hasGroups && 'If this is empty, the approver groups are notified.',
    ]).join(' ');
    const field = { id: APPROVERS_BLOCK_ID, label: 'Approvers to notify', hint, optional: hasGroups };

    // The values of an earlier request may include user groups, whose IDs start with S. This select shows only users.
    const userIds = (values.approvers ?? []).filter((id) => !id.startsWith('S'));
    const select: MultiUsersSelect = { type: 'multi_users_select', action_id: APPROVERS_BLOCK_ID };
    if (userIds.length > 0) select.initial_users = userIds;

    return [buildInput(field, select)];
  },
  parse: (state, { approverGroups }) => {
    const userIds = getElementState(state, APPROVERS_BLOCK_ID)?.selected_users ?? [];
    return { approvers: userIds.length === 0 ? [...approverGroups] : userIds };
  },
};
