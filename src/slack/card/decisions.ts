import type { KnownBlock } from '@slack/types';
import { needsOcpCheck } from '../../domain/actions/actions.ts';
import type { ActionInput, Denial } from '../../domain/actions/decision.ts';
import { checkPermission } from '../../domain/actions/permissions.ts';
import { findTakeoverNeedingInput } from '../../domain/actions/recovery.ts';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { mergeSecrets, type RequestSecrets } from '../../domain/request/secrets.ts';
import { deriveTakeoverPrompts, type TakeoverPrompts } from '../../domain/request/takeover-prompts.ts';
import { getOcpByRole } from '../../engine/ocp-lookup.ts';
import {
  checkRequester,
  fetchActor,
  findUnreachableOcps,
  handleAction,
} from '../../engine/request/action-handler.ts';
import { loadRequestSecrets } from '../../engine/secrets/request-secrets.ts';
import { getRequestStatus } from '../../engine/status-reader.ts';
import { fetchTakeoverRequirements } from '../../engine/takeover/required-inputs.ts';
import { withRequestId } from '../../lib/request-context.ts';
import { OcpError } from '../../ports/ocp-client.ts';
import { buildSection } from '../blocks/builders.ts';
import { escapeText, formatChannel } from '../blocks/mrkdwn.ts';
import type { SlackContext } from '../context.ts';
import {
  CREDENTIAL_BLOCK_ID,
  HOST_TYPE_BLOCK_ID,
  parseTakeoverSecrets,
  renderTakeoverFields,
  validateCredential,
  validateHostType,
} from '../form/fields/takeover.ts';
import { checkCredentials, toPasswordFieldErrors } from '../form/password-check.ts';
import { formatDenial } from '../messages/errors.ts';
import { type ModalHeader, renderConfirmationModal } from '../modals/lifecycle.ts';
import type { ModalResponse, RenderedModal } from '../modals/modal-sessions.ts';
import { getTextValue, type ViewState } from '../modals/view-state.ts';
import { createRequestView } from '../request-view.ts';
import { REASON_BLOCK_ID, renderConfirmation } from '../views/confirmation.ts';

/** An action that the user `userId` takes on the request `id`. */
type CardDecision = ActionInput & Readonly<{ id: string; userId: string }>;

/** The state of a confirmation modal between rendering and submission. */
interface PendingConfirmation {
  readonly header: ModalHeader;
  readonly decision: CardDecision;
  /** The blocks above the takeover inputs. */
  readonly body?: readonly KnownBlock[];
  /** The inputs that an OCP needs to take `clusters` over. */
  readonly prompts?: TakeoverPrompts;
  readonly clusters?: readonly ClusterSpec[];
  /** Secrets from an earlier submission of this modal. */
  readonly enteredSecrets?: RequestSecrets;
}

/**
 * Builds the confirmation modal for a decision, or returns the denial message if the user may not make it.
 *
 * @throws {OcpError} If the action needs takeover inputs and that OCP is unreachable.
 */
export async function prepareConfirmation(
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
  // A modal for an action that is no longer available would describe something that cannot happen.
  if (!getRequestStatus(engine, request).actions.some((action) => action.kind === kind))
    return [reportDenial(slack, click, 'action-unavailable', request)];
  const unreachableOcps = needsOcpCheck(request, kind)
    ? await findUnreachableOcps(engine, request, kind)
    : undefined;
  const body = renderConfirmation(kind, createRequestView(engine, request), unreachableOcps);
  // The decision records what the user is shown. It is denied if that has changed by the time it is submitted.
  const decision = { ...click, unreachableOcps, ...(kind === 'approve' && { spec: request.spec }) };
  const confirmation = { ...pending, decision, body };
  const takeover = findTakeoverNeedingInput(kind, request);
  if (takeover === undefined) return renderPendingConfirmation(slack, confirmation);
  const { role, clusterSpecs } = takeover;
  const options = {
    proxied: request.spec.proxied ?? [],
    arePasswordsProvided: engine.readPassword !== undefined,
  };
  const requirements = await fetchTakeoverRequirements(
    getOcpByRole(engine, request, role),
    clusterSpecs,
    options,
  );
  const prompts = deriveTakeoverPrompts(
    requirements,
    await loadRequestSecrets(engine.secretStore, request.id),
    true,
  );
  return renderPendingConfirmation(slack, { ...confirmation, prompts, clusters: clusterSpecs });
}

function renderPendingConfirmation(slack: SlackContext, confirmation: PendingConfirmation): RenderedModal {
  const { header, decision, body = [], prompts } = confirmation;
  const blocks = [...body, ...renderTakeoverFields(prompts, true)];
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

/** Verifies the entered takeover inputs with the OCP. Resolves to `undefined` if none is known to be wrong. */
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
  const hostTypeError = validateHostType(prompts, state);
  if (hostTypeError !== undefined)
    return { text: hostTypeError, errors: { [HOST_TYPE_BLOCK_ID]: hostTypeError } };
  const hasEnteredPassword = (key: string) =>
    enteredSecrets.passwords?.[key] !== undefined || enteredSecrets.proxyro?.[key] !== undefined;
  const migrations = [clusters.filter((clusterSpec) => hasEnteredPassword(getClusterKey(clusterSpec)))];
  const secrets = mergeSecrets(
    await loadRequestSecrets(slack.engine.secretStore, decision.id),
    enteredSecrets,
  );
  const checkInput = { userId: decision.userId, ocp: prompts.ocp, migrations, secrets };
  const result = await checkCredentials(slack, checkInput).catch((error: unknown) => {
    // The secrets are checked again before the takeover, so an unreachable OCP does not block the decision.
    if (!(error instanceof OcpError)) throw error;
  });
  const [firstWrong] = result?.wrongPasswords ?? [];
  if (result === undefined || firstWrong === undefined) return undefined;
  const { wrongPasswords, verifiedSecrets } = result;
  const nextPrompts = deriveTakeoverPrompts(prompts, verifiedSecrets, true);
  const errors = toPasswordFieldErrors(prompts, nextPrompts, wrongPasswords);
  return {
    ...renderPendingConfirmation(slack, {
      ...confirmation,
      body: [buildSection(escapeText(firstWrong.reason))],
      // Field errors leave the current inputs on screen, so the next submission must read those.
      prompts: errors === undefined ? nextPrompts : prompts,
      enteredSecrets: verifiedSecrets,
    }),
    text: escapeText(firstWrong.reason),
    errors,
  };
}

/** Passes a decision to the engine. Resolves to `undefined` once it is stored, or else to the denial message. */
export async function recordDecision(
  slack: SlackContext,
  decision: CardDecision,
  enteredSecrets?: RequestSecrets,
): Promise<ModalResponse | undefined> {
  const result = await handleAction(slack.engine, decision.id, decision.userId, decision, enteredSecrets);
  if (result.denial === undefined) return undefined;
  return { text: reportDenial(slack, decision, result.denial, result.request) };
}

function reportDenial(
  slack: SlackContext,
  { kind, id, userId }: CardDecision,
  denial: Denial,
  request: MigrationRequest,
) {
  slack.log.warn('denied', { request: id, user: userId, action: kind, reason: denial });
  return formatDenial(denial, kind, getRequestStatus(slack.engine, request), formatChannel(slack.channel));
}
