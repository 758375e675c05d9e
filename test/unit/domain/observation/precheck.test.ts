/**
 * The precheck in which OCP sh says whether it could take over the cluster `payments:1001`, and what Moveout makes of
 * it.
 */
import { describe, expect, it } from 'vitest';
import { UNREPORTED_CLUSTER_ID } from '../../../../src/domain/cluster/cluster.ts';
import type { Failure } from '../../../../src/domain/failure/failure.ts';
import {
  explainStaleRecord,
  findMissingPassword,
  findPrecheckFailure,
  findStatusFailure,
  hasDefaultProxyro,
  isConclusive,
  type PrecheckResult,
  type PrecheckStage,
  resolveNewHostParams,
  selectPrecheckHosts,
} from '../../../../src/domain/observation/precheck.ts';
import { buildExampleHost, PAYMENTS_CLUSTER } from '../../../support/domain/clusters.ts';
import { buildClusterSpec, PAYMENTS } from '../../../support/domain/requests.ts';

const PRIMARY_SPEC = buildClusterSpec({ type: 'PRIMARY' });
const STANDBY_SPEC = buildClusterSpec({ type: 'STANDBY' });

const BEFORE_MOVE_OUT: PrecheckStage = { kind: 'before-move-out', clusterCount: 1 };
const BEFORE_MOVE_OUT_OF_PAIR: PrecheckStage = { kind: 'before-move-out', clusterCount: 2 };

const STILL_MANAGED: Failure = { kind: 'still-managed', certainty: 'definite' };
const PROBABLY_STILL_MANAGED: Failure = { kind: 'still-managed', certainty: 'probable' };
const PRIMARY_FIRST: Failure = { kind: 'primary-first', detail: 'Take the primary over first.' };
const IDC_MISMATCH: Failure = { kind: 'idc-mismatch', certainty: 'definite', detail: 'The IDC differs.' };

/** Builds a result in which, by default, the right cluster has responded and OCP refuses the takeover. */
function buildPrecheckResult(result: Partial<PrecheckResult>): PrecheckResult {
  const cluster = { name: 'payments', obClusterId: 1001 };
  return { valid: false, objections: [], unknownHosts: [], cluster, ...result };
}

describe("OCP's objections, of which Moveout tolerates only those that its next steps resolve", () => {
  const cause = { code: 'precheck-failed', ocp: 'sh', isStopped: false, hasIdcMismatch: false };

  describe('before the move-out', () => {
    it('tolerates that a standby is still managed and that its primary must come first, if that is in the same migration', () => {
      const result = buildPrecheckResult({ objections: [PROBABLY_STILL_MANAGED, PRIMARY_FIRST] });

      expect(findPrecheckFailure('sh', STANDBY_SPEC, result, BEFORE_MOVE_OUT_OF_PAIR)).toBeUndefined();
    });

    it('fails for an IDC mismatch, which no step of the migration resolves', () => {
      const result = buildPrecheckResult({ objections: [IDC_MISMATCH] });

      expect(findPrecheckFailure('sh', STANDBY_SPEC, result, BEFORE_MOVE_OUT_OF_PAIR)).toEqual({
        ...IDC_MISMATCH,
        cause: { ...cause, hasIdcMismatch: true },
      });
    });

    // The move-out resolves that it is still managed, so that objection is tolerated, and two are left.
    it('fails for a standby that moves without its primary, with the kind of the first objection left and the words of all', () => {
      const result = buildPrecheckResult({ objections: [STILL_MANAGED, PRIMARY_FIRST, IDC_MISMATCH] });

      expect(findPrecheckFailure('sh', STANDBY_SPEC, result, BEFORE_MOVE_OUT)).toEqual({
        kind: 'primary-first',
        detail: 'Take the primary over first. The IDC differs.',
        cause: { ...cause, hasIdcMismatch: true },
      });
    });

    it('fails if OCP wants a primary first for the cluster that Moveout believes to be the primary', () => {
      const result = buildPrecheckResult({ objections: [PRIMARY_FIRST] });

      expect(findPrecheckFailure('sh', PRIMARY_SPEC, result, BEFORE_MOVE_OUT_OF_PAIR)).toEqual({
        ...PRIMARY_FIRST,
        cause,
      });
    });
  });

  describe('before the takeover', () => {
    it('fails if the cluster is still managed, because it should have moved out by then', () => {
      const result = buildPrecheckResult({ objections: [STILL_MANAGED] });

      expect(findPrecheckFailure('sh', PRIMARY_SPEC, result, { kind: 'before-takeover' })).toEqual({
        ...STILL_MANAGED,
        cause,
      });
    });
  });

  describe("before a rollback aborts another OCP's failed takeover", () => {
    const beforeAbort: PrecheckStage = { kind: 'before-abort' };

    it('tolerates that the cluster is definitely still managed, which the abort resolves', () => {
      const result = buildPrecheckResult({ objections: [STILL_MANAGED] });

      expect(findPrecheckFailure('sh', PRIMARY_SPEC, result, beforeAbort)).toBeUndefined();
    });

    it('fails if it is only probably still managed, because a guess is not enough for a step that is final', () => {
      const result = buildPrecheckResult({ objections: [PROBABLY_STILL_MANAGED] });

      expect(findPrecheckFailure('sh', PRIMARY_SPEC, result, beforeAbort)).toEqual({
        ...PROBABLY_STILL_MANAGED,
        cause,
      });
    });

    it('fails for an IDC mismatch, which the abort does not resolve', () => {
      const result = buildPrecheckResult({ objections: [IDC_MISMATCH] });

      expect(findPrecheckFailure('sh', PRIMARY_SPEC, result, beforeAbort)).toEqual({
        ...IDC_MISMATCH,
        cause: { ...cause, hasIdcMismatch: true },
      });
    });
  });
});

