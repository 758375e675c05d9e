/** Handles the buttons of follow-ups: Mark as Imported, Dismiss, Already in Another OCP and Undo. */

import type { App, BlockAction, ButtonAction } from '@slack/bolt';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { FollowUpAction, FollowUpDenial } from '../../domain/follow-up/follow-up-action.ts';
import { withRequestId } from '../../lib/request-context.ts';
import { formatChannel } from '../blocks/mrkdwn.ts';
import { sendPrivateMessage } from '../client/web-client.ts';
import type { SlackContext } from '../context.ts';
import {
  FOLLOW_UP_ACTION_TEXTS,
  formatFollowUpDenial,
  formatFollowUpReply,
} from '../messages/follow-up-actions.ts';
import { openModal, renderConfirmationModal } from '../modals/lifecycle.ts';
import type { ViewState } from '../modals/view-state.ts';
import { getTextValue } from '../modals/view-state.ts';
import { FOLLOW_UP_CONFIRMATIONS, OCP_BLOCK_ID } from '../views/follow-up-confirmation.ts';
import { FOLLOW_UP_ACTION_PATTERN, FOLLOW_UP_CALLBACK_ID, parseFollowUpValue } from '../wire-ids.ts';

const OCP_NAME_REQUIRED = 'Enter the name of the OCP.';

export function registerFollowUpListeners(app: App, slack: SlackContext): void {
  app.action<BlockAction<ButtonAction>>(
    { type: 'block_actions', action_id: FOLLOW_UP_ACTION_PATTERN },
    async ({ ack, body, action: button }) => {
      await ack();
      const action = parseFollowUpValue(button.value);
      if (action !== undefined)
        await withRequestId(action.requestId, () => handleFollowUpClick(slack, body, action));
    },
  );
}

/** Opens the confirmation of an action, or takes it at once if it has none. */
export async function handleFollowUpClick(
  slack: SlackContext,
  {
    user: { id: userId },
    channel,
    trigger_id: triggerId,
  }: Pick<BlockAction, 'user' | 'channel' | 'trigger_id'>,
  action: FollowUpAction,
): Promise<void> {
  const confirmation = FOLLOW_UP_CONFIRMATIONS[action.kind];
  if (confirmation === undefined)
    return sendPrivateMessage(
      slack.clients,
      { userId, channel: channel?.id },
      await submitAction(slack, userId, action),
    );

  const header = {
    title: confirmation.title,
    submit: FOLLOW_UP_ACTION_TEXTS[action.kind].label,
    callbackId: FOLLOW_UP_CALLBACK_ID,
  };
  const onSubmit = (state: ViewState) =>
    withRequestId(action.requestId, async () => {
      const detail = getTextValue(state, OCP_BLOCK_ID).trim() || action.detail;
      if (action.kind === 'mark-taken-over' && detail === '')
        return { text: OCP_NAME_REQUIRED, errors: { [OCP_BLOCK_ID]: OCP_NAME_REQUIRED } };
      return { text: await submitAction(slack, userId, { ...action, detail }) };
    });
  return openModal(slack, triggerId, header, async () => {
    const result = await slack.engine.checkFollowUpAction(userId, action);
    if ('denial' in result) return [reportDenial(slack, userId, action, result.denial)];
    return renderConfirmationModal(header, confirmation.render(result.clusters, action), {
      userId,
      onSubmit,
    });
  });
}

/** Returns the reply. The user needs one, because a command's response is not updated. */
async function submitAction(slack: SlackContext, userId: string, action: FollowUpAction): Promise<string> {
  const result = await slack.engine.resolveFollowUp(userId, action);
  if ('denial' in result) return reportDenial(slack, userId, action, result.denial);
  return formatFollowUpReply(action, result.clusters.map(getClusterKey));
}

function reportDenial(
  slack: SlackContext,
  user: string,
  { requestId, kind }: FollowUpAction,
  reason: FollowUpDenial,
): string {
  slack.log.warn('denied', { request: requestId, user, action: kind, reason });
  return formatFollowUpDenial(reason, kind, formatChannel(slack.channel));
}
