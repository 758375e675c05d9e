/** What the views offer for backups and their follow-ups. The gallery checks the wording. */
import { describe, expect, it } from 'vitest';
import { FOLLOW_UP_KINDS } from '../../../../src/domain/events/follow-up-ref.ts';
import { formatProblem } from '../../../../src/slack/text/problems.ts';
import { renderClosingInputs } from '../../../../src/slack/views/modals/follow-up-confirmation.ts';
import { formatSummary } from '../../../../src/slack/views/modals/summary.ts';
import { formatAlert } from '../../../../src/slack/views/thread/alerts.ts';
import { formatProgressMessage } from '../../../../src/slack/views/thread/progress-message.ts';
import { buildExample, type ExampleName } from '../../../support/views/example-requests.ts';
import { MemoryThread } from '../../../support/views/memory-thread.ts';

describe('Retry Backups, which only sends the strategies that are missing,', () => {
  it.each<{ title: string; example: ExampleName; isRecommended: boolean }>([
    {
      title: 'is recommended if OCP has rejected a strategy',
      example: 'problem-backups-failed',
      isRecommended: true,
    },
    {
      title: "is recommended if a strategy's task has failed and left no strategy",
      example: 'backups-task-left-nothing',
      isRecommended: true,
    },
    {
      title:
        'is not recommended if the task has failed but OCP lists the strategy, because that task must be retried',
      example: 'backups-task-failed',
      isRecommended: false,
    },
    {
      title: "is not recommended while a strategy's task is still running",
      example: 'backups-task-running',
      isRecommended: false,
    },
    {
      title: 'is not recommended if the strategy exists, but is paused',
      example: 'backups-paused',
      isRecommended: false,
    },
    {
      title: 'is not recommended if OCP does not show whether the strategy exists',
      example: 'backups-unreadable',
      isRecommended: false,
    },
    {
      title: 'is not recommended while OCP does not respond',
      example: 'backups-no-response',
      isRecommended: false,
    },
    {
      title: 'is not recommended if only the console can create the strategy',
      example: 'backups-need-console',
      isRecommended: false,
    },
  ])('$title', ({ example, isRecommended }) => {
    const { view } = buildExample(example);
    const { problems, recommendedAction } = view.status;

    expect({
      isGreen: recommendedAction === 'retry-backups',
      isNextStep: problems.some((problem) => formatProblem(problem, view).nextStep.includes('Retry Backups')),
    }).toEqual({ isGreen: isRecommended, isNextStep: isRecommended });
  });
});

describe('a request with more details than fit', () => {
  it('shows a reason that its alert omits in the progress message and in the summary', () => {
    // Five strategies have failed. The storage of the first, /obbackup/pay, and that of the fourth, /obbackup/crm,
    // cannot be reached.
    const { view, events } = buildExample('backups-with-many-reasons');

    const alerts = view.status.problems.map((problem) => formatAlert(view, problem, '').text).join();
    expect(alerts).toContain('/obbackup/pay');
    expect(alerts).not.toContain('/obbackup/crm');
    expect(formatProgressMessage(view, [0]).text).toContain('/obbackup/crm');
    expect(formatSummary(view, events).join('\n')).toContain('/obbackup/crm');
  });

  it('gets a checklist even for routine follow-ups if its card has no room for all of them', async () => {
    // One cluster was rolled back and another migrated, so each OCP has a backup check and a credential import.
    // That makes four entries, and a card has room for three.
    const { events, observations, view } = buildExample('routine-follow-ups-in-both-ocps');
    const thread = new MemoryThread();
    await thread.sync({ events, observations, now: view.now.toISOString() });

    expect(thread.replies.map(({ topic }) => topic?.kind)).toContain('checklist');
  });

  it("offers no more than Slack's ten checkboxes in Close Follow-Ups when every kind of follow-up is open", () => {
    const { view } = buildExample('completed');
    const followUps = FOLLOW_UP_KINDS.map((kind) => ({ kind, ocps: [] }));
    const [input] = renderClosingInputs({ ...view, status: { ...view.status, followUps } });

    expect(followUps.length).toBeGreaterThan(10);
    expect(input).toHaveProperty('element.options.length', 10);
  });
});
