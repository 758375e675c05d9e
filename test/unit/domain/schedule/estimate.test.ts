import { getMigration } from '../../../../src/domain/request/request.ts';
import { estimateSchedule } from '../../../../src/domain/schedule/estimate.ts';
import { createTestCalendar } from '../../../support/domain/calendars.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { atMinute, UNRESTRICTED_SCHEDULE } from '../../../support/domain/requests.ts';
import { splitList, testRule } from '../../../support/domain/rule-table.ts';

testRule(
  'estimates the duration, the end and each night at 10:10, given the off-peak hours',
  (script, hours) => {
    const estimate = estimateSchedule(playScript(script).request, atMinute(10), createTestCalendar(hours));
    return (
      estimate && [
        `${estimate.durationMs / 60_000} min`,
        estimate.endsAt,
        estimate.nights.map(({ startsAt, clusters }) => ({ at: startsAt, clusters })),
      ]
    );
  },
  [
    'batch, two approvals: | | 45 min, 10:55, 10:10 3',
    'pair: | | 30 min, 10:40, 10:10 2',
    'batch: ended not-migrated, next, next, move-out | | 30 min, 10:34, 10:04 2',
    'batch: move-out, ended migrated, next, move-out, closed canceled | | 1 min, 10:10, 10:04 1',
    'move-out, stall unreachable | | 15 min, 10:25, 10:10 1',
    'move-out, stall unreachable, stall-cleared | | 15 min, 10:17, 10:02 1',
    'batch, off-peak: | Mon 22:00-22:40; Tue 22:00-02:00 | 45 min, 11-03T22:30, 22:00 1, 11-03T22:00 2',
    'off-peak: | |',
    'migrate | |',
  ],
);

testRule(
  'times the successful migrations without their stalls, and otherwise guesses',
  (script) => {
    const { durationMs = 0, isGuess } = playScript(`batch: ${script}`).status.estimate ?? {};
    return [`${durationMs / 60_000} min`, { isGuess }];
  },
  [
    'move-out, stall unreachable, stall unreachable, taking-over, ended migrated | 4 min',
    'move-out, ended rolled-back | 30 min, isGuess',
    'ended migrated | 30 min, isGuess',
  ],
);

testRule(
  'takes the median of the minutes that the finished migrations took',
  (durations) => {
    const { request } = playScript('batch: migrate');
    const done = getMigration(request, 0);
    const finished = splitList(durations).map((minutes) => ({
      ...done,
      history: { ...done.history, endedAt: atMinute(1 + Number(minutes)).toISOString() },
    }));
    return estimateSchedule(
      { ...request, migrations: [...finished, getMigration(request, 1)] },
      atMinute(60),
      UNRESTRICTED_SCHEDULE.calendar,
    )?.endsAt;
  },
  ['10, 50, 9 | 11:10', '10, 20 | 11:20'],
);
