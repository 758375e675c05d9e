/**
 * The text of confirmation modals. Before a user sends a cluster to an OCP, Moveout checks that no other
 * OCP manages it, and the modal names the OCPs that are unreachable.
 */
import { expect, it } from 'vitest';
import { needsOcpCheck } from '../../../../src/domain/actions/actions.ts';
import type { ActionKind, MigrationEvent } from '../../../../src/domain/request/events.ts';
import { foldRequest, type MigrationRequest } from '../../../../src/domain/request/request.ts';
import type { RequestObservations } from '../../../../src/domain/status/observations.ts';
import { deriveRequestStatus } from '../../../../src/domain/status/request-status.ts';
import { formatActionLabel, formatSubmitLabel } from '../../../../src/slack/messages/actions.ts';
import { formatDenial } from '../../../../src/slack/messages/errors.ts';
import { renderConfirmation } from '../../../../src/slack/views/confirmation.ts';
import {
  ADA,
  atMinute,
  buildApprovedEvent,
  buildCanceledEvent,
  buildRequest,
  buildRequestedEvent,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TAKEOVER_OPERATION,
  TRACKED_CLUSTER,
  UNRESTRICTED_SCHEDULE,
} from '../../../fixtures/requests.ts';
import { buildFixture, listFixtures } from '../../../gallery/requests.ts';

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

function toView(request: MigrationRequest, observations: RequestObservations = {}) {
  const context = { ...UNRESTRICTED_SCHEDULE, now: atMinute(14), approvalTtlMs: 86_400_000 };
  const status = deriveRequestStatus(request, observations, context);
  return { spec: request.spec, status, now: context.now, timezone: 'UTC' };
}

const render = (...args: Parameters<typeof renderConfirmation>) =>
  JSON.stringify(renderConfirmation(...args));

it.each<[ActionKind, string, MigrationEvent[]]>([
  ['retry', 'the target rejected the takeover', [rejected]],
  ['resend', 'the outcome of the takeover is unknown', [{ type: 'stalled', reason: 'outcome-unknown' }]],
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
  expect(render(kind, toView(request), ['bj'])).toContain('OCP bj');
  expect(render(kind, toView(request), [])).not.toContain('OCP bj');
});

it.each([
  ['on-approval', true],
  ['off-peak', false],
] as const)('warns approvers only if the start may be outside off-peak hours: %s', (kind, isWarned) => {
  const hours = { timezone: 'UTC', offPeak: [{ weekday: 1, from: 1_320, to: 1_800 }] };
  expect(render('approve', toView(buildRequest([], { hours, start: { kind } }))).includes('off-peak')).toBe(
    isWarned,
  );
});

it('names all 50 clusters to the approver', () => {
  const { view } = buildFixture('awaiting-approval', 'large');
  const text = render('approve', view);
  expect(view.status.clusters.filter(({ label }) => !text.includes(label))).toEqual([]);
});

it('names the backups that a rollback cannot recreate', () => {
  const request = buildRequest([{ type: 'approved' }, ...inFirstMigration(...takeoverStarted, rejected)]);
  const strategies = [{ scope: 'points' }, { scope: 'cards', summary: 'daily' }];
  const trackedClusters = [
    { cluster: { ...TRACKED_CLUSTER, isMigrating: true as const, strategies }, followUps: [] },
  ];
  const text = render('roll-back', toView(request, { trackedClusters }));
  expect(text).toContain('points');
  expect(text).not.toContain('cards');
});

it('does not check other OCPs before retrying a migration that has not started', () => {
  const blockedEvents = inFirstMigration({
    type: 'stalled',
    reason: 'blocked',
    failure: { message: 'It is busy.' },
  });
  expect(needsOcpCheck(buildRequest([{ type: 'approved' }, ...blockedEvents]), 'retry-blocked')).toBe(false);
});

it("starts every submit label with its button's verb, and fits it into 24 characters", () => {
  for (const { view } of listFixtures()) {
    const status = { ...view.status, source: 'hangzhou-production', target: 'shanghai-production' };
    for (const { kind } of status.actions) {
      const label = formatSubmitLabel(kind, status);
      expect(label.length, label).toBeLessThanOrEqual(24);
      expect(label.split(' ')[0]).toBe(formatActionLabel(kind, status).split(' ')[0]);
    }
  }
});

it.each(['action-unavailable', 'stale-card'] as const)(
  'names who canceled a request, not who approved it, after a late click (%s)',
  (denial) => {
    const events = [buildRequestedEvent(), buildApprovedEvent(), buildCanceledEvent()];
    const text = formatDenial(denial, 'approve', toView(foldRequest('MO-7K3F2A', events)).status, '#oncall');
    expect(text).toContain(ADA);
    expect(text).not.toContain(GRACE);
  },
);
