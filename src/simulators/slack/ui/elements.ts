import { filterObjects, isObject } from '../shared/json.ts';
import type {
  ActionContainer,
  Json,
  JsonObject,
  StateValues,
  WorkspaceSnapshot,
} from '../shared/protocol.ts';
import { listOptions } from '../shared/state-values.ts';
import { postAction } from './api.ts';
import { createDomId, createElement, showNotice } from './dom.ts';
import { renderText, toPlainText } from './mrkdwn.ts';

/** The message or view that contains an element. */
export interface BlockSurface {
  readonly workspace: WorkspaceSnapshot;
  readonly container: ActionContainer;
  /** The user's current input. */
  values: StateValues;
}

export interface ElementContext {
  readonly surface: BlockSurface;
  readonly block: JsonObject;
  readonly definition: JsonObject;
  /** The DOM ID that the element's label refers to. */
  readonly id: string;
}

const ELEMENT_RENDERERS: Readonly<Record<string, (context: ElementContext) => HTMLElement>> = {
  button: renderButton,
  overflow: renderOverflow,
  static_select: renderSelect,
  multi_static_select: renderMultiSelect,
  multi_users_select: renderMultiSelect,
  checkboxes: renderChoices,
  radio_buttons: renderChoices,
  plain_text_input: renderTextInput,
  datetimepicker: renderDateTimePicker,
};

export function renderElement(context: ElementContext): HTMLElement {
  const type = String(context.definition.type);
  return (
    ELEMENT_RENDERERS[type]?.(context) ?? createElement('p', { class: 'unsupported' }, `unsupported: ${type}`)
  );
}

/** Whether an element consists of several inputs and therefore needs a legend instead of a label. */
export function isInputGroup({ type }: JsonObject): boolean {
  return ['checkboxes', 'radio_buttons', 'multi_static_select', 'multi_users_select'].includes(String(type));
}

function renderButton(context: ElementContext): HTMLElement {
  const { style, text } = context.definition;
  const button = createElement('button', { class: `button ${style ?? ''}` }, toPlainText(text));
  button.type = 'button';
  button.addEventListener('click', () => void dispatchAction(context, button));
  return button;
}

function renderOverflow(context: ElementContext): HTMLElement {
  const summary = createElement(
    'summary',
    { class: 'button', attributes: { 'aria-label': 'More actions' } },
    '⋯',
  );
  const menu = createElement('details', { class: 'overflow', attributes: { name: 'menu' } }, summary);
  const items = filterObjects(context.definition.options).map((option) =>
    createElement(
      'button',
      {
        attributes: { type: 'button' },
        onClick: () => {
          menu.open = false;
          void dispatchAction(context, summary, { selected_option: option });
        },
      },
      toPlainText(option.text),
    ),
  );
  menu.append(createElement('div', { class: 'menu' }, ...items));
  return menu;
}

function renderSelect(context: ElementContext): HTMLElement {
  const { definition, id } = context;
  const selected = getState(context).selected_option;
  const value = isObject(selected) ? selected.value : '';
  const renderOption = (option: JsonObject): HTMLElement =>
    createElement(
      'option',
      { attributes: { value: String(option.value), selected: option.value === value } },
      toPlainText(option.text),
    );
  const select = createElement(
    'select',
    { attributes: { id, 'aria-label': toPlainText(definition.placeholder) || undefined } },
    createElement('option', { attributes: { value: '' } }, toPlainText(definition.placeholder) || 'Choose'),
    ...filterObjects(definition.options).map(renderOption),
    ...filterObjects(definition.option_groups).map((group) =>
      createElement(
        'optgroup',
        { attributes: { label: toPlainText(group.label) } },
        ...filterObjects(group.options).map(renderOption),
      ),
    ),
  );
  select.addEventListener('change', () => {
    const option = listOptions(definition).find((candidate) => candidate.value === select.value);
    handleChange(context, select, { selected_option: option ?? null });
  });
  return select;
}

/** Renders a multi-select as a collapsible list of checkboxes with a summary of the selection. */
function renderMultiSelect(context: ElementContext): HTMLElement {
  const summary = createElement('summary');
  const choices = renderChoices(context);
  const updateSummary = (): void => {
    const findLabel = (value: string) =>
      choices.querySelector(`label:has([value="${CSS.escape(value)}"]) span`)?.firstChild?.textContent;
    const selected = listSelectedValues(getState(context)).map(findLabel);
    summary.textContent = selected.join(', ') || toPlainText(context.definition.placeholder) || 'Choose';
  };
  choices.addEventListener('change', updateSummary);
  updateSummary();
  return createElement('details', { class: 'picker' }, summary, choices);
}

