import { expect, it } from 'vitest';
import { parseClusterKey } from '../../../../src/domain/cluster/cluster.ts';
import { getClusterLabel, listClusterStatuses } from '../../../../src/domain/status/cluster-status.ts';
import { playScript } from '../../../fixtures/request-script.ts';
import { atMinute, PAYMENTS } from '../../../fixtures/requests.ts';
import { splitList, testRule } from '../../../fixtures/rule-table.ts';

// The database was RUNNING at the request, and STOPPED when an operation was sent.
testRule(
  'derives the phase, the manager and the database from the latest evidence',
  (script) =>
    playScript(script).status.clusters.map(({ phase, management, databaseState }) => [
      phase,
      management,
      databaseState,
    ]),
  [
    'see missing | queued, unknown, RUNNING',
    'stall unreachable | blocked, managed hz, RUNNING',
    'stall-at none | stalled, unmanaged 10:01',
    'stall-at other, see in-bj | stalled, elsewhere bj, RUNNING',
    'pair: stall-at both source | stalled, managed hz, RUNNING, stalled, managed hz, sh, RUNNING',
    'stall-at both | stalled, managed hz, sh, RUNNING',
    'stall-at both, see sh-silent | stalled, unknown, RUNNING',
    'started, send move-out source | moving-out, unknown, STOPPED',
    'moving-out, see unavailable in-bj | moving-out, managed hz, UNAVAILABLE',
    'moving-out, see task-1 | moving-out, unmanaged, STOPPED',
    'moving-out, operation-succeeded, stall listing-mismatch | stalled, unmanaged 10:02, STOPPED',
    'moving-out, fail-task gone | stalled, unmanaged 10:02, STOPPED',
    'moving-out, stall unreachable | stalled, unknown, STOPPED',
    'moving-out, stall unreachable empty, see unavailable | stalled, unknown, UNAVAILABLE',
    'moving-out, stall unreachable, see in-source | stalled, managed hz, STOPPED',
    'moving-out, stall unreachable, see sh-silent | stalled, managed hz, STOPPED',
    'moving-out, sight bj, see gone bj-silent | moving-out, unknown, STOPPED',
    'moving-out, sight bj, see gone sh-silent | moving-out, unmanaged, STOPPED',
    'moving-out, confirm, sight bj, see bj-silent | taking-over, unmanaged 10:02, STOPPED',
    'move-out, see in-bj | taking-over, elsewhere bj, STOPPED',
    'move-out, stall-at none | stalled, unmanaged 10:01, STOPPED',
    'move-out, taking-over, stall unreachable, see task-1 | stalled, unmanaged 10:01, STOPPED',
    'move-out, taking-over, operation-succeeded | taking-over, managed sh, STOPPED',
    'move-out, taking-over, operation-succeeded, confirm | setting-up-backups, managed sh, STOPPED',
    'move-out, taking-over, operation-succeeded, stall unreachable | stalled, unknown, STOPPED',
    'pair: moving-out, sight bj, see gone bj-silent | moving-out, unmanaged, RUNNING, moving-out, managed hz, STOPPED',
    'reversed: next, next, see missing | queued, managed hz, RUNNING, queued, managed hz, RUNNING, queued, unknown, RUNNING',
    'pair: move-out, see in-bj unavailable missing | moving-out, unknown, UNAVAILABLE, taking-over, unmanaged 10:01, STOPPED',
    'see in-source hz-silent | queued, unknown, RUNNING',
    'move-out, choose roll-back, send takeover source, operation-accepted, operation-succeeded | rolling-back, managed hz, STOPPED',
    'migrate, check sh, see gone | migrated, managed sh, STOPPED',
    'no target: move-out | moving-out, unmanaged 10:01, STOPPED',
    'pair: move-out, ended rolled-back aborted, check hz, primary, check hz | not-migrated, unwatched hz, RUNNING, rolled-back, managed hz, STOPPED',
  ],
);

testRule(
  'labels a:1 by its name only if that is unique, even among the excluded clusters',
  (excluded) => {
    const cluster = parseClusterKey('a:1');
    return getClusterLabel(
      { migrations: [[cluster]], excluded: splitList(excluded).map(parseClusterKey) },
      cluster,
    );
  },
  ['b:1 | a', 'b:1, a:2 | a:1'],
);

testRule(
  'says who manages a cluster after its migration, only while it has a follow-up',
  (script) => playScript(script).status.clusters.map(({ management }) => management),
  [
    'migrate | unknown',
    'migrate, close location-unknown | unwatched sh',
    'migrate, check bj | managed bj',
    'migrate, check hz+sh | managed hz, sh',
    'migrate, check hz+sh, close managed-twice | unwatched hz, sh',
    'migrate, check sh, check none, check none | unmanaged 10:03',
    'migrate, check none, close unmanaged | unwatched',
    'no target: move-out, end-unmanaged | unmanaged 10:01',
    'settle | unwatched sh',
    'closed canceled | unwatched hz',
  ],
);

testRule(
  'dates a takeover from the first check that shows it, or from its confirmation',
  (script) =>
    playScript(`no target: move-out, ended moved-out, ${script}`).status.clusters[0]?.managedAgainAt,
  [
    'check none, close credential-import |',
    'check none, close unmanaged | 10:04',
    'check none, check sh backups-off, check sh on | 10:04',
  ],
);

it('names the credential file, the strategies and the latest check, even if that stored nothing', () => {
  const { request, status } = playScript('migrate, check sh, check sh on');
  expect(status.clusters).toMatchObject([
    { credentialFile: 'a.zip', strategies: [{ scope: 'the cluster' }], checkedAt: atMinute(3).toISOString() },
  ]);
  const latest = { checkedAt: atMinute(9).toISOString() };
  expect(listClusterStatuses(request, { checks: new Map([[PAYMENTS, latest]]) })).toMatchObject([latest]);
});
