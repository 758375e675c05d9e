/** The field Start: when approved, in off-peak hours, or at a date and time. */
import type { Start } from '../../request/events.ts';
import { beginOf, mayMissOffPeak } from '../../request/when-it-begins.ts';
import type { Times } from '../../run/world.ts';
import { parseStartKind, START_WIRE_IDS } from '../wire-ids.ts';
import { context, field, option, select } from '../words/elements.ts';
import { dayText, NOT_OFF_PEAK } from '../words/time.ts';
import type { FormField } from './form.ts';
import { chosenValue, elementOf, type ViewState } from './view-state.ts';

export const START = 'start';

const START_AT = 'start-at';

const NOT_THEN =
  'Nothing may start then. Choose a time within the next 30 days, on no date of MOVEOUT_FREEZE, and not in the last half hour of off-peak hours.';

/** Off-peak hours, if they are set, at any time of day. */
export function preselectedStart({ calendar }: Times): Start {
  return { kind: calendar.offPeak === undefined ? 'on-approval' : 'off-peak' };
}

export const START_FIELD: FormField = {
  id: START,
  blocks: ({ times, now, typed: { start } }) => {
    const { offPeak } = times.calendar;
    const night = beginOf(
      { start: { kind: 'off-peak' }, calendar: times.calendar, approvedAt: now },
      now,
      now,
    );
    const from = night === 'never' ? '' : `, from ${night > now ? dayText(night, { times, now }) : 'now'}`;
    const options = [
      option('When approved', START_WIRE_IDS['on-approval']),
      ...(offPeak === undefined ? [] : [option(`In off-peak hours${from}`, START_WIRE_IDS['off-peak'])]),
      option('At a date and time', START_WIRE_IDS.at),
    ];
    const known = start.kind === 'at' && start.at !== '' ? Date.parse(start.at) : undefined;
    const initial = known === undefined ? {} : { initial_date_time: Math.floor(known / 1_000) };
    const picker = { type: 'datetimepicker' as const, action_id: START_AT, ...initial };
    return [
      {
        ...select({ id: START, label: 'Start' }, options, START_WIRE_IDS[start.kind]),
        dispatch_action: true,
      },
      ...(start.kind === 'at' ? [field({ id: START_AT, label: 'Date and time' }, picker)] : []),
      ...(mayMissOffPeak(start, offPeak) ? [context(NOT_OFF_PEAK)] : []),
    ];
  },
  read: startIn,
  fault: (_, { times, now, typed: { start } }) => {
    if (start.kind !== 'at') return undefined;
    if (start.at === '') return 'Choose a date and time.';
    const at = new Date(start.at);
    if (at < now) return 'That time is over.';
    const begin = beginOf({ start, calendar: times.calendar, approvedAt: now }, at, at);
    return begin === 'never' || begin > at ? NOT_THEN : undefined;
  },
};

function startIn(state: ViewState): { readonly start?: Start } {
  const kind = parseStartKind(chosenValue(state, START));
  if (kind === 'on-approval' || kind === 'off-peak') return { start: { kind } };
  if (kind !== 'at') return {};
  const seconds = elementOf(state, START_AT)?.selected_date_time;
  return { start: { kind, at: seconds ? new Date(seconds * 1_000).toISOString() : '' } };
}
