import { checkPermission, isLookupFailure } from '../../domain/actions/permissions.ts';
import { fetchActor } from '../../ports/slack.ts';
import { reportError } from '../client/error-reporter.ts';
import { fetchUserName } from '../client/user-directory.ts';
import type { ListenerContext } from '../context.ts';
import { formatCount } from '../text/lists.ts';
import type { FormModel } from './model.ts';

export const APPROVERS_UNKNOWN_MESSAGE =
  'Moveout could not check the approvers with Slack. Try again in a minute, or run /moveout doctor.';

/** Each preselected user costs a lookup while the form opens, and is mentioned in the thread. */
const MAX_PRESELECTED_APPROVERS = 20;

/** Lists the users in `MOVEOUT_APPROVERS` whom the form preselects: those who can approve this user's request. */
export async function fetchDefaultApprovers(slack: ListenerContext, requester: string): Promise<string[]> {
  if (slack.approvers === undefined) return [];

  const { users, groups } = slack.approvers;
  const candidates = users.filter((id) => id !== requester);
  if (candidates.length > MAX_PRESELECTED_APPROVERS) return [];

  const denials = await Promise.all(candidates.map((id) => slack.users.checkRole(id, 'approver')));
  const eligible = candidates.filter((_, index) => denials[index] === undefined);

  // Too few users would be rejected on submission, whereas an empty field notifies the groups.
  if (groups.length > 0 && eligible.length < slack.requiredApprovals) return [];
  return eligible;
}

/**
 * Returns an error message unless every selected user may approve and there are enough approvers in total.
 *
 * Slack's user select cannot be filtered, so this can only be checked on submission.
 */
export async function validateApprovers(
  slack: ListenerContext,
  form: FormModel,
): Promise<string | undefined> {
  const { users, clients } = slack;
  const { userId, values, requiredApprovals } = form;
  const { approvers = [] } = values;
  const checkApprovers = (ids: readonly string[]) =>
    Promise.all(ids.map(async (id) => checkPermission(userId, 'approve', await fetchActor(slack, id))));
  const { userIds: candidates, isComplete } = await users.expandGroups(approvers);
  const selectedUsers = approvers.filter((id) => candidates.includes(id));
  const denials = await checkApprovers(selectedUsers);
  if (denials.some(isLookupFailure)) return APPROVERS_UNKNOWN_MESSAGE;
  const ineligibleId = selectedUsers.find((_, index) => denials[index] !== undefined);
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
  const countEligible = () => denials.filter((denial) => denial === undefined).length;
  while (countEligible() < requiredApprovals && groupMembers.length > 0) {
    denials.push(...(await checkApprovers(groupMembers.splice(0, requiredApprovals - countEligible()))));
  }
  if (countEligible() >= requiredApprovals) return undefined;
  if (!isComplete || denials.some(isLookupFailure)) return APPROVERS_UNKNOWN_MESSAGE;
  return `This request needs ${formatCount(requiredApprovals, 'approval')}, but ${countEligible() === 0 ? 'none' : `only ${countEligible()}`} of its approvers can approve it. Select more approvers.`;
}