describe('the cluster that responds to the precheck', () => {
  const unconfirmed = { code: 'identity-unconfirmed', ocp: 'sh', cluster: 'payments:1001' };
  const findFailure = (result: Partial<PrecheckResult>, clusterSpec = PRIMARY_SPEC) =>
    findPrecheckFailure('sh', clusterSpec, buildPrecheckResult(result), BEFORE_MOVE_OUT);

  it('must be named, even if OCP calls the takeover valid', () => {
    expect(findFailure({ valid: true, cluster: undefined })).toEqual({ cause: unconfirmed });
  });

  it('must have the right name, even if OCP calls the takeover valid', () => {
    const failure = findFailure({ valid: true, cluster: { name: 'orders', obClusterId: 1001 } });

    expect(failure).toEqual({ cause: { ...unconfirmed, found: 'orders:1001' } });
  });

  it('must have the right ID, even if OCP calls the takeover valid', () => {
    const failure = findFailure({ valid: true, cluster: { name: 'payments', obClusterId: 7 } });

    expect(failure).toEqual({ cause: { ...unconfirmed, found: 'payments:7' } });
  });

  it("is reported as the wrong one in place of OCP's refusal, which is then about that other cluster", () => {
    const failure = findFailure({ valid: false, cluster: { name: 'payments', obClusterId: 7 } });

    expect(failure).toEqual({ cause: { ...unconfirmed, found: 'payments:7' } });
  });

  it('need not be named in a refusal, which fails as such and notes that a stopped cluster cannot respond', () => {
    const failure = findFailure(
      { valid: false, cluster: undefined },
      buildClusterSpec({ status: 'STOPPED' }),
    );

    expect(failure).toEqual({
      cause: { code: 'precheck-failed', ocp: 'sh', isStopped: true, hasIdcMismatch: false },
    });
  });
});

describe("the cluster's status in the source, which decides after an incomplete precheck", () => {
  it('passes a running cluster', () => {
    expect(findStatusFailure({ ...PAYMENTS_CLUSTER, status: 'RUNNING' })).toBeUndefined();
  });

  it.each(['UNAVAILABLE', 'STOPPED'])('refuses a cluster that is %s', (status) => {
    expect(findStatusFailure({ ...PAYMENTS_CLUSTER, status })).toEqual({
      cause: { code: 'not-running', ocp: 'hz', cluster: PAYMENTS, status },
    });
  });
});

