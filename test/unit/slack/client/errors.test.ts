import { WebAPIPlatformError } from '@slack/web-api';
import { expect, it } from 'vitest';
import { isPermanentSlackError, isTokenError } from '../../../../src/slack/client/errors.ts';

it.each([
  ['rate_limited', 'transient'],
  ['update_failed', 'transient'],
  ['org_login_required', 'transient'],
  ['accesslimited', 'token'],
  ['is_archived', 'permanent'],
])('treats %s as a %s error', (code, kind) => {
  const error = new WebAPIPlatformError({ ok: false, error: code });
  expect(isTokenError(error)).toBe(kind === 'token');
  expect(isPermanentSlackError(error)).toBe(kind === 'permanent');
});
