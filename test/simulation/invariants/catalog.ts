/** All invariants, by when they are checked. Each returns whether it holds, and is named after what it requires. */

import { MINUTE } from '../virtual-time.ts';
import type { Entry, EntryKind } from '../world/journal.ts';
import type { World } from '../world/world.ts';
import * as alertButtons from './alert-buttons.ts';
import * as backups from './backups.ts';
import * as decisions from './decisions.ts';
import * as edits from './edits.ts';
import * as firstBackups from './first-backups.ts';
import * as followUps from './follow-ups.ts';
import * as operations from './operations.ts';
import * as progress from './progress.ts';
import * as scheduling from './scheduling.ts';
import * as secrets from './secrets.ts';
import * as stalls from './stalls.ts';
import * as status from './status.ts';
import type { ShownSubject, Subject } from './subject.ts';
import * as thread from './thread.ts';
import * as timing from './timing.ts';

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
    operations.sendsEachRecoveryOnce,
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
    operations.exportsCredentialsOnce,
    operations.startsOnlyWithoutBlocker,
    operations.keepsProxiesWorking,
    operations.recoversTasksAsChosen,
    backups.sendsEachStrategyOnce,
    backups.recreatesOnlyCurrentStrategies,
    backups.restoresTenantsFirst,
    firstBackups.startsEachBackupOnce,
    firstBackups.startsOnlyApprovedBackups,
  ],
  event: [
    operations.confirmsOnlyFinishedOperations,
    operations.reportsTrueOutcome,
    operations.deletesApprovedHosts,
    decisions.respectsDeadlines,
    decisions.storesOnlyPermittedDecisions,
    status.recordsFailedTaskTruly,
    timing.reactsPromptly,
    timing.waitsTenMinutesForHosts,
    timing.repeatsUnansweredDeletions,
    timing.givesBackupsFiveMinutes,
    timing.confirmsConsoleChanges,
    scheduling.startsOnlyWhenAllowed,
    scheduling.pausesWithoutHeartbeat,
    scheduling.pausesOnlyAfterDowntime,
    scheduling.startsOnlyAtPermittedTimes,
    scheduling.pausesAfterCanaryOrSetback,
    scheduling.pausesAfterDowntime,
    scheduling.pausesAfterClockJump,
    scheduling.runsOneMigrationAtATime,
    scheduling.givesUpOnlyAfterTwoHours,
    scheduling.endsMissedStarts,
    scheduling.retriesBlockedSparingly,
    scheduling.decidesEachStallOnce,
    secrets.keepsSecretsWhileNeeded,
    stalls.stallsOnlyForTrueReasons,
    stalls.clearsOnlyEndedOutages,
    stalls.abandonsOnlyEndedTasks,
    firstBackups.startsApprovedBackups,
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
    thread.mentionsEveryoneInAllClears,
    thread.sparesAdministrators,
    thread.sparesBriefOutages,
    thread.alertsOncePerEpisode,
    edits.keepsThreadInOrder,
    edits.keepsAlertsInSight,
    edits.editsProgressInPlace,
    edits.postsNoEmptyChecklist,
    thread.remindsHourly,
    status.locatesClustersOfClosedRequests,
    followUps.remindsOnlyInTheMorning,
    followUps.alertsOnceAboutTwoManagers,
    firstBackups.mentionsBackupsOnceANight,
  ],
  click: [decisions.storesAcceptedClicks, decisions.enforcesPermissions, decisions.namesUnreachableOcps],
  verdict: [backups.keepsSourceWhileNeeded, firstBackups.keepsSourceUntilBackedUp],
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
  [backups.showsUnreadBackupsAsUnknown, 0],
  [status.showsOutage, MINUTE],
  [thread.alertsAboutUnmanagedCluster, 3 * MINUTE],
  [thread.alertsAboutStall, 2 * MINUTE],
  [thread.alertsAboutCurrentProblem, 2 * MINUTE],
  [thread.alertsAboutSlowSubtask, 2 * MINUTE],
  [alertButtons.offersRecoveryInAlert, 2 * MINUTE],
  [alertButtons.retiresEarlierAlerts, 2 * MINUTE],
  [alertButtons.broadcastsCriticalAlerts, 2 * MINUTE],
  [thread.answersEveryAlert, 3 * MINUTE],
  [thread.remindsAboutStall, 6 * MINUTE],
  [decisions.remindsApproversOnce, 2 * MINUTE],
  [decisions.expiresOnTime, 2 * MINUTE],
  [timing.pollsAtSpecifiedRates, MINUTE],
  [timing.stallsAfterFiveMinutes, 5.5 * MINUTE],
  [timing.stallsAfterTwoMinutes, 3 * MINUTE],
  [timing.followsConsoleChanges, 3 * MINUTE],
  [status.showsOnlyLastingDelays, 0],
  [followUps.showsTrueFollowUps, MINUTE],
  [firstBackups.showsDueBackups, MINUTE],
  [firstBackups.followsStartedBackups, 2 * MINUTE],
  [firstBackups.mentionsBackupsOff, 2 * MINUTE],
  [followUps.showsHandedOffTasks, MINUTE],
  [followUps.alertsAboutTwoManagers, 2 * MINUTE],
  [followUps.remembersRecurringProblems, MINUTE],
  [edits.showsCurrentChecklist, 2 * MINUTE],
  [secrets.deletesOnlyWrongSecrets, MINUTE],
  [edits.showsCurrentCard, 2 * MINUTE],
  [edits.showsCurrentProgress, 2 * MINUTE],
  [edits.replacesDeletedCard, 7 * MINUTE],
  [progress.keepsWorking, 11 * MINUTE],
  [progress.recoversWithoutOperator, 12 * MINUTE],
  [progress.staysWithinLimits, 0],
  [scheduling.givesUpAfterTwoHours, 2 * MINUTE],
  [secrets.deletesSecrets, 2 * MINUTE],
];

