import { expect, it } from 'vitest';
import { findNextDeadline } from '../../../../src/domain/request/deadlines.ts';
import type { EventBody } from '../../../../src/domain/request/events.ts';
import { applyEvent } from '../../../../src/domain/request/request.ts';
import { HOUR_MS } from '../../../../src/domain/schedule/calendar.ts';
import {
  atMinute,
  buildEvent,
  buildRequest,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
} from '../../../fixtures/requests.ts';

const AFTER_31_DAYS = atMinute(31 * 24 * 60);
const expired = { type: 'closed', outcome: 'expired' } as const;
const stalledAfterMoveOut = inFirstMigration({ type: 'started', clusters: [PAYMENTS] }, ...MOVE_OUT_EVENTS, {
  type: 'stalled',
  reason: 'unreachable',
});

// An overdue deadline that changes nothing would make the request due on every tick.
it.each<[string, readonly EventBody[], EventBody | undefined]>([
  ['is due to expire if its migration has not started', [], expired],
  ['has no deadline once it has expired', [expired], undefined],
  ['has no deadline if its migration is stalled after the move-out', stalledAfterMoveOut, undefined],
])('a request that was approved over 30 days ago %s', (_, events, expected) => {
  const request = buildRequest([{ type: 'approved' }, ...events]);
  expect(findNextDeadline(request, AFTER_31_DAYS, HOUR_MS)?.event).toEqual(expected);
});

it('counts the 30 days from the last approval', () => {
  const request = applyEvent(
    buildRequest([{ type: 'approved' }], { requiredApprovals: 2 }),
    buildEvent({ type: 'approved' }, 'U0LINUS', atMinute(24 * 60).toISOString()),
  );
  expect(findNextDeadline(request, AFTER_31_DAYS, HOUR_MS)?.at).toEqual(AFTER_31_DAYS);
});
