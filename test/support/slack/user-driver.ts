import type {
  FileSnapshot,
  LoggedSlackCall,
  MessageSnapshot,
  UserActionResult,
  ViewSnapshot,
  WorkspaceSnapshot,
} from '../../../src/simulators/slack/shared/protocol.ts';
import { buildStateValues } from '../../../src/simulators/slack/shared/state-values.ts';
import { type WaitOptions, waitUntil } from '../system/wait-until.ts';
import { getMessageText } from './block-text.ts';
import { type ButtonMatcher, buildClick } from './button-finder.ts';
import { ControlApiClient } from './control-http.ts';
import { ModalDriver } from './modal-driver.ts';

/** Matches a message or modal by its visible text or with a predicate. */
export type ContentMatcher<Content> = RegExp | ((content: Content, text: string) => boolean);

/** Acts as a Slack user through the same HTTP API as the simulator's web page. */
export class UserDriver {
  readonly id: string;
  readonly #http: ControlApiClient;
  readonly #modals = new Map<string, ModalDriver>();

  /** `baseUrl` is the URL of the simulator's web page, and `userId` is an ID such as `U0ADA`. */
  constructor(baseUrl: string, userId: string) {
    this.id = userId;
    this.#http = new ControlApiClient(baseUrl);
  }

  fetchWorkspace(): Promise<WorkspaceSnapshot> {
    return this.#http.get('workspace', { as: this.id });
  }

  runCommand(text: string, channel = 'C0ONCALL'): Promise<UserActionResult> {
    return this.#http.post('command', { as: this.id, channel, text });
  }

  postMessage(channel: string, text: string): Promise<UserActionResult> {
    return this.#http.post('post', { as: this.id, channel, text });
  }

  /**
   * Fetches the messages that the user sees in a channel, including replies and ephemeral ones, oldest first.
   */
  async fetchMessages(channel = 'C0ONCALL'): Promise<readonly MessageSnapshot[]> {
    const query = { as: this.id, channel };
    return (await this.#http.get<{ messages: readonly MessageSnapshot[] }>('history', query)).messages;
  }

  /** Fetches the user's direct messages with the bot. */
  async fetchDirectMessages(): Promise<readonly MessageSnapshot[]> {
    const { channels } = await this.fetchWorkspace();
    const direct = channels.find(({ kind }) => kind === 'im');
    return direct ? this.fetchMessages(direct.id) : [];
  }

  /** Fetches the replies to a message, oldest first. */
  async fetchReplies(channel: string, ts: string): Promise<readonly MessageSnapshot[]> {
    return (await this.fetchMessages(channel)).filter((message) => message.thread_ts === ts);
  }

  /** Waits for a matching message in a channel and returns the newest one. */
  waitForMessage(
    channel: string,
    matcher: ContentMatcher<MessageSnapshot>,
    waitOptions?: WaitOptions,
  ): Promise<MessageSnapshot> {
    return this.#waitForMatchingMessage(
      () => this.fetchMessages(channel),
      matcher,
      `in ${channel}`,
      waitOptions,
    );
  }

  /** Waits until the text of this message matches. */
  waitForUpdate(
    { channel, ts }: MessageSnapshot,
    matcher: RegExp,
    waitOptions?: WaitOptions,
  ): Promise<MessageSnapshot> {
    return this.waitForMessage(
      channel,
      (message, text) => message.ts === ts && matcher.test(text),
      waitOptions,
    );
  }

  /** Waits for a matching direct message and returns the newest one. */
  waitForDirectMessage(matcher: ContentMatcher<MessageSnapshot>): Promise<MessageSnapshot> {
    return this.#waitForMatchingMessage(() => this.fetchDirectMessages(), matcher, 'as a direct message');
  }

