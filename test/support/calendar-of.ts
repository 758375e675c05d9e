import type { Calendar } from '../../src/request/calendar.ts';
import { toCalendar as calendarIn, policyEnvSchema } from '../../src/settings/who-and-when.ts';

/** A calendar with these off-peak hours and freeze dates, as an administrator writes them; none where they are empty. */
export function createTestCalendar(hours: string, dates = '', MOVEOUT_TIMEZONE = 'UTC'): Calendar {
  const set = { MOVEOUT_TIMEZONE, MOVEOUT_OFF_PEAK: hours || undefined, MOVEOUT_FREEZE: dates || undefined };
  return calendarIn(policyEnvSchema.parse(set));
}
