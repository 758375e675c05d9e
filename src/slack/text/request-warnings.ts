/** The warnings that the requester and the approvers see before a request starts. */

import { uniq } from 'es-toolkit';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ProxySpec } from '../../domain/cluster/proxy.ts';
import type { RequestSpec } from '../../domain/events/events.ts';
import { mayMissOffPeak } from '../../domain/schedule/start-time.ts';
import { getClusterLabel } from '../../domain/status/cluster-status.ts';
import { groupBy } from '../../lib/grouping.ts';
import { describeFirstBackups } from './backups.ts';
import { UNKNOWN_PROXY_ADVICE } from './console-operations.ts';
import { describeFindings, listFindings, type WarningLimits } from './findings.ts';
import { formatHostPhrases, listRequestHosts } from './hosts.ts';
import { formatCount, formatNames, formatProxies, MAX_LIST_LENGTH, selectPlural } from './lists.ts';
import { compact, formatCode } from './mrkdwn.ts';
import { formatDeploymentWarning } from './next-step.ts';
import { describeMetadataRisk } from './proxies.ts';
import type { RequestView } from './view-context.ts';
import type { Warning } from './warning.ts';

/** The warning for a start time that may be outside the configured off-peak hours. */
export const OFF_PEAK_WARNING = 'This migration may run outside off-peak hours.';

/** Slack allows a message 50 blocks, and a modal 100. Each place needs some of its room for the facts. */
const LIMITS = {
  card: { maxLength: 4_000, maxCount: 30, maxNames: 5, namesHint: 'See Details.' },
  dialog: {
    maxLength: 30_000,
    maxCount: 70,
    maxNames: MAX_LIST_LENGTH,
    namesHint: "See Details in the card's ⋯ menu.",
  },
  details: {
    maxLength: 40_000,
    maxCount: Number.POSITIVE_INFINITY,
    maxNames: Number.POSITIVE_INFINITY,
    namesHint: 'There are too many to name here.',
  },
  form: {
    maxLength: 40_000,
    maxCount: Number.POSITIVE_INFINITY,
    maxNames: MAX_LIST_LENGTH,
    namesHint: 'To see the names, select fewer clusters.',
  },
} as const satisfies Record<string, WarningLimits>;

/** Lists all warnings about a request, in as much detail as `place` has room for. */
export function listApprovalWarnings(view: RequestView, place: 'card' | 'dialog' | 'details'): Warning[] {
  const limits = LIMITS[place];
  const { spec } = view;

  // A shared host is retained, so the warning about the retained hosts covers it.
  const findings = listFindings(spec).filter(({ warning }) => warning.code !== 'shared-host');
  return compact([
    describeRetainedHosts(view, limits.maxNames),
    ...describeFindings(findings, spec, limits),
    describeUnknownProxies(spec),
    ...listProxyApprovalWarnings(spec, limits.maxNames),
    describeFirstBackups(spec),
    mayMissOffPeak(spec.start, spec.hours?.offPeak) && (`*${OFF_PEAK_WARNING}*` as const),
    describeNewInstallation(view),
  ]);
}

/** Lists the warnings at the top of the form. It has the others next to the fields that they concern. */
export function listFormWarnings(view: RequestView): Warning[] {
  const { spec } = view;

  // This names no host, because the requester can still choose which offline hosts stay.
  const takeoverRisk: Warning = `*The takeover may fail on a host that stays in OCP ${spec.source}*, and leave its cluster unmanaged.`;
  return compact([
    ...describeFindings(listFindings(spec), spec, LIMITS.form),
    spec.target !== undefined && listRequestHosts(spec, 'retainedHosts').length > 0 && takeoverRisk,
    describeUnknownProxies(spec),
    describeNewInstallation(view),
  ]);
}

/** Warns about the hosts that stay in the source. The request does not record why each one does. */
function describeRetainedHosts(view: RequestView, maxNames: number): Warning | undefined {
  const { spec } = view;
  const hosts = listRequestHosts(spec, 'retainedHosts');
  if (hosts.length === 0) return undefined;

  const { subject, clusters } = formatHostPhrases(view, hosts, maxNames);
  const sentences = compact([
    spec.target !== undefined &&
      `The takeover may fail on ${selectPlural(hosts.length, 'it', 'them')}, and leave ${clusters} unmanaged.`,
    formatDeploymentWarning(hosts.length, clusters),
    ...formatSharedHosts(spec, maxNames),
  ]);
  return `*${subject} ${selectPlural(hosts.length, 'stays', 'stay')} in OCP ${spec.source}.* ${sentences.join(' ')}`;
}

