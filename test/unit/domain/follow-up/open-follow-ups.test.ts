/**
 * What the clusters of a request still lack after their migrations.
 *
 * That cluster has a backup strategy. Leaving the source costs it that strategy and its credentials, even if it
 * returns.
 *
 * Follow-ups are listed by urgency: the location, then missing backups, and last the routine ones, which are the
 * hand-off, the credential import and the backup check.
 */

import { describe, expect, it } from 'vitest';
import type { StrategyState } from '../../../../src/domain/backup/strategy-state.ts';
import type { FollowUpRef } from '../../../../src/domain/events/follow-up-ref.ts';
import { listFollowUps } from '../../../../src/domain/follow-up/open-follow-ups.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import {
  buildClusterSpec,
  CARDS,
  GRACE,
  LOYALTY,
  PAYMENTS,
  THREE_MIGRATIONS,
  TWO_MIGRATIONS,
} from '../../../support/domain/requests.ts';

/** What a check can find of the strategy of the tenant `pay`. */
const PAY_IS_ON: Record<string, StrategyState> = { pay: { kind: 'on' } };
const PAY_IS_OFF: Record<string, StrategyState> = { pay: { kind: 'unsent' } };
const PAY_IS_UNREADABLE: Record<string, StrategyState> = { pay: { kind: 'unreadable' } };

const listOpen = ({ request }: RequestBuilder) => listFollowUps(request);

/** Runs the current migration, and confirms its credential import, so that it has no follow-up. */
function migrateAndImport(builder: RequestBuilder): RequestBuilder {
  return builder.migrate().closeFollowUps({ kind: 'credential-import' });
}

describe('a cluster whose migration is running', () => {
  it('has no follow-up while it is unmanaged, because Moveout is still taking care of it', () => {
    expect(listOpen(buildRequest().approve().moveOut())).toEqual([]);
  });

  it('has no follow-up without a target until its move-out is confirmed', () => {
    expect(listOpen(buildRequest({ target: undefined }).approve().start().startTask('move-out'))).toEqual([]);
  });

  it('needs its backups set up as soon as it has left without a target, because Moveout never restores them', () => {
    expect(listOpen(buildRequest({ target: undefined }).approve().moveOut())).toEqual([
      { kind: 'backup-setup', cluster: PAYMENTS, ocps: [] },
    ]);
  });
});

describe('a cluster whose migration was canceled before its start', () => {
  it('has no follow-up if nothing has touched it', () => {
    expect(listOpen(buildRequest().approve().cancel())).toEqual([]);
  });

  it('needs a check, its backups and its credentials if it had left the source and returned', () => {
    const builder = buildRequest().approve().record({ type: 'cluster-returned', cluster: PAYMENTS }).cancel();

    expect(listOpen(builder)).toEqual([
      { kind: 'location-unknown', cluster: PAYMENTS, ocps: [] },
      { kind: 'backup-setup', cluster: PAYMENTS, ocps: [] },
      { kind: 'credential-import', cluster: PAYMENTS, ocps: [] },
    ]);
  });

  it('needs an OCP, its backups and its credentials if a check finds that it has left', () => {
    const builder = buildRequest().approve().cancel().check({ ocps: [], hasLeft: true });

    expect(listOpen(builder)).toEqual([
      { kind: 'unmanaged', cluster: PAYMENTS, ocps: [] },
      { kind: 'backup-setup', cluster: PAYMENTS, ocps: [] },
      { kind: 'credential-import', cluster: PAYMENTS, ocps: [] },
    ]);
  });

  it('is managed twice, but has lost nothing, if the target has it although it never left the source', () => {
    const builder = buildRequest().approve().cancel();
    builder.check({ ocps: ['hz', 'sh'], hasLeft: false });

    expect(listOpen(builder)).toEqual([{ kind: 'managed-twice', cluster: PAYMENTS, ocps: ['hz', 'sh'] }]);
  });
});

