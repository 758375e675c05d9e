import { findNextDeadline, isPastStartDeadline } from '../../../../src/domain/schedule/deadlines.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { atMinute } from '../../../support/domain/requests.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

// An overdue deadline that changes nothing would make the request due on every tick.
testRule(
  "finds the next deadline, given the minute and the approval's minutes to live",
  (script, minute, ttl) =>
    findNextDeadline(playScript(script).request, atMinute(Number(minute)), Number(ttl) * 60_000),
  [
    'two approvals: | 59 | 60 | 10:15 reminded',
    'two approvals: | 60 | 60 | 11:00 expired closed',
    'two approvals: | 5 | 15 | 10:15 expired closed',
    'three approvals: approved | 5 | 60 | 10:15 reminded',
    'three approvals: approved, reminded | 20 | 60 | 11:00 expired closed',
    'two approvals: reminded | 20 | 60 | 11:00 expired closed',
    'two approvals: closed rejected | 5 | 60 |',
    'two approvals, batch: approved, migrate | 5 | 60 | 12-02T10:01 expired closed',
    'stall blocked | 5 | 60 | 12-02T10:00 expired closed',
    'move-out, stall unreachable | 5 | 60 |',
  ],
);

testRule(
  'gives up two hours after the first failure since the last decision',
  (script, minute) =>
    playScript(script).request.migrations.map((migration) =>
      isPastStartDeadline(migration, atMinute(Number(minute))),
    ),
  [
    'stall blocked | 120 | false',
    'stall blocked, stall-cleared, stall unreachable | 121 | true',
    'stall blocked, stall-cleared | 121 | false',
    'stall blocked, paused, stall-cleared, resumed, stall blocked | 121 | false',
    'batch: next, stall blocked, paused, stall-cleared, resumed, stall blocked | 122 | false, false, false',
    'stall blocked, paused, resumed, stall blocked | 121 | true',
  ],
);
