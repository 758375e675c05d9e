/**
 * How Moveout classifies OCP's errors: by the code first, then by the HTTP status, and only then by a guess from the
 * text. The one exception is HTTP 401, which is a rejected login whatever the code.
 *
 * The codes come from OCP's official error table (oceanbase/ocp-doc), and their meanings are paraphrased. A code is a
 * number up to V4.2.1, and has a prefix from V4.2.2 on.
 */
import { describe, expect, it } from 'vitest';
import type { FailureClassification, FailureKind } from '../../../src/domain/failure/failure.ts';
import { classifyError } from '../../../src/ocp/error-classifier.ts';

interface DocumentedError {
  readonly meaning: string;
  /** All of its codes, old and new. */
  readonly codes: readonly string[];
}

/** Classifies an HTTP 400 response for each of an error's codes, with its meaning as the message. */
function classifyEachCode({ codes, meaning }: DocumentedError) {
  return codes.map((code) => ({ code, ...classifyError({ status: 400, code, messages: [meaning] }) }));
}

describe('an error code with exactly one meaning', () => {
  it.each<DocumentedError & { kind: FailureKind }>([
    { meaning: 'Nobody is logged in', codes: ['3000', 'IAM10000'], kind: 'login-rejected' },
    {
      meaning: 'The account is off, expired or locked',
      codes: ['3001', '3002', '3003', 'IAM10001', 'IAM10002', 'IAM10003'],
      kind: 'login-rejected',
    },
    {
      meaning: 'Bad user or password, with 3 attempts left',
      codes: ['3004', '3006', 'IAM10004', 'IAM10006'],
      kind: 'login-rejected',
    },
    { meaning: "The account's password is too old", codes: ['3005', 'IAM10005'], kind: 'login-rejected' },
    { meaning: 'Logins are suspended for a while', codes: ['3007', 'IAM10007'], kind: 'login-rejected' },
    { meaning: 'Your address is barred for now', codes: ['3014', 'IAM10014'], kind: 'login-rejected' },
    { meaning: 'The account awaits activation', codes: ['3019', 'IAM10019'], kind: 'login-rejected' },
    { meaning: 'The initial password needs a reset', codes: ['3020', 'IAM10020'], kind: 'login-rejected' },
    {
      meaning: 'That resource is off limits',
      codes: ['3017', 'IAM10017', 'COM10009'],
      kind: 'permission-denied',
    },
    {
      meaning: 'The user lacks the right to do this',
      codes: ['3100', '6002', 'IAM11000'],
      kind: 'permission-denied',
    },
    { meaning: 'The user may not see every cluster', codes: ['6004'], kind: 'permission-denied' },
    { meaning: 'The user may not change this cluster', codes: ['OBE11065'], kind: 'permission-denied' },
    { meaning: 'No such record', codes: ['1002', 'COM10002'], kind: 'not-found' },
    { meaning: 'No such task', codes: ['4001', 'TSK10001'], kind: 'not-found' },
    {
      meaning: 'No cluster has that name or ID',
      codes: ['11001', '11002', '11006', 'OBE11001', 'OBE11002', 'OBE11006'],
      kind: 'not-found',
    },
    { meaning: "Forbidden on OCP's own cluster", codes: ['11252', 'OBE12101'], kind: 'metadata-cluster' },
    {
      meaning: 'This OCP has the cluster already',
      codes: ['11033', '11034', 'OBE11033', 'OBE11034', 'OBE13034'],
      kind: 'record-exists',
    },
    { meaning: 'Standbys follow their primary', codes: ['11032', 'OBE11032'], kind: 'primary-first' },
    { meaning: 'The primary is still being taken over', codes: ['11048', 'OBE11048'], kind: 'primary-first' },
    {
      meaning: 'A different OCP of the group has the cluster',
      codes: ['11051', '11052', 'OBE11051'],
      kind: 'still-managed',
    },
    {
      meaning: 'Host and server or zone disagree about the IDC',
      codes: ['7007', '7008', 'CMP07007', 'CMP07008'],
      kind: 'idc-mismatch',
    },
    {
      // One kind covers both IDCs and their regions.
      meaning: 'Host and server disagree about the region',
      codes: ['7009', 'CMP07009'],
      kind: 'idc-mismatch',
    },
    {
      meaning: 'A zone has no region or no IDC',
      codes: ['11035', '11036', 'OBE11035', 'OBE11036'],
      kind: 'idc-mismatch',
    },
    { meaning: "A zone's IDC is in another region here", codes: ['11037', 'OBE11037'], kind: 'idc-mismatch' },
    { meaning: 'Bad login for proxyro', codes: ['OBE11406'], kind: 'wrong-proxyro-password' },
    // The only stored credential that Moveout ever names by its ID is the SSH credential for new hosts.
    { meaning: 'No stored password has that ID', codes: ['3013', 'CRD08001'], kind: 'wrong-ssh-credential' },
    {
      meaning: 'The credential did not pass its test',
      codes: ['8100', 'CRD08003'],
      kind: 'wrong-ssh-credential',
    },
    {
      meaning: "The credential is unreadable, perhaps since its owner's password changed",
      codes: ['8101', 'CRD08004'],
      kind: 'wrong-ssh-credential',
    },
    { meaning: 'The private key has an unusable format', codes: ['8104'], kind: 'wrong-ssh-credential' },
    { meaning: 'The clocks disagree', codes: ['CMP07021'], kind: 'clock-skew' },
    { meaning: 'An encrypted field is unreadable', codes: ['COM30000'], kind: 'decryption-failed' },
    // In both cases, the cluster or tenant has no strategy that could be lost.
    { meaning: 'Nothing schedules backups of it', codes: ['20106', 'BAK21006'], kind: 'no-backup-strategy' },
    {
      meaning: 'The database is too old to back up single tenants',
      codes: ['20300', 'BAK30002'],
      kind: 'no-backup-strategy',
    },
  ])('is definitely $kind if it means $meaning', ({ codes, meaning, kind }) => {
    expect(classifyEachCode({ codes, meaning })).toEqual(
      codes.map((code) => ({ code, kind, certainty: 'definite' })),
    );
  });
});

