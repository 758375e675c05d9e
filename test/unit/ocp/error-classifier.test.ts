/** The classifier against OCP's official error table (oceanbase/ocp-doc, V4.2.1 and V4.2.2). All meanings are paraphrased. */
import { describe, expect, it } from 'vitest';
import type { FailureKind } from '../../../src/domain/failure/failure.ts';
import { classifyError } from '../../../src/ocp/error-classifier.ts';

/** The old and new codes of one error, its meaning, and the expected kind. */
type ErrorCase = readonly [codes: string, meaning: string, kind?: FailureKind];

const DEFINITE: readonly ErrorCase[] = [
  ['3000 IAM10000', 'Nobody is logged in', 'login-rejected'],
  ['3001 3002 3003 IAM10001 IAM10002 IAM10003', 'The account is off, expired or locked', 'login-rejected'],
  ['3004 3006 IAM10004 IAM10006', 'Bad user or password, with 3 attempts left', 'login-rejected'],
  ['3005 IAM10005', "The account's password is too old", 'login-rejected'],
  ['3007 IAM10007', 'Logins are suspended for a while', 'login-rejected'],
  ['3014 IAM10014', 'Your address is barred for now', 'login-rejected'],
  ['3019 IAM10019', 'The account awaits activation', 'login-rejected'],
  ['3020 IAM10020', 'The initial password needs a reset', 'login-rejected'],
  ['3017 IAM10017 COM10009', 'That resource is off limits', 'permission-denied'],
  ['3100 6002 IAM11000', 'The user lacks the right to do this', 'permission-denied'],
  ['6004', 'The user may not see every cluster', 'permission-denied'],
  ['OBE11065', 'The user may not change this cluster', 'permission-denied'],
  ['1002 COM10002', 'No such record', 'not-found'],
  ['4001 TSK10001', 'No such task', 'not-found'],
  ['11001 11002 11006 OBE11001 OBE11002 OBE11006', 'No cluster has that name or ID', 'not-found'],
  ['11252 OBE12101', "Forbidden on OCP's own cluster", 'metadata-cluster'],
  ['11033 11034 OBE11033 OBE11034 OBE13034', 'This OCP has the cluster already', 'record-exists'],
  ['11032 OBE11032', 'Standbys follow their primary', 'primary-first'],
  ['11048 OBE11048', 'The primary is still being taken over', 'primary-first'],
  ['11051 11052 OBE11051', 'A different OCP of the group has the cluster', 'still-managed'],
  ['7007 7008 CMP07007 CMP07008', 'Host and server or zone disagree about the IDC', 'idc-mismatch'],
  ['7009 CMP07009', 'Host and server disagree about the region', 'idc-mismatch'],
  ['11035 11036 OBE11035 OBE11036', 'A zone has no region or no IDC', 'idc-mismatch'],
  ['11037 OBE11037', "A zone's IDC is in another region here", 'idc-mismatch'],
  ['OBE11406', 'Bad login for proxyro', 'wrong-proxyro-password'],
  ['3013 CRD08001', 'No stored password has that ID', 'wrong-ssh-credential'],
  ['8100 CRD08003', 'The credential did not pass its test', 'wrong-ssh-credential'],
  [
    '8101 CRD08004',
    "The credential is unreadable, perhaps since its owner's password changed",
    'wrong-ssh-credential',
  ],
  ['8104', 'The private key has an unusable format', 'wrong-ssh-credential'],
  ['CMP07021', 'The clocks disagree', 'clock-skew'],
  ['COM30000', 'An encrypted field is unreadable', 'decryption-failed'],
  ['20106 BAK21006', 'Nothing schedules backups of it', 'no-backup-strategy'],
  ['20300 BAK30002', 'The database is too old to back up single tenants', 'no-backup-strategy'],
];

