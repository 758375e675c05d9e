/** When each action is available, who may use it, and when it is denied. */

import { assert, expect, it } from 'vitest';
import {
  ACTIONS,
  type CurrentLocations,
  getAvailableActions,
} from '../../../../src/domain/actions/actions.ts';
import {
  type ActionInput,
  createVersionToken,
  type Denial,
  decideAction,
} from '../../../../src/domain/actions/decision.ts';
import type { Actor } from '../../../../src/domain/actions/permissions.ts';
import { ACTION_KINDS, type ActionKind } from '../../../../src/domain/events/events.ts';
import { followUpRefSchema } from '../../../../src/domain/events/follow-up-ref.ts';
import { applyEvent, type MigrationRequest } from '../../../../src/domain/request/request.ts';
import { buildLocations } from '../../../support/domain/migration-states.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import {
  ADA,
  buildApprovedEvent,
  EXAMPLE_SPEC,
  foldEventBodies,
  GRACE,
  PAYMENTS,
} from '../../../support/domain/requests.ts';
import { combine, splitList, testRule } from '../../../support/domain/rule-table.ts';

const play = (script: string) => playScript(script).request;
const unapproved = foldEventBodies([]);

const IMPORT = { kind: 'credential-import', cluster: PAYMENTS } as const;
const LINUS: Actor = { id: 'U0LINUS', isAdmin: false };

/** How a click differs from one by Linus on a current card. `seen` is the fresh observation of the migration at `index`. */
type ClickOverrides = Partial<ActionInput> & {
  actor?: Actor;
  index?: number;
  seen?: Partial<CurrentLocations>;
};

/** Returns the events of an accepted action, or its denial. */
function decide(
  request: MigrationRequest,
  kind: ActionKind,
  { actor = LINUS, index = 0, seen, ...input }: ClickOverrides = {},
) {
  const action = {
    kind,
    versionToken: createVersionToken(request, kind),
    reason: ' Not tonight ',
    followUps: [IMPORT],
    ...input,
  };
  const observations = new Map(seen && [[index, { locations: {}, clusters: [PAYMENTS], ...seen }]]);
  const decision = decideAction(request, action, actor, observations);
  return 'denial' in decision ? decision.denial : decision.events;
}

const ACCEPTED = expect.any(Array);

const OUTSIDER = { requesterDenial: 'not-in-channel', approverDenial: 'not-in-channel' } as const;

const PERMISSIONS: [string, Partial<Actor>, toApprove: Denial | undefined, toOperate: Denial | undefined][] =
  [
    ['the requester, even with every role', { id: ADA, isAdmin: true }, 'own-request', undefined],
    ['the requester, even without a role', { id: ADA, ...OUTSIDER }, 'own-request', undefined],
    ['a user who may only approve', { requesterDenial: 'not-on-allowlist' }, undefined, undefined],
    ['a user who may only request', { approverDenial: 'not-on-allowlist' }, 'not-on-allowlist', undefined],
    ['an administrator outside the channel', { isAdmin: true, ...OUTSIDER }, 'not-in-channel', undefined],
    ['anyone else outside the channel', OUTSIDER, 'not-in-channel', 'not-in-channel'],
  ];