describe('an error code for which a wrong secret is one of several possible causes', () => {
  it.each<DocumentedError & { kind: FailureKind }>([
    {
      meaning: 'No connection: password, allowlist or network',
      codes: ['11100', '11101', 'OBE11101', 'OBE12000'],
      kind: 'wrong-password',
    },
    { meaning: 'SQL error: Access denied for user root', codes: ['OBE10002'], kind: 'wrong-password' },
    {
      meaning: 'No shell on the host: address, port or credential',
      codes: ['7002', '7015', 'CMP07002', 'CMP07015'],
      kind: 'wrong-ssh-credential',
    },
    {
      meaning: 'The host has no readable credential',
      codes: ['7016', 'CMP07016'],
      kind: 'wrong-ssh-credential',
    },
    {
      meaning: 'The host was not added: credential, latency or the way back to OCP',
      codes: ['7026', 'CMP07026'],
      kind: 'wrong-ssh-credential',
    },
    {
      meaning: 'That user did not get into the resource',
      codes: ['8102', 'CRD08005'],
      kind: 'wrong-ssh-credential',
    },
    {
      meaning: 'Becoming root prompts for a password',
      codes: ['8103', 'CRD08006'],
      kind: 'wrong-ssh-credential',
    },
    { meaning: 'New hosts need a credential', codes: ['11047', 'OBE11047'], kind: 'wrong-ssh-credential' },
    {
      meaning: "proxyro's login differs from the one on record",
      codes: ['21006', 'ODP21006'],
      kind: 'wrong-proxyro-password',
    },
    {
      meaning: 'An OBProxy cannot log in to the cluster',
      codes: ['ODP21011'],
      kind: 'wrong-proxyro-password',
    },
  ])('is only probably $kind if it means $meaning', ({ codes, meaning, kind }) => {
    expect(classifyEachCode({ codes, meaning })).toEqual(
      codes.map((code) => ({ code, kind, certainty: 'probable' })),
    );
  });
});

