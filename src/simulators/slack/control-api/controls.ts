import * as z from 'zod';
import { parseAppManifest } from '../app-manifest.ts';
import type { Workspace } from '../workspace.ts';
import { ControlApiError, type ControlHandler, defineHandler, idSchema } from './action-route.ts';

const faultFields = {
  method: idSchema,
  times: z.number().int().positive().default(1),
};
const faultSchema = z.discriminatedUnion('kind', [
  z.object({ ...faultFields, kind: z.literal('fail'), error: idSchema, echo: z.boolean().default(false) }),
  z.object({ ...faultFields, kind: z.literal('delay'), ms: z.number().min(0).max(600_000) }),
]);
const socketRefreshSchema = z.object({
  reason: z.enum(['refresh_requested', 'warning', 'cut']).default('refresh_requested'),
});
const accessSchema = z.strictObject({
  bot_token: idSchema.optional(),
  app_token: idSchema.optional(),
  uploads: z.boolean().optional(),
  usergroups: z.boolean().optional(),
});

const UNKNOWN_CHANNEL = new ControlApiError('Unknown channel.');

/** The handlers that change the workspace or disrupt the bot's connection, keyed by the last path segment. */
export const controlHandlers: Readonly<Record<string, ControlHandler>> = {
  faults: defineHandler(faultSchema, (workspace, fault) => {
    workspace.faults.add(fault);
    return { ok: true };
  }),
  'clear-faults': defineHandler(z.strictObject({}), (workspace) => {
    workspace.faults.clear();
    return { ok: true };
  }),
  'socket-refresh': defineHandler(socketRefreshSchema, (workspace, { reason }) => ({
    ok: true,
    sockets: workspace.sockets.refresh(reason),
  })),
  app: defineHandler(accessSchema, (workspace, { bot_token, app_token, uploads, usergroups }) => {
    const previous = workspace.access;
    workspace.access = {
      bot: bot_token ?? previous.bot,
      app: app_token ?? previous.app,
      uploads: uploads ?? previous.uploads,
      usergroups: usergroups ?? previous.usergroups,
    };
    return { ok: true };
  }),
  manifest: defineHandler(z.object({ text: z.string() }), (workspace, { text }) => {
    workspace.manifest = parseAppManifest(text);
    return notifyChanged(workspace);
  }),
  archive: defineHandler(
    z.object({ channel: idSchema, archived: z.boolean() }),
    (workspace, { channel: channelId, archived }) => {
      const channel = workspace.channels.find(channelId);
      if (!channel) return UNKNOWN_CHANNEL;
      workspace.channels.setArchived(channel, archived);
      return notifyChanged(workspace);
    },
  ),
  join: defineHandler(
    z.object({ channel: idSchema, user: idSchema }),
    (workspace, { channel: channelId, user: userId }) => {
      const channel = workspace.channels.find(channelId);
      if (!channel) return UNKNOWN_CHANNEL;
      workspace.channels.join(channel, userId);
      return notifyChanged(workspace);
    },
  ),
  'ocp-action': defineHandler(z.object({ id: z.string() }), async ({ ocpPanel }, { id }) =>
    (await ocpPanel?.runAction(id))
      ? { ok: true }
      : new ControlApiError('This action no longer applies.', 409),
  ),
};

function notifyChanged(workspace: Workspace): object {
  workspace.events.notify();
  return { ok: true };
}
