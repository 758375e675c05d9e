/** All invariants. Each returns whether it holds for one cluster, and is named after what it requires. */

import { MINUTE } from '../../../support/system/virtual-time.ts';
import type { Entry, EntryKind } from '../../../support/world/journal.ts';
import type { World } from '../../../support/world/world.ts';
import * as alerts from './alerts.ts';
import * as completion from './completion.ts';
import * as decisions from './decisions.ts';
import * as durability from './durability.ts';
import * as hosts from './hosts.ts';
import * as managers from './managers.ts';
import * as preflight from './preflight.ts';
import * as progress from './progress.ts';
import * as proxies from './proxies.ts';
import * as repeats from './repeats.ts';
import * as restoration from './restoration.ts';
import * as scheduling from './scheduling.ts';
import * as secrets from './secrets.ts';
import type { ShownSubject, Subject } from './subject.ts';

/** Judges each new journal entry of one kind, for each cluster that the entry is about. */
export interface EntryInvariant<Kind extends EntryKind> {
  readonly on: Kind;
  readonly holds: (entry: Entry<Kind>, subject: Subject, world: World) => boolean;
}

/** Judges the state throughout the run. */
interface SampledInvariant {
  readonly on: 'sample';
  readonly holds: (subject: ShownSubject, world: World) => boolean;
  /**
   * How long it may be broken: the specification's time, plus one minute for polling and backoff.
   * This starts again whenever Moveout is down or cannot reach Slack or its storage.
   */
  readonly graceMs: number;
}

/** Judges the state on the morning after the last request. */
interface MorningInvariant {
  readonly on: 'morning';
  readonly holds: (subject: ShownSubject, world: World) => boolean;
}

export type Invariant =
  | { [Kind in EntryKind]: EntryInvariant<Kind> }[EntryKind]
  | SampledInvariant
  | MorningInvariant;

/** By the rule of the specification that they check. */
export const INVARIANTS = {
  'guarantee 1': [
    { on: 'write', holds: repeats.sendsEachOperationOnce },
    { on: 'write', holds: repeats.sendsEachRecoveryOnce },
    { on: 'event', holds: repeats.decidesEachStallOnce },
  ],
  'guarantee 2': [
    { on: 'event', holds: completion.confirmsOnlyFinishedOperations },
    { on: 'event', holds: completion.reportsTrueOutcome },
    { on: 'sample', holds: completion.showsOnlyFinishedSteps, graceMs: 0 },
  ],
  'guarantee 3': [{ on: 'write', holds: secrets.deliversCredentialsFirst }],
  'guarantee 4': [
    { on: 'morning', holds: secrets.revealsNoSecret },
    { on: 'sample', holds: secrets.deletesSecrets, graceMs: 2 * MINUTE },
    { on: 'morning', holds: secrets.deletesOrphanedSecrets },
    { on: 'event', holds: secrets.keepsSecretsWhileNeeded },
  ],
  'guarantee 5': [
    { on: 'write', holds: durability.storesIntentFirst },
    { on: 'click', holds: durability.storesAcceptedClicks },
    { on: 'morning', holds: durability.announcesEvents },
  ],
  'guarantee 6': [
    { on: 'sample', holds: progress.keepsWorking, graceMs: 11 * MINUTE },
    { on: 'sample', holds: progress.recoversWithoutOperator, graceMs: 12 * MINUTE },
    { on: 'morning', holds: progress.endsEveryMigration },
    { on: 'sample', holds: progress.staysWithinLimits, graceMs: 0 },
    { on: 'log', holds: progress.hasNoInternalError },
    { on: 'sample', holds: alerts.alertsAboutUnmanagedCluster, graceMs: 3 * MINUTE },
    { on: 'sample', holds: alerts.alertsAboutStall, graceMs: 2 * MINUTE },
    { on: 'sample', holds: alerts.remindsAboutStall, graceMs: 6 * MINUTE },
    { on: 'post', holds: alerts.mentionsEveryoneInAlerts },
  ],
  'guarantee 7': [
    { on: 'write', holds: restoration.recreatesOnlyCurrentStrategies },
    { on: 'morning', holds: restoration.restoresBackups },
    { on: 'morning', holds: restoration.reportsWhatIsMissing },
    { on: 'verdict', holds: restoration.keepsSourceWhileNeeded },
  ],
  'guarantee 8': [
    { on: 'write', holds: managers.neverCausesTwoManagers },
    { on: 'sample', holds: managers.showsOnlyTrueManagers, graceMs: 3 * MINUTE },
    { on: 'sample', holds: managers.showsEveryManager, graceMs: 3 * MINUTE },
    { on: 'sample', holds: managers.raisesNoFalseAlarm, graceMs: 0 },
    { on: 'morning', holds: managers.showsFinalManagers },
    { on: 'write', holds: preflight.startsOnlyWithoutBlocker },
    { on: 'write', holds: preflight.movesStandbysFirst },
    { on: 'write', holds: preflight.prechecksBeforeMoveOut },
    { on: 'write', holds: preflight.prechecksBeforeTakeover },
    { on: 'write', holds: preflight.prechecksBeforeAbort },
  ],
  'requirements 3 to 5': [
    { on: 'write', holds: hosts.deletesOnlyApprovedIdleHosts },
    { on: 'write', holds: hosts.deletesHostsBeforeTakeover },
  ],
  'requirement 13': [
    { on: 'click', holds: decisions.enforcesPermissions },
    { on: 'write', holds: decisions.takesOverOnlyWhereChosen },
    { on: 'write', holds: decisions.recoversTasksAsChosen },
    { on: 'write', holds: decisions.keepsProxiesWorking },
  ],
  OBProxies: [
    { on: 'morning', holds: proxies.remindsAboutProxies },
    { on: 'write', holds: proxies.cutsNoProxyOff },
    { on: 'write', holds: proxies.deletesNoHostUnderProxy },
    { on: 'event', holds: proxies.asksForMoveOutOnlyWhenAllowed },
    { on: 'verdict', holds: proxies.keepsSourceForProxies },
    { on: 'event', holds: proxies.confirmsProxyOnlyAfterMigrations },
  ],
  scheduling: [
    { on: 'event', holds: scheduling.startsOnlyWhenAllowed },
    { on: 'event', holds: scheduling.pausesAfterCanaryOrSetback },
    { on: 'event', holds: scheduling.pausesAfterDowntime },
    { on: 'event', holds: scheduling.runsOneMigrationAtATime },
    { on: 'event', holds: scheduling.startsOnlyAtPermittedTimes },
  ],
} satisfies Record<string, readonly Invariant[]>;
