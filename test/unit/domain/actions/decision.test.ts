/**
 * What a click leads to: the events to store, or a denial. Unless a test says otherwise, Linus clicks, who holds every
 * role, and his card is current.
 */

import { describe, expect, it } from 'vitest';
import type { CurrentLocations } from '../../../../src/domain/actions/actions.ts';
import {
  type ActionInput,
  createVersionToken,
  decideAction,
} from '../../../../src/domain/actions/decision.ts';
import type { Actor } from '../../../../src/domain/actions/permissions.ts';
import type { ActionKind, ClusterLocations } from '../../../../src/domain/events/events.ts';
import type { FollowUpRef } from '../../../../src/domain/events/follow-up-ref.ts';
import { MAX_CLUSTERS_PER_REQUEST } from '../../../../src/domain/inventory/selection.ts';
import { LOYALTY_PROXY, MOVE_OUT_REQUESTED, PROXY, TWO_PROXIES } from '../../../support/domain/proxies.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import {
  ADA,
  buildClusterSpec,
  CARDS,
  GRACE,
  LOYALTY,
  PAYMENTS,
  REPLICA,
  THREE_MIGRATIONS,
  TWO_MIGRATIONS,
} from '../../../support/domain/requests.ts';

const LINUS: Actor = { id: 'U0LINUS', isAdmin: false };

const PAYMENTS_WITH_REPLICA = {
  migrations: [[buildClusterSpec({ name: 'replica', type: 'STANDBY' }), buildClusterSpec()]],
};

interface Click extends Partial<Omit<ActionInput, 'kind'>> {
  readonly actor?: Actor;
  /** What the OCPs report right before the decision, by migration index. */
  readonly observed?: Readonly<Record<number, CurrentLocations>>;
}

function decideClick({ request }: RequestBuilder, kind: ActionKind, options: Click = {}) {
  const { actor = LINUS, observed = {}, ...input } = options;
  const action = { kind, versionToken: createVersionToken(request, kind), ...input };
  const observations = new Map(Object.entries(observed).map(([index, seen]) => [Number(index), seen]));
  return decideAction(request, action, actor, observations);
}

describe('Approve', () => {
  it('is stored without a version token if the user has read the current spec', () => {
    const builder = buildRequest();

    expect(decideClick(builder, 'approve', { spec: builder.spec, versionToken: '' })).toEqual({
      kind: 'allowed',
      events: [{ action: 'approve', type: 'approved' }],
    });
  });

  it('is denied if the user has read a spec with another target', () => {
    const builder = buildRequest({ target: 'sh' });

    const decision = decideClick(builder, 'approve', { spec: { ...builder.spec, target: 'bj' } });

    expect(decision).toEqual({ kind: 'denied', denial: 'stale-card' });
  });

  it('is denied to the requester', () => {
    const decision = decideClick(buildRequest({ requester: ADA }), 'approve', {
      actor: { id: ADA, isAdmin: true },
    });

    expect(decision).toEqual({ kind: 'denied', denial: 'own-request' });
  });

  it.each([GRACE, LINUS.id])(
    'stores nothing if %s, one of two users who have approved, clicks again',
    (id) => {
      const builder = buildRequest({ requiredApprovals: 3 }).approve(GRACE).approve(LINUS.id);

      expect(decideClick(builder, 'approve', { actor: { id, isAdmin: false } })).toEqual({
        kind: 'allowed',
        events: [],
      });
    },
  );
});

describe('Reject', () => {
  it('closes the request with the trimmed reason', () => {
    expect(decideClick(buildRequest(), 'reject', { reason: ' Not tonight ' })).toEqual({
      kind: 'allowed',
      events: [{ action: 'reject', type: 'terminated', outcome: 'rejected', reason: 'Not tonight' }],
    });
  });

  it('is denied with a blank reason', () => {
    expect(decideClick(buildRequest(), 'reject', { reason: ' ' })).toEqual({
      kind: 'denied',
      denial: 'reason-missing',
    });
  });

  it('is denied without a reason', () => {
    expect(decideClick(buildRequest(), 'reject', { reason: undefined })).toEqual({
      kind: 'denied',
      denial: 'reason-missing',
    });
  });
});