testRule(
  'offers only the applicable actions, and accepts them only from the permitted users',
  (script) => {
    const request = play(script);
    const kinds = getAvailableActions(request);
    expect(ACTION_KINDS.filter((kind) => Array.isArray(decide(request, kind)))).toEqual(kinds);
    for (const [title, user, toApprove, toOperate] of PERMISSIONS)
      for (const kind of kinds) {
        const denial = kind === 'approve' || kind === 'reject' ? toApprove : toOperate;
        expect(decide(request, kind, { actor: { ...LINUS, ...user } }), `${kind} by ${title}`).toEqual(
          denial ?? ACCEPTED,
        );
      }
    return kinds;
  },
  [
    'two approvals: | approve, reject, cancel',
    'reminded | pause, cancel',
    'stall blocked | retry-blocked, pause, cancel',
    'send move-out source, reject | retry-blocked, pause, cancel',
    'send move-out source, stall outcome-unknown | resend, roll-back, hand-off',
    'moving-out | hand-off',
    'moving-out, stall unreachable | retry, roll-back, roll-forward, hand-off',
    'moving-out, operation-succeeded, stall listing-mismatch | hand-off',
    'moving-out, fail-task | retry, roll-back, skip, hand-off',
    'moving-out, fail-task irreversible | retry, skip, hand-off',
    'moving-out, fail-task unskippable | retry, roll-back, hand-off',
    'moving-out, fail-task, choose retry | hand-off',
    'moving-out, choose roll-back, fail-task | retry, roll-forward, hand-off',
    'move-out, stall hosts-not-deleted | take-over-anyway, roll-back, hand-off',
    'move-out, stall rejected | retry, roll-back, hand-off',
    'move-out, stall rejected, choose roll-back | hand-off',
    'move-out, stall managed-twice | hand-off',
    'move-out, taking-over, fail-task irreversible | retry, roll-back, skip, hand-off',
    'move-out, choose roll-back, stall rejected | retry, roll-forward, hand-off',
    'migrate | close-follow-ups',
    'settle |',
    'two approvals: closed rejected |',
    'paused, closed canceled |',
    'stall blocked, closed canceled |',
    'moving-out, fail-task, ended handed-off, check sh | close-follow-ups',
    'batch: moving-out | pause, cancel, hand-off',
    'batch, canary: moving-out | pause, cancel, hand-off',
    'batch: moving-out, paused | cancel, hand-off',
    'batch: migrate, paused | resume, cancel, close-follow-ups',
    'batch: moving-out, closed canceled | hand-off',
  ],
);

const CLICKS: Record<string, ClickOverrides> = {
  'current spec': { spec: EXAMPLE_SPEC, versionToken: '' },
  'by an approver': { actor: { ...LINUS, id: GRACE }, reason: '' },
  'without the source': {
    unreachableOcps: ['hz'],
    seen: { unreachableOcps: ['hz'], isOperationOcpUnreachable: true },
  },
  'roles switched': { seen: { locations: buildLocations('source'), clusters: [PAYMENTS, 'replica:1001'] } },
  unconfirmed: { seen: { isUnconfirmed: true } },
  'two are down': { seen: { unreachableOcps: ['hz', 'bj'] } },
  'in target': { seen: { locations: buildLocations('target') } },
  'in source': { seen: { locations: buildLocations('source') } },
  'blank reason': { reason: ' ' },
  'no reason': { reason: undefined },
  'other spec': { spec: { ...EXAMPLE_SPEC, target: 'bj' } },
  third: { index: 2 },
};
const parseKind = (name: string) => ACTION_KINDS.find((kind) => kind === name) ?? assert.fail(name);

