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
  isEmptyState,
  listOptions,
  listStatefulElements,
  type StatefulElement,
  toElementState,
} from '../../../src/simulators/slack/shared/state-values.ts';
import { type WaitOptions, waitUntil } from '../system/wait-until.ts';
import { flattenBlocks, getVisibleText } from './block-text.ts';
import { type ButtonMatcher, buildClick, listActionIds } from './button-finder.ts';
import type { ControlApiClient } from './control-http.ts';

interface ModalDriverOptions {
  readonly http: Pick<ControlApiClient, 'post'>;
  readonly user: string;
  readonly view: ViewSnapshot;
  /** Fetches the current version of the view, or `undefined` if it is closed. */
  readonly fetchView: () => Promise<ViewSnapshot | undefined>;
}

/** A block ID, or a pattern for one. `FIELDS` lists them. */
type FieldId = string | RegExp;
/** An option's value, or a pattern for the name that it shows, such as that of a host. */
type OptionMatcher = string | RegExp;

const SINGLE_SELECT_TYPES = ['radio_buttons', 'static_select'];
const MULTI_SELECT_TYPES = ['checkboxes', 'multi_static_select'];

/** Drives a modal as a user would, and tracks the values entered so far. */
export class ModalDriver {
  readonly #options: ModalDriverOptions;
  #view: ViewSnapshot;
  #values: StateValues;
  /** Field errors of the last submission, by block ID. */
  errors: { readonly [blockId: string]: string } = {};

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

  /** Waits until the modal satisfies the predicate. */
  waitFor(predicate: (modal: this) => boolean, waitOptions?: WaitOptions): Promise<this> {
    return waitUntil(
      async () => ((await this.refresh()) && predicate(this) ? this : undefined),
      () => `The modal never satisfied ${predicate}. It shows:\n${this.text()}`,
      waitOptions,
    );
  }

  /** Waits until a submission has closed the modal. A slow one leaves a notice instead, which this closes. */
  async waitUntilClosed(): Promise<void> {
    if (!(await this.refresh())) return;
    await this.waitForText(/✓/);
    await this.close();
  }

  /** Waits until the modal's text matches. Use it for names and counts, not for sentences. */
  waitForText(pattern: RegExp, waitOptions?: WaitOptions): Promise<this> {
    return this.waitFor(() => pattern.test(this.text()), waitOptions);
  }

  waitForField(id: FieldId, waitOptions?: WaitOptions): Promise<this> {
    return this.waitFor(() => this.hasField(id), waitOptions);
  }

  /** Runs `action`, and waits until the bot has replaced the view. */
  async waitForChange(action: () => Promise<unknown>): Promise<this> {
    await this.refresh();
    const { hash } = this.#view;
    await action();
    return this.waitFor(({ view }) => view.hash !== hash);
  }

  /** Lists the block ID of each field. */
  listFieldIds(): string[] {
    return this.#listFields().map(({ blockId }) => blockId);
  }

  /** Lists the required fields that are empty. */
  listMissingFields(): StatefulElement[] {
    return this.#listFields().filter((field) => !field.block.optional && isEmptyState(this.#getState(field)));
  }

  hasField(id: FieldId): boolean {
    return this.listFieldIds().some((blockId) => matchesId(blockId, id));
  }