describe('the controls of an approved request', () => {
  it('let a user who has approved it cancel it, without a reason', () => {
    const builder = buildRequest().approve(GRACE);

    expect(decideClick(builder, 'cancel', { actor: { id: GRACE, isAdmin: false }, reason: '' })).toEqual({
      kind: 'allowed',
      events: [{ action: 'cancel', type: 'terminated', outcome: 'canceled' }],
    });
  });

  it('are denied to a user who holds no role, with the reason for that', () => {
    const actor: Actor = { ...LINUS, requesterDenial: 'not-in-channel', approverDenial: 'not-in-channel' };

    expect(decideClick(buildRequest().approve(), 'cancel', { actor })).toEqual({
      kind: 'denied',
      denial: 'not-in-channel',
    });
  });

  it('pause the request as a whole, even while one of its migrations runs', () => {
    const builder = buildRequest(TWO_MIGRATIONS).approve().start().startTask('move-out');

    expect(decideClick(builder, 'pause')).toEqual({
      kind: 'allowed',
      events: [{ action: 'pause', type: 'paused' }],
    });
  });

  it('resume a paused request', () => {
    const builder = buildRequest().approve().pause();

    expect(decideClick(builder, 'resume')).toEqual({
      kind: 'allowed',
      events: [{ action: 'resume', type: 'resumed' }],
    });
  });

  it('hand off only the migration that is in progress, which is the second of three', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().nextMigration().start().startTask('move-out');

    expect(decideClick(builder, 'hand-off')).toEqual({
      kind: 'allowed',
      events: [{ action: 'hand-off', migrationIndex: 1, type: 'ended', outcome: 'handed-off' }],
    });
  });
});

