import {
  estimateSchedule,
  getMedianDurationMs,
  listPastMigrations,
} from '../../../../src/domain/schedule/estimate.ts';
import { createTestCalendar } from '../../../fixtures/calendars.ts';
import { playScript } from '../../../fixtures/request-script.ts';
import { atMinute } from '../../../fixtures/requests.ts';
import { splitList, testRule } from '../../../fixtures/rule-table.ts';

testRule(
  'estimates the end and each night at 10:30, given the hours and the minutes per migration',
  (script, hours, minutes) => {
    const calendar = createTestCalendar(hours);
    const estimate = estimateSchedule(playScript(script).request, Number(minutes) * 60_000, atMinute(30), {
      calendar,
    });
    return estimate && [`${estimate.ms / 60_000} min`, estimate.end, estimate.nights];
  },
  [
    'batch, two approvals: | | 20 | 60 min, 11:30, 10:30 3',
    'pair: | | 20 | 20 min, 10:50, 10:30 2',
    'batch: migrate, next, next, move-out | | 40 | 80 min, 11:24, 10:04 2',
    'move-out | | 10 | 10 min, 10:30, 10:01 1',
    'move-out, stall unreachable | | 40 | 40 min, 11:10, 10:30 1',
    'move-out, stall unreachable, stall-cleared | | 40 | 40 min, 10:42, 10:02 1',
    'batch, off-peak: | Mon 22:00-23:00; Tue 22:00-02:00 | 40 | 120 min, 11-03T23:20, 22:00 1, 11-03T22:00 2',
    'off-peak: | | 40 |',
    'migrate | | 40 |',
  ],
);

testRule(
  'times successful migrations between the same OCPs, without their stalls',
  (script, source, target) =>
    getMedianDurationMs({ source, target }, listPastMigrations(playScript(script).request)),
  [
    'move-out, stall unreachable, stall unreachable, taking-over, ended migrated | hz | sh | 120000',
    'move-out, ended rolled-back | hz | sh |',
    'ended migrated | hz | sh |',
    'migrate | hz | bj |',
    'migrate | bj | sh |',
  ],
);

testRule(
  'takes the median duration',
  (durations) => {
    const route = { source: 'hz' };
    return getMedianDurationMs(
      route,
      splitList(durations).map((ms) => ({ ...route, ms: Number(ms) })),
    );
  },
  ['10, 900, 9 | 10', '10, 20 | 20'],
);
