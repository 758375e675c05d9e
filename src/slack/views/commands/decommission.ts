/** The response to `/moveout status <ocp>`: the checklist for decommissioning an OCP. */

import type { Button, KnownBlock } from '@slack/types';
import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import { looksLikeMetadataCluster } from '../../../domain/cluster/metadata.ts';
import type { DecommissionAssessment } from '../../../domain/inventory/decommission.ts';
import { groupBy } from '../../../lib/grouping.ts';
import { buildSection, buildSections, type MessageContent } from '../../text/blocks.ts';
import { formatStaleRecordAdvice } from '../../text/follow-ups.ts';
import { PHASE_ICONS, SEVERITY_ICONS } from '../../text/icons.ts';
import { formatOcpLink } from '../../text/links.ts';
import { formatNames, formatOcps, formatProxies, joinItems, selectPlural } from '../../text/lists.ts';
import { compact, formatCode, formatPlainName } from '../../text/mrkdwn.ts';
import { METADATA_PROXY_ADVICE } from '../../text/next-step.ts';
import type { ViewContext } from '../../text/view-context.ts';
import { renderFollowUps } from './follow-ups.ts';
import { formatListLine, type ListedRequest, sortByUrgency } from './request-list.ts';

/** An assessment, with what is needed to render it. */
export interface DecommissionReport extends Omit<DecommissionAssessment, 'unsettledRequests'>, ViewContext {
  readonly unsettledRequests: readonly ListedRequest[];
}

/** Renders the verdict, and then the remaining steps in order or, if there are none, the final manual checks. */
export function renderDecommissionReport(
  report: DecommissionReport,
  selectAllButton?: Button,
): MessageContent {
  const { icon, headline, detail } = describeVerdict(report);
  const steps = report.verdict === 'no' ? renderSteps(report, selectAllButton) : [renderFinalChecks(report)];
  return {
    text: `${icon} ${headline}`,
    blocks: [
      buildSection(`${icon} *${headline}*\n${detail}`),
      ...steps,
      ...buildSections(formatLeftovers(report), { maxBlocks: 3 }),
    ],
  };
}

function describeVerdict({
  ocp,
  verdict,
  remaining,
  strayClusters,
  isArbitrationUnknown,
}: DecommissionReport) {
  const names = formatNames(remaining.clusters.map(getClusterKey));
  const doubts = formatStrayClusters(strayClusters);
  if (verdict === 'no')
    return {
      icon: SEVERITY_ICONS.warning,
      headline: `OCP ${ocp} cannot be shut down yet${doubts && `, and ${doubts}`}`,
      detail: `${doubts && `${STRAY_ADVICE} `}Complete these steps in order.`,
    };
  if (verdict === 'check-clusters')
    return {
      icon: SEVERITY_ICONS.warning,
      headline: `Check before you shut down OCP ${ocp}: ${doubts}`,
      detail: compact([
        STRAY_ADVICE,
        names && `Also confirm that ${names} stores OCP ${ocp}'s own data.`,
      ]).join(' '),
    };
  if (verdict === 'one-cluster-left')
    return {
      icon: SEVERITY_ICONS.warning,
      headline: `OCP ${ocp} can be shut down if the remaining cluster is its metadata cluster`,
      detail: `Confirm that ${names} stores OCP ${ocp}'s own data. If it does not, migrate ${names} first.`,
    };
  const detail = 'It manages no clusters or OBProxies.';
  return isArbitrationUnknown
    ? {
        icon: SEVERITY_ICONS.warning,
        headline: `OCP ${ocp} can be shut down if it has no arbitration service`,
        detail,
      }
    : { icon: PHASE_ICONS.completed, headline: `OCP ${ocp} can be shut down`, detail };
}

const STRAY_ADVICE =
  'Check in the consoles that each such cluster is in exactly one OCP, unless it was retired.';

/** Returns an empty string if there are none. */
function formatStrayClusters(clusters: DecommissionReport['strayClusters']): string {
  const clauses = groupBy(clusters, ({ ocps }) => ocps).map((group) => {
    const names = joinItems(group.map(({ key }) => formatPlainName(key)));
    const [{ ocps }] = group;
    return ocps.length === 0
      ? `no OCP that Moveout can reach lists ${names}`
      : `both ${formatOcps(ocps)} list ${names}`;
  });
  return joinItems(clauses);
}

