/** How urgent a problem is, and which actions are risky. */
import { expect, it } from 'vitest';
import type { ActionKind } from '../../../../src/domain/request/events.ts';
import { getUrgency, mayNeedHandOff, type Urgency } from '../../../../src/domain/status/advice.ts';
import { isOverride } from '../../../../src/domain/status/recovery-status.ts';
import { createStatusReport } from '../../../../src/domain/status/report.ts';
import { deriveRequestStatus } from '../../../../src/domain/status/request-status.ts';
import { UNRESTRICTED_SCHEDULE } from '../../../fixtures/requests.ts';
import { buildFixture, type FixtureName, listFixtures } from '../../../gallery/requests.ts';
import { Story } from '../../../gallery/story.ts';

it.each<[FixtureName, Urgency[]]>([
  ['problem-task-failed', ['now']],
  ['problem-outcome-unknown', ['now']],
  ['problem-managed-twice', ['now']],
  ['problem-slow-subtask', ['now']],
  ['problem-storage-failed', ['now']],
  ['two-stalled', ['now', 'now']],
  ['problem-host-offline', ['later']],
  ['problem-preflight-failed', ['later']],
  ['problem-managed-by-other-ocp', ['later']],
  ['brief-outage-before-start', ['automatic']],
])('rates %s as %j', (name, urgencies) => {
  const { status } = buildFixture(name).view;
  expect(status.problems.map((problem) => getUrgency(problem, status))).toEqual(urgencies);
  const [report] = createStatusReport([status], [], [], false).requests;
  expect(report?.isAlerting).toBe(!urgencies.includes('automatic'));
});

const sendTakeover = (story: Story) => story.moveOut().send('takeover');

it.each<[ActionKind, string, boolean, (story: Story) => Story]>([
  ['roll-back', 'before any takeover', false, (story) => story.moveOut()],
  [
    'roll-back',
    'after an unsent takeover',
    false,
    (story) => sendTakeover(story).record({ type: 'operation-deferred' }),
  ],
  ['roll-back', 'after an unanswered takeover', true, sendTakeover],
  ['roll-back', 'during a takeover', true, (story) => story.moveOut().run('takeover')],
  [
    'roll-back',
    'after Resend',
    true,
    (story) => sendTakeover(story).stall({ reason: 'outcome-unknown' }).choose('resend'),
  ],
  ['roll-forward', 'during a move-out', true, (story) => story.start().run('move-out')],
])('in an outage, %s %s is an override: %s', (kind, _, expected, tell) => {
  const story = new Story(buildFixture('running').request.spec, 0).approve();
  const { request, now } = tell(story).stall({ reason: 'unreachable' });
  const status = deriveRequestStatus(
    request,
    {},
    { ...UNRESTRICTED_SCHEDULE, now: new Date(now), approvalTtlMs: 0 },
  );
  expect(isOverride(kind, status)).toBe(expected);
});

it.each<[FixtureName, boolean]>([
  ['source-emptied-without-target', true],
  ['source-emptied', false],
  ['problem-ocp-inconclusive', false],
])('advises a hand-off in %s: %s', (name, expected) => {
  const { status } = buildFixture(name).view;
  expect(status.problems.map((problem) => mayNeedHandOff(problem, status))).toEqual([expected]);
});

it('never recommends an override', () => {
  for (const {
    title,
    view: { status },
  } of listFixtures(['single', 'pair']))
    expect(
      status.recommendedAction !== undefined && isOverride(status.recommendedAction, status),
      title,
    ).toBe(false);
});

it('recommends retrying a blocked migration only if Moveout cannot do that itself', () => {
  expect(buildFixture('problem-preflight-failed').view.status.recommendedAction).toBeUndefined();
  expect(buildFixture('blocked-by-password').view.status.recommendedAction).toBe('retry-blocked');
});

it.each<FixtureName>(['target-down-after-failed-takeover', 'target-down-with-old-record'])(
  'treats a rollback as an override in %s',
  (name) => {
    expect(isOverride('roll-back', buildFixture(name).view.status)).toBe(true);
  },
);

it('does not extend the time to wait after a failed retry', () => {
  const [first] = buildFixture('problem-task-failed').view.status.problems;
  expect(buildFixture('failed-again').view.status.problems).toMatchObject([{ firstStallAt: first?.since }]);
});

it('does not recommend resuming while a cluster awaits its manual takeover', () => {
  expect(buildFixture('paused-after-hand-off').view.status).toMatchObject({
    severity: 'warning',
    recommendedAction: undefined,
  });
});
