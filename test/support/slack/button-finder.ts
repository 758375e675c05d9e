import { filterObjects } from '../../../src/simulators/slack/shared/json.ts';
import type { JsonObject } from '../../../src/simulators/slack/shared/protocol.ts';
import { listElements } from '../../../src/simulators/slack/shared/state-values.ts';
import { getVisibleText } from './block-text.ts';

/** A button, or an entry of an overflow menu. */
export interface Button {
  readonly blockId: string;
  readonly actionId: string;
  readonly value: string;
  readonly label: string;
  /** Set for a menu entry. */
  readonly option?: JsonObject;
}

/** An action ID, or a predicate for buttons that share one. */
export type ButtonMatcher = string | ((button: Button) => boolean);

/** Lists the buttons and menu entries in the order in which they appear. */
export function listButtons(blocks: readonly JsonObject[] = []): Button[] {
  return blocks.flatMap((block) =>
    listElements(block).flatMap(({ element }): Button[] => {
      const toButton = ({ text, value = '' }: JsonObject) => ({
        blockId: String(block.block_id),
        actionId: String(element.action_id),
        value: String(value),
        label: getVisibleText(text),
      });
      if (element.type === 'button') return [toButton(element)];
      if (element.type !== 'overflow') return [];
      return filterObjects(element.options).map((option) => ({ ...toButton(option), option }));
    }),
  );
}

/** Lists the action ID of each button and menu entry. */
export function listActionIds(blocks: readonly JsonObject[] = []): string[] {
  return listButtons(blocks).map(({ actionId }) => actionId);
}

/**
 * Finds the first matching button, and returns the part of the click's payload that identifies it.
 *
 * @throws If nothing matches. The error lists the available buttons.
 */
export function buildClick(blocks: readonly JsonObject[], matcher: ButtonMatcher): object {
  const buttons = listButtons(blocks);
  const button = buttons.find(typeof matcher === 'string' ? ({ actionId }) => actionId === matcher : matcher);
  if (button === undefined) {
    const available = buttons.map(({ actionId, label }) => `${actionId} [${label}]`).join(', ');
    throw new Error(`No button matches ${matcher}. Available: ${available || 'none'}.`);
  }
  const { blockId, actionId, option } = button;
  return { block_id: blockId, action_id: actionId, ...(option && { state: { selected_option: option } }) };
}
