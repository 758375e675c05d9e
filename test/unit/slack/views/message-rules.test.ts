/** The rules that hold for the messages of every request, whatever their wording. */
import { expect, it } from 'vitest';
import type { Severity } from '../../../../src/domain/status/status.ts';
import { formatFollowUpGroup, groupFollowUps } from '../../../../src/slack/text/follow-ups.ts';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { formatDetails } from '../../../../src/slack/views/modals/details.ts';
import { formatProgressMessage } from '../../../../src/slack/views/thread/progress-message.ts';
import { formatChecklist, formatFinalMessage } from '../../../../src/slack/views/thread/timeline.ts';
import {
  buildExample,
  type ExampleName,
  listExamples,
  type Size,
} from '../../../support/views/example-requests.ts';

const examples = listExamples(['single', 'batch']);

it('rates an ended request as critical only if one of its results pages', () => {
  const silent = examples.filter(({ view: { status } }) => {
    return status.endedAt !== undefined && status.unapprovedResults.length === 0;
  });
  const critical = silent.filter(({ view }) => view.status.severity === 'critical');

  expect(critical.map(({ title }) => title)).toEqual([]);
});

it.each<{ name: ExampleName; isOnCard: boolean }>([
  { name: 'handed-off', isOnCard: false },
  { name: 'follow-up-obproxy-takeover', isOnCard: false },
  { name: 'follow-up-first-backup', isOnCard: false },
  { name: 'follow-up-managed-twice', isOnCard: true },
])('repeats the instructions of $name only on a critical card', ({ name, isOnCard }) => {
  const { view } = buildExample(name);
  const [instructions] = groupFollowUps(view.status.followUps).map((group) =>
    formatFollowUpGroup(group, view),
  );
  const hasInstructions = (message: object) =>
    JSON.stringify(message).includes(JSON.stringify(instructions).slice(1, -1));

  expect({
    card: hasInstructions(renderCard(view)),
    result: hasInstructions(formatFinalMessage(view)),
    checklist: hasInstructions(formatChecklist(view)),
  }).toEqual({ card: isOnCard, result: false, checklist: true });
});

it.each<Size>(['single', 'pair', 'batch'])('shows a progress bar on a running card (%s)', (size) => {
  expect(JSON.stringify(renderCard(buildExample('running', size).view))).toMatch(/█+░+/);
});

it('names the hosts in Details, and not on the approval card', () => {
  const { view } = buildExample('awaiting-approval');

  expect(formatDetails(view).join()).toContain('payments-a1');
  expect(JSON.stringify(renderCard(view))).not.toContain('payments-a1');
});

it('lists a standby before its primary', () => {
  const { view } = buildExample('awaiting-approval', 'pair');

  expect(JSON.stringify(renderCard(view).blocks.slice(1))).toMatch(/`payments-dr`.*`payments`/);
  expect(formatDetails(view).join()).toMatch(/1\. `payments-dr:/);
});

it.each([
  { fault: 'an indented line', pattern: /\\n +/ },
  { fault: 'a reference to the repository', pattern: /\.md\b|runbook/ },
])('has no message with $fault', ({ pattern }) => {
  const faulty = examples.filter(({ view }) => {
    const messages = [renderCard(view), formatChecklist(view), formatProgressMessage(view, [0])];
    return pattern.test(JSON.stringify(messages));
  });

  expect(faulty.map(({ title }) => title)).toEqual([]);
});

it.each<{ name: ExampleName; severity: Severity }>([
  { name: 'canary-with-obproxy', severity: 'none' },
  { name: 'follow-up-obproxy-left-behind', severity: 'warning' },
])('warns about an OBProxy in the source only after the request has ended: $name', ({ name, severity }) => {
  expect(buildExample(name).view.status.severity).toBe(severity);
});
