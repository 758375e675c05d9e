/** `/moveout list` while the first of a request's three clusters is on its way from OCP hz to OCP sh. */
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
])('names each cluster and the request once, without a warning, while OCP $ocp says $status', (first) => {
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

  const text = JSON.stringify(list);
  for (const name of [...clusters.map(getClusterKey), status.id]) {
    expect(text.match(new RegExp(name, 'g')), name).toHaveLength(1);
  }
  expect(text).not.toContain(SEVERITY_ICONS.warning);
});
