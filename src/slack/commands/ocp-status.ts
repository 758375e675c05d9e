import type { KnownBlock } from '@slack/types';
import { type ClusterSummary, getClusterKey, listManagedClusters } from '../../domain/cluster/cluster.ts';
import { partitionByEligibility } from '../../domain/cluster/selection.ts';
import { isMetadataCluster } from '../../domain/follow-up/cluster-record.ts';
import {
  assessDecommission,
  listRemainingResources,
  mayReturnToOcp,
  type RemainingResources,
} from '../../domain/follow-up/decommission.ts';
import { COMMAND_TIMEOUT_MS, fetchListings } from '../../engine/observation/cluster-facts.ts';
import { formatSortedList } from '../../lib/text.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import { buildSection, buildSections, type MessageContent, pluralize } from '../blocks/builders.ts';
import { escapeText } from '../blocks/mrkdwn.ts';
import { loadOpenRequests, type SlackContext } from '../context.ts';
import { renderFollowUps } from '../follow-up/listeners.ts';
import { renderSelectAllButton } from '../form/view.ts';
import { formatOcpName } from '../messages/names.ts';
import { createRenderContext } from '../messages/render-context.ts';
import { formatStatusLines } from '../messages/request-line.ts';

/** Handles `/moveout status <ocp>`: says whether the OCP can be decommissioned, and what must move first. */
export async function handleOcpStatusCommand(slack: SlackContext, ocp: OcpClient): Promise<MessageContent> {
  const [clusters, resources, listings] = await Promise.all([
    ocp.listClusters(),
    ocp.fetchResources(),
    fetchListings(slack.engine, COMMAND_TIMEOUT_MS),
  ]);
  const managedElsewhere = listManagedClusters(listings).filter((cluster) => cluster.ocp !== ocp.name);
  const trackedClusters = slack.engine.trackedClusters.list();
  const remaining = listRemainingResources(clusters, resources, [...managedElsewhere, ...trackedClusters]);
  const context = createRenderContext(slack.engine);
  const returningClusters = context.checkedClusters.filter(({ cluster, followUps }) =>
    mayReturnToOcp(ocp.name, cluster, followUps),
  );
  const openRequests = (await loadOpenRequests(slack)).filter(({ spec }) =>
    [spec.source, spec.target].includes(ocp.name),
  );
  const verdict = assessDecommission(remaining, {
    openRequests: openRequests.length,
    returningClusters: returningClusters.length,
  });
  const isArbitrationUnknown = resources.arbitration === undefined;
  const isMetadata = (cluster: ClusterSummary) => isMetadataCluster(trackedClusters, cluster);
  const clusterNames = formatNameList(remaining.clusters.map(getClusterKey));
  const verdictTexts = {
    yes: `Yes${isArbitrationUnknown ? ', if it has no arbitration service' : ''}: no cluster or OBProxy is left in it.`,
    'one-cluster-left': remaining.clusters.some(isMetadata)
      ? `Yes: only ${clusterNames} is left, which holds the data of ${formatOcpName(ocp.name)} itself.`
      : `Only ${clusterNames} is left. Yes, if it is the database of ${formatOcpName(ocp.name)} itself.`,
    no: 'Not yet. In this order:',
  };
  const text = `*Can ${formatOcpName(ocp.name)} be switched off?* ${verdictTexts[verdict]}`;
  const idleHosts = remaining.idleHosts.flatMap(({ name, of }) => (of === undefined ? name : []));
  const orphanedHosts = remaining.idleHosts.flatMap(({ name, of }) =>
    of ? `${name} (of ${getClusterKey(of)})` : [],
  );
  const notes = [
    ...(verdict === 'no' ? [] : formatDecommissionAdvice(formatOcpName(ocp.name))),
    isArbitrationUnknown &&
      `⚠ ${formatOcpName(ocp.name)} does not tell its arbitration services. Look there: Arbitration Service.`,
    idleHosts.length > 0 &&
      `Not counted: ${pluralize(idleHosts.length, 'host')} without a cluster: ${formatNameList(idleHosts)}`,
    orphanedHosts.length > 0 &&
      `Not counted: hosts of clusters that it does not have: ${formatNameList(orphanedHosts)}`,
  ].filter((text) => text !== false);
  const eligible = partitionByEligibility(remaining.clusters, openRequests, trackedClusters).eligible.flat();
  const steps =
    verdict === 'no'
      ? renderDecommissionSteps(
          ocp,
          { ...remaining, clusters: remaining.clusters.filter((cluster) => !isMetadata(cluster)) },
          eligible.length,
        )
      : [];
  const requestBlocks = buildSections(await formatStatusLines(slack, openRequests), { maxBlocks: 5 });
  const blocks = [
    buildSection(text),
    ...requestBlocks,
    ...steps,
    ...renderFollowUps(context, returningClusters),
    ...buildSections(notes, { maxBlocks: 2 }),
  ];
  return { text, blocks };
}

const formatNameList = (names: readonly string[]) => escapeText(formatSortedList(names), 500);

const formatDecommissionAdvice = (ocp: string) => [
  'Did you move OBProxies out? Take them over in their new OCP: OBProxy > Take Over.',
  `Other programs may still use the address of ${ocp}, such as data pipelines or scripts. Moveout cannot see them. Stop ${ocp} for a day before you delete it.`,
];

/** Renders the numbered steps that remain. `eligibleCount` is the number of clusters that can move now. */
function renderDecommissionSteps(
  { name }: OcpClient,
  { proxies, arbitration, clusters, hidden }: RemainingResources,
  eligibleCount: number,
): KnownBlock[] {
  const ocpName = formatOcpName(name);
  const texts = [
    ...(hidden.length > 0
      ? [
          `Look at ${formatNameList(hidden)}: hosts carry it, and Moveout's user does not see it.\n${ocpName}, Hosts`,
        ]
      : []),
    ...proxies.map(({ name, serves }) => {
      const servedNote =
        serves.length > 0 ? ` It serves ${formatNameList(serves)}: move them in the same night.` : '';
      return `In a quiet hour, move the OBProxy ${formatNameList([name])} out.${servedNote}\n${ocpName}, OBProxy > ${formatNameList([name])} > More > Migrate Cluster`;
    }),
    ...arbitration.map(
      (address) =>
        `Move the arbitration service ${formatNameList([address])} into the new OCP, before the clusters that use it.\n${ocpName}, Arbitration Service`,
    ),
  ].map((text, index) => `${index + 1}. ${text}`);
  const earlierSteps = buildSections(texts, { maxBlocks: 10 });
  if (clusters.length === 0) return earlierSteps;
  const keys = clusters.map(getClusterKey);
  const lastStep = buildSection(
    `${texts.length + 1}. Move ${pluralize(keys.length, 'cluster')}: ${formatNameList(keys)}`,
  );
  return [
    ...earlierSteps,
    eligibleCount === 0 ? lastStep : { ...lastStep, accessory: renderSelectAllButton(name, eligibleCount) },
  ];
}
