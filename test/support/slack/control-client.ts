import type {
  AppAccessUpdate,
  JsonObject,
  LoggedSlackCall,
  SlackApiFault,
} from '../../../src/simulators/slack/shared/protocol.ts';
import { ControlApiClient } from './control-http.ts';

/** What a test can do to a local Slack that no person in it can. */
export class SlackSimulatorControls {
  readonly #http: ControlApiClient;

  /** `baseUrl` is the page's address. */
  constructor(baseUrl: string) {
    this.#http = new ControlApiClient(baseUrl);
  }

  /** Every call of the bot, oldest first. */
  async listCalls(): Promise<readonly LoggedSlackCall[]> {
    return (await this.#http.get<{ calls: readonly LoggedSlackCall[] }>('log')).calls;
  }

  /** What the bot acknowledged with, oldest first: field errors, views, options. */
  async listAcks(): Promise<readonly JsonObject[]> {
    return (await this.#http.get<{ acks: readonly JsonObject[] }>('log')).acks;
  }

  /** The calls that were refused, as `method: error (messages)`. */
  async listRejectedCalls(): Promise<string[]> {
    const refused = (await this.listCalls()).filter(({ ok }) => !ok);
    return refused.map(({ method, error, messages = [] }) => [`${method}: ${error}`, ...messages].join(' '));
  }

  async injectFault(fault: SlackApiFault): Promise<void> {
    await this.#http.post('faults', fault);
  }

  /** Gives the number of sockets that were open. */
  async refreshSockets(reason: 'refresh_requested' | 'warning' | 'cut'): Promise<number> {
    return (await this.#http.post<{ sockets: number }>('socket-refresh', { reason })).sockets;
  }

  async deleteMessage(channel: string, ts: string): Promise<void> {
    await this.#http.post('delete-message', { channel, ts });
  }

  /** All faults that wait are over. */
  async clearFaults(): Promise<void> {
    await this.#http.post('clear-faults', {});
  }

  async setArchived(channel: string, archived: boolean): Promise<void> {
    await this.#http.post('archive', { channel, archived });
  }

  async join(channel: string, person: string): Promise<void> {
    await this.#http.post('join', { channel, person });
  }

  /** What the workspace lets the app do from now on: whether a token is valid, whether files may be uploaded, whether its plan has usergroups. */
  async setApp(standing: AppAccessUpdate): Promise<void> {
    await this.#http.post('app', standing);
  }

  /** Changes the app's manifest, as on Slack's page. */
  async setManifest(text: string): Promise<void> {
    await this.#http.post('manifest', { text });
  }
}
