/** The checklist of manual work that remains after a migration. */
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

/** Formats the remaining manual work: `followUpLines`, then backups, OBProxies, credentials and hosts. */
export function formatChecklistItems(
  request: MigrationRequest,
  context: RenderContext,
  followUpLines = formatFollowUpDetails(request, context),
): string[] {
  const { spec, migrations } = request;
  const [sourceName, targetName] = [
    formatOcpName(spec.source),
    spec.target === undefined ? 'its new OCP' : formatOcpName(spec.target),
  ];
  const succeeded = migrations.filter(hasSucceeded);
  const proxies = listLinkedProxies(succeeded.flatMap(({ clusterSpecs }) => clusterSpecs)) ?? [];
  const formatNames = (names: readonly string[]) => escapeText(formatSortedList([...new Set(names)]), 400);
  // Once a cluster's hosts were checked, `remainingHosts` tells whether an offline one is still there.
  const listRetainedHosts = (migration: Migration) =>
    migration.clusterSpecs.flatMap((clusterSpec) => {
      const isChecked = migration.history.clustersWithDeletedHosts.includes(getClusterKey(clusterSpec));
      const hosts = clusterSpec.retainedHosts.filter(({ deleteIfOnline }) => !(deleteIfOnline && isChecked));
      return hosts.map((host) => getUniqueHostName(migration, host));
    });
  const listUnknownHosts = (migration: Migration) =>
    migration.clusterSpecs
      .flatMap(({ retainedHosts }) => retainedHosts.filter(({ isUseUnknown }) => isUseUnknown))
      .map((host) => getUniqueHostName(migration, host));
  const retainedHosts = succeeded.flatMap((migration) => [
    ...migration.history.remainingHosts,
    ...(spec.target === undefined ? listUnknownHosts(migration) : listRetainedHosts(migration)),
  ]);
  const hosts = new Set(retainedHosts).size === 1 ? 'that host' : 'these hosts';
  // After an override Moveout no longer reads the source's inventory.
  const isOverridden = succeeded.some(({ history }) =>
    history.decisions.some(({ action }) => action === 'take-over-anyway'),
  );
  const files = succeeded.flatMap(({ history }) => history.files);
  return compact([
    ...followUpLines,
    ...formatRememberedStrategies(request, context),
    proxies.length > 0 &&
      `In a quiet hour, move the OBProxy ${formatNames(proxies)} from ${sourceName} into ${targetName}, too: that restarts it, which breaks connections.`,
    spec.target !== undefined &&
      files.length > 0 &&
      `${formatMention(spec.requester)}: import ${formatNames(files)} from your direct messages, with your key: ${targetName}, System Management > Credential Management > Import Credential.`,
    retainedHosts.length > 0 &&
      (spec.target === undefined
        ? `${sourceName} still has ${formatNames(retainedHosts)}. Delete ${hosts} there before another OCP takes the cluster over.`
        : `${sourceName} ${isOverridden ? 'may still have' : 'still has'} ${formatNames(retainedHosts)}. Do not delete ${hosts} there: ${targetName} could lose ${hosts}, too.`),
  ]);
}

/**
 * Asks users to verify backup strategies known only from an earlier migration, whose storage may have
 * changed.
 */
function formatRememberedStrategies(request: MigrationRequest, context: RenderContext): string[] {
  const { spec } = request;
  const clusters = listRequestClusters(request, context).filter(({ followUps }) => followUps.length === 0);
  const lines = clusters.flatMap(({ cluster }) =>
    cluster.strategies
      .filter(({ isFromEarlierMigration }) => isFromEarlierMigration)
      .map((strategy) =>
        formatPreviousStrategy(strategy, formatWithTenant(formatClusterName(spec, cluster), strategy.tenant)),
      ),
  );
  return lines.length === 0
    ? []
    : ['These backups run as before an earlier move. Is their storage still the right one?', ...lines];
}

/** Formats the thread's live checklist. Returns `undefined` if it is empty or the request has one migration. */
export function formatChecklist(request: MigrationRequest, context: RenderContext): string | undefined {
  // With one migration, the closing message contains the checklist.
  const items = request.migrations.length === 1 ? [] : formatFollowUpDetails(request, context);
  return items.length === 0 ? undefined : ['⚠ Left to do:', ...items.map((text) => `• ${text}`)].join('\n');
}
