/** The checks right before a move-out. The tests of the migration's steps cover most of them. */
import { expect, it } from 'vitest';
import type { StallReason } from '../../../../src/domain/events/events.ts';
import { canRecheck, findMoveOutBlocker } from '../../../../src/domain/step-rules/preconditions.ts';
import { buildSpecWithTraits } from '../../../support/domain/cluster-traits.ts';
import { buildClusterFacts, ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';

const withPorts = (ports: readonly number[]) =>
  ORDERS_CLUSTER.hosts.map((host, index) => ({ ...host, sshPort: ports[index] ?? 22 }));

// The ports are those of `orders`' three hosts. OCP sh already has the first host.
it.each<{ title: string; requested: number[]; current: number[]; changedIndex?: number }>([
  {
    title: 'blocks a move-out, and names only the new host whose port has changed',
    requested: [22, 22, 2222],
    current: [22, 22, 22],
    changedIndex: 2,
  },
  {
    title: 'ignores the changed port of a host that the target has',
    requested: [2222, 22, 22],
    current: [22, 22, 22],
  },
])('$title', ({ requested, current, changedIndex }) => {
  const clusterSpec = buildSpecWithTraits({ hosts: withPorts(requested) });
  const { spec, migration } = buildRequest({ migrations: [[clusterSpec]] });
  const hosts = withPorts(current);
  const knownHosts = hosts.slice(0, 1).map((host) => ({ ...host, services: [] }));
  const facts = buildClusterFacts(
    { hosts },
    { listings: [{ kind: 'readable', ocp: 'sh', clusters: [], hosts: knownHosts }] },
  );

  const blocker = findMoveOutBlocker(spec, migration, { clusterSpec, facts });

  expect(blocker?.failure.cause).toEqual(
    changedIndex && { code: 'ssh-port-changed', hosts: [hosts[changedIndex]?.address] },
  );
});

it.each<{ title: string; reason: StallReason; expected: boolean }>([
  { title: 'lets passing checks end a blocked stall', reason: 'blocked', expected: true },
  { title: 'lets passing checks end the stall after a rejection', reason: 'rejected', expected: true },
  {
    title: 'leaves a rolled-back task to an operator, whatever the checks say',
    reason: 'task-rolled-back',
    expected: false,
  },
])('$title', ({ reason, expected }) => {
  const { migration } = buildRequest().approve().stall({ reason });

  expect(canRecheck(migration)).toBe(expected);
});
