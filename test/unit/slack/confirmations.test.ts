/** Before a person sends a cluster into an OCP, all others are asked whether they have it, and the question names the silent ones. */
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

const left: readonly MigrationEvent[] = [
  ...MOVE_OUT_EVENTS,
  { type: 'operation-intended', intent: TAKEOVER_OPERATION, lastTaskId: 0 },
];
const taken: MigrationEvent = { type: 'operation-accepted', taskId: 9 };
const refused: MigrationEvent = { type: 'operation-rejected', failure: { message: 'No.' } };
const back: MigrationEvent = {
  type: 'recovery-chosen',
  action: 'roll-back',
  locations: {},
  clusters: [PAYMENTS],
};

const about = {
  now: atMinute(20),
  times: UNRESTRICTED_SCHEDULE,
  getRuntime: () => ({ inconclusiveOcps: ['hz'] }),
};

it.each<[ActionKind, string, MigrationEvent[]]>([
  ['retry', 'the new one has refused it', [refused]],
  ['retry', 'nobody knows whether the new one took it', [{ type: 'stalled', reason: 'outcome-unknown' }]],
  ['skip', 'a step of the new one has failed', [taken, { type: 'stalled', reason: 'task-failed' }]],
  ['roll-forward', 'it should have gone back', [refused, back, { type: 'stalled', reason: 'unreachable' }]],
  ['roll-back', 'the new one has refused it', [refused]],
  ['roll-back', 'nobody knows whether the new one took it', [{ type: 'stalled', reason: 'outcome-unknown' }]],
])('behind %s, when %s', (kind, _, events) => {
  const request = buildRequest([{ type: 'approved' }, ...inFirstMigration(...left, ...events)]);
  expect(needsOcpCheck(request, kind)).toBe(true);
  const ocp = kind === 'roll-back' ? 'sh' : 'hz';
  expect(formatConfirmation(kind, request, about, [ocp])).toContain(`OCP ${ocp} does not say`);
});

it('Approve says how long several take, if somebody has moved clusters there before', () => {
  const question = (target: string) =>
    formatConfirmation('approve', buildRequest([], TWO_MIGRATIONS), {
      ...about,
      pastMigrations: [{ source: 'hz', target, ms: 5_400_000 }],
    });
  expect(question('sh')).toContain('takes about 3 hours: done about 13:20');
  expect(question('bj')).not.toContain('takes');
});

it('Continue warns after a gap: in an old copy the move may wait though it was cancelled', () => {
  const question = (actor: string) => {
    const paused: RequestEvent = { type: 'paused', at: atMinute(2).toISOString(), actor };
    const events = [...buildEventLog([{ type: 'approved' }]), paused];
    return formatConfirmation('resume', foldRequest('MO-7K3F2A', events), about);
  };
  expect(question('moveout')).toMatch(/cancelled/);
  expect(question(GRACE)).not.toMatch(/cancelled/);
});

it('nobody is told that others follow if the first cluster goes alone', () => {
  const question = (kind: ActionKind, pauseAfterFirst: true | undefined, ...events: EventBody[]) =>
    formatConfirmation(
      kind,
      buildRequest([{ type: 'approved' }, ...events], { ...TWO_MIGRATIONS, pauseAfterFirst }),
      about,
    );
  const task = { prohibitRollback: false, subtasks: [{ id: 1, name: 'Unreserve host' }] };
  const failed = inFirstMigration(...MOVE_OUT_EVENTS.slice(0, 2), {
    type: 'stalled',
    reason: 'task-failed',
    task,
  });
  expect(question('resume', undefined, { type: 'paused' })).toMatch(/then one other/);
  expect(question('resume', true, { type: 'paused' })).not.toMatch(/then one other/);
  expect(question('skip', undefined, ...failed)).toMatch(/follows/);
  expect(question('skip', true, ...failed)).not.toMatch(/follows/);
});

it.each([
  ['on-approval', true],
  ['off-peak', false],
] as const)('those who approve read whether a start %s may miss the off-peak hours', (kind, isWarned) => {
  const hours = { timezone: 'UTC', offPeak: [{ weekday: 1, from: 1_320, to: 1_800 }] };
  expect(
    formatSpecLines({ ...EXAMPLE_SPEC, hours, start: { kind } }).includes(OUTSIDE_OFF_PEAK_WARNING),
  ).toBe(isWarned);
});

it('Approve says that no OCP watches a cluster that moves out alone', () => {
  const question = (target?: string) => formatConfirmation('approve', buildRequest([], { target }), about);
  expect(question()).toMatch(/no OCP watches/i);
  expect(question('sh')).not.toMatch(/no OCP watches/i);
});

it('nobody is asked about a cluster that has not begun to move', () => {
  const blocked = inFirstMigration({
    type: 'stalled',
    reason: 'blocked',
    failure: { message: 'It is busy.' },
  });
  expect(needsOcpCheck(buildRequest([{ type: 'approved' }, ...blocked]), 'retry-blocked')).toBe(false);
});

it('nobody is told that it still watches the cluster', () => {
  const events = inFirstMigration(...MOVE_OUT_EVENTS.slice(0, 2), { type: 'stalled', reason: 'unreachable' });
  const { headline } = formatRequestStatus(buildRequest([{ type: 'approved' }, ...events]), about);
  expect(headline).toMatch(/not known whether OCP hz still watches it/);
});

it.each<[ActionKind, string, MigrationEvent[], RegExp]>([
  ['cancel', 'it has not begun', [], /^Keep It/],
  [
    'roll-back',
    'it has not left',
    [...MOVE_OUT_EVENTS.slice(0, 2), { type: 'stalled', reason: 'task-failed' }],
    /^Keep It/,
  ],
  ['roll-back', 'it has left', [...left, refused], /^Back/],
])('the button of the window says what %s does, also with long names, when %s', (kind, _, events, label) => {
  const request = buildRequest([{ type: 'approved' }, ...inFirstMigration(...events)], {
    source: 'hangzhou-production',
  });
  expect(formatShortButtonLabel(kind, request, about)).toMatch(label);
});
