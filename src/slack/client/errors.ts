import {
  WebAPIHTTPError,
  WebAPIPlatformError,
  WebAPIRateLimitedError,
  WebAPIRequestError,
} from '@slack/web-api';
import { findRootCause } from '../../lib/errors.ts';
import { getErrorCode, SlackError } from '../../ports/errors.ts';

/** Returns Slack's error code, such as `not_in_channel`, or `undefined` if Slack did not reject the call. */
export function getPlatformErrorCode(error: unknown): string | undefined {
  return error instanceof WebAPIPlatformError ? error.data.error : undefined;
}

/** Returns how long Slack asks the caller to wait, or `undefined` if the error is not a rate limit. */
export function getRetryAfterSeconds(error: unknown): number | undefined {
  return error instanceof WebAPIRateLimitedError ? error.retryAfter : undefined;
}

const SDK_ERRORS = [WebAPIPlatformError, WebAPIRateLimitedError, WebAPIRequestError, WebAPIHTTPError];

/** Wraps an error of Slack's Web API or Socket Mode in a {@link SlackError}, and returns any other error unchanged. */
export function wrapSlackError(error: unknown): unknown {
  const isSocketError = getErrorCode(error).startsWith('slack_socket_mode_');
  if (!isSocketError && !SDK_ERRORS.some((type) => error instanceof type)) return error;
  return new SlackError(explainForeignResponse(error) ?? 'A call to Slack failed.', { cause: error });
}

/** Says what to check if a proxy or a firewall has answered in Slack's place; `undefined` for any other error. */
export function explainForeignResponse(error: unknown): string | undefined {
  if (!(error instanceof WebAPIHTTPError) || error.statusCode >= 500) return undefined;
  return `Something other than Slack's API responded, with HTTP ${error.statusCode}. Check HTTPS_PROXY and SLACK_API_URL, and that the firewall allows slack.com and its subdomains.`;
}

/** The codes of errors that occur before a connection exists. */
const CONNECT_ERROR_CODES = ['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN', 'UND_ERR_CONNECT_TIMEOUT'];

/** Whether a call failed after it may have reached Slack, so that its outcome is unknown. */
export function isResponseLost(error: unknown): boolean {
  const isTransportError = error instanceof WebAPIRequestError || error instanceof WebAPIHTTPError;
  return isTransportError && !CONNECT_ERROR_CODES.includes(getErrorCode(findRootCause(error)));
}

/** Slack's codes for a call that may succeed if it is repeated later. */
const TRANSIENT_ERROR_CODES = [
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
];

/** Matches the error codes that concern the token rather than the individual call. */
const TOKEN_ERROR_PATTERN =
  /_token_|^(token_|account_inactive|invalid_auth|not_authed|access_denied|accesslimited|team_access_)/;

/** Whether Slack rejected the token itself, for example because it was revoked. */
export function isTokenError(error: unknown): boolean {
  return TOKEN_ERROR_PATTERN.test(getPlatformErrorCode(error) ?? '');
}

/** Whether Slack rejected this particular call permanently, so that retrying it unchanged cannot help. */
export function isPermanentSlackError(error: unknown): boolean {
  const code = getPlatformErrorCode(error);
  return code !== undefined && !TRANSIENT_ERROR_CODES.includes(code) && !isTokenError(error);
}

/** Whether Slack rejected a message for its content, so that the channel is not at fault. */
export function isContentError(error: unknown): boolean {
  return /^(invalid_blocks|invalid_arguments|msg_\w*too_long)/.test(getPlatformErrorCode(error) ?? '');
}