// These codes are known, so the text is not used. A guess from it would tell users to correct the cluster's password,
// the SSH credential or the IDC, in vain.
describe("an error that mentions passwords, SSH or regions, but is not about a takeover's input", () => {
  it.each<DocumentedError>([
    { meaning: "An OCP user's new password is too weak", codes: ['3009', 'IAM10009'] },
    {
      meaning: "An OCP user's password change was not accepted",
      codes: ['3011', '3021', 'IAM10011', 'IAM10021'],
    },
    { meaning: 'Malformed ID of a password', codes: ['3012', 'IAM10012'] },
    {
      meaning: "OCP's own store lacks a usable password for a database user",
      codes: ['3010', '3015', 'CRD08000', 'IAM10015'],
    },
    { meaning: "The password store has no or several entries for a host's agent", codes: ['7030', '7031'] },
    {
      meaning: 'A password store entry belongs to someone else, or lacks a privilege',
      codes: ['8001', '37001'],
    },
    { meaning: 'Duplicate credential', codes: ['8002', 'CRD08002'] },
    { meaning: 'An imported file has the wrong format', codes: ['8105'] },
    { meaning: 'A password file needs another key', codes: ['8107', '8108'] },
    {
      meaning: 'Changing a password needs the old and the new one',
      codes: ['11011', '11012', 'OBE11011', 'OBE11012'],
    },
    {
      meaning: 'A new password is too weak',
      codes: ['11029', '15034', 'OBE11029', 'OBE21014', 'OBE62013', 'ODP21106'],
    },
    { meaning: "A tenant's password was not changed", codes: ['15028', 'OBE21008'] },
    { meaning: 'No connection to a user tenant: password, allowlist or lock', codes: ['15100', 'OBE22000'] },
    {
      meaning: 'The proxyro password cannot be changed now',
      codes: ['21004', '21005', '21007', 'ODP21004', 'ODP21005', 'ODP21007'],
    },
    { meaning: 'No connection to an OBProxy: process, password or address', codes: ['21008', 'ODP10001'] },
    { meaning: 'Two OCPs of a group disagree about the proxyro password', codes: ['34042', 'MCE34042'] },
    { meaning: 'SSH is slow, or prints unexpected output', codes: ['7020', '7024', 'CMP07024'] },
    { meaning: 'A host in use cannot change its IDC', codes: ['7035', 'CMP07035'] },
    { meaning: "A tenant's preferred zones span more than one region", codes: ['OBE23103'] },
  ])('stays unclassified if it means $meaning', ({ codes, meaning }) => {
    expect(classifyEachCode({ codes, meaning })).toEqual(codes.map((code) => ({ code })));
  });
});

// Users then get OCP's own message, and nothing is tolerated.
describe('an error for which Moveout has no special advice or handling', () => {
  it.each<DocumentedError>([
    {
      meaning: 'The host is busy, missing or in the wrong state',
      codes: ['7004', '7005', '7006', 'CMP07004', 'CMP07005', 'CMP07006'],
    },
    { meaning: "The host's agent is in the way, or unreachable", codes: ['CMP07012', 'CMP10001'] },
    {
      meaning: 'No server of the cluster responds',
      codes: ['11028', '11102', 'OBE10001', 'OBE11028', 'OBE11102', 'OBE11103'],
    },
    {
      meaning: "The cluster's state or an open task forbids it",
      codes: ['11007', '11008', '11020', 'OBE11007', 'OBE11008', 'OBE11020'],
    },
    // This refuses a move-out. `primary-first` is only about the order of takeovers.
    { meaning: 'The primary has a standby, which must go first', codes: ['11015', 'OBE11015'] },
    {
      meaning: 'The primary is missing or ambiguous, or a standby is unmanaged',
      codes: ['11018', '11068', 'OBE11017', 'OBE11018', 'OBE11068'],
    },
    {
      meaning: 'Bad server list or connection mode',
      codes: ['11030', '11031', '11040', '11041', 'OBE11030', 'OBE11031', 'OBE11040', 'OBE11041'],
    },
    {
      meaning: 'A bad name, or a failed precheck',
      codes: ['11038', '11039', '11042', '11043', 'OBE11038', 'OBE11039', 'OBE11042', 'OBE11043'],
    },
    {
      meaning: 'Details of new hosts are missing',
      codes: ['11044', '11045', '11046', 'OBE11044', 'OBE11045', 'OBE11046'],
    },
    {
      meaning: 'Bad server path, state, port or owner',
      codes: ['11049', '11050', '11053', '11054', 'OBE11049', 'OBE11050', 'OBE11053', 'OBE11054'],
    },
    { meaning: 'Logical backups may become useless', codes: ['11072', 'OBE11072'] },
    {
      meaning: 'The task does not allow that',
      codes: ['4007', '4009', 'TSK10007', 'TSK10009', 'TSK10010', 'TSK10011', 'TSK10016', 'TSK10017'],
    },
    { meaning: 'There is a strategy already', codes: ['20100', '20102', 'BAK21001', 'BAK21002'] },
    { meaning: 'Back up the primary first, not its standby', codes: ['20050', 'BAK40002'] },
    { meaning: 'Backups are unsupported, or their storage is unreachable', codes: ['BAK30001', 'BAK30008'] },
  ])('stays unclassified if it means $meaning', ({ codes, meaning }) => {
    expect(classifyEachCode({ codes, meaning })).toEqual(codes.map((code) => ({ code })));
  });
});

