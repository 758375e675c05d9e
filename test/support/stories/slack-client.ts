/** Joins the Slack simulator's modals to the real Bolt listeners without a socket, so that both run in virtual time. */

import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { parse } from 'node:querystring';
import { App } from '@slack/bolt';
import pTimeout from 'p-timeout';
import { assert, vi } from 'vitest';
import { parseAppManifest } from '../../../src/simulators/slack/app-manifest.ts';
import { toViewSnapshot } from '../../../src/simulators/slack/control-api/queries.ts';
import { userActionHandlers } from '../../../src/simulators/slack/control-api/user-actions.ts';
import { SlackApiError } from '../../../src/simulators/slack/errors.ts';
import { LIMITS } from '../../../src/simulators/slack/limits.ts';
import type { JsonObject, UserActionResult } from '../../../src/simulators/slack/shared/protocol.ts';
import { type EnvelopeAck, isAckTooLarge } from '../../../src/simulators/slack/socket-mode/ack.ts';
import { parseArgs } from '../../../src/simulators/slack/web-api/call.ts';
import { viewMethods } from '../../../src/simulators/slack/web-api/views.ts';
import { createWorkspace } from '../../../src/simulators/slack/workspace.ts';
import { exampleWorkspace } from '../../../src/simulators/slack/workspace-seed.ts';
import { CHANNEL } from '../slack/ids.ts';
import { ModalDriver } from '../slack/modal-driver.ts';
import { now, sleep } from '../system/virtual-time.ts';
import { toResponse } from '../world/slack.ts';
import type { World } from '../world/world.ts';

const manifest = parseAppManifest(readFileSync('manifest.yml', 'utf8'));
/** A clicked message's `ts` must sort after those of the world's cards, or it would count as an outdated card. */
const CLOCK_OFFSET_MS = 9_990_000_000_000;

/**
 * Starts the world's bot, and connects a Slack client to it. Each of the bot's Slack calls takes `latencyMs` longer.
 */
export async function startWithSlackClient(world: World, latencyMs = 0) {
  const workspace = createWorkspace({ seed: exampleWorkspace, manifest, now: () => CLOCK_OFFSET_MS + now() });
  /** The views and acknowledgments that Slack has received, as JSON. */
  const received: string[] = [];
  /** The ephemeral messages and the responses to commands. */
  const ephemerals: JsonObject[] = [];
  const listeners: Promise<void>[] = [];

  const { call } = world.slack;
  world.slack.call = async (method, body) => {
    await sleep(latencyMs);
    const isResponse = String(body).startsWith('{');
    if (isResponse || method === 'chat.postEphemeral') {
      ephemerals.push(isResponse ? JSON.parse(String(body)) : parse(String(body)));
      return { ...toResponse(200, { ok: true }), ok: true };
    }
    const args = parseArgs('', String(body))?.args;
    const result = args && viewMethods[method]?.run({ workspace, args, tokenType: 'bot' });
    if (result === undefined) return call(method, body);
    received.push(JSON.stringify(args));
    return toResponse(200, result instanceof SlackApiError ? result.toBody() : { ok: true, ...result });
  };

  const start = vi.spyOn(App.prototype, 'start');
  await world.bot.start();
  const [app] = start.mock.contexts;
  start.mockRestore();
  assert(app instanceof App);

  workspace.sockets.dispatch = (_type, body) => {
    const acked = new Promise<EnvelopeAck>((resolve) => {
      const ack = async (payload: JsonObject = {}) => {
        if (isAckTooLarge(JSON.stringify({ envelope_id: randomUUID(), payload }))) return;

        const json = JSON.stringify(payload);
        received.push(json);
        resolve({ kind: 'acked', payload: JSON.parse(json), latencyMs: 0 });
      };
      listeners.push(app.processEvent({ body, ack }));
    });
    return pTimeout(acked, { milliseconds: LIMITS.ackMs });
  };

  /** Acts as a user. Fails if the acknowledgment is late, or if Slack would reject it. */
  async function post<Result>(action: string, body: object): Promise<Result> {
    const result = await userActionHandlers[action]?.(workspace, body as JsonObject);
    assert((result as UserActionResult).ok, JSON.stringify(result));
    return result as Result;
  }

  /** Waits until the listeners have finished what they do after their acknowledgment. */
  const settle = () => Promise.all(listeners);

  async function findModal(user: string, type: 'modal' | 'home' = 'modal'): Promise<ModalDriver | undefined> {
    await settle();
    const fetchView = async () => {
      const stored = workspace.views.findByUser(user, type);
      return stored && toViewSnapshot(stored);
    };
    const view = await fetchView();
    return view && new ModalDriver({ http: { post }, user, view, fetchView });
  }

  return {
    received,
    ephemerals,
    settle,
    findModal,
    /** Returns the private response to a subcommand, as JSON. */
    async ask(subcommand: string, user = 'U0GRACE') {
      await this.runCommand(user, `/moveout ${subcommand}`);
      const response = ephemerals.pop();
      assert(response?.response_type === 'ephemeral');
      return JSON.stringify(response.blocks);
    },
    async openHome(user: string) {
      await post('open-app', { as: user, tab: 'home' });
      return findModal(user, 'home');
    },
    /** Sends a click that needs no message in the workspace, and returns the user's modal. */
    async sendClick(id: string, payload: JsonObject) {
      const origin = {
        user: { id },
        team: {},
        channel: { id: CHANNEL },
        trigger_id: workspace.triggers.issue(id),
      };
      await workspace.sockets.dispatch(
        'interactive',
        { type: 'block_actions', ...origin, ...payload },
        false,
      );
      return findModal(id);
    },
    /** Returns the modal that the command opens. */
    async runCommand(user: string, text: string) {
      await post('command', { as: user, channel: CHANNEL, text });
      return findModal(user);
    },
    /** Clicks an element of a message with these blocks, and returns the modal that opens. */
    async click(user: string, blocks: JsonObject[], element: object) {
      const { ts } = workspace.messages.post({ channel: CHANNEL, author: 'U0BOT', text: '', blocks });
      await post('click', { as: user, container: { kind: 'message', channel: CHANNEL, ts }, ...element });
      return findModal(user);
    },
  };
}
