/** The wording of users' decisions, for the thread and the summary. */
import type { Decision } from '../../domain/request/decision-log.ts';
import { listMigrationClusters, type RequestStatus } from '../../domain/status/status.ts';
import { escapeText, formatMention } from '../blocks/mrkdwn.ts';
import { formatImportResolution } from './credential-import.ts';
import { formatClusters, joinItems } from './lists.ts';
import { formatSubtaskName } from './problems.ts';

/** Formats a decision as a sentence that names the user, the action and the affected clusters. */
export function formatDecision(
  decision: Decision,
  status: Pick<RequestStatus, 'source' | 'target' | 'clusters'>,
): string {
  const { source, target, clusters } = status;
  const user = formatMention(decision.by);
  const names =
    'migrationIndex' in decision
      ? formatClusters(listMigrationClusters(status, decision.migrationIndex))
      : '';
  switch (decision.action) {
    case 'approve':
      return `${user} approved.`;
    case 'reject':
      return decision.reason
        ? `${user} rejected the request: ${escapeText(decision.reason, 500)}`
        : `${user} rejected the request.`;
    case 'cancel':
      return clusters.some(({ phase, startedAt }) => phase !== 'not-migrated' && startedAt !== undefined)
        ? `${user} canceled the remaining migrations.`
        : `${user} canceled the request.`;
    case 'pause':
      return `${user} paused the queued migrations.`;
    case 'resume':
      return `${user} resumed the request.`;
    case 'retry':
      return `${user} retried the migration of ${names}.`;
    case 'resend':
      return `${user} resent the unanswered OCP request for ${names}.`;
    case 'skip': {
      const steps = joinItems(decision.subtasks.map(formatSubtaskName), 3);
      return `${user} skipped ${steps || 'the failed step'} for ${names}.`;
    }
    case 'take-over-anyway':
      return `${user} chose to take over ${names} although OCP ${source}'s inventory may still list the hosts.`;
    case 'roll-back':
      return `${user} chose to roll back the migration of ${names} to OCP ${source}.`;
    case 'roll-forward':
      return target === undefined
        ? `${user} chose to move ${names} out of OCP ${source} anyway.`
        : `${user} chose to continue migrating ${names} to OCP ${target}.`;
    case 'resolve-import': {
      const labels = clusters.flatMap(({ key, label }) => (decision.clusters.includes(key) ? label : []));
      return formatImportResolution(user, decision.resolution, decision.ocp, labels);
    }
    case 'hand-off':
      return `${user} chose to finish the migration of ${names} manually.`;
  }
}
