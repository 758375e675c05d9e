import { filterObjects, isObject } from './json.ts';
import type { Json, JsonObject, StateValues } from './protocol.ts';

/** For each element type, the field that holds its value and the field that provides the initial value. */
const VALUE_FIELDS: {
  readonly [type: string]: { readonly value: string; readonly initial: string } | undefined;
} = {
  plain_text_input: { value: 'value', initial: 'initial_value' },
  static_select: { value: 'selected_option', initial: 'initial_option' },
  radio_buttons: { value: 'selected_option', initial: 'initial_option' },
  checkboxes: { value: 'selected_options', initial: 'initial_options' },
  multi_static_select: { value: 'selected_options', initial: 'initial_options' },
  multi_users_select: { value: 'selected_users', initial: 'initial_users' },
  datetimepicker: { value: 'selected_date_time', initial: 'initial_date_time' },
};

/** An element that holds a value, together with its block. */
export interface StatefulElement {
  readonly blockId: string;
  readonly actionId: string;
  readonly element: JsonObject;
  readonly block: JsonObject;
}

/** Lists a block's interactive elements, each with its JSON pointer relative to the block. */
export function listElements(block: JsonObject): { readonly element: JsonObject; readonly path: string }[] {
  const actionElements = block.type === 'actions' ? filterObjects(block.elements) : [];
  return [
    ...actionElements.map((element, index) => ({ element, path: `elements/${index}` })),
    ...(['accessory', 'element'] as const).flatMap((path) => {
      const element = block[path];
      return isObject(element) ? [{ element, path }] : [];
    }),
  ];
}

/** Lists an element's options, including those in option groups. */
export function listOptions(element: JsonObject): JsonObject[] {
  return [
    ...filterObjects(element.options),
    ...filterObjects(element.option_groups).flatMap((group) => filterObjects(group.options)),
  ];
}

export function listStatefulElements(blocks: readonly JsonObject[]): StatefulElement[] {
  return blocks.flatMap((block) =>
    listElements(block)
      .filter(({ element }) => VALUE_FIELDS[String(element.type)] !== undefined)
      .map(({ element }) => ({
        blockId: String(block.block_id),
        actionId: String(element.action_id),
        element,
        block,
      })),
  );
}

/** Returns an element's state before any user input. */
export function getInitialState(element: JsonObject): JsonObject {
  const fields = VALUE_FIELDS[String(element.type)];
  return toElementState(element, fields ? { [fields.value]: element[fields.initial] } : {});
}

/**
 * Builds an element's state as Slack sends it: the type and the value, which is `null` or `[]` when empty.
 */
export function toElementState(element: JsonObject, input: JsonObject): JsonObject {
  const type = String(element.type);
  const fields = VALUE_FIELDS[type];
  return fields ? { type, [fields.value]: normalizeValue(element, fields.value, input[fields.value]) } : {};
}

function normalizeValue(element: JsonObject, field: string, value: Json | undefined): Json {
  /** Looks up the element's own options, preserving the order of selection. */
  const resolveOptions = (options: readonly JsonObject[]): JsonObject[] =>
    options
      .map((selected) => listOptions(element).find((option) => option.value === selected.value))
      .filter((option) => option !== undefined);
  if (field === 'selected_options') return resolveOptions(filterObjects(value));
  if (field === 'selected_users') return Array.isArray(value) ? value : [];
  if (field === 'selected_option') return isObject(value) ? (resolveOptions([value])[0] ?? null) : null;
  return value === undefined || value === '' ? null : value;
}

/**
 * Builds `state.values` for the blocks from the first source that has a value, or from the initial values.
 *
 * A value survives a view update as long as its block ID, action ID and element type stay the same.
 */
export function buildStateValues(
  blocks: readonly JsonObject[],
  ...sources: readonly StateValues[]
): StateValues {
  const values: { [block: string]: { [action: string]: JsonObject } } = {};
  for (const { blockId, actionId, element } of listStatefulElements(blocks)) {
    const input = sources
      .map((source) => source[blockId]?.[actionId])
      .find((state) => state !== undefined && (state.type ?? element.type) === element.type);
    const state = input ? toElementState(element, input) : getInitialState(element);
    values[blockId] = { ...values[blockId], [actionId]: state };
  }
  return values;
}

export function isEmptyState(state: JsonObject | undefined): boolean {
  const value = Object.entries(state ?? {}).find(([key]) => key !== 'type')?.[1];
  return value === undefined || value === null || (Array.isArray(value) && value.length === 0);
}
