/** The status of a finished request shows where its clusters are now, even if they have moved again. */
import { expect, it } from 'vitest';
import type { TrackedCluster } from '../../../src/domain/follow-up/cluster-record.ts';
import type { EventBody } from '../../../src/domain/request/events.ts';
import { formatRequestStatus } from '../../../src/slack/messages/status.ts';
import {
  atMinute,
  buildClusterSpec,
  buildRequest,
  TRACKED_CLUSTER,
  UNRESTRICTED_SCHEDULE,
} from '../../fixtures/requests.ts';

const NAMES = ['payments', 'loyalty', 'orders'];

function formatStatusText(
  count: number,
  overrides: Readonly<Record<string, Partial<TrackedCluster>>>,
): string {
  const endedEvents = NAMES.slice(0, count).map(
    (_, migration): EventBody => ({ migration, type: 'ended', outcome: 'migrated' }),
  );
  const migrations = NAMES.slice(0, count).map((name, id) => [buildClusterSpec({ id, name })]);
  const request = buildRequest([{ type: 'approved' }, ...endedEvents], { migrations });
  const checkedClusters = NAMES.map((name) => ({
    followUps: [],
    cluster: {
      ...TRACKED_CLUSTER,
      id: `CL-${name}`,
      name,
      locations: { hz: false, sh: true },
      ...overrides[name],
    },
  }));
  const status = formatRequestStatus(request, {
    now: atMinute(9),
    schedulePolicy: UNRESTRICTED_SCHEDULE,
    checkedClusters,
  });
  return [status.headline, ...status.lines].join(' ');
}

it.each<[string, number, Readonly<Record<string, Partial<TrackedCluster>>>, RegExp]>([
  ['nothing else has happened', 3, {}, /^3 clusters are in OCP sh\.$/],
  [
    'a later request has moved one',
    1,
    { payments: { request: 'MO-B' } },
    /^payments.* again since: see MO-B/,
  ],
  ['a later request has moved one of three', 3, { loyalty: { request: 'MO-B' } }, /^2 of 3 .*loyalty .*MO-B/],
  [
    'a later request has not moved it yet',
    3,
    { loyalty: { request: 'MO-B', isMigrating: true } },
    /^3 clusters/,
  ],
  [
    'a later request was canceled',
    3,
    { loyalty: { request: 'MO-B', source: 'sh', locations: { sh: true } } },
    /^3 clusters/,
  ],
  [
    'someone has moved one in the OCP console',
    3,
    { orders: { locations: { sh: false, bj: true } } },
    /^2 of 3 .*orders/,
  ],
])('shows the current location of migrated clusters when %s', (_, count, overrides, expected) => {
  expect(formatStatusText(count, overrides)).toMatch(expected);
});
