import { normalizeEnv } from '../../../src/config/env.ts';
import { policyEnvSchema, toCalendar } from '../../../src/config/policy-config.ts';
import type { Calendar } from '../../../src/domain/schedule/calendar.ts';

/** The settings of a calendar, as an administrator writes them. An empty one counts as unset. */
export interface CalendarSettings {
  /** Such as `Mon-Fri 22:00-06:00`. */
  readonly offPeak?: string | undefined;
  /** Such as `2026-12-24..2027-01-02`. */
  readonly freeze?: string | undefined;
  readonly timezone?: string | undefined;
}

/** Builds a calendar. By default, it is in UTC and has neither off-peak hours nor a change freeze. */
export function buildCalendar({ offPeak, freeze, timezone }: CalendarSettings = {}): Calendar {
  const env = { MOVEOUT_OFF_PEAK: offPeak, MOVEOUT_FREEZE: freeze, MOVEOUT_TIMEZONE: timezone };
  return toCalendar(policyEnvSchema.parse(normalizeEnv(env)));
}
