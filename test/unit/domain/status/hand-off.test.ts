/** What becomes of `payments` after Grace has handed its migration from OCP hz to OCP sh off. `bj` is a third OCP. */

import { describe, expect, it } from 'vitest';
import type { ClusterCheck } from '../../../../src/domain/cluster/cluster-check.ts';
import type { RequestSpec } from '../../../../src/domain/events/events.ts';
import { chooseProxyTask, listAwaitedClusters } from '../../../../src/domain/status/proxy-status.ts';
import { createStatusReport } from '../../../../src/domain/status/report.ts';
import type { ClusterPhase } from '../../../../src/domain/status/status.ts';
import { listStrayPrimaries } from '../../../../src/domain/status/status.ts';
import { buildExampleHost } from '../../../support/domain/clusters.ts';
import { PROXY } from '../../../support/domain/proxies.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import {
  buildClusterSpec,
  buildClusterWithOwnHost,
  GRACE,
  PAYMENTS,
  REPLICA,
  THREE_MIGRATIONS,
} from '../../../support/domain/requests.ts';
import { PAYMENTS_WITH_STANDBY } from './status-examples.ts';

const moveOut = (spec?: Partial<RequestSpec>) => buildRequest(spec).approve().moveOut();
const handOff = (spec?: Partial<RequestSpec>) => moveOut(spec).end('handed-off');

describe("a handed-off cluster's phase", () => {
  it.each<{ title: string; check: Partial<ClusterCheck>; phase: ClusterPhase }>([
    { title: 'only in the target', check: { ocps: ['sh'] }, phase: 'migrated' },
    { title: 'in no OCP', check: { ocps: [] }, phase: 'handed-off' },
    { title: 'in the source', check: { ocps: ['hz'] }, phase: 'handed-off' },
    { title: 'in a third OCP', check: { ocps: ['bj'] }, phase: 'handed-off' },
    { title: 'in the target and a third OCP', check: { ocps: ['sh', 'bj'] }, phase: 'handed-off' },
    { title: 'nowhere for certain', check: { ocps: undefined }, phase: 'handed-off' },
  ])('is $phase if its last check found it $title, whatever a user closes', ({ check, phase }) => {
    const builder = handOff()
      .check({ ocps: ['sh'] })
      .check(check);

    expect(builder.status.clusters).toMatchObject([{ phase, handedOffBy: GRACE }]);
    expect(builder.closeFollowUps().status.clusters).toMatchObject([{ phase, handedOffBy: GRACE }]);
  });

  it('stays while an OCP that may manage it too is silent', () => {
    const { clusters } = handOff().check({ ocps: ['sh'], silentOcps: ['hz'] }).status;

    expect(clusters).toMatchObject([{ phase: 'handed-off' }]);
  });

  it('stays without a check, although its takeover was recorded', () => {
    const { status } = moveOut().takeOver().end('handed-off').closeFollowUps();

    expect(status).toMatchObject({ phase: 'incomplete', clusters: [{ phase: 'handed-off' }] });
  });

  it('is moved-out once a user has confirmed a takeover without a target', () => {
    const builder = handOff({ target: undefined }).check({ ocps: [] });

    expect(builder.status.clusters).toMatchObject([{ phase: 'handed-off' }]);
    expect(builder.closeFollowUps({ kind: 'unmanaged' }).status.clusters).toMatchObject([
      { phase: 'moved-out' },
    ]);
  });
});

it('keeps the phase of a rolled-back cluster that someone brings to the target', () => {
  const { clusters } = moveOut()
    .end('rolled-back')
    .check({ ocps: ['sh'] }).status;

  expect(clusters).toMatchObject([{ phase: 'rolled-back' }]);
});

describe('a hand-off that someone has finished', () => {
  it('is migrated for monitoring, while its follow-ups stay open and the request paused', () => {
    const { status } = handOff(THREE_MIGRATIONS).check({ ocps: ['sh'] });

    const { requests, followUps } = createStatusReport([status], false);

    expect(requests).toMatchObject([{ phase: 'paused', progress: { done: 1 } }]);
    expect(requests[0]?.clusters[0]).toMatchObject({ cluster: PAYMENTS, phase: 'migrated' });
    expect(followUps.map(({ kind }) => kind)).toEqual(['hand-off', 'credential-import']);
  });

  it.each(['sh', undefined])("makes its OBProxy's takeover the next step, with the target %s", (target) => {
    const { status } = handOff({ proxies: [PROXY], target }).check({ ocps: ['sh'] });

    expect(chooseProxyTask(PROXY, status)).toBe('take-over');
    expect(listAwaitedClusters(PROXY, status)).toEqual([]);
  });

  it('completes a batch of move-outs, which is a warning only while follow-ups are open', () => {
    const builder = buildRequest({ ...THREE_MIGRATIONS, target: undefined }).approve();
    builder
      .moveOut({ deletesHosts: false })
      .end('handed-off')
      .check({ ocps: ['sh'] });

    builder.resume().nextMigration().migrateRest();

    expect(builder.status).toMatchObject({ phase: 'completed', severity: 'warning' });
    expect(builder.closeFollowUps().status).toMatchObject({ phase: 'completed', severity: 'none' });
  });

  it('no longer has a pending step', () => {
    const builder = handOff().check({ ocps: [] });

    expect(builder.status.steps[0]?.at(-1)).toMatchObject({ kind: 'takeover', state: 'pending' });
    expect(builder.check({ ocps: ['sh'] }).status.steps[0]?.at(-1)).toMatchObject({
      kind: 'host-deletion',
      state: 'done',
    });
  });
});

