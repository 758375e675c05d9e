/** The order in which messages name the standby `payments-dr` and its primary `payments`. */
import { describe, expect, it } from 'vitest';
import { formatActionLabel } from '../../../../src/slack/text/actions.ts';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { renderConfirmation } from '../../../../src/slack/views/modals/confirmation.ts';
import { formatDetails } from '../../../../src/slack/views/modals/details.ts';
import { formatSummary } from '../../../../src/slack/views/modals/summary.ts';
import { formatProgressMessage } from '../../../../src/slack/views/thread/progress-message.ts';
import { formatChecklist } from '../../../../src/slack/views/thread/timeline.ts';
import { buildExample, type ExampleName } from '../../../support/views/example-requests.ts';

const buildPair = (name: ExampleName) => buildExample(name, 'pair').view;

/** Returns the first two different clusters that a message names. */
function listNamedClusters(message: unknown): string[] {
  const matches = JSON.stringify(message).matchAll(/`(payments(?:-dr)?)(?::\d+)?`/g);
  return [...new Set(Array.from(matches, ([, name = '']) => name))];
}

describe('a list of clusters', () => {
  it.each<{ place: string; message: unknown }>([
    { place: 'the approval card', message: renderCard(buildPair('awaiting-approval')) },
    { place: 'the Approve dialog', message: renderConfirmation('approve', buildPair('awaiting-approval')) },
    { place: 'Details', message: formatDetails(buildPair('awaiting-approval')) },
    { place: 'the queue', message: renderCard(buildPair('downtime-pause-before-canary')).blocks },
    { place: 'the progress message', message: formatProgressMessage(buildPair('completed'), [0]) },
    { place: 'the checklist', message: formatChecklist(buildPair('follow-up-first-backup')) },
    {
      place: 'the summary',
      message: formatSummary(buildPair('completed'), buildExample('completed', 'pair').events),
    },
  ])('has the standby first in $place, because it moves out first', ({ message }) => {
    expect(listNamedClusters(message)).toEqual(['payments-dr', 'payments']);
  });

  it.each<{ place: string; message: unknown }>([
    {
      place: 'the task on the card',
      message: JSON.stringify(renderCard(buildPair('handed-off'))).match(/☐.*/),
    },
    { place: 'the checklist', message: formatChecklist(buildPair('follow-up-unmanaged')) },
    { place: 'its retry', message: renderConfirmation('retry', buildPair('problem-task-failed')) },
    { place: 'a rollback', message: renderConfirmation('roll-back', buildPair('problem-task-failed')) },
  ])('has the primary first for a takeover in $place, because OCP refuses the other order', ({ message }) => {
    expect(listNamedClusters(message)).toEqual(['payments', 'payments-dr']);
  });
});

describe("the button for a pair's migration", () => {
  it('names the primary', () => {
    expect(formatActionLabel('roll-back', buildPair('problem-task-failed').status)).toMatch(
      /payments and Standby/,
    );
  });
});
