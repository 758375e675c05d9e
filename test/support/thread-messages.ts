/** What the thread would say about a request, for tests that run the engine without Slack. */
import { applyEvent, foldRequest, type MigrationRequest } from '../../src/domain/request/request.ts';
import { createRenderContext } from '../../src/slack/messages/render-context.ts';
import { listDueAlerts } from '../../src/slack/thread/alerts.ts';
import { formatEventMessage } from '../../src/slack/thread/event-messages.ts';
import type { EngineHarness } from './engine-harness.ts';

/** Lists each event after the first, with the request's state after it and its thread message, if any. */
export async function replayThread(harness: EngineHarness, id: string) {
  const events = (await harness.engine().requestStore.read(id))?.events ?? [];
  let request = foldRequest(id, events.slice(0, 1));
  return events.slice(1).map((event) => {
    request = applyEvent(request, event);
    const context = { now: new Date(event.at), schedulePolicy: harness.engine().schedulePolicy };
    return { event, request, text: formatEventMessage(event, request, context) ?? '' };
  });
}

/** Lists the texts of the alerts that are due now, assuming that none has been posted yet. */
export function listDueAlertTexts(harness: EngineHarness, request: MigrationRequest): string[] {
  return listDueAlerts(request, createRenderContext(harness.engine()), new Map(), []).map(({ text }) => text);
}
