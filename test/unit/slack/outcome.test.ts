/** A request that has ended says where its clusters are by now, not where it took them. */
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

function headline(count: number, changes: Readonly<Record<string, Partial<TrackedCluster>>>): string {
  const ended = NAMES.slice(0, count).map(
    (_, migration): EventBody => ({ migration, type: 'ended', outcome: 'migrated' }),
  );
  const migrations = NAMES.slice(0, count).map((name, id) => [buildClusterSpec({ id, name })]);
  const request = buildRequest([{ type: 'approved' }, ...ended], { migrations });
  const checked = NAMES.map((name) => ({
    followUps: [],
    cluster: {
      ...TRACKED_CLUSTER,
      id: `CL-${name}`,
      name,
      locations: { hz: false, sh: true },
      ...changes[name],
    },
  }));
  const said = formatRequestStatus(request, {
    now: atMinute(9),
    times: UNRESTRICTED_SCHEDULE,
    checkedClusters: checked,
  });
  return [said.headline, ...said.lines].join(' ');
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
    'a later request was cancelled',
    3,
    { loyalty: { request: 'MO-B', source: 'sh', locations: { sh: true } } },
    /^3 clusters/,
  ],
  [
    'somebody has moved one in a console',
    3,
    { orders: { locations: { sh: false, bj: true } } },
    /^2 of 3 .*orders/,
  ],
])('%s', (_, count, changes, text) => {
  expect(headline(count, changes)).toMatch(text);
});
