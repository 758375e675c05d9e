import type { KnownBlock } from '@slack/types';
import type { ActionInput, Denial } from '../../domain/actions/decision.ts';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { FollowUp } from '../../domain/follow-up/follow-up.ts';
import { isDue } from '../../domain/follow-up/follow-up.ts';
import { needsReason } from '../../domain/follow-up/follow-up-rules.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import type { RequestSecrets } from '../../domain/request/secrets.ts';
import { isAboutProxy } from '../../domain/status/proxy-status.ts';
import { withRequestId } from '../../lib/request-context.ts';
import type { ActionPreparation } from '../../ports/engine.ts';
import { OcpError } from '../../ports/ocp-client.ts';
import { createRequestView, type ListenerContext } from '../context.ts';
import {
  parseTakeoverSecrets,
  renderRecoveryFields,
  validateTakeoverInputs,
} from '../form/fields/takeover.ts';
import { checkCredentials, rejectPasswords } from '../form/password-check.ts';
import { recheckFollowUps } from '../listed-requests.ts';
import { type ModalContent, type ModalHeader, rejectInputs } from '../modals/lifecycle.ts';
import type { ConfirmationSession, ModalResponse, RenderedModal } from '../modals/modal-sessions.ts';
import { getSelectedValues, getTextValue, type ViewState } from '../modals/view-state.ts';
import { buildModal } from '../text/blocks.ts';
import { formatDenial } from '../text/errors.ts';
import { formatChannel } from '../text/mrkdwn.ts';
import { filterFollowUps } from '../text/view-context.ts';
import {
  CONFIRMATION_CLOSE_LABEL,
  REASON_BLOCK_ID,
  REST_BLOCK_ID,
  renderConfirmation,
} from '../views/modals/confirmation.ts';
import {
  CLUSTERS_BLOCK_ID,
  hasProxyChoice,
  KINDS_BLOCK_ID,
  NO_PROXY_SELECTED,
  NOTHING_SELECTED,
  OVERRIDE_REASON_REQUIRED,
  PROXIES_BLOCK_ID,
  renderClosingInputs,
} from '../views/modals/follow-up-confirmation.ts';

/** An action that the user `userId` takes on the request `id`. */
type CardDecision = ActionInput & Readonly<{ id: string; userId: string }>;

/** The state of a confirmation modal between rendering and submission. */
interface PendingConfirmation extends Pick<ActionPreparation, 'prompts' | 'clusters'> {
  readonly header: ModalHeader;
  readonly decision: CardDecision;
  /** The blocks above the takeover inputs. */
  readonly body?: readonly KnownBlock[];
}

/**
 * Builds the confirmation modal for a decision, or returns the denial message if the user may not make it.
 *
 * @throws {OcpError} If the action needs takeover inputs and that OCP is unreachable.
 */
export async function prepareConfirmation(
  slack: ListenerContext,
  request: MigrationRequest,
  { header, decision }: PendingConfirmation,
): Promise<ModalContent> {
  const { kind, userId } = decision;
  const preparation = await slack.engine.prepareAction(request, userId, kind);
  if (preparation.kind === 'denied') {
    return [reportDenial(slack, decision, preparation.denial, request)];
  }

  const { unreachableOcps, prompts, clusters } = preparation;
  const body = renderConfirmation(kind, createRequestView(slack, request), unreachableOcps);

  // The decision records what the user is shown. It is denied if that has changed by the time it is submitted.
  let shownDecision: CardDecision = { ...decision, unreachableOcps };
  if (kind === 'approve') shownDecision = { ...shownDecision, spec: request.spec };

  return renderPendingConfirmation(slack, { header, prompts, clusters, decision: shownDecision, body });
}

/** Builds the Close Follow-Ups modal for all clusters or the one with this key, or returns the denial message. */
export async function prepareClosing(
  slack: ListenerContext,
  { header, decision }: PendingConfirmation,
  clusterKey: string | undefined,
): Promise<ModalContent> {
  const { id, kind, userId } = decision;

  // The user may just have fixed something in a console, which can reveal the next follow-up.
  await recheckFollowUps(slack);
  const request = await slack.engine.requireRequest(id);
  const preparation = await slack.engine.prepareAction(request, userId, kind);
  if (preparation.kind === 'denied') {
    return [reportDenial(slack, decision, preparation.denial, request)];
  }

  // A button for one cluster offers only that cluster's follow-ups, which may all be resolved by now.
  const fullView = createRequestView(slack, request);
  const view = clusterKey === undefined ? fullView : filterFollowUps(fullView, (key) => key === clusterKey);
  if (!view.status.followUps.some(isDue)) {
    return [reportDenial(slack, decision, 'action-unavailable', request)];
  }

  const blocks = [...renderConfirmation(kind, view), ...renderClosingInputs(view)];
  return renderConfirmationModal({ header, decision }, blocks, async (state) => {
    const followUps = selectFollowUps(view.status.followUps, state);
    const isProxyMoveChecked = getSelectedValues(state, KINDS_BLOCK_ID).includes('obproxy-move');
    if (isProxyMoveChecked && !followUps.some(isAboutProxy)) {
      return rejectInputs({ [PROXIES_BLOCK_ID]: NO_PROXY_SELECTED });
    }
    if (followUps.length === 0) return rejectInputs({ [KINDS_BLOCK_ID]: NOTHING_SELECTED });

    // Whether a reason is required depends on the selection, so Slack cannot enforce it.
    const reason = getTextValue(state, REASON_BLOCK_ID).trim();
    if (reason === '' && followUps.some((followUp) => needsReason(followUp, request.spec))) {
      return rejectInputs({ [REASON_BLOCK_ID]: OVERRIDE_REASON_REQUIRED });
    }

    return recordDecision(slack, { ...decision, followUps, reason });
  });
}

