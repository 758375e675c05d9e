import { describe, expect, it } from 'vitest';
import { formatLossReport } from '../../../src/cli/loss-report.ts';
import type { LostRequest } from '../../../src/storage/backup/data-loss.ts';
import { isoAtMinute, PAYMENTS, REPLICA } from '../../support/domain/requests.ts';

/** Builds 25 requests for a pair of clusters, the newest first. */
function buildRequests({ isSettled }: Pick<LostRequest, 'isSettled'>): LostRequest[] {
  return Array.from({ length: 25 }, (_, index) => ({
    id: `MO-${isSettled ? 'S' : 'U'}${index}`,
    seq: 1,
    requestedAt: isoAtMinute(-index),
    clusters: [REPLICA, PAYMENTS],
    isSettled,
  }));
}

describe('the report of what a restore discards', () => {
  it('names every unsettled request, then the newest 20 settled ones, and counts the rest', () => {
    const requests = [...buildRequests({ isSettled: false }), ...buildRequests({ isSettled: true })];

    const text = formatLossReport({ requests: requests.toReversed(), unreadableCount: 0 }).join('\n');

    expect(text.match(/MO-\w+/g)).toEqual(requests.slice(0, 25 + 20).map(({ id }) => id));
    expect(text).toContain(`${REPLICA}, ${PAYMENTS}`);
    expect(text).toContain('5 more');
  });

  it('has only a count if nothing but unreadable records is discarded', () => {
    expect(formatLossReport({ requests: [], unreadableCount: 2 })).toEqual([expect.stringContaining(': 2.')]);
  });

  it("drops the control characters in a cluster's name", () => {
    const requests = buildRequests({ isSettled: false }).map((request) => ({
      ...request,
      clusters: ['\x1b[2J'],
    }));

    expect(formatLossReport({ requests, unreadableCount: 0 }).join()).not.toContain('\x1b');
  });

  it('is empty if nothing is discarded', () => {
    expect(formatLossReport({ requests: [], unreadableCount: 0 })).toEqual([]);
  });
});
