/** The field To: the OCP that takes the clusters over. */

import { ocpNamed } from '../../run/ocp-lookup.ts';
import { proxyroKnownTo } from '../../run/passwords-from-program.ts';
import { readTakeOver } from '../../run/which-passwords-to-ask.ts';
import { type Bot, openRequestsOf } from '../bot.ts';
import { reportError } from '../errors.ts';
import { option, select } from '../words/elements.ts';
import { blocksOf, type Form, type FormField, MYSELF, openRequestFor, withoutParts } from './form.ts';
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
    return [{ ...select({ id: TO, label: 'To' }, options, typed.target), dispatch_action: true }];
  },
  read: (state) => ({ target: chosenValue(state, TO) }),
};

/** Asks the chosen OCP what it needs. If it does not answer, or can take none of the clusters, the form says so and waits. */
export async function withNewOcp(bot: Bot, form: Form, to: string): Promise<Form> {
  const { world } = bot;
  const requests = await openRequestsOf(bot);
  const left = withoutParts(form, (part) => {
    const open = openRequestFor(requests, part, to);
    const rule = `OCP ${to} takes only one cluster of a name and number`;
    return open === undefined ? blocksOf(part, to)[0]?.text : `${rule}, and ${open.id} brings the other one.`;
  });
  const clusters = left.migrations.flat().map(({ cluster }) => cluster);
  if (clusters.length === 0) return { ...form, refusal: left.excluded.at(-1)?.reason };
  try {
    const proxied = await proxyroKnownTo(world, clusters);
    const areRead = world.readPassword !== undefined;
    const questions = await readTakeOver(ocpNamed(world, to), clusters, { proxied, areRead });
    return { ...left, questions };
  } catch (error) {
    return { ...form, refusal: reportError(bot, 'form', error) };
  }
}
