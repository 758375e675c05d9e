/** Clicks on a card: what each button does, and what is asked behind it. */
import type { App, BlockAction, ButtonAction, OverflowAction, ViewSubmitAction } from '@slack/bolt';
import type { ActionKind } from '../../domain/actions/available-actions.ts';
import { findTakeoverNeedingInput } from '../../domain/actions/available-actions.ts';
import type { ActionInput, Denial } from '../../domain/actions/decision.ts';
import { checkPermission } from '../../domain/actions/permissions.ts';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { isReadyToStart } from '../../domain/migration/migration.ts';
import type { ClusterSpec } from '../../domain/request/events.ts';
import {
  findActiveMigration,
  isPausedAfterDowntime,
  type MigrationRequest,
} from '../../domain/request/request.ts';
import { getOcpByRole } from '../../engine/ocp-lookup.ts';
import {
  checkRequester,
  fetchActor,
  findUnreachableOcps,
  handleAction,
  needsOcpCheck,
  requireRequest,
} from '../../engine/request/action-handler.ts';
import {
  loadRequestSecrets,
  mergeSecrets,
  type RequestSecrets,
} from '../../engine/secrets/request-secrets.ts';
import {
  deriveTakeoverPrompts,
  fetchTakeoverRequirements,
  type TakeoverPrompts,
} from '../../engine/takeover/required-inputs.ts';
import { withRequestId } from '../../lib/request-context.ts';
import { OcpError } from '../../ports/ocp-client.ts';
import { buildSection, buildSections, buildTextInput, formatLink } from '../blocks/builders.ts';
import { escapeText, formatChannel } from '../blocks/mrkdwn.ts';
import { sendPrivateMessage } from '../client/web-client.ts';
import type { SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { registerFollowUpListeners, renderDismissalModal } from '../follow-up/listeners.ts';
import { listOpenFollowUps } from '../follow-up/messages.ts';
import {
  CREDENTIAL_BLOCK_ID,
  parseTakeoverSecrets,
  renderTakeoverFields,
  validateCredential,
} from '../form/fields/takeover.ts';
import { openForm } from '../form/loader.ts';
import { toFormValues } from '../form/model.ts';
import { checkCredentials, toPasswordFieldErrors } from '../form/password-check.ts';
import { formatDenial } from '../messages/errors.ts';
import { listUnmigratedClusters } from '../messages/outcome.ts';
import { createRenderContext } from '../messages/render-context.ts';
import {
  buildErrorAction,
  handleModalSubmission,
  type ModalHeader,
  openModal,
  renderConfirmationModal,
} from '../modals/lifecycle.ts';
import type { ModalResponse, RenderedModal } from '../modals/modal-sessions.ts';
import { getTextValue, type ViewState } from '../modals/view-state.ts';
import { authorizeViewer } from '../users/view-access.ts';
import {
  CARD_ACTION_PATTERN,
  type CardButtonValue,
  formatButtonLabel,
  formatShortButtonLabel,
  isDecision,
  parseButtonValue,
  toCardActionId,
} from './buttons.ts';
import { formatSpecLines } from './card.ts';
import { formatConfirmation } from './confirmations.ts';
import { formatDetails, formatSummary } from './details-modal.ts';
import { fetchTaskLines } from './task-modal.ts';

const REASON_BLOCK_ID = 'reason';

type CardClick = BlockAction<ButtonAction | OverflowAction>;

export function registerCardListeners(app: App, slack: SlackContext): void {
  app.action<CardClick>(
    { type: 'block_actions', action_id: CARD_ACTION_PATTERN },
    async ({ ack, body, action }) => {
      await ack();
      const value = parseButtonValue(
        action.type === 'overflow' ? action.selected_option.value : action.value,
      );
      // No card of ours is in a modal.
      if (value === undefined || body.view !== undefined) return;
      await withRequestId(value.id, async () => {
        const { request } = await requireRequest(slack.engine, value.id);
        if (!(await redirectStaleCard(slack, body, value.id)))
          await handleCardClick(slack, body, request, value);
      });
    },
  );

  app.view<ViewSubmitAction>(CARD_ACTION_PATTERN, async ({ ack, body, view }) => {
    const session = slack.modalSessions.get(view.id);
    if (session === undefined || !('onSubmit' in session)) return ack(buildErrorAction(view));
    await handleModalSubmission(slack, { ack, body, view }, session.onSubmit);
  });

  registerFollowUpListeners(app, slack);
}

async function handleCardClick(
  slack: SlackContext,
  click: CardClick,
  request: MigrationRequest,
  value: CardButtonValue,
): Promise<void> {
  const { action, id, versionToken } = value;
  const { user, trigger_id: triggerId } = click;
  const userId = user.id;
  const context = createRenderContext(slack.engine);
  if (action === 'request-again') {
    const { spec } = request;
    const selection = {
      ocp: spec.source,
      clusters: listUnmigratedClusters(request, context).map(getClusterKey),
      withStandbys: true,
    };
    return openForm(slack, triggerId, {
      userId,
      selection,
      values: toFormValues(spec, context.now),
    });
  }
  const header = {
    title: formatButtonLabel(action, request, context),
    submit: formatShortButtonLabel(action, request, context),
    callbackId: toCardActionId(action),
  };
  if (!isDecision(action))
    return openModal(slack, triggerId, header, async () => {
      const denial =
        request.spec.requester === userId ? undefined : await authorizeViewer(slack, userId, action);
      if (denial !== undefined) return [denial];
      if (action === 'task') return fetchTaskLines(slack, request, context);
      if (action === 'summary') return formatSummary(request, context);
      if (action === 'details') return formatDetails(request, context);
      const unmanaged = listOpenFollowUps(request, context).filter(
        ({ followUp }) => followUp.kind === 'unmanaged',
      );
      const ids = unmanaged.map(({ cluster }) => cluster.id);
      return renderDismissalModal(slack, userId, ids);
    });
  const decision = { userId, id, kind: action, versionToken };
  if (!needsConfirmation(request, action)) {
    const denial = await recordDecision(slack, decision);
    return denial && replyPrivately(slack, click, denial.text);
  }
  const loadingText = needsOcpCheck(request, action) ? 'Asking the OCPs …' : undefined;
  return openModal(slack, triggerId, { ...header, loadingText }, () =>
    prepareConfirmation(slack, request, { header, decision }),
  );
}

/** Whether a modal opens before the action is taken. An action with no risk and no input needs none. */
function needsConfirmation(request: MigrationRequest, kind: ActionKind): boolean {
  if (kind === 'resume') return isPausedAfterDowntime(request) || request.migrations.some(isReadyToStart);
  if (kind !== 'retry' && kind !== 'retry-blocked') return true;
  const mayRepeatOperation =
    kind === 'retry' && findActiveMigration(request)?.stallReason === 'outcome-unknown';
  return (
    mayRepeatOperation ||
    needsOcpCheck(request, kind) ||
    findTakeoverNeedingInput(kind, request) !== undefined
  );
}

/** After a crash, or in another channel, a card may be there twice: the wrong one becomes a link to the right one. */
async function redirectStaleCard(slack: SlackContext, click: CardClick, id: string): Promise<boolean> {
  const { message, channel } = click;
  const { card } = await slack.engine.requestStore.loadCursor(id);
  const ts = message?.ts;
  // A card that only one person sees has no `ts`. One that is newer than ours was posted a moment ago, and is not saved yet.
  if (ts === undefined || card === undefined || ts >= card.ts) return false;
  const text = `This one is old. See ${formatLink(await slack.fetchCardLink(id), `the card of ${id}`)}.`;
  await slack.clients.interactive.chat
    .update({ channel: channel?.id ?? '', ts, text, blocks: [buildSection(text)] })
    // A workspace may forbid edits.
    .catch((error: unknown) => {
      reportError(slack, 'card update', error, { request: id });
      return replyPrivately(slack, click, text);
    });
  return true;
}

function replyPrivately(
  { clients }: Pick<SlackContext, 'clients'>,
  { user, channel }: CardClick,
  text: string,
): Promise<void> {
  return sendPrivateMessage(clients, { userId: user.id, channel: channel?.id }, text);
}

type CardDecision = ActionInput & Readonly<{ id: string; userId: string }>;

interface PendingConfirmation {
  readonly header: ModalHeader;
  readonly decision: CardDecision;
  readonly text?: string;
  /** What an OCP needs before it takes these clusters over. */
  readonly prompts?: TakeoverPrompts;
  readonly clusters?: readonly ClusterSpec[];
  /** What was typed before, and was right. */
  readonly enteredSecrets?: RequestSecrets;
}

/** The question, or why this person is not asked. Throws when the OCP that needs something does not answer. */
async function prepareConfirmation(
  slack: SlackContext,
  request: MigrationRequest,
  { decision: click, ...pending }: PendingConfirmation,
) {
  const { engine } = slack;
  const { kind, userId } = click;
  const denial =
    checkPermission(request.spec.requester, kind, await fetchActor(engine, userId)) ??
    (await checkRequester(engine, request, kind));
  if (denial !== undefined) return [reportDenial(slack, click, denial, request)];
  const unreachableOcps = needsOcpCheck(request, kind)
    ? await findUnreachableOcps(engine, request, kind)
    : undefined;
  const text = formatConfirmation(kind, request, createRenderContext(engine), unreachableOcps);
  // The decision carries what the person reads now. If that has changed before the submission, Moveout refuses it.
  const decision = { ...click, unreachableOcps, ...(kind === 'approve' && { spec: request.spec }) };
  const confirmation = { ...pending, decision, text };
  const takeover = findTakeoverNeedingInput(kind, request);
  if (takeover === undefined) return renderConfirmation(slack, confirmation);
  const { side, clusterSpecs } = takeover;
  const options = {
    proxied: request.spec.proxied ?? [],
    arePasswordsProvided: engine.readPassword !== undefined,
  };
  const requirements = await fetchTakeoverRequirements(
    getOcpByRole(engine, request, side),
    clusterSpecs,
    options,
  );
  const prompts = deriveTakeoverPrompts(
    requirements,
    await loadRequestSecrets(engine.secretStore, request.id),
    true,
  );
  return renderConfirmation(slack, { ...confirmation, prompts, clusters: clusterSpecs });
}

function renderConfirmation(slack: SlackContext, confirmation: PendingConfirmation): RenderedModal {
  const { header, decision, text = '', prompts } = confirmation;
  const reasonInput = buildTextInput({
    id: REASON_BLOCK_ID,
    label: 'Why?',
    multiline: true,
    max_length: 500,
  });
  const blocks = [
    ...(text === '' ? [] : [buildSection(escapeText(text))]),
    ...buildSections(decision.spec ? formatSpecLines(decision.spec) : [], { maxBlocks: 10 }),
    ...(decision.kind === 'reject' ? [reasonInput] : []),
    ...renderTakeoverFields(prompts, true),
  ];
  const onSubmit = (state: ViewState) =>
    withRequestId(decision.id, async () => {
      const enteredSecrets = mergeSecrets(
        confirmation.enteredSecrets ?? {},
        parseTakeoverSecrets(prompts, state),
      );
      const errorResponse = await validateConfirmation(slack, state, { ...confirmation, enteredSecrets });
      return (
        errorResponse ??
        recordDecision(
          slack,
          { ...decision, reason: getTextValue(state, REASON_BLOCK_ID) },
          prompts && enteredSecrets,
        )
      );
    });
  return renderConfirmationModal(header, blocks, { userId: decision.userId, onSubmit });
}

/** Asks the OCP whether the typed answers are right. If it does not answer, the run will find out. */
async function validateConfirmation(
  slack: SlackContext,
  state: ViewState,
  confirmation: PendingConfirmation,
): Promise<ModalResponse | undefined> {
  const { prompts, clusters = [], enteredSecrets = {}, decision } = confirmation;
  if (prompts === undefined) return undefined;
  const credentialError = validateCredential(prompts, state);
  if (credentialError !== undefined)
    return { text: credentialError, errors: { [CREDENTIAL_BLOCK_ID]: credentialError } };
  const hasEnteredPassword = (key: string) =>
    enteredSecrets.passwords?.[key] !== undefined || enteredSecrets.proxyro?.[key] !== undefined;
  const migrations = [clusters.filter((clusterSpec) => hasEnteredPassword(getClusterKey(clusterSpec)))];
  const secrets = mergeSecrets(
    await loadRequestSecrets(slack.engine.secretStore, decision.id),
    enteredSecrets,
  );
  const checkInput = { userId: decision.userId, ocp: prompts.ocp, migrations, secrets };
  const result = await checkCredentials(slack, checkInput).catch((error: unknown) => {
    // The answers are checked again before the takeover, so an unreachable OCP does not block the decision.
    if (!(error instanceof OcpError)) throw error;
  });
  const [firstWrong] = result?.wrongPasswords ?? [];
  if (result === undefined || firstWrong === undefined) return undefined;
  const { wrongPasswords, verifiedSecrets } = result;
  const nextPrompts = deriveTakeoverPrompts(prompts, verifiedSecrets, true);
  return {
    ...renderConfirmation(slack, {
      ...confirmation,
      text: firstWrong.reason,
      prompts: nextPrompts,
      enteredSecrets: verifiedSecrets,
    }),
    text: escapeText(firstWrong.reason),
    errors: toPasswordFieldErrors(prompts, nextPrompts, wrongPasswords),
  };
}

/** Gives the refusal, if there is one. `answers`: what an OCP needs for it. */
async function recordDecision(
  slack: SlackContext,
  decision: CardDecision,
  enteredSecrets?: RequestSecrets,
): Promise<ModalResponse | undefined> {
  const result = await handleAction(slack.engine, decision.id, decision.userId, decision, enteredSecrets);
  if ('done' in result) return undefined;
  return { text: reportDenial(slack, decision, result.denial, result.request) };
}

function reportDenial(
  slack: SlackContext,
  { kind, id, userId }: CardDecision,
  denial: Denial,
  request: MigrationRequest,
) {
  slack.log.warn('refused', { request: id, person: userId, what: kind, why: denial });
  return formatDenial(denial, request, formatChannel(slack.channel));
}
