import { expect, it } from 'vitest';
import { parseClusterKey } from '../../../../src/domain/cluster/cluster.ts';
import { getClusterLabel, listClusterStatuses } from '../../../../src/domain/status/cluster-status.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { atMinute, PAYMENTS } from '../../../support/domain/requests.ts';
import { labelFields, splitList, testRule } from '../../../support/domain/rule-table.ts';

// Columns: a title, a script for `playScript`, and the status of each cluster, with a standby before its primary.
// The database was RUNNING at the request, and STOPPED when an operation was sent.
testRule(
  'derives the phase, the manager and the database from the latest evidence',
  (_, script) =>
    playScript(script)
      .status.clusters.map(({ phase, management, databaseState }) =>
        labelFields({ phase, management, databaseState }),
      )
      .join('; '),
  [
    'the source does not list a queued cluster | see missing | databaseState=RUNNING management=unknown phase=queued',
    'an outage blocks the start | stall unreachable | databaseState=RUNNING management=managed hz phase=blocked',
    'someone moves it out before the start | stall-at none | management=unmanaged 10:01 phase=stalled',
    'someone moves it to a third OCP | stall-at other, see in-bj | databaseState=RUNNING management=elsewhere bj phase=stalled',
    'only the primary is in two OCPs | pair: stall-at both source | databaseState=RUNNING management=managed hz phase=stalled; databaseState=RUNNING management=managed hz, sh phase=stalled',
    'two OCPs list it | stall-at both | databaseState=RUNNING management=managed hz, sh phase=stalled',
    'one of its two OCPs stops responding | stall-at both, see sh-silent | databaseState=RUNNING management=unknown phase=stalled',
    'the move-out has no response yet | started, send move-out source | databaseState=STOPPED management=unknown phase=moving-out',
    'the database becomes unavailable during the move-out | moving-out, see unavailable in-bj | databaseState=UNAVAILABLE management=managed hz phase=moving-out',
    'the move-out task is seen to have succeeded | moving-out, see task-1 | databaseState=STOPPED management=unmanaged phase=moving-out',
    'the lists do not confirm a successful move-out | moving-out, operation-succeeded, stall listing-mismatch | databaseState=STOPPED management=unmanaged 10:02 phase=stalled',
    'the move-out task has failed, and the cluster is gone | moving-out, fail-task gone | databaseState=STOPPED management=unmanaged 10:02 phase=stalled',
    'an outage interrupts the move-out | moving-out, stall unreachable | databaseState=STOPPED management=unknown phase=stalled',
    'the source lists nothing during the move-out | moving-out, stall unreachable empty, see unavailable | databaseState=UNAVAILABLE management=unknown phase=stalled',
    'the source is seen with it after an outage | moving-out, stall unreachable, see in-source | databaseState=STOPPED management=managed hz phase=stalled',
    'only the target is silent during the move-out | moving-out, stall unreachable, see sh-silent | databaseState=STOPPED management=managed hz phase=stalled',
    'a third OCP that had it is silent | moving-out, sight bj, see gone bj-silent | databaseState=STOPPED management=unknown phase=moving-out',
    'a third OCP that had it no longer lists it | moving-out, sight bj, see gone sh-silent | databaseState=STOPPED management=unmanaged phase=moving-out',
    'a third OCP that had it is silent after the move-out | moving-out, confirm, sight bj, see bj-silent | databaseState=STOPPED management=unmanaged 10:02 phase=taking-over',
    'a third OCP takes it over after the move-out | move-out, see in-bj | databaseState=STOPPED management=elsewhere bj phase=taking-over',
    'no OCP lists it after the move-out | move-out, stall-at none | databaseState=STOPPED management=unmanaged 10:01 phase=stalled',
    'the observed task is not that of the takeover | move-out, taking-over, stall unreachable, see task-1 | databaseState=STOPPED management=unmanaged 10:01 phase=stalled',
    'the takeover has succeeded | move-out, taking-over, operation-succeeded | databaseState=STOPPED management=managed sh phase=taking-over',
    'the takeover is confirmed | move-out, taking-over, operation-succeeded, confirm | databaseState=STOPPED management=managed sh phase=setting-up-backups',
    'an outage follows a successful takeover | move-out, taking-over, operation-succeeded, stall unreachable | databaseState=STOPPED management=unknown phase=stalled',
    'a sighting concerns only the standby | pair: moving-out, sight bj, see gone bj-silent | databaseState=RUNNING management=unmanaged phase=moving-out; databaseState=STOPPED management=managed hz phase=moving-out',
    'only the last cluster of a batch is missing | reversed: next, next, see missing | databaseState=RUNNING management=managed hz phase=queued; databaseState=RUNNING management=managed hz phase=queued; databaseState=RUNNING management=unknown phase=queued',
    'an observation concerns only the primary | pair: move-out, see in-bj unavailable missing | databaseState=UNAVAILABLE management=unknown phase=moving-out; databaseState=STOPPED management=unmanaged 10:01 phase=taking-over',
    'the source stops responding before the start | see in-source hz-silent | databaseState=RUNNING management=unknown phase=queued',
    'the source has taken it back | move-out, choose roll-back, send takeover source, operation-accepted, operation-succeeded | databaseState=STOPPED management=managed hz phase=rolling-back',
    'an observation is older than the end of the migration | migrate, check sh, see gone | databaseState=STOPPED management=managed sh phase=migrated',
    'it has moved out without a target | no target: move-out | databaseState=STOPPED management=unmanaged 10:01 phase=moving-out',
    'a rollback returns the standby of a primary that never left | pair: move-out, ended rolled-back aborted, check hz, primary, check hz | databaseState=RUNNING management=unwatched hz phase=not-migrated; databaseState=STOPPED management=managed hz phase=rolled-back',
  ],
);

// Columns: the excluded clusters, and the label.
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

// Columns: a script, and the kind of management with its OCPs or its start.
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
