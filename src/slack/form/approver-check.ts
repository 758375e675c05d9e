import { checkPermission } from '../../domain/actions/permissions.ts';
import { fetchActor } from '../../ports/slack.ts';
import type { SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { formatCount } from '../messages/lists.ts';
import { fetchUserName } from '../users/user-directory.ts';
import type { FormModel } from './model.ts';

/**
 * Returns an error message unless every selected user may approve and there are enough approvers in total.
 *
 * Slack's user select cannot be filtered, so this can only be checked on submission.
 */
export async function validateApprovers(slack: SlackContext, form: FormModel): Promise<string | undefined> {
  const { users, clients } = slack;
  const { userId, values, requiredApprovals } = form;
  const { approvers = [] } = values;
  const filterEligible = async (ids: readonly string[]) => {
    const actors = await Promise.all(ids.map((id) => fetchActor(slack, id)));
    return actors
      .filter((actor) => checkPermission(userId, 'approve', actor) === undefined)
      .map(({ id }) => id);
  };
  const candidates = await users.expandGroups(approvers);
  const selectedUsers = approvers.filter((id) => candidates.includes(id));
  const eligible = await filterEligible(selectedUsers);
  const ineligibleId = selectedUsers.find((id) => !eligible.includes(id));
  if (ineligibleId !== undefined) {
    const name = await fetchUserName(clients.interactive, ineligibleId).catch((error: unknown) => {
      reportError(slack, 'user lookup', error);
      return 'One of the selected users';
    });
    return ineligibleId === userId
      ? 'You cannot approve your own request. Select someone else.'
      : `${name} cannot approve this request. Select another member of the channel.`;
  }
  // Each lookup counts toward Slack's rate limit, so a group is searched only until enough members qualify.
  const groupMembers = candidates.filter((id) => !selectedUsers.includes(id));
  while (eligible.length < requiredApprovals && groupMembers.length > 0)
    eligible.push(...(await filterEligible(groupMembers.splice(0, requiredApprovals - eligible.length))));
  return eligible.length < requiredApprovals
    ? `This request needs ${formatCount(requiredApprovals, 'approval')}, but ${eligible.length === 0 ? 'none' : `only ${eligible.length}`} of its approvers can approve it. Select more approvers.`
    : undefined;
}