function renderChoices(context: ElementContext): HTMLElement {
  const { definition, surface } = context;
  const isUserSelect = definition.type === 'multi_users_select';
  const type = definition.type === 'radio_buttons' ? 'radio' : 'checkbox';
  const options = isUserSelect
    ? surface.workspace.users.map(({ id, real_name: text }) => ({ value: id, text: { text } }))
    : listOptions(definition);
  const selected = listSelectedValues(getState(context));
  const name = createDomId();
  const inputs = options.map((option) => {
    const value = String(option.value);
    return createElement('input', { attributes: { type, name, value, checked: selected.includes(value) } });
  });
  const group = createElement(
    'div',
    { class: 'choices' },
    ...inputs.map((input, index) => renderChoice(input, options[index] ?? {}, surface.workspace)),
  );
  // Slack reports options in the order in which they were selected.
  let order = selected;
  group.addEventListener('change', () => {
    const checked = inputs.filter((input) => input.checked).map(({ value }) => value);
    order = [...new Set([...order, ...checked])].filter((value) => checked.includes(value));
    const selectedOptions = order
      .map((value) => options.find((option) => String(option.value) === value))
      .filter((option) => option !== undefined);
    if (isUserSelect)
      handleChange(context, group, { selected_users: selectedOptions.map(({ value }) => String(value)) });
    else if (type === 'radio') handleChange(context, group, { selected_option: selectedOptions[0] ?? null });
    else handleChange(context, group, { selected_options: selectedOptions });
  });
  return group;
}

function renderChoice(
  input: HTMLElement,
  { text, description }: JsonObject,
  workspace: WorkspaceSnapshot,
): HTMLElement {
  const details =
    description === undefined ? [] : [createElement('small', {}, ...renderText(description, workspace))];
  return createElement(
    'label',
    {},
    input,
    createElement('span', {}, ...renderText(text, workspace), ...details),
  );
}

/** Lists the values of the selected options, or the IDs of the selected users. */
function listSelectedValues({
  selected_option: option,
  selected_options: options,
  selected_users: users,
}: JsonObject): string[] {
  if (Array.isArray(users)) return users.map(String);
  return [...filterObjects([option ?? null]), ...filterObjects(options)].map(({ value }) => String(value));
}

function renderTextInput(context: ElementContext): HTMLElement {
  const { definition, id } = context;
  const attributes = {
    id,
    autocomplete: 'off',
    placeholder: toPlainText(definition.placeholder) || undefined,
  };
  const input = createElement(definition.multiline === true ? 'textarea' : 'input', { attributes });
  input.value = String(getState(context).value ?? '');
  // Text is never dispatched while typing: it may be a secret, which must be sent only on submit.
  input.addEventListener('input', () =>
    saveState(context, { value: input.value === '' ? null : input.value }),
  );
  return input;
}

/** Renders a date and time picker. It shows local time and reports seconds since the epoch. */
function renderDateTimePicker(context: ElementContext): HTMLElement {
  const input = createElement('input', { attributes: { id: context.id, type: 'datetime-local' } });
  const seconds = getState(context).selected_date_time;
  if (typeof seconds === 'number') {
    const offsetMs = new Date(seconds * 1_000).getTimezoneOffset() * 60_000;
    input.value = new Date(seconds * 1_000 - offsetMs).toISOString().slice(0, 16);
  }
  input.addEventListener('change', () => {
    const time = input.value === '' ? null : Math.floor(new Date(input.value).getTime() / 1_000);
    handleChange(context, input, { selected_date_time: time });
  });
  return input;
}

function getState({ surface, block, definition }: ElementContext): JsonObject {
  return surface.values[String(block.block_id)]?.[String(definition.action_id)] ?? {};
}

function saveState({ surface, block, definition }: ElementContext, state: JsonObject): void {
  const blockId = String(block.block_id);
  const blockValues = {
    ...surface.values[blockId],
    [String(definition.action_id)]: { type: definition.type, ...state },
  };
  surface.values = { ...surface.values, [blockId]: blockValues };
}

/** Saves a new value, and sends it to the bot if the element dispatches actions. */
function handleChange(context: ElementContext, node: HTMLElement, state: JsonObject): void {
  saveState(context, state);
  const { block } = context;
  if (block.type !== 'input' || block.dispatch_action === true) void dispatchAction(context, node, state);
}

/** Sends an element's action to the bot, after asking for confirmation if the element requires it. */
async function dispatchAction(
  { surface, block, definition }: ElementContext,
  node: HTMLElement,
  state?: JsonObject,
): Promise<void> {
  if (node.ariaBusy === 'true') return;
  if (isObject(definition.confirm) && !(await askForConfirmation(definition.confirm, surface.workspace)))
    return;
  showNotice(node);
  node.setAttribute('aria-busy', 'true');
  const { container, values, workspace } = surface;
  const { action_id } = definition;
  const click = { as: workspace.me.id, container, block_id: block.block_id, action_id, state, values };
  const { error } = await postAction('click', click);
  node.removeAttribute('aria-busy');
  showNotice(node, error);
}

function askForConfirmation(confirm: JsonObject, workspace: WorkspaceSnapshot): Promise<boolean> {
  const renderAnswer = (value: string, label: Json | undefined, style: string): HTMLElement =>
    createElement('button', { class: `button ${style}`, attributes: { value } }, toPlainText(label));
  const style = confirm.style === 'danger' ? 'danger' : 'primary';
  const title = toPlainText(confirm.title);
  const dialog = createElement(
    'dialog',
    { class: 'confirm', attributes: { 'aria-label': title } },
    createElement('h2', {}, title),
    createElement('div', { class: 'text' }, ...renderText(confirm.text, workspace)),
    createElement(
      'form',
      { class: 'footer', attributes: { method: 'dialog' } },
      renderAnswer('no', confirm.deny, ''),
      renderAnswer('yes', confirm.confirm, style),
    ),
  );
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(dialog.returnValue === 'yes');
    });
  });
}
