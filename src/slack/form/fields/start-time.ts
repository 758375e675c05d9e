import type { DateTimepicker, KnownBlock, PlainTextOption } from '@slack/types';
import type { StartPolicy } from '../../../domain/events/events.ts';
import { getStartTime, mayMissOffPeak } from '../../../domain/schedule/start-time.ts';
import { getElementState, getSelectedValue, type ViewState } from '../../modals/view-state.ts';
import { buildContextBlock, buildInput, buildOption, buildSelect } from '../../text/blocks.ts';
import { formatTime } from '../../text/dates.ts';
import { SEVERITY_ICONS } from '../../text/icons.ts';
import { OFF_PEAK_WARNING } from '../../text/request-warnings.ts';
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
  render: renderStart,
  parse: parseStart,
};

/** The date and time of a specific start. {@link START_TIME_FIELD} renders and parses it. */
export const START_AT_FIELD: FormField = {
  id: START_AT_BLOCK_ID,
  render: () => [],
  validate: (_, form) => validateStartTime(form),
};

function renderStart(form: FormModel): KnownBlock[] {
  const { start } = form.values;

  // OCP recommends off-peak hours ("Migrate a cluster"). If they are configured, the warning below does that.
  const { offPeak } = form.schedulePolicy.calendar;
  const hint = offPeak === undefined ? 'Off-peak hours are recommended.' : undefined;

  // `dispatch_action` makes the form re-render at once, so that the picker appears for a specific time.
  const select = buildSelect(
    { id: START_BLOCK_ID, label: 'Start', hint },
    listStartOptions(form),
    start.kind,
  );
  const blocks: KnownBlock[] = [{ ...select, dispatch_action: true }];

  if (start.kind === 'at') {
    const picker: DateTimepicker = { type: 'datetimepicker', action_id: START_AT_BLOCK_ID };
    if (start.at !== undefined) picker.initial_date_time = Math.floor(Date.parse(start.at) / 1_000);
    blocks.push(buildInput({ id: START_AT_BLOCK_ID, label: 'Date and time' }, picker));
  }

  if (mayMissOffPeak(start, offPeak)) {
    blocks.push(buildContextBlock(`${SEVERITY_ICONS.warning} ${OFF_PEAK_WARNING}`));
  }
  return blocks;
}

function listStartOptions(form: FormModel): PlainTextOption[] {
  const options = [buildOption('As soon as approved', 'on-approval')];
  if (form.schedulePolicy.calendar.offPeak !== undefined) {
    options.push(buildOption(formatOffPeakLabel(form), 'off-peak'));
  }
  options.push(buildOption('At a specific time', 'at'));
  return options;
}

/** Labels the off-peak option with the time at which the request would start if it were approved now. */
function formatOffPeakLabel({ schedulePolicy: { calendar }, now, timezone }: FormModel): string {
  const startTime = getStartTime({ start: { kind: 'off-peak' }, calendar, approvedAt: now }, now, now);
  if (startTime === 'never') return 'During off-peak hours';

  const from = startTime > now ? formatTime(startTime, { now, timezone }) : 'now';
  return `During off-peak hours, from ${from}`;
}

/** Returns an error message if the user has asked for a specific time at which no migration can start. */
function validateStartTime({
  schedulePolicy: { calendar },
  now,
  values: { start },
}: FormModel): string | undefined {
  if (start.kind !== 'at') return undefined;
  if (!isStartComplete(start)) return 'Choose a date and time.';

  const requestedTime = new Date(start.at);
  if (requestedTime < now) return 'Choose a time in the future.';

  // This asks what the schedule would say at the requested time, if the request were approved now.
  const startTime = getStartTime({ start, calendar, approvedAt: now }, requestedTime, requestedTime);
  const wouldStartOnTime = startTime !== 'never' && startTime <= requestedTime;
  return wouldStartOnTime ? undefined : START_NOT_ALLOWED_MESSAGE;
}

function parseStart(state: ViewState): { readonly start?: StartChoice } {
  const kind = getSelectedValue(state, START_BLOCK_ID);
  if (kind === 'on-approval' || kind === 'off-peak') return { start: { kind } };
  if (kind !== 'at') return {};

  const unixSeconds = getElementState(state, START_AT_BLOCK_ID)?.selected_date_time;
  if (!unixSeconds) return { start: { kind } };
  return { start: { kind, at: new Date(unixSeconds * 1_000).toISOString() } };
}
