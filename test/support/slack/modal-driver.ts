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
  /** The same view as it is now; nothing when it is closed. */
  readonly fetchView: () => Promise<ViewSnapshot | undefined>;
}

type TextMatcher = string | RegExp;

const SINGLE_SELECT_TYPES = ['radio_buttons', 'static_select'];
const MULTI_SELECT_TYPES = ['checkboxes', 'multi_static_select'];

/** A modal as the person in front of it has it: what it shows, and what was filled in so far. */
export class ModalDriver {
  readonly #parts: ModalDriverOptions;
  #view: ViewSnapshot;
  #values: StateValues;
  /** Field errors of the last submission, by the label of the field. */
  errors: { readonly [label: string]: string } = {};

  constructor(parts: ModalDriverOptions) {
    this.#parts = parts;
    this.#view = parts.view;
    this.#values = mergeStateValues(parts.view, {});
  }

  get view(): ViewSnapshot {
    return this.#view;
  }

  /** What would be submitted now. */
  get values(): StateValues {
    return this.#values;
  }

  /** Takes over what the view shows now. A value stays where block_id and action_id both stay the same. */
  setView(view: ViewSnapshot): this {
    if (view.hash === this.#view.hash) return this;
    this.#view = view;
    this.#values = mergeStateValues(view, this.#values);
    return this;
  }

  /** Everything that can be read in it, with what is chosen and typed at first. */
  text(): string {
    const { title, blocks, submit, close } = this.#view;
    const buttons = [submit, close].filter((label) => label !== undefined).map((label) => `[${label}]`);
    return [title, flattenBlocks(blocks), buttons.join(' ')].filter((part) => part !== '').join('\n');
  }

  /** Reads it again; false when it is closed. */
  async refresh(): Promise<boolean> {
    const view = await this.#parts.fetchView();
    if (view) this.setView(view);
    return view !== undefined;
  }

  /** Waits until its text fits. */
  waitForText(pattern: RegExp, patience?: WaitOptions): Promise<this> {
    return waitUntil(
      async () => ((await this.refresh()) && pattern.test(this.text()) ? this : undefined),
      () => `The modal never showed ${pattern}. It shows:\n${this.text()}`,
      patience,
    );
  }

  /** Types into the field with this label, in place of what was there. */
  async type(label: TextMatcher, text: string): Promise<UserActionResult | undefined> {
    await this.refresh();
    const field = this.#find(label, ({ element }) => element.type === 'plain_text_input');
    return this.#fill(field, { value: text });
  }

  /** Chooses people in a list of them, by their ids. */
  async selectUsers(label: TextMatcher, people: readonly string[]): Promise<UserActionResult | undefined> {
    await this.refresh();
    const field = this.#find(label, ({ element }) => element.type === 'multi_users_select');
    return this.#fill(field, { selected_users: [...people] });
  }

  async selectTime(label: TextMatcher, time: Date): Promise<UserActionResult | undefined> {
    await this.refresh();
    const field = this.#find(label, ({ element }) => element.type === 'datetimepicker');
    return this.#fill(field, { selected_date_time: Math.floor(time.getTime() / 1_000) });
  }

  /** Ticks a checkbox or adds an option of a multi-select, by its visible text. */
  check(option: TextMatcher): Promise<UserActionResult | undefined> {
    return this.#toggle(option, true);
  }

  /** Clears a checkbox or takes an option out of a multi-select. */
  uncheck(option: TextMatcher): Promise<UserActionResult | undefined> {
    return this.#toggle(option, false);
  }

  /** The visible texts of all that is ticked or chosen in lists. */
  listChecked(): string[] {
    return this.#elements().flatMap((field) =>
      filterObjects(this.#stateOf(field).selected_options).map(({ text }) => getVisibleText(text)),
    );
  }

  /** Chooses in radio buttons or a menu. */
  async select(
    option: TextMatcher,
    { label }: { label?: TextMatcher } = {},
  ): Promise<UserActionResult | undefined> {
    await this.refresh();
    const { field, chosen } = this.#offering(option, SINGLE_SELECT_TYPES, label);
    return this.#fill(field, { selected_option: chosen });
  }

  /** Presses a button inside the modal by its label. */
  async click(label: string): Promise<UserActionResult> {
    await this.refresh();
    const { state, ...place } = findButton(this.#view.blocks, label);
    return this.#post('click', { ...this.#at(place), ...state, values: this.#values });
  }

  /** Presses the submit button. Field errors are kept in `errors` by label, too. */
  async submit(): Promise<ViewSubmitResult> {
    await this.refresh();
    if (this.#view.submit === undefined) throw new Error(`There is no submit button:\n${this.text()}`);
    const call = { view_id: this.#view.id, values: this.#values };
    const outcome = await this.#post<ViewSubmitResult>('submit', call);
    const named = Object.entries(outcome.errors ?? {}).map(([id, text]) => [this.#labelOf(id), text]);
    this.errors = Object.fromEntries(named);
    await this.refresh();
    return outcome;
  }

  /** Presses the close button. */
  close(): Promise<UserActionResult> {
    return this.#post('close', { view_id: this.#view.id });
  }

  async #toggle(option: TextMatcher, on: boolean): Promise<UserActionResult | undefined> {
    await this.refresh();
    const { field, chosen } = this.#offering(option, MULTI_SELECT_TYPES);
    const others = filterObjects(this.#stateOf(field).selected_options).filter(
      ({ value }) => value !== chosen.value,
    );
    return this.#fill(field, { selected_options: on ? [...others, chosen] : others });
  }

  /** The field of such a type that has this option. */
  #offering(option: TextMatcher, types: readonly string[], label: TextMatcher = /(?:)/) {
    const among = ({ element }: StatefulElement) =>
      types.includes(String(element.type))
        ? listOptions(element).find(({ text, description }) =>
            [getVisibleText(text), `${getVisibleText(text)} — ${getVisibleText(description)}`].some((shown) =>
              matchesText(shown, option),
            ),
          )
        : undefined;
    const field = this.#find(label, (each) => among(each) !== undefined, `"${option}"`);
    return { field, chosen: among(field) ?? {} };
  }

  /** Keeps a new value, and tells the bot where the element asks for it at once. */
  async #fill(field: StatefulElement, given: JsonObject): Promise<UserActionResult | undefined> {
    const { blockId, actionId, element, block } = field;
    const state = toElementState(element, given);
    this.#values = { ...this.#values, [blockId]: { ...this.#values[blockId], [actionId]: state } };
    if (block.type === 'input' && block.dispatch_action !== true) return undefined;
    return this.#post('click', { ...this.#at(field), state, values: this.#values });
  }

  #elements(): StatefulElement[] {
    return listStatefulElements(this.#view.blocks);
  }

  #stateOf({ blockId, actionId, element }: StatefulElement): JsonObject {
    return this.#values[blockId]?.[actionId] ?? getInitialState(element);
  }

  #find(label: TextMatcher, fitting: (field: StatefulElement) => boolean, what = 'field'): StatefulElement {
    const found = this.#elements().filter(
      (field) => matchesText(getBlockLabel(field.block), label) && fitting(field),
    );
    const [first, second] = found;
    if (first && !second) return first;
    const problem = first ? `several of ${what} at ${label}; say which by label` : `no ${what} at ${label}`;
    throw new Error(`There is ${problem}. The modal shows:\n${this.text()}`);
  }

  #labelOf(blockId: string): string {
    const block = this.#view.blocks.find(({ block_id: id }) => id === blockId);
    return block ? getBlockLabel(block) : blockId;
  }

  #at({ blockId, actionId }: Pick<StatefulElement, 'blockId' | 'actionId'>): object {
    const container = { kind: 'view', view_id: this.#view.id };
    return { container, block_id: blockId, action_id: actionId };
  }

  #post<Answer>(path: string, body: object): Promise<Answer> {
    return this.#parts.http.post(path, { as: this.#parts.user, ...body });
  }
}

function mergeStateValues({ blocks }: ViewSnapshot, known: StateValues): StateValues {
  const values: { [block: string]: { [action: string]: JsonObject } } = {};
  for (const { blockId, actionId, element } of listStatefulElements(blocks)) {
    const state = known[blockId]?.[actionId] ?? getInitialState(element);
    values[blockId] = { ...values[blockId], [actionId]: state };
  }
  return values;
}

function getBlockLabel(block: JsonObject): string {
  return getVisibleText(block.label) || getVisibleText(block.text);
}

function matchesText(text: string, wanted: TextMatcher): boolean {
  return wanted instanceof RegExp ? wanted.test(text) : text === wanted;
}
