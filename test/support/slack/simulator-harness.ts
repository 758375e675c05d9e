/** A test harness: a Slack simulator, a minimal Socket Mode client that stands in for the bot, and a user. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { WebSocket } from 'ws';
import type { JsonObject } from '../../../src/simulators/slack/shared/protocol.ts';
import {
  type SlackSimulator,
  type SlackSimulatorOptions,
  startSlackSimulator,
} from '../../../src/simulators/slack/simulator.ts';
import { waitUntil } from '../system/wait-until.ts';
import { SlackSimulatorControls } from './control-client.ts';
import { UserDriver } from './user-driver.ts';

export const MANIFEST = readFileSync('manifest.yml', 'utf8');

interface ReceivedEnvelope {
  readonly envelope_id: string;
  readonly type: string;
  readonly payload: JsonObject;
  readonly accepts_response_payload: boolean;
}

export class RawSocketClient {
  readonly socket: WebSocket;
  readonly messages: JsonObject[] = [];
  readonly envelopes: ReceivedEnvelope[] = [];
  /** The payload to acknowledge envelopes with. If `undefined`, envelopes are not acknowledged. */
  ackPayload: JsonObject | undefined = {};

  constructor(url: string) {
    this.socket = new WebSocket(url);
    this.socket.on('error', () => undefined);
    this.socket.on('message', (data) => this.#handleMessage(JSON.parse(String(data)) as JsonObject));
  }

  static async connect(slack: SlackSimulator): Promise<RawSocketClient> {
    const { url } = await callApi(slack, 'apps.connections.open', {}, slack.appToken);
    const bot = new RawSocketClient(String(url));
    await waitUntil(
      () => bot.messages[0],
      () => 'The simulator did not send a hello message.',
    );
    return bot;
  }

  /** Waits for a payload, optionally of the given type, and returns the latest one. */
  async waitForPayload(type?: string): Promise<JsonObject> {
    const find = () => this.envelopes.findLast(({ payload }) => type === undefined || payload.type === type);
    const envelope = await waitUntil(find, () => `The bot received no ${type ?? 'payload'}.`);
    return envelope.payload;
  }

  async close(): Promise<void> {
    if (this.socket.readyState === WebSocket.CLOSED) return;
    const closed = once(this.socket, 'close');
    this.socket.close();
    await closed;
  }

  #handleMessage(message: JsonObject): void {
    this.messages.push(message);
    if (typeof message.envelope_id !== 'string') return;
    this.envelopes.push(message as unknown as ReceivedEnvelope);
    if (this.ackPayload === undefined) return;
    this.socket.send(JSON.stringify({ envelope_id: message.envelope_id, payload: this.ackPayload }));
  }
}

export async function callApi(
  slack: SlackSimulator,
  method: string,
  args: JsonObject = {},
  token = slack.botToken,
): Promise<JsonObject> {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json; charset=utf-8' };
  const body = JSON.stringify(args);
  const response = await fetch(`${slack.apiUrl}${method}`, { method: 'POST', headers, body });
  return (await response.json()) as JsonObject;
}

export type SlackSimulatorHarness = Awaited<ReturnType<typeof startSlackHarness>>;

export async function startSlackHarness(options: Partial<SlackSimulatorOptions> = {}) {
  const slack = await startSlackSimulator({ manifest: MANIFEST, ...options });
  const bot = await RawSocketClient.connect(slack);
  const ada = new UserDriver(slack.url, 'U0ADA');
  const call = (method: string, args?: JsonObject): Promise<JsonObject> => callApi(slack, method, args);
  /** Obtains a fresh trigger ID, which can open one modal. */
  const createTrigger = async (): Promise<string> => {
    await ada.runCommand('/moveout');
    return String((await bot.waitForPayload()).trigger_id);
  };
  return {
    slack,
    bot,
    ada,
    call,
    createTrigger,
    controls: new SlackSimulatorControls(slack.url),
    async openModal(view: JsonObject): Promise<JsonObject> {
      return call('views.open', { trigger_id: await createTrigger(), view });
    },
    async stop(): Promise<void> {
      await bot.close();
      await slack.stop();
    },
  };
}
