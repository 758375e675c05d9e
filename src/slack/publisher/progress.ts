/** Keeps the thread's progress messages up to date, so that each result is listed once and the newest is last. */

import {
  listClustersWithBackupsOff,
  listMigrationClusters,
  type RequestStatus,
} from '../../domain/status/status.ts';
import { sortBy } from '../../lib/sorting.ts';
import type { Cursor } from '../../ports/storage.ts';
import type { RequestView } from '../text/view-context.ts';
import {
  formatProgressMessage,
  formatReplacedProgress,
  type ProgressContent,
} from '../views/thread/progress-message.ts';
import type { Thread } from './thread.ts';

/** A progress message takes no further migration once it lists this many clusters. */
const MAX_CLUSTERS_PER_MESSAGE = 20;

type ProgressRecord = NonNullable<Cursor['progress']>;

const EMPTY_RECORD: ProgressRecord = { earlier: [], results: [], backupsOff: [], isBuried: false };

/**
 * Edits the current progress message, or starts a new one if it is full, cannot be edited, or is no longer
 * the last reply. Each night gets a new one too, because the announcement of its start comes in between.
 */
export async function syncProgress(thread: Thread, view: RequestView): Promise<void> {
  const { status } = view;
  const { progressTs, progress: record = EMPTY_RECORD } = thread.getCursor();
  const news = findNews(status, record);
  if (news.results.length === 0 && news.active === undefined) return retireMessage(thread, view);

  // A new message must not push an alert out of sight, so it waits for the all-clear or the decision.
  const isAlerted = news.results.length === 0 && hasOpenAlert(thread.getCursor(), news.active);
  if (isAlerted && news.active !== record.active) return retireMessage(thread, view);
  const isEditable = (!record.isBuried || isAlerted) && !isFull(status, record.results);
  if (progressTs === undefined || !isEditable) {
    await retireMessage(thread, view);
    await startMessage(thread, view, { isLost: progressTs === undefined });
  } else {
    const content = fillMessage(status, record.results, news);
    const result = await thread.edit(progressTs, formatProgressMessage(view, content));
    if (result === 'updated') await thread.save({ progress: { ...record, ...content } });
    else if (!isAlerted) await startMessage(thread, view, { isLost: result === 'deleted' });
  }

  // After a Slack outage, there may be more news than one message can take.
  const { progress = record } = thread.getCursor();
  const remaining = findNews(status, progress);
  if (remaining.results.length > 0 || remaining.active !== progress.active) await syncProgress(thread, view);
}

/** Edits the results of the clusters whose backups have turned out to be off, or no longer are, however long ago they ended. */
export async function syncResults(thread: Thread, view: RequestView): Promise<void> {
  const { progressTs, progress } = thread.getCursor();
  if (progress === undefined) return;
  const backupsOff = listClustersWithBackupsOff(view.status);
  const changed = view.status.clusters.filter(
    ({ key }) => backupsOff.includes(key) !== progress.backupsOff.includes(key),
  );
  // A message that shows a migration in progress is kept up to date anyway.
  for (const message of listResultMessages(progress, progress.active === undefined ? progressTs : undefined))
    if (changed.some(({ migrationIndex }) => message.results.includes(migrationIndex)))
      await thread.edit(message.ts, formatProgressMessage(view, message));
  await thread.save({ progress: { ...progress, backupsOff } });
}

/** Lists the earlier messages that have results, and the newest one if its `ts` is given. */
function listResultMessages({ earlier, results }: ProgressRecord, ts: string | undefined) {
  return ts === undefined || results.length === 0 ? earlier : [...earlier, { ts, results }];
}

/** Removes the steps from the current message, because they will not be updated there anymore. */
async function retireMessage(thread: Thread, view: RequestView): Promise<void> {
  const { progressTs, progress } = thread.getCursor();
  if (progressTs === undefined || progress?.active === undefined) return;
  await thread.edit(progressTs, formatReplacedProgress(view, progress));
  await thread.save({ progress: { ...progress, active: undefined, isBuried: true } });
}

/** Posts a new progress message. If the previous one `isLost`, its results are listed again. */
async function startMessage(
  thread: Thread,
  view: RequestView,
  { isLost }: { isLost: boolean },
): Promise<void> {
  const { progress: record = EMPTY_RECORD, progressTs: previousTs } = thread.getCursor();
  const content = fillMessage(view.status, isLost ? record.results : [], findNews(view.status, record));
  const earlier = listResultMessages(record, isLost ? undefined : previousTs);
  const progressTs = await thread.post(formatProgressMessage(view, content));
  await thread.save({ progressTs, progress: { ...record, ...content, earlier, isBuried: false } });
}

/** Returns the results that no message lists yet, in the order of their ends, and the migration in progress. */
function findNews({ clusters, steps }: RequestStatus, record: ProgressRecord): ProgressContent {
  const finished = clusters.filter(({ endedAt }) => endedAt !== undefined);
  const ended = sortBy(finished, ({ endedAt = '' }) => Date.parse(endedAt)).map(
    ({ migrationIndex }) => migrationIndex,
  );
  const listed = [...record.earlier, record].flatMap(({ results }) => results);
  // A migration is still in progress after its last step, while its backup strategies are recreated.
  const active = steps.findIndex(
    (migrationSteps, index) => migrationSteps.length > 0 && !ended.includes(index),
  );
  return {
    results: [...new Set(ended)].filter((index) => !listed.includes(index)),
    active: active < 0 ? undefined : active,
  };
}

/** Adds as much of the news to a message's results as fits. */
function fillMessage(status: RequestStatus, listed: readonly number[], news: ProgressContent) {
  const results = [...listed];
  for (const index of news.results) if (!isFull(status, results)) results.push(index);
  return { results, active: isFull(status, results) ? undefined : news.active };
}

function isFull(status: RequestStatus, results: readonly number[]): boolean {
  return results.flatMap((index) => listMigrationClusters(status, index)).length >= MAX_CLUSTERS_PER_MESSAGE;
}

function hasOpenAlert({ episodes = [] }: Cursor, active: number | undefined): boolean {
  return episodes.some(({ migrationIndex, state }) => migrationIndex === active && state !== 'blocked');
}
