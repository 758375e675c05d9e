/** Tells an administrator how to fix the Slack errors that a wrong setup causes. */
import { WebAPIHTTPError, WebAPIPlatformError, WebAPIRequestError } from '@slack/web-api';
import { findRootCause, formatError, isTlsHandshakeCode } from '../../lib/errors.ts';
import { PROXY_LOGIN_ADVICE } from '../../lib/text.ts';
import { getErrorCode, SetupError } from '../../ports/errors.ts';
import { explainForeignResponse, getPlatformErrorCode, isTokenError } from './errors.ts';

/** The setting that holds one of the two Slack tokens. */
export type TokenSetting = 'SLACK_BOT_TOKEN' | 'SLACK_APP_TOKEN';

/** The page of the app's settings that shows each token. */
const TOKEN_PAGES = { SLACK_BOT_TOKEN: 'OAuth & Permissions', SLACK_APP_TOKEN: 'Basic Information' };

/** Creates the error for a token that Slack rejects, naming the setting and the fix. */
export function createInvalidTokenError(setting: TokenSetting, error: unknown): Error {
  return new SetupError(formatTokenAdvice(setting, error));
}

function formatTokenAdvice(setting: TokenSetting, error: unknown): string {
  const code = getPlatformErrorCode(error);
  const problem = `Slack rejects ${setting} (${code ?? formatError(error)}).`;
  const source = `your app's ${TOKEN_PAGES[setting]} page at api.slack.com/apps`;
  if (code === 'team_access_not_granted') {
    return `${problem} Ask an Enterprise Grid administrator to add the app to the workspace of MOVEOUT_CHANNEL.`;
  }
  return `${problem} Make sure that the app is installed, and copy the token again from ${source}. If the app restricts IP addresses, allow this machine's address.`;
}

/** Whether Slack denied a call because of the app's token, scopes or plan, so that waiting cannot help. */
export function isAppSetupError(error: unknown): boolean {
  const code = getPlatformErrorCode(error);
  return isTokenError(error) || code === 'missing_scope' || code === 'plan_upgrade_required';
}

/** Whether Slack hides a channel from the bot. It does not tell a wrong ID from a private channel. */
export function isChannelHidden(error: unknown): boolean {
  const code = getPlatformErrorCode(error);
  return code === 'channel_not_found' || code === 'not_in_channel';
}

/**
 * Describes a failed call and how to fix it; `undefined` if the error does not point to the setup.
 *
 * @param setting The token with which the call was made.
 */
export function formatSetupAdvice(error: unknown, setting: TokenSetting): string | undefined {
  if (isTokenError(error)) return formatTokenAdvice(setting, error);

  if (error instanceof WebAPIRequestError) return formatNetworkAdvice(findRootCause(error));
  if (error instanceof WebAPIHTTPError) return explainForeignResponse(error);

  if (!(error instanceof WebAPIPlatformError)) return undefined;
  const code = error.data.error;
  if (code === 'plan_upgrade_required') {
    return 'User groups need a paid Slack plan. List user IDs in MOVEOUT_APPROVERS and MOVEOUT_REQUESTERS instead.';
  }
  if (code !== 'missing_scope') return undefined;

  // Slack's `needed` also lists alternatives that Moveout never uses. The check of the scopes names the missing ones.
  return setting === 'SLACK_APP_TOKEN'
    ? `SLACK_APP_TOKEN lacks the scope connections:write. Generate a token with it on your app's ${TOKEN_PAGES[setting]} page at api.slack.com/apps.`
    : "SLACK_BOT_TOKEN lacks a scope. At api.slack.com/apps, check that the app has all bot token scopes from Moveout's manifest, and reinstall it.";
}

/** Matches OpenSSL's codes for a certificate whose issuer is not trusted. */
const UNTRUSTED_CERTIFICATE = /SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY_LEAF)|CERT_UNTRUSTED/;
/** undici reports the status of a refused tunnel only in its message. */
const REFUSED_TUNNEL = /Proxy response \((\d+)\)/;

/** Describes why a call got no HTTP response, and which setting to check. `cause` is the innermost error. */
function formatNetworkAdvice(cause: Error): string {
  const code = getErrorCode(cause);
  if (UNTRUSTED_CERTIFICATE.test(code)) {
    return `Slack's TLS certificate is not trusted (${code}), probably because a proxy inspects the traffic. Set NODE_EXTRA_CA_CERTS to a file with that proxy's root CA certificate.`;
  }
  if (isTlsHandshakeCode(code)) {
    return `The TLS handshake with Slack or its proxy failed (${code}). That port may serve plain http, so check the scheme and port in HTTPS_PROXY and SLACK_API_URL.`;
  }

  const proxyStatus = REFUSED_TUNNEL.exec(cause.message)?.[1];
  if (proxyStatus === '407') {
    return `The proxy requires a login (HTTP 407). Set HTTPS_PROXY to a URL such as http://user:password@proxy.example.com:3128. ${PROXY_LOGIN_ADVICE}`;
  }
  if (proxyStatus !== undefined) {
    return `The proxy refused to connect to Slack (HTTP ${proxyStatus}). Check HTTPS_PROXY, and that the proxy allows slack.com and its subdomains.`;
  }

  return `Slack is unreachable (${cause.message}). Check the network and SLACK_API_URL. If this machine needs a proxy, put HTTPS_PROXY into Moveout's settings, and not only into your shell. If it is already there, check the proxy too: the address that failed may be the proxy's.`;
}
