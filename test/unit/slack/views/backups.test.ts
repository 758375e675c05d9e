/** What the views offer for backups and their follow-ups. The gallery checks the wording. */

import { expect, it } from 'vitest';
import { FOLLOW_UP_KINDS } from '../../../../src/domain/events/follow-up-ref.ts';
import { formatProblem } from '../../../../src/slack/text/problems.ts';
import { renderClosingInputs } from '../../../../src/slack/views/modals/follow-up-confirmation.ts';
import { formatSummary } from '../../../../src/slack/views/modals/summary.ts';
import { formatProgressMessage } from '../../../../src/slack/views/thread/progress-message.ts';
import { buildExample, type ExampleName } from '../../../support/views/example-requests.ts';
import { MemoryThread } from '../../../support/views/memory-thread.ts';

it.each<{ name: ExampleName; canRetryHelp: boolean }>([
  { name: 'problem-backups-failed', canRetryHelp: true },
  { name: 'backups-task-left-nothing', canRetryHelp: true },
  { name: 'backups-task-failed', canRetryHelp: false },
  { name: 'backups-task-running', canRetryHelp: false },
  { name: 'backups-paused', canRetryHelp: false },
  { name: 'backups-unreadable', canRetryHelp: false },
  { name: 'backups-no-response', canRetryHelp: false },
  { name: 'backups-need-console', canRetryHelp: false },
])('recommends Retry Backups only if it can help: $name', ({ name, canRetryHelp }) => {
  const { view } = buildExample(name);
  const { problems, recommendedAction } = view.status;

  expect({
    isGreen: recommendedAction === 'retry-backups',
    isNextStep: problems.some((problem) => formatProblem(problem, view).nextStep.includes('Retry Backups')),
  }).toEqual({ isGreen: canRetryHelp, isNextStep: canRetryHelp });
});

it('shows a reason that does not fit in the alert in the thread and in the summary', () => {
  const { view } = buildExample('backups-with-many-reasons');

  expect(formatProgressMessage(view, [0]).text).toContain('/obbackup/crm');
  expect(formatSummary(view).join('\n')).toContain('/obbackup/crm');
});

it('posts the checklist for routine follow-ups if the card has no room for all of them', async () => {
  const { events, observations, view } = buildExample('routine-follow-ups-in-both-ocps');
  const thread = new MemoryThread();
  await thread.sync({ events, observations, now: view.now.toISOString() });

  expect(thread.replies.map(({ topic }) => topic?.kind)).toContain('checklist');
});

it("offers no more than Slack's ten checkboxes when every kind of follow-up is open", () => {
  const { view } = buildExample('completed');
  const followUps = FOLLOW_UP_KINDS.map((kind) => ({ kind, ocps: [] }));
  const [input] = renderClosingInputs({ ...view, status: { ...view.status, followUps } });

  expect(input).toHaveProperty('element.options.length', 10);
});
