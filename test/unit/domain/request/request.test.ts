/** Folding a request from its events. test/guarantees/model-check explores every path of a migration. */

import { expect, it } from 'vitest';
import type { EventBody } from '../../../../src/domain/events/events.ts';
import { eventSchema } from '../../../../src/domain/events/events.ts';
import { EMPTY_HISTORY } from '../../../../src/domain/migration/history.ts';
import { listLockKeys } from '../../../../src/domain/request/cluster-locks.ts';
import { foldRequest, InvalidHistoryError } from '../../../../src/domain/request/request.ts';
import { mergeSecrets } from '../../../../src/domain/request/secrets.ts';
import { selectNextMigration } from '../../../../src/domain/request/sequencing.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import {
  buildEventLog,
  buildRequestedEvent,
  EXAMPLE_SPEC,
  foldEventBodies,
} from '../../../support/domain/requests.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

it('ignores an obsolete field in a stored spec', () => {
  const requested = buildRequestedEvent();
  expect(eventSchema.parse({ ...requested, spec: { ...EXAMPLE_SPEC, configAddress: '' } })).toEqual(
    requested,
  );
});

testRule(
  'decides what is next, from when, and whose end has paused the request',
  (script) => {
    const { request } = playScript(script);
    return [
      selectNextMigration(request),
      request.since,
      request.paused,
      request.endedAt && { kind: 'ended', at: request.endedAt },
    ];
  },
  [
    'two approvals: paused | approval, 10:00, 10:01 U0GRACE',
    'two approvals: reminded, approved | 0, 10:02',
    'paused, downtime, resumed | 0, 10:03',
    'batch: migrate | 1, 10:01',
    'batch: ended not-migrated | 1, 10:00',
    'batch: stall blocked, ended handed-off | 1, 10:00',
    'batch: send move-out source, reject | 1, 10:02',
    'batch: stall blocked, choose retry-blocked | 0, 10:02',
    'batch: next, move-out, paused | 1, 10:00, 10:03 U0GRACE',
    'batch: next, stall-at none | operator, 10:00',
    'batch: move-out, ended rolled-back | resume, 10:02, 10:02 moveout 0',
    'batch: next, move-out, ended handed-off | resume, 10:03, 10:03 moveout 1',
    'batch, canary: ended not-migrated, next, migrate | resume, 10:03, 10:03 U0ADA 1',
    'batch, canary, no target: move-out, ended moved-out | resume, 10:02, 10:02 U0ADA 0',
    'batch, canary: migrate, resumed, next, migrate | 2, 10:04',
    'batch, canary: stall blocked, next, stall blocked, next, migrate | resume, 10:05, 10:05 U0ADA 2',
    'stall blocked, stall-cleared | 0, 10:00',
    'canary: migrate | none, 10:01, ended 10:01',
    'batch: stall blocked, closed rejected, reminded | none, 10:00, ended 10:02',
    'batch: send move-out source, closed canceled | 0, 10:00',
    'batch: send move-out source, closed canceled, reject | none, 10:03, ended 10:03',
  ],
);

testRule(
  'locks the clusters in both OCPs, and wherever they are, until their follow-ups are closed',
  (script) => [...new Set(listLockKeys(playScript(script).request))],
  [
    'pair: | replica:1001 in hz, replica:1001 in sh, payments:1001 in hz, payments:1001 in sh',
    'migrate, check bj | payments:1001 in hz, payments:1001 in sh, payments:1001 in bj',
    'no target: move-out, ended moved-out | payments:1001 in hz',
    'pair: settle | payments:1001 in hz, payments:1001 in sh',
    'batch: settle, next, move-out, closed expired | loyalty:1001 in hz, loyalty:1001 in sh',
  ],
);

