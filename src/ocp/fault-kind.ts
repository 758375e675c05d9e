/** Finds out what a refusal of OCP means: by its code, or by its text if the code is missing or not listed here. */
import type { FaultKind } from '../request/failure.ts';
import { deepest } from '../request/sentence.ts';
import type { OcpCall } from './connection.ts';
import { type OcpConnection, settingOf } from './connection.ts';

/** From OCP's error table: numbers up to V4.2.1, texts from V4.2.2 on. `OBE11033` also stands for the older number 11033. */
const CODES: readonly (readonly [FaultKind, string])[] = [
  ['login refused', '3000 3003 3004 3006 3007 IAM10000 IAM10003 IAM10004 IAM10006 IAM10007'],
  ['no permission', '3100 IAM10017 IAM11000'],
  ['not found', '1002 4001 COM10002 TSK10001 OBE11001 OBE11002 OBE11006'],
  ['metadata cluster', '11252 OBE12101'],
  ['record exists', 'OBE11033 OBE11034 OBE13034'],
  ['primary first', 'OBE11032'],
  ['still managed', 'OBE11051'],
  ['other place', 'OBE11037 CMP07007 CMP07008 CMP07009'],
  ['wrong proxyro password', 'OBE11406'],
  ['wrong credential', '3010 8100 8101 8102 CRD08000 CRD08003 CRD08004 CRD08005'],
  ['cannot decrypt', 'COM30000'],
  // 20300 and BAK30002: the database is too old for backup strategies of tenants.
  ['no backup strategy', '20106 20300 BAK21006 BAK30002'],
];

/** A precheck has no codes, and neither has the name of a task's step. */
const TEXTS: readonly (readonly [FaultKind, RegExp])[] = [
  ['record exists', /to be taken over already exists/i],
  ['wrong proxyro password', /\bpassword\b.*\bproxyro\b|\bproxyro\b.*\bpassword\b/i],
  ['wrong password', /\bpassword\b|\baccess denied for user\b/i],
  ['primary first', /\bprimary\b[^.]*\b(first|before)\b|\bfirst\b[^.]*\bprimary\b/i],
  ['still managed', /\bmanaged by (another|other)\b/i],
  ['other place', /\b(idc|region)\b/i],
  ['clocks differ', /\bclock ?diff|\bpre check for create host\b/i],
];

/** Names are cut out before the search: a cluster may be called `password-vault`. */
const NAMES = /[\w.-]+:\d+|\w+(?:-\w+)+/g;

export function faultKindOf(code: string | undefined, text = ''): FaultKind | undefined {
  const isMeant = (one: string) => one === code || one === `OBE${code}`;
  const words = text.replaceAll(NAMES, '');
  const byCode = CODES.find(([, codes]) => codes.split(' ').some(isMeant));
  return (byCode ?? TEXTS.find(([, pattern]) => pattern.test(words)))?.[0];
}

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
  if (kind === 'login refused')
    return `OCP ${name} does not accept the login. Check ${isUser ? `${user}. Moveout tries again in 5 minutes` : `${key}, and that its clock and ours agree`}.`;
  if (kind === 'cannot decrypt' && !isUser)
    return `OCP ${name} cannot read passwords that come with an access key. Set ${user} in place of ${key}.`;
  const refused = `OCP ${name} refused: ${quoted(reasons) || `HTTP ${status}.`}`;
  if (kind !== 'no permission') return refused;
  return `${refused} Its user for Moveout may lack the permission for ${method} ${path}; docs/ocp.md has the list.`;
}

const MAX_QUOTED = 400;

/** Each once, with a full stop; on one line, and cut. */
function quoted(reasons: readonly string[]): string {
  const lines = reasons.map((reason) => reason.replaceAll(/\s+/g, ' ').trim()).filter((line) => line !== '');
  const text = [...new Set(lines.map((line) => (/[.!?。！？]$/.test(line) ? line : `${line}.`)))].join(' ');
  return text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED).replace(/[\ud800-\udbff]$/, '')}….` : text;
}