const PROBABLE: readonly ErrorCase[] = [
  ['11100 11101 OBE11101 OBE12000', 'No connection: password, allowlist or network', 'wrong-password'],
  ['OBE10002', 'SQL error: Access denied for user root', 'wrong-password'],
  [
    '7002 7015 CMP07002 CMP07015',
    'No shell on the host: address, port or credential',
    'wrong-ssh-credential',
  ],
  ['7016 CMP07016', 'The host has no readable credential', 'wrong-ssh-credential'],
  [
    '7026 CMP07026',
    'The host was not added: credential, latency or the way back to OCP',
    'wrong-ssh-credential',
  ],
  ['8102 CRD08005', 'That user did not get into the resource', 'wrong-ssh-credential'],
  ['8103 CRD08006', 'Becoming root prompts for a password', 'wrong-ssh-credential'],
  ['11047 OBE11047', 'New hosts need a credential', 'wrong-ssh-credential'],
  ['21006 ODP21006', "proxyro's login differs from the one on record", 'wrong-proxyro-password'],
  ['ODP21011', 'An OBProxy cannot log in to the cluster', 'wrong-proxyro-password'],
];

const UNCLASSIFIED: readonly ErrorCase[] = [
  ['3009 IAM10009', "An OCP user's new password is too weak"],
  ['3011 3021 IAM10011 IAM10021', "An OCP user's password change was not accepted"],
  ['3012 IAM10012', 'Malformed ID of a password'],
  ['3010 3015 CRD08000 IAM10015', "OCP's own store lacks a usable password for a database user"],
  ['7030 7031', "The password store has no or several entries for a host's agent"],
  ['8001 37001', 'A password store entry belongs to someone else, or lacks a privilege'],
  ['8002 CRD08002', 'Duplicate credential'],
  ['8105', 'An imported file has the wrong format'],
  ['8107 8108', 'A password file needs another key'],
  ['11011 11012 OBE11011 OBE11012', 'Changing a password needs the old and the new one'],
  ['11029 15034 OBE11029 OBE21014 OBE62013 ODP21106', 'A new password is too weak'],
  ['15028 OBE21008', "A tenant's password was not changed"],
  ['15100 OBE22000', 'No connection to a user tenant: password, allowlist or lock'],
  ['21004 21005 21007 ODP21004 ODP21005 ODP21007', 'The proxyro password cannot be changed now'],
  ['21008 ODP10001', 'No connection to an OBProxy: process, password or address'],
  ['34042 MCE34042', 'Two OCPs of a group disagree about the proxyro password'],
  ['7020 7024 CMP07024', 'SSH is slow, or prints unexpected output'],
  ['7035 CMP07035', 'A host in use cannot change its IDC'],
  ['OBE23103', "A tenant's preferred zones span more than one region"],

  ['7004 7005 7006 CMP07004 CMP07005 CMP07006', 'The host is busy, missing or in the wrong state'],
  ['CMP07012 CMP10001', "The host's agent is in the way, or unreachable"],
  ['11028 11102 OBE10001 OBE11028 OBE11102 OBE11103', 'No server of the cluster responds'],
  ['11007 11008 11020 OBE11007 OBE11008 OBE11020', "The cluster's state or an open task forbids it"],
  ['11015 OBE11015', 'The primary has a standby, which must go first'],
  [
    '11018 11068 OBE11017 OBE11018 OBE11068',
    'The primary is missing or ambiguous, or a standby is unmanaged',
  ],
  ['11030 11031 11040 11041 OBE11030 OBE11031 OBE11040 OBE11041', 'Bad server list or connection mode'],
  ['11038 11039 11042 11043 OBE11038 OBE11039 OBE11042 OBE11043', 'A bad name, or a failed precheck'],
  ['11044 11045 11046 OBE11044 OBE11045 OBE11046', 'Details of new hosts are missing'],
  ['11049 11050 11053 11054 OBE11049 OBE11050 OBE11053 OBE11054', 'Bad server path, state, port or owner'],
  ['11072 OBE11072', 'Logical backups may become useless'],
  ['4007 4009 TSK10007 TSK10009 TSK10010 TSK10011 TSK10016 TSK10017', 'The task does not allow that'],
  ['20100 20102 BAK21001 BAK21002', 'There is a strategy already'],
  ['20050 BAK40002', 'Back up the primary first, not its standby'],
  ['BAK30001 BAK30008', 'Backups are unsupported, or their storage is unreachable'],
];