/** Says which clusters share a host with one outside the request, in a sentence for each such neighbor. */
function formatSharedHosts(spec: RequestSpec, maxNames: number): string[] {
  const pairs = listFindings(spec).flatMap(({ cluster, warning }) =>
    warning.code === 'shared-host'
      ? { label: getClusterLabel(spec, cluster), neighbor: warning.neighbor }
      : [],
  );
  if (pairs.length > maxNames) {
    const count = uniq(pairs.map(({ label }) => label)).length;
    return [
      `${formatCount(count, 'cluster')} ${selectPlural(count, 'shares', 'share')} hosts with clusters that are not in this request. See Details.`,
    ];
  }

  return groupBy(pairs, ({ neighbor }) => neighbor).map((group) => {
    const labels = group.map(({ label }) => label);
    return `${formatNames(labels, maxNames)} ${selectPlural(labels.length, 'shares', 'share')} a host with ${formatCode(group[0].neighbor)}, which is not in this request.`;
  });
}

/** Warns about unknown OBProxies, unless the source retains the addresses for them. It never retains a standby's. */
function describeUnknownProxies({ migrations, keepClusterInfo }: RequestSpec): Warning | undefined {
  const unretained = migrations.flat().filter(({ type }) => !keepClusterInfo || type === 'STANDBY');
  if (!unretained.some(({ hasUnknownProxyLinks }) => hasUnknownProxyLinks)) return undefined;
  return `*OCP did not report the linked OBProxies.* Applications that connect through an OBProxy may lose their connection unless that OBProxy is moved out first. ${UNKNOWN_PROXY_ADVICE} Take it over after its clusters. Moveout does not remind you.`;
}

/** Warns about the OBProxies that also serve a metadata cluster, or another cluster outside the request. */
export function listProxyApprovalWarnings(spec: RequestSpec, maxNames = MAX_LIST_LENGTH): Warning[] {
  const inSource = (spec.proxies ?? []).filter(({ hasLeft }) => !hasLeft);
  return compact([describeMetadataRisk(spec.source, inSource), describeSharedProxies(spec, maxNames)]);
}

function describeSharedProxies(
  { proxies = [], migrations }: RequestSpec,
  maxNames: number,
): Warning | undefined {
  const requestedKeys = migrations.flat().map(getClusterKey);
  const listOtherClusters = ({ serves, metadataClusters, departedClusters = [] }: ProxySpec) =>
    serves.filter((key) => ![...requestedKeys, ...metadataClusters, ...departedClusters].includes(key));
  const sharedProxies = proxies.filter((proxy) => listOtherClusters(proxy).length > 0);
  if (sharedProxies.length === 0) return undefined;

  const others = formatNames(uniq(sharedProxies.flatMap(listOtherClusters)), maxNames);
  const verb = selectPlural(sharedProxies.length, 'serves', 'serve');
  return `*${formatProxies(sharedProxies, maxNames)} also ${verb} ${others}*, outside this request. An OBProxy's takeover must wait until all of its clusters are migrated.`;
}

/** The demo gets no such warning, because its target is set up, and its users could neither check nor change that. */
function describeNewInstallation({ spec, isDemo }: RequestView): Warning | undefined {
  if (isDemo || !spec.isTargetEmpty || spec.target === undefined) return undefined;

  const advice = compact([
    'Set up alert channels in its Alert Center first, or no one will receive its alerts.',
    isAddingHosts(spec) && formatHostTestAdvice(spec.target),
  ]);
  return `*OCP ${spec.target} looks like a new installation.* ${advice.join(' ')}`;
}

/**
 * Says that adding the hosts is untested; `undefined` if a warning says so, or no host is added. This is true of
 * nearly every request, so it is no warning once the target manages other clusters.
 */
export function formatUntestedHosts({ spec, isDemo }: RequestView): string | undefined {
  if (isDemo || spec.isTargetEmpty || spec.target === undefined || !isAddingHosts(spec)) return undefined;
  return formatHostTestAdvice(spec.target);
}

function isAddingHosts({ migrations }: RequestSpec): boolean {
  return migrations.flat().some((cluster) => cluster.addsHosts);
}

/** Has no markup, because it is also a field's hint. */
function formatHostTestAdvice(target: string): string {
  return `Moveout cannot test adding the hosts to OCP ${target} before the move-out (SSH credential, ocp.site.url, clock check). Adding a spare host there tests it.`;
}