  hasButton(actionId: string): boolean {
    return listActionIds(this.#view.blocks).includes(actionId);
  }

  /** Returns the last submission's error for a field. */
  getError(id: FieldId): string | undefined {
    return Object.entries(this.errors).find(([blockId]) => matchesId(blockId, id))?.[1];
  }

  /** Returns a field's label, options and hint. */
  getFieldText(id: FieldId): string {
    return flattenBlocks([this.#findField(id).block]);
  }

  /** Lists the values of a field's options. */
  listOptionValues(id: FieldId): string[] {
    return listOptions(this.#findField(id).element).map(({ value }) => String(value));
  }

  /** Returns the value of the selected radio button or menu option. */
  getSelected(id: FieldId): string | undefined {
    const [option] = filterObjects([this.#getState(this.#findField(id)).selected_option ?? null]);
    return option && String(option.value);
  }

  /** Replaces the text of a field. */
  async type(id: FieldId, text: string): Promise<UserActionResult | undefined> {
    await this.refresh();
    return this.#fill(this.#findField(id, ['plain_text_input']), { value: text });
  }

  /** Selects users in a multi-user select. */
  async selectUsers(id: FieldId, userIds: readonly string[]): Promise<UserActionResult | undefined> {
    await this.refresh();
    return this.#fill(this.#findField(id, ['multi_users_select']), { selected_users: [...userIds] });
  }

  async selectTime(id: FieldId, time: Date): Promise<UserActionResult | undefined> {
    await this.refresh();
    const field = this.#findField(id, ['datetimepicker']);
    return this.#fill(field, { selected_date_time: Math.floor(time.getTime() / 1_000) });
  }

  /** Selects a checkbox or a multi-select option. A field with a single checkbox needs no `option`. */
  check(id: FieldId, option: OptionMatcher = 'yes'): Promise<UserActionResult | undefined> {
    return this.#toggle(id, option, true);
  }

  /** Deselects a checkbox or a multi-select option. */
  uncheck(id: FieldId, option: OptionMatcher = 'yes'): Promise<UserActionResult | undefined> {
    return this.#toggle(id, option, false);
  }

  /** Lists the visible texts of a field's selected checkboxes or multi-select options. */
  listChecked(id: FieldId): string[] {
    const { selected_options: options } = this.#getState(this.#findField(id));
    return filterObjects(options).map(({ text }) => getVisibleText(text));
  }

  /** Selects a radio button or a menu option. */
  async select(id: FieldId, option: OptionMatcher): Promise<UserActionResult | undefined> {
    await this.refresh();
    const field = this.#findField(id, SINGLE_SELECT_TYPES);
    return this.#fill(field, { selected_option: this.#findOption(field, option) });
  }

  /** Clicks a button inside the modal. */
  async click(button: ButtonMatcher): Promise<UserActionResult> {
    await this.refresh();
    const container = { kind: 'view', view_id: this.#view.id };
    return this.#post('click', { container, ...buildClick(this.#view.blocks, button), values: this.#values });
  }

  /** Clicks the submit button, and stores any field errors in `errors`. */
  async submit(): Promise<ViewSubmitResult> {
    await this.refresh();
    if (this.#view.submit === undefined) throw new Error(`There is no submit button:\n${this.text()}`);
    const body = { view_id: this.#view.id, values: this.#values };
    const result = await this.#post<ViewSubmitResult>('submit', body);
    this.errors = result.errors ?? {};
    await this.refresh();
    return result;
  }

  close(): Promise<UserActionResult> {
    return this.#post('close', { view_id: this.#view.id });
  }

  async #toggle(
    id: FieldId,
    option: OptionMatcher,
    isChecked: boolean,
  ): Promise<UserActionResult | undefined> {
    await this.refresh();
    const field = this.#findField(id, MULTI_SELECT_TYPES);
    const chosen = this.#findOption(field, option);
    const others = filterObjects(this.#getState(field).selected_options).filter(
      ({ value }) => value !== chosen.value,
    );
    return this.#fill(field, { selected_options: isChecked ? [...others, chosen] : others });
  }

  #findOption({ blockId, element }: StatefulElement, matcher: OptionMatcher): JsonObject {
    const option = listOptions(element).find(({ text, value }) =>
      typeof matcher === 'string' ? value === matcher : matcher.test(getVisibleText(text)),
    );
    if (option === undefined) {
      throw new Error(`The field ${blockId} has no option ${matcher}. The modal shows:\n${this.text()}`);
    }
    return option;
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

  #findField(id: FieldId, types?: readonly string[]): StatefulElement {
    const [first, second] = this.#listFields().filter(
      ({ blockId, element }) => matchesId(blockId, id) && (types?.includes(String(element.type)) ?? true),
    );
    if (first && !second) return first;
    const problem = `${first ? 'More than one' : 'No'} field matches ${id}`;
    throw new Error(`${problem} among ${this.listFieldIds().join(', ')}. The modal shows:\n${this.text()}`);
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

function matchesId(blockId: string, id: FieldId): boolean {
  return typeof id === 'string' ? blockId === id : id.test(blockId);
}
