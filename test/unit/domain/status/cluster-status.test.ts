/**
 * What the status says about each cluster, in a request that migrates `payments` from OCP hz to OCP sh. Its database
 * was RUNNING when the request was made. Phases and managers are the subject of `cluster-management.test.ts`.
 */

import { describe, expect, it } from 'vitest';
import { getClusterLabel } from '../../../../src/domain/status/cluster-status.ts';
import type { ClusterStatus } from '../../../../src/domain/status/status.ts';
import { buildTask } from '../../../support/domain/clusters.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import {
  buildClusterSpec,
  CARDS,
  isoAtMinute,
  LOYALTY,
  PAYMENTS,
  REPLICA,
  THREE_MIGRATIONS,
} from '../../../support/domain/requests.ts';
import { PAYMENTS_WITH_STANDBY } from './status-examples.ts';

describe("the state of a cluster's database", () => {
  it('is that of the request until Moveout learns another', () => {
    const { status } = buildRequest().approve();

    expect(status.clusters).toMatchObject([{ databaseState: 'RUNNING' }]);
  });

  it('is the one that OCP reported when an operation was sent, but only for the cluster of that operation', () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().start();
    builder.send('move-out', { cluster: REPLICA, status: 'STOPPED' });

    expect(builder.status.clusters).toMatchObject([
      { key: REPLICA, databaseState: 'STOPPED' },
      { key: PAYMENTS, databaseState: 'RUNNING' },
    ]);
  });

  it('is the observed one, which is newer than that of the operation', () => {
    const builder = buildRequest().approve().start().startTask('move-out', { status: 'STOPPED' });
    builder.observe({ databaseStates: { [PAYMENTS]: 'UNAVAILABLE' } });

    expect(builder.status.clusters).toMatchObject([{ databaseState: 'UNAVAILABLE' }]);
  });

  it("is not affected by an observation of its primary's database", () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().start();
    builder.startTask('move-out', { cluster: REPLICA, status: 'STOPPED' }).completeTask();
    builder.observe({ databaseStates: { [PAYMENTS]: 'UNAVAILABLE' } });

    expect(builder.status.clusters).toMatchObject([
      { key: REPLICA, databaseState: 'STOPPED' },
      { key: PAYMENTS, databaseState: 'UNAVAILABLE' },
    ]);
  });

  it('is unknown if someone else has removed the cluster from the source, because they may have deleted it', () => {
    const { status } = buildRequest()
      .approve()
      .stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'none' } });

    expect(status.clusters).toMatchObject([{ databaseState: undefined }]);
  });

  it('is unknown if a cluster that was not migrated is found in no OCP, because someone may have deleted it', () => {
    const { status } = buildRequest().approve().end('not-migrated').check({ ocps: [] });

    expect(status.clusters).toMatchObject([{ databaseState: undefined }]);
  });

  it('stays known if someone else has moved the cluster to a third OCP, which shows that it still exists', () => {
    const { status } = buildRequest()
      .approve()
      .stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'other' } });

    expect(status.clusters).toMatchObject([{ databaseState: 'RUNNING' }]);
  });

  it("stays known if the cluster is unmanaged because Moveout's own task has just succeeded", () => {
    const builder = buildRequest().approve().start().startTask('move-out', { taskId: 8, status: 'STOPPED' });
    builder.observe({ task: buildTask(8, 'succeeded') });

    expect(builder.status.clusters).toMatchObject([{ databaseState: 'STOPPED' }]);
  });

  it('stays known if a stall finds the cluster in no OCP after Moveout itself has moved it out', () => {
    const builder = buildRequest()
      .approve()
      .start()
      .startTask('move-out', { status: 'STOPPED' })
      .completeTask();
    builder.stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'none' } });

    expect(builder.status.clusters).toMatchObject([{ databaseState: 'STOPPED' }]);
  });

  it('is that from before the move-out once the migration has ended', () => {
    const builder = buildRequest().approve().start();
    builder.startTask('move-out', { status: 'STOPPED' }).completeTask();
    builder.takeOver().check().end('migrated');

    expect(builder.status.clusters).toMatchObject([{ databaseState: 'STOPPED' }]);
  });
});

describe("a cluster's label", () => {
  const payments = { name: 'payments', obClusterId: 1 };
  const loyalty = { name: 'loyalty', obClusterId: 1 };

  it('is its bare name if the other clusters of the request, including excluded ones, have other names', () => {
    expect(getClusterLabel({ migrations: [[payments]], excluded: [loyalty] }, payments)).toBe('payments');
  });

  it('includes its ID if an excluded cluster has the same name', () => {
    const excluded = [loyalty, { name: 'payments', obClusterId: 2 }];

    expect(getClusterLabel({ migrations: [[payments]], excluded }, payments)).toBe('payments:1');
  });
});