function renderSteps(report: DecommissionReport, selectAllButton: Button | undefined): KnownBlock[] {
  const { clusters } = report.remaining;
  const requestsWithFollowUps = report.unsettledRequests.filter(({ status }) => status.followUps.length > 0);
  let stepNumber = 0;
  const blocks: KnownBlock[] = renderFollowUps(requestsWithFollowUps);
  if (blocks.length > 0) blocks.unshift(buildSection(`${++stepNumber}. Finish these follow-ups.`));
  const preparations = formatPreparations(report).map((text) => `${++stepNumber}. ${text}`);
  blocks.push(...buildSections(preparations, { maxBlocks: 15 }));
  const suspected = clusters.filter(looksLikeMetadataCluster).map(getClusterKey);
  const keys = clusters.map(getClusterKey).filter((key) => !suspected.includes(key));
  if (keys.length > 0)
    blocks.push({
      ...buildSection(`${++stepNumber}. Migrate ${formatNames(keys)}.`),
      ...(selectAllButton && { accessory: selectAllButton }),
    });
  const proxySteps = formatProxySteps(report, suspected).map((text) => `${++stepNumber}. ${text}`);
  blocks.push(...buildSections(proxySteps, { maxBlocks: 2 }));
  if (suspected.length > 0)
    blocks.push(
      buildSection(
        `${++stepNumber}. Check whether ${formatNames(suspected)} ${selectPlural(suspected.length, 'stores', 'store')} OCP ${report.ocp}'s own data. Leave the cluster that does, and migrate any other.`,
      ),
    );
  return blocks;
}

/** Formats the steps for the remaining OBProxies. `suspected` has the keys of the suspected metadata clusters. */
function formatProxySteps({ ocp, remaining }: DecommissionReport, suspected: readonly string[]): string[] {
  const keys = remaining.clusters.map(getClusterKey);
  const ofMetadata = remaining.proxies.filter(({ serves }) => serves.some((key) => suspected.includes(key)));
  const others = remaining.proxies.filter((proxy) => !ofMetadata.includes(proxy));
  const unknown = others.filter(({ areLinksUnknown }) => areLinksUnknown);
  const inUse = others.filter(({ serves }) => serves.some((key) => keys.includes(key)));
  const ready = others.filter((proxy) => !unknown.includes(proxy) && !inUse.includes(proxy));

  return compact([
    inUse.length > 0 &&
      `Move ${formatProxies(inUse)} only when Moveout asks for it. Request the migration of the linked clusters first.`,
    unknown.length > 0 &&
      `Look up the clusters of ${formatProxies(unknown)} under OBProxy, because OCP ${ocp} did not report them. Request their migration before you move an OBProxy.`,
    ready.length > 0 &&
      `Move ${formatProxies(ready)} to the new OCP in a quiet hour, because the takeover can interrupt connections. No linked cluster is left in OCP ${ocp}. *Do not restart an OBProxy between its move-out and its takeover.*`,
    ofMetadata.length > 0 &&
      `OCP ${ocp} may reach its own data through ${formatProxies(ofMetadata)}. ${METADATA_PROXY_ADVICE}`,
  ]);
}

/** Formats the steps that come before the migration of the clusters. */
function formatPreparations({
  consoles = {},
  ocp,
  remaining,
  hasSkippedRecords,
  isArbitrationUnknown,
  unsettledRequests,
}: DecommissionReport): string[] {
  const { hidden, arbitration } = remaining;
  const link = formatOcpLink(ocp, { consoles });
  const open = sortByUrgency(unsettledRequests.filter(({ status }) => status.endedAt === undefined));
  return compact([
    hasSkippedRecords &&
      'Ask whoever runs Moveout to restore the files that `moveout verify` reports, and to restart Moveout. They may hold an open request or a follow-up.',
    open.length > 0 &&
      ['Finish or cancel each open request.', ...open.map((request) => formatListLine(request))].join('\n'),
    hidden.length > 0 &&
      `Check ${formatNames(hidden)} under Hosts in ${link}. Moveout's OCP user cannot see everything that runs on those hosts.`,
    isArbitrationUnknown &&
      `Check under Arbitration Service in ${link}, which Moveout could not read. Move any service there before the clusters that use it.`,
    ...arbitration.map(
      (address) =>
        `Move arbitration service ${formatCode(address)} to the new OCP before the clusters that use it. In ${link}, open Arbitration Service.`,
    ),
  ]);
}

/** Warns about the records and hosts that do not prevent the shutdown, but must not be deleted. */
function formatLeftovers({ ocp, remaining: { staleRecords, idleHosts } }: DecommissionReport): string[] {
  const hosts = idleHosts.flatMap(({ name, of }) =>
    of === undefined ? [] : `${formatCode(name)} (${formatCode(getClusterKey(of))})`,
  );
  return compact([
    staleRecords.length > 0 && formatStaleRecordAdvice(ocp, staleRecords),
    hosts.length > 0 &&
      `Do not delete these hosts from OCP ${ocp}, because migrated clusters still use them: ${joinItems(hosts)}. They do not prevent the shutdown.`,
  ]);
}

function renderFinalChecks({ ocp, isArbitrationUnknown }: DecommissionReport): KnownBlock {
  const lines = compact([
    '*First check what Moveout cannot see*',
    isArbitrationUnknown && `• Move any service that OCP ${ocp} lists under Arbitration Service.`,
    '• Take over any OBProxy that moved out before its clusters were requested. In its new OCP, open or create an OBProxy cluster and click Take over OBProxy.',
    `• Update any script or data pipeline that calls OCP ${ocp}.`,
    `• Make sure that no encrypted tenant reaches its key service through OCP ${ocp}.`,
    `Then stop OCP ${ocp} for at least a day before you uninstall it.`,
  ]);
  return buildSection(lines.join('\n'));
}
