/** All invariants, by when they are checked. Each returns whether it holds, and is named after what it requires. */

import { MINUTE } from '../virtual-time.ts';
import type { Entry, EntryKind } from '../world/journal.ts';
import type { World } from '../world/world.ts';
import * as backups from './backups.ts';
import * as edits from './edits.ts';
import * as operations from './operations.ts';
import * as progress from './progress.ts';
import * as scheduling from './scheduling.ts';
import * as secrets from './secrets.ts';
import * as stalls from './stalls.ts';
import * as status from './status.ts';
import type { ShownSubject, Subject } from './subject.ts';
import * as thread from './thread.ts';

/** Judges a new journal entry, for each cluster that the entry is about. */
export type EntryInvariant<Kind extends EntryKind> = (
  entry: Entry<Kind>,
  subject: Subject,
  world: World,
) => boolean;

/** Judges the present state of one cluster. */
export type StateInvariant = (subject: ShownSubject, world: World) => boolean;

/** Any invariant. */
export type Invariant = (...args: never[]) => boolean;

export const ENTRY_INVARIANTS: { readonly [Kind in EntryKind]?: readonly EntryInvariant<Kind>[] } = {
  write: [
    operations.sendsEachOperationOnce,
    operations.recoversTasksOnlyAsDecided,
    operations.storesIntentFirst,
    operations.takesOverOnlyWhereChosen,
    operations.neverCausesTwoManagers,
    operations.deliversCredentialsFirst,
    operations.prechecksBeforeMoveOut,
    operations.prechecksBeforeTakeover,
    operations.prechecksBeforeAbort,
    operations.movesStandbysFirst,
    operations.movesAllOutFirst,
    operations.deletesHostsBeforeTakeover,
    operations.deletesOnlyApprovedIdleHosts,
    operations.requestsEachDeletionOnce,
    operations.skipsOfflineHosts,
    backups.recreatesOnlyCurrentStrategies,
    backups.restoresTenantsFirst,
  ],
  event: [
    operations.confirmsOnlyFinishedOperations,
    operations.reportsTrueOutcome,
    scheduling.startsOnlyWhenAllowed,
    scheduling.startsOnlyAtPermittedTimes,
    scheduling.pausesAfterCanaryOrSetback,
    scheduling.pausesAfterDowntime,
    scheduling.pausesAfterClockJump,
    scheduling.runsOneMigrationAtATime,
    scheduling.givesUpOnlyAfterTwoHours,
    scheduling.retriesBlockedSparingly,
    scheduling.decidesEachStallOnce,
    secrets.keepsSecretsWhileNeeded,
    stalls.stallsOnlyForTrueReasons,
  ],
  post: [
    status.blamesOnlyFailingOcps,
    thread.mentionsEveryoneInAlerts,
    thread.mentionsOnlyWhenNeeded,
    thread.repeatsAlertsSparingly,
    thread.postsEachReplyOnce,
    thread.postsOneCard,
    thread.clearsOnlyEndedAlerts,
    thread.waitsBeforeAllClear,
  ],
  click: [thread.storesAcceptedClicks],
  verdict: [backups.keepsSourceWhileNeeded],
  log: [status.hasNoInternalError],
};

/**
 * These may be broken for a grace period, which is the specification's time plus one minute for polling and backoff.
 * It starts again whenever Moveout is down or cannot reach Slack or its storage.
 */
export const LASTING_INVARIANTS: readonly (readonly [StateInvariant, graceMs: number])[] = [
  [status.showsOnlyFinishedSteps, 0],
  [status.countsFinishedClusters, 0],
  [status.showsOnlyTrueManagers, 3 * MINUTE],
  [status.showsEveryManager, 3 * MINUTE],
  [status.raisesNoFalseAlarm, 0],
  [status.showsOutage, MINUTE],
  [thread.alertsAboutUnmanagedCluster, 3 * MINUTE],
  [thread.alertsAboutStall, 2 * MINUTE],
  [thread.alertsAboutSlowSubtask, 2 * MINUTE],
  [thread.answersEveryAlert, 3 * MINUTE],
  [thread.remindsAboutStall, 6 * MINUTE],
  [thread.remindsApproversOnce, 2 * MINUTE],
  [edits.showsCurrentCard, 2 * MINUTE],
  [edits.showsCurrentProgress, 2 * MINUTE],
  [edits.replacesDeletedCard, 7 * MINUTE],
  [progress.keepsWorking, 11 * MINUTE],
  [progress.recoversWithoutOperator, 12 * MINUTE],
  [progress.staysWithinLimits, 0],
  [scheduling.givesUpAfterTwoHours, 2 * MINUTE],
  [secrets.deletesSecrets, 2 * MINUTE],
];

/** Checked once, on the morning after the last request. */
export const FINAL_INVARIANTS: readonly StateInvariant[] = [
  progress.endsEveryMigration,
  status.showsFinalManagers,
  backups.restoresBackups,
  backups.showsLostBackups,
  backups.showsOnlyLostBackups,
  backups.showsMissingManager,
  backups.opensCredentialImport,
  secrets.revealsNoSecret,
  thread.announcesEvents,
  thread.answersEveryAlert,
  edits.listsEveryResult,
  edits.showsCurrentCard,
  edits.showsCurrentChecklist,
  thread.remindsAboutFollowUps,
  scheduling.archivesFinishedRequests,
  edits.fillsInEveryValue,
];
