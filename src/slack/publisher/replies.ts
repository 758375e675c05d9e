/** Brings a thread's replies up to date: the timeline, the checklist and the progress message. */
import { isRoutine } from '../../domain/follow-up/follow-up.ts';
import type { Cursor } from '../../ports/storage.ts';
import type { RequestView } from '../text/view-context.ts';
import type { Reply } from '../views/thread/reply.ts';
import { formatChecklist } from '../views/thread/timeline.ts';
import { syncAlerts, toOpenAlert } from './open-alerts.ts';
import { syncProgress, syncResults } from './progress.ts';
import type { Thread } from './thread.ts';
import type { TimelineEntry } from './timeline.ts';

/** Posts the planned entries, and then updates the alerts, the checklist and the progress to the current view. */
export async function syncReplies(
  thread: Thread,
  entries: readonly TimelineEntry[],
  getView: () => RequestView,
): Promise<void> {
  // Entries without replies are stored together with the next one, which saves a write for each event.
  let unsaved: Partial<Cursor> = {};
  for (const { progress, replies, cursor } of entries) {
    if (progress !== undefined) {
      await thread.save(unsaved);
      await syncProgress(thread, progress);
    }
    for (const reply of replies) await postAndTrackReply(thread, reply);
    unsaved = { ...unsaved, ...cursor };
    if (replies.length > 0) await thread.save(unsaved);
  }
  await thread.save(unsaved);
  const view = getView();
  await syncAlerts(thread, view);
  await syncChecklist(thread, view);
  // The progress of an ended request was completed before its final message.
  if (view.status.endedAt === undefined) await syncProgress(thread, view);
  await syncResults(thread, view);
}

/** Posts a reply, and notes an alert and that the progress message is no longer last. Resolves to its `ts`. */
export async function postAndTrackReply(thread: Thread, reply: Reply): Promise<string> {
  const { progress, alerts = [] } = thread.getCursor();
  const alert = reply.alert && toOpenAlert(reply.alert, alerts);
  const ts = await thread.post(alert?.isBroadcast ? { ...reply, isBroadcast: true } : reply);
  await thread.save({
    progress: progress && { ...progress, isBuried: true },
    ...(alert && { alerts: [...alerts, { ...alert, ts }] }),
  });
  return ts;
}

async function syncChecklist(thread: Thread, view: RequestView): Promise<void> {
  const { checklistTs } = thread.getCursor();
  if (checklistTs !== undefined) await thread.edit(checklistTs, formatChecklist(view));
  else if (needsChecklist(view))
    await thread.save({ checklistTs: await postAndTrackReply(thread, formatChecklist(view)) });
}

/** An import and a running backup need no checklist, because the card shows them. */
function needsChecklist({ status: { followUps, manualSteps, endedAt } }: RequestView): boolean {
  const hasWork = followUps.some((followUp) => !isRoutine(followUp) || followUp.kind === 'hand-off');
  return hasWork || (endedAt !== undefined && manualSteps.length > 0);
}
