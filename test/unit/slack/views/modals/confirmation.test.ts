import { expect, it } from 'vitest';
import { needsOcpCheck } from '../../../../../src/domain/actions/actions.ts';
import { formatActionLabel, formatSubmitLabel } from '../../../../../src/slack/text/actions.ts';
import { renderConfirmation } from '../../../../../src/slack/views/modals/confirmation.ts';
import { PAYMENTS } from '../../../../support/domain/requests.ts';
import { buildExample, listExamples } from '../../../../support/views/example-requests.ts';
import { createSnapshotView } from '../../../../support/views/memory-thread.ts';
import { buildThreadRequest } from '../../../../support/views/thread-script.ts';

it.each([
  ['retry', 'problem-rejected', true],
  ['roll-back', 'problem-rejected', true],
  ['resend', 'takeover-outcome-unknown', true],
  ['roll-back', 'takeover-outcome-unknown', true],
  ['skip', 'problem-task-failed', true],
  ['roll-forward', 'source-down-during-rollback', true],
  ['retry-blocked', 'problem-preflight-failed', false],
] as const)('checks the other OCPs before %s after %s: %s', (kind, name, isChecked) => {
  expect(needsOcpCheck(buildExample(name).request, kind)).toBe(isChecked);
});

it('names the backups that a rollback cannot recreate', () => {
  const strategies = [{ scope: 'points' }, { scope: 'cards', summary: 'daily' }];
  const builder = buildThreadRequest('single').approve().moveOut().stall({ reason: 'unreachable' });
  builder.record({ type: 'strategies-read', cluster: PAYMENTS, strategies });
  const blocks = renderConfirmation('roll-back', createSnapshotView(builder.request, builder));
  expect(JSON.stringify(blocks).match(/points|cards/g)).toEqual(['points']);
});

it("starts every submit label with its button's verb, and fits it into 24 characters", () => {
  for (const { view } of listExamples()) {
    const status = { ...view.status, source: 'hangzhou-production', target: 'shanghai-production' };
    for (const { kind } of status.actions) {
      const label = formatSubmitLabel(kind, status);
      expect(label.length, label).toBeLessThanOrEqual(24);
      expect(formatActionLabel(kind, view.status).length).toBeLessThanOrEqual(75);
      expect(label.split(' ')[0]).toBe(formatActionLabel(kind, status).split(' ')[0]);
    }
  }
});
