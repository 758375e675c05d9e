import type { StartPolicy } from '../../../domain/request/events.ts';
import { getStartTime, mayMissOffPeak } from '../../../domain/schedule/start-time.ts';
import type { SchedulePolicy } from '../../../engine/context.ts';
import { buildContextBlock, buildInput, buildOption, buildSelect } from '../../blocks/builders.ts';
import { formatDayAndTime, OUTSIDE_OFF_PEAK_WARNING } from '../../messages/time.ts';
import { getElementState, getSelectedValue, type ViewState } from '../../modals/view-state.ts';
import { parseStartKind, START_WIRE_IDS } from '../../wire-ids.ts';
import type { FormField } from '../model.ts';

/** The block ID of the Start select. */
export const START_BLOCK_ID = 'start';

const START_AT_BLOCK_ID = 'start-at';

const START_NOT_ALLOWED_MESSAGE =
  'Nothing may start then. Choose a time within the next 30 days, on no date of MOVEOUT_FREEZE, and not in the last half hour of off-peak hours.';

/** Returns the default start policy: off-peak hours if they are configured, and otherwise on approval. */
export function getDefaultStart({ calendar }: SchedulePolicy): StartPolicy {
  return { kind: calendar.offPeak === undefined ? 'on-approval' : 'off-peak' };
}

/** The field that selects when a request starts: on approval, in off-peak hours, or at a given time. */
export const START_TIME_FIELD: FormField = {
  id: START_BLOCK_ID,
  render: ({ schedulePolicy, now, values: { start } }) => {
    const { offPeak } = schedulePolicy.calendar;
    const nextOffPeak = getStartTime(
      { start: { kind: 'off-peak' }, calendar: schedulePolicy.calendar, approvedAt: now },
      now,
      now,
    );
    const formatFrom = (time: Date) => (time > now ? formatDayAndTime(time, { schedulePolicy, now }) : 'now');
    const fromText = nextOffPeak === 'never' ? '' : `, from ${formatFrom(nextOffPeak)}`;
    const options = [
      buildOption('When approved', START_WIRE_IDS['on-approval']),
      ...(offPeak === undefined
        ? []
        : [buildOption(`In off-peak hours${fromText}`, START_WIRE_IDS['off-peak'])]),
      buildOption('At a date and time', START_WIRE_IDS.at),
    ];
    const startAtMs = start.kind === 'at' && start.at !== '' ? Date.parse(start.at) : undefined;
    const initial = startAtMs === undefined ? {} : { initial_date_time: Math.floor(startAtMs / 1_000) };
    const picker = { type: 'datetimepicker' as const, action_id: START_AT_BLOCK_ID, ...initial };
    return [
      {
        ...buildSelect({ id: START_BLOCK_ID, label: 'Start' }, options, START_WIRE_IDS[start.kind]),
        dispatch_action: true,
      },
      ...(start.kind === 'at' ? [buildInput({ id: START_AT_BLOCK_ID, label: 'Date and time' }, picker)] : []),
      ...(mayMissOffPeak(start, offPeak) ? [buildContextBlock(OUTSIDE_OFF_PEAK_WARNING)] : []),
    ];
  },
  parse: parseStart,
  validate: (_, { schedulePolicy, now, values: { start } }) => {
    if (start.kind !== 'at') return undefined;
    if (start.at === '') return 'Choose a date and time.';
    const requestedTime = new Date(start.at);
    if (requestedTime < now) return 'That time is over.';
    const startTime = getStartTime(
      { start, calendar: schedulePolicy.calendar, approvedAt: now },
      requestedTime,
      requestedTime,
    );
    return startTime === 'never' || startTime > requestedTime ? START_NOT_ALLOWED_MESSAGE : undefined;
  },
};

function parseStart(state: ViewState): { readonly start?: StartPolicy } {
  const kind = parseStartKind(getSelectedValue(state, START_BLOCK_ID));
  if (kind === 'on-approval' || kind === 'off-peak') return { start: { kind } };
  if (kind !== 'at') return {};
  const seconds = getElementState(state, START_AT_BLOCK_ID)?.selected_date_time;
  return { start: { kind, at: seconds ? new Date(seconds * 1_000).toISOString() : '' } };
}
