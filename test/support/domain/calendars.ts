import { policyEnvSchema, toCalendar } from '../../../src/config/policy-config.ts';
import type { Calendar } from '../../../src/domain/schedule/calendar.ts';

/**
 * Builds a calendar from off-peak hours and freeze dates in the settings' syntax. Empty strings mean none.
 */
export function createTestCalendar(offPeakHours: string, freezeDates = '', timezone = 'UTC'): Calendar {
  const env = {
    MOVEOUT_TIMEZONE: timezone,
    MOVEOUT_OFF_PEAK: offPeakHours || undefined,
    MOVEOUT_FREEZE: freezeDates || undefined,
  };
  return toCalendar(policyEnvSchema.parse(env));
}

/** The settings of a calendar, as an administrator writes them. */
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
  return toCalendar(policyEnvSchema.parse(env));
}
