/**
 * The text of confirmation modals. Before a user sends a cluster to an OCP, Moveout checks that no other
 * OCP manages it, and the modal names the OCPs that are unreachable.
 */
import { expect, it } from 'vitest';
import type { ActionKind } from '../../../src/domain/actions/available-actions.ts';
import type { EventBody, MigrationEvent, RequestEvent } from '../../../src/domain/request/events.ts';
import { foldRequest } from '../../../src/domain/request/request.ts';
import { needsOcpCheck } from '../../../src/engine/request/action-handler.ts';
import { formatShortButtonLabel } from '../../../src/slack/card/buttons.ts';
import { formatSpecLines } from '../../../src/slack/card/card.ts';
import { formatConfirmation } from '../../../src/slack/card/confirmations.ts';
import { formatRequestStatus } from '../../../src/slack/messages/status.ts';
import { OUTSIDE_OFF_PEAK_WARNING } from '../../../src/slack/messages/time.ts';
import {
  atMinute,
  buildEventLog,
  buildRequest,
  EXAMPLE_SPEC,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TAKEOVER_OPERATION,
  TWO_MIGRATIONS,
  UNRESTRICTED_SCHEDULE,
} from '../../fixtures/requests.ts';

const takeoverStarted: readonly MigrationEvent[] = [
  ...MOVE_OUT_EVENTS,
  { type: 'operation-intended', intent: TAKEOVER_OPERATION, lastTaskId: 0 },
];
const accepted: MigrationEvent = { type: 'operation-accepted', taskId: 9 };
const rejected: MigrationEvent = { type: 'operation-rejected', failure: { message: 'No.' } };
const rollBack: MigrationEvent = {
  type: 'recovery-chosen',
  action: 'roll-back',
  locations: {},
  clusters: [PAYMENTS],
};

const context = {
  now: atMinute(20),
  schedulePolicy: UNRESTRICTED_SCHEDULE,
  getRuntime: () => ({ inconclusiveOcps: ['hz'] }),
};

it.each<[ActionKind, string, MigrationEvent[]]>([
  ['retry', 'the target rejected the takeover', [rejected]],
  ['retry', 'the outcome of the takeover is unknown', [{ type: 'stalled', reason: 'outcome-unknown' }]],
  ['skip', 'the takeover task failed', [accepted, { type: 'stalled', reason: 'task-failed' }]],
  [
    'roll-forward',
    'a rollback has stalled',
    [rejected, rollBack, { type: 'stalled', reason: 'unreachable' }],
  ],
  ['roll-back', 'the target rejected the takeover', [rejected]],
  ['roll-back', 'the outcome of the takeover is unknown', [{ type: 'stalled', reason: 'outcome-unknown' }]],
])('names unreachable OCPs in the %s confirmation when %s', (kind, _, events) => {
  const request = buildRequest([{ type: 'approved' }, ...inFirstMigration(...takeoverStarted, ...events)]);
  expect(needsOcpCheck(request, kind)).toBe(true);
  const ocp = kind === 'roll-back' ? 'sh' : 'hz';
  expect(formatConfirmation(kind, request, context, [ocp])).toContain(`OCP ${ocp} does not say`);
});

it('estimates the duration in the Approve confirmation only from past migrations to the same target', () => {
  const formatText = (target: string) =>
    formatConfirmation('approve', buildRequest([], TWO_MIGRATIONS), {
      ...context,
      pastMigrations: [{ source: 'hz', target, ms: 5_400_000 }],
    });
  expect(formatText('sh')).toContain('takes about 3 hours: done about 13:20');
  expect(formatText('bj')).not.toContain('takes');
});

it('warns in the Continue confirmation after downtime that the request may have been canceled', () => {
  const formatText = (actor: string) => {
    const paused: RequestEvent = { type: 'paused', at: atMinute(2).toISOString(), actor };
    const events = [...buildEventLog([{ type: 'approved' }]), paused];
    return formatConfirmation('resume', foldRequest('MO-7K3F2A', events), context);
  };
  expect(formatText('moveout')).toMatch(/cancelled/);
  expect(formatText(GRACE)).not.toMatch(/cancelled/);
});

it('does not announce further migrations when the first one is a canary', () => {
  const formatText = (kind: ActionKind, pauseAfterFirst: true | undefined, ...events: EventBody[]) =>
    formatConfirmation(
      kind,
      buildRequest([{ type: 'approved' }, ...events], { ...TWO_MIGRATIONS, pauseAfterFirst }),
      context,
    );
  const task = { prohibitRollback: false, subtasks: [{ id: 1, name: 'Unreserve host' }] };
  const taskFailedEvents = inFirstMigration(...MOVE_OUT_EVENTS.slice(0, 2), {
    type: 'stalled',
    reason: 'task-failed',
    task,
  });
  expect(formatText('resume', undefined, { type: 'paused' })).toMatch(/then one other/);
  expect(formatText('resume', true, { type: 'paused' })).not.toMatch(/then one other/);
  expect(formatText('skip', undefined, ...taskFailedEvents)).toMatch(/follows/);
  expect(formatText('skip', true, ...taskFailedEvents)).not.toMatch(/follows/);
});

it.each([
  ['on-approval', true],
  ['off-peak', false],
] as const)('warns approvers only if the start may be outside off-peak hours: %s', (kind, isWarned) => {
  const hours = { timezone: 'UTC', offPeak: [{ weekday: 1, from: 1_320, to: 1_800 }] };
  expect(
    formatSpecLines({ ...EXAMPLE_SPEC, hours, start: { kind } }).includes(OUTSIDE_OFF_PEAK_WARNING),
  ).toBe(isWarned);
});

it('warns in the Approve confirmation that a move-out without a target leaves the cluster unmanaged', () => {
  const formatText = (target?: string) =>
    formatConfirmation('approve', buildRequest([], { target }), context);
  expect(formatText()).toMatch(/no OCP watches/i);
  expect(formatText('sh')).not.toMatch(/no OCP watches/i);
});

it('does not check other OCPs before retrying a migration that has not started', () => {
  const blockedEvents = inFirstMigration({
    type: 'stalled',
    reason: 'blocked',
    failure: { message: 'It is busy.' },
  });
  expect(needsOcpCheck(buildRequest([{ type: 'approved' }, ...blockedEvents]), 'retry-blocked')).toBe(false);
});

it('does not claim that an unreachable source still manages the cluster', () => {
  const events = inFirstMigration(...MOVE_OUT_EVENTS.slice(0, 2), { type: 'stalled', reason: 'unreachable' });
  const { headline } = formatRequestStatus(buildRequest([{ type: 'approved' }, ...events]), context);
  expect(headline).toMatch(/not known whether OCP hz still watches it/);
});

it.each<[ActionKind, string, MigrationEvent[], RegExp]>([
  ['cancel', 'the migration has not started', [], /^Keep It/],
  [
    'roll-back',
    'the cluster has not moved out',
    [...MOVE_OUT_EVENTS.slice(0, 2), { type: 'stalled', reason: 'task-failed' }],
    /^Keep It/,
  ],
  ['roll-back', 'the cluster has moved out', [...takeoverStarted, rejected], /^Back/],
])('labels the %s button with its effect, even with a long OCP name, when %s', (kind, _, events, label) => {
  const request = buildRequest([{ type: 'approved' }, ...inFirstMigration(...events)], {
    source: 'hangzhou-production',
  });
  expect(formatShortButtonLabel(kind, request, context)).toMatch(label);
});