describe('the default password of proxyro', () => {
  it.each<{ title: string; obVersion: string | undefined; hasDefault: boolean }>([
    { title: 'exists before OceanBase 4.0', obVersion: '3.2.4.0', hasDefault: true },
    { title: 'does not exist from OceanBase 4.0 on', obVersion: '4.2.1.0', hasDefault: false },
    { title: 'is not assumed for an unknown version', obVersion: undefined, hasDefault: false },
  ])('$title', ({ obVersion, hasDefault }) => {
    expect(hasDefaultProxyro(buildClusterSpec({ obVersion }))).toBe(hasDefault);
  });
});

describe('the hosts through which the precheck is tried', () => {
  // Zone 1 and zone 2 each give an online host. The third place goes to the other online one.
  it('are at most three: one of each zone first, and online ones before offline ones', () => {
    const offlineInZone1 = { ...buildExampleHost(1), zone: 'zone1', isOffline: true } as const;
    const firstInZone1 = { ...buildExampleHost(2), zone: 'zone1' };
    const secondInZone1 = { ...buildExampleHost(3), zone: 'zone1' };
    const onlyInZone2 = { ...buildExampleHost(4), zone: 'zone2' };
    const clusterSpec = buildClusterSpec({
      retainedHosts: [offlineInZone1, firstInZone1, secondInZone1],
      hostsToDelete: [onlyInZone2],
    });

    expect(selectPrecheckHosts(clusterSpec)).toEqual([firstInZone1, onlyInZone2, secondInZone1]);
  });
});

describe('a failure through one host, which is conclusive if the other hosts would get the same', () => {
  const afterResponse = buildPrecheckResult({});
  const withoutResponse = buildPrecheckResult({ cluster: undefined });

  it('is conclusive if it is definite, even if no cluster responded', () => {
    expect(isConclusive({ certainty: 'definite' }, withoutResponse)).toBe(true);
  });

  it('is not conclusive if it is a guess, even if the cluster responded', () => {
    expect(isConclusive({ certainty: 'probable' }, afterResponse)).toBe(false);
  });

  it('is conclusive without a certainty if the cluster responded, because the host then works', () => {
    expect(isConclusive({ certainty: undefined }, afterResponse)).toBe(true);
  });

  it('is not conclusive without a certainty if no cluster responded, because this host may be unreachable', () => {
    expect(isConclusive({ certainty: undefined }, withoutResponse)).toBe(false);
  });
});

describe('the settings with which an OCP adds the hosts that it does not know', () => {
  const clusterSpec = buildClusterSpec({
    retainedHosts: [
      { ...buildExampleHost(1), sshPort: 22 },
      { ...buildExampleHost(2), sshPort: 22 },
    ],
    hostsToDelete: [{ ...buildExampleHost(4), sshPort: 2222 }],
  });
  // The requester has chosen both settings for sh, only a credential for bj, and nothing for hz.
  const secrets = { hosts: { sh: { credentialId: 3, hostTypeId: 5 }, bj: { credentialId: 4 } } };
  const resolveSettings = (ocp: string, unknownHosts: string[]) => {
    const result = resolveNewHostParams(ocp, clusterSpec, buildPrecheckResult({ unknownHosts }), secrets);
    return result.kind === 'failed' ? result.failure : result.params;
  };

  it('are not needed if it knows every host', () => {
    expect(resolveSettings('hz', [])).toBeUndefined();
  });

  it("are that OCP's credential and host type, and the SSH port of the unknown host", () => {
    expect(resolveSettings('sh', ['10.0.0.4'])).toEqual({ credentialId: 3, typeId: 5, sshPort: 2222 });
  });

  it('have the SSH port that several unknown hosts share', () => {
    expect(resolveSettings('sh', ['10.0.0.1', '10.0.0.2'])).toEqual({
      credentialId: 3,
      typeId: 5,
      sshPort: 22,
    });
  });

  it('have the default SSH port for a host that the request has not recorded', () => {
    expect(resolveSettings('sh', ['10.9.9.9'])).toEqual({ credentialId: 3, typeId: 5, sshPort: 22 });
  });

  it('fail if the unknown hosts have different SSH ports, because OCP accepts only one', () => {
    const hosts = ['10.0.0.1', '10.0.0.4'];

    expect(resolveSettings('sh', hosts)).toEqual({ cause: { code: 'ssh-ports-differ', ocp: 'sh', hosts } });
  });

  it('fail if no host type was chosen for that OCP', () => {
    expect(resolveSettings('bj', ['10.0.0.1'])).toEqual({
      cause: { code: 'host-type-missing', ocp: 'bj', hosts: ['10.0.0.1'] },
    });
  });

  it('fail like a wrong SSH credential if none was chosen for that OCP, so that an operator is asked for one', () => {
    expect(resolveSettings('hz', ['10.0.0.1'])).toEqual({
      kind: 'wrong-ssh-credential',
      cause: { code: 'ssh-credential-missing', ocp: 'hz', hosts: ['10.0.0.1'] },
    });
  });
});

