/** The fields of the form Move Out Cluster: what each one shows, reads and refuses. */

import { keyFault, phraseFault } from '../../request/key-and-phrase.ts';
import { mergeSecrets, type Secrets } from '../../run/keep-and-delete-secrets.ts';
import { section, textField, tick } from '../words/elements.ts';
import { ASK_FIELD } from './ask-field.ts';
import { type Form, type FormField, isPausedAfterFirst, questionsOf } from './form.ts';
import { HOSTS, hostBlocks, hostsFault, keptHosts } from './hosts-field.ts';
import { OBPROXY_FIELD } from './obproxy-field.ts';
import { START, START_FIELD } from './start-field.ts';
import { answersIn, CREDENTIAL, credentialFault, REACHED, takeOverBlocks } from './take-over-fields.ts';
import { TO, TO_FIELD } from './to-field.ts';
import { chosenValue, tickedValues, typedText, type ViewState } from './view-state.ts';

const EXPORTED = 'exported';
const KEY = 'key';
const REASON = 'reason';
const FIRST = 'first';
export const PHRASE = 'phrase';

const FIELDS: readonly FormField[] = [
  TO_FIELD,
  // Shown by takeOverBlocks, between the passwords.
  { id: REACHED, blocks: () => [], read: (state) => ({ reached: chosenValue(state, REACHED) }) },
  {
    id: CREDENTIAL,
    blocks: (form) => takeOverBlocks(questionsOf(form)),
    fault: (state, form) => credentialFault(questionsOf(form), state),
  },
  {
    id: HOSTS,
    blocks: hostBlocks,
    read: (state, form) => ({ retainedHosts: keptHosts(state, form) }),
    fault: hostsFault,
  },
  OBPROXY_FIELD,
  {
    id: EXPORTED,
    isShown: ({ ocp }) => ocp.exportInConsole !== undefined,
    blocks: ({ ocp }) => [
      section(ocp.exportInConsole ?? ''),
      tick(
        { id: EXPORTED, label: 'Credentials' },
        'I exported the credentials and stored the file and its key',
      ),
    ],
  },
  {
    id: KEY,
    isShown: ({ ocp }) => ocp.exportInConsole === undefined,
    blocks: () => [
      textField({
        id: KEY,
        label: 'Encryption key for the credential file',
        hint: 'Make one up and store it: nobody can recover it. 12 to 32 characters, three of: digits, upper case, lower case, signs.',
      }),
    ],
    fault: (state) => keyFault(typedText(state, KEY)),
  },
  {
    id: REASON,
    blocks: ({ typed }) => [textField({ id: REASON, label: 'Reason', max_length: 500, typed: typed.reason })],
    read: (state) => ({ reason: typedText(state, REASON).trim() }),
    fault: (state, form) => {
      const reason = typedText(state, REASON);
      const { key = '', passwords = {}, proxyro = {} } = typedSecrets(state, form);
      const secrets = [key, ...Object.values(passwords), ...Object.values(proxyro)];
      if (secrets.some((secret) => secret !== '' && reason.includes(secret)))
        return 'The reason must not contain the key or a password.';
      return reason.trim() === '' ? 'Say why, for those who approve.' : undefined;
    },
  },
  ASK_FIELD,
  START_FIELD,
  {
    id: FIRST,
    isShown: ({ migrations }) => migrations.length > 1,
    blocks: (form) => {
      const text = 'Wait after the first one until somebody has looked';
      return [tick({ id: FIRST, label: 'First cluster', optional: true }, text, isPausedAfterFirst(form))];
    },
    read: (state) => ({ pauseAfterFirst: tickedValues(state, FIRST).length > 0 }),
  },
  {
    id: PHRASE,
    blocks: () => [textField({ id: PHRASE, label: 'Type move out to confirm' })],
    fault: (state) => phraseFault(typedText(state, PHRASE)),
  },
];

/** If the chosen OCP cannot take the clusters, people can only choose another one. */
export function shownFields(form: Form): readonly FormField[] {
  return FIELDS.filter(({ id, isShown }) =>
    form.refusal === undefined ? (isShown?.(form) ?? true) : id === TO,
  );
}

/** Choices that bring other fields. */
export const CHOICES: readonly string[] = [TO, START, REACHED];

export function filledIn(form: Form, state: ViewState, ids: readonly string[] = Object.keys(state)): Form {
  const fields = FIELDS.filter(({ id }) => ids.includes(id) && id in state);
  let { typed } = form;
  for (const { read } of fields) typed = { ...typed, ...read?.(state, form) };
  return { ...form, typed };
}

export function typedSecrets(state: ViewState, form: Form): Secrets {
  const answers = mergeSecrets(form.answers ?? {}, answersIn(questionsOf(form), state));
  return { ...answers, key: typedText(state, KEY) };
}

export function faultsIn(state: ViewState, form: Form): Record<string, string> {
  const faults = shownFields(form).flatMap(({ id, fault }) => {
    const text = fault?.(state, form);
    return text === undefined ? [] : [[id, text] as const];
  });
  return Object.fromEntries(faults);
}