describe("a handed-off cluster's hosts", () => {
  const retained = buildExampleHost(5);
  const payments = buildClusterSpec({ retainedHosts: [retained] });

  it.each([
    { title: 'no OCP', ocps: [] },
    { title: 'an unknown place outside the source', ocps: undefined },
    { title: 'the target', ocps: ['sh'] },
  ])('are reported once it is in $title', ({ ocps }) => {
    const { hosts } = handOff({ migrations: [[payments]] }).check({ ocps }).status;

    expect(hosts).toMatchObject({ deleted: [{ id: 11 }], undeleted: [], retained: [{ id: 5 }] });
  });

  it('are not reported while it may still be in the source', () => {
    const { hosts } = buildRequest({ migrations: [[payments]] })
      .approve()
      .start()
      .send('move-out')
      .end('handed-off').status;

    expect(hosts).toEqual({ deleted: [], addedBack: [], undeleted: [], retained: [] });
  });

  it('do not include those of a primary that is still in the source', () => {
    const builder = buildRequest({ migrations: [[payments, buildClusterWithOwnHost(2, 'loyalty')]] })
      .approve()
      .start();
    builder.startTask('move-out').completeTask().end('handed-off');

    const { hosts } = builder.check({ ocps: ['hz'], hasLeft: false }).check({ ocps: [] }, [PAYMENTS]).status;

    expect(hosts).toMatchObject({ deleted: [], undeleted: [{ id: 11 }], retained: [{ id: 5 }] });
  });

  it('get the advice to leave a retained one after the takeover', () => {
    const { manualSteps } = handOff({ migrations: [[payments]] }).check({ ocps: ['sh'] }).status;

    expect(manualSteps).toEqual([{ kind: 'retain-hosts', hosts: [retained.name] }]);
  });
});

describe('the task that was unfinished at a hand-off', () => {
  it.each<{ title: string; role: 'source' | 'target'; ocps: string[]; ids: number[] }>([
    { title: "is in the procedure if it is the target's takeover", role: 'target', ocps: [], ids: [7] },
    { title: 'leaves the procedure after the takeover', role: 'target', ocps: ['sh'], ids: [] },
    {
      title: "is left out if it is a rollback's, because the steps lead to the target",
      role: 'source',
      ocps: [],
      ids: [],
    },
  ])('$title', ({ role, ocps, ids }) => {
    const { takeover } = moveOut()
      .startTask('takeover', { role, taskId: 7 })
      .end('handed-off')
      .check({ ocps }).status;

    expect(takeover.unfinishedTasks.map(({ id }) => id)).toEqual(ids);
  });
});

describe('the primary of a handed-off pair', () => {
  it.each<{ title: string; target?: string; primary: string[]; standby?: string[]; isStray: boolean }>([
    { title: 'is stray in the source', target: 'sh', primary: ['hz'], isStray: true },
    { title: 'is stray in a third OCP', target: 'sh', primary: ['bj'], isStray: true },
    {
      title: 'is not stray while the target is one of its managers',
      target: 'sh',
      primary: ['hz', 'sh'],
      isStray: false,
    },
    { title: 'is not stray while it awaits its own takeover', target: 'sh', primary: [], isStray: false },
    {
      title: 'is not stray if its standby awaits no takeover',
      target: 'sh',
      primary: ['hz'],
      standby: ['hz'],
      isStray: false,
    },
    { title: 'is stray in the source of a plain move-out', primary: ['hz'], isStray: true },
    { title: 'is not stray in any other OCP after a plain move-out', primary: ['bj'], isStray: false },
  ])('$title', ({ target, primary, standby = [], isStray }) => {
    const builder = buildRequest({ ...PAYMENTS_WITH_STANDBY, target })
      .approve()
      .moveOut()
      .end('handed-off');
    builder.check({ ocps: primary }, [PAYMENTS]).check({ ocps: standby }, [REPLICA]);

    expect(listStrayPrimaries(builder.status).map(({ key }) => key)).toEqual(isStray ? [PAYMENTS] : []);
  });
});