describe('a migrated cluster', () => {
  it('has an unknown location until its first check, and needs its credentials', () => {
    const builder = buildRequest().approve().moveOut().takeOver().end('migrated');

    expect(listOpen(builder)).toEqual([
      { kind: 'location-unknown', cluster: PAYMENTS, ocps: [] },
      { kind: 'credential-import', cluster: PAYMENTS, ocps: [] },
    ]);
  });

  it('has an unknown location again if the latest check cannot tell which OCPs manage it', () => {
    const builder = buildRequest().approve().migrate().check({ ocps: undefined });

    expect(listOpen(builder)).toEqual([
      { kind: 'location-unknown', cluster: PAYMENTS, ocps: [] },
      { kind: 'credential-import', cluster: PAYMENTS, ocps: [] },
    ]);
  });

  it('needs its credentials, and a user to check that backups run, if it has an active schedule', () => {
    const builder = buildRequest().approve().migrate().check({ backups: PAY_IS_ON });

    expect(listOpen(builder)).toEqual([
      { kind: 'credential-import', cluster: PAYMENTS, ocps: ['sh'] },
      { kind: 'backup-check', cluster: PAYMENTS, ocps: ['sh'] },
    ]);
  });

  it('has no follow-up once its credentials are imported, if it has no active schedule', () => {
    expect(listOpen(migrateAndImport(buildRequest().approve()))).toEqual([]);
  });
});

describe('a cluster that was rolled back', () => {
  it('needs its credentials and its missing strategy in the source if it had left', () => {
    const builder = buildRequest().approve().moveOut().end('rolled-back');
    builder.check({ ocps: ['hz'], hasLeft: false, backups: PAY_IS_OFF });

    // Moveout saw the cluster leave, even if the check cannot tell.
    expect(listOpen(builder)).toEqual([
      { kind: 'backups-off', cluster: PAYMENTS, scope: 'pay', ocps: ['hz'] },
      { kind: 'credential-import', cluster: PAYMENTS, ocps: ['hz'] },
    ]);
  });

  it.each([
    { inTarget: true, inSource: false, kind: 'backup-check' },
    { inTarget: false, inSource: true, kind: 'first-backup' },
  ])(
    "needs the $kind that the source's version calls for, although the target's differs",
    ({ inTarget, inSource, kind }) => {
      const backups = { ...buildClusterSpec().backups, needsFirstBackup: inTarget || undefined };
      const builder = buildRequest({ migrations: [[buildClusterSpec({ backups })]] })
        .approve()
        .moveOut()
        .end('rolled-back');
      builder.check({ ocps: ['hz'], backups: PAY_IS_ON, needsFirstBackup: inSource });
      builder.closeFollowUps({ kind: 'credential-import' });

      expect(listOpen(builder)).toEqual([{ kind, cluster: PAYMENTS, ocps: ['hz'] }]);
    },
  );

  it('needs only a check of its location if its move-out never finished', () => {
    const builder = buildRequest().approve().start().startTask('move-out').end('rolled-back');

    expect(listOpen(builder)).toEqual([{ kind: 'location-unknown', cluster: PAYMENTS, ocps: [] }]);
  });

  it('has no follow-up once a check shows that it never left the source', () => {
    const builder = buildRequest().approve().start().startTask('move-out').end('rolled-back');
    builder.check({ ocps: ['hz'], hasLeft: false });

    expect(listOpen(builder)).toEqual([]);
  });
});

describe('a cluster that was handed off during its move-out', () => {
  const handOff = () => buildRequest().approve().start().startTask('move-out').end('handed-off');

  it('needs only the confirmation that the operator has finished if it never left the source', () => {
    const builder = handOff().check({ ocps: ['hz'], hasLeft: false });

    expect(listOpen(builder)).toEqual([{ kind: 'hand-off', cluster: PAYMENTS, ocps: ['hz'] }]);
  });

  it('also has follow-ups for its unreadable strategy and its credentials if the target has it', () => {
    const builder = handOff().check({ ocps: ['sh'], hasLeft: true, backups: PAY_IS_UNREADABLE });

    expect(listOpen(builder)).toEqual([
      { kind: 'backups-unknown', cluster: PAYMENTS, scope: 'pay', ocps: ['sh'] },
      { kind: 'hand-off', cluster: PAYMENTS, ocps: ['sh'] },
      { kind: 'credential-import', cluster: PAYMENTS, ocps: ['sh'] },
    ]);
  });

  it('needs its backups set up if it is in no OCP where Moveout could check them', () => {
    const builder = handOff().check({ ocps: [], hasLeft: true });

    expect(listOpen(builder)).toContainEqual({ kind: 'backup-setup', cluster: PAYMENTS, ocps: [] });
  });
});

