/** What a person filled in, as Slack sends it. May hold the encryption key: never to be logged or kept. */
import type { ViewOutput, ViewStateValue } from '@slack/bolt';

/** By block id, then by action id; each block of ours has one element. */
export type ViewState = ViewOutput['state']['values'];

export function getElementState(state: ViewState, block: string): ViewStateValue | undefined {
  return Object.values(state[block] ?? {})[0];
}

export function getTextValue(state: ViewState, block: string): string {
  return getElementState(state, block)?.value ?? '';
}

export function getSelectedValue(state: ViewState, block: string): string | undefined {
  return getElementState(state, block)?.selected_option?.value;
}

export function getSelectedValues(state: ViewState, block: string): string[] {
  return (getElementState(state, block)?.selected_options ?? []).map(({ value }) => value);
}
