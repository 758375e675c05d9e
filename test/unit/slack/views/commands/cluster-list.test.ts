/** `/moveout list` while a request's first cluster is on its way from OCP hz to OCP sh. */
import { describe, expect, it } from 'vitest';
import { getClusterKey } from '../../../../../src/domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../../../../src/domain/cluster/cluster-spec.ts';
import { listServerAddresses } from '../../../../../src/domain/cluster/identity.ts';
import { SEVERITY_ICONS } from '../../../../../src/slack/text/icons.ts';
import { renderClusterList } from '../../../../../src/slack/views/commands/cluster-list.ts';
import { ORDERS_CLUSTER } from '../../../../support/domain/clusters.ts';
import { buildRequest, type RequestBuilder } from '../../../../support/domain/request-builder.ts';
import { THREE_MIGRATIONS } from '../../../../support/domain/requests.ts';
import { buildExample } from '../../../../support/views/example-requests.ts';

const OCP_TITLE = /(?<=\*)OCP \w+ · [\w ]+/g;

const buildTakingOverEntry = (clusterSpec: ClusterSpec) => ({
  ...ORDERS_CLUSTER,
  name: clusterSpec.name,
  obClusterId: clusterSpec.obClusterId,
  addresses: listServerAddresses(clusterSpec),
  ocp: 'sh',
  status: 'TAKINGOVER',
});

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

describe('while the only entry of OCP sh is Taking Over', () => {
  const startTakeover = () => buildRequest().approve().moveOut().startTask('takeover');
  const failTakeover = () => startTakeover().stall({ reason: 'task-failed' });

  it.each<{ title: string; builder: RequestBuilder; hasWarning: boolean }>([
    { title: 'warns against deleting it after a failed takeover', builder: failTakeover(), hasWarning: true },
    {
      title: 'still warns after a hand-off',
      builder: failTakeover().check({ ocps: [] }).end('handed-off'),
      hasWarning: true,
    },
    { title: "does not warn during Moveout's own takeover", builder: startTakeover(), hasWarning: false },
    {
      title: "does not warn during Moveout's own takeover, even if another migration is blocked",
      builder: buildRequest(THREE_MIGRATIONS)
        .approve()
        .stall({ reason: 'blocked' })
        .nextMigration()
        .moveOut()
        .startTask('takeover'),
      hasWarning: false,
    },
  ])('the list names that OCP as managing nothing, and $title', ({ builder, hasWarning }) => {
    const { request, status, migration } = builder;
    const entries = migration.clusterSpecs.map(buildTakingOverEntry);

    const text = JSON.stringify(
      renderClusterList({
        listings: [
          { kind: 'readable', ocp: 'hz', clusters: [ORDERS_CLUSTER] },
          { kind: 'readable', ocp: 'sh', clusters: entries },
          { kind: 'readable', ocp: 'bj', clusters: [] },
        ],
        requests: [{ ...buildExample('running').view, spec: request.spec, status }],
      }),
    );

    expect(text.includes('Do not delete an entry')).toBe(hasWarning);
    expect(text).toContain('Managed by no OCP that Moveout can see · 1 cluster');
    expect(text.match(OCP_TITLE)).toEqual([
      'OCP hz · 1 cluster',
      'OCP sh · No managed clusters',
      'OCP bj · No clusters',
    ]);
  });
});

it('counts the other cluster of an OCP with a Taking Over entry, and does not say that it manages nothing', () => {
  const { request, status, migration } = buildRequest().approve().moveOut().startTask('takeover');
  const entries = migration.clusterSpecs.map(buildTakingOverEntry);

  const text = JSON.stringify(
    renderClusterList({
      listings: [{ kind: 'readable', ocp: 'sh', clusters: [...entries, { ...ORDERS_CLUSTER, ocp: 'sh' }] }],
      requests: [{ ...buildExample('running').view, spec: request.spec, status }],
    }),
  );

  expect(text.match(OCP_TITLE)).toEqual(['OCP sh · 1 cluster']);
});
