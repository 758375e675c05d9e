import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { LIMITS } from '../limits.ts';
import { isObject, parseJson } from '../shared/json.ts';
import type { Json, JsonObject } from '../shared/protocol.ts';
import { generateId } from '../state/ids.ts';
import { type EnvelopeAck, isAckTooLarge } from './ack.ts';

type EnvelopeType = 'slash_commands' | 'interactive' | 'events_api';

interface SocketModeOptions {
  readonly appId: string;
  readonly ackMs: number;
  readonly now: () => number;
  /** Called when the first socket opens and when the last one closes. */
  readonly onConnectionChange: () => void;
  readonly onAck: (payload: JsonObject) => void;
}

interface PendingEnvelope {
  readonly socket: WebSocket;
  readonly settle: (ack: EnvelopeAck) => void;
  readonly sentAt: number;
}

/**
 * The Socket Mode endpoint. It issues connection tickets and delivers each envelope to exactly one socket.
 */
export class SocketModeServer {
  readonly #options: SocketModeOptions;
  readonly #server = new WebSocketServer({ noServer: true, maxPayload: 5_000_000 });
  readonly #tickets = new Map<string, number>();
  readonly #pending = new Map<string, PendingEnvelope>();
  /** The sockets that accept envelopes, in round-robin order. */
  #ready: WebSocket[] = [];
  /** Sockets that were asked to reconnect. They keep receiving envelopes until a new socket opens. */
  #draining: WebSocket[] = [];
  readonly #pingTimer: NodeJS.Timeout;

  constructor(options: SocketModeOptions) {
    this.#options = options;
    this.#pingTimer = setInterval(() => this.#ping(), LIMITS.socket.pingMs);
    this.#pingTimer.unref();
  }

  get connected(): boolean {
    return this.#ready.length > 0;
  }

  /** Issues a ticket that is valid for one connection within 30 seconds. */
  issueTicket(): string {
    const ticket = randomUUID();
    this.#tickets.set(ticket, this.#options.now());
    return ticket;
  }

  /** Accepts a WebSocket upgrade, or responds with 403 if the ticket is invalid. */
  accept(request: IncomingMessage, stream: Duplex, head: Buffer, ticket: string | null): void {
    const issuedAt = this.#tickets.get(ticket ?? '');
    this.#tickets.delete(ticket ?? '');
    if (issuedAt === undefined || this.#options.now() - issuedAt > LIMITS.socket.ticketMs) {
      stream.end('HTTP/1.1 403 Forbidden\r\nconnection: close\r\ncontent-length: 0\r\n\r\n');
      return;
    }
    this.#server.handleUpgrade(request, stream, head, (socket) => this.#handleConnection(socket));
  }

