/**
 * What the steps and the hosts still show after a migration has turned back. `payments` has the host 11, and its
 * standby `replica` has another.
 */

import { describe, expect, it } from 'vitest';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { PAYMENTS, REPLICA } from '../../../support/domain/requests.ts';
import { PAYMENTS_WITH_STANDBY } from './status-examples.ts';

/** Lists the steps after the preparation. */
const listSteps = ({ status }: RequestBuilder) => status.steps.flat().slice(2);

function listHosts({ status: { hosts } }: RequestBuilder) {
  const getNames = (list: typeof hosts.deleted) => list.map(({ name }) => name);
  return {
    deleted: getNames(hosts.deleted),
    addedBack: getNames(hosts.addedBack),
    undeleted: getNames(hosts.undeleted),
  };
}

const beginReturn = (builder: RequestBuilder) =>
  builder.stall({ reason: 'rejected' }).chooseRecovery('roll-back');
const finishReturn = (builder: RequestBuilder, cluster = PAYMENTS) =>
  builder.startTask('takeover', { role: 'source', cluster }).completeTask();

function moveStandbyOut(): RequestBuilder {
  const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().start().startTask('move-out').completeTask();
  return builder.record({ type: 'hosts-deleted', clusters: [REPLICA], remainingHosts: [] });
}

const MOVED_OUT = { kind: 'move-out', state: 'done', movedOutKeys: [PAYMENTS] };
const HOST_DELETED = { kind: 'host-deletion', state: 'done', hosts: ['payments-a1'] };
const STILL_DELETED = { deleted: ['payments-a1'], addedBack: [], undeleted: [] };
const ADDED_BACK = { deleted: [], addedBack: ['payments-a1'], undeleted: [] };

describe('a cluster that is returned after its move-out', () => {
  it('keeps its steps and its deleted host while the return is open', () => {
    const builder = beginReturn(buildRequest().approve().moveOut());

    expect(listSteps(builder)).toEqual([MOVED_OUT, HOST_DELETED, { kind: 'rollback', state: 'current' }]);
    expect(listHosts(builder)).toEqual(STILL_DELETED);
  });

  it('does not have its host back after a failed return, even once that is handed off', () => {
    const builder = beginReturn(buildRequest().approve().moveOut());
    builder.startTask('takeover', { role: 'source' }).stall({ reason: 'task-failed' });
    expect(listHosts(builder)).toEqual(STILL_DELETED);

    expect(listHosts(builder.end('handed-off').check({ ocps: [] }))).toEqual(STILL_DELETED);
  });

  it('has its host back once the source manages it', () => {
    const builder = finishReturn(beginReturn(buildRequest().approve().moveOut()));
    builder.check({ ocps: ['hz'] }).end('rolled-back');

    expect(listSteps(builder)).toEqual([MOVED_OUT, HOST_DELETED, { kind: 'rollback', state: 'done' }]);
    expect(listHosts(builder)).toEqual(ADDED_BACK);
  });

  it('leaves the rollback open until the migration has ended, so that the bar is not full early', () => {
    const builder = finishReturn(beginReturn(buildRequest().approve().moveOut()));

    expect(listSteps(builder).at(-1)).toMatchObject({ kind: 'rollback', state: 'current' });
  });

  it('claims nothing about a host that was not seen deleted', () => {
    const builder = finishReturn(beginReturn(buildRequest().approve().moveOut({ deletesHosts: false })));
    builder.end('rolled-back');

    expect(listSteps(builder).map(({ kind }) => kind)).toEqual(['move-out', 'rollback']);
    expect(listHosts(builder)).toEqual({ deleted: [], addedBack: [], undeleted: [] });
  });

  it('claims no move-out that an operator has abandoned before the source confirmed it', () => {
    const builder = buildRequest().approve().start().startTask('move-out').stall({ reason: 'unreachable' });
    beginReturn(builder.chooseRecovery('roll-forward', { isOcpAbandoned: true }));

    expect(listSteps(builder).map(({ kind }) => kind)).toEqual(['rollback']);
  });
});

