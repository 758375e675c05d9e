import { uniq } from 'es-toolkit';
import type { RequestEvent } from '../domain/events/events.ts';
import type { Decision } from '../domain/request/decision-log.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { LogFields, Logger } from '../ports/runtime.ts';

/**
 * Logs a `decision` line for a new request, an automatic pause, and each new entry of the decision log. Slack
 * messages and stored data can be edited, so the log is the audit trail.
 *
 * @param request The request with `events` as its newest.
 */
export function writeAuditLog(log: Logger, request: MigrationRequest, events: readonly RequestEvent[]): void {
  const { id, migrations, spec, decisions } = request;
  const write = (user: string, action: string, clusters: readonly string[], fields: LogFields = {}) =>
    log.info('decision', { request: id, user, action, clusters: clusters.join(', '), ...fields });

  // The decision log has no entry for a submission or an automatic pause, so these come from the events.
  const allClusters = migrations.flatMap(({ clusters }) => clusters);
  for (const { type, actor } of events) {
    if (type === 'requested') {
      write(actor, 'request', allClusters, { source: spec.source, target: spec.target });
    }
    if (type === 'paused' && actor === 'moveout') write(actor, 'pause', allClusters);
  }

  const previousSeq = request.seq - events.length;
  for (const decision of decisions.filter(({ seq }) => seq > previousSeq)) {
    write(decision.by, decision.action, listCoveredClusters(decision, request), describeDecision(decision));
  }
}

/** Lists a new decision's clusters. One for the rest of the request also covers every migration that has not ended. */
function listCoveredClusters(decision: Decision, { migrations }: MigrationRequest): readonly string[] {
  if (!decision.coversRest) return decision.clusters;

  const remaining = migrations
    .filter(({ outcome }) => outcome === undefined)
    .flatMap(({ clusters }) => clusters);
  return uniq([...decision.clusters, ...remaining]);
}

/**
 * Returns what the user accepted with a decision. A field that does not apply is `undefined`.
 *
 * A typed reason is left out, because it may contain a secret that was pasted by mistake.
 */
function describeDecision(decision: Decision): LogFields {
  const followUps = decision.followUps?.map(({ kind, cluster, proxy, scope = '' }) => {
    const subject = cluster ?? proxy ?? '';
    return `${kind} ${subject} ${scope}`.trim();
  });
  const skipped = decision.skipped?.map(({ name, host }) =>
    host === undefined ? name : `${name} (${host})`,
  );

  return {
    followUps: joinIfAny(followUps),
    missingBackups: joinIfAny(decision.missingBackups?.map(({ cluster, scope }) => `${cluster} ${scope}`)),
    coversRest: decision.coversRest || undefined,
    skipped: joinIfAny(skipped),
    waivedOcps: joinIfAny(decision.waivedOcps),
    remainingHosts: joinIfAny(decision.remainingHosts),
  };
}

function joinIfAny(items: readonly string[] = []): string | undefined {
  return items.length === 0 ? undefined : items.join(', ');
}
