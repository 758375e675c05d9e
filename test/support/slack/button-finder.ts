import { filterObjects } from '../../../src/simulators/slack/shared/json.ts';
import type { JsonObject } from '../../../src/simulators/slack/shared/protocol.ts';
import { listElements } from '../../../src/simulators/slack/shared/state-values.ts';
import { getVisibleText } from './block-text.ts';

/**
 * Finds a button or menu option by its visible text, or a button by its accessibility label.
 *
 * @throws If nothing matches. The error lists the available labels.
 */
export function findButton(
  blocks: readonly JsonObject[],
  label: string,
): { readonly blockId: string; readonly actionId: string; readonly state: { readonly state?: JsonObject } } {
  const labels: string[] = [];
  for (const block of blocks) {
    for (const { element } of listElements(block)) {
      const ids = { blockId: String(block.block_id), actionId: String(element.action_id) };
      if (element.type === 'button') {
        labels.push(getVisibleText(element.text));
        if (getVisibleText(element.text) === label || element.accessibility_label === label)
          return { ...ids, state: {} };
      }
      if (element.type !== 'overflow' && element.type !== 'static_select') continue;
      const option = filterObjects(element.options).find(({ text }) => getVisibleText(text) === label);
      if (option) return { ...ids, state: { state: { selected_option: option } } };
      labels.push(...filterObjects(element.options).map(({ text }) => getVisibleText(text)));
    }
  }
  throw new Error(`There is no button "${label}". There are: ${labels.join(', ') || 'none'}.`);
}
