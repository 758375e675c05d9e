/**
 * Whether an entry in an OCP's list is the requested cluster `orders:1002`. Its name and ID are not enough, because two
 * OCPs often each have an `obcluster:1`, so they must also share a server.
 */
import { describe, expect, it } from 'vitest';
import { UNREPORTED_CLUSTER_ID } from '../../../../src/domain/cluster/cluster.ts';
import { isSameCluster } from '../../../../src/domain/cluster/identity.ts';
import { buildExampleHost } from '../../../support/domain/clusters.ts';
import { buildClusterSpec } from '../../../support/domain/requests.ts';

const NAME_AND_ID = { name: 'orders', obClusterId: 1002 };
const REQUESTED_CLUSTER = buildClusterSpec({
  ...NAME_AND_ID,
  hostsToDelete: [{ ...buildExampleHost(1), name: 'orders-1', address: '10.0.0.1' }],
  retainedHosts: [{ ...buildExampleHost(3), name: 'orders-3', address: '10.0.0.3' }],
});

describe("an entry with the cluster's name and ID", () => {
  it('is the cluster if they share one server address', () => {
    expect(isSameCluster(REQUESTED_CLUSTER, { ...NAME_AND_ID, addresses: ['10.0.0.9', '10.0.0.3'] })).toBe(
      true,
    );
  });

  it('is the cluster if it lists a server by its host name, as some OCPs do', () => {
    expect(isSameCluster(REQUESTED_CLUSTER, { ...NAME_AND_ID, addresses: ['orders-1'] })).toBe(true);
  });

  it('is another cluster if they share no server', () => {
    expect(isSameCluster(REQUESTED_CLUSTER, { ...NAME_AND_ID, addresses: ['10.0.0.9'] })).toBe(false);
  });

  it('is undecided if it lists no servers', () => {
    expect(isSameCluster(REQUESTED_CLUSTER, { ...NAME_AND_ID, addresses: [] })).toBeUndefined();
  });
});

describe("an entry on one of the cluster's servers", () => {
  const entry = { ...NAME_AND_ID, addresses: ['10.0.0.3'] };

  it('is undecided if it has the same name, and OCP does not report its ID', () => {
    expect(
      isSameCluster(REQUESTED_CLUSTER, { ...entry, obClusterId: UNREPORTED_CLUSTER_ID }),
    ).toBeUndefined();
  });

  it('is another cluster if it has another ID', () => {
    expect(isSameCluster(REQUESTED_CLUSTER, { ...entry, obClusterId: 1003 })).toBe(false);
  });

  it('is another cluster if it has another name', () => {
    expect(isSameCluster(REQUESTED_CLUSTER, { ...entry, name: 'orders2' })).toBe(false);
  });
});