  /** Sends an envelope to the next socket and waits for its ack. Never rejects. */
  dispatch(type: EnvelopeType, payload: JsonObject, acceptsResponse: boolean): Promise<EnvelopeAck> {
    const socket = this.#pickSocket();
    if (!socket) return Promise.resolve({ kind: 'not-connected' });
    const envelope = {
      envelope_id: randomUUID(),
      type,
      payload,
      accepts_response_payload: acceptsResponse,
    };
    return new Promise((resolve) => {
      const settle = (ack: EnvelopeAck): void => {
        clearTimeout(timer);
        this.#pending.delete(envelope.envelope_id);
        resolve(ack);
      };
      const timer = setTimeout(() => settle({ kind: 'lost' }), this.#options.ackMs);
      this.#pending.set(envelope.envelope_id, { socket, settle, sentAt: performance.now() });
      socket.send(JSON.stringify(envelope));
    });
  }

  /**
   * Asks all clients to reconnect or, with `cut`, drops them without notice. Returns the number of
   * sockets.
   */
  refresh(reason: 'refresh_requested' | 'warning' | 'cut'): number {
    const sockets = this.#ready;
    for (const socket of sockets) {
      if (reason === 'cut') socket.terminate();
      else this.#drain(socket, reason);
    }
    return sockets.length;
  }

  /** Closes all sockets and terminates clients that do not respond. Pending envelopes count as lost. */
  async stop(): Promise<void> {
    clearInterval(this.#pingTimer);
    for (const { settle } of [...this.#pending.values()]) settle({ kind: 'lost' });
    const terminateTimer = setTimeout(() => {
      for (const socket of this.#server.clients) socket.terminate();
    }, LIMITS.socket.closeTimeoutMs);
    const closed = [...this.#server.clients].map((socket) => once(socket, 'close'));
    for (const socket of this.#server.clients) socket.close(1001);
    await Promise.allSettled(closed);
    clearTimeout(terminateTimer);
    this.#server.close();
  }

  #handleConnection(socket: WebSocket): void {
    socket.on('message', (data) => this.#handleMessage(String(data)));
    socket.on('close', () => this.#handleClose(socket));
    socket.on('error', () => socket.terminate());
    if (this.#ready.length >= LIMITS.socket.connections) {
      this.#disconnect(socket, 'too_many_websockets');
      return;
    }
    this.#ready = [...this.#ready, socket];
    socket.send(JSON.stringify(this.#buildHello()));
    if (this.#ready.length === 1) this.#options.onConnectionChange();
    for (const drained of this.#draining.splice(0)) this.#removeFromRotation(drained);
  }

  #buildHello(): JsonObject {
    const debug = { host: 'local', build_number: 1, approximate_connection_time: 18_060 };
    return {
      type: 'hello',
      num_connections: this.#ready.length,
      debug_info: debug,
      connection_info: { app_id: this.#options.appId },
    };
  }

  #handleMessage(text: string): void {
    if (isAckTooLarge(text)) return;

    const message = parseJson(text);
    if (!isObject(message)) return;
    const pending = this.#pending.get(String(message.envelope_id));
    const rawPayload: Json | undefined = message.payload;
    const payload = isObject(rawPayload) ? rawPayload : {};
    const latencyMs = pending ? performance.now() - pending.sentAt : 0;
    this.#options.onAck(payload);
    pending?.settle({ kind: 'acked', payload, latencyMs });
  }

  #pickSocket(): WebSocket | undefined {
    const open = this.#ready.filter((socket) => socket.readyState === socket.OPEN);
    const [first, ...others] = open;
    if (first) this.#ready = [...others, first];
    return first;
  }

  #drain(socket: WebSocket, reason: string): void {
    this.#draining.push(socket);
    this.#sendDisconnect(socket, reason);
    const drainTimer = setTimeout(() => this.#disconnect(socket, reason), LIMITS.socket.drainMs);
    drainTimer.unref();
    socket.on('close', () => clearTimeout(drainTimer));
  }

  #sendDisconnect(socket: WebSocket, reason: string): void {
    socket.send(JSON.stringify({ type: 'disconnect', reason, debug_info: { host: generateId(6) } }));
  }

  #disconnect(socket: WebSocket, reason: string): void {
    this.#removeFromRotation(socket);
    this.#sendDisconnect(socket, reason);
    const terminateTimer = setTimeout(() => socket.terminate(), LIMITS.socket.pingMs);
    terminateTimer.unref();
    socket.on('close', () => clearTimeout(terminateTimer));
  }

  #handleClose(socket: WebSocket): void {
    this.#removeFromRotation(socket);
    for (const { socket: recipient, settle } of [...this.#pending.values()]) {
      if (recipient === socket) settle({ kind: 'lost' });
    }
  }

  #removeFromRotation(socket: WebSocket): void {
    if (!this.#ready.includes(socket)) return;
    this.#ready = this.#ready.filter((other) => other !== socket);
    if (this.#ready.length === 0) this.#options.onConnectionChange();
  }

  #ping(): void {
    for (const socket of this.#server.clients) {
      if (socket.readyState === socket.OPEN) socket.ping();
    }
  }
}
