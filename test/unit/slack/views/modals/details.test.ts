/** Under which cluster or OBProxy the Details modal puts each fact. The gallery checks the wording. */
import { describe, expect, it } from 'vitest';
import type { ClusterSpec } from '../../../../../src/domain/cluster/cluster-spec.ts';
import type { RequestSpec } from '../../../../../src/domain/events/events.ts';
import { formatDetails } from '../../../../../src/slack/views/modals/details.ts';
import { LOYALTY_PROXY, PROXY, TWO_PROXIES } from '../../../../support/domain/proxies.ts';
import { buildRequest } from '../../../../support/domain/request-builder.ts';
import { buildClusterWithOwnHost, LOYALTY, PAYMENTS, REPLICA } from '../../../../support/domain/requests.ts';
import { createSnapshotView } from '../../../../support/views/memory-thread.ts';

function formatText(spec: Partial<RequestSpec>): string {
  const builder = buildRequest(spec);
  return formatDetails(createSnapshotView(builder.request, builder)).join('\n');
}

/** Builds a cluster with one strategy that Moveout recreates, and one that someone must set up. */
function buildClusterWithTenants(id: number, name: string, type?: string): ClusterSpec {
  const strategies = [{ scope: `${name}-recreated` }, { scope: `${name}-manual` }];
  return {
    ...buildClusterWithOwnHost(id, name, type),
    backups: { strategies, recreated: [`${name}-recreated`] },
  };
}

describe('the Details modal', () => {
  it('lists the hosts and strategies of each cluster under it, even if a migration has two clusters', () => {
    const pair = [buildClusterWithTenants(4, 'replica', 'STANDBY'), buildClusterWithTenants(1, 'payments')];

    const text = formatText({ migrations: [pair, [buildClusterWithTenants(2, 'loyalty')]] });

    const [, ...sections] = text.split(/^\d\. /m);
    expect(sections.map((section) => section.match(/(replica|payments|loyalty)[:-]\w+/g))).toEqual([
      [REPLICA, 'replica-a1', 'replica-recreated', 'replica-manual'],
      [PAYMENTS, 'payments-a1', 'payments-recreated', 'payments-manual'],
      [LOYALTY, 'loyalty-a1', 'loyalty-recreated', 'loyalty-manual'],
    ]);
  });

  it('lists the servers of each OBProxy with only the hosts that wait for it', () => {
    const text = formatText({ ...TWO_PROXIES, proxies: [{ ...PROXY, sharedHostIds: [11] }, LOYALTY_PROXY] });

    const [beforeClusters] = text.split(/^\d\. /m);
    expect(beforeClusters?.match(/[\d.]+:2883|\w+-a1/g)).toEqual([
      '10.0.9.1:2883',
      '10.0.9.2:2883',
      'payments-a1',
      '10.0.8.1:2883',
    ]);
  });
});
