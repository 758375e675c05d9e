/** Listens to the form: picking clusters, choices that bring other fields, Check Again, and the submission. */
import type { App, BlockAction, ButtonAction, ViewClosedAction, ViewSubmitAction } from '@slack/bolt';
import type { SlackContext } from '../context.ts';
import {
  buildErrorAction,
  handleModalSubmission,
  SESSION_EXPIRED_MESSAGE,
  updateModal,
} from '../modals/lifecycle.ts';
import { PICKER_ID, parsePickedClusters } from './cluster-picker.ts';
import { applyViewState, DYNAMIC_FIELD_IDS } from './fields/fields.ts';
import { TARGET_OCP_BLOCK_ID } from './fields/target-ocp.ts';
import { openForm, populateForm, renderLoadingView } from './loader.ts';
import { type FormDraft, type FormModel, MANUAL_TAKEOVER, parseSelection } from './model.ts';
import { submitForm } from './submission.ts';
import {
  CHECK_AGAIN_ACTION_ID,
  FORM_CALLBACK_ID,
  OPEN_FORM_ACTION_ID,
  renderForm,
  renderNoticeModal,
} from './view.ts';

const FORM_LOADING_MESSAGE =
  'The form is being made for that choice. Look, and press Ask for Approval again.';

export function registerFormListeners(app: App, bot: SlackContext): void {
  /** The form in a modal, or its `Filling` until it is made. Undefined if Moveout does not remember the modal: then it shows no form there. */
  const formIn = (viewId: string): FormModel | FormDraft | undefined => {
    const open = bot.modalSessions.get(viewId);
    return open && 'onSubmit' in open ? undefined : open;
  };

  app.action<BlockAction<ButtonAction>>(
    new RegExp(`^${OPEN_FORM_ACTION_ID}`),
    async ({ ack, body, action }) => {
      await ack();
      const { view } = body;
      if (view === undefined || view.type === 'home')
        return openForm(bot, body.trigger_id, {
          userId: body.user.id,
          selection: parseSelection(action.value),
        });
      const open = formIn(view.id);
      await updateModal(
        bot,
        view.id,
        open ? { view: renderLoadingView() } : renderNoticeModal(SESSION_EXPIRED_MESSAGE),
      );
      if (open === undefined) return;
      const target =
        action.action_id === CHECK_AGAIN_ACTION_ID ? open.selection : parseSelection(action.value);
      await populateForm(bot, view.id, { ...open, selection: target });
    },
  );

  app.view<ViewSubmitAction>(PICKER_ID, async ({ ack, view }) => {
    const open = formIn(view.id);
    if (open === undefined) return ack(buildErrorAction(view));
    const target = parsePickedClusters(view.state.values);
    if ('error' in target) return ack({ response_action: 'errors', errors: { [PICKER_ID]: target.error } });
    await ack({ response_action: 'update', view: renderLoadingView() });
    await populateForm(bot, view.id, { ...open, selection: target });
  });

  // What was typed stays in the fields, since they keep their ids.
  for (const actionId of DYNAMIC_FIELD_IDS)
    app.action<BlockAction>(actionId, async ({ ack, body: { view } }) => {
      await ack();
      if (view === undefined) return;
      const open = formIn(view.id);
      if (open === undefined)
        return void (await updateModal(bot, view.id, renderNoticeModal(SESSION_EXPIRED_MESSAGE)));
      // The form is still being made. When it is submitted, Moveout reads this choice.
      if (!('migrations' in open)) return;
      const form = applyViewState(open, view.state.values, DYNAMIC_FIELD_IDS);
      if (actionId === TARGET_OCP_BLOCK_ID) return populateForm(bot, view.id, form, form.loadedClusters);
      await updateModal(bot, view.id, renderForm(form));
    });

  app.view<ViewClosedAction>({ callback_id: /(?:)/, type: 'view_closed' }, async ({ ack, view }) => {
    await ack();
    bot.modalSessions.delete(view.id);
  });

  app.view<ViewSubmitAction>(FORM_CALLBACK_ID, async ({ ack, body, view }) => {
    const shown = formIn(view.id);
    if (shown === undefined) return ack(buildErrorAction(view));
    if (!('migrations' in shown)) return ack(buildErrorAction(view, FORM_LOADING_MESSAGE));
    const chosen = applyViewState(shown, view.state.values, DYNAMIC_FIELD_IDS);
    if (!isRenderedWithChoices(shown, chosen)) {
      await ack(buildErrorAction(view, shown.targetError ?? FORM_LOADING_MESSAGE));
      return populateForm(bot, view.id, chosen);
    }
    await handleModalSubmission(bot, { ack, body, view }, (state) =>
      submitForm(bot, view.id, applyViewState(shown, state), state),
    );
  });
}

function isRenderedWithChoices(
  { values: typed, takeoverRequirements: questions }: FormModel,
  { values: { target, connectionMode: reached, start } }: FormModel,
): boolean {
  const isAnswered = questions !== undefined || target === undefined || target === MANUAL_TAKEOVER;
  const isReached = (reached === 'proxy') === (typed.connectionMode === 'proxy');
  return isAnswered && target === typed.target && isReached && start.kind === typed.start.kind;
}
