import { expect, it } from 'vitest';
import { findPrecheckFailure, type PrecheckStage } from '../../../../src/domain/cluster/precheck.ts';
import type { Failure } from '../../../../src/domain/migration/failure.ts';
import { buildClusterSpec } from '../../../fixtures/requests.ts';

const cluster = buildClusterSpec({ type: 'STANDBY' });
const alone: PrecheckStage = { kind: 'before-move-out', clusterCount: 1 };
const managed: Failure = { kind: 'still-managed', certainty: 'definite' };

it.each<[Failure[], PrecheckStage, boolean]>([
  [[], alone, false],
  [[managed], alone, true],
  [[managed, { kind: 'primary-first' }], alone, false],
  [[{ kind: 'primary-first' }], { ...alone, clusterCount: 2 }, true],
  [[managed], { kind: 'before-takeover' }, false],
  [[managed], { kind: 'before-abort' }, true],
  [[{ kind: 'still-managed' }], { kind: 'before-abort' }, false],
])('waives a failed precheck with %j at %j: %s', (objections, stage, isWaived) => {
  const result = { valid: false, objections, unknownHosts: [], cluster };
  expect(findPrecheckFailure('sh', cluster, result, stage) === undefined).toBe(isWaived);
});

it.each([undefined, { name: cluster.name, obClusterId: 7 }])(
  'rejects a valid precheck that reached %j',
  (found) => {
    const result = { valid: true, objections: [], unknownHosts: [], cluster: found };
    expect(findPrecheckFailure('sh', cluster, result, alone)?.cause?.code).toBe('identity-unconfirmed');
  },
);
