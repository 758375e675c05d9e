import type { StartPolicy } from '../../../domain/events/events.ts';
import { getStartTime, mayMissOffPeak } from '../../../domain/schedule/start-time.ts';
import { getElementState, getSelectedValue, type ViewState } from '../../modals/view-state.ts';
import { buildContextBlock, buildInput, buildOption, buildSelect } from '../../text/blocks.ts';
import { formatTime } from '../../text/dates.ts';
import { OFF_PEAK_WARNING } from '../../text/findings.ts';
import { SEVERITY_ICONS } from '../../text/icons.ts';
import { type FormField, type FormModel, isStartComplete, type StartChoice } from '../model.ts';

export const START_BLOCK_ID = 'start';

const START_AT_BLOCK_ID = 'start-at';

const START_NOT_ALLOWED_MESSAGE =
  'A migration cannot start at that time. Choose a time within the next 30 days that is not during a change freeze or in the last 30 minutes of off-peak hours.';

/** Returns the default start policy: off-peak hours if they are configured, and otherwise on approval. */
export function getDefaultStart({ calendar }: FormModel['schedulePolicy']): StartPolicy {
  return { kind: calendar.offPeak === undefined ? 'on-approval' : 'off-peak' };
}

/** The field that selects when a request starts: on approval, in off-peak hours, or at a given time. */
export const START_TIME_FIELD: FormField = {
  id: START_BLOCK_ID,
  render: ({ schedulePolicy, now, timezone, values: { start } }) => {
    const { offPeak } = schedulePolicy.calendar;
    const nextOffPeak = getStartTime(
      { start: { kind: 'off-peak' }, calendar: schedulePolicy.calendar, approvedAt: now },
      now,
      now,
    );
    const formatFrom = (time: Date) => (time > now ? formatTime(time, { now, timezone }) : 'now');
    const fromText = nextOffPeak === 'never' ? '' : `, from ${formatFrom(nextOffPeak)}`;
    const options = [
      buildOption('As soon as approved', 'on-approval'),
      ...(offPeak === undefined ? [] : [buildOption(`During off-peak hours${fromText}`, 'off-peak')]),
      buildOption('At a specific time', 'at'),
    ];
    const startAtMs = start.kind === 'at' && start.at !== undefined ? Date.parse(start.at) : undefined;
    const initial = startAtMs === undefined ? {} : { initial_date_time: Math.floor(startAtMs / 1_000) };
    const picker = { type: 'datetimepicker' as const, action_id: START_AT_BLOCK_ID, ...initial };
    return [
      {
        ...buildSelect({ id: START_BLOCK_ID, label: 'Start' }, options, start.kind),
        dispatch_action: true,
      },
      ...(start.kind === 'at' ? [buildInput({ id: START_AT_BLOCK_ID, label: 'Date and time' }, picker)] : []),
      ...(mayMissOffPeak(start, offPeak)
        ? [buildContextBlock(`${SEVERITY_ICONS.warning} ${OFF_PEAK_WARNING}`)]
        : []),
    ];
  },
  parse: parseStart,
};

/** The date and time of a specific start. {@link START_TIME_FIELD} renders and parses it. */
export const START_AT_FIELD: FormField = {
  id: START_AT_BLOCK_ID,
  render: () => [],
  validate: (_, { schedulePolicy, now, values: { start } }) => {
    if (start.kind !== 'at') return undefined;
    if (!isStartComplete(start)) return 'Choose a date and time.';
    const requestedTime = new Date(start.at);
    if (requestedTime < now) return 'Choose a time in the future.';
    const startTime = getStartTime(
      { start, calendar: schedulePolicy.calendar, approvedAt: now },
      requestedTime,
      requestedTime,
    );
    return startTime === 'never' || startTime > requestedTime ? START_NOT_ALLOWED_MESSAGE : undefined;
  },
};

function parseStart(state: ViewState): { readonly start?: StartChoice } {
  const kind = getSelectedValue(state, START_BLOCK_ID);
  if (kind === 'on-approval' || kind === 'off-peak') return { start: { kind } };
  if (kind !== 'at') return {};
  const seconds = getElementState(state, START_AT_BLOCK_ID)?.selected_date_time;
  return { start: seconds ? { kind, at: new Date(seconds * 1_000).toISOString() } : { kind } };
}
