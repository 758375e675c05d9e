/** Classifies OCP's errors: by code first, then by HTTP status, and only then by a guess from the text. */
import { uniq } from 'es-toolkit';
import type { FailureClassification, FailureKind } from '../domain/failure/failure.ts';

/**
 * Codes from OCP's error table, separated by spaces. They are numbers up to V4.2.1 and have a prefix
 * from V4.2.2 on, when some were also renumbered. See "OCP error codes":
 * https://github.com/oceanbase/ocp-doc/blob/V4.2.2/en-US/2100.appendix/100.ocp-error-table.md
 */
type CodeTable = readonly (readonly [FailureKind, string])[];

/** Codes that have exactly one meaning. */
const DEFINITE_CODES: CodeTable = [
  ['login-rejected', '3000 3001 3002 3003 3004 3005 3006 3007 3014 3019 3020'],
  ['login-rejected', 'IAM10000 IAM10001 IAM10002 IAM10003 IAM10004 IAM10005 IAM10006 IAM10007'],
  ['login-rejected', 'IAM10014 IAM10019 IAM10020'],
  ['permission-denied', '3017 3100 6002 6004 COM10009 IAM10017 IAM11000 OBE11065'],
  ['not-found', '1002 4001 11001 11002 11006 COM10002 TSK10001 OBE11001 OBE11002 OBE11006'],
  ['metadata-cluster', '11252 OBE12101'],
  // OBE13034 is not in the table, but OceanBase's own client expects it.
  ['record-exists', '11033 11034 OBE11033 OBE11034 OBE13034'],
  ['primary-first', '11032 11048 OBE11032 OBE11048'],
  ['still-managed', '11051 11052 OBE11051'],
  ['idc-mismatch', '7007 7008 7009 11035 11036 11037 CMP07007 CMP07008 CMP07009 OBE11035 OBE11036 OBE11037'],
  ['wrong-proxyro-password', 'OBE11406'],
  ['wrong-ssh-credential', '3013 8100 8101 8104 CRD08001 CRD08003 CRD08004'],
  ['clock-skew', 'CMP07021'],
  ['decryption-failed', 'COM30000'],
  // 20300 and BAK30002 mean that the database is too old for backup strategies of tenants.
  ['no-backup-strategy', '20106 20300 BAK21006 BAK30002'],
];

/** Codes for which a secret is only one of several possible causes. */
const AMBIGUOUS_CODES: CodeTable = [
  // "Cannot connect": the password, the allowlist or the network. A wrong root@sys password has no code of its own.
  ['wrong-password', '11100 11101 OBE11101 OBE12000'],
  // The credential, the host's sudo configuration or the network.
  ['wrong-ssh-credential', '7002 7015 7016 7026 8102 8103 11047'],
  ['wrong-ssh-credential', 'CMP07002 CMP07015 CMP07016 CMP07026 CRD08005 CRD08006 OBE11047'],
  // An OBProxy cannot log in, or OCP has a different password on record.
  ['wrong-proxyro-password', '21006 ODP21006 ODP21011'],
];

/** Codes whose text resembles a pattern below, although they are about something else. */
const UNRELATED_CODES = [
  // Passwords of OCP's users, of its credential store and of agents.
  '3009 3010 3011 3012 3015 3021 7030 7031 8001 8107 8108 37001',
  'IAM10009 IAM10011 IAM10012 IAM10015 IAM10021 CRD08000',
  // Setting or changing a password, and logging in to a tenant or an OBProxy.
  '11011 11012 11029 15028 15034 15100 21004 21005 21007 21008 34042',
  'OBE11011 OBE11012 OBE11029 OBE21008 OBE21014 OBE22000 OBE62013',
  'ODP10001 ODP21004 ODP21005 ODP21007 ODP21106 MCE34042',
  // SSH after a successful login, and other uses of IDCs and regions.
  '7020 7024 7035 CMP07024 CMP07035 OBE23103',
].flatMap((codes) => codes.split(' '));

const STATUS_KINDS: Readonly<Record<number, FailureKind>> = { 403: 'permission-denied', 404: 'not-found' };

const CLUSTER_PHRASE = String.raw`(?:(?:the|this) )?(?:primary |standby )?(?:oceanbase )?cluster(?: \S+)?`;
const PRIMARY_PHRASE = String.raw`(?:the|its) primary(?: cluster)?(?: \S+)?`;

/**
 * The two objections that a migration resolves automatically, and that may therefore be tolerated.
 * Each pattern covers a whole sentence, so that a second problem cannot hide behind the first.
 */
