import { parseView } from '../block-kit/block-parser.ts';
import { SlackApiError } from '../errors.ts';
import { countCodePoints } from '../limits.ts';
import { filterObjects, isObject } from '../shared/json.ts';
import type { JsonObject, StateValues, UserActionResult, ViewSubmitResult } from '../shared/protocol.ts';
import { buildStateValues, isEmptyState, listStatefulElements } from '../shared/state-values.ts';
import { toActionResult } from '../socket-mode/ack.ts';
import type { SimulatedUser } from '../state/users.ts';
import type { StoredView } from '../state/views.ts';
import { toApiView } from '../web-api/api-objects.ts';
import type { Workspace } from '../workspace.ts';
import { buildBasePayload } from './payload.ts';

/** The error that Slack's client shows when the bot's response is invalid. */
const CONNECTION_ERROR = 'We had some trouble connecting. Try again?';

/** Simulates a user submitting a modal. Input that fails client-side validation never reaches the bot. */
export async function submitView(
  workspace: Workspace,
  user: SimulatedUser,
  openView: StoredView,
  values: StateValues,
): Promise<ViewSubmitResult> {
  const blocks = filterObjects(openView.body.blocks);
  const view = workspace.views.saveState(openView, buildStateValues(blocks, values, openView.state));
  const errors = validateSubmission(blocks, view.state);
  if (Object.keys(errors).length > 0) return { ok: true, errors };
  const payload = {
    ...buildBasePayload(workspace, 'view_submission', user),
    view: toApiView(workspace, view),
    trigger_id: workspace.triggers.issue(user.id),
    response_urls: [],
  };
  const ack = await workspace.sockets.dispatch('interactive', payload, true);
  if (ack.kind !== 'acked') return toActionResult(ack);
  const result = applyResponseAction(workspace, view, ack.payload);
  workspace.log.add('ack view_submission', ack.payload, result);
  if (result instanceof SlackApiError) return { ok: false, error: CONNECTION_ERROR, ack_ms: ack.latencyMs };
  return { ok: true, ack_ms: ack.latencyMs, ...result };
}

/** Simulates a user closing a modal. The bot is notified only if the view sets `notify_on_close`. */
export async function closeView(
  workspace: Workspace,
  user: SimulatedUser,
  openView: StoredView,
): Promise<UserActionResult> {
  workspace.views.close(openView);
  if (openView.body.notify_on_close !== true) return { ok: true };
  const payload = {
    ...buildBasePayload(workspace, 'view_closed', user),
    view: toApiView(workspace, openView),
    is_cleared: false,
  };
  return toActionResult(await workspace.sockets.dispatch('interactive', payload, false));
}

type ResponseActionResult = { readonly errors?: { readonly [blockId: string]: string } } | SlackApiError;

/** Applies the ack's `response_action`. The user may have closed the view in the meantime. */
function applyResponseAction(
  workspace: Workspace,
  submitted: StoredView,
  response: JsonObject,
): ResponseActionResult {
  const view = workspace.views.find(submitted.id);
  const { response_action: action } = response;
  if (action === 'errors') return parseFieldErrors(submitted, response.errors);
  if (action === 'update') {
    return view ? updateView(workspace, view, response) : new SlackApiError('not_found');
  }
  if (action !== undefined && action !== 'clear') return new SlackApiError('invalid_response_action');
  if (view) workspace.views.close(view);
  return {};
}

/** Parses the field errors of an ack. Slack accepts them only for input blocks. */
function parseFieldErrors({ body }: StoredView, errors: JsonObject[string]): ResponseActionResult {
  if (!isObject(errors) || Object.keys(errors).length === 0) return new SlackApiError('invalid_errors');
  const inputs = filterObjects(body.blocks).filter(({ type }) => type === 'input');
  const isUnknownBlock = (id: string): boolean => !inputs.some(({ block_id }) => block_id === id);
  if (Object.keys(errors).some(isUnknownBlock)) return new SlackApiError('invalid_errors');
  return { errors: Object.fromEntries(Object.entries(errors).map(([id, text]) => [id, String(text)])) };
}

function updateView(workspace: Workspace, view: StoredView, response: JsonObject): ResponseActionResult {
  const body = parseView(response.view, 'modal');
  if (body instanceof SlackApiError) return body;
  workspace.views.update(view, body, buildStateValues(filterObjects(body.blocks), view.state));
  return {};
}

/** The error that Slack's client shows for an empty required field. */
const REQUIRED_FIELD_ERROR = 'Please complete this required field.';

/**
 * Runs Slack's client-side validation and returns the errors by block ID.
 *
 * The wording of the length errors is our own, not Slack's.
 */
function validateSubmission(
  blocks: readonly JsonObject[],
  values: StateValues,
): { readonly [blockId: string]: string } {
  const entries = listStatefulElements(blocks).flatMap(({ blockId, actionId, element, block }) => {
    if (block.type !== 'input') return [];
    const state = values[blockId]?.[actionId];
    const emptyError = block.optional === true ? undefined : REQUIRED_FIELD_ERROR;
    const error = isEmptyState(state) ? emptyError : validateLength(element, state);
    return error === undefined ? [] : [[blockId, error] as const];
  });
  return Object.fromEntries(entries);
}

function validateLength(
  { min_length: min, max_length: max }: JsonObject,
  state?: JsonObject,
): string | undefined {
  if (typeof state?.value !== 'string') return undefined;
  const length = countCodePoints(state.value);
  if (typeof min === 'number' && length < min) return `Please enter at least ${min} characters.`;
  return typeof max === 'number' && length > max ? `Please enter at most ${max} characters.` : undefined;
}
