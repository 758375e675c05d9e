/** The field To: the OCP that takes the clusters over. */
import { option, select } from '../words/elements.ts';
import { type FormField, MYSELF } from './form.ts';
import { chosenValue } from './view-state.ts';

export const TO = 'to';

/** The other OCP, if there is only one. "I take it over myself" is never preselected. */
export function preselectedOcp(newOcps: readonly string[]): string | undefined {
  return newOcps.length === 1 ? newOcps[0] : undefined;
}

export const TO_FIELD: FormField = {
  id: TO,
  isShown: ({ newOcps }) => newOcps.length > 0,
  blocks: ({ newOcps, typed }) => {
    const options = [
      ...newOcps.map((name) => option(`OCP ${name}`, name)),
      option('I take it over myself', MYSELF),
    ];
    // The form is shown again at once, with the fields that the choice needs.
    return [{ ...select({ id: TO, label: 'To' }, options, typed.to), dispatch_action: true }];
  },
  read: (state) => ({ to: chosenValue(state, TO) }),
};
