/**
 * Schemas for the Block Kit elements that Moveout uses, following Slack's reference.
 *
 * A new element type also needs an entry in `state-values.ts` and a renderer in the UI.
 */
import * as z from 'zod';
import { countCodePoints, LIMITS } from '../limits.ts';
import type { JsonObject } from '../shared/protocol.ts';
import { listOptions } from '../shared/state-values.ts';

/** The error that Slack reports before "unsupported type" when no element schema matches. */
export const NO_MATCH_ERROR = 'failed to match all allowed schemas';

/** A string whose length is limited in code points. */
export function text(max: number, min = 1) {
  return z
    .string()
    .refine((value) => countCodePoints(value) >= min, `must be more than ${min - 1} characters`)
    .refine((value) => countCodePoints(value) <= max, `must be less than ${max + 1} characters`);
}

export function list(item: z.ZodType, max: number, min = 1) {
  return z
    .array(item)
    .min(min, `must provide at least ${min} items`)
    .max(max, `no more than ${max} items allowed`);
}

/** A strict object with the given `type` and the given required and optional fields. */
export function typedObject(type: string, required: z.ZodRawShape, optional: z.ZodRawShape = {}) {
  return z.strictObject({ type: z.literal(type), ...required, ...z.object(optional).partial().shape });
}

/** A `plain_text` object of at most `max` code points. */
export function plainText(max: number) {
  return typedObject('plain_text', { text: text(max) }, { emoji: z.boolean() });
}

/** A `plain_text` or `mrkdwn` object of at most `max` code points. */
export function textObject(max: number) {
  const mrkdwn = typedObject('mrkdwn', { text: text(max) }, { verbatim: z.boolean() });
  return z.discriminatedUnion('type', [plainText(max), mrkdwn]);
}

/** A `block_id`, `action_id` or `callback_id`. */
export const id = text(LIMITS.id);

const style = z.enum(['primary', 'danger']).optional();
const confirm = z.strictObject({
  title: plainText(LIMITS.confirm.title),
  text: textObject(LIMITS.confirm.text),
  confirm: plainText(LIMITS.confirm.button),
  deny: plainText(LIMITS.confirm.button),
  style,
});

/** An option. Menus allow only plain text, while checkboxes and radio buttons also allow mrkdwn. */
function optionSchema(textSchema: typeof plainText | typeof textObject) {
  return z.strictObject({
    text: textSchema(LIMITS.option.text),
    value: text(LIMITS.option.value),
    description: textSchema(LIMITS.option.description).optional(),
  });
}
const menuOption = optionSchema(plainText);
const choiceOption = optionSchema(textObject);
const menuOptions = list(menuOption, LIMITS.select.options);
const optionGroup = z.strictObject({ label: plainText(LIMITS.select.groupLabel), options: menuOptions });

const actionFields = { action_id: id, confirm };
const menuFields = { ...actionFields, placeholder: plainText(LIMITS.placeholder) };
const positiveInt = z.int().min(1);

function staticSelect(type: string, initial: z.ZodRawShape) {
  const groups = list(optionGroup, LIMITS.select.groups);
  return typedObject(type, {}, { ...menuFields, options: menuOptions, option_groups: groups, ...initial })
    .refine(
      (element: JsonObject) => (element.options === undefined) !== (element.option_groups === undefined),
      'must have either `options` or `option_groups`',
    )
    .superRefine(checkInitialOptions);
}

function choiceGroup(type: string, initial: z.ZodRawShape) {
  const options = list(choiceOption, LIMITS.choices);
  return typedObject(type, { options }, { ...actionFields, ...initial }).superRefine(checkInitialOptions);
}

function checkInitialOptions(element: JsonObject, context: z.RefinementCtx): void {
  const values = listOptions(element).map(({ value }) => value);
  for (const field of ['initial_option', 'initial_options']) {
    const initialOptions = [element[field] ?? []].flat() as JsonObject[];
    if (initialOptions.some(({ value }) => !values.includes(value))) {
      context.addIssue({ code: 'custom', path: [field], message: 'must match one of the options' });
    }
  }
}

const BUTTONS = [
  typedObject(
    'button',
    { text: plainText(LIMITS.button.text) },
    {
      ...actionFields,
      value: text(LIMITS.button.value, 0),
      style,
      accessibility_label: text(LIMITS.button.accessibilityLabel),
    },
  ),
  typedObject('overflow', { options: list(menuOption, LIMITS.overflow) }, actionFields),
] as const;
const UNIVERSAL_ELEMENTS = [
  staticSelect('static_select', { initial_option: menuOption }),
  choiceGroup('checkboxes', { initial_options: list(choiceOption, LIMITS.choices) }),
  choiceGroup('radio_buttons', { initial_option: choiceOption }),
  typedObject('datetimepicker', {}, { ...actionFields, initial_date_time: positiveInt }),
];
const MULTI_SELECTS = [
  staticSelect('multi_static_select', { initial_options: menuOptions, max_selected_items: positiveInt }),
  typedObject(
    'multi_users_select',
    {},
    { ...menuFields, initial_users: list(id, LIMITS.select.options), max_selected_items: positiveInt },
  ),
];
const TEXT_INPUT = typedObject(
  'plain_text_input',
  {},
  {
    ...menuFields,
    initial_value: text(LIMITS.textInput.max, 0),
    multiline: z.boolean(),
    min_length: z.int().min(0).max(LIMITS.textInput.min),
    max_length: z.int().min(1).max(LIMITS.textInput.max),
  },
);

/** The elements that each slot accepts, according to "Works with block types" in Slack's reference. */
const ELEMENTS_BY_SLOT = {
  actions: [...BUTTONS, ...UNIVERSAL_ELEMENTS],
  accessory: [...BUTTONS, ...MULTI_SELECTS, ...UNIVERSAL_ELEMENTS],
  input: [TEXT_INPUT, ...MULTI_SELECTS, ...UNIVERSAL_ELEMENTS],
} as const;

/** An interactive element in an actions block, a section's accessory or an input block. */
export function elementSchema(slot: keyof typeof ELEMENTS_BY_SLOT) {
  return z.discriminatedUnion('type', ELEMENTS_BY_SLOT[slot], NO_MATCH_ERROR);
}
