/** Builds the errors and messages for requests that OCP rejects or does not respond to. */
import { isIP } from 'node:net';
import { uniq } from 'es-toolkit';
import type { Failure, FailureKind } from '../domain/failure/failure.ts';
import { findRootCause, isTlsHandshakeCode } from '../lib/errors.ts';
import { describeLeftoverQuotes } from '../lib/text.ts';
import { OcpError } from '../ports/ocp-client.ts';
import { getOcpSettingName, type OcpConnection, type OcpHttpRequest } from './http/connection.ts';

const CERTIFICATE_ERROR_PATTERN = /^(ERR_TLS|CERT_|SELF_SIGNED|DEPTH_ZERO|UNABLE_TO)/;

/** Whether the transport gave up waiting for a response. */
export function isTimeoutError(error: unknown): boolean {
  return error instanceof Error && error.name === 'TimeoutError';
}

/** Describes a timeout, certificate error or connection failure, and names the settings to check. */
function formatUnreachableMessage({ name, url, proxy }: OcpConnection, cause: unknown): string {
  if (isTimeoutError(cause)) return `OCP ${name} did not respond in time.`;

  const urlSetting = getOcpSettingName(name, 'URL');
  const rootCause = cause instanceof Error ? findRootCause(cause) : {};
  const code = 'code' in rootCause ? String(rootCause.code) : 'no connection';

  if (code === 'CERT_HAS_EXPIRED') {
    return `OCP ${name}'s certificate has expired (${code}). Renew the certificate of ${urlSetting}.`;
  }
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') {
    // A URL has brackets around an IPv6 address.
    if (isIP(url.hostname.replaceAll(/[[\]]/g, '')) !== 0) {
      return `OCP ${name}'s certificate does not have the IP address in ${urlSetting} as a subject alternative name (${code}). The common name does not count. Reissue the certificate with that address as an alternative name of type IP. If the certificate has a host name, you can use that in ${urlSetting} instead.`;
    }
    return `OCP ${name}'s certificate was issued for another host (${code}). Use the certificate's host name in ${urlSetting}.`;
  }
  if (CERTIFICATE_ERROR_PATTERN.test(code)) {
    return `OCP ${name}'s certificate is not trusted (${code}). Set ${getOcpSettingName(name, 'CA_FILE')} to a PEM file with the root CA's certificate and any intermediate ones, or with the server's own if it is self-signed. Also check ${urlSetting}.`;
  }

  // The remaining errors may come from the proxy as well as from OCP.
  const settings = proxy === undefined ? urlSetting : `${urlSetting} and ${getOcpSettingName(name, 'PROXY')}`;
  if (isTlsHandshakeCode(code)) {
    return `The TLS handshake with OCP ${name} failed (${code}). That port may serve plain http or outdated TLS. Check the scheme and port in ${settings}, and that the server or its load balancer supports TLS 1.2 or later, with secure renegotiation.`;
  }
  if (code === 'ENOTFOUND') {
    return `OCP ${name} cannot be reached, because DNS does not know the host (${code}). Check the host name in ${settings}.`;
  }
  return `OCP ${name} cannot be reached (${code}). Make sure that it is running, and check ${settings}.`;
}

/** The statuses with which a gateway reports that the server behind it is unavailable. */
export const UNAVAILABLE_STATUSES = [502, 503, 504];

/**
 * Names the likely cause of a response without OCP's envelope.
 *
 * @returns undefined if the status can also come from a wrong URL or path, as 404 does.
 */
export function explainGatewayStatus(status: number): string | undefined {
  if ([401, 403, 407, 429].includes(status)) return 'A gateway or firewall may have refused the call.';
  if (UNAVAILABLE_STATUSES.includes(status)) return 'OCP may be down.';
  return undefined;
}

/** Says that an OCP rejected the login, and names the settings to check. */
export function formatLoginAdvice({ name, login }: OcpConnection): string {
  const summary = `OCP ${name} rejected Moveout's login. Check ${formatLoginSettings(name, login.kind)}`;
  if (login.kind === 'access key') {
    return `${summary}, that OCP's and Moveout's clocks agree, and that no proxy alters the signed request.`;
  }

  const advice = `${summary}, and that the account is not locked.`;
  const quoteAdvice = describeLeftoverQuotes(getOcpSettingName(name, 'PASSWORD'), login.password);
  return quoteAdvice === undefined ? advice : `${advice} ${quoteAdvice}`;
}

/** Names the two settings of a kind of login. */
export function formatLoginSettings(ocpName: string, kind: OcpConnection['login']['kind']): string {
  const suffixes = kind === 'user' ? ['USERNAME', 'PASSWORD'] : ['ACCESS_KEY_ID', 'ACCESS_KEY_SECRET'];
  return suffixes.map((suffix) => getOcpSettingName(ocpName, suffix)).join(' and ');
}

/**
 * Describes a rejection: OCP's own words as `detail`, and advice for login and permission errors as `message`.
 *
 * The caller must already have masked any secrets in `reasons`.
 */
export function describeRejection(
  connection: OcpConnection,
  { method, path }: OcpHttpRequest,
  { status, kind, reasons }: { status: number; kind?: FailureKind | undefined; reasons: readonly string[] },
): Pick<Failure, 'message' | 'detail'> {
  const { name, login } = connection;
  const usesPassword = login.kind === 'user';
  const detail = joinReasons(reasons) || undefined;

  if (kind === 'login-rejected') {
    const backoffNote = usesPassword ? ' While Moveout runs, it waits 5 minutes between login attempts.' : '';
    return { detail, message: `${formatLoginAdvice(connection)}${backoffNote}` };
  }

  if (kind === 'decryption-failed' && !usesPassword) {
    return {
      detail,
      message: `OCP ${name} cannot decrypt passwords that are sent with an access key. Set ${formatLoginSettings(name, 'user')} instead of ${formatLoginSettings(name, 'access key')}.`,
    };
  }

  if (kind === 'permission-denied') {
    return {
      detail,
      message: `Moveout's OCP user may lack permission for ${method} ${path}. Ask OCP ${name}'s administrator to grant it.`,
    };
  }

  if (detail === undefined) {
    return { message: `OCP ${name} gave no reason for the failure (HTTP ${status}).` };
  }
  return { detail };
}

const MAX_REASON_LENGTH = 400;
/** A period, exclamation mark or question mark, in English or Chinese. */
const SENTENCE_END_PATTERN = /[.!?\u3002\uff01\uff1f]"?$/;

/** Joins the distinct reasons into one line of sentences, truncated without splitting a surrogate pair. */
export function joinReasons(reasons: readonly string[]): string {
  const lines = reasons.map((reason) => reason.replaceAll(/\s+/g, ' ').trim()).filter((line) => line !== '');
  const sentences = lines.map((line) => (SENTENCE_END_PATTERN.test(line) ? line : `${line}.`));
  const text = uniq(sentences).join(' ');
  if (text.length <= MAX_REASON_LENGTH) return text;

  const beginning = text.slice(0, MAX_REASON_LENGTH).replace(/[\ud800-\udbff]$/, '');
  return `${beginning}….`;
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
