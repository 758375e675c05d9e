/** What the thread would say about a request, for tests that run the engine without Slack. */
import { foldRequest, type MigrationRequest } from '../../src/domain/request/request.ts';
import type { AlertEpisode } from '../../src/ports/storage.ts';
import { createRequestView } from '../../src/slack/request-view.ts';
import { planObservedAlerts, planReminder } from '../../src/slack/thread/alerts.ts';
import { planTimeline } from '../../src/slack/thread/timeline.ts';
import type { EngineHarness } from './engine-harness.ts';
import { createSlackContext } from './slack-context.ts';

/** Lists each event after the first, with the request's state after it and its thread messages, if any. */
export async function replayThread(harness: EngineHarness, id: string) {
  const engine = harness.engine();
  const events = (await engine.requestStore.read(id))?.events ?? [];
  let episodes: readonly AlertEpisode[] | undefined;
  return events.slice(1).map((event, index) => {
    const seq = index + 2;
    const request = foldRequest(id, events.slice(0, seq));
    const clock = { ...engine.clock, now: () => new Date(event.at) };
    const entry = planTimeline(
      { request, events: events.slice(0, seq) },
      { postedSeq: seq - 1, episodes },
      {
        createView: (state) => createRequestView(createSlackContext({ ...engine, clock }), state),
        trackedClusters: [],
        admins: [],
      },
    ).find(({ cursor }) => cursor.postedSeq === seq);
    episodes = entry?.cursor.episodes;
    return { event, request, text: entry?.replies.map(({ text }) => text).join('\n') ?? '' };
  });
}

/** Lists the texts of the alerts that are due now, assuming that none has been posted yet. */
export function listDueAlertTexts(harness: EngineHarness, request: MigrationRequest): string[] {
  const view = createRequestView(createSlackContext(harness.engine()), request);
  const plans = [planObservedAlerts(view, [], []), planReminder(view, {}, [])];
  return plans.flatMap((plan) => plan?.replies.map(({ text }) => text) ?? []);
}
