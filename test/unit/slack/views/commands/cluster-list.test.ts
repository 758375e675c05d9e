/** `/moveout list` while a request's first cluster is on its way from OCP hz to OCP sh. */
import { expect, it } from 'vitest';
import { getClusterKey } from '../../../../../src/domain/cluster/cluster.ts';
import { listServerAddresses } from '../../../../../src/domain/cluster/identity.ts';
import { SEVERITY_ICONS } from '../../../../../src/slack/text/icons.ts';
import { renderClusterList } from '../../../../../src/slack/views/commands/cluster-list.ts';
import { ORDERS_CLUSTER } from '../../../../support/domain/clusters.ts';
import { buildRequest } from '../../../../support/domain/request-builder.ts';
import { THREE_MIGRATIONS } from '../../../../support/domain/requests.ts';
import { buildExample } from '../../../../support/views/example-requests.ts';

it.each([
  { ocp: 'hz', status: 'MOVINGOUT' },
  { ocp: 'sh', status: 'TAKINGOVER' },
  { ocp: 'sh', status: 'RUNNING' },
])('lists each cluster and the request once, without a warning, while OCP $ocp says $status', (first) => {
  const builder = buildRequest(THREE_MIGRATIONS).approve();
  const { request, status } =
    first.ocp === 'hz' ? builder.start().startTask('move-out') : builder.moveOut().startTask('takeover');
  const clusters = request.spec.migrations.flat().map((clusterSpec, index) => ({
    ...ORDERS_CLUSTER,
    name: clusterSpec.name,
    obClusterId: clusterSpec.obClusterId,
    addresses: listServerAddresses(clusterSpec),
    ...(index === 0 && first),
  }));

  const list = renderClusterList({
    listings: ['hz', 'sh'].map((ocp) => ({
      kind: 'readable',
      ocp,
      clusters: clusters.filter((cluster) => cluster.ocp === ocp),
    })),
    requests: [{ ...buildExample('running').view, spec: request.spec, status }],
  });

  const entries = JSON.stringify(list.blocks?.slice(0, -1));
  for (const key of clusters.map(getClusterKey)) {
    expect(entries.match(new RegExp(key, 'g')), key).toHaveLength(1);
  }
  const text = JSON.stringify(list);
  expect(text.match(new RegExp(status.id, 'g'))).toHaveLength(1);
  expect(text).not.toContain(SEVERITY_ICONS.warning);
});

it("names a request's cluster beside its link, because the line above may be another cluster's", () => {
  const { request, status } = buildRequest().approve().moveOut();

  const list = renderClusterList({
    listings: [{ kind: 'readable', ocp: 'hz', clusters: [ORDERS_CLUSTER] }],
    requests: [{ ...buildExample('running').view, spec: request.spec, status }],
  });

  expect(list.blocks?.slice(-2)).toMatchObject([
    { type: 'divider' },
    { elements: [{ text: `Request: ${status.id} (\`payments:1001\`)` }] },
  ]);
});