describe('the HTTP status', () => {
  /** What OCP sends if an error has no code. */
  const NO_CODE = '0';

  it('401 is a rejected login, even with the code for a missing permission', () => {
    expect(classifyError({ status: 401, code: 'IAM11000', messages: [] })?.kind).toBe('login-rejected');
  });

  it('403 without a code is a missing permission, even if the text mentions a password', () => {
    const messages = ['You may not read this password.'];

    expect(classifyError({ status: 403, code: NO_CODE, messages })?.kind).toBe('permission-denied');
  });

  it('403 is a missing permission with a code that would otherwise stay unclassified', () => {
    expect(classifyError({ status: 403, code: '8001', messages: [] })?.kind).toBe('permission-denied');
  });

  it('404 yields to the code for a missing backup strategy, however many messages there are', () => {
    const messages = ['None.', 'Really.'];

    // A 404 alone would be `not-found`. A second message only matters to the two kinds that may be tolerated.
    expect(classifyError({ status: 404, code: 'BAK21006', messages })?.kind).toBe('no-backup-strategy');
  });

  it('404 yields even to a code that only probably means a wrong password', () => {
    // This code means that OCP cannot connect to the cluster. A 404 alone would be `not-found`.
    expect(classifyError({ status: 404, code: 'OBE11101', messages: [] })?.kind).toBe('wrong-password');
  });

  it.each(['', 'TSK'])('400 says nothing without a message and with the incomplete code %j', (code) => {
    expect(classifyError({ status: 400, code, messages: [] })).toBeUndefined();
  });
});

// The code names only the first problem, and tolerating it would let the others pass too.
describe('an objection that may be tolerated, in a response with several messages', () => {
  const STILL_MANAGED_CODE = 'OBE11051';
  const PRIMARY_FIRST_CODE = 'OBE11032';

  it('is still-managed if the other messages are empty or repeat the first', () => {
    const messages = ['Elsewhere.', 'Elsewhere.', ''];

    expect(classifyError({ status: 400, code: STILL_MANAGED_CODE, messages })?.kind).toBe('still-managed');
  });

  it('is still-managed if every message says so in its own words', () => {
    const messages = ['It is managed by another OCP.', 'Cluster a already exists in OCP hz.'];

    expect(classifyError({ status: 400, code: STILL_MANAGED_CODE, messages })?.kind).toBe('still-managed');
  });

  it('is not still-managed if another message reports a second problem', () => {
    const messages = ['It is managed by another OCP.', 'The disk is full.'];

    expect(classifyError({ status: 400, code: STILL_MANAGED_CODE, messages })).toBeUndefined();
  });

  it('is not primary-first if another message reports a second problem', () => {
    const messages = ['Take its primary over first.', 'The disk is full.'];

    expect(classifyError({ status: 400, code: PRIMARY_FIRST_CODE, messages })).toBeUndefined();
  });

  it('yields to a wrong password in another message if there is no code', () => {
    const messages = ['It is managed by another OCP.', 'Wrong password.'];

    expect(classifyError({ status: 400, code: '', messages })?.kind).toBe('wrong-password');
  });
});

