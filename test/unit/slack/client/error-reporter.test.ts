/** What a user reads when a click or a submission fails. Above all, it says whether the action was saved. */
import { describe, expect, it } from 'vitest';
import { SlackError, StorageError, WriteOutcomeUnknownError } from '../../../../src/ports/errors.ts';
import { formatActionError } from '../../../../src/slack/client/error-reporter.ts';
import { ACTION_FAILURES } from '../../../../src/slack/text/errors.ts';

describe('the message for a failed action', () => {
  it('says that nothing was saved, and why, if the storage has rejected the write', () => {
    expect(formatActionError(new StorageError('Full.'))).toBe('Nothing was saved. Full. Try again.');
  });

  it('says that the action may have been saved if the outcome of the write is unknown', () => {
    const message = formatActionError(new WriteOutcomeUnknownError(''));

    expect(message).toBe(ACTION_FAILURES['maybe-saved']);
    expect(message).toContain('unclear whether your action was saved');
  });

  it('reports a failed call to Slack as an operational failure, not as a bug', () => {
    const message = formatActionError(new SlackError());

    expect(message).toBe(ACTION_FAILURES.operational);
    expect(message).toContain('could not complete your action');
  });

  it('reports an unexpected error as an internal one', () => {
    const message = formatActionError(new TypeError());

    expect(message).toBe(ACTION_FAILURES.internal);
    expect(message).toContain('internal error');
  });
});