describe.each([
  ['definite', DEFINITE],
  ['probable', PROBABLE],
  ['unclassified', UNCLASSIFIED],
])('%s codes', (certainty, cases) => {
  it.for(cases)('%s: %s', ([codes, meaning, kind]) => {
    for (const code of codes.split(' '))
      expect(classifyError({ status: 400, code, messages: [meaning] }), code).toEqual(
        kind && { kind, certainty },
      );
  });
});

it.each([
  [400, '', [], undefined],
  [400, 'TSK', [], undefined],
  [401, 'IAM11000', [], 'login-rejected'],
  [403, '0', ['You may not read this password.'], 'permission-denied'],
  [404, 'BAK21006', ['None.', 'Really.'], 'no-backup-strategy'],
  [404, 'OBE11101', [], 'wrong-password'],
  [400, 'OBE11032', ['Take its primary over first.', 'The disk is full.'], undefined],
  [400, '', ['It is managed by another OCP.', 'Wrong password.'], 'wrong-password'],
  [403, '8001', [], 'permission-denied'],
  [400, 'OBE11051', ['Elsewhere.', 'Elsewhere.', ''], 'still-managed'],
  [
    400,
    'OBE11051',
    ['It is managed by another OCP.', 'Cluster a already exists in OCP hz.'],
    'still-managed',
  ],
  [400, 'OBE11051', ['It is managed by another OCP.', 'The disk is full.'], undefined],
])('classifies HTTP %i with the code %j and the messages %j as %s', (status, code, messages, kind) => {
  expect(classifyError({ status, code, messages })?.kind).toBe(kind);
});

it.each([
  ['Take its primary shop:1 over first.', 'primary-first'],
  ['The primary cluster must be taken over before its standby.', 'primary-first'],
  ['Take its primary shop:1 over first, and free some disk space.', undefined],
  ['Upgrade the primary cluster first.', undefined],
  ['The cluster cannot reach its primary cluster. Check the network first.', undefined],
  ['Cluster password-vault has a running task.', undefined],
  ['The cluster orders-primary must be RUNNING before it is taken over.', undefined],
  ['The data directories of orders_primary:1002 differ, mend them first.', undefined],
  ['The password of root@sys is wrong for shop:1.', 'wrong-password'],
  ['The password of proxyro@sys is wrong for shop:1.', 'wrong-proxyro-password'],
  ['sudo: a password is required', 'wrong-ssh-credential'],
  ['A server of password_vault:1 is in a wrong state.', undefined],
  ['Cluster demo:1 to be taken over already exists.', 'record-exists'],
  ['Cluster demo:1 to be taken over already exists in OCP hz.', 'still-managed'],
  ['The cluster is managed by another OCP.', 'still-managed'],
  ['The cluster is managed by another OCP. Its password is wrong.', 'wrong-password'],
  ['Cluster takeover precheck failed. Cause: It is still managed by another OCP.', 'still-managed'],
  ['Take over the primary cluster and then the standby clusters.', 'primary-first'],
  ['Takeover of the primary cluster is not completed.', 'primary-first'],
  ['The disk is full and the cluster is managed by another OCP.', undefined],
  ['The cluster is down and is managed by another OCP.', undefined],
  ['Cluster a already exists in OCP hz and is down.', undefined],
  [
    'Precheck of the cluster to be taken over failed. Cause: This standby OceanBase cluster a.b is already managed by other OCP.',
    'still-managed',
  ],
  ['Its primary must be taken over first. Take over the primary first.', 'primary-first'],
  ['The proxyro login is incorrect.', 'wrong-proxyro-password'],
  ['Hosts ssh-1 and idc-2 of region:1, ssh_logs and regional are busy.', undefined],
  ['The region does not match.', 'idc-mismatch'],
  ['Too much time difference between OCP and a host', 'clock-skew'],
  ['sudo clockdiff failed', 'clock-skew'],
  ['Execute clock diff failed', 'clock-skew'],
  ['Pre check for create host', 'host-check-failed'],
])('only guesses from the text %j', (text, kind) => {
  const guess = kind && { kind, certainty: 'probable' };
  expect(classifyError({ status: 400, code: 'COM10001', messages: [text] })).toEqual(guess);
});
