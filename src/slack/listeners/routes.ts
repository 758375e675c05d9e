/** Routes everything that Slack sends to its handler. */
import type { App, Context, ViewSubmitAction } from '@slack/bolt';
import { formatActionError, reportError } from '../client/error-reporter.ts';
import { isTokenError } from '../client/errors.ts';
import { sendPrivateMessage } from '../client/web-client.ts';
import type { ListenerContext } from '../context.ts';
import { PICKER_ID } from '../form/cluster-picker.ts';
import { DYNAMIC_FIELD_IDS } from '../form/fields/fields.ts';
import { ADD_CLUSTERS_ACTION_ID } from '../form/fields/obproxy.ts';
import { FORM_CALLBACK_ID, OPEN_FORM_ACTION_ID } from '../form/view.ts';
import { CARD_ACTION_PATTERN } from '../ids.ts';
import { SHOW_STATUS_ACTION_ID } from '../views/commands/commands.ts';
import { createHomeRefresher, publishHome } from './app-home.ts';
import { handleCardClick, handleConfirmationSubmission } from './card.ts';
import { handleCommand, handleSuggestionClick } from './commands.ts';
import {
  handleAddClustersClick,
  handleFieldChange,
  handleFormSubmission,
  handleOpenFormClick,
  handlePickerSubmission,
} from './form.ts';

/**
 * Registers every listener. Only submissions are acknowledged by their handlers, because that ack carries the response.
 */
export function registerListeners(app: App, slack: ListenerContext): void {
  function afterAck<Args>(handle: (slack: ListenerContext, args: Args) => Promise<void>) {
    return async (args: Args & { ack(): Promise<void> }) => {
      await args.ack();
      await handle(slack, args);
    };
  }

  // Any command name matches, because some teams rename the command in their Slack manifest.
  app.command(/^\//, afterAck(handleCommand));

  app.action(CARD_ACTION_PATTERN, afterAck(handleCardClick));
  app.action(new RegExp(`^${OPEN_FORM_ACTION_ID}`), afterAck(handleOpenFormClick));
  app.action(new RegExp(`^${SHOW_STATUS_ACTION_ID}`), afterAck(handleSuggestionClick));
  app.action(ADD_CLUSTERS_ACTION_ID, afterAck(handleAddClustersClick));
  for (const actionId of DYNAMIC_FIELD_IDS) app.action(actionId, afterAck(handleFieldChange));

  app.view<ViewSubmitAction>(PICKER_ID, (args) => handlePickerSubmission(slack, args));
  app.view<ViewSubmitAction>(FORM_CALLBACK_ID, (args) => handleFormSubmission(slack, args));
  app.view<ViewSubmitAction>(CARD_ACTION_PATTERN, (args) => handleConfirmationSubmission(slack, args));

  // The pattern matches every modal.
  app.view({ callback_id: /(?:)/, type: 'view_closed' }, async ({ ack, view }) => {
    slack.modalSessions.delete(view.id);
    await ack();
  });

  app.event('app_home_opened', async ({ event: { tab, user } }) => {
    if (tab === 'home') await publishHome(slack, user);
  });
  app.use(createHomeRefresher(slack));
  app.error(({ error, context }: { error: Error; context: Context }) =>
    handleError(slack, error, context.userId),
  );
}

/** Logs an error that escapes a listener, and notifies the affected user by direct message. */
async function handleError(slack: ListenerContext, error: Error, userId: string | undefined): Promise<void> {
  // Bolt wraps what a listener throws, and keeps that as `original`.
  const thrown = 'original' in error ? error.original : error;
  reportError(slack, 'listener', thrown, { user: userId });

  // If Slack rejects the bot's token, the message could not be sent either.
  if (userId === undefined || isTokenError(error)) return;
  await sendPrivateMessage(slack.clients, { userId }, formatActionError(thrown)).catch((sendError: unknown) =>
    reportError(slack, 'error notification', sendError, { user: userId }),
  );
}
