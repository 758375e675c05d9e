import { WebAPIHTTPError, WebAPIPlatformError, WebAPIRequestError } from '@slack/web-api';
import { expect, it } from 'vitest';
import {
  isContentError,
  isPermanentSlackError,
  isResponseLost,
  isTokenError,
  wrapSlackError,
} from '../../../../src/slack/client/errors.ts';
import {
  formatSetupAdvice,
  isAppSetupError,
  isChannelHidden,
} from '../../../../src/slack/client/setup-advice.ts';

const PREDICATES = [
  isPermanentSlackError,
  isContentError,
  isChannelHidden,
  isTokenError,
  isAppSetupError,
  isResponseLost,
];

/** Builds the error for an HTTP status, one of Slack's codes, or a failure of the network. */
function toError(code: string): Error {
  if (Number(code)) return new WebAPIHTTPError(Number(code), '', {});
  if (/^[a-z]/.test(code)) return new WebAPIPlatformError({ ok: false, error: code });
  return new WebAPIRequestError(
    new TypeError('fetch failed', { cause: Object.assign(new Error(code), { code }) }),
  );
}

it.each([
  [
    `internal_error fatal_error service_unavailable request_timeout ratelimited rate_limited
     update_failed file_update_failed external_channel_migrating team_added_to_org org_login_required
     ECONNREFUSED ENOTFOUND EAI_AGAIN UND_ERR_CONNECT_TIMEOUT`,
    [],
  ],
  ['ECONNRESET ETIMEDOUT 502', [isResponseLost]],
  [
    'token_expired not_allowed_token_type invalid_auth not_authed access_denied accesslimited',
    [isTokenError, isAppSetupError],
  ],
  ['missing_scope plan_upgrade_required', [isPermanentSlackError, isAppSetupError]],
  ['channel_not_found not_in_channel', [isPermanentSlackError, isChannelHidden]],
  [
    'invalid_blocks_format invalid_arguments msg_too_long msg_blocks_too_long',
    [isPermanentSlackError, isContentError],
  ],
])('classifies %s', (codes, expected) => {
  for (const code of codes.split(/\s+/))
    expect(
      PREDICATES.filter((holds) => holds(toError(code))),
      code,
    ).toEqual(expected);
});

it.each([
  ['token_revoked', /SLACK_BOT_TOKEN \(token_revoked.*OAuth.*IP/],
  ['team_access_not_granted', 'Enterprise Grid'],
  ['missing_scope', 'bot token scopes'],
  ['403', 'HTTP 403'],
  ['500', /^none$/],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'NODE_EXTRA_CA_CERTS'],
  ['UNABLE_TO_GET_ISSUER_CERT_LOCALLY', 'NODE_EXTRA_CA_CERTS'],
  ['Proxy response (407)', 'user:password'],
  ['Proxy response (403)', 'HTTP 403'],
  ['ENOTFOUND', 'SLACK_API_URL'],
])('wraps %s, and advises %s', (code, advice) => {
  expect(formatSetupAdvice(toError(code), 'SLACK_BOT_TOKEN') ?? 'none').toMatch(advice);
  expect(wrapSlackError(toError(code))).toHaveProperty('name', 'SlackError');
});
