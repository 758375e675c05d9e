/** Each example cluster has one backup strategy, which Moveout can recreate. */

import { describe, expect, it } from 'vitest';
import type { ClusterSpec } from '../../../../src/domain/cluster/cluster-spec.ts';
import { listLackingClusters } from '../../../../src/domain/status/advice.ts';
import type { Lack } from '../../../../src/domain/status/status.ts';
import { ON, REJECTED } from '../../../support/domain/backups.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import {
  buildClusterSpec,
  buildClusterWithOwnHost,
  isoAtMinute,
  LOYALTY,
  PAYMENTS,
  REPLICA,
  THREE_MIGRATIONS,
  TWO_MIGRATIONS,
} from '../../../support/domain/requests.ts';

const SCOPE = 'the cluster';
const STRATEGY = { scope: SCOPE, summary: 'daily' };
const UNREAD_STRATEGY = { scope: 'pay' };
const RECREATED = { strategies: [STRATEGY], recreated: [SCOPE] };
const MANUAL = { strategies: [STRATEGY], recreated: [] };

type Backups = ClusterSpec['backups'];

/** Approves the migration of the standby `replica` and its primary `payments`, which has these backups. */
function approvePair(backups: Backups = RECREATED): RequestBuilder {
  const pair = [buildClusterWithOwnHost(2, 'replica', 'STANDBY'), buildClusterSpec({ backups })];
  return buildRequest({ migrations: [pair] }).approve();
}

function takePrimaryOver(backups?: Backups): RequestBuilder {
  return approvePair(backups).moveOut().startTask('takeover').completeTask();
}

function recreatePrimaryBackups(): RequestBuilder {
  return takePrimaryOver()
    .startTask('takeover', { cluster: REPLICA })
    .completeTask()
    .record({
      type: 'strategy-states-changed',
      cluster: PAYMENTS,
      entry: { ocp: 'sh', id: 7 },
      states: { [SCOPE]: ON },
    });
}

function approvePlain(strategies: Backups['strategies'] = [STRATEGY]): RequestBuilder {
  const cluster = buildClusterSpec({ backups: { strategies, recreated: [] } });
  return buildRequest({ target: undefined, migrations: [[cluster]] }).approve();
}

describe('what the standby and the primary lack', () => {
  it.each<{ title: string; builder: RequestBuilder; standby?: Lack; primary?: Lack }>([
    { title: 'is nothing while they are in the source', builder: approvePair().startTask('move-out') },
    {
      title: 'is an OCP only for the one whose move-out was sent, if the source is silent',
      builder: approvePair()
        .startTask('move-out')
        .observe({ inconclusiveOcps: ['hz'] }),
      standby: 'ocp',
    },
    {
      title: 'is an OCP only for the one that is moving out during an internal error',
      builder: approvePair().startTask('move-out').observeRequest({ hasInternalError: true }),
      standby: 'ocp',
    },
    {
      title: 'is nothing if a second OCP has taken them over without a move-out',
      builder: approvePair().stall({ reason: 'managed-twice' }),
    },
    {
      title: 'differs once the primary is taken over',
      builder: takePrimaryOver(),
      standby: 'ocp',
      primary: 'backups-pending',
    },
    {
      title: "is an OCP for both if the primary's new OCP is silent",
      builder: takePrimaryOver().observe({ inconclusiveOcps: ['sh'] }),
      standby: 'ocp',
      primary: 'ocp',
    },
    {
      title: 'omits backups that never existed',
      builder: takePrimaryOver({ strategies: [], recreated: [] }),
      standby: 'ocp',
    },
    { title: 'omits backups whose loss was approved', builder: takePrimaryOver(MANUAL), standby: 'ocp' },
    {
      title: 'omits the recreated backups in the last step, and doubts the others',
      builder: recreatePrimaryBackups(),
      standby: 'backups-unknown',
    },
    {
      title: 'includes recreated backups once their cluster has moved on',
      builder: recreatePrimaryBackups().observe({ locations: { [PAYMENTS]: 'other' } }),
      standby: 'backups-unknown',
      primary: 'backups-off',
    },
    {
      title: 'has no promise while a third OCP has one of them',
      builder: takePrimaryOver().stall({
        reason: 'moved-externally',
        locations: { [REPLICA]: 'other', [PAYMENTS]: 'target' },
      }),
      standby: 'backups-off',
      primary: 'backups-off',
    },
    {
      title: 'has no promise for a standby that left in the console before Moveout saved any settings',
      builder: approvePair()
        .startTask('move-out', { cluster: PAYMENTS })
        .completeTask()
        .observe({ locations: { [REPLICA]: 'target', [PAYMENTS]: 'target' } }),
      standby: 'backups-off',
      primary: 'backups-pending',
    },
    {
      title: "has a promise for a primary that left in the console after Moveout's move-out of the standby",
      builder: approvePair()
        .startTask('move-out')
        .completeTask()
        .observe({ locations: { [PAYMENTS]: 'target' } }),
      standby: 'ocp',
      primary: 'backups-pending',
    },
    {
      title: 'is only the missing strategy that nobody has accepted, after the migration',
      builder: approvePair(MANUAL)
        .migrate()
        .check({ backups: { [SCOPE]: REJECTED } }),
      standby: 'backups-off',
    },
    {
      title: 'is in doubt for the one whose strategy is unreadable after the migration',
      builder: approvePair()
        .migrate()
        .check({ backups: { [SCOPE]: { kind: 'unreadable' } } }, [PAYMENTS]),
      primary: 'backups-unknown',
    },
    {
      title: 'is an OCP after a hand-off, until a check finds one',
      builder: takePrimaryOver().end('handed-off').check({}, [PAYMENTS]),
      standby: 'ocp',
    },
  ])('$title', ({ builder, standby, primary }) => {
    expect(builder.status.clusters.map(({ lack }) => lack)).toEqual([standby, primary]);
  });
});

