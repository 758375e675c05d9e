import type { OcpPanelSnapshot } from '../../../src/simulators/ocp-panel.ts';
import type {
  AppAccessUpdate,
  JsonObject,
  LoggedSlackCall,
  SlackApiFault,
} from '../../../src/simulators/slack/shared/protocol.ts';
import { ControlApiClient } from './control-http.ts';

/** Inspects and controls the Slack simulator in ways that a Slack user cannot. */
export class SlackSimulatorControls {
  readonly #http: ControlApiClient;

  /** `baseUrl` is the URL of the simulator's web page. */
  constructor(baseUrl: string) {
    this.#http = new ControlApiClient(baseUrl);
  }

  /** Lists the bot's Web API calls, oldest first. */
  async listCalls(): Promise<readonly LoggedSlackCall[]> {
    return (await this.#http.get<{ calls: readonly LoggedSlackCall[] }>('log')).calls;
  }

  /** Lists the bot's acknowledgment payloads (field errors, views, options), oldest first. */
  async listAcks(): Promise<readonly JsonObject[]> {
    return (await this.#http.get<{ acks: readonly JsonObject[] }>('log')).acks;
  }

  /**
   * Lists the rejected calls, each as `method: error messages`. A hash conflict is left out, because it is how
   * the bot learns that Slack has applied an ack.
   */
  async listRejectedCalls(): Promise<string[]> {
    const rejected = (await this.listCalls()).filter(({ ok, error }) => !ok && error !== 'hash_conflict');
    return rejected.map(({ method, error, messages = [] }) => [`${method}: ${error}`, ...messages].join(' '));
  }

  async injectFault(fault: SlackApiFault): Promise<void> {
    await this.#http.post('faults', fault);
  }

  /** Forces the Socket Mode connections to reconnect, and returns how many were open. */
  async refreshSockets(reason: 'refresh_requested' | 'warning' | 'cut'): Promise<number> {
    return (await this.#http.post<{ sockets: number }>('socket-refresh', { reason })).sockets;
  }

  async clearFaults(): Promise<void> {
    await this.#http.post('clear-faults', {});
  }

  async setArchived(channel: string, archived: boolean): Promise<void> {
    await this.#http.post('archive', { channel, archived });
  }

  async join(channel: string, user: string): Promise<void> {
    await this.#http.post('join', { channel, user });
  }

  /** Changes the app's access: token validity, file uploads and the availability of user groups. */
  async setApp(update: AppAccessUpdate): Promise<void> {
    await this.#http.post('app', update);
  }

  /** Fetches what the OCP panel shows. */
  async fetchOcpPanel(): Promise<OcpPanelSnapshot> {
    return (await this.#http.get<{ panel: OcpPanelSnapshot }>('ocps')).panel;
  }

  /** Runs actions of the OCP panel by their IDs, in order. Throws if one is not on offer. */
  async runConsoleActions(...ids: readonly string[]): Promise<void> {
    for (const id of ids) await this.#http.post('ocp-action', { id });
  }

  /** Lists the IDs of the console actions that the OCP panel offers, without the failures. */
  async listConsoleActions(): Promise<readonly string[]> {
    const { ocps, unmanaged, unmanagedProxies } = await this.fetchOcpPanel();
    const owners = [
      ...ocps.flatMap(({ clusters, proxies }) => [...clusters, ...proxies]),
      ...unmanaged,
      ...unmanagedProxies,
    ];
    return owners.flatMap(({ actions }) => actions.map(({ id }) => id));
  }

  async setManifest(text: string): Promise<void> {
    await this.#http.post('manifest', { text });
  }
}
