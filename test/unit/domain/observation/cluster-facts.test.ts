/**
 * How the facts for the preflight checks are collected from what OCP hz reports. The cluster `payments` has the ID 1.
 *
 * `managing()` is an OCP that lists it. An unstable status, such as MOVINGOUT, is one that a task causes.
 */
import { describe, expect, it } from 'vitest';
import { readClusterFacts, readListingsWithHosts } from '../../../../src/domain/observation/cluster-facts.ts';
import { buildTask, ORDERS_CLUSTER, PAYMENTS_CLUSTER } from '../../../support/domain/clusters.ts';
import { managing, type OcpState } from '../../../support/domain/ocp-states.ts';
import { buildOcpSnapshot } from './ocp-snapshot.ts';

describe("a cluster's facts", () => {
  const readFacts = (hz: OcpState) => readClusterFacts(buildOcpSnapshot({ hz }), [], { ocp: 'hz', id: 1 });

  it('include its strategies without their settings, which may hold storage keys', () => {
    const strategy = {
      scope: 'pay',
      summary: 'daily',
      isKeyMissing: true,
      hasSeparateLogStorage: true,
    } as const;

    const facts = readFacts({
      ...managing(),
      backups: { strategies: [{ ...strategy, settings: { key: 'secret' } }] },
    });

    expect(facts?.backupStrategies).toEqual([strategy]);
  });

  it('include the tenants that the backup report names', () => {
    const tenants = { tenantNames: ['pay', 'crm'], standbyTenants: ['crm'] };

    expect(readFacts({ ...managing(), backups: tenants })).toMatchObject(tenants);
  });

  it('include the failed task that explains an unstable status', () => {
    const task = buildTask(8, 'failed');

    const facts = readFacts({ ...managing({ status: 'MOVINGOUT' }), tasks: [task] });

    expect(facts?.task).toEqual(task);
  });
});

describe('an OCP whose host list is empty', () => {
  const arriving = { ...PAYMENTS_CLUSTER, status: 'TAKINGOVER' };

  it('counts as unreadable if one of its clusters is running, because that cluster must have hosts', () => {
    const clusters = [{ ...ORDERS_CLUSTER, status: 'RUNNING' }, arriving];
    const snapshot = buildOcpSnapshot({ hz: { overrides: { clusters, hosts: [] } } });

    expect(readListingsWithHosts(snapshot, [{ ocp: 'hz' }])).toEqual([
      { kind: 'unreadable', ocp: 'hz', failure: { cause: { code: 'empty-host-list', ocp: 'hz' } } },
    ]);
  });

  it('is believed if its only cluster is still being taken over', () => {
    const snapshot = buildOcpSnapshot({ hz: { overrides: { clusters: [arriving], hosts: [] } } });

    expect(readListingsWithHosts(snapshot, [{ ocp: 'hz' }])).toEqual([
      { kind: 'readable', ocp: 'hz', clusters: [arriving], hosts: [] },
    ]);
  });
});
