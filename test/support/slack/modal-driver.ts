import { filterObjects } from '../../../src/simulators/slack/shared/json.ts';
import type {
  JsonObject,
  StateValues,
  UserActionResult,
  ViewSnapshot,
  ViewSubmitResult,
} from '../../../src/simulators/slack/shared/protocol.ts';
import {
  getInitialState,
  listOptions,
  listStatefulElements,
  type StatefulElement,
  toElementState,
} from '../../../src/simulators/slack/shared/state-values.ts';
import { type WaitOptions, waitUntil } from '../wait-until.ts';
import { flattenBlocks, getVisibleText } from './block-text.ts';
import { findButton } from './button-finder.ts';
import type { ControlApiClient } from './control-http.ts';

interface ModalDriverOptions {
  readonly http: ControlApiClient;
  readonly user: string;
  readonly view: ViewSnapshot;
  /** Fetches the current version of the view, or `undefined` if it is closed. */
  readonly fetchView: () => Promise<ViewSnapshot | undefined>;
}

type TextMatcher = string | RegExp;

const SINGLE_SELECT_TYPES = ['radio_buttons', 'static_select'];
const MULTI_SELECT_TYPES = ['checkboxes', 'multi_static_select'];

/** Drives a modal as a user would, and tracks the values entered so far. */
export class ModalDriver {
  readonly #options: ModalDriverOptions;
  #view: ViewSnapshot;
  #values: StateValues;
  /** Field errors of the last submission, by the label of the field. */
  errors: { readonly [label: string]: string } = {};

  constructor(options: ModalDriverOptions) {
    this.#options = options;
    this.#view = options.view;
    this.#values = mergeStateValues(options.view, {});
  }

  get view(): ViewSnapshot {
    return this.#view;
  }

  /** The values that a submission would send. */
  get values(): StateValues {
    return this.#values;
  }

