import { expect, it } from 'vitest';
import { listSpecHosts } from '../../../../src/domain/cluster/cluster-plan.ts';
import type { Task } from '../../../../src/domain/cluster/task.ts';
import { updateSightings } from '../../../../src/domain/migration/sightings.ts';
import type { Expectation, Presence } from '../../../../src/domain/observation/presence.ts';
import { classifyPresence, mayHaveCluster } from '../../../../src/domain/observation/presence.ts';
import type { QueryKind, ReadResult, Snapshot } from '../../../../src/domain/observation/snapshot.ts';
import {
  createSnapshot,
  getQueryKey,
  IncompleteSnapshotError,
} from '../../../../src/domain/observation/snapshot.ts';
import type { Sighting } from '../../../../src/domain/request/events.ts';
import { getMigration } from '../../../../src/domain/request/request.ts';
import { buildExampleHost } from '../../../fixtures/clusters.ts';
import {
  buildClusterSpec,
  buildRequest,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  MOVE_OUT_OPERATION,
  PAYMENTS,
} from '../../../fixtures/requests.ts';

const SPEC = buildClusterSpec();
const [HOST_REF] = listSpecHosts(SPEC);
const ADDRESS = HOST_REF?.address ?? '';
const RECORD = { ...SPEC, ocp: 'hz', standbys: [], addresses: [ADDRESS] };
const NEIGHBOR = { ...RECORD, id: 99, name: 'neighbor' };
const HOST = buildExampleHost(1, [{ type: 'OB_CLUSTER', name: PAYMENTS }]);
const OFFLINE_HOST = { ...HOST, status: 'OFFLINE' };
const HERE: Expectation = { location: 'here', mayBeHidden: true };
const ELSEWHERE: Expectation = { location: 'elsewhere' };
const RELEASED: Expectation = { location: 'released' };

/** The results of the OCP's reads. Any other read fails. */
type Responses = Partial<Record<QueryKind, unknown>>;

const listAs = (status: string, state?: Task['state']): Responses => ({
  clusters: [{ ...RECORD, status }],
  cluster: { hosts: [HOST, OFFLINE_HOST] },
  tasks: state === undefined ? [] : [{ id: 1, state }],
});
const WITHOUT_ID = { ...listAs('RUNNING'), clusters: [{ ...RECORD, obClusterId: 0 }] };
const OFFLINE = { ...listAs('RUNNING'), cluster: { hosts: [OFFLINE_HOST] } };

