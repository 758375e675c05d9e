/** Schemas for views and for the block types that Moveout uses. */
import * as z from 'zod';
import { LIMITS } from '../limits.ts';
import { filterObjects } from '../shared/json.ts';
import type { JsonObject } from '../shared/protocol.ts';
import { listElements } from '../shared/state-values.ts';
import { elementSchema, id, list, plainText, text, textObject, typedObject } from './elements.ts';

function blockSchema(type: string, required: z.ZodRawShape, optional: z.ZodRawShape = {}) {
  return typedObject(type, required, { block_id: id, ...optional });
}

const section = blockSchema(
  'section',
  {},
  {
    text: textObject(LIMITS.section.text),
    fields: list(textObject(LIMITS.section.fieldText), LIMITS.section.fields),
    accessory: elementSchema('accessory'),
    expand: z.boolean(),
  },
).refine((block: JsonObject) => block.text ?? block.fields, 'missing required field: text');

const anyBlock = z.discriminatedUnion('type', [
  section,
  blockSchema('header', { text: plainText(LIMITS.header) }),
  blockSchema('divider', {}),
  blockSchema('context', { elements: list(textObject(LIMITS.section.text), LIMITS.context) }),
  blockSchema('actions', { elements: list(elementSchema('actions'), LIMITS.actions) }),
  blockSchema(
    'input',
    { label: plainText(LIMITS.input.label), element: elementSchema('input') },
    { hint: plainText(LIMITS.input.hint), optional: z.boolean(), dispatch_action: z.boolean() },
  ),
]);

export const messageBlocksSchema = list(anyBlock, LIMITS.message.blocks, 0).superRefine(checkUniqueIds);
const viewBlocksSchema = list(anyBlock, LIMITS.view.blocks, 0).superRefine(checkUniqueIds);

/** Requires block IDs to be unique within the list, and action IDs to be unique within their block. */
function checkUniqueIds(items: unknown[], context: z.RefinementCtx): void {
  const blocks = filterObjects(items as JsonObject[]);
  const seen = new Set<unknown>();
  const checkId = (field: string, value: unknown, scope: string, path: (string | number)[]): void => {
    const key = `${scope} ${field} ${value}`;
    if (value !== undefined && seen.has(key)) {
      context.addIssue({ code: 'custom', path, message: `\`${field}\` "${value}" already exists` });
    }
    seen.add(key);
  };
  for (const [index, block] of blocks.entries()) {
    checkId('block_id', block.block_id, '', [index, 'block_id']);
    for (const { element, path } of listElements(block)) {
      checkId('action_id', element.action_id, `${index}`, [index, ...path.split('/'), 'action_id']);
    }
  }
}

const commonViewFields = {
  private_metadata: text(LIMITS.view.privateMetadata, 0),
  callback_id: text(LIMITS.id, 0),
};

export const VIEW_SCHEMAS = {
  home: typedObject('home', { blocks: viewBlocksSchema }, commonViewFields),
  modal: typedObject(
    'modal',
    { title: plainText(LIMITS.view.title), blocks: viewBlocksSchema },
    {
      ...commonViewFields,
      notify_on_close: z.boolean(),
      submit: plainText(LIMITS.view.button),
      close: plainText(LIMITS.view.button),
    },
  ).superRefine(checkSubmitButton),
};

function checkSubmitButton(view: JsonObject, context: z.RefinementCtx): void {
  if (view.submit !== undefined) return;
  const message = 'must define `submit` to use an `input` block in modals';
  for (const [index, { type }] of filterObjects(view.blocks).entries()) {
    if (type === 'input') context.addIssue({ code: 'custom', path: ['blocks', index, 'input'], message });
  }
}
