/** What a user reads when a click or a submission fails. Above all, it says whether the action was saved. */
import { describe, expect, it } from 'vitest';
import { SlackError, StorageError, WriteOutcomeUnknownError } from '../../../../src/ports/errors.ts';
import { formatActionError } from '../../../../src/slack/client/error-reporter.ts';
import { ACTION_FAILURES, formatNotSaved } from '../../../../src/slack/text/errors.ts';

describe('the message for a failed action', () => {
  it('says that nothing was saved, and why, if the storage has rejected the write', () => {
    expect(formatActionError(new StorageError('Full.'))).toBe(formatNotSaved('Full.'));
  });

  it('says that the action may have been saved if the outcome of the write is unknown', () => {
    expect(formatActionError(new WriteOutcomeUnknownError(''))).toBe(ACTION_FAILURES['maybe-saved']);
  });

  it('reports a failed call to Slack as an operational failure, not as a bug', () => {
    expect(formatActionError(new SlackError())).toBe(ACTION_FAILURES.operational);
  });

  it('reports an unexpected error as an internal one', () => {
    expect(formatActionError(new TypeError())).toBe(ACTION_FAILURES.internal);
  });
});
