import * as z from 'zod';
import { openApp } from '../interaction/app-home.ts';
import { click } from '../interaction/click.ts';
import { sendCommand } from '../interaction/command.ts';
import { closeView, submitView } from '../interaction/submit.ts';
import type { SimulatedChannel, UserActionResult } from '../shared/protocol.ts';
import { canSee } from '../state/channels.ts';
import type { SimulatedUser } from '../state/users.ts';
import type { StoredView } from '../state/views.ts';
import type { Workspace } from '../workspace.ts';
import {
  ControlApiError,
  type ControlHandler,
  defineHandler,
  idSchema,
  jsonObjectSchema,
} from './action-route.ts';

const valuesSchema = z.record(z.string(), z.record(z.string(), jsonObjectSchema));
const containerSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('message'), channel: idSchema, ts: idSchema }),
  z.object({ kind: z.literal('view'), view_id: idSchema }),
]);

/** Creates a handler that acts as the user whose ID is in the body's `as` field. */
function defineUserHandler<Body extends { readonly as: string }>(
  schema: z.ZodType<Body>,
  run: (workspace: Workspace, user: SimulatedUser, body: Body) => Promise<object> | object,
): ControlHandler {
  return defineHandler(schema, (workspace, body) => {
    const user = workspace.users.get(body.as);
    if (user && user.kind !== 'bot') return run(workspace, user, body);
    return new ControlApiError('`as` must be the ID of a human user in the workspace.');
  });
}

function withChannel(
  workspace: Workspace,
  user: SimulatedUser,
  channelId: string,
  run: (channel: SimulatedChannel) => Promise<UserActionResult> | UserActionResult,
): Promise<UserActionResult> | UserActionResult | ControlApiError {
  const channel = workspace.channels.find(channelId);
  if (!channel || !canSee(channel, user)) {
    return new ControlApiError('`channel` must be the ID of a channel that this user can see.');
  }
  if (!channel.members.includes(user.id)) return { ok: false, error: 'not_in_channel' };
  return channel.archived ? { ok: false, error: 'is_archived' } : run(channel);
}

function withView(
  workspace: Workspace,
  user: SimulatedUser,
  viewId: string,
  run: (view: StoredView) => Promise<UserActionResult> | UserActionResult,
): Promise<UserActionResult> | UserActionResult {
  const view = workspace.views.find(viewId);
  return view?.owner === user.id ? run(view) : { ok: false, error: 'This modal is no longer open.' };
}

/** The handlers for user actions, keyed by the last path segment. */
export const userActionHandlers: Readonly<Record<string, ControlHandler>> = {
  command: defineUserHandler(
    z.object({
      as: idSchema,
      channel: idSchema,
      text: z
        .string()
        .max(8_000)
        .regex(/^\s*\//, 'a command must start with /'),
    }),
    (workspace, user, { channel, text }) =>
      withChannel(workspace, user, channel, (target) => sendCommand(workspace, user, target, text)),
  ),
  post: defineUserHandler(
    z.object({
      as: idSchema,
      channel: idSchema,
      text: z.string().min(1).max(12_000),
      thread_ts: idSchema.optional(),
    }),
    (workspace, user, { channel, text, thread_ts: threadTs }) =>
      withChannel(workspace, user, channel, (target) => {
        const thread = threadTs === undefined ? {} : { threadTs };
        workspace.messages.post({ channel: target.id, author: user.id, text, ...thread });
        return { ok: true };
      }),
  ),
  click: defineUserHandler(
    z.object({
      as: idSchema,
      container: containerSchema,
      block_id: idSchema,
      action_id: idSchema,
      state: jsonObjectSchema.optional(),
      values: valuesSchema.optional(),
    }),
    click,
  ),
  submit: defineUserHandler(
    z.object({ as: idSchema, view_id: idSchema, values: valuesSchema }),
    (workspace, user, body) =>
      withView(workspace, user, body.view_id, (view) => submitView(workspace, user, view, body.values)),
  ),
  close: defineUserHandler(z.object({ as: idSchema, view_id: idSchema }), (workspace, user, body) =>
    withView(workspace, user, body.view_id, (view) => closeView(workspace, user, view)),
  ),
  'open-app': defineUserHandler(
    z.object({ as: idSchema, tab: z.enum(['home', 'messages']) }),
    (workspace, user, { tab }) => openApp(workspace, user, tab),
  ),
};