describe('the takeover that a request without a target leaves to its users', () => {
  const approve = () => buildRequest({ target: undefined }).approve();
  const handOff = () => approve().moveOut().end('handed-off');
  const confirm = () => approve().migrate().closeFollowUps({ kind: 'unmanaged' });

  it.each<{ title: string; history: RequestBuilder } & Pick<ClusterStatus, 'takeoverState' | 'takeoverOcp'>>([
    { title: 'is needed after the move-out', history: approve().migrate(), takeoverState: 'needed' },
    {
      title: 'is needed after a hand-off once no OCP lists the cluster',
      history: handOff().check({ ocps: [] }),
      takeoverState: 'needed',
    },
    { title: 'is confirmed once a user says so', history: confirm(), takeoverState: 'confirmed' },
    {
      title: 'is confirmed once another OCP lists the cluster',
      history: approve()
        .migrate()
        .check({ ocps: ['bj'] }),
      takeoverState: 'confirmed',
      takeoverOcp: 'bj',
    },
    {
      title: 'names no OCP if two others list the cluster',
      history: approve()
        .migrate()
        .check({ ocps: ['bj', 'sh'] }),
      takeoverState: 'confirmed',
    },
    {
      title: 'is needed again if the new OCP stops listing the cluster',
      history: approve()
        .migrate()
        .check({ ocps: ['bj'] })
        .check({ ocps: [] }),
      takeoverState: 'needed',
    },
    {
      title: 'counts as taken back if the cluster is in the source again, even after the last follow-up',
      history: approve()
        .migrate()
        .check({ ocps: ['hz'] })
        .closeFollowUps(),
      takeoverState: 'taken-back',
      takeoverOcp: 'hz',
    },
    {
      title: 'counts as taken back if the cluster is in the source again after a confirmation',
      history: confirm().check({ ocps: ['hz'] }),
      takeoverState: 'taken-back',
      takeoverOcp: 'hz',
    },
    {
      title: 'has no state after a hand-off if the cluster has never left the source',
      history: approve()
        .start()
        .end('handed-off')
        .check({ ocps: ['hz'], hasLeft: false }),
      takeoverState: undefined,
    },
    {
      title: 'has no state if both the source and another OCP list the cluster',
      history: approve()
        .migrate()
        .check({ ocps: ['bj', 'hz'] }),
      takeoverState: undefined,
    },
    {
      title: 'has no state after a hand-off while the location is unknown',
      history: handOff(),
      takeoverState: undefined,
    },
    {
      title: 'has no state for a cluster that was not migrated, even if another OCP lists it',
      history: approve()
        .end('not-migrated')
        .check({ ocps: ['bj'] }),
      takeoverState: undefined,
    },
    {
      title: 'does not exist with a target, even after a hand-off',
      history: buildRequest().approve().moveOut().end('handed-off').check({ ocps: [] }),
      takeoverState: undefined,
    },
  ])('$title', ({ history, takeoverState, takeoverOcp }) => {
    expect(history.status.clusters).toMatchObject([{ takeoverState, takeoverOcp }]);
  });

  it('is still needed for a standby if only its primary was taken over', () => {
    const builder = buildRequest({ ...PAYMENTS_WITH_STANDBY, target: undefined })
      .approve()
      .migrate();
    builder.check({ ocps: ['bj'] }, [PAYMENTS]);

    expect(builder.status.clusters).toMatchObject([
      { key: REPLICA, takeoverState: 'needed' },
      { key: PAYMENTS, takeoverState: 'confirmed' },
    ]);
  });
});

describe("the time at which a cluster is managed again after Moveout's takeover", () => {
  it('is its arrival if the migration then had to wait for its backups', () => {
    const builder = buildRequest().approve().moveOut().startTask('takeover');
    builder.atMinute(2).completeTask().record({ type: 'backups-awaited' });
    builder.atMinute(5).end('migrated');

    expect(builder.status.clusters).toMatchObject([{ managedAgainAt: isoAtMinute(2) }]);
  });

  it.each([
    { outcome: 'migrated', ocp: 'sh' },
    { outcome: 'rolled-back', ocp: 'hz' },
  ] as const)('is when the migration ended as $outcome if no arrival was recorded', ({ outcome, ocp }) => {
    const builder = buildRequest().approve().moveOut().atMinute(2).end(outcome);
    builder.atMinute(5).check({ ocps: [ocp] });

    expect(builder.status.clusters).toMatchObject([{ managedAgainAt: isoAtMinute(2) }]);
  });
});

