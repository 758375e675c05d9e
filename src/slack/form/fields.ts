/** The fields of the form Move Out Cluster: what each one shows, reads and refuses. */

import type { Start } from '../../request/events.ts';
import { keyFault, phraseFault } from '../../request/key-and-phrase.ts';
import { proxiesOf } from '../../request/obproxies.ts';
import { enumerateNames } from '../../request/sentence.ts';
import { beginOf } from '../../request/when-it-begins.ts';
import { mergeSecrets, type Secrets } from '../../run/keep-and-delete-secrets.ts';
import { checkboxes, context, type Field, field, option, section, textField } from '../words/elements.ts';
import { dayText, NOT_OFF_PEAK } from '../words/time.ts';
import { ASK_FIELD } from './ask-field.ts';
import { type Form, type FormField, isPausedAfterFirst, MYSELF, questionsOf } from './form.ts';
import { HOSTS, hostBlocks, hostsFault, keptHosts } from './hosts-field.ts';
import {
  answersIn,
  CREDENTIAL,
  credentialFault,
  REACHED,
  select,
  takeOverBlocks,
} from './take-over-fields.ts';
import { chosenValue, elementOf, tickedValues, typedText, type ViewState } from './view-state.ts';

export const TO = 'to';
const START = 'start';
const START_AT = 'start-at';
const EXPORTED = 'exported';
const KEY = 'key';
const REASON = 'reason';
const FIRST = 'first';
export const PHRASE = 'phrase';
const PROXIES = 'proxies';

const NOT_THEN =
  'Nothing may start then. Choose a time within the next 30 days, on no date of MOVEOUT_FREEZE, and not in the last half hour of off-peak hours.';

export const START_FIELD: FormField = {
  id: START,
  blocks: ({ times, now, typed: { start } }) => {
    const { offPeak } = times.calendar;
    const night = beginOf(
      { start: { kind: 'off-peak' }, calendar: times.calendar, approvedAt: now },
      now,
      now,
    );
    const from = night === 'stays' ? '' : `, from ${night > now ? dayText(night, { times, now }) : 'now'}`;
    const options = [
      option('When approved', 'when approved'),
      ...(offPeak === undefined ? [] : [option(`In off-peak hours${from}`, 'off-peak')]),
      option('At a date and time', 'at'),
    ];
    const known = start.kind === 'at' && start.at !== '' ? Date.parse(start.at) : undefined;
    const initial = known === undefined ? {} : { initial_date_time: Math.floor(known / 1_000) };
    const picker = { type: 'datetimepicker' as const, action_id: START_AT, ...initial };
    return [
      { ...select({ id: START, label: 'Start' }, options, start.kind), dispatch_action: true },
      ...(start.kind === 'at' ? [field({ id: START_AT, label: 'Date and time' }, picker)] : []),
      // Off-peak hours are set, and the requester has chosen something else.
      ...(offPeak === undefined || start.kind === 'off-peak' ? [] : [context(NOT_OFF_PEAK)]),
    ];
  },
  read: startIn,
  fault: (_, { times, now, typed: { start } }) => {
    if (start.kind !== 'at') return undefined;
    if (start.at === '') return 'Choose a date and time.';
    const at = new Date(start.at);
    if (at < now) return 'That time is over.';
    const begin = beginOf({ start, calendar: times.calendar, approvedAt: now }, at, at);
    return begin === 'stays' || begin > at ? NOT_THEN : undefined;
  },
};

function startIn(state: ViewState): { readonly start?: Start } {
  const kind = chosenValue(state, START);
  if (kind === 'when approved' || kind === 'off-peak') return { start: { kind } };
  if (kind !== 'at') return {};
  const seconds = elementOf(state, START_AT)?.selected_date_time;
  return { start: { kind, at: seconds ? new Date(seconds * 1_000).toISOString() : '' } };
}

const canKeepInfo = ({ parts }: Form) => parts[0]?.[0]?.hasMoveOutOptions === true;
/** Those that link to the clusters; undefined where an OCP does not say. */
const proxiesIn = ({ parts }: Form) => proxiesOf(parts.flat().map(({ cluster }) => cluster));

/** One box. Slack itself wants the tick where it is not optional. */
function tick(asked: Field, text: string, isOn = false) {
  return field(
    asked,
    checkboxes(asked.id, [option(text, 'yes')], () => isOn),
  );
}

const FIELDS: readonly FormField[] = [
  {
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
  },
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
    read: (state, form) => ({ keptHosts: keptHosts(state, form) }),
    fault: hostsFault,
  },
  {
    id: PROXIES,
    isShown: (form) => proxiesIn(form)?.length !== 0,
    blocks: (form) => {
      const names = enumerateNames(proxiesIn(form) ?? ['OBProxies']);
      const ready = 'The OBProxies were moved out first, or applications can do without';
      if (!canKeepInfo(form))
        return [tick({ id: PROXIES, label: `Applications behind ${names} may lose the database` }, ready)];
      // Ticked until the form has been submitted once (then it has a reason). After that, as the requester left it.
      const isOn = form.typed.reason === undefined || form.typed.keepClusterInfo === true;
      const asked = { id: PROXIES, label: 'Applications', optional: true };
      return [tick(asked, `Keep applications behind ${names} connected`, isOn)];
    },
    read: (state, form) => ({
      keepClusterInfo: (canKeepInfo(form) && tickedValues(state, PROXIES).length > 0) || undefined,
    }),
  },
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
      const { key = '', passwords = {}, proxyro = {} } = secretsIn(state, form);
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
    isShown: ({ parts }) => parts.length > 1,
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

export function secretsIn(state: ViewState, form: Form): Secrets {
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