// Its event records the migration's clusters and where they were just observed, which is `{}` without an observation.
describe('a recovery action', () => {
  const CHOICE = { type: 'recovery-chosen', migrationIndex: 0, clusters: [PAYMENTS], locations: {} };

  /** OCP allows only the second and the third of its failed subtasks to be skipped. */
  const failMoveOut = () =>
    buildRequest()
      .approve()
      .start()
      .startTask('move-out')
      .stall({
        reason: 'task-failed',
        task: {
          prohibitRollback: false,
          subtasks: [
            { id: 81, name: 'Check cluster', prohibitSkip: true },
            { id: 82, name: 'Uninstall agent' },
            { id: 83, name: 'Clean up' },
          ],
        },
      });
  const loseSourceDuringMoveOut = () =>
    buildRequest().approve().start().startTask('move-out').stall({ reason: 'unreachable' });

  it('stores the subtasks that OCP allows to be skipped, if it is Skip Failed Step', () => {
    expect(decideClick(failMoveOut(), 'skip')).toEqual({
      kind: 'allowed',
      events: [{ ...CHOICE, action: 'skip', skip: [82, 83] }],
    });
  });

  it('stores no subtasks to skip if it is a rollback', () => {
    expect(decideClick(failMoveOut(), 'roll-back')).toEqual({
      kind: 'allowed',
      events: [{ ...CHOICE, action: 'roll-back' }],
    });
  });

  it("stores the observed order after a role switch, and each cluster's location under its own key", () => {
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve().start();
    builder.startTask('move-out', { cluster: REPLICA }).stall({ reason: 'task-failed' });
    // `payments` has become the standby, so it now comes first.
    const clusters = [PAYMENTS, REPLICA];
    const locations: ClusterLocations = { [REPLICA]: 'none', [PAYMENTS]: 'source' };

    expect(decideClick(builder, 'retry', { observed: { 0: { clusters, locations } } })).toEqual({
      kind: 'allowed',
      events: [{ ...CHOICE, action: 'retry', clusters, locations }],
    });
  });

  // The source would take over a cluster that the target already manages.
  it('is denied if it is a rollback, and the target turns out to have the cluster', () => {
    const seen: CurrentLocations = { clusters: [PAYMENTS], locations: { [PAYMENTS]: 'target' } };

    const decision = decideClick(loseSourceDuringMoveOut(), 'roll-back', { observed: { 0: seen } });

    expect(decision).toEqual({ kind: 'denied', denial: 'action-unavailable' });
  });

  it('is denied while an unexpected observation is too new to be trusted', () => {
    const seen = { clusters: [PAYMENTS], locations: {}, isUnconfirmed: true };

    const decision = decideClick(loseSourceDuringMoveOut(), 'retry', { observed: { 0: seen } });

    expect(decision).toEqual({ kind: 'denied', denial: 'observation-unconfirmed' });
  });

  describe('while the source is unreachable', () => {
    const SOURCE_IS_DOWN = {
      clusters: [PAYMENTS],
      locations: {},
      unreachableOcps: ['hz'],
      isOperationOcpUnreachable: true,
    };

    it('waives the source and abandons its move-out if the operator goes on to the takeover', () => {
      const decision = decideClick(loseSourceDuringMoveOut(), 'roll-forward', {
        unreachableOcps: ['hz'],
        observed: { 0: SOURCE_IS_DOWN },
      });

      expect(decision).toEqual({
        kind: 'allowed',
        events: [{ ...CHOICE, action: 'roll-forward', waivedOcps: ['hz'], isOcpAbandoned: true }],
      });
    });

    it('waives the source, but does not abandon its move-out, if the operator only retries', () => {
      const decision = decideClick(loseSourceDuringMoveOut(), 'retry', {
        unreachableOcps: ['hz'],
        observed: { 0: SOURCE_IS_DOWN },
      });

      expect(decision).toEqual({
        kind: 'allowed',
        events: [{ ...CHOICE, action: 'retry', waivedOcps: ['hz'] }],
      });
    });

    it('is accepted with its waiver if the source has responded since the confirmation', () => {
      const locations: ClusterLocations = { [PAYMENTS]: 'source' };

      const decision = decideClick(loseSourceDuringMoveOut(), 'retry', {
        unreachableOcps: ['hz'],
        observed: { 0: { clusters: [PAYMENTS], locations } },
      });

      expect(decision).toEqual({
        kind: 'allowed',
        events: [{ ...CHOICE, action: 'retry', locations, waivedOcps: ['hz'] }],
      });
    });

    it('is denied if another OCP is down too, which the confirmation did not name', () => {
      const decision = decideClick(loseSourceDuringMoveOut(), 'retry', {
        unreachableOcps: ['hz'],
        observed: { 0: { clusters: [PAYMENTS], locations: {}, unreachableOcps: ['hz', 'bj'] } },
      });

      expect(decision).toEqual({ kind: 'denied', denial: 'stale-card' });
    });

    it('is denied in the third migration of a batch too, if the confirmation did not name the source', () => {
      const builder = buildRequest(THREE_MIGRATIONS).approve().nextMigration().nextMigration();
      builder.start().startTask('move-out').stall({ reason: 'unreachable' });

      const decision = decideClick(builder, 'retry', {
        observed: { 2: { clusters: [CARDS], locations: {}, unreachableOcps: ['hz'] } },
      });

      expect(decision).toEqual({ kind: 'denied', denial: 'stale-card' });
    });
  });
});

describe('the retry of blocked migrations', () => {
  it('stores one choice for each blocked migration, with only its own observation', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().stall({ reason: 'blocked' });
    builder.nextMigration().nextMigration().stall({ reason: 'blocked' });

    const decision = decideClick(builder, 'retry-blocked', {
      observed: { 2: { clusters: [CARDS], locations: { [CARDS]: 'source' } } },
    });

    const choice = { type: 'recovery-chosen', action: 'retry-blocked' };
    expect(decision).toEqual({
      kind: 'allowed',
      events: [
        { ...choice, migrationIndex: 0, clusters: [PAYMENTS], locations: {} },
        { ...choice, migrationIndex: 2, clusters: [CARDS], locations: { [CARDS]: 'source' } },
      ],
    });
  });

  it('is denied while an unexpected observation of one of them is too new to be trusted', () => {
    const builder = buildRequest(TWO_MIGRATIONS).approve().stall({ reason: 'blocked' });
    builder.nextMigration().stall({ reason: 'blocked' });

    const decision = decideClick(builder, 'retry-blocked', {
      observed: {
        0: { clusters: [PAYMENTS], locations: { [PAYMENTS]: 'source' } },
        1: { clusters: [LOYALTY], locations: { [LOYALTY]: 'none' }, isUnconfirmed: true },
      },
    });

    expect(decision).toEqual({ kind: 'denied', denial: 'observation-unconfirmed' });
  });
});