describe('a handed-off cluster', () => {
  const handOff = () => buildRequest().approve().moveOut().end('handed-off');

  it('counts as returned once a check finds it only in the source', () => {
    const builder = handOff().check({ ocps: ['hz'] });

    expect(listSteps(builder)).toMatchObject([MOVED_OUT, HOST_DELETED, { kind: 'rollback', state: 'done' }]);
    expect(listHosts(builder)).toEqual(ADDED_BACK);
  });

  it.each([{ ocps: [] }, { ocps: ['sh'] }, { ocps: ['hz', 'sh'] }])(
    'is not returned if found in $ocps',
    ({ ocps }) => {
      const builder = handOff().check({ ocps });

      expect(listSteps(builder).map(({ kind }) => kind)).not.toContain('rollback');
      expect(listHosts(builder)).toEqual(STILL_DELETED);
    },
  );

  it('is not returned if it has never left the source', () => {
    const builder = buildRequest().approve().start().startTask('move-out').stall({ reason: 'task-failed' });
    builder.end('handed-off').check({ ocps: ['hz'] });

    expect(listSteps(builder).map(({ kind }) => kind)).not.toContain('rollback');
  });
});

describe('a pair', () => {
  const STANDBY_RETURNED = [
    { kind: 'move-out', movedOutKeys: [REPLICA] },
    { kind: 'host-deletion', hosts: ['replica-a1'] },
    { kind: 'rollback', state: 'done' },
  ];

  it('names only the standby and its host if the primary has not left', () => {
    const builder = finishReturn(beginReturn(moveStandbyOut()), REPLICA).end('rolled-back');

    expect(listSteps(builder)).toMatchObject(STANDBY_RETURNED);
    expect(listHosts(builder)).toEqual({ deleted: [], addedBack: ['replica-a1'], undeleted: [] });
  });

  it("keeps the standby's steps if someone has aborted the primary's move-out", () => {
    const builder = finishReturn(beginReturn(moveStandbyOut()), REPLICA);
    builder.end('rolled-back', { cause: { code: 'move-out-aborted', ocp: 'hz', cluster: PAYMENTS } });

    expect(listSteps(builder)).toMatchObject(STANDBY_RETURNED);
  });

  it('is not returned if the standby is back after a hand-off, but the primary has moved on', () => {
    const builder = moveStandbyOut().stall({ reason: 'rejected' }).end('handed-off');
    builder.check({ ocps: ['hz'] }, [REPLICA]).check({ ocps: ['sh'] }, [PAYMENTS]);

    expect(listSteps(builder).map(({ kind }) => kind)).not.toContain('rollback');
  });

  it("has only the primary's host back while the standby's return is open", () => {
    const builder = finishReturn(
      beginReturn(buildRequest(PAYMENTS_WITH_STANDBY).approve().moveOut()),
      PAYMENTS,
    );

    expect(listHosts(builder)).toEqual({
      deleted: ['replica-a1'],
      addedBack: ['payments-a1'],
      undeleted: [],
    });
  });
});

it('names the deleted hosts while a takeover is stalled, but not while it runs as planned', () => {
  const builder = buildRequest().approve().moveOut();
  expect(listHosts(builder).deleted).toEqual([]);

  expect(listHosts(builder.stall({ reason: 'rejected' }))).toEqual(STILL_DELETED);
});

it('shows no move-out and no host if a failed move-out is rolled back', () => {
  const builder = buildRequest().approve().start().startTask('move-out').stall({ reason: 'task-failed' });
  builder
    .chooseRecovery('roll-back')
    .record({ type: 'operation-rolled-back', location: 'source' })
    .end('rolled-back');

  expect(listSteps(builder)).toEqual([{ kind: 'rollback', state: 'done' }]);
  expect(listHosts(builder)).toEqual({ deleted: [], addedBack: [], undeleted: [] });
});
