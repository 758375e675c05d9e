import type { App, BlockAction, ButtonAction, ViewClosedAction, ViewSubmitAction } from '@slack/bolt';
import type { SlackContext } from '../context.ts';
import { PICKER_ID, parseFilledPicker, parsePickedClusters } from '../form/cluster-picker.ts';
import { applyViewState, DYNAMIC_FIELD_IDS } from '../form/fields/fields.ts';
import { SUBMIT_LABEL } from '../form/intro.ts';
import { openForm, populateForm } from '../form/loader.ts';
import { type FormDraft, type FormModel, MANUAL_TAKEOVER, parseSelection } from '../form/model.ts';
import { submitForm } from '../form/submission.ts';
import {
  CHECK_AGAIN_ACTION_ID,
  FORM_CALLBACK_ID,
  OPEN_FORM_ACTION_ID,
  renderForm,
  renderLoadingView,
  renderNoticeModal,
} from '../form/view.ts';
import {
  ackWithPlaceholder,
  buildErrorAction,
  handleModalSubmission,
  updateModal,
} from '../modals/lifecycle.ts';
import type { SubmissionState } from '../modals/modal-sessions.ts';
import { SESSION_EXPIRED_MESSAGE } from '../text/errors.ts';

const FORM_LOADING_MESSAGE = `The form is still updating for your last choice. Review it, then click ${SUBMIT_LABEL} again.`;

/** Registers the request form's listeners: opening, picking clusters, changing a field, and submitting. */
export function registerFormListeners(app: App, slack: SlackContext): void {
  /** Returns the modal's form, its draft while the form loads, or `undefined` if it has no form session. */
  const getFormSession = (viewId: string): ((FormModel | FormDraft) & SubmissionState) | undefined => {
    const session = slack.modalSessions.get(viewId);
    if (session === undefined || 'onSubmit' in session) return undefined;
    // A form can be open for an hour, and its start time and estimate depend on the current time.
    return 'migrations' in session ? { ...session, now: slack.clock.now() } : session;
  };

  app.action<BlockAction<ButtonAction>>(
    new RegExp(`^${OPEN_FORM_ACTION_ID}`),
    async ({ ack, body, action }) => {
      await ack();
      const { view } = body;
      if (view === undefined || view.type === 'home')
        return openForm(slack, body.trigger_id, {
          userId: body.user.id,
          selection: parseSelection(action.value),
        });
      const session = getFormSession(view.id);
      await updateModal(
        slack,
        view.id,
        session ? { view: renderLoadingView() } : renderNoticeModal(SESSION_EXPIRED_MESSAGE),
      );
      if (session === undefined) return;
      const selection =
        action.action_id === CHECK_AGAIN_ACTION_ID ? session.selection : parseSelection(action.value);
      await populateForm(slack, view.id, { ...session, selection });
    },
  );

  app.view<ViewSubmitAction>(PICKER_ID, async ({ ack, view }) => {
    const session = getFormSession(view.id);
    if (session === undefined) return ack(buildErrorAction(view));
    const { preselection } = session;
    const selection =
      preselection === undefined
        ? parsePickedClusters(view.state.values)
        : parseFilledPicker(view.state.values, preselection);
    if ('errors' in selection) return ack({ response_action: 'errors', errors: selection.errors });
    await ackWithPlaceholder(slack, { ack, view }, renderLoadingView());
    await populateForm(slack, view.id, { ...session, selection });
  });

  // Re-rendering preserves the user's input, because the fields keep their IDs.
  for (const actionId of DYNAMIC_FIELD_IDS)
    app.action<BlockAction>(actionId, async ({ ack, body: { view } }) => {
      await ack();
      if (view === undefined) return;
      const session = getFormSession(view.id);
      if (session === undefined)
        return void (await updateModal(slack, view.id, renderNoticeModal(SESSION_EXPIRED_MESSAGE)));
      // While the form is loading or being checked, the choice is left to the next choice or submission.
      if (!('migrations' in session) || session.isSubmitting) return;
      const form = applyViewState(session, view.state.values, DYNAMIC_FIELD_IDS);
      if (form.values.target !== session.values.target)
        return populateForm(slack, view.id, form, form.loadedClusters);
      await updateModal(slack, view.id, renderForm(form));
    });

  app.view<ViewClosedAction>({ callback_id: /(?:)/, type: 'view_closed' }, async ({ ack, view }) => {
    await ack();
    slack.modalSessions.delete(view.id);
  });

  app.view<ViewSubmitAction>(FORM_CALLBACK_ID, async ({ ack, body, view }) => {
    const rendered = getFormSession(view.id);
    if (rendered === undefined) return ack(buildErrorAction(view));
    if (!('migrations' in rendered)) return ack(buildErrorAction(view, FORM_LOADING_MESSAGE));
    const updated = applyViewState(rendered, view.state.values, DYNAMIC_FIELD_IDS);
    if (!rendered.isSubmitting && !isRenderedWithChoices(rendered, updated)) {
      await ack(buildErrorAction(view, rendered.targetError ?? FORM_LOADING_MESSAGE));
      return populateForm(slack, view.id, updated);
    }
    await handleModalSubmission(slack, { ack, body, view }, (state) =>
      submitForm(slack, view.id, applyViewState(rendered, state), state),
    );
  });
}

/** Whether the rendered form had all the fields that the submitted choices require. */
function isRenderedWithChoices(
  { values, takeoverRequirements }: FormModel,
  { values: { target, start } }: FormModel,
): boolean {
  const hasTargetFields =
    takeoverRequirements !== undefined || target === undefined || target === MANUAL_TAKEOVER;
  return hasTargetFields && target === values.target && start.kind === values.start.kind;
}