describe('Continue Without Backups', () => {
  const CHOICE = { type: 'recovery-chosen', action: 'skip-backups', locations: {} };

  function stallSecondOfThreeOnBackups(): RequestBuilder {
    const builder = buildRequest(THREE_MIGRATIONS).approve().migrate().nextMigration();
    return builder.moveOut().takeOver().stall({ reason: 'backups-failed' });
  }

  it('concerns only the stalled migration by default', () => {
    expect(decideClick(stallSecondOfThreeOnBackups(), 'skip-backups', { coversRest: false })).toStrictEqual({
      kind: 'allowed',
      events: [{ ...CHOICE, migrationIndex: 1, clusters: [LOYALTY] }],
    });
  });

  it('covers the rest of the request if the operator asks for that', () => {
    expect(decideClick(stallSecondOfThreeOnBackups(), 'skip-backups', { coversRest: true })).toEqual({
      kind: 'allowed',
      events: [{ ...CHOICE, migrationIndex: 1, clusters: [LOYALTY], coversRest: true }],
    });
  });
});

// A button's version token stands for what its action would affect. If that has changed, the user has not seen it.
describe('a click on an outdated card', () => {
  interface DecisionCase {
    readonly title: string;
    readonly kind: ActionKind;
    /** What happens to an approved batch of three migrations before the card is rendered, and afterward. */
    readonly beforeRendering: (builder: RequestBuilder) => unknown;
    readonly afterRendering: (builder: RequestBuilder) => unknown;
  }

  it.each<DecisionCase>([
    {
      title: 'Retry is denied if the task has failed again since',
      kind: 'retry',
      beforeRendering: (builder) => builder.startTask('move-out').stall({ reason: 'task-failed' }),
      afterRendering: (builder) => builder.stall({ reason: 'task-failed' }),
    },
    {
      title: 'Retry is denied after a new failure, even if another migration has an older one',
      kind: 'retry',
      beforeRendering: (builder) => {
        builder.nextMigration().stall({ reason: 'blocked' });
        builder.previousMigration().startTask('move-out').stall({ reason: 'task-failed' });
      },
      afterRendering: (builder) => builder.stall({ reason: 'task-failed' }),
    },
    {
      title: 'Resume is denied if one of the waiting migrations has ended since',
      kind: 'resume',
      beforeRendering: (builder) => builder.pause(),
      afterRendering: (builder) => builder.migrate(),
    },
    {
      title: 'Cancel is denied if a migration has started since, which it would no longer stop',
      kind: 'cancel',
      beforeRendering: (builder) => builder.recordLifecycle({ type: 'reminded' }),
      afterRendering: (builder) => builder.send('move-out'),
    },
    {
      title: 'Cancel is denied if it would now stop the second migration instead of the third',
      kind: 'cancel',
      beforeRendering: (builder) => builder.startTask('move-out').nextMigration().send('move-out'),
      afterRendering: (builder) => {
        // The second migration waits again, and the third no longer does. The first is still running.
        builder.rejectOperation().chooseRecovery('retry-blocked');
        builder.nextMigration().end('not-migrated');
      },
    },
    {
      title: 'a hand-off is denied if it would now end the next migration',
      kind: 'hand-off',
      beforeRendering: (builder) => builder.startTask('move-out'),
      afterRendering: (builder) => builder.end('migrated').nextMigration().startTask('move-out'),
    },
    {
      title: 'a hand-off is denied if it would now end the other of two running migrations',
      kind: 'hand-off',
      beforeRendering: (builder) => builder.startTask('move-out').nextMigration().startTask('move-out'),
      afterRendering: (builder) => builder.previousMigration().end('migrated'),
    },
    {
      title: 'the retry of two blocked migrations is denied if one is no longer blocked',
      kind: 'retry-blocked',
      beforeRendering: (builder) => {
        builder.stall({ reason: 'blocked' });
        builder.nextMigration().stall({ reason: 'blocked' });
      },
      afterRendering: (builder) => builder.previousMigration().record({ type: 'stall-cleared' }),
    },
    {
      title: 'the retry of a blocked migration is denied if it now has another blocker',
      kind: 'retry-blocked',
      beforeRendering: (builder) => builder.stall({ reason: 'blocked' }),
      afterRendering: (builder) => builder.stall({ reason: 'blocked', failure: { kind: 'wrong-password' } }),
    },
  ])('$title', ({ kind, beforeRendering, afterRendering }) => {
    const builder = buildRequest(THREE_MIGRATIONS).approve();
    beforeRendering(builder);
    const oldToken = createVersionToken(builder.request, kind);

    afterRendering(builder);

    expect(decideClick(builder, kind, { versionToken: oldToken })).toEqual({
      kind: 'denied',
      denial: 'stale-card',
    });
    // The same click on a current card is accepted.
    expect(decideClick(builder, kind)).toEqual({ kind: 'allowed', events: expect.any(Array) });
  });
});

