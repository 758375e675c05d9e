/** A cluster's status follows the latest evidence. */
import { expect, it } from 'vitest';
import type { TrackedCluster } from '../../../../src/domain/follow-up/cluster-record.ts';
import { listClusterStatuses } from '../../../../src/domain/status/cluster-status.ts';
import {
  buildRequest,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TAKEOVER_EVENTS,
  TRACKED_CLUSTER,
} from '../../../fixtures/requests.ts';

it.each([
  ['unmanaged', 'the takeover has not finished', 2, {}],
  ['unknown', 'the takeover succeeded but the target is unreachable', 3, {}],
  ['elsewhere', 'a third OCP manages it', 2, { [PAYMENTS]: 'other' }],
] as const)('calls a stalled cluster %s if %s', (kind, _, eventCount, locations) => {
  const events = inFirstMigration(...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS.slice(0, eventCount), {
    type: 'stalled',
    reason: 'unreachable',
  });
  const [cluster] = listClusterStatuses(buildRequest([{ type: 'approved' }, ...events]), {
    migrations: [{ locations, inconclusiveOcps: ['sh'] }],
  });
  expect(cluster?.management.kind).toBe(kind);
});

it.each<[string, Partial<TrackedCluster>, string | undefined]>([
  ['nothing else has happened', {}, undefined],
  ['a later request has moved it', { request: 'MO-B' }, 'later-request'],
  ['a later request has not moved it yet', { request: 'MO-B', isMigrating: true }, undefined],
  ['a later request was canceled', { request: 'MO-B', source: 'sh', locations: { sh: true } }, undefined],
  ['someone has moved it in a console', { locations: { sh: false, bj: true } }, 'moved-in-console'],
])('keeps the result of a migrated cluster if %s', (_, overrides, change) => {
  const request = buildRequest([
    { type: 'approved' },
    ...inFirstMigration({ type: 'ended', outcome: 'migrated' }),
  ]);
  const tracked = { ...TRACKED_CLUSTER, locations: { hz: false, sh: true }, ...overrides };
  const [cluster] = listClusterStatuses(request, { trackedClusters: [{ cluster: tracked, followUps: [] }] });
  expect([cluster?.phase, cluster?.externalChange?.kind]).toEqual(['migrated', change]);
});

it('does not call a cluster managed after a restart while its move-out is stalled on the source', () => {
  const events = inFirstMigration(...MOVE_OUT_EVENTS.slice(0, 2), { type: 'stalled', reason: 'unreachable' });
  const request = buildRequest([{ type: 'approved' }, ...events]);
  const [cluster] = listClusterStatuses(request, {});
  expect(cluster?.management.kind).toBe('unknown');
  expect(cluster?.database.asOf).toBeDefined();
});
