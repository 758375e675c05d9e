/** Each host is classified as delete, retain or unknown. */
import { describe, expect, it } from 'vitest';
import { type OcpListing, UNREPORTED_SERVICES } from '../../../../src/domain/cluster/cluster.ts';
import { classifyHost, omitUnreadableThirdOcps } from '../../../../src/domain/hosts/classification.ts';
import { buildClusterFacts, buildExampleHost, ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';

const DELETE = { kind: 'delete' };
const UNREACHABLE: OcpListing = { ocp: 'bj', unreadable: { message: 'OCP bj returned 503.' } };
const inUse = (ocp: string, name: string) => ({ kind: 'retain', reason: 'in-use', usedBy: [{ ocp, name }] });
const withServer = (address: string, obClusterId: number, status = 'RUNNING'): OcpListing => ({
  ocp: 'sh',
  clusters: [{ ...ORDERS_CLUSTER, ocp: 'sh', obClusterId, status, addresses: ['10.9.9.9', address] }],
  hosts: [],
});

describe('classifyHost', () => {
  it.each([
    [{ type: 'OB_CLUSTER', name: 'orders:1002' }, DELETE],
    [{ type: 'OCP_AGENT', name: 'ocp-agent' }, DELETE],
    [{ type: 'OB_CLUSTER', name: 'orders:1003' }, inUse('hz', 'orders:1003')],
    [{ type: 'OB_PROXY', name: 'odp-pay' }, inUse('hz', 'odp-pay')],
    [{ type: 'NEVER_HEARD_OF', name: '' }, inUse('hz', '')],
    [UNREPORTED_SERVICES, { kind: 'unknown', unreadableOcps: ['hz'] }],
  ])('classifies a host that runs %o in the source', (service, expected) => {
    expect(classifyHost(buildExampleHost(1, [service]), buildClusterFacts())).toMatchObject(expected);
  });

  const guest = buildExampleHost(1, [{ type: 'OB_CLUSTER', name: 'guest:7' }], 'OFFLINE');
  it.each<[string, OcpListing[], object]>([
    ['retains a host that has a server of another OCP', [withServer('10.0.0.1', 7)], inUse('sh', 'orders:7')],
    [
      "retains a host that only another OCP's host list shows in use",
      [{ ocp: 'sh', clusters: [], hosts: [guest] }],
      inUse('sh', 'guest:7'),
    ],
    [
      'is unknown if another OCP runs a cluster at an unknown address',
      [{ ocp: 'sh', clusters: [], hosts: [{ ...guest, address: '' }] }],
      { kind: 'unknown' },
    ],
    [
      "ignores the source's own listing",
      [
        { ...UNREACHABLE, ocp: 'hz' },
        { ...withServer('10.0.0.1', 7), ocp: 'hz' },
      ],
      DELETE,
    ],
    [
      "ignores another OCP's agent",
      [{ ocp: 'sh', clusters: [], hosts: [buildExampleHost(1, [{ type: 'OCP_AGENT', name: 'agent' }])] }],
      DELETE,
    ],
    ['ignores a cluster that has moved out', [withServer('10.0.0.1', 7, 'MOVED_OUT')], DELETE],
    ['ignores a cluster on another host', [withServer('10.0.0.9', 7)], DELETE],
    ['ignores a record of the same cluster in another OCP', [withServer('10.0.0.1', 1002)], DELETE],
    [
      'is unknown while another OCP is unreachable',
      [UNREACHABLE],
      { kind: 'unknown', unreadableOcps: ['bj'] },
    ],
    [
      'retains a host in use even if an OCP is unreachable',
      [UNREACHABLE, withServer('10.0.0.1', 7)],
      inUse('sh', 'orders:7'),
    ],
  ])('%s', (_, listings, expected) => {
    expect(classifyHost(buildExampleHost(1), buildClusterFacts({}, { listings }))).toMatchObject(expected);
  });
});

it('waits for an unreadable OCP after the move-out only if it is the target', () => {
  const needed = [
    { ...UNREACHABLE, ocp: 'sh' },
    { ocp: 'gz', clusters: [] },
  ];
  expect(omitUnreadableThirdOcps([UNREACHABLE, ...needed], 'sh')).toEqual(needed);
});