it.each<[string, Responses, Expectation, expected: string, mayHave: boolean]>([
  ['a running cluster', listAs('RUNNING'), ELSEWHERE, 'managed', true],
  ['a busy cluster', listAs('OPERATING'), ELSEWHERE, 'managed', true],
  ['a running takeover', listAs('TAKINGOVER', 'running'), ELSEWHERE, 'arriving', true],
  ['a failed takeover', listAs('TAKINGOVER', 'failed'), ELSEWHERE, 'arriving', true],
  ['an aborted takeover', listAs('TAKINGOVER', 'aborted'), ELSEWHERE, 'stale-record', false],
  ['a failed move-out', listAs('MOVINGOUT', 'failed'), HERE, 'leaving', true],
  ['an aborted move-out', listAs('MOVINGOUT', 'aborted'), HERE, 'managed', true],
  ['a move-out without a task', listAs('MOVINGOUT'), HERE, 'unconfirmed', true],
  ['an undocumented status', listAs('DREAMING'), HERE, 'unconfirmed', true],
  ['a namesake without an ID', WITHOUT_ID, RELEASED, 'unconfirmed', true],
  ["the takeover's own record without an ID", WITHOUT_ID, { ...ELSEWHERE, id: RECORD.id }, 'managed', true],
  [
    'another cluster without an ID',
    { clusters: [{ ...NEIGHBOR, obClusterId: 0 }] },
    RELEASED,
    'absent',
    false,
  ],
  ['a moved-out record', listAs('MOVED_OUT'), RELEASED, 'absent', false],
  [
    'a namesake on other servers',
    { clusters: [{ ...RECORD, addresses: ['10.99.0.1'] }] },
    ELSEWHERE,
    'absent',
    false,
  ],
  ['offline hosts where the cluster is not known to be', OFFLINE, ELSEWHERE, 'hosts-offline', false],
  ['offline hosts where the cluster is known to be', OFFLINE, HERE, 'managed', true],
  ["offline hosts during Moveout's operation", OFFLINE, { ...ELSEWHERE, isOperating: true }, 'managed', true],
  ['empty lists where the cluster should be', { clusters: [], hosts: [] }, HERE, 'empty-list', false],
  ['empty lists after the move-out', { clusters: [], hosts: [] }, RELEASED, 'absent', false],
  ['hosts that name an unlisted cluster', { clusters: [NEIGHBOR], hosts: [HOST] }, HERE, 'hidden', true],
  [
    'hosts that name the cluster in an OCP that lists none',
    { clusters: [], hosts: [HOST] },
    ELSEWHERE,
    'hidden',
    true,
  ],
  ['hosts that still name it after the move-out', { clusters: [], hosts: [HOST] }, RELEASED, 'absent', false],
  ['an offline host of an unlisted cluster', { clusters: [], hosts: [OFFLINE_HOST] }, HERE, 'hidden', true],
  [
    'an offline host left in another OCP',
    { clusters: [], hosts: [OFFLINE_HOST] },
    ELSEWHERE,
    'absent',
    false,
  ],
  [
    'a running takeover behind an aborted task',
    { ...listAs('TAKINGOVER'), tasks: [{ state: 'aborted' }, { state: 'running' }] },
    ELSEWHERE,
    'arriving',
    true,
  ],
  ['a failed list', {}, HERE, 'no-response', false],
  ['a listed cluster whose details fail', { clusters: [RECORD] }, ELSEWHERE, 'no-response', true],
])('classifies %s', (_, responses, expectation, expected, mayHave) => {
  const presence = deriveWithReads(responses, (snapshot) =>
    classifyPresence(snapshot, { ocp: 'hz' }, SPEC, expectation),
  );
  expect([presence.kind === 'unknown' ? presence.reason : presence.kind, mayHaveCluster(presence)]).toEqual([
    expected,
    mayHave,
  ]);
});

function deriveWithReads<Value>(responses: Responses, derive: (snapshot: Snapshot) => Value): Value {
  const reads = new Map<string, ReadResult<unknown>>();
  for (;;) {
    try {
      return derive({ ...createSnapshot(0), reads });
    } catch (error) {
      if (!(error instanceof IncompleteSnapshotError)) throw error;
      for (const query of error.queries)
        reads.set(
          getQueryKey(query),
          query.kind in responses ? { value: responses[query.kind] } : { failure: { message: 'Timed out.' } },
        );
    }
  }
}

const MOVED_OUT = getMigration(
  buildRequest(
    inFirstMigration(
      { type: 'operation-intended', intent: MOVE_OUT_OPERATION, lastTaskId: 0, clusterId: RECORD.id },
      ...MOVE_OUT_EVENTS.slice(1),
    ),
  ),
  0,
);
const SIGHTED = [{ ocp: 'hz', cluster: PAYMENTS }];
const RETURNED = { ...RECORD, id: RECORD.id + 1 };

it.each<[string, before: Sighting[], Presence, after: Sighting[]]>([
  ['begins with a new record', [], { kind: 'managed', record: RETURNED }, SIGHTED],
  ['does not begin with the record that the move-out removed', [], { kind: 'managed', record: RECORD }, []],
  ['ends with a list that lacks the cluster', SIGHTED, { kind: 'absent', isListEmpty: false }, []],
  ['ends with a stale record', SIGHTED, { kind: 'stale-record', record: RETURNED }, []],
  ['outlasts an empty list', SIGHTED, { kind: 'absent', isListEmpty: true }, SIGHTED],
  ['outlasts an outage', SIGHTED, { kind: 'unknown', reason: 'no-response', failure: {} }, SIGHTED],
])('a sighting in the source %s', (_, before, presence, after) => {
  expect(updateSightings(MOVED_OUT, before, { ocp: 'hz', role: 'source', key: PAYMENTS, presence })).toEqual(
    after,
  );
});

it('replaces a sighting once the cluster is recorded in that OCP', () => {
  const returned = { ...MOVED_OUT, knownLocations: { [PAYMENTS]: 'source' as const } };
  const presence = { kind: 'managed', record: RETURNED } as const;
  expect(updateSightings(returned, SIGHTED, { ocp: 'hz', role: 'source', key: PAYMENTS, presence })).toEqual(
    [],
  );
});
