import { expect, it } from 'vitest';
import { SlackError, StorageError, WriteOutcomeUnknownError } from '../../../../src/ports/errors.ts';
import { formatActionError } from '../../../../src/slack/client/error-reporter.ts';
import { ACTION_FAILURES, formatNotSaved } from '../../../../src/slack/text/errors.ts';

it.each([
  [new StorageError('Full.'), formatNotSaved('Full.')],
  [new WriteOutcomeUnknownError(''), ACTION_FAILURES['maybe-saved']],
  [new SlackError(), ACTION_FAILURES.operational],
  [new TypeError(), ACTION_FAILURES.internal],
])('says what is known to be saved after %s', (error, expected) => {
  expect(formatActionError(error)).toBe(expected);
});