/** Returns those of the shown follow-ups that a user has selected in the Close Follow-Ups modal. */
export function selectFollowUps(followUps: readonly FollowUp[], state: ViewState): FollowUp[] {
  const isSelected = (blockId: string, value = '') => getSelectedValues(state, blockId).includes(value);

  // The modal omits a select if there is no choice.
  function isSubjectSelected({ cluster, proxy }: FollowUp): boolean {
    if (proxy !== undefined) return !hasProxyChoice(followUps) || isSelected(PROXIES_BLOCK_ID, proxy);
    return state[CLUSTERS_BLOCK_ID] === undefined || isSelected(CLUSTERS_BLOCK_ID, cluster);
  }
  return followUps.filter(
    (followUp) => isDue(followUp) && isSelected(KINDS_BLOCK_ID, followUp.kind) && isSubjectSelected(followUp),
  );
}

/**
 * Renders a modal that asks the user to confirm an action.
 *
 * The action lives in the session, not in the view. Someone who holds the bot token can therefore change what
 * the modal says, but not what it does.
 */
function renderConfirmationModal(
  { header, decision: { id, userId } }: PendingConfirmation,
  blocks: KnownBlock[],
  submit: ConfirmationSession['onSubmit'],
): RenderedModal {
  return {
    view: buildModal({
      ...header,
      submit: header.title,
      close: CONFIRMATION_CLOSE_LABEL,
      blocks,
    }),
    session: { kind: 'confirmation', userId, onSubmit: (state) => withRequestId(id, () => submit(state)) },
  };
}

/** Renders the confirmation with any takeover inputs. Submitting it checks them, and then records the decision. */
function renderPendingConfirmation(slack: ListenerContext, confirmation: PendingConfirmation): RenderedModal {
  const { decision, body = [], prompts } = confirmation;
  const blocks = [...body, ...renderRecoveryFields(prompts)];

  return renderConfirmationModal(confirmation, blocks, async (state) => {
    const errors = validateTakeoverInputs(prompts, state);
    if (Object.keys(errors).length > 0) return rejectInputs(errors);

    const enteredSecrets = parseTakeoverSecrets(prompts, state);
    const rejection = await verifyPasswords(slack, confirmation, enteredSecrets);
    if (rejection !== undefined) return rejection;

    const reason = getTextValue(state, REASON_BLOCK_ID);
    const coversRest = getSelectedValues(state, REST_BLOCK_ID).length > 0;
    const secrets = prompts === undefined ? undefined : enteredSecrets;
    return recordDecision(slack, { ...decision, reason, coversRest }, secrets);
  });
}

/** Verifies the entered passwords with the OCP. Resolves to `undefined` if none is known to be wrong. */
async function verifyPasswords(
  slack: ListenerContext,
  confirmation: PendingConfirmation,
  enteredSecrets: RequestSecrets,
): Promise<ModalResponse | undefined> {
  const { prompts, clusters = [], decision } = confirmation;
  if (prompts === undefined) return undefined;

  // An empty input changes nothing, so only the clusters with a new password are checked.
  const hasEnteredPassword = (key: string) =>
    enteredSecrets['root@sys']?.[key] !== undefined || enteredSecrets['proxyro@sys']?.[key] !== undefined;
  const migrations = [clusters.filter((clusterSpec) => hasEnteredPassword(getClusterKey(clusterSpec)))];
  const origin = { kind: 'action', requestId: decision.id } as const;
  const check = { prompts, migrations, secrets: enteredSecrets, origin };

  const outcome = await checkCredentials(slack, decision.userId, check).catch((error: unknown) => {
    // The secrets are checked again before the takeover, so an unreachable OCP does not block the decision.
    if (error instanceof OcpError) return undefined;
    throw error;
  });
  if (outcome === undefined) return undefined;
  if (outcome.kind === 'refused') return outcome.response;

  const { wrongPasswords } = outcome.result;
  return wrongPasswords.length === 0 ? undefined : rejectPasswords(prompts.passwords, wrongPasswords);
}

/** Passes a decision to the engine. Resolves to `undefined` once it is stored, or else to the denial message. */
export async function recordDecision(
  slack: ListenerContext,
  decision: CardDecision,
  enteredSecrets?: RequestSecrets,
): Promise<ModalResponse | undefined> {
  const result = await slack.engine.handleAction(decision.id, decision.userId, decision, enteredSecrets);
  if (result.denial === undefined) return undefined;
  return { text: reportDenial(slack, decision, result.denial, result.request) };
}

/** Logs why a decision was denied, and returns the mrkdwn that tells the user. */
function reportDenial(
  slack: ListenerContext,
  { kind, id, userId }: CardDecision,
  denial: Denial,
  request: MigrationRequest,
): string {
  slack.log.warn('denied', { request: id, user: userId, action: kind, reason: denial });
  return formatDenial(denial, kind, slack.engine.getStatus(request), formatChannel(slack.channel));
}
