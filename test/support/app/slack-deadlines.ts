/**
 * Lifts the deadlines by which the bot notices that Slack is gone. If the simulator shares its process, they only
 * measure how busy the machine is. Nothing is repeated, and the test's own waits still time out.
 */
import assert from 'node:assert';
import { SocketModeReceiver } from '@slack/bolt';
import type { FetchFunction } from '@slack/web-api';

const { start: startReceiver } = SocketModeReceiver.prototype;

/** Sends a Web API call without its timeout, which would leave a modal at its placeholder after five seconds. */
export const fetchWithoutDeadline: FetchFunction = (url, init) => fetch(url, { ...init, signal: null });

/**
 * Starts a bot that keeps its socket if a pong is late. Slack's client otherwise disconnects five seconds after the
 * last pong, and every click is lost until it has reconnected. Two such starts must not overlap.
 */
export async function startWithoutPongDeadline(startBot: () => Promise<void>): Promise<void> {
  SocketModeReceiver.prototype.start = function (this: SocketModeReceiver) {
    this.client.on('connected', () => {
      // The client's public option also sets the delay before a reconnect, so only the socket's copy is changed.
      assert(this.client.websocket);
      Reflect.get(this.client.websocket, 'options').clientPingTimeoutMS = Number.POSITIVE_INFINITY;
    });
    return startReceiver.call(this);
  };

  try {
    await startBot();
  } finally {
    SocketModeReceiver.prototype.start = startReceiver;
  }
}
