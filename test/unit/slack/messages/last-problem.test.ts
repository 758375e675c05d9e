/** What is said about the last problem of a migration that has ended. */
import { expect, it } from 'vitest';
import { deriveRequestStatus } from '../../../../src/domain/status/request-status.ts';
import { formatProblem } from '../../../../src/slack/messages/problems.ts';
import { EXAMPLE_SPEC, TWO_MIGRATIONS, UNRESTRICTED_SCHEDULE } from '../../../fixtures/requests.ts';
import { Story } from '../../../gallery/story.ts';

const begin = () => new Story({ ...EXAMPLE_SPEC, ...TWO_MIGRATIONS }, 0).approve();
const failMoveOut = (story: Story) => story.start().run('move-out').stall({ reason: 'task-failed' });
const rollBack = (story: Story) => story.choose('roll-back').record({ type: 'task-recovery-sent' });
const end = (story: Story, outcome: 'rolled-back' | 'handed-off') => story.record({ type: 'ended', outcome });
const keepInSource = (story: Story) =>
  end(rollBack(story).record({ type: 'operation-rolled-back', location: 'source' }), 'rolled-back');
const resume = (story: Story) => story.add({ type: 'resumed' }).next();

function formatLastProblem({ request, observations, spec, now }: Story): string | undefined {
  const context = { ...UNRESTRICTED_SCHEDULE, now: new Date(now), approvalTtlMs: 0 };
  const status = deriveRequestStatus(request, observations, context);
  const problem = status.clusters[0]?.lastProblem;
  return problem && formatProblem(problem, { status, spec, now: context.now, timezone: 'UTC' }).problem;
}

it('still names the failed move-out while a later cluster is being returned', () => {
  const story = keepInSource(failMoveOut(begin()));
  rollBack(failMoveOut(resume(story)));
  expect(formatLastProblem(story)).toMatch(/^The move-out task in OCP hz failed/);
});

it('still names the failed rollback after the migration has ended', () => {
  const story = rollBack(failMoveOut(begin())).stall({ reason: 'task-failed' });
  expect(formatLastProblem(end(story, 'handed-off'))).toMatch(/^The rollback task in OCP hz failed/);
});

it('still names the rejected takeover in the source after the cluster has returned', () => {
  const story = begin().moveOut().stall({ reason: 'unreachable' }).choose('roll-back');
  story.send('takeover', { ocp: 'source' }).record({ type: 'operation-rejected', failure: {} });
  end(story.choose('roll-back').takeOver('source'), 'rolled-back');
  expect(formatLastProblem(story)).toMatch(/^OCP hz did not accept the takeover/);
});

it('does not count clusters that were migrated after an outage', () => {
  const story = begin()
    .moveOut()
    .stall({ reason: 'unreachable', failure: { ocp: 'sh' } });
  const text = formatLastProblem(end(story.choose('roll-back').takeOver('source'), 'rolled-back'));
  expect(text).toMatch(/OCP sh/);
  expect(formatLastProblem(resume(story).migrate())).toBe(text);
});