/** Checked on each morning after the last request, until the follow-ups are resolved. */
export const MORNING_INVARIANTS: readonly StateInvariant[] = [
  progress.endsEveryMigration,
  status.showsFinalManagers,
  backups.restoresBackups,
  backups.showsLostBackups,
  backups.showsOnlyLostBackups,
  backups.showsMissingManager,
  firstBackups.showsMissingFirstBackups,
  firstBackups.forecastsBackupsTruly,
  backups.opensCredentialImport,
  secrets.revealsNoSecret,
  thread.announcesEvents,
  thread.answersEveryAlert,
  edits.listsEveryResult,
  edits.showsCurrentCard,
  edits.showsCurrentChecklist,
  edits.retiresOldProgress,
  alertButtons.retiresEarlierAlerts,
  edits.redirectsFinalMessage,
  status.namesLeftoverRecords,
  thread.mentionsWhoeverIsNeeded,
  thread.reportsInternalErrors,
  thread.redirectsToEveryone,
  followUps.remindsAboutFollowUps,
  followUps.alertsAboutTwoManagers,
  followUps.remembersDurations,
  scheduling.givesUpOnMetadataCluster,
  secrets.deletesOrphanedSecrets,
  scheduling.archivesFinishedRequests,
  edits.fillsInEveryValue,
];

/** Checked after the operator has resolved the follow-ups, and has run `/moveout status`. */
export const RECHECK_INVARIANTS: readonly StateInvariant[] = [
  followUps.dropsResolvedFollowUps,
  backups.opensCredentialImport,
  edits.showsCurrentChecklist,
];

/** Checked a day and a month after the operator has resolved the follow-ups. */
export const RESOLVED_INVARIANTS: readonly StateInvariant[] = [
  followUps.closesResolvedFollowUps,
  followUps.tracksClustersForThirtyDays,
  thread.announcesEvents,
  edits.showsCurrentCard,
  edits.showsCurrentChecklist,
  scheduling.archivesFinishedRequests,
];
