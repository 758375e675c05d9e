/**
 * Two questions about the clusters whose migration from OCP hz to OCP sh has ended: which ones someone must still bring
 * into their new OCP (the misplaced ones), and which ones have a tenant whose backups are off.
 */

import { describe, expect, it } from 'vitest';
import { hasBackupsOff, listMisplacedClusters } from '../../../../src/domain/status/status.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { LOYALTY, PAYMENTS, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';

/** Returns the keys of the clusters that answer each question. */
function findUnfinishedClusters({ status }: RequestBuilder) {
  return {
    misplaced: listMisplacedClusters(status).map(({ key }) => key),
    withBackupsOff: status.clusters.map(({ key }) => key).filter((key) => hasBackupsOff(status, key)),
  };
}

describe('the misplaced clusters', () => {
  it('include a migrated one that a check finds in no OCP, but not the queued ones', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().migrate().check({ ocps: [] });

    expect(findUnfinishedClusters(builder)).toEqual({ misplaced: [PAYMENTS], withBackupsOff: [] });
  });

  it('include one that was handed off and is still in the source', () => {
    const builder = buildRequest().approve().start().startTask('move-out').end('handed-off');
    builder.check({ ocps: ['hz'], hasLeft: false });

    expect(findUnfinishedClusters(builder)).toEqual({ misplaced: [PAYMENTS], withBackupsOff: [] });
  });

  it('do not include one that was handed off and has reached the target', () => {
    const builder = buildRequest()
      .approve()
      .start()
      .startTask('move-out')
      .end('handed-off')
      .check({ ocps: ['sh'] });

    expect(findUnfinishedClusters(builder)).toEqual({ misplaced: [], withBackupsOff: [] });
  });
});

describe('the clusters whose backups are off', () => {
  const backups = { pay: { kind: 'unsent' } } as const;

  it("include one that lacks a tenant's strategy after a rollback, which is not misplaced in the source", () => {
    const builder = buildRequest()
      .approve()
      .moveOut()
      .end('rolled-back')
      .check({ ocps: ['hz'], backups });

    expect(findUnfinishedClusters(builder)).toEqual({ misplaced: [], withBackupsOff: [PAYMENTS] });
  });

  it('still include one whose follow-up a user has closed, because that does not turn the backups on', () => {
    const builder = buildRequest()
      .approve()
      .migrate()
      .check({ backups })
      .closeFollowUps({ kind: 'backups-off' });

    expect(findUnfinishedClusters(builder)).toEqual({ misplaced: [], withBackupsOff: [PAYMENTS] });
  });

  it('are only those of a batch whose own check found a strategy missing', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().migrate();
    builder.nextMigration().migrate().check({ backups });

    expect(findUnfinishedClusters(builder)).toEqual({ misplaced: [], withBackupsOff: [LOYALTY] });
  });
});
