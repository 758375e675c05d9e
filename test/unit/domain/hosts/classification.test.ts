/**
 * Whether a host may be deleted from the source, OCP hz, when the cluster `orders:1002` moves out. It is retained if
 * anything else uses it, and unknown if an OCP does not say.
 *
 * The host is at 10.0.0.1, and always runs `orders` itself.
 */
import { describe, expect, it } from 'vitest';
import {
  type ClusterSummary,
  type OcpListing,
  type Service,
  UNREPORTED_ADDRESS,
  UNREPORTED_SERVICES,
} from '../../../../src/domain/cluster/cluster.ts';
import { classifyHost, omitUnreadableThirdOcps } from '../../../../src/domain/hosts/classification.ts';
import { buildClusterFacts, buildExampleHost, ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';

const UNREADABLE_BJ: OcpListing = {
  kind: 'unreadable',
  ocp: 'bj',
  failure: { message: 'OCP bj returned 503.' },
};

describe('a host, given what the source reports on it', () => {
  const classifyWithService = (service: Service) =>
    classifyHost(buildExampleHost(1, [service]), buildClusterFacts());

  it('is deleted if it runs only the cluster itself', () => {
    expect(classifyWithService({ type: 'OB_CLUSTER', name: 'orders:1002' })).toEqual({ kind: 'delete' });
  });

  it("is deleted if it also runs OCP's agent, as every host does", () => {
    expect(classifyWithService({ type: 'OCP_AGENT', name: 'ocp-agent' })).toEqual({ kind: 'delete' });
  });

  it.each<[string, Service]>([
    ['a cluster with the same name and another ID', { type: 'OB_CLUSTER', name: 'orders:1003' }],
    ['an OBProxy', { type: 'OB_PROXY', name: 'odp-pay' }],
    ['a service that Moveout does not know', { type: 'NEVER_HEARD_OF', name: '' }],
  ])('is retained if it also runs %s', (_, service) => {
    expect(classifyWithService(service)).toEqual({
      kind: 'retain',
      reason: 'in-use',
      usedBy: [{ ...service, ocp: 'hz' }],
    });
  });

  it('is unknown if its services are unreported', () => {
    expect(classifyWithService(UNREPORTED_SERVICES)).toEqual({ kind: 'unknown', unreadableOcps: ['hz'] });
  });
});

describe('a host, given what the other OCPs list', () => {
  const classifyWithListings = (...listings: OcpListing[]) =>
    classifyHost(buildExampleHost(1), buildClusterFacts({}, { listings }));

  /** Another cluster, `guest:7`, with a server on the host. */
  const guest: ClusterSummary = {
    ...ORDERS_CLUSTER,
    name: 'guest',
    obClusterId: 7,
    addresses: ['10.9.9.9', '10.0.0.1'],
  };
  const hostWithGuest = buildExampleHost(1, [{ type: 'OB_CLUSTER', name: 'guest:7' }], 'OFFLINE');
  const retainedForGuest = {
    kind: 'retain',
    reason: 'in-use',
    usedBy: [{ type: 'OB_CLUSTER', name: 'guest:7', ocp: 'sh' }],
  };

  it('is retained if a cluster in another OCP has a server on it', () => {
    expect(classifyWithListings({ kind: 'readable', ocp: 'sh', clusters: [guest], hosts: [] })).toEqual(
      retainedForGuest,
    );
  });

  it("is retained if only another OCP's host list shows a cluster on it, even as offline", () => {
    expect(
      classifyWithListings({ kind: 'readable', ocp: 'sh', clusters: [], hosts: [hostWithGuest] }),
    ).toEqual(retainedForGuest);
  });

  it.each(['OB_PROXY', 'OMS', 'NEVER_HEARD_OF'])(
    'is retained if another OCP has an %s service on it, whatever that OCP runs elsewhere',
    (type) => {
      const hosts = [
        buildExampleHost(1, [{ type, name: 'here' }]),
        buildExampleHost(9, [{ type, name: 'elsewhere' }]),
      ];

      expect(classifyWithListings({ kind: 'readable', ocp: 'sh', clusters: [], hosts })).toEqual({
        kind: 'retain',
        reason: 'in-use',
        usedBy: [{ type, name: 'here', ocp: 'sh' }],
      });
    },
  );

  it('is unknown if another OCP runs a cluster on a host without an address, which may be this one', () => {
    const hosts = [{ ...hostWithGuest, address: UNREPORTED_ADDRESS }];

    expect(classifyWithListings({ kind: 'readable', ocp: 'sh', clusters: [], hosts })).toEqual({
      kind: 'unknown',
      unreadableOcps: ['sh'],
    });
  });

  it.each<[string, OcpListing]>([
    ['is unreadable', { ...UNREADABLE_BJ, ocp: 'hz' }],
    ['shows another cluster on it', { kind: 'readable', ocp: 'hz', clusters: [guest], hosts: [] }],
  ])(
    "is deleted even if the source's own list %s, because there only the host's services count",
    (_, listing) => {
      expect(classifyWithListings(listing)).toEqual({ kind: 'delete' });
    },
  );

  it('is deleted if another OCP has only its agent on it', () => {
    const hosts = [buildExampleHost(1, [{ type: 'OCP_AGENT', name: 'agent' }])];

    expect(classifyWithListings({ kind: 'readable', ocp: 'sh', clusters: [], hosts })).toEqual({
      kind: 'delete',
    });
  });

  it('is deleted if the cluster that another OCP lists on it has moved out of that OCP', () => {
    const clusters = [{ ...guest, status: 'MOVED_OUT' }];

    expect(classifyWithListings({ kind: 'readable', ocp: 'sh', clusters, hosts: [] })).toEqual({
      kind: 'delete',
    });
  });

  it("is deleted if another OCP's cluster runs only on other hosts", () => {
    const clusters = [{ ...guest, addresses: ['10.9.9.9', '10.0.0.9'] }];

    expect(classifyWithListings({ kind: 'readable', ocp: 'sh', clusters, hosts: [] })).toEqual({
      kind: 'delete',
    });
  });

  it('is deleted if another OCP lists only the migrating cluster itself on it', () => {
    const clusters = [{ ...ORDERS_CLUSTER, addresses: ['10.0.0.1'] }];

    expect(classifyWithListings({ kind: 'readable', ocp: 'sh', clusters, hosts: [] })).toEqual({
      kind: 'delete',
    });
  });

  it('is unknown while another OCP, which may use it, is unreadable', () => {
    expect(classifyWithListings(UNREADABLE_BJ)).toEqual({ kind: 'unknown', unreadableOcps: ['bj'] });
  });

  it('is retained if one OCP uses it, because an unreadable OCP could not change that', () => {
    expect(
      classifyWithListings(UNREADABLE_BJ, { kind: 'readable', ocp: 'sh', clusters: [guest], hosts: [] }),
    ).toEqual(retainedForGuest);
  });
});

describe('the listings that count after the move-out', () => {
  it('omit an unreadable OCP unless it is the target, so that no takeover waits for a third OCP', () => {
    const unreadableTarget = { ...UNREADABLE_BJ, ocp: 'sh' };
    const readableThirdOcp: OcpListing = { kind: 'readable', ocp: 'gz', clusters: [] };

    const listings = omitUnreadableThirdOcps([UNREADABLE_BJ, unreadableTarget, readableThirdOcp], 'sh');

    expect(listings).toEqual([unreadableTarget, readableThirdOcp]);
  });
});