describe('the time at which a cluster is managed again after a move-out without a target', () => {
  /** Returns a request whose cluster has moved out at minute 1, and was then found in no OCP. */
  const buildMovedOutRequest = () => buildRequest({ target: undefined }).approve().atMinute(1).migrate();

  it('is unknown if a user has confirmed only the credential import', () => {
    const { status } = buildMovedOutRequest().atMinute(4).closeFollowUps({ kind: 'credential-import' });

    expect(status.clusters).toMatchObject([{ managedAgainAt: undefined }]);
  });

  it('is when a user confirmed the takeover, by closing the follow-up about the unmanaged cluster', () => {
    const { status } = buildMovedOutRequest().atMinute(4).closeFollowUps({ kind: 'unmanaged' }).atMinute(5);

    expect(status.clusters).toMatchObject([{ managedAgainAt: isoAtMinute(4) }]);
  });

  it('is that of the first check that finds it in an OCP, even if a later one has news about its backups', () => {
    const builder = buildMovedOutRequest();
    builder.atMinute(4).check({ ocps: ['sh'], backups: { pay: { kind: 'unsent' } } });
    builder.atMinute(5).check({ ocps: ['sh'], backups: { pay: { kind: 'on' } } });

    expect(builder.status.clusters).toMatchObject([{ managedAgainAt: isoAtMinute(4) }]);
  });
});

describe('the status of a migrated cluster', () => {
  it('names the credential file that was delivered for it, not that of its standby', () => {
    const { status } = buildRequest(PAYMENTS_WITH_STANDBY).approve().migrate();

    expect(status.clusters).toMatchObject([
      { key: REPLICA, credentialFile: 'replica-1001.zip' },
      { key: PAYMENTS, credentialFile: 'payments-1001.zip' },
    ]);
  });

  it('lists all backup strategies that it had when it was requested, even one that Moveout does not recreate', () => {
    const strategies = [
      { scope: 'pay', summary: 'full on Tuesday' },
      { scope: 'crm', summary: 'full on Friday' },
    ];
    const payments = buildClusterSpec({ backups: { strategies, recreated: ['pay'] } });

    const { status } = buildRequest({ migrations: [[payments]] })
      .approve()
      .migrate();

    expect(status.clusters).toMatchObject([{ strategies }]);
  });

  it('has the time of the latest stored check, even if that found it in the same OCP', () => {
    const builder = buildRequest().approve().atMinute(1).migrate();
    builder.atMinute(3).check({ backups: { pay: { kind: 'on' } } });

    expect(builder.status.clusters).toMatchObject([{ checkedAt: isoAtMinute(3) }]);
  });

  it('has the time of its own later check, which found no change and therefore stored no event', () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().atMinute(1).migrate();
    builder.observeRequest({ checks: new Map([[PAYMENTS, { checkedAt: isoAtMinute(9) }]]) });

    expect(builder.status.clusters).toMatchObject([
      { key: REPLICA, checkedAt: isoAtMinute(1) },
      { key: PAYMENTS, checkedAt: isoAtMinute(9) },
    ]);
  });
});

describe('the clusters that can be requested again', () => {
  it('include one that is back in the source after a failure that can be fixed, such as a clock skew', () => {
    const builder = buildRequest().approve().moveOut().end('rolled-back', { kind: 'clock-skew' });
    builder.check({ ocps: ['hz'] });

    expect(builder.status.requestableClusters).toMatchObject([{ key: PAYMENTS }]);
  });

  it.each<{ title: string; history: RequestBuilder }>([
    {
      title: 'a metadata cluster, which can never move out',
      history: buildRequest()
        .approve()
        .end('not-migrated', { cause: { code: 'metadata-cluster', ocp: 'hz', cluster: PAYMENTS } }),
    },
    {
      title: 'one that has left the source since its rollback',
      history: buildRequest()
        .approve()
        .moveOut()
        .end('rolled-back')
        .check({ ocps: ['bj'] }),
    },
  ])('do not include $title', ({ history }) => {
    expect(history.status.requestableClusters).toEqual([]);
  });

  // An excluded cluster was left out when the request was made. A label is the bare name, because each is unique.
  it('are those still in the source: rolled back, canceled or excluded, but not handed off or no longer listed', () => {
    const notListed = { cause: { code: 'not-listed', ocp: 'hz', cluster: 'gone:1' } } as const;
    const excluded = [
      { name: 'busy', obClusterId: 1, reason: {} },
      { name: 'gone', obClusterId: 1, reason: notListed },
    ];
    const builder = buildRequest({ ...THREE_MIGRATIONS, excluded }).approve();

    // `payments` is handed off, `loyalty` is rolled back, and `cards` is canceled before its start.
    builder.moveOut().end('handed-off');
    builder
      .nextMigration()
      .moveOut()
      .end('rolled-back')
      .check({ ocps: ['hz'] });
    builder.cancel();

    expect(builder.status.requestableClusters).toEqual([
      { key: LOYALTY, label: 'loyalty' },
      { key: CARDS, label: 'cards' },
      { key: 'busy:1', label: 'busy' },
    ]);
  });
});