testRule(
  'stores the events of an action, or denies it',
  (kind, script, click) =>
    decide(script ? play(script) : unapproved, parseKind(kind), combine(CLICKS, click)),
  [
    'approve | | current spec | approve approved',
    'approve | | other spec | stale-card',
    'reject | | | reject rejected Not tonight closed',
    'reject | | blank reason | reason-missing',
    'reject | | no reason | reason-missing',
    'cancel | reminded | by an approver | cancel canceled closed',
    'pause | batch: moving-out | | pause paused',
    'resume | paused | | resume resumed',
    'hand-off | batch: next, moving-out | | hand-off 1 handed-off ended',
    'skip | pair: moving-out, fail-task | roles switched | skip payments:1001, replica:1001 source 0 1, 2 recovery-chosen',
    'roll-back | moving-out, fail-task | | roll-back payments:1001 0 recovery-chosen',
    'roll-back | moving-out, stall unreachable | in target | action-unavailable',
    'roll-forward | moving-out, stall unreachable | without the source | roll-forward payments:1001 isOcpAbandoned 0 recovery-chosen hz',
    'retry | moving-out, stall unreachable | without the source | retry payments:1001 0 recovery-chosen hz',
    'retry | moving-out, stall unreachable | without the source, in source | retry payments:1001 source 0 recovery-chosen hz',
    'retry | moving-out, stall unreachable | without the source, two are down | stale-card',
    'retry | moving-out, stall unreachable | unconfirmed | observation-unconfirmed',
    'retry | batch: next, next, moving-out, stall unreachable | third, two are down | stale-card',
    'retry-blocked | reversed: stall blocked, next, next, stall blocked | third, in source | retry-blocked cards:1001 0 recovery-chosen, retry-blocked payments:1001 source 2 recovery-chosen',
    'retry-blocked | stall blocked | unconfirmed | observation-unconfirmed',
  ],
);

it.each([GRACE, LINUS.id])('stores no second approval by %s', (id) => {
  const request = applyEvent(play('three approvals:'), { ...buildApprovedEvent(), actor: LINUS.id });
  expect(decide(request, 'approve', { actor: { ...LINUS, id } })).toEqual([]);
});

testRule(
  'denies a click on a card from before a change',
  (name, before, change) => {
    const kind = parseKind(name);
    const request = play(`batch: ${before}, ${change}`);
    expect(decide(request, kind)).toEqual(ACCEPTED);
    return decide(request, kind, { versionToken: createVersionToken(play(`batch: ${before}`), kind) });
  },
  [
    'retry | moving-out, fail-task | fail-task | stale-card',
    'retry | next, stall blocked, previous, moving-out, fail-task | fail-task | stale-card',
    'resume | paused | migrate | stale-card',
    'cancel | reminded | send move-out source | stale-card',
    'hand-off | moving-out | ended migrated, next, moving-out | stale-card',
    'hand-off | moving-out, next, moving-out | previous, ended migrated | stale-card',
    'retry-blocked | stall blocked, next, stall blocked | previous, stall-cleared | stale-card',
    'retry-blocked | stall blocked | stall blocked wrong-password | stale-card',
  ],
);

testRule(
  'resumes without a confirmation only if nothing starts and Moveout was not down',
  (script) => ACTIONS.resume.isHarmless?.(playScript(script).request),
  ['stall blocked, paused | true', 'stall blocked, downtime | false'],
);

testRule(
  'closes the selected follow-ups that are open, and needs a reason to override an observation',
  (script, selected, reason) => {
    const followUps = splitList(selected).map((entry) => {
      const [kind, scope] = entry.split(' ');
      return followUpRefSchema.parse({ kind, scope, cluster: PAYMENTS });
    });
    const result = decide(play(script), 'close-follow-ups', { followUps, reason, versionToken: '' });
    return typeof result === 'string'
      ? result
      : result.map((event) => event.type === 'follow-ups-closed' && [event.followUps, event.reason]);
  },
  [
    'migrate, check none | credential-import | | credential-import payments:1001',
    'migrate, check sh | unmanaged, credential-import | | credential-import payments:1001',
    'migrate, check sh | unmanaged | Retired | action-unavailable',
    'migrate, check none | unmanaged, credential-import | | reason-missing',
    'migrate, check none | unmanaged | Retired | unmanaged payments:1001, Retired',
    'no target: move-out, ended moved-out, check none | unmanaged | | unmanaged payments:1001',
    'no target: move-out, ended moved-out | location-unknown | | reason-missing',
    'move-out, ended handed-off | hand-off | | hand-off payments:1001',
    'migrate, check hz+sh | managed-twice | | reason-missing',
    'migrate, check sh backups-off | backups-off pay | | reason-missing',
    'migrate, check sh backups-off | backups-off crm | Retired | action-unavailable',
  ],
);
