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
