import { checkPermission } from '../../domain/actions/permissions.ts';
import { fetchActor } from '../../engine/request/action-handler.ts';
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
      return 'One of the selected users';
    });
    return ineligibleId === userId
      ? 'You cannot approve your own request. Select someone else.'
      : `${name} cannot approve this request. Select another member of the channel.`;
  }
  return eligible.length < requiredApprovals
    ? `This request needs ${formatCount(requiredApprovals, 'approval')}, but ${eligible.length === 0 ? 'none' : `only ${eligible.length}`} of its approvers can approve it. Select more approvers.`
    : undefined;
}