describe('a cluster without a target', () => {
  it.each<{ title: string; builder: RequestBuilder; lack?: Lack }>([
    { title: 'lacks an OCP until its takeover', builder: approvePlain().migrate(), lack: 'ocp' },
    {
      title: 'is promised no backups if the source takes it back during its move-out',
      builder: approvePlain()
        .moveOut()
        .observe({ locations: { [PAYMENTS]: 'source' } }),
      lack: 'backups-off',
    },
    {
      title: 'lacks its backups after a confirmed takeover',
      builder: approvePlain([STRATEGY, UNREAD_STRATEGY]).migrate().closeFollowUps({ kind: 'unmanaged' }),
      lack: 'backups-off',
    },
    {
      title: 'may lack backups that the source did not report',
      builder: approvePlain([UNREAD_STRATEGY]).migrate().closeFollowUps({ kind: 'unmanaged' }),
      lack: 'backups-unknown',
    },
    {
      title: 'lacks the backups that its new OCP does not list',
      builder: approvePlain()
        .migrate()
        .check({ backups: { [SCOPE]: { kind: 'unsent' } } }),
      lack: 'backups-off',
    },
    {
      title: 'lacks nothing once its follow-ups are closed',
      builder: approvePlain().migrate().closeFollowUps(),
    },
  ])('$title', ({ builder, lack }) => {
    expect(builder.status.clusters[0]?.lack).toBe(lack);
  });
});

describe('listLackingClusters', () => {
  const moveFirstOut = () =>
    buildRequest({ ...THREE_MIGRATIONS, target: undefined })
      .approve()
      .migrate()
      .nextMigration();
  const delay = { failure: { message: 'No connection.' }, since: isoAtMinute(0), isLasting: true };

  it.each<{ title: string; builder: RequestBuilder; keys: string[] }>([
    { title: 'lists none while a batch runs as planned', builder: moveFirstOut(), keys: [] },
    { title: "lists none during an operator's pause", builder: moveFirstOut().pause(), keys: [] },
    { title: 'lists none during a brief outage', builder: moveFirstOut().observe({ delay }), keys: [] },
    {
      title: 'lists none while a batch goes past a blocked migration',
      builder: moveFirstOut().stall({ reason: 'blocked' }),
      keys: [],
    },
    {
      title: 'lists an earlier cluster during a pause that pages',
      builder: moveFirstOut().pauseAfterDowntime(),
      keys: [PAYMENTS],
    },
    {
      title: 'lists an earlier cluster while the storage fails',
      builder: moveFirstOut().observe({ delay: { ...delay, isStorage: true } }),
      keys: [PAYMENTS],
    },
    {
      title: 'omits a migration that runs as planned beside a stalled one',
      builder: buildRequest(TWO_MIGRATIONS)
        .approve()
        .moveOut()
        .nextMigration()
        .stall({ reason: 'moved-externally', locations: { [LOYALTY]: 'none' } }),
      keys: [LOYALTY],
    },
  ])('$title', ({ builder, keys }) => {
    expect(listLackingClusters(builder.status).map(({ key }) => key)).toEqual(keys);
  });
});