describe("a button's version token", () => {
  // Cancel would still stop the same migration.
  it('stays valid if a migration was blocked after the card was rendered, but has recovered by itself', () => {
    const builder = buildRequest().approve();
    const oldToken = createVersionToken(builder.request, 'cancel');

    builder.stall({ reason: 'unreachable' }).record({ type: 'stall-cleared' });

    expect(decideClick(builder, 'cancel', { versionToken: oldToken })).toMatchObject({
      events: [{ type: 'terminated', outcome: 'canceled' }],
    });
  });

  it("fits into the 150 characters that Slack allows for a menu option's value, even in the largest request", () => {
    const migrations = Array.from({ length: MAX_CLUSTERS_PER_REQUEST }, (_, index) => [
      buildClusterSpec({ name: `cluster${index}` }),
    ]);
    const { request } = buildRequest({ migrations }).approve();

    expect(createVersionToken(request, 'cancel').length).toBeLessThanOrEqual(150);
  });
});

// Overriding what Moveout observes needs a reason. Confirming what only a user can know does not.
// A migrated cluster has the credential import open. It is also `unmanaged` while its last check lists no OCP.
describe('Close Follow-Ups', () => {
  const IMPORT: FollowUpRef = { kind: 'credential-import', cluster: PAYMENTS };
  const UNMANAGED_CLUSTER: FollowUpRef = { kind: 'unmanaged', cluster: PAYMENTS };
  const CLOSED = { action: 'close-follow-ups', type: 'follow-ups-closed' };

  const migrate = () => buildRequest().approve().migrate();

  /** Follow-ups are closed by name, so the button carries no version token. */
  const close = (builder: RequestBuilder, followUps: FollowUpRef[], reason = '') =>
    decideClick(builder, 'close-follow-ups', { followUps, reason, versionToken: '' });

  it('closes only the credential import, without a reason, although the cluster is also unmanaged', () => {
    const builder = migrate().check({ ocps: [] });

    expect(close(builder, [IMPORT])).toEqual({
      kind: 'allowed',
      events: [{ ...CLOSED, followUps: [IMPORT], reason: '' }],
    });
  });

  it('leaves out a selected follow-up that has been fixed since, and needs no reason for it', () => {
    const builder = migrate().check({ ocps: ['sh'] });

    expect(close(builder, [UNMANAGED_CLUSTER, IMPORT])).toEqual({
      kind: 'allowed',
      events: [{ ...CLOSED, followUps: [IMPORT], reason: '' }],
    });
  });

  it('is denied if the only selected follow-up has been fixed since', () => {
    const builder = migrate().check({ ocps: ['sh'] });

    expect(close(builder, [UNMANAGED_CLUSTER], 'Retired')).toEqual({
      kind: 'denied',
      denial: 'action-unavailable',
    });
  });

  it('needs a reason if one of the selected follow-ups is an unmanaged cluster', () => {
    const builder = migrate().check({ ocps: [] });

    expect(close(builder, [UNMANAGED_CLUSTER, IMPORT])).toEqual({ kind: 'denied', denial: 'reason-missing' });
  });

  it('closes the follow-up of an unmanaged cluster with a reason', () => {
    const builder = migrate().check({ ocps: [] });

    expect(close(builder, [UNMANAGED_CLUSTER], 'Retired')).toEqual({
      kind: 'allowed',
      events: [{ ...CLOSED, followUps: [UNMANAGED_CLUSTER], reason: 'Retired' }],
    });
  });

  it('needs no reason for an unmanaged cluster without a target, whose new OCP Moveout may not see', () => {
    const builder = buildRequest({ target: undefined }).approve().migrate().check({ ocps: [] });

    expect(close(builder, [UNMANAGED_CLUSTER])).toEqual({
      kind: 'allowed',
      events: [{ ...CLOSED, followUps: [UNMANAGED_CLUSTER], reason: '' }],
    });
  });

  it('needs a reason for a location that no check has shown yet, even without a target', () => {
    const builder = buildRequest({ target: undefined }).approve().moveOut().end('moved-out');

    const decision = close(builder, [{ kind: 'location-unknown', cluster: PAYMENTS }]);

    expect(decision).toEqual({ kind: 'denied', denial: 'reason-missing' });
  });

  it('needs no reason to confirm the end of a hand-off', () => {
    const builder = buildRequest().approve().moveOut().end('handed-off');
    const followUps: FollowUpRef[] = [{ kind: 'hand-off', cluster: PAYMENTS }];

    expect(close(builder, followUps)).toEqual({
      kind: 'allowed',
      events: [{ ...CLOSED, followUps, reason: '' }],
    });
  });

  it('needs a reason for a cluster that two OCPs manage', () => {
    const builder = migrate().check({ ocps: ['hz', 'sh'] });

    const decision = close(builder, [{ kind: 'managed-twice', cluster: PAYMENTS }]);

    expect(decision).toEqual({ kind: 'denied', denial: 'reason-missing' });
  });

  it('needs a reason for backups that are off', () => {
    const builder = migrate().check({ backups: { pay: { kind: 'unsent' } } });

    const decision = close(builder, [{ kind: 'backups-off', cluster: PAYMENTS, scope: 'pay' }]);

    expect(decision).toEqual({ kind: 'denied', denial: 'reason-missing' });
  });

  // Only `pay` has a follow-up, so there is none to close for `crm`.
  it("is denied for one tenant's backups if only those of another are off", () => {
    const builder = migrate().check({ backups: { pay: { kind: 'unsent' } } });

    const decision = close(builder, [{ kind: 'backups-off', cluster: PAYMENTS, scope: 'crm' }], 'Retired');

    expect(decision).toEqual({ kind: 'denied', denial: 'action-unavailable' });
  });
});

describe('Close Follow-Ups for an OBProxy', () => {
  const first: FollowUpRef = { kind: 'obproxy-move', proxy: PROXY.name };
  const second: FollowUpRef = { kind: 'obproxy-move', proxy: LOYALTY_PROXY.name };
  const startSecondMigration = () => buildRequest(TWO_PROXIES).approve().migrate().nextMigration().moveOut();

  it('is not offered while the only follow-up awaits its migration', () => {
    const { status } = buildRequest(TWO_PROXIES).approve().record(MOVE_OUT_REQUESTED);

    expect(status.actions.map(({ kind }) => kind)).not.toContain('close-follow-ups');
  });

  it('is denied while its migration runs, even with a reason', () => {
    const decision = decideClick(startSecondMigration(), 'close-follow-ups', {
      followUps: [second],
      reason: 'Done',
    });

    expect(decision).toEqual({ kind: 'denied', denial: 'action-unavailable' });
  });

  it('closes only the one whose migration has ended, and needs no reason', () => {
    const decision = decideClick(startSecondMigration(), 'close-follow-ups', { followUps: [first, second] });

    expect(decision).toMatchObject({ kind: 'allowed', events: [{ followUps: [first] }] });
  });
});
