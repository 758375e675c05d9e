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

export function registerCardListeners(app: App, bot: SlackContext): void {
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
        const { request } = await requireRequest(bot.engine, value.id);
        if (!(await redirectStaleCard(bot, body, value.id))) await handleCardClick(bot, body, request, value);
      });
    },
  );

  app.view<ViewSubmitAction>(CARD_ACTION_PATTERN, async ({ ack, body, view }) => {
    const asked = bot.modalSessions.get(view.id);
    if (asked === undefined || !('onSubmit' in asked)) return ack(buildErrorAction(view));
    await handleModalSubmission(bot, { ack, body, view }, asked.onSubmit);
  });

  registerFollowUpListeners(app, bot);
}

async function handleCardClick(
  bot: SlackContext,
  click: CardClick,
  request: MigrationRequest,
  value: CardButtonValue,
): Promise<void> {
  const { action, id, versionToken } = value;
  const { user, trigger_id: triggerId } = click;
  const person = user.id;
  const about = createRenderContext(bot.engine);
  if (action === 'request-again') {
    const { spec } = request;
    const target = {
      ocp: spec.source,
      clusters: listUnmigratedClusters(request, about).map(getClusterKey),
      withStandbys: true,
    };
    return openForm(bot, triggerId, {
      userId: person,
      selection: target,
      values: toFormValues(spec, about.now),
    });
  }
  const head = {
    title: formatButtonLabel(action, request, about),
    submit: formatShortButtonLabel(action, request, about),
    callbackId: toCardActionId(action),
  };
  if (!isDecision(action))
    return openModal(bot, triggerId, head, async () => {
      const because =
        request.spec.requester === person ? undefined : await authorizeViewer(bot, person, action);
      if (because !== undefined) return [because];
      if (action === 'task') return fetchTaskLines(bot, request, about);
      if (action === 'summary') return formatSummary(request, about);
      if (action === 'details') return formatDetails(request, about);
      const alone = listOpenFollowUps(request, about).filter(
        ({ followUp: need }) => need.kind === 'unmanaged',
      );
      const ids = alone.map(({ cluster: kept }) => kept.id);
      return renderDismissalModal(bot, person, ids);
    });
  const decision = { userId: person, id, kind: action, versionToken };
  if (!needsConfirmation(request, action)) {
    const refusal = await recordDecision(bot, decision);
    return refusal && replyPrivately(bot, click, refusal.text);
  }
  const opening = needsOcpCheck(request, action) ? 'Asking the OCPs …' : undefined;
  return openModal(bot, triggerId, { ...head, loadingText: opening }, () =>
    prepareConfirmation(bot, request, { header: head, decision }),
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
async function redirectStaleCard(bot: SlackContext, click: CardClick, id: string): Promise<boolean> {
  const { message, channel } = click;
  const { card } = await bot.engine.requestStore.loadCursor(id);
  const ts = message?.ts;
  // A card that only one person sees has no `ts`. One that is newer than ours was posted a moment ago, and is not saved yet.
  if (ts === undefined || card === undefined || ts >= card.ts) return false;
  const text = `This one is old. See ${formatLink(await bot.fetchCardLink(id), `the card of ${id}`)}.`;
  await bot.clients.interactive.chat
    .update({ channel: channel?.id ?? '', ts, text, blocks: [buildSection(text)] })
    // A workspace may forbid edits.
    .catch((error: unknown) => {
      reportError(bot, 'card update', error, { request: id });
      return replyPrivately(bot, click, text);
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
  bot: SlackContext,
  request: MigrationRequest,
  { decision: click, ...about }: PendingConfirmation,
) {
  const { engine: world } = bot;
  const { kind, userId: person } = click;
  const refusal =
    checkPermission(request.spec.requester, kind, await fetchActor(world, person)) ??
    (await checkRequester(world, request, kind));
  if (refusal !== undefined) return [reportDenial(bot, click, refusal, request)];
  const unreachableOcps = needsOcpCheck(request, kind)
    ? await findUnreachableOcps(world, request, kind)
    : undefined;
  const text = formatConfirmation(kind, request, createRenderContext(world), unreachableOcps);
  // The decision carries what the person reads now. If that has changed before the submission, Moveout refuses it.
  const decision = { ...click, unreachableOcps, ...(kind === 'approve' && { spec: request.spec }) };
  const asked = { ...about, decision, text };
  const needed = findTakeoverNeedingInput(kind, request);
  if (needed === undefined) return renderConfirmation(bot, asked);
  const { side, clusterSpecs } = needed;
  const known = {
    proxied: request.spec.proxied ?? [],
    arePasswordsProvided: world.readPassword !== undefined,
  };
  const takeOver = await fetchTakeoverRequirements(getOcpByRole(world, request, side), clusterSpecs, known);
  const questions = deriveTakeoverPrompts(
    takeOver,
    await loadRequestSecrets(world.secretStore, request.id),
    true,
  );
  return renderConfirmation(bot, { ...asked, prompts: questions, clusters: clusterSpecs });
}

function renderConfirmation(bot: SlackContext, asked: PendingConfirmation): RenderedModal {
  const { header: head, decision, text = '', prompts: questions } = asked;
  const why = buildTextInput({ id: REASON_BLOCK_ID, label: 'Why?', multiline: true, max_length: 500 });
  const blocks = [
    ...(text === '' ? [] : [buildSection(escapeText(text))]),
    ...buildSections(decision.spec ? formatSpecLines(decision.spec) : [], { maxBlocks: 10 }),
    ...(decision.kind === 'reject' ? [why] : []),
    ...renderTakeoverFields(questions, true),
  ];
  const answer = (state: ViewState) =>
    withRequestId(decision.id, async () => {
      const answers = mergeSecrets(asked.enteredSecrets ?? {}, parseTakeoverSecrets(questions, state));
      const wrong = await validateConfirmation(bot, state, { ...asked, enteredSecrets: answers });
      return (
        wrong ??
        recordDecision(
          bot,
          { ...decision, reason: getTextValue(state, REASON_BLOCK_ID) },
          questions && answers,
        )
      );
    });
  return renderConfirmationModal(head, blocks, { userId: decision.userId, onSubmit: answer });
}

/** Asks the OCP whether the typed answers are right. If it does not answer, the run will find out. */
async function validateConfirmation(
  bot: SlackContext,
  state: ViewState,
  asked: PendingConfirmation,
): Promise<ModalResponse | undefined> {
  const { prompts: questions, clusters: moves = [], enteredSecrets: answers = {}, decision } = asked;
  if (questions === undefined) return undefined;
  const fault = validateCredential(questions, state);
  if (fault !== undefined) return { text: fault, errors: { [CREDENTIAL_BLOCK_ID]: fault } };
  const isTyped = (key: string) =>
    answers.passwords?.[key] !== undefined || answers.proxyro?.[key] !== undefined;
  const migrations = [moves.filter((move) => isTyped(getClusterKey(move)))];
  const secrets = mergeSecrets(await loadRequestSecrets(bot.engine.secretStore, decision.id), answers);
  const given = { userId: decision.userId, ocp: questions.ocp, migrations, secrets };
  const checked = await checkCredentials(bot, given).catch((error: unknown) => {
    // The answers are checked again before the takeover, so an unreachable OCP does not block the decision.
    if (!(error instanceof OcpError)) throw error;
  });
  const [first] = checked?.wrongPasswords ?? [];
  if (checked === undefined || first === undefined) return undefined;
  const { wrongPasswords: wrong, verifiedSecrets: right } = checked;
  const next = deriveTakeoverPrompts(questions, right, true);
  return {
    ...renderConfirmation(bot, { ...asked, text: first.reason, prompts: next, enteredSecrets: right }),
    text: escapeText(first.reason),
    errors: toPasswordFieldErrors(questions, next, wrong),
  };
}

/** Gives the refusal, if there is one. `answers`: what an OCP needs for it. */
async function recordDecision(
  bot: SlackContext,
  decision: CardDecision,
  answers?: RequestSecrets,
): Promise<ModalResponse | undefined> {
  const acted = await handleAction(bot.engine, decision.id, decision.userId, decision, answers);
  if ('done' in acted) return undefined;
  return { text: reportDenial(bot, decision, acted.denial, acted.request) };
}

function reportDenial(
  bot: SlackContext,
  { kind: what, id, userId: person }: CardDecision,
  refusal: Denial,
  request: MigrationRequest,
) {
  bot.log.warn('refused', { request: id, person, what, why: refusal });
  return formatDenial(refusal, request, formatChannel(bot.channel));
}