describe('the guess from the text, if the code says nothing', () => {
  /** COM10001 is OCP's general code for an illegal argument. A guess is never more than probable. */
  function guessFrom(text: string): FailureClassification | undefined {
    return classifyError({ status: 400, code: 'COM10001', messages: [text] });
  }

  it.each([
    'Take its primary shop:1 over first.',
    'The primary cluster must be taken over before its standby.',
    'Take over the primary cluster and then the standby clusters.',
    'Takeover of the primary cluster is not completed.',
    'Its primary must be taken over first. Take over the primary first.',
  ])("is primary-first for %j, which asks only for the primary's takeover", (text) => {
    expect(guessFrom(text)).toEqual({ kind: 'primary-first', certainty: 'probable' });
  });

  it.each([
    'Upgrade the primary cluster first.',
    'The cluster cannot reach its primary cluster. Check the network first.',
    'The cluster orders-primary must be RUNNING before it is taken over.',
    'The data directories of orders_primary:1002 differ, mend them first.',
  ])('is nothing for %j, which mentions a primary without asking for its takeover', (text) => {
    expect(guessFrom(text)).toBeUndefined();
  });

  it.each([
    'Cluster demo:1 to be taken over already exists in OCP hz.',
    'The cluster is managed by another OCP.',
    'Cluster takeover precheck failed. Cause: It is still managed by another OCP.',
    'Precheck of the cluster to be taken over failed. Cause: This standby OceanBase cluster a.b is already managed by other OCP.',
  ])('is still-managed for %j, whose only objection is that another OCP has the cluster', (text) => {
    expect(guessFrom(text)).toEqual({ kind: 'still-managed', certainty: 'probable' });
  });

  it.each([
    'Take its primary shop:1 over first, and free some disk space.',
    'The disk is full and the cluster is managed by another OCP.',
    'The cluster is down and is managed by another OCP.',
    'Cluster a already exists in OCP hz and is down.',
  ])('is nothing for %j, because tolerating one of its two problems would hide the other', (text) => {
    expect(guessFrom(text)).toBeUndefined();
  });

  it.each([
    'Cluster password-vault has a running task.',
    'A server of password_vault:1 is in a wrong state.',
    'Hosts ssh-1 and idc-2 of region:1, ssh_logs and regional are busy.',
  ])('is nothing for %j, in which a keyword such as "password" or "ssh" is only part of a name', (text) => {
    expect(guessFrom(text)).toBeUndefined();
  });

  it.each<{ title: string; text: string; kind: FailureKind }>([
    {
      title: 'blames the root password if the text names it',
      text: 'The password of root@sys is wrong for shop:1.',
      kind: 'wrong-password',
    },
    {
      title: 'blames the password if that is a second problem besides another OCP',
      text: 'The cluster is managed by another OCP. Its password is wrong.',
      kind: 'wrong-password',
    },
    {
      title: "blames proxyro's password, not root's, if the text names that user",
      text: 'The password of proxyro@sys is wrong for shop:1.',
      kind: 'wrong-proxyro-password',
    },
    {
      title: "blames proxyro's password for an incorrect login of that user",
      text: 'The proxyro login is incorrect.',
      kind: 'wrong-proxyro-password',
    },
    {
      title: 'blames the SSH credential if sudo asks for a password',
      text: 'sudo: a password is required',
      kind: 'wrong-ssh-credential',
    },
    {
      title: "blames this OCP's own record if the cluster already exists, and no other OCP is named",
      text: 'Cluster demo:1 to be taken over already exists.',
      kind: 'record-exists',
    },
    {
      title: 'treats a wrong region like a wrong IDC',
      text: 'The region does not match.',
      kind: 'idc-mismatch',
    },
    {
      title: 'blames the clocks for a time difference',
      text: 'Too much time difference between OCP and a host',
      kind: 'clock-skew',
    },
    {
      title: 'blames the clocks, not the SSH credential, if clockdiff fails under sudo',
      text: 'sudo clockdiff failed',
      kind: 'clock-skew',
    },
    {
      title: 'blames the clocks if clockdiff is written as two words',
      text: 'Execute clock diff failed',
      kind: 'clock-skew',
    },
    {
      title: 'recognizes the name of the subtask that checks a new host',
      text: 'Pre check for create host',
      kind: 'host-check-failed',
    },
  ])('$title', ({ text, kind }) => {
    expect(guessFrom(text)).toEqual({ kind, certainty: 'probable' });
  });
});
