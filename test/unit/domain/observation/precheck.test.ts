import { expect, it } from 'vitest';
import type { Failure } from '../../../../src/domain/failure/failure.ts';
import {
  explainStaleRecord,
  findMissingPassword,
  findPrecheckFailure,
  isConclusive,
  type PrecheckResult,
  type PrecheckStage,
  resolveNewHostParams,
  selectPrecheckHosts,
} from '../../../../src/domain/observation/precheck.ts';
import { buildExampleHost } from '../../../support/domain/clusters.ts';
import { parseClusters } from '../../../support/domain/inventory.ts';
import { buildClusterSpec } from '../../../support/domain/requests.ts';
import { combine, splitList, testRule } from '../../../support/domain/rule-table.ts';

const cluster = buildClusterSpec({
  obClusterId: 1,
  proxyClusters: ['odp'],
  retainedHosts: [{ ...buildExampleHost(1), isOffline: true }, buildExampleHost(2), buildExampleHost(3)],
  hostsToDelete: [{ ...buildExampleHost(4), zone: 'zone2', sshPort: 2222 }],
});
const FAILED: PrecheckResult = { valid: false, objections: [], unknownHosts: [], cluster };
const RESULTS: Record<string, Partial<PrecheckResult>> = {
  valid: { valid: true },
  'no cluster': { cluster: undefined },
  'same ID': { cluster: { ...cluster, name: 'orders' } },
  namesake: { cluster: { ...cluster, obClusterId: 7 } },
};
const OBJECTIONS: Record<string, Failure> = {
  managed: { kind: 'still-managed', certainty: 'definite' },
  'maybe managed': { kind: 'still-managed', certainty: 'probable' },
  order: { kind: 'primary-first', detail: 'Order.' },
  IDC: { kind: 'idc-mismatch', certainty: 'definite', detail: 'IDC.' },
  record: { kind: 'record-exists', detail: 'Exists.' },
};
const STAGES: Record<string, PrecheckStage> = {
  alone: { kind: 'before-move-out', clusterCount: 1 },
  pair: { kind: 'before-move-out', clusterCount: 2 },
  abort: { kind: 'before-abort' },
  takeover: { kind: 'before-takeover' },
};
const buildResult = (names: string) => ({ ...FAILED, ...combine(RESULTS, names) });

testRule(
  'waives only the objections that the next steps resolve',
  (type, stage, names) => {
    const objections = splitList(names).map((name) => combine(OBJECTIONS, name));
    return findPrecheckFailure('sh', { ...cluster, type }, { ...FAILED, objections }, combine(STAGES, stage));
  },
  [
    'STANDBY | pair | maybe managed, order |',
    'STANDBY | pair | IDC | idc-mismatch precheck-failed hasIdcMismatch sh definite IDC.',
    'STANDBY | alone | managed, order, IDC | primary-first precheck-failed hasIdcMismatch sh Order. IDC.',
    'PRIMARY | pair | order | primary-first precheck-failed sh Order.',
    'PRIMARY | takeover | managed | still-managed precheck-failed sh definite',
    'PRIMARY | abort | managed |',
    'PRIMARY | abort | maybe managed | still-managed precheck-failed sh probable',
    'PRIMARY | abort | IDC | idc-mismatch precheck-failed hasIdcMismatch sh definite IDC.',
  ],
);

testRule(
  'requires the right cluster to respond',
  (result) =>
    findPrecheckFailure(
      'sh',
      { ...cluster, status: 'STOPPED' },
      buildResult(result),
      combine(STAGES, 'alone'),
    ),
  [
    'valid, no cluster | identity-unconfirmed payments:1 sh',
    'valid, same ID | identity-unconfirmed payments:1 orders:1 sh',
    'valid, namesake | identity-unconfirmed payments:1 payments:7 sh',
    'namesake | identity-unconfirmed payments:1 payments:7 sh',
    'no cluster | precheck-failed isStopped sh',
  ],
);

it('tries three hosts, preferring online ones in different zones', () => {
  expect(selectPrecheckHosts(cluster).map(({ id }) => id)).toEqual([2, 4, 3]);
});

testRule(
  'decides whether other hosts would get the same result',
  (objection, result) => isConclusive(combine(OBJECTIONS, objection), buildResult(result)),
  ['managed | no cluster | true', 'maybe managed | | false', 'order | | true', 'order | no cluster | false'],
);

const hosts = { sh: { credentialId: 3, hostTypeId: 5 }, bj: { credentialId: 4 } };
testRule(
  "adds hosts with that OCP's settings and one SSH port",
  (ocp, unknown) =>
    resolveNewHostParams(ocp, cluster, { ...FAILED, unknownHosts: splitList(unknown) }, { hosts }),
  [
    'hz | |',
    'sh | 10.0.0.4 | 3 2222 5',
    'sh | 10.0.0.1, 10.0.0.2 | 3 22 5',
    'sh | 10.9.9.9 | 3 22 5',
    'sh | 10.0.0.1, 10.0.0.4 | ssh-ports-differ 10.0.0.1, 10.0.0.4 sh',
    'bj | 10.0.0.1 | host-type-missing 10.0.0.1 bj',
    'hz | 10.0.0.1 | wrong-ssh-credential ssh-credential-missing 10.0.0.1 hz',
  ],
);

const passwords = { 'root@sys': { a: '', b: '' }, 'proxyro@sys': { a: '' } };
testRule('finds a missing password', (key, mode) => findMissingPassword(passwords, key, mode === 'proxy'), [
  'a | proxy |',
  'b | direct |',
  'b | proxy | wrong-proxyro-password password-missing proxyro@sys b',
  'c | proxy | wrong-password password-missing root@sys c',
]);

testRule(
  'names the stale record behind a failure',
  (objection, records) => explainStaleRecord(parseClusters(records), cluster, combine(OBJECTIONS, objection)),
  [
    'record | payments MOVED_OUT | record-exists stale-record payments:1 hz odp moved-out hz',
    'record | payments TAKINGOVER | record-exists stale-record payments:1 hz taking-over hz',
    'record | payments:0 TAKINGOVER | record-exists stale-record payments:1 hz taking-over hz',
    'record | payments:2 MOVED_OUT, payments STOPPED | record-exists Exists.',
    'record | orders MOVED_OUT, payments | record-exists Exists.',
    'order | payments MOVED_OUT | primary-first Order.',
  ],
);