testRule(
  'gives the buttons to a stalled migration, preferably an unmanaged one, or else one that Moveout has started',
  (script) => playScript(script).status.activeMigrationIndex,
  [
    'batch: moving-out, next, stall-at none | 1',
    'batch: stall-at none, next, moving-out, stall unreachable | 0',
    'batch: stall-at other, next, moving-out, stall unreachable | 1',
    'batch: stall blocked, next, moving-out | 1',
  ],
);

testRule('logs what a decision concerns', (script) => playScript(script).request.decisions.at(-1), [
  'batch: closed rejected Later | reject 10:01 U0GRACE payments:1001, loyalty:1001, cards:1001 Later 3',
  'batch: next, moving-out, fail-task, choose skip | skip 10:04 U0GRACE loyalty:1001 8 1 FAILED',
]);

it.each<EventBody>([
  { migration: 0, type: 'operation-rolled-back', location: 'source' },
  { migration: 7, type: 'stall-cleared' },
  { migration: 0, type: 'started', clusters: ['cards:1'] },
  buildRequestedEvent(),
])('rejects a $type event that does not fit the request', (event) => {
  expect(() => foldEventBodies([event])).toThrow(InvalidHistoryError);
});

it('rejects a log that does not begin with the request', () => {
  expect(() => foldRequest('MO-7K3F2A', buildEventLog([{ type: 'approved' }]).slice(1))).toThrow(
    InvalidHistoryError,
  );
});

it.each(['root@sys', 'proxyro@sys', 'hosts'])(
  'keeps the other secrets when one in %s is corrected',
  (field) => {
    const stored = { key: 'key', [field]: { a: 'old', b: 'old' } };
    expect(mergeSecrets(stored, { [field]: { b: 'new' } })).toMatchObject({
      key: 'key',
      [field]: { a: 'old', b: 'new' },
    });
    expect(mergeSecrets(stored, { key: 'new' }).key).toBe('new');
  },
);

it('stores the IDs of Enterprise Grid users and of user groups', () => {
  const event = {
    ...buildRequestedEvent(),
    actor: 'W0ADA',
    spec: { ...EXAMPLE_SPEC, approvers: ['W0GRACE', 'S0DBA'] },
  };
  expect(eventSchema.parse(event)).toEqual(event);
});

it('orders the specs by the roles at the start', () => {
  const { request } = playScript('pair:');
  const { migrations } = foldEventBodies(
    [{ migration: 0, type: 'started', clusters: ['payments:1001', 'replica:1001'] }],
    request.spec,
  );
  expect(migrations[0]?.clusterSpecs).toMatchObject([{ id: 1 }, { id: 2 }]);
});

it('logs each cluster of the closed follow-ups once, with the reason', () => {
  const followUps = (['unmanaged', 'hand-off'] as const).map((kind) => ({ kind, cluster: 'a:1' }));
  const { decisions } = foldEventBodies([{ type: 'follow-ups-closed', followUps, reason: 'Retired' }]);
  expect(decisions).toMatchObject([{ clusters: ['a:1'], followUps, detail: 'Retired' }]);
});

it('updates one strategy of one cluster, without restarting the timers of the step', () => {
  const [pay, crm] = [{ scope: 'pay' }, { scope: 'crm' }];
  const state = { kind: 'rejected', reason: 'No' } as const;
  const entry = { ocp: 'sh', id: 5 };
  const [migration] = foldEventBodies(
    [
      { migration: 0, type: 'strategies-read', cluster: 'replica:1001', strategies: [pay] },
      { migration: 0, type: 'strategies-read', cluster: 'payments:1001', strategies: [pay, crm] },
      {
        migration: 0,
        type: 'strategy-states-changed',
        cluster: 'payments:1001',
        entry,
        states: { pay: state },
      },
    ],
    playScript('pair:').request.spec,
  ).migrations;
  expect(migration?.history).toEqual({
    ...EMPTY_HISTORY,
    strategies: { 'replica:1001': [pay], 'payments:1001': [pay, crm] },
    backupSetups: {
      'payments:1001': { entry, records: { pay: { state, at: expect.any(String), rejectionCount: 1 } } },
    },
  });
});