describe('the follow-ups of a batch, which are sorted by urgency instead of by cluster,', () => {
  it('have a cluster that is managed twice before an unmanaged one, and an unknown location last', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve();
    migrateAndImport(builder).check({ ocps: undefined }).nextMigration();
    migrateAndImport(builder).check({ ocps: [] }).nextMigration();
    migrateAndImport(builder).check({ ocps: ['hz', 'sh'] });

    expect(listOpen(builder)).toEqual([
      { kind: 'managed-twice', cluster: CARDS, ocps: ['hz', 'sh'] },
      { kind: 'unmanaged', cluster: LOYALTY, ocps: [] },
      { kind: 'location-unknown', cluster: PAYMENTS, ocps: [] },
    ]);
  });

  it('have backups that are off before unknown ones, and the routine check of active ones last', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve();
    migrateAndImport(builder).check({ backups: PAY_IS_UNREADABLE }).nextMigration();
    migrateAndImport(builder).check({ backups: PAY_IS_ON }).nextMigration();
    migrateAndImport(builder).check({ backups: PAY_IS_OFF });

    expect(listOpen(builder)).toEqual([
      { kind: 'backups-off', cluster: CARDS, scope: 'pay', ocps: ['sh'] },
      { kind: 'backups-unknown', cluster: PAYMENTS, scope: 'pay', ocps: ['sh'] },
      { kind: 'backup-check', cluster: LOYALTY, ocps: ['sh'] },
    ]);
  });
});

describe('a follow-up that a user has closed', () => {
  const PAY_BACKUPS_OFF = { kind: 'backups-off', cluster: PAYMENTS, scope: 'pay' } as const;

  function close(builder: RequestBuilder, followUp: FollowUpRef): RequestBuilder {
    return builder.recordLifecycle(
      { type: 'follow-ups-closed', followUps: [followUp], reason: 'Agreed' },
      GRACE,
    );
  }

  const migrateWithPayOff = () => migrateAndImport(buildRequest().approve()).check({ backups: PAY_IS_OFF });

  it('stays closed while later checks find the same', () => {
    const builder = migrateAndImport(buildRequest().approve()).check({ ocps: [] });
    close(builder, { kind: 'unmanaged', cluster: PAYMENTS });

    builder.check({ ocps: [] });

    expect(listOpen(builder)).toEqual([]);
  });

  it('opens again if the cluster is seen in an OCP, and then is unmanaged once more', () => {
    const builder = migrateAndImport(buildRequest().approve()).check({ ocps: [] });
    close(builder, { kind: 'unmanaged', cluster: PAYMENTS });

    builder.check({ ocps: ['sh'] }).check({ ocps: [] });

    expect(listOpen(builder)).toEqual([{ kind: 'unmanaged', cluster: PAYMENTS, ocps: [] }]);
  });

  it("is no longer listed, although the tenant's backups are still off", () => {
    expect(listOpen(close(migrateWithPayOff(), PAY_BACKUPS_OFF))).toEqual([]);
  });

  it('does not close the same kind of follow-up for another tenant', () => {
    const builder = close(migrateWithPayOff(), { ...PAY_BACKUPS_OFF, scope: 'crm' });

    expect(listOpen(builder)).toEqual([{ ...PAY_BACKUPS_OFF, ocps: ['sh'] }]);
  });

  it('does not close another kind of follow-up for the same tenant', () => {
    const builder = close(migrateWithPayOff(), PAY_BACKUPS_OFF);

    builder.check({ backups: PAY_IS_UNREADABLE });

    expect(listOpen(builder)).toEqual([
      { kind: 'backups-unknown', cluster: PAYMENTS, scope: 'pay', ocps: ['sh'] },
    ]);
  });

  it("opens again if the tenant's backups are seen on, and then off once more", () => {
    const builder = close(migrateWithPayOff(), PAY_BACKUPS_OFF);

    builder.check({ backups: PAY_IS_ON }).check({ backups: PAY_IS_OFF });

    expect(listOpen(builder)).toEqual([{ ...PAY_BACKUPS_OFF, ocps: ['sh'] }]);
  });

  it('does not close the same kind of follow-up for another cluster', () => {
    const builder = buildRequest(TWO_MIGRATIONS).approve().migrate();
    close(builder, { kind: 'credential-import', cluster: PAYMENTS });

    builder
      .nextMigration()
      .migrate()
      .check({ ocps: ['bj'] });

    expect(listOpen(builder)).toEqual([{ kind: 'credential-import', cluster: LOYALTY, ocps: ['bj'] }]);
  });
});