  /** Waits for a matching reply in a thread and returns the newest one. */
  waitForReply(
    { channel, ts }: MessageSnapshot,
    matcher: ContentMatcher<MessageSnapshot>,
    waitOptions?: WaitOptions,
  ): Promise<MessageSnapshot> {
    return this.#waitForMatchingMessage(
      () => this.fetchReplies(channel, ts),
      matcher,
      `in the thread of ${ts}`,
      waitOptions,
    );
  }

  /** Fetches the current version of a message. Throws if it is gone. */
  async refetchMessage({ channel, ts }: MessageSnapshot): Promise<MessageSnapshot> {
    const message = (await this.fetchMessages(channel)).find((candidate) => candidate.ts === ts);
    if (!message) throw new Error(`${this.id} does not see the message ${ts} in ${channel} any more.`);
    return message;
  }

  /** Returns the topmost modal, if any, with the values that the user has entered. */
  async fetchTopModal(): Promise<ModalDriver | undefined> {
    const view = await this.#fetchTopView();
    return view && this.#getModalDriver(view);
  }

  async #fetchTopView(): Promise<ViewSnapshot | undefined> {
    return (await this.fetchWorkspace()).views.at(-1);
  }

  /** Waits until the topmost modal matches. */
  async waitForView(
    matcher: ContentMatcher<ModalDriver> = () => true,
    waitOptions?: WaitOptions,
  ): Promise<ModalDriver> {
    return this.#waitForModal(() => this.#fetchTopView(), matcher, 'modal', waitOptions);
  }

  /**
   * Runs `action`, and returns the modal that it opens once the bot has replaced the loading placeholder.
   *
   * @param callbackId The expected callback ID, or a pattern for it.
   */
  async openModal(callbackId: string | RegExp, action: () => Promise<unknown>): Promise<ModalDriver> {
    const previousId = (await this.#fetchTopView())?.id;
    await action();
    const modal = await this.waitForView(
      ({ view: { id, callback_id: actual = '' } }) =>
        id !== previousId &&
        (typeof callbackId === 'string' ? actual === callbackId : callbackId.test(actual)),
    );
    const isUpdate = ({ method, ok, args }: LoggedSlackCall) =>
      ok && method === 'views.update' && args.view_id === modal.view.id;
    await waitUntil(
      async () => (await this.#http.get<{ calls: readonly LoggedSlackCall[] }>('log')).calls.find(isUpdate),
      () => `The modal never finished loading:\n${modal.text()}`,
    );
    await modal.refresh();
    return modal;
  }

  /** Opens the App Home, which notifies the bot if it subscribes to that event. */
  openApp(): Promise<UserActionResult> {
    return this.#http.post('open-app', { as: this.id, tab: 'home' });
  }

  /** Opens the App Home and waits until the bot has published a view. */
  async openHome(): Promise<ModalDriver> {
    const result = await this.openApp();
    if (!result.ok) throw new Error(`${this.id} cannot open the home tab: ${result.error}`);
    return this.waitForHome();
  }

  /** Waits until the App Home matches. */
  async waitForHome(matcher: ContentMatcher<ModalDriver> = () => true): Promise<ModalDriver> {
    const fetchHome = async () => (await this.fetchWorkspace()).home;
    return this.#waitForModal(fetchHome, matcher, 'home tab');
  }

  /** Clicks a message's button or menu entry. For cards, use the functions in card-driver.ts. */
  async clickButton(message: MessageSnapshot, button: ButtonMatcher): Promise<UserActionResult> {
    const { channel, ts, blocks = [] } = message;
    return this.#http.post('click', {
      as: this.id,
      container: { kind: 'message', channel, ts },
      values: buildStateValues(blocks),
      ...buildClick(blocks, button),
    });
  }

  /** Downloads a file. Throws if the user has no access to it. */
  async download(file: Pick<FileSnapshot, 'id'>): Promise<Buffer> {
    const response = await fetch(this.#http.url(`files/${file.id}`, { as: this.id }));
    if (!response.ok) throw new Error(`${this.id} cannot download ${file.id}: ${await response.text()}`);
    return Buffer.from(await response.arrayBuffer());
  }

  async #waitForModal(
    fetchView: () => Promise<ViewSnapshot | undefined>,
    matcher: ContentMatcher<ModalDriver>,
    description: string,
    waitOptions?: WaitOptions,
  ): Promise<ModalDriver> {
    let lastText = `no ${description}`;
    return waitUntil(
      async () => {
        const view = await fetchView();
        const modal = view && this.#getModalDriver(view);
        lastText = modal ? modal.text() : `no ${description}`;
        return modal && matchesContent(modal, modal.text(), matcher) ? modal : undefined;
      },
      () => `${this.id} timed out waiting for a ${description} matching ${matcher}. Last seen:\n${lastText}`,
      waitOptions,
    );
  }

  #getModalDriver(view: ViewSnapshot): ModalDriver {
    const existing = this.#modals.get(view.id);
    if (existing) return existing.setView(view);
    const fetchView = async (): Promise<ViewSnapshot | undefined> => {
      const { views, home } = await this.fetchWorkspace();
      return [...views, home].find((candidate) => candidate?.id === view.id);
    };
    const created = new ModalDriver({ http: this.#http, user: this.id, view, fetchView });
    this.#modals.set(view.id, created);
    return created;
  }

  async #waitForMatchingMessage(
    fetchMessages: () => Promise<readonly MessageSnapshot[]>,
    matcher: ContentMatcher<MessageSnapshot>,
    location: string,
    waitOptions?: WaitOptions,
  ): Promise<MessageSnapshot> {
    return waitUntil(
      async () =>
        (await fetchMessages()).findLast((message) =>
          matchesContent(message, getMessageText(message), matcher),
        ),
      async () => {
        const messages = (await fetchMessages()).map((message) => `${message.ts} ${getMessageText(message)}`);
        return `${this.id} timed out waiting for ${matcher} ${location}. Messages:\n${messages.join('\n---\n')}`;
      },
      waitOptions,
    );
  }
}

function matchesContent<Content>(content: Content, text: string, matcher: ContentMatcher<Content>): boolean {
  return matcher instanceof RegExp ? matcher.test(text) : matcher(content, text);
}
