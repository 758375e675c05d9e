import { useLayoutEffect, useState } from 'preact/hooks';
import type { ActionContainer, JsonObject, StateValues } from '../shared/protocol.ts';
import { buildStateValues } from '../shared/state-values.ts';
import { useAction } from './notice.tsx';

/** The message or view that contains an element. */
export type BlockSurface = ReturnType<typeof useSurface>;

/** Holds the user's input in a message or view, which survives the bot's updates. */
export function useSurface(container: ActionContainer, blocks: readonly JsonObject[]) {
  const [input, setValues] = useState<StateValues>({});
  // Like Slack, keep a field's first initial value, and forget the values of removed fields.
  useLayoutEffect(() => setValues((previous) => buildStateValues(blocks, previous)), [blocks]);
  return { container, blocks, values: buildStateValues(blocks, input), setValues, ...useAction() };
}
