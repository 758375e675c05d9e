/** How Moveout classifies the errors of Slack's Web API, and what it advises an administrator to do about them. */
import { WebAPIHTTPError, WebAPIPlatformError, WebAPIRequestError } from '@slack/web-api';
import { describe, expect, it } from 'vitest';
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

/** Builds the error for a call that Slack has rejected with one of its codes. */
function buildRejection(code: string): Error {
  return new WebAPIPlatformError({ ok: false, error: code });
}

function buildHttpError(status: number): Error {
  return new WebAPIHTTPError(status, '', {});
}

/** Builds the error for a failure of the network. `reason` is both the code and the message of its cause. */
function buildNetworkError(reason: string): Error {
  const cause = Object.assign(new Error(reason), { code: reason });
  return new WebAPIRequestError(new TypeError('fetch failed', { cause }));
}

function classify(error: Error) {
  return {
    isPermanent: isPermanentSlackError(error),
    isContentError: isContentError(error),
    isChannelHidden: isChannelHidden(error),
    isTokenError: isTokenError(error),
    isAppSetupError: isAppSetupError(error),
    isResponseLost: isResponseLost(error),
  };
}

/** An error in no special class, after which the call can simply be repeated. */
const TRANSIENT: ReturnType<typeof classify> = {
  isPermanent: false,
  isContentError: false,
  isChannelHidden: false,
  isTokenError: false,
  isAppSetupError: false,
  isResponseLost: false,
};

describe('the class of an error', () => {
  it.each([
    'internal_error',
    'fatal_error',
    'service_unavailable',
    'request_timeout',
    'ratelimited',
    'rate_limited',
    'update_failed',
    'file_update_failed',
    'external_channel_migrating',
    'team_added_to_org',
    'org_login_required',
  ])('is transient for %s, with which Slack reports a temporary condition of its own', (code) => {
    expect(classify(buildRejection(code))).toEqual(TRANSIENT);
  });

  it.each(['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN', 'UND_ERR_CONNECT_TIMEOUT'])(
    'is transient for %s, because without a connection the call cannot have reached Slack',
    (code) => {
      expect(classify(buildNetworkError(code))).toEqual(TRANSIENT);
    },
  );

  it.each(['ECONNRESET', 'ETIMEDOUT'])(
    'is a lost response for %s, because the call may have reached Slack before the connection broke',
    (code) => {
      expect(classify(buildNetworkError(code))).toEqual({ ...TRANSIENT, isResponseLost: true });
    },
  );

  it('is a lost response for HTTP 502, because the call may have passed the gateway', () => {
    expect(classify(buildHttpError(502))).toEqual({ ...TRANSIENT, isResponseLost: true });
  });

  it.each([
    'token_expired',
    'not_allowed_token_type',
    'invalid_auth',
    'not_authed',
    'access_denied',
    'accesslimited',
  ])(
    "is the app's token, and thus its setup, for %s, which is not permanent, because the same call works once the token does",
    (code) => {
      expect(classify(buildRejection(code))).toEqual({
        ...TRANSIENT,
        isTokenError: true,
        isAppSetupError: true,
      });
    },
  );

  it.each(['missing_scope', 'plan_upgrade_required'])(
    "is a permanent error of the app's setup for %s, because the app may not make this call",
    (code) => {
      expect(classify(buildRejection(code))).toEqual({
        ...TRANSIENT,
        isPermanent: true,
        isAppSetupError: true,
      });
    },
  );

  it.each(['channel_not_found', 'not_in_channel'])(
    'is a hidden channel for %s, and permanent, because no repetition of the call can fix that',
    (code) => {
      expect(classify(buildRejection(code))).toEqual({
        ...TRANSIENT,
        isPermanent: true,
        isChannelHidden: true,
      });
    },
  );

  it.each(['invalid_blocks_format', 'invalid_arguments', 'msg_too_long', 'msg_blocks_too_long'])(
    "is the message's content for %s, and permanent, because Slack would reject it again",
    (code) => {
      expect(classify(buildRejection(code))).toEqual({
        ...TRANSIENT,
        isPermanent: true,
        isContentError: true,
      });
    },
  );
});

// Every error of the Web API client is wrapped, with or without advice. The call was made with SLACK_BOT_TOKEN.
describe('an error that is wrapped as a SlackError', () => {
  it.each<{ title: string; error: Error; advice: string | RegExp }>([
    {
      title: "names the setting, the app's OAuth page and IP restrictions for a revoked token",
      error: buildRejection('token_revoked'),
      advice: /SLACK_BOT_TOKEN \(token_revoked.*OAuth.*IP/,
    },
    {
      title: 'refers to an Enterprise Grid administrator if the app has no access to the workspace',
      error: buildRejection('team_access_not_granted'),
      advice: 'Enterprise Grid',
    },
    {
      title: 'points to the bot token scopes if one is missing',
      error: buildRejection('missing_scope'),
      advice: 'bot token scopes',
    },
    {
      title: "names the status if something other than Slack's API responds with HTTP 403",
      error: buildHttpError(403),
      advice: 'HTTP 403',
    },
    {
      title: 'says how to add a CA if the signature of the certificate cannot be verified',
      error: buildNetworkError('UNABLE_TO_VERIFY_LEAF_SIGNATURE'),
      advice: 'NODE_EXTRA_CA_CERTS',
    },
    {
      title: 'says how to add a CA if the issuer of the certificate is unknown',
      error: buildNetworkError('UNABLE_TO_GET_ISSUER_CERT_LOCALLY'),
      advice: 'NODE_EXTRA_CA_CERTS',
    },
    {
      title: 'shows a URL with a login if the proxy requires one',
      error: buildNetworkError('Proxy response (407)'),
      advice: 'user:password',
    },
    {
      title: 'names the status if the proxy refuses to connect',
      error: buildNetworkError('Proxy response (403)'),
      advice: 'HTTP 403',
    },
    {
      title: "points to the setting for Slack's address if its host is not found",
      error: buildNetworkError('ENOTFOUND'),
      advice: 'SLACK_API_URL',
    },
    {
      title: 'says where a proxy belongs if Slack is unreachable, and that the failed address may be its own',
      error: buildNetworkError('ECONNREFUSED'),
      advice: /put HTTPS_PROXY into Moveout's settings.*may be the proxy's/,
    },
  ])('$title', ({ error, advice }) => {
    expect(formatSetupAdvice(error, 'SLACK_BOT_TOKEN')).toMatch(advice);
    expect(wrapSlackError(error)).toHaveProperty('name', 'SlackError');
  });

  it('asks for no scope outside the manifest, although Slack lists those as alternatives', () => {
    const response = {
      ok: false,
      error: 'missing_scope',
      needed: 'channels:read,groups:read,mpim:read,im:read',
    };

    const advice = formatSetupAdvice(new WebAPIPlatformError(response), 'SLACK_BOT_TOKEN');

    expect(advice).toContain('manifest');
    expect(advice).not.toContain('im:read');
  });

  it('has no advice for HTTP 500, which does not point to the setup', () => {
    const error = buildHttpError(500);

    expect(formatSetupAdvice(error, 'SLACK_BOT_TOKEN')).toBeUndefined();
    expect(wrapSlackError(error)).toHaveProperty('name', 'SlackError');
  });
});