// A missing password has the kind of a wrong one, so that an operator is asked to enter it.
describe('the passwords that a takeover needs', () => {
  const secrets = {
    'root@sys': { 'has-both:1': '', 'has-root:2': '' },
    'proxyro@sys': { 'has-both:1': '' },
  };
  const behindProxy = true;
  const withoutProxy = false;

  it('are complete for a cluster behind an OBProxy that has both, even if they are empty', () => {
    expect(findMissingPassword(secrets, 'has-both:1', behindProxy)).toBeUndefined();
  });

  it('do not include that of proxyro for a cluster without an OBProxy', () => {
    expect(findMissingPassword(secrets, 'has-root:2', withoutProxy)).toBeUndefined();
  });

  it('include that of proxyro for a cluster behind an OBProxy', () => {
    expect(findMissingPassword(secrets, 'has-root:2', behindProxy)?.failure).toEqual({
      kind: 'wrong-proxyro-password',
      cause: { code: 'password-missing', account: 'proxyro@sys', cluster: 'has-root:2' },
    });
  });

  it('are reported as lacking that of root first if both are missing', () => {
    expect(findMissingPassword(secrets, 'has-none:3', behindProxy)?.failure).toEqual({
      kind: 'wrong-password',
      cause: { code: 'password-missing', account: 'root@sys', cluster: 'has-none:3' },
    });
  });
});

describe('the objection of OCP hz that it already has a record of the cluster', () => {
  const recordExists: Failure = { kind: 'record-exists', detail: 'It exists.' };
  const clusterSpec = buildClusterSpec();
  const staleRecord = { code: 'stale-record', ocp: 'hz', cluster: PAYMENTS };

  it("is explained, in place of OCP's words, by a Moved Out record", () => {
    const entries = [{ ...PAYMENTS_CLUSTER, status: 'MOVED_OUT' }];

    expect(explainStaleRecord(entries, clusterSpec, recordExists)).toEqual({
      kind: 'record-exists',
      ocp: 'hz',
      cause: { ...staleRecord, status: 'moved-out' },
    });
  });

  it.each([
    ['with its ID', 1001],
    ['without an ID', UNREPORTED_CLUSTER_ID],
  ])('is explained by the record of an unfinished takeover %s', (_, obClusterId) => {
    const entries = [{ ...PAYMENTS_CLUSTER, obClusterId, status: 'TAKINGOVER' }];

    expect(explainStaleRecord(entries, clusterSpec, recordExists)).toEqual({
      kind: 'record-exists',
      ocp: 'hz',
      cause: { ...staleRecord, status: 'taking-over' },
    });
  });

  it.each([
    ['another ID', { obClusterId: 2 }],
    ['another name', { name: 'orders' }],
  ])('is not explained by the Moved Out record of a cluster with %s', (_, difference) => {
    const entries = [{ ...PAYMENTS_CLUSTER, ...difference, status: 'MOVED_OUT' }];

    expect(explainStaleRecord(entries, clusterSpec, recordExists)).toEqual(recordExists);
  });

  it.each(['RUNNING', 'STOPPED'])('is left as it is if OCP really manages the cluster, as %s', (status) => {
    expect(explainStaleRecord([{ ...PAYMENTS_CLUSTER, status }], clusterSpec, recordExists)).toEqual(
      recordExists,
    );
  });

  it('is the only objection that a stale record explains', () => {
    const entries = [{ ...PAYMENTS_CLUSTER, status: 'MOVED_OUT' }];

    expect(explainStaleRecord(entries, clusterSpec, PRIMARY_FIRST)).toEqual(PRIMARY_FIRST);
  });
});
