/** Several migrations of a request can be in progress, but its recovery buttons act on only one. */
import { expect, it } from 'vitest';
import { listActiveClusters } from '../../../../src/domain/status/status.ts';
import { formatActionLabel } from '../../../../src/slack/messages/actions.ts';
import { renderConfirmation } from '../../../../src/slack/views/confirmation.ts';
import { listFixtures } from '../../../gallery/requests.ts';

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
