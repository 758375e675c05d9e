import type { RequestEvent } from '../domain/request/events.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { Logger } from '../ports/runtime.ts';

/**
 * Logs one `decision` line for each user's event and each automatic pause. Slack messages and stored data can
 * be edited, so the log is the audit trail.
 */
export function writeAuditLog(log: Logger, request: MigrationRequest, events: readonly RequestEvent[]): void {
  const { id, migrations, spec } = request;
  for (const event of events) {
    if (event.actor === 'moveout' && event.type !== 'paused') continue;
    const affected =
      'migration' in event ? migrations.filter((_, index) => index === event.migration) : migrations;
    const keys =
      event.type === 'credential-import-resolved'
        ? event.clusters
        : affected.flatMap((migration) => migration.clusters);
    const route = event.type === 'requested' ? { source: spec.source, target: spec.target } : {};
    log.info('decision', {
      request: id,
      user: event.actor,
      action: getAuditAction(event, request),
      clusters: keys.join(', '),
      ...route,
    });
  }
}

function getAuditAction(event: RequestEvent, { migrations }: MigrationRequest): string {
  if (event.type === 'closed' || event.type === 'ended') return event.outcome;
  if (event.type === 'credential-import-resolved') return `credential-import-${event.resolution}`;
  if (event.type === 'recovery-chosen')
    return migrations[event.migration]?.history.decisions.at(-1)?.action ?? event.action;
  return event.type;
}
