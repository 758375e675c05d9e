/** Builds the messages for a rejected call and for an unreachable OCP. */
import type { FailureKind } from '../domain/migration/failure.ts';
import { findRootCause } from '../lib/errors.ts';
import { OcpError } from '../ports/ocp-client.ts';
import { getOcpSettingName, type OcpConnection, type OcpHttpRequest } from './http/connection.ts';

const CERTIFICATE_ERROR_PATTERN = /^(ERR_TLS|CERT_|SELF_SIGNED|DEPTH_ZERO|UNABLE_TO)/;

export function formatUnreachableMessage({ name, proxy }: OcpConnection, cause: unknown): string {
  if (cause instanceof Error && cause.name === 'TimeoutError') return `OCP ${name} did not answer in time.`;
  const url = getOcpSettingName(name, 'URL');
  const behind = cause instanceof Error ? findRootCause(cause) : {};
  const code = 'code' in behind ? String(behind.code) : 'no connection';
  if (CERTIFICATE_ERROR_PATTERN.test(code))
    return `The certificate of OCP ${name} is refused (${code}). Renew it, or check ${url} and ${getOcpSettingName(name, 'CA_FILE')}.`;
  const settings = proxy === undefined ? url : `${url} and ${getOcpSettingName(name, 'PROXY')}`;
  return `OCP ${name} cannot be reached (${code}). Check that it runs, and ${settings}.`;
}

export function formatRejectionMessage(
  { name, login }: OcpConnection,
  { method, path }: OcpHttpRequest,
  { status, kind, reasons }: { status: number; kind?: FailureKind | undefined; reasons: readonly string[] },
): string {
  const isUser = login.kind === 'user';
  const [user, key] = [
    `${getOcpSettingName(name, 'USERNAME')} and ${getOcpSettingName(name, 'PASSWORD')}`,
    `${getOcpSettingName(name, 'ACCESS_KEY_ID')} and ${getOcpSettingName(name, 'ACCESS_KEY_SECRET')}`,
  ];
  const reason = joinReasons(reasons) || `HTTP ${status}.`;
  if (kind === 'login-rejected') {
    const advice = isUser
      ? `Check that account in OCP, and ${user}. Moveout tries again in 5 minutes.`
      : `Check ${key}, that its clock and ours agree, and that no proxy changes the signed request.`;
    return `OCP ${name} does not accept the login: ${reason} ${advice}`;
  }
  const refused = `OCP ${name} refused: ${reason}`;
  if (kind === 'decryption-failed' && !isUser)
    return `${refused} It cannot read passwords that come with an access key. Set ${user} in place of ${key}.`;
  if (kind !== 'permission-denied') return refused;
  return `${refused} Its user for Moveout may lack the permission for ${method} ${path}; docs/ocp.md has the list.`;
}

const MAX_REASON_LENGTH = 400;

/** Each once, with a full stop; on one line, and cut. */
function joinReasons(reasons: readonly string[]): string {
  const lines = reasons.map((reason) => reason.replaceAll(/\s+/g, ' ').trim()).filter((line) => line !== '');
  const text = [...new Set(lines.map((line) => (/[.!?。！？]$/.test(line) ? line : `${line}.`)))].join(' ');
  return text.length > MAX_REASON_LENGTH
    ? `${text.slice(0, MAX_REASON_LENGTH).replace(/[\ud800-\udbff]$/, '')}….`
    : text;
}

/** OCP got nothing of a call: there was no address, no connection or no TLS, or a proxy refused. `cause` says which. */
export class RequestNotSentError extends Error {
  override readonly name = 'RequestNotSentError';
}

/** An OCP that restarts refuses connections for some seconds. */
const RECONNECT_DELAY_MS = 2_000;

/** If the call was sent, nobody knows whether OCP has accepted it. */
export function wrapTransportError(connection: OcpConnection, error: unknown): OcpError {
  const isSent = !(error instanceof RequestNotSentError);
  const cause = isSent ? error : error.cause;
  return new OcpError(
    { message: formatUnreachableMessage(connection, cause), ocp: connection.name },
    isSent ? { unanswered: true, cause } : { unanswered: false, nextTryMs: RECONNECT_DELAY_MS, cause },
  );
}