const WAIVABLE_SENTENCES: Partial<Record<FailureKind, readonly string[]>> = {
  'still-managed': [
    String.raw`${CLUSTER_PHRASE}(?: to be taken over)? already exists in ocp(?: cluster)? \S+`,
    `(?:${CLUSTER_PHRASE}|it) is (?:still |already )?managed by (?:another|other) ocp`,
  ],
  'primary-first': [
    `take over ${PRIMARY_PHRASE} (?:first|and then the standby clusters?)`,
    `take ${PRIMARY_PHRASE} over first`,
    `${PRIMARY_PHRASE} must be taken over (?:first|before (?:the|its) standby(?: clusters?)?)`,
    `takeover of ${PRIMARY_PHRASE} is not completed`,
  ],
};

/** What OCP puts before the cause of a failed precheck. */
const PRECHECK_PREAMBLE = /^(?:cluster takeover precheck|precheck of the cluster[a-z ]*) failed\. cause: ?/i;

/** Patterns that only select the advice shown to the user. The first match wins. */
const ADVICE_PATTERNS: readonly (readonly [FailureKind, RegExp])[] = [
  ['record-exists', /to be taken over already exists(?! in ocp)/i],
  ['clock-skew', /\bclock ?diff|\btime difference between\b/i],
  ['wrong-ssh-credential', /\b(ssh|sudo)\b/i],
  ['wrong-proxyro-password', /\bproxyro\b.*\b(password|incorrect)\b|\bpassword\b.*\bproxyro\b/i],
  ['wrong-password', /\bpassword\b|\baccess denied for user\b/i],
  ['idc-mismatch', /\b(idc|region)\b/i],
  ['host-check-failed', /\bpre check for create host\b/i],
];

/**
 * Matches cluster and host names. They are removed before matching, because a cluster may be named
 * `password-vault`.
 */
const NAME_PATTERN = /[\w.-]+:\d+|\w+(?:-\w+)+/g;

/** The parts of an OCP error response that are used to classify it. */
export interface ErrorResponse {
  readonly status: number;
  /** Empty or `0` if OCP sent none. */
  readonly code: string;
  /** The main message and those of its sub-errors. */
  readonly messages: readonly string[];
}

/** Classifies an error response. Returns undefined if Moveout has no special handling for it. */
export function classifyError({ status, code, messages }: ErrorResponse): FailureClassification | undefined {
  if (status === 401) return { kind: 'login-rejected', certainty: 'definite' };

  const reasons = uniq(messages).filter((message) => message !== '');
  const definiteKind = findKind(DEFINITE_CODES, code);
  if (definiteKind !== undefined) {
    // Moveout may tolerate some objections, such as "another OCP still manages the cluster". The code names only the
    // first problem, so an error with further problems stays unclassified, or they would be tolerated too.
    const hasOtherProblem =
      definiteKind in WAIVABLE_SENTENCES && reasons.length > 1 && !isOnlyObjection(definiteKind, reasons);
    return hasOtherProblem ? undefined : { kind: definiteKind, certainty: 'definite' };
  }

  const ambiguousKind = findKind(AMBIGUOUS_CODES, code);
  if (ambiguousKind !== undefined) return { kind: ambiguousKind, certainty: 'probable' };

  const statusKind = STATUS_KINDS[status];
  if (statusKind !== undefined) return { kind: statusKind, certainty: 'definite' };

  return UNRELATED_CODES.includes(code) ? undefined : guessFromText(...reasons);
}

/** Guesses the meaning of text that has no code: a precheck message, or the name or log of a subtask. */
export function guessFromText(...messages: readonly string[]): FailureClassification | undefined {
  const waivableKind = (['still-managed', 'primary-first'] as const).find((kind) =>
    isOnlyObjection(kind, messages),
  );
  if (waivableKind !== undefined) return { kind: waivableKind, certainty: 'probable' };

  const text = messages.join(' ').replaceAll(NAME_PATTERN, '');
  for (const [kind, pattern] of ADVICE_PATTERNS) {
    if (pattern.test(text)) return { kind, certainty: 'probable' };
  }
  return undefined;
}

function findKind(table: CodeTable, code: string): FailureKind | undefined {
  return table.find(([, codes]) => codes.split(' ').includes(code))?.[0];
}

/** Whether the messages state this waivable objection and nothing else. */
function isOnlyObjection(kind: FailureKind, messages: readonly string[]): boolean {
  const pattern = new RegExp(`^(?:${WAIVABLE_SENTENCES[kind]?.join('|')})$`, 'i');
  const sentences = messages
    .flatMap((message) => message.replace(PRECHECK_PREAMBLE, '').split(/\.+(?:\s+|$)/))
    .filter((sentence) => sentence !== '');
  return sentences.length > 0 && sentences.every((sentence) => pattern.test(sentence.trim()));
}
