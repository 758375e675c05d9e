import type { ViewOutput, ViewStateValue } from '@slack/bolt';

/**
 * The values of a modal's inputs, by block ID and then by action ID.
 *
 * It may contain passwords and the encryption key, so it must never be logged or stored.
 */
export type ViewState = ViewOutput['state']['values'];

/** Returns the state of a block's only element, or `undefined` if the modal has no such block. */
export function getElementState(state: ViewState, block: string): ViewStateValue | undefined {
  return Object.values(state[block] ?? {})[0];
}

/** Returns the text of an input, or an empty string if the input is empty or absent. */
export function getTextValue(state: ViewState, block: string): string {
  return getElementState(state, block)?.value ?? '';
}

/** Returns the selected value of a select or radio group, or `undefined` if nothing is selected. */
export function getSelectedValue(state: ViewState, block: string): string | undefined {
  return getElementState(state, block)?.selected_option?.value;
}

export function getSelectedValues(state: ViewState, block: string): string[] {
  return (getElementState(state, block)?.selected_options ?? []).map(({ value }) => value);
}
