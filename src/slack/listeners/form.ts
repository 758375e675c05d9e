/** Handles the request form: opening it, picking clusters, changing a field, and submitting. */
import type { BlockAction, ButtonAction, SlackActionMiddlewareArgs } from '@slack/bolt';
import type { ListenerContext } from '../context.ts';
import { parseFilledPicker, parsePickedClusters } from '../form/cluster-picker.ts';
import { applyViewState, DYNAMIC_FIELD_IDS } from '../form/fields/fields.ts';
import { HOSTS_BLOCK_ID } from '../form/fields/hosts.ts';
import { listAddableClusters } from '../form/fields/obproxy.ts';
import { SUBMIT_LABEL } from '../form/intro.ts';
import { openForm, populateForm } from '../form/loader.ts';
import { type FormModel, MANUAL_TAKEOVER, parseSelection } from '../form/model.ts';
import { submitForm } from '../form/submission.ts';
import { CHECK_AGAIN_ACTION_ID, renderForm, renderLoadingView, renderNoticeModal } from '../form/view.ts';
import {
  ackWithPlaceholder,
  buildErrorAction,
  handleModalSubmission,
  updateModal,
  type ViewSubmissionArgs,
} from '../modals/lifecycle.ts';
import { SESSION_EXPIRED_MESSAGE } from '../text/errors.ts';

const FORM_LOADING_MESSAGE = `The form is still updating for your last choice. Review it, then click ${SUBMIT_LABEL} again.`;
/** Slack needs an answer before the new check has ended, and the old refusal may no longer be true. */
const RECHECK_MESSAGE = 'Nothing is requested yet. The top of this form shows the result of the new check.';

/** Returns the modal's form, its draft while the form loads, or `undefined` if it has no form session. */
function getFormSession({ modalSessions, clock }: ListenerContext, viewId: string) {
  const session = modalSessions.get(viewId);
  // A form can be open for an hour, and its start time and estimate depend on the current time.
  if (session?.kind === 'form') return { ...session, now: clock.now() };
  return session?.kind === 'draft' ? session : undefined;
}

async function showSessionExpired(slack: ListenerContext, viewId: string): Promise<void> {
  await updateModal(slack, viewId, renderNoticeModal(SESSION_EXPIRED_MESSAGE));
}

/** Opens the form for a button's clusters. A button inside a modal reuses that modal. */
export async function handleOpenFormClick(
  slack: ListenerContext,
  { body, action }: SlackActionMiddlewareArgs<BlockAction<ButtonAction>>,
): Promise<void> {
  const { view } = body;
  if (view === undefined || view.type === 'home') {
    return openForm(slack, body.trigger_id, {
      userId: body.user.id,
      selection: parseSelection(action.value),
    });
  }

  const session = getFormSession(slack, view.id);
  if (session === undefined) return showSessionExpired(slack, view.id);

  await updateModal(slack, view.id, { view: renderLoadingView() });

  const selection =
    action.action_id === CHECK_AGAIN_ACTION_ID ? session.selection : parseSelection(action.value);
  await populateForm(slack, view.id, { ...session, selection });
}

/** Replaces a submitted cluster picker with the form for the picked clusters. */
export async function handlePickerSubmission(
  slack: ListenerContext,
  { ack, view }: ViewSubmissionArgs,
): Promise<void> {
  const session = getFormSession(slack, view.id);
  if (session === undefined) return ack(buildErrorAction(view));

  const { preselection } = session;
  const picked =
    preselection === undefined
      ? parsePickedClusters(view.state.values)
      : parseFilledPicker(view.state.values, preselection);
  if (picked.kind === 'invalid') return ack({ response_action: 'errors', errors: picked.errors });

  // Loading the clusters may take longer than Slack waits for the ack.
  await ackWithPlaceholder(slack, { ack, view }, renderLoadingView());
  await populateForm(slack, view.id, { ...session, selection: picked.selection });
}

/** Renders the form again for a new choice. The user's input is preserved, because the fields keep their IDs. */
export async function handleFieldChange(
  slack: ListenerContext,
  { body: { view } }: SlackActionMiddlewareArgs<BlockAction>,
): Promise<void> {
  if (view === undefined) return;
  const session = getFormSession(slack, view.id);
  if (session === undefined) return showSessionExpired(slack, view.id);

  // While the form is loading or being checked, the choice is left to the next choice or submission.
  if (session.kind === 'draft' || session.isSubmitting) return;

  // Another target has other requirements, which must be loaded. The source's clusters are not read again.
  const form = applyViewState(session, view.state.values, DYNAMIC_FIELD_IDS);
  if (form.values.target !== session.values.target) {
    return populateForm(slack, view.id, form, form.loadedClusters);
  }

  await updateModal(slack, view.id, renderForm(form));
}

/** Adds the clusters that the form has offered. It shows no loading view, because Slack would drop what was typed. */
export async function handleAddClustersClick(
  slack: ListenerContext,
  { body: { view } }: SlackActionMiddlewareArgs<BlockAction>,
): Promise<void> {
  if (view === undefined) return;
  const session = getFormSession(slack, view.id);
  if (session === undefined) return showSessionExpired(slack, view.id);
  if (session.kind === 'draft' || session.isSubmitting) return;

  // The host field is replaced by one with more hosts, so Slack does not keep its choices.
  const form = applyViewState(session, view.state.values, [...DYNAMIC_FIELD_IDS, HOSTS_BLOCK_ID]);
  const { ocp, clusters = [] } = session.selection;
  const selection = { ocp, clusters: [...clusters, ...listAddableClusters(form)], withStandbys: true };
  await populateForm(slack, view.id, { ...form, selection });
}

/** Submits the request form, provided that the user has seen every field that their choices require. */
export async function handleFormSubmission(
  slack: ListenerContext,
  { ack, body, view }: ViewSubmissionArgs,
): Promise<void> {
  const rendered = getFormSession(slack, view.id);
  if (rendered === undefined) return ack(buildErrorAction(view));
  if (rendered.kind === 'draft') return ack(buildErrorAction(view, FORM_LOADING_MESSAGE));

  // The user may have changed a choice, such as the target, and submitted before the form had its new fields. The form
  // is then loaded again instead, as it is after a target error. A click during a submission is rejected further down.
  const updated = applyViewState(rendered, view.state.values, DYNAMIC_FIELD_IDS);
  if (!rendered.isSubmitting && !isRenderedWithChoices(rendered, updated)) {
    await ack(
      buildErrorAction(view, rendered.targetError === undefined ? FORM_LOADING_MESSAGE : RECHECK_MESSAGE),
    );
    return populateForm(slack, view.id, updated);
  }

  await handleModalSubmission(slack, { ack, body, view }, (state) =>
    submitForm(slack, view.id, applyViewState(rendered, state), state),
  );
}

/** Whether the rendered form had all the fields that the submitted choices require. */
function isRenderedWithChoices(rendered: FormModel, submitted: FormModel): boolean {
  const { target, start, hasOwnPasswords = false } = submitted.values;
  if (target !== rendered.values.target) return false;
  if (start.kind !== rendered.values.start.kind) return false;
  if (hasOwnPasswords !== (rendered.values.hasOwnPasswords ?? false)) return false;

  // The takeover fields are missing if the target could not be read, or could take none of the clusters.
  const hasTargetOcp = target !== undefined && target !== MANUAL_TAKEOVER;
  return !hasTargetOcp || rendered.takeoverRequirements !== undefined;
}
