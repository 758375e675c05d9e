/** Before a person sends a cluster into an OCP, all others are asked whether they have it, and the question names the silent ones. */
import { expect, it } from 'vitest';
import type { EventBody, PartEvent, RequestEvent } from '../../src/request/events.ts';
import { fold } from '../../src/request/request.ts';
import type { ActionKind } from '../../src/request/which-buttons.ts';
import { asksOcps } from '../../src/run/carry-out-click.ts';
import { shortLabelOf } from '../../src/slack/card/button-labels.ts';
import { questionOf } from '../../src/slack/card/button-questions.ts';
import { termsLines } from '../../src/slack/card/card.ts';
import { describe } from '../../src/slack/words/card-text.ts';
import { NOT_OFF_PEAK } from '../../src/slack/words/time.ts';
import {
  ARRIVE,
  at,
  eventsAfter,
  first,
  GRACE,
  LEAVES,
  PAYMENTS,
  requestAfter,
  TERMS,
  TIMES,
  TWO,
} from '../support/example-request.ts';

const left: readonly PartEvent[] = [...LEAVES, { type: 'operation-intended', intent: ARRIVE, lastTaskId: 0 }];
const taken: PartEvent = { type: 'operation-accepted', taskId: 9 };
const refused: PartEvent = { type: 'operation-rejected', failure: { message: 'No.' } };
const back: PartEvent = { type: 'recovery-chosen', action: 'roll-back', locations: {}, clusters: [PAYMENTS] };

const about = { now: at(20), times: TIMES, seen: () => ({ unclear: ['hz'] }) };

it.each<[ActionKind, string, PartEvent[]]>([
  ['retry', 'the new one has refused it', [refused]],
  ['retry', 'nobody knows whether the new one took it', [{ type: 'stalled', reason: 'outcome-unknown' }]],
  ['skip', 'a step of the new one has failed', [taken, { type: 'stalled', reason: 'task-failed' }]],
  ['roll-forward', 'it should have gone back', [refused, back, { type: 'stalled', reason: 'unreachable' }]],
  ['roll-back', 'the new one has refused it', [refused]],
  ['roll-back', 'nobody knows whether the new one took it', [{ type: 'stalled', reason: 'outcome-unknown' }]],
])('behind %s, when %s', (kind, _, events) => {
  const request = requestAfter([{ type: 'approved' }, ...first(...left, ...events)]);
  expect(asksOcps(request, kind)).toBe(true);
  const ocp = kind === 'roll-back' ? 'sh' : 'hz';
  expect(questionOf(kind, request, about, [ocp])).toContain(`OCP ${ocp} does not say`);
});

it('Approve says how long several take, if somebody has moved clusters there before', () => {
  const question = (target: string) =>
    questionOf('approve', requestAfter([], TWO), {
      ...about,
      past: [{ source: 'hz', target, ms: 5_400_000 }],
    });
  expect(question('sh')).toContain('takes about 3 hours: done about 13:20');
  expect(question('bj')).not.toContain('takes');
});

it('Continue warns after a gap: in an old copy the move may wait though it was cancelled', () => {
  const question = (actor: string) => {
    const paused: RequestEvent = { type: 'paused', at: at(2).toISOString(), actor };
    const events = [...eventsAfter([{ type: 'approved' }]), paused];
    return questionOf('resume', fold('MO-7K3F2A', events), about);
  };
  expect(question('moveout')).toMatch(/cancelled/);
  expect(question(GRACE)).not.toMatch(/cancelled/);
});

it('nobody is told that others follow if the first cluster goes alone', () => {
  const question = (kind: ActionKind, pauseAfterFirst: true | undefined, ...events: EventBody[]) =>
    questionOf(kind, requestAfter([{ type: 'approved' }, ...events], { ...TWO, pauseAfterFirst }), about);
  const task = { prohibitRollback: false, subtasks: [{ id: 1, name: 'Unreserve host' }] };
  const failed = first(...LEAVES.slice(0, 2), { type: 'stalled', reason: 'task-failed', task });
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
  expect(termsLines({ ...TERMS, hours, start: { kind } }).includes(NOT_OFF_PEAK)).toBe(isWarned);
});

it('Approve says that no OCP watches a cluster that moves out alone', () => {
  const question = (target?: string) => questionOf('approve', requestAfter([], { target }), about);
  expect(question()).toMatch(/no OCP watches/i);
  expect(question('sh')).not.toMatch(/no OCP watches/i);
});

it('nobody is asked about a cluster that has not begun to move', () => {
  const blocked = first({ type: 'stalled', reason: 'blocked', failure: { message: 'It is busy.' } });
  expect(asksOcps(requestAfter([{ type: 'approved' }, ...blocked]), 'retry-blocked')).toBe(false);
});

it('nobody is told that it still watches the cluster', () => {
  const events = first(...LEAVES.slice(0, 2), { type: 'stalled', reason: 'unreachable' });
  const { headline } = describe(requestAfter([{ type: 'approved' }, ...events]), about);
  expect(headline).toMatch(/not known whether OCP hz still watches it/);
});

it.each<[ActionKind, string, PartEvent[], RegExp]>([
  ['cancel', 'it has not begun', [], /^Keep It/],
  [
    'roll-back',
    'it has not left',
    [...LEAVES.slice(0, 2), { type: 'stalled', reason: 'task-failed' }],
    /^Keep It/,
  ],
  ['roll-back', 'it has left', [...left, refused], /^Back/],
])('the button of the window says what %s does, also with long names, when %s', (kind, _, events, label) => {
  const request = requestAfter([{ type: 'approved' }, ...first(...events)], {
    source: 'hangzhou-production',
  });
  expect(shortLabelOf(kind, request, about)).toMatch(label);
});
