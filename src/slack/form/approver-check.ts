import { checkPermission, isLookupFailure } from '../../domain/actions/permissions.ts';
import { fetchActor } from '../../ports/slack.ts';
import { reportError } from '../client/error-reporter.ts';
import { fetchChannelMembers, fetchUserName } from '../client/user-directory.ts';
import type { ListenerContext } from '../context.ts';
import { formatCount } from '../text/lists.ts';
import type { FormModel } from './model.ts';

export const APPROVERS_UNKNOWN_MESSAGE =
  'Moveout could not check the approvers with Slack. Try again in a minute, or run /moveout doctor.';

/** Each preselected user costs a lookup while the form opens, and is mentioned in the thread. */
const MAX_PRESELECTED_APPROVERS = 20;

/** Lists the users whom the form preselects: normally those in `MOVEOUT_APPROVERS` who can approve this request. */
export async function fetchDefaultApprovers(slack: ListenerContext, requester: string): Promise<string[]> {
  if (slack.approvers === undefined) {
    return slack.isSlackSimulated ? fetchDemoApprovers(slack, requester) : [];
  }

  const { users, groups } = slack.approvers;
  const candidates = users.filter((id) => id !== requester);
  if (candidates.length > MAX_PRESELECTED_APPROVERS) return [];

  const denials = await Promise.all(candidates.map((id) => slack.users.checkRole(id, 'approver')));
  const eligible = candidates.filter((_, index) => denials[index] === undefined);

  // Too few users would be rejected on submission, whereas an empty field notifies the groups.
  if (groups.length > 0 && eligible.length < slack.requiredApprovals) return [];
  return eligible;
}

/** Picks the first channel members who can approve, because a newcomer does not know the simulated team. */
async function fetchDemoApprovers(slack: ListenerContext, requester: string): Promise<string[]> {
  const approvers: string[] = [];
  for (const id of await fetchChannelMembers(slack.clients.interactive, slack.channel)) {
    if (approvers.length >= slack.requiredApprovals) break;
    if (id !== requester && (await slack.users.checkRole(id, 'approver')) === undefined) approvers.push(id);
  }
  return approvers;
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
  const { userId: requester, values, requiredApprovals } = form;
  const { approvers = [] } = values;
  const fetchDenials = (ids: readonly string[]) =>
    Promise.all(ids.map(async (id) => checkPermission(requester, 'approve', await fetchActor(slack, id))));

  const { userIds: candidates, isComplete: areGroupsComplete } = await slack.users.expandGroups(approvers);
  const selectedUsers = approvers.filter((id) => candidates.includes(id));
  const denials = await fetchDenials(selectedUsers);
  if (denials.some(isLookupFailure)) return APPROVERS_UNKNOWN_MESSAGE;

  const ineligibleId = selectedUsers.find((_, index) => denials[index] !== undefined);
  if (ineligibleId !== undefined) return explainIneligibleUser(slack, ineligibleId, requester);

  // Each lookup counts toward Slack's rate limit, so a group is searched only until enough members qualify.
  const uncheckedMembers = candidates.filter((id) => !selectedUsers.includes(id));
  let eligibleCount = selectedUsers.length;
  while (eligibleCount < requiredApprovals && uncheckedMembers.length > 0) {
    const nextMembers = uncheckedMembers.splice(0, requiredApprovals - eligibleCount);
    denials.push(...(await fetchDenials(nextMembers)));
    eligibleCount = denials.filter((denial) => denial === undefined).length;
  }
  if (eligibleCount >= requiredApprovals) return undefined;

  // Too few have qualified. That is certain only if Slack has answered for every group and member.
  if (!areGroupsComplete || denials.some(isLookupFailure)) return APPROVERS_UNKNOWN_MESSAGE;
  const howMany = eligibleCount === 0 ? 'none' : `only ${eligibleCount}`;
  return `This request needs ${formatCount(requiredApprovals, 'approval')}, but ${howMany} of its approvers can approve it. Select more approvers.`;
}

/**
 * Says in plain text that a selected user cannot approve. An input's error cannot show a mention, so it needs the name.
 */
async function explainIneligibleUser(
  slack: ListenerContext,
  userId: string,
  requester: string,
): Promise<string> {
  const name = await fetchUserName(slack.clients.interactive, userId).catch((error: unknown) => {
    reportError(slack, 'user lookup', error);
    return 'One of the selected users';
  });

  if (userId === requester) return 'You cannot approve your own request. Select someone else.';
  return `${name} cannot approve this request. Select another member of the channel.`;
}
