/** `/moveout status hz`: can an OCP be switched off, and what must leave it first? */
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

export async function handleOcpStatusCommand(bot: SlackContext, ocp: OcpClient): Promise<MessageContent> {
  const [clusters, leftovers, listings] = await Promise.all([
    ocp.listClusters(),
    ocp.fetchResources(),
    fetchListings(bot.engine, COMMAND_TIMEOUT_MS),
  ]);
  const elsewhere = listManagedClusters(listings).filter((one) => one.ocp !== ocp.name);
  const records = bot.engine.trackedClusters.list();
  const left = listRemainingResources(clusters, leftovers, [...elsewhere, ...records]);
  const about = createRenderContext(bot.engine);
  const away = about.checkedClusters.filter(({ cluster: kept, followUps: needs }) =>
    mayReturnToOcp(ocp.name, kept, needs),
  );
  const open = (await loadOpenRequests(bot)).filter(({ spec }) =>
    [spec.source, spec.target].includes(ocp.name),
  );
  const can = assessDecommission(left, { openRequests: open.length, away: away.length });
  const isUnsure = leftovers.arbitration === undefined;
  const isOwn = (one: ClusterSummary) => isMetadataCluster(records, one);
  const all = formatNameList(left.clusters.map(getClusterKey));
  const answers = {
    yes: `Yes${isUnsure ? ', if it has no arbitration service' : ''}: no cluster or OBProxy is left in it.`,
    'one-cluster-left': left.clusters.some(isOwn)
      ? `Yes: only ${all} is left, which holds the data of ${formatOcpName(ocp.name)} itself.`
      : `Only ${all} is left. Yes, if it is the database of ${formatOcpName(ocp.name)} itself.`,
    no: 'Not yet. In this order:',
  };
  const text = `*Can ${formatOcpName(ocp.name)} be switched off?* ${answers[can]}`;
  const idle = left.idleHosts.flatMap(({ name, of }) => (of === undefined ? name : []));
  const behind = left.idleHosts.flatMap(({ name, of }) => (of ? `${name} (of ${getClusterKey(of)})` : []));
  const more = [
    ...(can === 'no' ? [] : formatDecommissionAdvice(formatOcpName(ocp.name))),
    isUnsure &&
      `⚠ ${formatOcpName(ocp.name)} does not tell its arbitration services. Look there: Arbitration Service.`,
    idle.length > 0 &&
      `Not counted: ${pluralize(idle.length, 'host')} without a cluster: ${formatNameList(idle)}`,
    behind.length > 0 && `Not counted: hosts of clusters that it does not have: ${formatNameList(behind)}`,
  ].filter((text) => text !== false);
  const free = partitionByEligibility(left.clusters, open, records).free.flat();
  const steps =
    can === 'no'
      ? renderDecommissionSteps(
          ocp,
          { ...left, clusters: left.clusters.filter((one) => !isOwn(one)) },
          free.length,
        )
      : [];
  const moves = buildSections(await formatStatusLines(bot, open), { maxBlocks: 5 });
  const blocks = [
    buildSection(text),
    ...moves,
    ...steps,
    ...renderFollowUps(about, away),
    ...buildSections(more, { maxBlocks: 2 }),
  ];
  return { text, blocks };
}

const formatNameList = (all: readonly string[]) => escapeText(formatSortedList(all), 500);

const formatDecommissionAdvice = (ocp: string) => [
  'Did you move OBProxies out? Take them over in their new OCP: OBProxy > Take Over.',
  `Other programs may still use the address of ${ocp}, such as data pipelines or scripts. Moveout cannot see them. Stop ${ocp} for a day before you delete it.`,
];

/** `free`: how many clusters can go now. */
function renderDecommissionSteps(
  { name: ocp }: OcpClient,
  { proxies, arbitration, clusters, hidden }: RemainingResources,
  free: number,
): KnownBlock[] {
  const at = formatOcpName(ocp);
  const texts = [
    ...(hidden.length > 0
      ? [
          `Look at ${formatNameList(hidden)}: hosts carry it, and Moveout's user does not see it.\n${at}, Hosts`,
        ]
      : []),
    ...proxies.map(({ name, serves }) => {
      const together =
        serves.length > 0 ? ` It serves ${formatNameList(serves)}: move them in the same night.` : '';
      return `In a quiet hour, move the OBProxy ${formatNameList([name])} out.${together}\n${at}, OBProxy > ${formatNameList([name])} > More > Migrate Cluster`;
    }),
    ...arbitration.map(
      (address) =>
        `Move the arbitration service ${formatNameList([address])} into the new OCP, before the clusters that use it.\n${at}, Arbitration Service`,
    ),
  ].map((text, index) => `${index + 1}. ${text}`);
  const before = buildSections(texts, { maxBlocks: 10 });
  if (clusters.length === 0) return before;
  const keys = clusters.map(getClusterKey);
  const last = buildSection(
    `${texts.length + 1}. Move ${pluralize(keys.length, 'cluster')}: ${formatNameList(keys)}`,
  );
  return [...before, free === 0 ? last : { ...last, accessory: renderSelectAllButton(ocp, free) }];
}
