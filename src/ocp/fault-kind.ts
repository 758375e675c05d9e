/** Builds the messages for a rejected call and for an unreachable OCP. */
import type { FaultKind } from '../request/failure.ts';
import { deepest } from '../request/sentence.ts';
import type { OcpCall } from './connection.ts';
import { type OcpConnection, settingOf } from './connection.ts';

const CERTIFICATE = /^(ERR_TLS|CERT_|SELF_SIGNED|DEPTH_ZERO|UNABLE_TO)/;

export function noAnswerSentence({ name, proxy }: OcpConnection, cause: unknown): string {
  if (cause instanceof Error && cause.name === 'TimeoutError') return `OCP ${name} did not answer in time.`;
  const url = settingOf(name, 'URL');
  const behind = cause instanceof Error ? deepest(cause) : {};
  const code = 'code' in behind ? String(behind.code) : 'no connection';
  if (CERTIFICATE.test(code))
    return `The certificate of OCP ${name} is refused (${code}). Renew it, or check ${url} and ${settingOf(name, 'CA_FILE')}.`;
  const settings = proxy === undefined ? url : `${url} and ${settingOf(name, 'PROXY')}`;
  return `OCP ${name} cannot be reached (${code}). Check that it runs, and ${settings}.`;
}

export function refusalSentence(
  { name, login }: OcpConnection,
  { method, path }: OcpCall,
  { status, kind, reasons }: { status: number; kind?: FaultKind | undefined; reasons: readonly string[] },
): string {
  const isUser = login.kind === 'user';
  const [user, key] = [
    `${settingOf(name, 'USERNAME')} and ${settingOf(name, 'PASSWORD')}`,
    `${settingOf(name, 'ACCESS_KEY_ID')} and ${settingOf(name, 'ACCESS_KEY_SECRET')}`,
  ];
  const reason = quoted(reasons) || `HTTP ${status}.`;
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

const MAX_QUOTED = 400;

/** Each once, with a full stop; on one line, and cut. */
function quoted(reasons: readonly string[]): string {
  const lines = reasons.map((reason) => reason.replaceAll(/\s+/g, ' ').trim()).filter((line) => line !== '');
  const text = [...new Set(lines.map((line) => (/[.!?。！？]$/.test(line) ? line : `${line}.`)))].join(' ');
  return text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED).replace(/[\ud800-\udbff]$/, '')}….` : text;
}
