import { describe, expect, it } from 'vitest';
import type { ProxyCheck, ProxySpec } from '../../../../src/domain/cluster/proxy.ts';
import type { EventBody, RequestSpec } from '../../../../src/domain/events/events.ts';
import type { FollowUpKind } from '../../../../src/domain/events/follow-up-ref.ts';
import { listFollowUps, listProxiedClusters } from '../../../../src/domain/follow-up/open-follow-ups.ts';
import { listClustersInSource } from '../../../../src/domain/follow-up/proxy-follow-ups.ts';
import type { MigrationRequest } from '../../../../src/domain/request/request.ts';
import { listUnapprovedResults } from '../../../../src/domain/request/unapproved-results.ts';
import {
  listServersIn,
  MOVE_OUT_REQUESTED,
  PROXY,
  PROXY_BACK_IN_SOURCE,
  PROXY_IN_NO_OCP,
  PROXY_IN_SOURCE,
  PROXY_IN_TARGET,
} from '../../../support/domain/proxies.ts';
import {
  foldEventBodies,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TAKEOVER_EVENTS,
  TWO_MIGRATIONS,
} from '../../../support/domain/requests.ts';

interface Situation {
  /** What has happened since the approval. */
  readonly events: readonly EventBody[];
  readonly proxy?: Partial<ProxySpec>;
  readonly spec?: Partial<RequestSpec>;
}

interface FollowUpCase extends Situation {
  readonly title: string;
  readonly expected: FollowUpKind | undefined;
}

const OUTSIDER = 'search:1006';
const SHARED: Partial<ProxySpec> = { serves: [PAYMENTS, OUTSIDER] };
const AHEAD_OF_OUTSIDER: ProxyCheck = {
  ...PROXY_IN_TARGET,
  clusters: [...PROXY_IN_TARGET.clusters, { ocp: 'hz', key: OUTSIDER }],
};

const CANCELED: EventBody = { type: 'closed', outcome: 'canceled' };
const HANDED_OFF: EventBody = { type: 'ended', outcome: 'handed-off', migration: 0 };
const MOVING_OUT = inFirstMigration(...MOVE_OUT_EVENTS.slice(0, 2));
const MOVED_OUT = inFirstMigration(...MOVE_OUT_EVENTS);
const MIGRATED = inFirstMigration(...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS, {
  type: 'ended',
  outcome: 'migrated',
});

function seeProxy(check: ProxyCheck): EventBody {
  return { type: 'proxy-checked', proxy: PROXY.name, check };
}

function seeClusterIn(ocp: string): EventBody {
  return { type: 'cluster-checked', cluster: PAYMENTS, check: { ocps: [ocp], hasLeft: true, backups: {} } };
}

function close(kind: FollowUpKind): EventBody {
  return { type: 'follow-ups-closed', followUps: [{ kind, proxy: PROXY.name }], reason: 'Agreed' };
}

function buildSituation({ events, proxy, spec }: Situation): MigrationRequest {
  return foldEventBodies([{ type: 'approved' }, ...events], { proxies: [{ ...PROXY, ...proxy }], ...spec });
}

/** Checks the OBProxy's follow-up, and that only an unmanaged one pages. */
function expectFollowUp({ expected, ...situation }: FollowUpCase): void {
  const request = buildSituation(situation);
  const followUp = listFollowUps(request).find(({ proxy }) => proxy === PROXY.name);
  const isPaging = listUnapprovedResults(request).some(({ proxy }) => proxy === PROXY.name);

  expect({ kind: followUp?.kind, isPaging }).toEqual({
    kind: expected,
    isPaging: expected === 'obproxy-unmanaged',
  });
}

describe('an OBProxy that the source lists', () => {
  it.each<FollowUpCase>([
    { title: 'needs nothing before its first check', events: [], expected: undefined },
    {
      title: 'needs nothing after an early cancellation',
      events: [seeProxy(PROXY_IN_SOURCE), CANCELED],
      expected: undefined,
    },
    { title: 'is left behind from the first move-out', events: MOVED_OUT, expected: 'obproxy-left-behind' },
    {
      title: 'is left behind after the request',
      events: [...MIGRATED, seeProxy(PROXY_IN_SOURCE)],
      expected: 'obproxy-left-behind',
    },
    {
      title: 'is left behind by a handed-off move-out',
      events: [...MOVING_OUT, HANDED_OFF, seeClusterIn('sh')],
      expected: 'obproxy-left-behind',
    },
    {
      title: 'needs nothing after a rollback',
      events: [...MOVED_OUT, { type: 'ended', outcome: 'rolled-back', migration: 0 }],
      expected: undefined,
    },
    {
      title: 'needs nothing after a manual rollback',
      events: [...MOVED_OUT, HANDED_OFF, seeClusterIn('hz')],
      expected: undefined,
    },
    {
      title: 'stays requested after a cancellation',
      events: [MOVE_OUT_REQUESTED, CANCELED, seeProxy(PROXY_IN_SOURCE)],
      expected: 'obproxy-requested',
    },
    {
      title: 'stays requested after one wrong list',
      events: [MOVE_OUT_REQUESTED, seeProxy(PROXY_IN_NO_OCP), seeProxy(PROXY_BACK_IN_SOURCE), CANCELED],
      expected: 'obproxy-requested',
    },
    {
      title: 'is done once a user says that it stayed',
      events: [MOVE_OUT_REQUESTED, CANCELED, close('obproxy-requested')],
      expected: undefined,
    },
    {
      title: 'is requested again after Resume',
      events: [
        MOVE_OUT_REQUESTED,
        { type: 'paused' },
        close('obproxy-requested'),
        { type: 'resumed' },
        MOVE_OUT_REQUESTED,
      ],
      expected: 'obproxy-requested',
    },
    {
      title: 'is done once it is back with its cluster',
      events: [MOVE_OUT_REQUESTED, seeProxy(PROXY_IN_NO_OCP), CANCELED, seeProxy(PROXY_BACK_IN_SOURCE)],
      expected: undefined,
    },
    {
      title: 'is a mismatch if the target has it too',
      events: [seeProxy({ ...PROXY_IN_SOURCE, servers: [...listServersIn('hz'), ...listServersIn('sh')] })],
      expected: 'obproxy-mismatch',
    },
  ])('$title', expectFollowUp);
});

