import { filterObjects, isObject } from '../shared/json.ts';
import type { Json, JsonObject } from '../shared/protocol.ts';
import { createDomId, createElement, syncChildren } from './dom.ts';
import { type BlockSurface, type ElementContext, isInputGroup, renderElement } from './elements.ts';
import { renderText, toPlainText } from './mrkdwn.ts';

type BlockRenderer = (block: JsonObject, surface: BlockSurface) => HTMLElement;

/** Slack shows up to this many elements in a row. If there are more, the last becomes a "+ N more" button. */
const MAX_VISIBLE_ACTIONS = 6;
/** Slack does not document where it folds a section, so this is an estimate. */
const MAX_UNFOLDED_LINES = 5;

const BLOCK_RENDERERS: Readonly<Record<string, BlockRenderer>> = {
  section: renderSection,
  header: ({ text }) => createElement('h3', {}, toPlainText(text)),
  divider: () => createElement('hr'),
  context: renderContext,
  actions: renderActions,
  input: renderInput,
};

/** Renders blocks into `parent`. Unchanged blocks are reused, so they keep the user's input. */
export function renderBlocks(
  parent: HTMLElement,
  blocks: readonly JsonObject[],
  surface: BlockSurface,
): void {
  const children = blocks.map((block, index) => {
    const type = String(block.type);
    const render =
      BLOCK_RENDERERS[type] ?? (() => createElement('p', { class: 'unsupported' }, `unsupported: ${type}`));
    return {
      key: `${type} ${block.block_id ?? index}`,
      data: block,
      build: () => createElement('div', { class: `block ${type}` }, render(block, surface)),
    };
  });
  syncChildren(parent, children);
}

function renderSection(
  { text, fields, accessory, ...block }: JsonObject,
  surface: BlockSurface,
): HTMLElement {
  const fieldLines = filterObjects(fields).map((field) => renderTextLine(field, surface));
  return createElement(
    'div',
    { class: 'with-accessory' },
    createElement(
      'div',
      { class: 'text' },
      ...(isObject(text) ? renderSectionText(text, block.expand === true, surface) : []),
      ...(fieldLines.length > 0 ? [createElement('div', { class: 'fields' }, ...fieldLines)] : []),
    ),
    ...(isObject(accessory)
      ? [renderElement(createElementContext({ ...block, accessory }, accessory, surface))]
      : []),
  );
}

function renderSectionText(text: JsonObject, isExpanded: boolean, surface: BlockSurface): HTMLElement[] {
  const content = renderTextLine(text, surface);
  if (isExpanded || String(text.text).split('\n').length <= MAX_UNFOLDED_LINES) return [content];
  content.style.cssText = `max-height: ${MAX_UNFOLDED_LINES}lh; overflow: hidden`;
  const unfold = () => {
    content.style.cssText = '';
    button.remove();
  };
  const button = createElement('button', { class: 'link', onClick: unfold }, 'See more');
  return [content, button];
}

function renderTextLine(text: Json, { workspace }: BlockSurface): HTMLElement {
  return createElement('div', {}, ...renderText(text, workspace));
}

function renderContext({ elements }: JsonObject, surface: BlockSurface): HTMLElement {
  return createElement(
    'div',
    { class: 'text' },
    ...filterObjects(elements).map((item) => renderTextLine(item, surface)),
  );
}

function renderActions(block: JsonObject, surface: BlockSurface): HTMLElement {
  const elements = filterObjects(block.elements).map((definition) =>
    renderElement(createElementContext(block, definition, surface)),
  );
  if (elements.length <= MAX_VISIBLE_ACTIONS) return createElement('div', { class: 'row' }, ...elements);
  const visible = elements.slice(0, MAX_VISIBLE_ACTIONS - 1);
  const collapsed = elements.slice(MAX_VISIBLE_ACTIONS - 1);
  const summary = createElement('summary', { class: 'button' }, `+ ${collapsed.length} more`);
  return createElement(
    'div',
    { class: 'row' },
    ...visible,
    createElement('details', {}, summary, createElement('div', { class: 'row' }, ...collapsed)),
  );
}

function createElementContext(
  block: JsonObject,
  definition: JsonObject,
  surface: BlockSurface,
): ElementContext {
  return { block, definition, surface, id: createDomId() };
}

/** Renders an input block with an empty error slot, which {@link showFieldErrors} fills later. */
function renderInput(block: JsonObject, surface: BlockSurface): HTMLElement {
  const definition = isObject(block.element) ? block.element : {};
  const context = createElementContext(block, definition, surface);
  const label = `${toPlainText(block.label)}${block.optional === true ? ' (optional)' : ''}`;
  const isFieldset = isInputGroup(definition);
  const field = createElement(
    isFieldset ? 'fieldset' : 'div',
    { attributes: { 'data-field': String(block.block_id) } },
    isFieldset
      ? createElement('legend', {}, label)
      : createElement('label', { attributes: { for: context.id } }, label),
    renderElement(context),
    createElement('p', { class: 'error', attributes: { id: `error-${context.id}` } }),
    createElement('p', { class: 'hint', attributes: { id: `hint-${context.id}` } }, toPlainText(block.hint)),
  );
  const describedBy = `error-${context.id} hint-${context.id}`;
  field.querySelector('input, textarea, select')?.setAttribute('aria-describedby', describedBy);
  return field;
}

/** Shows each error, keyed by block ID, next to its field, and focuses the first invalid field. */
export function showFieldErrors(form: HTMLElement, errors: Readonly<Record<string, string>>): void {
  for (const field of form.querySelectorAll<HTMLElement>('[data-field]')) {
    const error = errors[field.dataset.field ?? ''];
    const input = field.querySelector<HTMLElement>('input, textarea, select');
    input?.setAttribute('aria-invalid', String(error !== undefined));
    for (const slot of field.querySelectorAll('.error')) slot.textContent = error ?? '';
  }
  const firstInvalid = form.querySelector<HTMLElement>('[aria-invalid=true]');
  firstInvalid?.focus();
  firstInvalid?.closest('[data-field]')?.scrollIntoView({ block: 'nearest' });
}
