/** Several migrations of a request can be in progress, but its recovery buttons act on only one. */
import { expect, it } from 'vitest';
import { listActiveClusters } from '../../../../src/domain/status/status.ts';
import { formatActionLabel } from '../../../../src/slack/messages/actions.ts';
import { formatAlert } from '../../../../src/slack/messages/alerts.ts';
import { renderConfirmation } from '../../../../src/slack/views/confirmation.ts';
import { buildFixture, listFixtures } from '../../../gallery/requests.ts';

const REQUEST_ACTIONS = ['approve', 'reject', 'resume', 'cancel', 'retry-blocked'];

it('names the active cluster in each label and confirmation of a request with several migrations', () => {
  for (const { view } of listFixtures(['batch', 'large'])) {
    const name = listActiveClusters(view.status)[0]?.label ?? '';
    for (const { kind } of view.status.actions.filter(({ kind }) => !REQUEST_ACTIONS.includes(kind))) {
      const label = formatActionLabel(kind, view.status);
      expect(label).toContain(name.slice(0, 20));
      expect(label.length, label).toBeLessThanOrEqual(75);
      expect(JSON.stringify(renderConfirmation(kind, view))).toContain(name);
    }
  }
});

it('refers to no button in the alert about a second stalled migration, and says when it gets its own', () => {
  const { view } = buildFixture('two-stalled', 'batch');
  const [second, first] = view.status.problems.map((problem) => formatAlert(view, problem, '').text);
  expect(first).toContain('Click *Retry Move-Out of logistics*');
  expect(second).not.toMatch(/click/i);
  expect(second).toMatch(/buttons for `orders` appear once .*`logistics`/);
});

it('recommends an action for the stall that the buttons act on, although another is more urgent', () => {
  expect(buildFixture('two-stalled', 'batch').view.status.recommendedAction).toBe('retry');
});