describe('an OBProxy that no OCP lists', () => {
  const out = seeProxy(PROXY_IN_NO_OCP);

  it.each<FollowUpCase>([
    { title: 'does not page during a migration', events: [out, ...MOVED_OUT], expected: 'obproxy-out' },
    {
      title: 'does not page between two migrations',
      spec: TWO_MIGRATIONS,
      events: [out, ...MIGRATED],
      expected: 'obproxy-out',
    },
    { title: 'does not page during a pause', events: [out, { type: 'paused' }], expected: 'obproxy-out' },
    {
      title: 'does not page without a target',
      spec: { target: undefined },
      events: [out, CANCELED],
      expected: 'obproxy-out',
    },
    {
      title: 'pages during a stall',
      spec: TWO_MIGRATIONS,
      events: [out, ...MOVED_OUT, { type: 'stalled', reason: 'rejected', migration: 0 }],
      expected: 'obproxy-unmanaged',
    },
    {
      title: 'pages if every migration is blocked',
      events: [out, { type: 'stalled', reason: 'blocked', migration: 0 }],
      expected: 'obproxy-unmanaged',
    },
    { title: 'pages after the last migration', events: [out, ...MIGRATED], expected: 'obproxy-unmanaged' },
    {
      title: 'pages although a user said that it stayed',
      events: [MOVE_OUT_REQUESTED, CANCELED, close('obproxy-requested'), out],
      expected: 'obproxy-unmanaged',
    },
    {
      title: 'can be closed by a user',
      events: [out, CANCELED, close('obproxy-unmanaged')],
      expected: undefined,
    },
  ])('$title', expectFollowUp);
});

describe('an OBProxy that another OCP lists', () => {
  it.each<FollowUpCase>([
    {
      title: 'is done once all of its servers run there',
      events: [...MIGRATED, seeProxy(PROXY_IN_TARGET)],
      expected: undefined,
    },
    {
      title: 'stays open while a server is missing',
      events: [seeProxy({ ...PROXY_IN_TARGET, servers: listServersIn('sh').slice(1) })],
      expected: 'obproxy-mismatch',
    },
    {
      title: 'stays open until its servers run',
      events: [seeProxy({ ...PROXY_IN_TARGET, servers: listServersIn('sh', 'UNAVAILABLE') })],
      expected: 'obproxy-mismatch',
    },
    {
      title: 'stays open in an OCP without its cluster',
      events: [seeProxy({ ...PROXY_IN_TARGET, servers: listServersIn('bj') })],
      expected: 'obproxy-mismatch',
    },
    {
      title: 'stays open while its cluster is in no OCP',
      events: [seeProxy({ ...PROXY_IN_TARGET, clusters: [] })],
      expected: 'obproxy-mismatch',
    },
    {
      title: 'waits for a cluster outside the request',
      proxy: SHARED,
      events: [seeProxy(AHEAD_OF_OUTSIDER)],
      expected: 'obproxy-mismatch',
    },
    {
      title: 'does not wait for a metadata cluster',
      proxy: { ...SHARED, metadataClusters: [OUTSIDER] },
      events: [seeProxy(AHEAD_OF_OUTSIDER)],
      expected: undefined,
    },
    {
      title: 'does not wait for a deleted cluster',
      proxy: SHARED,
      events: [seeProxy(PROXY_IN_TARGET)],
      expected: undefined,
    },
  ])('$title', expectFollowUp);
});

it('does not name a cluster as still in the source if it has left since the last check', () => {
  const clusters = [PAYMENTS, OUTSIDER].map((key) => ({ ocp: 'hz', key }));
  const request = buildSituation({
    proxy: SHARED,
    events: [seeProxy({ ...PROXY_IN_SOURCE, clusters }), ...MOVED_OUT],
  });

  expect(listClustersInSource(request, { ...PROXY, ...SHARED })).toEqual([OUTSIDER]);
});

it('links all clusters of an OBProxy only while its follow-up is open', () => {
  const open = buildSituation({ proxy: SHARED, events: [seeProxy(PROXY_IN_NO_OCP)] });
  const done = buildSituation({ proxy: SHARED, events: [seeProxy(PROXY_IN_TARGET)] });

  expect(listProxiedClusters(open)).toEqual([PAYMENTS, OUTSIDER]);
  expect(listProxiedClusters(done)).toEqual([]);
});
