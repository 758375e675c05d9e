/** Builds the errors and messages for requests that OCP rejects or does not answer. */
import type { FailureKind } from '../domain/migration/failure.ts';
import { findRootCause } from '../lib/errors.ts';
import { OcpError } from '../ports/ocp-client.ts';
import { getOcpSettingName, type OcpConnection, type OcpHttpRequest } from './http/connection.ts';

const CERTIFICATE_ERROR_PATTERN = /^(ERR_TLS|CERT_|SELF_SIGNED|DEPTH_ZERO|UNABLE_TO)/;

/** Describes a timeout, certificate error or connection failure, and names the settings to check. */
export function formatUnreachableMessage({ name, proxy }: OcpConnection, cause: unknown): string {
  if (cause instanceof Error && cause.name === 'TimeoutError') return `OCP ${name} did not answer in time.`;
  const urlSetting = getOcpSettingName(name, 'URL');
  const rootCause = cause instanceof Error ? findRootCause(cause) : {};
  const code = 'code' in rootCause ? String(rootCause.code) : 'no connection';
  if (CERTIFICATE_ERROR_PATTERN.test(code))
    return `The certificate of OCP ${name} is refused (${code}). Renew it, or check ${urlSetting} and ${getOcpSettingName(name, 'CA_FILE')}.`;
  const settings = proxy === undefined ? urlSetting : `${urlSetting} and ${getOcpSettingName(name, 'PROXY')}`;
  return `OCP ${name} cannot be reached (${code}). Check that it runs, and ${settings}.`;
}

/**
 * Describes why OCP rejected a request, with advice for login and permission errors.
 *
 * The caller must already have masked any secrets in `reasons`.
 */
export function formatRejectionMessage(
  { name, login }: OcpConnection,
  { method, path }: OcpHttpRequest,
  { status, kind, reasons }: { status: number; kind?: FailureKind | undefined; reasons: readonly string[] },
): string {
  const usesPassword = login.kind === 'user';
  const userSettings = `${getOcpSettingName(name, 'USERNAME')} and ${getOcpSettingName(name, 'PASSWORD')}`;
  const keySettings = `${getOcpSettingName(name, 'ACCESS_KEY_ID')} and ${getOcpSettingName(name, 'ACCESS_KEY_SECRET')}`;
  const reason = joinReasons(reasons) || `HTTP ${status}.`;
  if (kind === 'login-rejected') {
    const advice = usesPassword
      ? `Check that account in OCP, and ${userSettings}. Moveout tries again in 5 minutes.`
      : `Check ${keySettings}, that its clock and ours agree, and that no proxy changes the signed request.`;
    return `OCP ${name} does not accept the login: ${reason} ${advice}`;
  }
  const rejection = `OCP ${name} refused: ${reason}`;
  if (kind === 'decryption-failed' && !usesPassword)
    return `${rejection} It cannot read passwords that come with an access key. Set ${userSettings} in place of ${keySettings}.`;
  if (kind !== 'permission-denied') return rejection;
  return `${rejection} Its user for Moveout may lack the permission for ${method} ${path}; docs/ocp.md has the list.`;
}

const MAX_REASON_LENGTH = 400;

/** Joins the distinct reasons into one line of sentences, truncated without splitting a surrogate pair. */
function joinReasons(reasons: readonly string[]): string {
  const lines = reasons.map((reason) => reason.replaceAll(/\s+/g, ' ').trim()).filter((line) => line !== '');
  const text = [...new Set(lines.map((line) => (/[.!?。！？]$/.test(line) ? line : `${line}.`)))].join(' ');
  return text.length > MAX_REASON_LENGTH
    ? `${text.slice(0, MAX_REASON_LENGTH).replace(/[\ud800-\udbff]$/, '')}….`
    : text;
}

/** The request never reached OCP: DNS, the connection or TLS failed, or a proxy rejected it. See `cause`. */
export class RequestNotSentError extends Error {
  override readonly name = 'RequestNotSentError';
}

/** A restarting OCP refuses connections for a few seconds. */
const RECONNECT_DELAY_MS = 2_000;

/**
 * Converts a transport failure to an {@link OcpError}.
 *
 * A request that was never sent can be retried. For any other, it is unknown whether OCP executed it.
 */
export function wrapTransportError(connection: OcpConnection, error: unknown): OcpError {
  const isSent = !(error instanceof RequestNotSentError);
  const cause = isSent ? error : error.cause;
  return new OcpError(
    { message: formatUnreachableMessage(connection, cause), ocp: connection.name },
    isSent ? { outcome: 'unknown', cause } : { outcome: 'not-sent', retryAfterMs: RECONNECT_DELAY_MS, cause },
  );
}
