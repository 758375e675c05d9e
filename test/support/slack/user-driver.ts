import type {
  FileSnapshot,
  MessageSnapshot,
  UserActionResult,
  ViewSnapshot,
  WorkspaceSnapshot,
} from '../../../src/simulators/slack/shared/protocol.ts';
import { buildStateValues } from '../../../src/simulators/slack/shared/state-values.ts';
import { type WaitOptions, waitUntil } from '../wait-until.ts';
import { getMessageText } from './block-text.ts';
import { findButton } from './button-finder.ts';
import { ControlApiClient } from './control-http.ts';
import { ModalDriver } from './modal-driver.ts';

/** What a message or modal is looked for by: its visible text, or a condition. */
export type ContentMatcher<Thing> = RegExp | ((thing: Thing, text: string) => boolean);

/** Somebody who uses the local Slack as its page would, over HTTP. */
export class UserDriver {
  readonly id: string;
  readonly #http: ControlApiClient;
  readonly #modals = new Map<string, ModalDriver>();

  /** `baseUrl` is the page's address, `userId` for example `U0ADA`. */
  constructor(baseUrl: string, userId: string) {
    this.id = userId;
    this.#http = new ControlApiClient(baseUrl);
  }

  fetchWorkspace(): Promise<WorkspaceSnapshot> {
    return this.#http.get('workspace', { as: this.id });
  }

  /** Types a slash command. */
  runCommand(text: string, channel = 'C0ONCALL'): Promise<UserActionResult> {
    return this.#http.post('command', { as: this.id, channel, text });
  }

  /** Writes a plain message. */
  postMessage(channel: string, text: string): Promise<UserActionResult> {
    return this.#http.post('post', { as: this.id, channel, text });
  }

  /** Everything this person sees in a channel, replies and ephemeral messages included, oldest first. */
  async fetchMessages(channel = 'C0ONCALL'): Promise<readonly MessageSnapshot[]> {
    const query = { as: this.id, channel };
    return (await this.#http.get<{ messages: readonly MessageSnapshot[] }>('history', query)).messages;
  }

  /** The direct messages with the bot; none before it wrote. */
  async fetchDirectMessages(): Promise<readonly MessageSnapshot[]> {
    const { channels } = await this.fetchWorkspace();
    const direct = channels.find(({ kind }) => kind === 'im');
    return direct ? this.fetchMessages(direct.id) : [];
  }

  /** The replies to a message, oldest first. */
  async fetchReplies(channel: string, ts: string): Promise<readonly MessageSnapshot[]> {
    return (await this.fetchMessages(channel)).filter((message) => message.thread_ts === ts);
  }

  /** Waits for the newest message of a channel that fits. */
  waitForMessage(
    channel: string,
    wanted: ContentMatcher<MessageSnapshot>,
    patience?: WaitOptions,
  ): Promise<MessageSnapshot> {
    return this.#waitFor(() => this.fetchMessages(channel), wanted, `in ${channel}`, patience);
  }

  /** Waits until this message reads so. */
  waitForUpdate(
    { channel, ts }: MessageSnapshot,
    wanted: RegExp,
    patience?: WaitOptions,
  ): Promise<MessageSnapshot> {
    return this.waitForMessage(channel, (one, text) => one.ts === ts && wanted.test(text), patience);
  }

  /** Waits for the newest direct message of the bot that fits. */
  waitForDirectMessage(wanted: ContentMatcher<MessageSnapshot>): Promise<MessageSnapshot> {
    return this.#waitFor(() => this.fetchDirectMessages(), wanted, 'as a direct message');
  }

  /** Waits for the newest reply in a thread that fits. */
  waitForReply(
    { channel, ts }: MessageSnapshot,
    wanted: ContentMatcher<MessageSnapshot>,
    patience?: WaitOptions,
  ): Promise<MessageSnapshot> {
    return this.#waitFor(() => this.fetchReplies(channel, ts), wanted, `in the thread of ${ts}`, patience);
  }

  /** The message as it is now; an Error when it is gone. */
  async refetchMessage({ channel, ts }: MessageSnapshot): Promise<MessageSnapshot> {
    const message = (await this.fetchMessages(channel)).find((each) => each.ts === ts);
    if (!message) throw new Error(`${this.id} does not see the message ${ts} in ${channel} any more.`);
    return message;
  }

  /** The modal on top, or nothing. It keeps what this person has filled in. */
  async fetchTopModal(): Promise<ModalDriver | undefined> {
    const view = await this.#top();
    return view && this.#modal(view);
  }

  async #top(): Promise<ViewSnapshot | undefined> {
    return (await this.fetchWorkspace()).views.at(-1);
  }

