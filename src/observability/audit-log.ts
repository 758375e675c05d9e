import type { RequestEvent } from '../domain/events/events.ts';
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
  const allClusters = migrations.flatMap(({ clusters }) => clusters);
  for (const { type, actor } of events) {
    if (type === 'requested')
      write(actor, 'request', allClusters, { source: spec.source, target: spec.target });
    if (type === 'paused' && actor === 'moveout') write(actor, 'pause', allClusters);
  }
  for (const { seq, by, action, clusters, followUps } of decisions) {
    const closed = followUps?.map(({ kind, cluster = '', scope = '' }) =>
      `${kind} ${cluster} ${scope}`.trim(),
    );
    if (seq > request.seq - events.length) write(by, action, clusters, { followUps: closed?.join(', ') });
  }
}
