/** The modal in which a user confirms an action. */
import { describe, expect, it } from 'vitest';
import { needsOcpCheck } from '../../../../../src/domain/actions/actions.ts';
import type { ActionKind } from '../../../../../src/domain/events/events.ts';
import { formatActionLabel, formatSubmitLabel } from '../../../../../src/slack/text/actions.ts';
import { renderConfirmation } from '../../../../../src/slack/views/modals/confirmation.ts';
import { PAYMENTS } from '../../../../support/domain/requests.ts';
import { buildExample, type ExampleName, listExamples } from '../../../../support/views/example-requests.ts';
import { createSnapshotView } from '../../../../support/views/memory-thread.ts';
import { buildThreadRequest } from '../../../../support/views/thread-script.ts';

// An action that leads to a takeover must not leave the cluster in two OCPs, so Moveout first looks at the other one.
describe('the check of the OCPs before a confirmation', () => {
  it.each<{ title: string; action: ActionKind; example: ExampleName }>([
    {
      title: 'precedes the retry of a rejected takeover',
      action: 'retry',
      example: 'problem-rejected',
    },
    {
      title: 'precedes the rollback of a rejected takeover',
      action: 'roll-back',
      example: 'problem-rejected',
    },
    {
      title: 'precedes resending a takeover whose outcome is unknown',
      action: 'resend',
      example: 'takeover-outcome-unknown',
    },
    {
      title: 'precedes the rollback of a takeover whose outcome is unknown',
      action: 'roll-back',
      example: 'takeover-outcome-unknown',
    },
    {
      title: 'precedes skipping a failed subtask of the takeover',
      action: 'skip',
      example: 'problem-task-failed',
    },
    {
      title: 'precedes giving up a rollback in favor of the target',
      action: 'roll-forward',
      example: 'source-down-during-rollback',
    },
  ])('$title', ({ action, example }) => {
    expect(needsOcpCheck(buildExample(example).request, action)).toBe(true);
  });

  it('does not precede the retry of a blocked migration, whose cluster has not left the source', () => {
    expect(needsOcpCheck(buildExample('problem-preflight-failed').request, 'retry-blocked')).toBe(false);
  });
});

describe('the confirmation of a rollback', () => {
  it('names only the backups that it cannot recreate, because their strategy could not be read', () => {
    const unread = { scope: 'points' };
    const read = { scope: 'cards', summary: 'daily' };
    const builder = buildThreadRequest('single').approve().moveOut().stall({ reason: 'unreachable' });
    builder.record({ type: 'strategies-read', cluster: PAYMENTS, strategies: [unread, read] });

    const blocks = renderConfirmation('roll-back', createSnapshotView(builder.request, builder));

    expect(JSON.stringify(blocks).match(/points|cards/g)).toEqual(['points']);
  });
});

describe('the labels of every action in every example request', () => {
  const labels = listExamples().flatMap(({ view }) => {
    const withLongNames = { ...view.status, source: 'hangzhou-production', target: 'shanghai-production' };
    return view.status.actions.map(({ kind }) => ({
      button: formatActionLabel(kind, view.status),
      buttonWithLongNames: formatActionLabel(kind, withLongNames),
      submit: formatSubmitLabel(kind, withLongNames),
    }));
  });

  it("fit Slack's 75 characters on the card's button", () => {
    expect(labels.filter(({ button }) => button.length > 75)).toEqual([]);
  });

  it("fit Slack's 24 characters on the modal's submit button, even with long OCP names", () => {
    expect(labels.filter(({ submit }) => submit.length > 24)).toEqual([]);
  });

  it('start with the same verb on both buttons', () => {
    const getVerb = (label: string) => label.split(' ')[0];

    expect(
      labels.filter(({ submit, buttonWithLongNames }) => getVerb(submit) !== getVerb(buttonWithLongNames)),
    ).toEqual([]);
  });
});
