import { filterObjects, omitUndefined } from '../shared/json.ts';
import type {
  ClickRequest,
  JsonObject,
  SimulatedChannel,
  StateValues,
  UserActionResult,
} from '../shared/protocol.ts';
import { buildStateValues, listElements, toElementState } from '../shared/state-values.ts';
import { toActionResult } from '../socket-mode/ack.ts';
import { canSee } from '../state/channels.ts';
import type { SimulatedMessage } from '../state/messages.ts';
import type { SimulatedUser } from '../state/users.ts';
import type { Workspace } from '../workspace.ts';
import { buildBasePayload, buildMessageFields, buildViewFields, issueResponseUrl } from './payload.ts';

const ELEMENT_GONE: UserActionResult = { ok: false, error: 'This element is no longer available.' };

const NOT_INTERACTIVE: UserActionResult = {
  ok: false,
  error: 'This app is not configured to handle interactive responses.',
};

/** Simulates a user operating an interactive element, such as a button, a menu or a checkbox. */
export async function click(
  workspace: Workspace,
  user: SimulatedUser,
  request: ClickRequest,
): Promise<UserActionResult> {
  const surface = findSurface(workspace, user, request);
  const element = surface && findElement(surface.blocks, request);
  if (!surface || !element) return ELEMENT_GONE;
  if (!workspace.manifest.interactivity) return NOT_INTERACTIVE;
  const payload = {
    ...buildBasePayload(workspace, 'block_actions', user),
    ...surface.fields,
    trigger_id: workspace.triggers.issue(user.id),
    actions: [buildAction(workspace, request, element)],
  };
  return toActionResult(await workspace.sockets.dispatch('interactive', payload, false));
}

interface ClickSurface {
  readonly blocks: readonly JsonObject[];
  /** The payload fields that describe the message or view. */
  readonly fields: JsonObject;
}

function findSurface(
  workspace: Workspace,
  user: SimulatedUser,
  { container, values = {} }: ClickRequest,
): ClickSurface | undefined {
  if (container.kind === 'view') return findViewSurface(workspace, user, container.view_id, values);
  const channel = workspace.channels.find(container.channel);
  const message = workspace.messages.find(container.channel, container.ts);
  const { visibleTo = user.id } = message ?? {};
  if (!channel || !message || !canSee(channel, user) || visibleTo !== user.id) return undefined;
  return toMessageSurface(workspace, user, { channel, message, values });
}

function findViewSurface(
  workspace: Workspace,
  user: SimulatedUser,
  id: string,
  values: StateValues,
): ClickSurface | undefined {
  const view = workspace.views.find(id);
  if (view?.owner !== user.id) return undefined;
  const blocks = filterObjects(view.body.blocks);
  const updatedView = workspace.views.saveState(view, buildStateValues(blocks, values, view.state));
  return { blocks, fields: buildViewFields(workspace, updatedView) };
}

function toMessageSurface(
  workspace: Workspace,
  user: SimulatedUser,
  { channel, message, values }: { channel: SimulatedChannel; message: SimulatedMessage; values: StateValues },
): ClickSurface {
  const { blocks = [], threadTs } = message;
  const thread = threadTs === undefined ? {} : { threadTs };
  const state: JsonObject = { values: { ...buildStateValues(blocks, values) } };
  const target = { user: user.id, channel: channel.id, ...thread };
  const response_url = issueResponseUrl(workspace, target);
  return { blocks, fields: { ...buildMessageFields(workspace, channel, message), state, response_url } };
}

function findElement(
  blocks: readonly JsonObject[],
  { block_id, action_id }: { readonly block_id: string; readonly action_id: string },
): JsonObject | undefined {
  const block = blocks.find((candidate) => candidate.block_id === block_id);
  return block && listElements(block).find(({ element }) => element.action_id === action_id)?.element;
}

function buildAction(workspace: Workspace, request: ClickRequest, element: JsonObject): JsonObject {
  const { type, text, value, style, placeholder, confirm } = element;
  const state = request.state ?? request.values?.[request.block_id]?.[request.action_id] ?? {};
  const selection = type === 'overflow' ? { selected_option: findOverflowOption(element, state) } : {};
  return {
    ...omitUndefined({ text, value, style, placeholder, confirm }),
    ...toElementState(element, state),
    ...omitUndefined(selection),
    type,
    action_id: request.action_id,
    block_id: request.block_id,
    action_ts: workspace.timestamps.next(),
  };
}

function findOverflowOption(element: JsonObject, state: JsonObject): JsonObject | undefined {
  const [selected] = filterObjects([state.selected_option ?? null]);
  return filterObjects(element.options).find(({ value }) => value === selected?.value);
}
