/** Handles the buttons of a credential import: Mark as Done and Dismiss. */
import type { App, BlockAction, ButtonAction } from '@slack/bolt';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ImportAction, ImportDenial } from '../../domain/follow-up/credential-import.ts';
import { checkImportAction, handleImportAction } from '../../engine/follow-up/import-handler.ts';
import { withRequestId } from '../../lib/request-context.ts';
import { buildSection } from '../blocks/builders.ts';
import { formatChannel } from '../blocks/mrkdwn.ts';
import { sendPrivateMessage } from '../client/web-client.ts';
import type { SlackContext } from '../context.ts';
import {
  formatImportDenial,
  formatImportDismissalPrompt,
  formatImportResolution,
} from '../messages/credential-import.ts';
import { type ModalHeader, openModal, renderConfirmationModal } from '../modals/lifecycle.ts';
import { DISMISS_LABELS } from '../views/follow-ups.ts';
import { IMPORT_ACTION_IDS, IMPORT_DISMISSAL_CALLBACK_ID, parseImportValue } from '../wire-ids.ts';

const DISMISSAL_HEADER: ModalHeader = { ...DISMISS_LABELS, callbackId: IMPORT_DISMISSAL_CALLBACK_ID };

/** Registers the listeners for the buttons of a credential import. Only Dismiss asks for confirmation. */
export function registerImportListeners(app: App, slack: SlackContext): void {
  for (const resolution of ['done', 'dismissed'] as const)
    app.action<BlockAction<ButtonAction>>(
      { type: 'block_actions', action_id: IMPORT_ACTION_IDS[resolution] },
      async ({ ack, body, action: button }) => {
        await ack();
        const value = parseImportValue(button.value);
        if (value === undefined) return;
        const [userId, action] = [body.user.id, { ...value, resolution }];
        await withRequestId(value.requestId, async () => {
          if (resolution === 'dismissed')
            return openModal(slack, body.trigger_id, DISMISSAL_HEADER, () =>
              prepareDismissal(slack, userId, action),
            );
          const { text } = await resolveImport(slack, userId, action);
          await sendPrivateMessage(slack.clients, { userId, channel: body.channel?.id }, text);
        });
      },
    );
}

async function prepareDismissal(slack: SlackContext, userId: string, action: ImportAction) {
  const decision = await checkImportAction(slack.engine, userId, action);
  if ('denial' in decision) return [reportDenial(slack, userId, action, decision.denial)];
  const blocks = [buildSection(formatImportDismissalPrompt(decision.item))];
  const onSubmit = () => withRequestId(action.requestId, () => resolveImport(slack, userId, action));
  return renderConfirmationModal(DISMISSAL_HEADER, blocks, { userId, onSubmit });
}

/** Stores the decision, and returns the reply. The user needs one, because a command's response is not updated. */
async function resolveImport(slack: SlackContext, userId: string, action: ImportAction) {
  const result = await handleImportAction(slack.engine, userId, action);
  if ('denial' in result) return { text: reportDenial(slack, userId, action, result.denial) };
  const { ocp, clusters } = result.item;
  return { text: formatImportResolution('You', action.resolution, ocp, clusters.map(getClusterKey)) };
}

function reportDenial(slack: SlackContext, user: string, action: ImportAction, reason: ImportDenial): string {
  const { requestId: request, resolution } = action;
  slack.log.warn('denied', { request, user, action: `credential-import-${resolution}`, reason });
  return formatImportDenial(reason, formatChannel(slack.channel));
}
