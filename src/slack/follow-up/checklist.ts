/** What people must still do after a move. The thread says it as soon as it is known, and again at the end. */
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { getUniqueHostName, listLinkedProxies } from '../../domain/cluster/cluster-plan.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { hasSucceeded } from '../../domain/migration/migration.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { formatSortedList } from '../../lib/text.ts';
import { compact, escapeText, formatMention } from '../blocks/mrkdwn.ts';
import { formatClusterName, formatOcpName } from '../messages/names.ts';
import type { RenderContext } from '../messages/render-context.ts';
import {
  formatFollowUpDetails,
  formatPreviousStrategy,
  formatWithTenant,
  listRequestClusters,
} from './messages.ts';

/** `needs`: what its clusters need, as it is said there. */
export function formatChecklistItems(
  request: MigrationRequest,
  about: RenderContext,
  needs = formatFollowUpDetails(request, about),
): string[] {
  const { spec, migrations } = request;
  const [old, to] = [
    formatOcpName(spec.source),
    spec.target === undefined ? 'its new OCP' : formatOcpName(spec.target),
  ];
  const gone = migrations.filter(hasSucceeded);
  const proxies = listLinkedProxies(gone.flatMap(({ clusterSpecs }) => clusterSpecs)) ?? [];
  const names = (all: readonly string[]) => escapeText(formatSortedList([...new Set(all)]), 400);
  // Once a cluster's hosts were checked, `keptHosts` tells whether an offline one is still there.
  const neverChosen = (part: Migration) =>
    part.clusterSpecs.flatMap((move) => {
      const isChecked = part.history.clustersWithDeletedHosts.includes(getClusterKey(move));
      const hosts = move.retainedHosts.filter(({ deleteIfOnline }) => !(deleteIfOnline && isChecked));
      return hosts.map((host) => getUniqueHostName(part, host));
    });
  const listUnknownHosts = (part: Migration) =>
    part.clusterSpecs
      .flatMap(({ retainedHosts }) => retainedHosts.filter(({ isUseUnknown }) => isUseUnknown))
      .map((host) => getUniqueHostName(part, host));
  const kept = gone.flatMap((part) => [
    ...part.history.remainingHosts,
    ...(spec.target === undefined ? listUnknownHosts(part) : neverChosen(part)),
  ]);
  const hosts = new Set(kept).size === 1 ? 'that host' : 'these hosts';
  // After an override Moveout no longer reads the source's inventory.
  const isOverridden = gone.some(({ history }) =>
    history.decisions.some(({ action }) => action === 'take-over-anyway'),
  );
  const files = gone.flatMap(({ history }) => history.files);
  return compact([
    ...needs,
    ...formatRememberedStrategies(request, about),
    proxies.length > 0 &&
      `In a quiet hour, move the OBProxy ${names(proxies)} from ${old} into ${to}, too: that restarts it, which breaks connections.`,
    spec.target !== undefined &&
      files.length > 0 &&
      `${formatMention(spec.requester)}: import ${names(files)} from your direct messages, with your key: ${to}, System Management > Credential Management > Import Credential.`,
    kept.length > 0 &&
      (spec.target === undefined
        ? `${old} still has ${names(kept)}. Delete ${hosts} there before another OCP takes the cluster over.`
        : `${old} ${isOverridden ? 'may still have' : 'still has'} ${names(kept)}. Do not delete ${hosts} there: ${to} could lose ${hosts}, too.`),
  ]);
}

/** Backup strategies that Moveout knows only from an earlier move, since the old OCP did not tell them. Their storage may have changed. */
function formatRememberedStrategies(request: MigrationRequest, about: RenderContext): string[] {
  const { spec } = request;
  const own = listRequestClusters(request, about).filter(({ followUps: needs }) => needs.length === 0);
  const those = own.flatMap(({ cluster: kept }) =>
    kept.strategies
      .filter(({ isFromEarlierMigration }) => isFromEarlierMigration)
      .map((one) => formatPreviousStrategy(one, formatWithTenant(formatClusterName(spec, kept), one.tenant))),
  );
  return those.length === 0
    ? []
    : ['These backups run as before an earlier move. Is their storage still the right one?', ...those];
}

/** What people must press in the OCPs. This message is edited: the list gets shorter by itself. */
export function formatChecklist(request: MigrationRequest, about: RenderContext): string | undefined {
  // For one cluster the last message says it.
  const toDo = request.migrations.length === 1 ? [] : formatFollowUpDetails(request, about);
  return toDo.length === 0 ? undefined : ['⚠ Left to do:', ...toDo.map((text) => `• ${text}`)].join('\n');
}