  /** Switches to a new version of the view. A value is kept if its block_id and action_id are unchanged. */
  setView(view: ViewSnapshot): this {
    if (view.hash === this.#view.hash) return this;
    this.#view = view;
    this.#values = mergeStateValues(view, this.#values);
    return this;
  }

  /** Returns the modal's visible text, showing each field's initial value. */
  text(): string {
    const { title, blocks, submit, close } = this.#view;
    const buttons = [submit, close].filter((label) => label !== undefined).map((label) => `[${label}]`);
    return [title, flattenBlocks(blocks), buttons.join(' ')].filter((part) => part !== '').join('\n');
  }

  /** Fetches the view again. Returns false if it is closed. */
  async refresh(): Promise<boolean> {
    const view = await this.#options.fetchView();
    if (view) this.setView(view);
    return view !== undefined;
  }

  /** Waits until the modal's text matches. */
  waitForText(pattern: RegExp, waitOptions?: WaitOptions): Promise<this> {
    return waitUntil(
      async () => ((await this.refresh()) && pattern.test(this.text()) ? this : undefined),
      () => `The modal never showed ${pattern}. It shows:\n${this.text()}`,
      waitOptions,
    );
  }

  /** Replaces the text of the field with this label. */
  async type(label: TextMatcher, text: string): Promise<UserActionResult | undefined> {
    await this.refresh();
    const field = this.#findField(label, ({ element }) => element.type === 'plain_text_input');
    return this.#fill(field, { value: text });
  }

  /** Selects users in a multi-user select. */
  async selectUsers(label: TextMatcher, userIds: readonly string[]): Promise<UserActionResult | undefined> {
    await this.refresh();
    const field = this.#findField(label, ({ element }) => element.type === 'multi_users_select');
    return this.#fill(field, { selected_users: [...userIds] });
  }

  async selectTime(label: TextMatcher, time: Date): Promise<UserActionResult | undefined> {
    await this.refresh();
    const field = this.#findField(label, ({ element }) => element.type === 'datetimepicker');
    return this.#fill(field, { selected_date_time: Math.floor(time.getTime() / 1_000) });
  }

  /** Selects a checkbox or a multi-select option by its visible text. */
  check(option: TextMatcher): Promise<UserActionResult | undefined> {
    return this.#toggle(option, true);
  }

  /** Deselects a checkbox or a multi-select option. */
  uncheck(option: TextMatcher): Promise<UserActionResult | undefined> {
    return this.#toggle(option, false);
  }

  /** Lists the visible texts of all selected checkboxes and multi-select options. */
  listChecked(): string[] {
    return this.#listFields().flatMap((field) =>
      filterObjects(this.#getState(field).selected_options).map(({ text }) => getVisibleText(text)),
    );
  }

  /** Selects a radio button or a menu option. */
  async select(
    option: TextMatcher,
    { label }: { label?: TextMatcher } = {},
  ): Promise<UserActionResult | undefined> {
    await this.refresh();
    const { field, chosen } = this.#findOption(option, SINGLE_SELECT_TYPES, label);
    return this.#fill(field, { selected_option: chosen });
  }

  /** Clicks a button inside the modal. */
  async click(label: string): Promise<UserActionResult> {
    await this.refresh();
    const { state, ...ids } = findButton(this.#view.blocks, label);
    return this.#post('click', { ...this.#buildActionTarget(ids), ...state, values: this.#values });
  }

  /** Clicks the submit button, and stores any field errors in `errors`. */
  async submit(): Promise<ViewSubmitResult> {
    await this.refresh();
    if (this.#view.submit === undefined) throw new Error(`There is no submit button:\n${this.text()}`);
    const body = { view_id: this.#view.id, values: this.#values };
    const result = await this.#post<ViewSubmitResult>('submit', body);
    const labeledErrors = Object.entries(result.errors ?? {}).map(([id, text]) => [this.#getLabel(id), text]);
    this.errors = Object.fromEntries(labeledErrors);
    await this.refresh();
    return result;
  }

  /** Clicks the close button. */
  close(): Promise<UserActionResult> {
    return this.#post('close', { view_id: this.#view.id });
  }

  async #toggle(option: TextMatcher, isChecked: boolean): Promise<UserActionResult | undefined> {
    await this.refresh();
    const { field, chosen } = this.#findOption(option, MULTI_SELECT_TYPES);
    const others = filterObjects(this.#getState(field).selected_options).filter(
      ({ value }) => value !== chosen.value,
    );
    return this.#fill(field, { selected_options: isChecked ? [...others, chosen] : others });
  }

  /** Finds the field of one of these types that has the option. */
  #findOption(option: TextMatcher, types: readonly string[], label: TextMatcher = /(?:)/) {
    const findMatchingOption = ({ element }: StatefulElement) =>
      types.includes(String(element.type))
        ? listOptions(element).find(({ text, description }) =>
            [getVisibleText(text), `${getVisibleText(text)} — ${getVisibleText(description)}`].some((shown) =>
              matchesText(shown, option),
            ),
          )
        : undefined;
    const field = this.#findField(
      label,
      (candidate) => findMatchingOption(candidate) !== undefined,
      `"${option}"`,
    );
    return { field, chosen: findMatchingOption(field) ?? {} };
  }

  /** Stores a field's value, and notifies the bot if the field dispatches actions. */
  async #fill(field: StatefulElement, input: JsonObject): Promise<UserActionResult | undefined> {
    const { blockId, actionId, element, block } = field;
    const state = toElementState(element, input);
    this.#values = { ...this.#values, [blockId]: { ...this.#values[blockId], [actionId]: state } };
    if (block.type === 'input' && block.dispatch_action !== true) return undefined;
    return this.#post('click', { ...this.#buildActionTarget(field), state, values: this.#values });
  }

  #listFields(): StatefulElement[] {
    return listStatefulElements(this.#view.blocks);
  }

  #getState({ blockId, actionId, element }: StatefulElement): JsonObject {
    return this.#values[blockId]?.[actionId] ?? getInitialState(element);
  }

  #findField(
    label: TextMatcher,
    predicate: (field: StatefulElement) => boolean,
    description = 'field',
  ): StatefulElement {
    const matches = this.#listFields().filter(
      (field) => matchesText(getBlockLabel(field.block), label) && predicate(field),
    );
    const [first, second] = matches;
    if (first && !second) return first;
    const problem = first ? `More than one ${description}` : `No ${description}`;
    throw new Error(`${problem} matches the label ${label}. The modal shows:\n${this.text()}`);
  }

  #getLabel(blockId: string): string {
    const block = this.#view.blocks.find(({ block_id: id }) => id === blockId);
    return block ? getBlockLabel(block) : blockId;
  }

  #buildActionTarget({ blockId, actionId }: Pick<StatefulElement, 'blockId' | 'actionId'>): object {
    const container = { kind: 'view', view_id: this.#view.id };
    return { container, block_id: blockId, action_id: actionId };
  }

  #post<Result>(path: string, body: object): Promise<Result> {
    return this.#options.http.post(path, { as: this.#options.user, ...body });
  }
}

function mergeStateValues({ blocks }: ViewSnapshot, previous: StateValues): StateValues {
  const values: { [block: string]: { [action: string]: JsonObject } } = {};
  for (const { blockId, actionId, element } of listStatefulElements(blocks)) {
    const state = previous[blockId]?.[actionId] ?? getInitialState(element);
    values[blockId] = { ...values[blockId], [actionId]: state };
  }
  return values;
}

function getBlockLabel(block: JsonObject): string {
  return getVisibleText(block.label) || getVisibleText(block.text);
}

function matchesText(text: string, matcher: TextMatcher): boolean {
  return matcher instanceof RegExp ? matcher.test(text) : text === matcher;
}