  /** Waits for a modal on top whose text fits. */
  async waitForView(
    wanted: ContentMatcher<ModalDriver> = () => true,
    patience?: WaitOptions,
  ): Promise<ModalDriver> {
    return this.#waitForTop(() => this.#top(), wanted, 'modal', patience);
  }

  /** Opens the home tab of the app; the bot is told if it subscribes to that. */
  openApp(): Promise<UserActionResult> {
    return this.#http.post('open-app', { as: this.id, tab: 'home' });
  }

  /** Opens the home tab and gives what it shows; waits for the first view when the bot has published none yet. */
  async openHome(): Promise<ModalDriver> {
    const outcome = await this.openApp();
    if (!outcome.ok) throw new Error(`${this.id} cannot open the home tab: ${outcome.error}`);
    return this.waitForHome();
  }

  /** Waits until the text of the home tab fits. */
  async waitForHome(wanted: ContentMatcher<ModalDriver> = () => true): Promise<ModalDriver> {
    const home = async () => (await this.fetchWorkspace()).home;
    return this.#waitForTop(home, wanted, 'home tab');
  }

  /** Presses a button of a message, or chooses in its overflow menu, by the visible text. */
  async clickButton(message: MessageSnapshot, label: string): Promise<UserActionResult> {
    const { channel, ts, blocks = [] } = message;
    const { blockId, actionId, state } = findButton(blocks, label);
    return this.#http.post('click', {
      as: this.id,
      container: { kind: 'message', channel, ts },
      block_id: blockId,
      action_id: actionId,
      values: buildStateValues(blocks),
      ...state,
    });
  }

  /** The bytes of a file; an Error when this person may not have it. */
  async download(file: Pick<FileSnapshot, 'id'>): Promise<Buffer> {
    const response = await fetch(this.#http.url(`files/${file.id}`, { as: this.id }));
    if (!response.ok) throw new Error(`${this.id} cannot download ${file.id}: ${await response.text()}`);
    return Buffer.from(await response.arrayBuffer());
  }

  async #waitForTop(
    look: () => Promise<ViewSnapshot | undefined>,
    wanted: ContentMatcher<ModalDriver>,
    what: string,
    patience?: WaitOptions,
  ): Promise<ModalDriver> {
    let last = `no ${what}`;
    return waitUntil(
      async () => {
        const view = await look();
        const shown = view && this.#modal(view);
        last = shown ? shown.text() : `no ${what}`;
        return shown && matchesContent(shown, shown.text(), wanted) ? shown : undefined;
      },
      () => `${this.id} waited in vain for a ${what} with ${wanted}. There was:\n${last}`,
      patience,
    );
  }

  #modal(view: ViewSnapshot): ModalDriver {
    const known = this.#modals.get(view.id);
    if (known) return known.setView(view);
    const reread = async (): Promise<ViewSnapshot | undefined> => {
      const { views, home } = await this.fetchWorkspace();
      return [...views, home].find((shown) => shown?.id === view.id);
    };
    const created = new ModalDriver({ http: this.#http, user: this.id, view, fetchView: reread });
    this.#modals.set(view.id, created);
    return created;
  }

  async #waitFor(
    list: () => Promise<readonly MessageSnapshot[]>,
    wanted: ContentMatcher<MessageSnapshot>,
    where: string,
    patience?: WaitOptions,
  ): Promise<MessageSnapshot> {
    return waitUntil(
      async () =>
        (await list()).findLast((message) => matchesContent(message, getMessageText(message), wanted)),
      async () => {
        const there = (await list()).map((message) => `${message.ts} ${getMessageText(message)}`);
        return `${this.id} waited in vain for ${wanted} ${where}. There was:\n${there.join('\n---\n')}`;
      },
      patience,
    );
  }
}

function matchesContent<Thing>(thing: Thing, text: string, wanted: ContentMatcher<Thing>): boolean {
  return wanted instanceof RegExp ? wanted.test(text) : wanted(thing, text);
}
