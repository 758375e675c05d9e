import type { RequestEvent } from '../domain/request/events.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { Logger } from '../ports/runtime.ts';

/** Who decided what, one line each: Slack and the data can be edited, a company's log store cannot. */
export function writeAuditLog(log: Logger, request: MigrationRequest, events: readonly RequestEvent[]): void {
  const { id, migrations, spec } = request;
  for (const event of events) {
    if (event.actor === 'moveout' && event.type !== 'paused') continue;
    const about = 'migration' in event ? migrations.filter((_, at) => at === event.migration) : migrations;
    const clusters = about.flatMap((part) => part.clusters).join(', ');
    const route = event.type === 'requested' ? { from: spec.source, to: spec.target } : {};
    log.info('decision', {
      request: id,
      person: event.actor,
      what: getAuditAction(event, request),
      clusters,
      ...route,
    });
  }
}

function getAuditAction(event: RequestEvent, { migrations }: MigrationRequest): string {
  if (event.type === 'closed' || event.type === 'ended') return event.outcome;
  if (event.type === 'recovery-chosen')
    return migrations[event.migration]?.history.decisions.at(-1)?.action ?? event.action;
  return event.type;
}
