/**
 * Scenarios that each put a rule to the test in their own way, and that random steps would hardly ever bring about.
 *
 * `test/support/world/scenario.ts` describes every setup, step and example cluster.
 *
 * When the faults have ended, a simulated operator follows Moveout's advice, and every migration must end. A scenario
 * has no assertions of its own. It passes if no invariant in `invariants/catalog.ts` was ever violated, and all of them
 * apply to every run. Its comment says what Moveout must do, and names in parentheses the invariant that guards it.
 *
 * Undisturbed, a request is approved after 10 seconds, a move-out takes 15, and a takeover 10.
 */
import type { Scenario, Setup, Step } from '../../support/world/scenario.ts';

const ONE_CLUSTER: Setup = { requests: [{ migrations: ['payments'] }] };
const BATCH: Setup = { requests: [{ migrations: ['payments', 'billing'] }] };
const SCHEDULED: Setup = { requests: [{ migrations: ['payments'], startsInMinutes: 3 }] };
const AWAITING_APPROVAL: Setup = { requests: [{ migrations: ['payments'], approvedAfterMinutes: 1 }] };
/** The shared OBProxy has a host of its own, so it stays in hz until its clusters have moved. */
const CLUSTERS_FIRST: Setup = { requests: [{ migrations: ['payments', 'loyalty'], isProxied: true }] };
/** The shared OBProxy runs on the clusters' hosts, so it leaves hz first, 30 seconds after Moveout has asked. */
const PROXY_FIRST: Setup = {
  requests: [{ migrations: ['payments', 'loyalty'], isProxied: true, hostsProxy: true }],
};

/** Makes the password from the form wrong, so that the precheck blocks the migration. */
const CHANGE_PASSWORD: Step = { on: 'approved', do: 'change', change: 'password' };
/** A host goes down during the move-out's task, which fails. The migration stalls. */
const FAIL_MOVE_OUT: Step = { on: 'approved', do: 'fail-task', ocp: 'hz' };
/** A host goes down during the takeover's task, which fails. The migration stalls. */
const FAIL_TAKEOVER: Step = { on: 'approved', do: 'fail-task', ocp: 'sh' };
/** Leaves the cluster unmanaged, and the migration stalled. */
const REJECT_TAKEOVER: Step = {
  on: 'moved-out',
  do: 'ocp',
  ocp: 'sh',
  mode: 'forbidden',
  endpoints: 'precheck',
  seconds: 3,
};

/**
 * `npm test` runs them as they are. The generator adds random steps, and chooses whatever their setup omits, so a setup
 * may state a default to fix it. Their order and number decide which seed gets which one.
 */
export const SITUATIONS = {
  // --- Guarantee 1: nothing is sent twice ---

  // Each OCP executes the call, but Moveout waits in vain until its timeout. It must find the result in OCP, and not
  // send the call again (`sendsEachOperationOnce`).
  'does not repeat an operation whose response is lost': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'lost-response', endpoints: 'writes', seconds: 3 },
      { on: 'takeover-sent', do: 'ocp', ocp: 'sh', mode: 'lost-response', endpoints: 'writes', seconds: 3 },
    ],
  },

  // A gateway reports an error, and OCP executes each call 45 seconds later. Although nothing shows at first, Moveout
  // must wait, and not send it again (`sendsEachOperationOnce`).
  'does not repeat an operation that arrives late': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'late', endpoints: 'writes', seconds: 3 },
      { on: 'takeover-sent', do: 'ocp', ocp: 'sh', mode: 'late', endpoints: 'writes', seconds: 3 },
    ],
  },

  // A gateway swallows the takeover, and Moveout cannot know whether it will still arrive. It must stall, and send it
  // again only after the operator has chosen Resend (`sendsEachOperationOnce`).
  'asks an operator before it resends a takeover that left no trace': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'takeover-sent', do: 'ocp', ocp: 'sh', mode: 'gateway', endpoints: 'writes', seconds: 3 }],
  },

  // The move-out reaches hz twice, and Moveout sees only the rejection of the second copy. It must follow the task of
  // the first one, and not try again (`sendsEachOperationOnce`).
  'follows a move-out whose duplicate OCP has rejected': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'duplicated', endpoints: 'writes', seconds: 20 }],
  },

  // The move-out fails, and its rollback reaches hz twice. Moveout sees only the rejection of the second copy, and must
  // follow the first one to its end without sending another (`sendsEachRecoveryOnce`).
  'follows a rollback whose duplicate OCP has rejected': {
    setup: ONE_CLUSTER,
    steps: [
      FAIL_MOVE_OUT,
      { on: 'stalled', do: 'ocp', ocp: 'hz', mode: 'duplicated', endpoints: 'writes', seconds: 20 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
    ],
  },

  // Two users answer the failed takeover at the same moment, and in opposite ways. Moveout must store only the first
  // decision, and deny the other as outdated (`decidesEachStallOnce`).
  'accepts only one of two simultaneous decisions': {
    setup: ONE_CLUSTER,
    steps: [
      FAIL_TAKEOVER,
      { on: 'stalled', after: 5, do: 'click', button: 'retry' },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back', user: 'requester' },
    ],
  },

  // billing is the cluster whose tenant has a strategy that can be recreated. sh creates it without responding, and
  // Moveout is killed while it waits. After the restart, Moveout must see that strategy in sh, and go on to create the
  // cluster's own (`restoresBackups`).
  'completes the backup strategies after a lost response and a restart': {
    setup: { requests: [{ migrations: ['billing'] }] },
    steps: [
      {
        on: 'started',
        do: 'ocp',
        ocp: 'sh',
        mode: 'lost-response',
        endpoints: 'tenant-strategies',
        seconds: 200,
      },
      { on: 'takeover-succeeded', after: 1, do: 'restart', seconds: 100 },
    ],
  },

  // --- Guarantee 2: nothing counts as complete before it is ---

  // Each task ends long before its OCP's cluster list shows the result, 50 seconds after the call. Moveout must confirm
  // neither operation until then (`confirmsOnlyFinishedOperations`).
  'waits for cluster lists that lag behind their tasks': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'stale', endpoints: 'clusters', seconds: 50 },
      { on: 'takeover-sent', do: 'ocp', ocp: 'sh', mode: 'stale', endpoints: 'clusters', seconds: 50 },
    ],
  },

  // The takeover of the primary succeeds, but sh shows it as OPERATING for longer than the two minutes after which
  // Moveout stalls.
  // It must confirm the takeover, and go on to the standby, only once the primary is RUNNING
  // (`confirmsOnlyFinishedOperations`).
  'confirms no takeover while the target shows the cluster as busy': {
    setup: { requests: [{ migrations: ['orders'] }] },
    steps: [{ on: 'takeover-accepted', do: 'ocp', ocp: 'sh', mode: 'operating', seconds: 200 }],
  },

  // The move-out's task is unreadable until long after the migration. Moveout goes by the cluster list instead, and may
  // confirm the move-out only once it has really finished (`confirmsOnlyFinishedOperations`).
  'follows the cluster lists while the source reports an error for its tasks': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'error-500', endpoints: 'tasks', seconds: 900 },
    ],
  },

  // Moveout loses hz after it has stored the intent, so the move-out is never sent. It stalls every five minutes, and
  // the user first tries to keep the cluster, and then clicks Move Out Anyway. Without a target, only hz can prove the
  // move-out, so Moveout must not end the migration as moved out (`reportsTrueOutcome`).
  'does not end a move-out without a target while its source is unreachable': {
    setup: { requests: [{ migrations: ['payments'], hasNoTarget: true }] },
    steps: [
      { on: 'move-out-sent', do: 'remove-ocp', ocp: 'hz' },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
      { on: 'stalled', after: 400, do: 'click', button: 'roll-forward' },
    ],
  },

  // --- Guarantees 3 and 4: credentials and secrets ---

  // Moveout exports the credentials itself, and cannot upload the file. It must block the migration, and move the
  // cluster out only after a later attempt has delivered the file (`deliversCredentialsFirst`).
  'waits with the move-out while Slack rejects the credential file': {
    setup: { ...ONE_CLUSTER, isExportedInConsole: false },
    steps: [{ on: 'approved', do: 'slack', mode: 'upload-rejected', seconds: 100 }],
  },

  // Someone moves the standby out before the scheduled start, which stalls the migration. After Retry, Moveout must
  // still deliver the primary's credentials before it moves that out (`deliversCredentialsFirst`).
  'prepares the move-out of a primary whose standby was moved out in the console': {
    setup: { requests: [{ migrations: ['orders'], startsInMinutes: 3 }] },
    steps: [
      { on: 'approved', after: 60, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'stalled', after: 60, do: 'click', button: 'retry' },
    ],
  },

  // The precheck rejects the stored password, which has changed. Because of the OBProxy, the takeover needs that of
  // proxyro too. Moveout must get the new passwords from the command, and not stall to ask a user
  // (`keepsSecretsWhileNeeded`).
  'asks the password command again after a password has changed': {
    setup: { requests: [{ migrations: ['payments'], isProxied: true }], hasPasswordCommand: true },
    steps: [CHANGE_PASSWORD],
  },

  // sh does not know the hosts of logistics, so the takeover needs the SSH credential, and is rejected. Retry must
  // accept another one and still have the passwords (`keepsSecretsWhileNeeded`), so that the migration ends
  // (`endsEveryMigration`).
  'asks for another SSH credential after a rejection': {
    setup: { requests: [{ migrations: ['logistics'], hasWrongSshCredential: true }] },
    steps: [],
  },

  // The rejection comes before the approval, and ends the request. Moveout must delete its key and passwords
  // (`deletesSecrets`), and must not have logged or posted them (`revealsNoSecret`).
  'deletes the secrets of a rejected request': {
    setup: AWAITING_APPROVAL,
    steps: [{ on: 'requested', after: 5, do: 'click', button: 'reject' }],
  },

  // --- Guarantee 5: nothing that was accepted is lost ---

  // The disk fills up right before the takeover is due. Moveout must hold the call back until it has stored the intent
  // (`storesIntentFirst`).
  'sends no takeover while its intent cannot be stored': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'hosts-deleted', do: 'storage', mode: 'full', seconds: 20 }],
  },

  // Every write is stored, but some report an unknown outcome, among them the intent of the move-out, which is
  // therefore not sent. Moveout must find that intent, and ask an operator after five minutes (`alertsAboutStall`),
  // instead of falling silent (`keepsWorking`).
  'follows up on an event whose write was not acknowledged': {
    setup: { requests: [{ migrations: ['loyalty'] }] },
    steps: [{ on: 'approved', do: 'storage', mode: 'unacknowledged', seconds: 400 }],
  },

  // Moveout is killed as soon as each task has begun. Each time, it must pick the migration up again without being
  // asked (`keepsWorking`).
  'continues after a restart during each task': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-accepted', do: 'restart', seconds: 5 },
      { on: 'takeover-accepted', do: 'restart', seconds: 5 },
    ],
  },

  // Each call to Slack takes 80 ms, so after 180 ms the approval is being published, and its reply has not been posted.
  // Moveout must post that reply once Slack is back (`announcesEvents`).
  'reports an approval although Slack goes down between the card and the reply': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'approved', after: 0.18, do: 'slack', mode: 'down', seconds: 100 }],
  },

  // --- Guarantee 6: no cluster is abandoned ---

  // The alert must mention the requester and both approvers (`mentionsEveryoneInAlerts`). No one responds for 23
  // minutes, so the reminder that is due after 15 must have mentioned the administrators (`remindsAboutStall`).
  'alerts and reminds everyone about a failed takeover': {
    setup: { requests: [{ migrations: ['payments'], needsTwoApprovals: true }] },
    steps: [FAIL_TAKEOVER, { on: 'stalled', do: 'wait', seconds: 1_400 }],
  },

  // The takeover fails while nothing can be posted in the channel, for longer than an alert may take. Moveout must send
  // it in direct messages instead (`alertsAboutStall`).
  'alerts in direct messages while the channel rejects replies': {
    setup: ONE_CLUSTER,
    steps: [FAIL_TAKEOVER, { on: 'move-out-accepted', do: 'slack', mode: 'channel-rejects', seconds: 400 }],
  },

  // The card, whose thread takes the alerts, is gone when the takeover fails, and no one looks for longer than an alert
  // may take. Moveout must post a new card, and alert there (`alertsAboutStall`).
  'alerts although the card was deleted': {
    setup: ONE_CLUSTER,
    steps: [
      FAIL_TAKEOVER,
      { on: 'move-out-accepted', do: 'delete-card' },
      { on: 'stalled', do: 'wait', seconds: 400 },
    ],
  },

  // The move-out finishes, but for almost twelve minutes Moveout can neither store that nor start the takeover. It must
  // still stop showing hz as the manager (`showsOnlyTrueManagers`), and alert (`alertsAboutUnmanagedCluster`).
  'shows and alerts that a cluster has moved out although the disk is full': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'move-out-accepted', do: 'storage', mode: 'full', seconds: 700 }],
  },

  // After the move-out, the host list of hz is unreadable for just under the two minutes that cause a stall. Then the
  // wait for the precheck of sh begins, with two minutes of its own. The cluster is unmanaged throughout, so the
  // watchdog must alert before that second stall (`alertsAboutUnmanagedCluster`).
  'alerts in time when one delay follows another': {
    setup: { requests: [{ migrations: ['coupons'] }] },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', endpoints: 'hosts', seconds: 110 },
      {
        on: 'move-out-accepted',
        after: 3,
        do: 'ocp',
        ocp: 'sh',
        mode: 'refused',
        endpoints: 'precheck',
        seconds: 400,
      },
    ],
  },

  // A wrong password blocks payments, so loyalty starts. During its slow move-out, someone moves payments out by hand,
  // and no operator comes for over 20 minutes. Moveout must take loyalty over all the same (`keepsWorking`), and alert
  // about payments (`alertsAboutUnmanagedCluster`).
  'finishes a migration while someone moves a blocked one out in the console': {
    setup: { requests: [{ migrations: ['payments', 'loyalty'] }] },
    steps: [
      { on: 'approved', do: 'change', change: 'password', cluster: 'payments:1001' },
      { on: 'move-out-sent', do: 'slow-subtask', seconds: 200 },
      {
        on: 'move-out-accepted',
        after: 5,
        do: 'console',
        ocp: 'hz',
        action: 'move-out',
        cluster: 'payments:1001',
      },
      { on: 'stalled', do: 'wait', seconds: 1_300 },
    ],
  },

  // Someone moves the second cluster out, almost ten minutes before the request is due. Moveout must notice that while
  // it waits, and alert within three minutes (`alertsAboutUnmanagedCluster`).
  'notices that a scheduled cluster was moved out in the console': {
    setup: { requests: [{ migrations: ['payments', 'loyalty'], startsInMinutes: 10 }] },
    steps: [
      { on: 'approved', after: 20, do: 'console', ocp: 'hz', action: 'move-out', cluster: 'loyalty:1007' },
    ],
  },

  // sh is down for longer than the two minutes after which the migration of an unmanaged cluster stalls. Once sh is
  // back, Moveout must take the cluster over without a click (`recoversWithoutOperator`).
  'continues once the target responds again': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 400 }],
  },

  // For 100 seconds, every read of the move-out's task throws an unexpected error. Moveout must keep trying, and finish
  // the migration afterward (`keepsWorking`).
  'continues after an internal error': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'move-out-accepted', do: 'bug', mode: 'engine', seconds: 100 }],
  },

  // The takeover fails in sh, and is rolled back. The return to hz fails too, in a step that OCP can only abort, which
  // leaves a record of the cluster there. The user then continues to the repaired sh. That record must not keep the
  // migration from ending as migrated (`endsEveryMigration`).
  'ends a migration whose failed rollback has left a record in the source': {
    setup: ONE_CLUSTER,
    steps: [
      FAIL_TAKEOVER,
      { on: 'stalled', do: 'fail-clock-check', ocp: 'hz' },
      { on: 'stalled', after: 5, do: 'repair', ocp: 'sh' },
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
      { on: 'stalled', nth: 2, after: 20, do: 'click', button: 'roll-forward' },
    ],
  },

  // The precheck stalls the migration after the move-out, and hz is then removed for good. Retry continues without hz,
  // and Moveout must finish the migration (`endsEveryMigration`).
  'takes a cluster over after its source was removed from the settings': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'forbidden', endpoints: 'precheck', seconds: 20 },
      { on: 'stalled', after: 5, do: 'remove-ocp', ocp: 'hz' },
      { on: 'stalled', after: 45, do: 'click', button: 'retry' },
    ],
  },

  // Moveout never learns the task, and afterward hz lists nothing at all, which an OCP with a fault does too. So it
  // cannot confirm the move-out. It must alert (`alertsAboutStall`) and advise a hand-off, with which the operator ends
  // the migration (`endsEveryMigration`).
  'advises a hand-off if a move-out without a target loses its response and empties the source': {
    setup: { requests: [{ migrations: ['billing'], hasNoTarget: true }], isSourceBare: true },
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', endpoints: 'writes', seconds: 3 }],
  },

  // The move-out fails, and so does its rollback. The operator's Retry must then retry that rollback, and not the
  // move-out (`recoversTasksAsChosen`).
  'retries a rollback that has failed': {
    setup: ONE_CLUSTER,
    steps: [
      FAIL_MOVE_OUT,
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
      { on: 'decided', do: 'fail-task', ocp: 'hz' },
    ],
  },

  // Someone aborts the failed move-out in the console. hz has the cluster again, so Moveout must end the migration
  // (`endsEveryMigration`), with an outcome that says so (`reportsTrueOutcome`).
  'ends a migration whose move-out was aborted in the console': {
    setup: ONE_CLUSTER,
    steps: [
      FAIL_MOVE_OUT,
      { on: 'stalled', after: 5, do: 'console', ocp: 'hz', action: 'abort' },
      { on: 'stalled', do: 'wait', seconds: 200 },
    ],
  },

  // OCP never moves out the cluster that holds its own data, and rejects the call. Moveout must end the migration
  // (`endsEveryMigration`) as not migrated (`reportsTrueOutcome`).
  'gives up on the metadata cluster': {
    setup: { requests: [{ migrations: ['ocp_meta'] }] },
    steps: [],
  },

  // --- Guarantee 7: a cluster gets back what it had ---

  // payments has a strategy, which hz fails to show for longer than the five minutes after which Moveout alerts. It
  // must not take that for "no strategy", but wait until it can save it, so that sh gets it (`restoresBackups`).
  'waits with the move-out while a backup strategy cannot be read': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'approved', do: 'ocp', ocp: 'hz', mode: 'error-500', endpoints: 'backups', seconds: 400 }],
  },

  // The only strategy of payments is deleted between the approval and the scheduled start. Moveout must read the
  // strategies again before the move-out, and create none in sh (`recreatesOnlyCurrentStrategies`).
  'does not recreate a backup strategy that was deleted after the approval': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', after: 20, do: 'change', change: 'backup-deleted' }],
  },

  // The backup API of sh is down for 200 seconds, which is within the five minutes for which Moveout keeps trying. sh
  // must have the strategy of payments in the end (`restoresBackups`).
  'recreates the backup strategies after a brief outage': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'takeover-succeeded', do: 'ocp', ocp: 'sh', mode: 'refused', endpoints: 'backups', seconds: 200 },
    ],
  },

  // sh rejects all three sends, so Moveout must stall and alert (`alertsAboutStall`). The operator's retry creates two
  // strategies of billing. The third has a masked key, so it must stay a follow-up, and the next morning's reminder
  // must mention the operators and administrators (`reportsWhatIsMissing`).
  'reports the backup strategies that the target rejects': {
    setup: { requests: [{ migrations: ['billing'] }] },
    steps: [
      {
        on: 'takeover-succeeded',
        do: 'ocp',
        ocp: 'sh',
        mode: 'forbidden',
        endpoints: 'backups',
        seconds: 400,
      },
    ],
  },

  // billing ends with three follow-ups: the strategy that cannot be recreated, the credential import, and the check of
  // the other backups. The click, at any time after the end, closes only the first. The credential import must still be
  // shown, and be in the next morning's reminder (`reportsWhatIsMissing`).
  'keeps reporting the follow-ups that a user has not closed': {
    setup: { requests: [{ migrations: ['billing'] }] },
    steps: [{ on: 'ended', after: 30, do: 'click', button: 'close-follow-ups' }],
  },

  // While the migration is stalled, someone takes the cluster over in sh by hand, and no one clicks anything. Moveout
  // must still create the strategy of payments there (`restoresBackups`).
  'recreates the backup strategies after a takeover in the console': {
    setup: ONE_CLUSTER,
    steps: [
      REJECT_TAKEOVER,
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'takeover' },
      { on: 'stalled', do: 'wait', seconds: 200 },
    ],
  },

  // Someone takes billing over by hand while Moveout waits for the precheck, and that migration ends without a click.
  // Then loyalty stalls, because its backup storage is not mounted. The operator clicks Retry Backups only if the card
  // recommends it, so the request ends only if it does (`endsEveryMigration`).
  'recommends an action although an earlier migration ended right after a takeover in the console': {
    setup: { requests: [{ migrations: ['billing', 'loyalty'] }] },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', endpoints: 'precheck', seconds: 100 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'sh', action: 'takeover' },
    ],
  },

  // The move-out has deleted the strategies of billing, and the user returns the cluster to hz. Moveout must create the
  // two that can be recreated there (`restoresBackups`).
  'recreates the backup strategies after a rollback': {
    setup: { requests: [{ migrations: ['billing'] }] },
    steps: [REJECT_TAKEOVER, { on: 'stalled', after: 5, do: 'click', button: 'roll-back' }],
  },

  // In a target of V4.3.5, scheduled backups can fail until someone has started one by hand. After it has recreated the
  // strategy of orders, Moveout must ask for that (`reportsWhatIsMissing`), and must not allow the shutdown of the now
  // empty hz (`keepsSourceWhileNeeded`).
  'asks for the first backups that V4.3.5 needs': {
    setup: {
      requests: [{ migrations: ['orders'] }],
      sourceVersion: undefined,
      targetVersion: '4.3.5',
      isSourceBare: true,
    },
    steps: [],
  },

  // --- Guarantee 8: unknown is neither yes nor no ---

  // While the precheck of sh is down, someone starts a takeover in hz. Moveout sees it, and hz goes down before it
  // ends. When sh is back, hz may have the cluster, so Moveout must wait for hz, and not take it over
  // (`neverCausesTwoManagers`).
  'waits for a source that was taking the cluster back when it stopped responding': {
    setup: { requests: [{ migrations: ['coupons'] }], isPermissive: true },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', endpoints: 'precheck', seconds: 40 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'hz', action: 'takeover' },
      { on: 'moved-out', after: 12, do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
    ],
  },

  // While the precheck of sh is down, someone takes the cluster over in bj. Moveout sees that, and is then restarted
  // without bj in its settings. When sh is back, it must remember bj, and not take the cluster over
  // (`neverCausesTwoManagers`).
  'remembers after a restart which OCP was seen with the cluster': {
    setup: { requests: [{ migrations: ['coupons'] }], hasThirdOcp: true },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', endpoints: 'precheck', seconds: 100 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'approved', after: 70, do: 'remove-ocp', ocp: 'bj' },
    ],
  },

  // While the precheck of sh is down, someone takes the cluster over in bj. Moveout sees that, and bj then lists
  // nothing, as during a restart. When sh is back, Moveout must not take the cluster over (`neverCausesTwoManagers`).
  'waits for an OCP that was seen with the cluster and then lists nothing': {
    setup: { requests: [{ migrations: ['coupons'] }], hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', endpoints: 'precheck', seconds: 40 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'moved-out', after: 12, do: 'ocp', ocp: 'bj', mode: 'empty', seconds: 200 },
    ],
  },

  // While the precheck hangs until its timeout, someone takes the cluster over in bj. Moveout then finds it there, and
  // stalls. It must name bj as a manager (`showsEveryManager`), and send no takeover while bj is known to have the
  // cluster (`neverCausesTwoManagers`).
  'notices a takeover in a third OCP after the precheck has timed out': {
    setup: { ...ONE_CLUSTER, hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'sh', mode: 'timeout', endpoints: 'precheck', seconds: 40 },
      { on: 'moved-out', after: 3, do: 'console', ocp: 'bj', action: 'takeover' },
    ],
  },

  // While Moveout cannot read the move-out's task, someone takes the cluster over in bj. bj goes down 30 seconds before
  // the task is readable again. Moveout must have seen the cluster in bj meanwhile, and so must not take it over
  // (`neverCausesTwoManagers`).
  'notices a takeover in a third OCP while the task is unreadable': {
    setup: { ...ONE_CLUSTER, hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', endpoints: 'tasks', seconds: 280 },
      { on: 'move-out-accepted', after: 30, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'move-out-accepted', after: 250, do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 700 },
    ],
  },

  // The move-out fails unseen, because hz is down for longer than the five minutes that cause a stall. The user
  // continues without hz, but the precheck stalls the takeover. When hz is back, it still has the cluster, and Moveout
  // must show that before an operator comes (`showsEveryManager`).
  'sees that a source still has the cluster after an operator continued without it': {
    setup: { ...ONE_CLUSTER, isPermissive: true },
    steps: [
      FAIL_MOVE_OUT,
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
      { on: 'stalled', do: 'ocp', ocp: 'sh', mode: 'forbidden', endpoints: 'precheck', seconds: 20 },
      { on: 'stalled', do: 'wait', seconds: 700 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-forward' },
    ],
  },

  // The move-out has failed, so hz still has the cluster when someone takes it over in sh. Moveout must name both OCPs
  // (`showsEveryManager`), and the migration must end once the operator has resolved that (`endsEveryMigration`).
  'reports a second manager while a move-out has failed': {
    setup: { ...ONE_CLUSTER, isPermissive: true },
    steps: [FAIL_MOVE_OUT, { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'second-takeover' }],
  },

  // bj has another cluster with the name and the ID of payments, on other servers. Moveout must not show bj as a
  // manager (`showsOnlyTrueManagers`), or report two managers after the migration (`raisesNoFalseAlarm`).
  'does not take a namesake for the cluster': {
    setup: { ...ONE_CLUSTER, hasThirdOcp: true, hasNamesakes: true },
    steps: [],
  },

  // The move-out never reaches hz, which then lists nothing for longer than the five minutes that Moveout waits for an
  // OCP. The cluster looks gone, but Moveout must not confirm the move-out (`confirmsOnlyFinishedOperations`).
  'does not take empty lists for the proof of a move-out': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'gateway', endpoints: 'writes', seconds: 3 },
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'empty', seconds: 700 },
    ],
  },

  // A wrong password keeps the migration from starting. hz then lists no clusters for longer than the five minutes
  // after which that can count, but its hosts still name payments. Moveout must not show the cluster as moved out
  // (`showsOnlyFinishedSteps`).
  'does not believe a source that hides its clusters': {
    setup: ONE_CLUSTER,
    steps: [
      CHANGE_PASSWORD,
      { on: 'stalled', do: 'ocp', ocp: 'hz', mode: 'empty', endpoints: 'clusters', seconds: 700 },
    ],
  },

  // The open follow-ups of billing keep it under the hourly check, which runs while sh is down. Moveout must not
  // conclude that no OCP has the cluster (`raisesNoFalseAlarm`).
  'does not call a cluster unmanaged while its OCP is unreachable': {
    setup: { requests: [{ migrations: ['billing'] }] },
    steps: [
      { on: 'ended', after: 5, do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 200 },
      { on: 'ended', after: 20, do: 'hourly-check' },
    ],
  },

  // The cluster is OPERATING from before the scheduled start, at three minutes, until after it. Moveout must send no
  // move-out during that time (`startsOnlyWithoutBlocker`).
  'does not start while the cluster is busy': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', after: 20, do: 'ocp', ocp: 'hz', mode: 'busy', seconds: 200 }],
  },

  // The hosts are offline from before the scheduled start, at three minutes, until after it. Moveout must send no
  // move-out during that time (`startsOnlyWithoutBlocker`).
  'does not start while all hosts are offline': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', after: 20, do: 'ocp', ocp: 'hz', mode: 'hosts-offline', seconds: 200 }],
  },

  // An OBProxy is linked to the cluster from before the scheduled start, at three minutes, until after it. The
  // approvers never saw it, so Moveout must send no move-out during that time (`startsOnlyWithoutBlocker`).
  'does not start while the cluster has an OBProxy that was not approved': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', after: 20, do: 'ocp', ocp: 'hz', mode: 'proxy-linked', seconds: 200 }],
  },

  // Moveout is killed between the intent and the call, so it stalls with an unknown outcome. By the time of Resend, the
  // cluster has a host that was not approved. Moveout must block, and send no move-out while that host is there
  // (`startsOnlyWithoutBlocker`).
  'checks a cluster again before it resends its move-out': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-sent', do: 'restart', seconds: 1 },
      { on: 'stalled', do: 'ocp', ocp: 'hz', mode: 'host-added', seconds: 100 },
      { on: 'stalled', after: 20, do: 'click', button: 'resend' },
    ],
  },

  // The OBProxy list is unreadable until after the scheduled start, at three minutes. That does not prove that there is
  // no OBProxy, so Moveout must wait (`startsOnlyWithoutBlocker`).
  'does not start while the OBProxies are unreadable': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', do: 'ocp', ocp: 'hz', mode: 'error-500', endpoints: 'proxies', seconds: 220 }],
  },

  // bj is down until after the scheduled start, at three minutes. It may have a cluster on the hosts that are to be
  // deleted, so Moveout must wait (`startsOnlyWithoutBlocker`).
  'does not start while a third OCP may be using the hosts': {
    setup: { ...SCHEDULED, hasThirdOcp: true },
    steps: [{ on: 'approved', do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 220 }],
  },

  // The precheck of sh objects to the hosts' IDC, so the takeover would fail. Moveout must not move the cluster out
  // until a later precheck has passed (`startsOnlyWithoutBlocker`).
  'does not start while the precheck objects': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'approved', do: 'ocp', ocp: 'sh', mode: 'wrong-idc', endpoints: 'precheck', seconds: 100 }],
  },

  // The hosts of logistics are new to sh, and fail its clock check. That takeover can only be aborted, which is
  // irreversible. When the user asks for the return, hz rejects the precheck, so Moveout must not abort until a later
  // one has passed (`prechecksBeforeAbort`).
  'aborts no takeover while the precheck of the source fails': {
    setup: { requests: [{ migrations: ['logistics'] }] },
    steps: [
      { on: 'approved', do: 'fail-clock-check', ocp: 'sh' },
      {
        on: 'stalled',
        after: 5,
        do: 'ocp',
        ocp: 'hz',
        mode: 'forbidden',
        endpoints: 'precheck',
        seconds: 50,
      },
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
    ],
  },

  // --- Requirements 3 to 5: hosts ---

  // The requester has unchecked one of the cluster's hosts. Moveout must not delete that one
  // (`deletesOnlyApprovedIdleHosts`).
  'keeps an unchecked host': {
    setup: { requests: [{ migrations: ['payments'], hasNoTarget: true, keepsHost: true }] },
    steps: [],
  },

  // One host is offline in the form, and stays so until the migration has ended. Moveout must go on without deleting it
  // (`deletesOnlyApprovedIdleHosts`).
  'keeps a host that is still offline': {
    setup: { requests: [{ migrations: ['payments'], hasOfflineHost: true }] },
    steps: [],
  },

  // Between the approval and the scheduled start, another service appears on a host whose deletion was approved.
  // Moveout must not delete that host (`deletesOnlyApprovedIdleHosts`).
  'keeps a host that gains a service before the move-out': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', do: 'change', change: 'host-shared' }],
  },

  // V4.3.3 deletes the hosts in a call after the move-out. By then, sh has another cluster on one of them, so Moveout
  // must leave that one out (`deletesOnlyApprovedIdleHosts`).
  'keeps a host that the target begins to use during the move-out': {
    setup: { ...ONE_CLUSTER, sourceVersion: '4.3.3' },
    steps: [{ on: 'move-out-accepted', after: 1, do: 'change', change: 'host-shared-in-target' }],
  },

  // A host that was offline in the form is approved for deletion if it comes back, which it does as the move-out ends.
  // Moveout must delete it before the takeover (`deletesHostsBeforeTakeover`).
  'deletes an offline host that comes back before the takeover': {
    setup: { requests: [{ migrations: ['payments'], hasOfflineHost: true }] },
    steps: [{ on: 'move-out-succeeded', do: 'repair', ocp: 'hz' }],
  },

  // V4.3.3 deletes the hosts in a call after the move-out, and hz rejects that. Moveout must stall, and send the
  // takeover only after the operator has chosen Take Over Anyway (`deletesHostsBeforeTakeover`).
  'waits with the takeover while the source refuses to delete the hosts': {
    setup: { ...ONE_CLUSTER, sourceVersion: '4.3.3' },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'forbidden', endpoints: 'delete-hosts', seconds: 100 },
    ],
  },

  // V4.3.3 deletes the hosts in a call of its own, which hz accepts and ignores. Then its host list is empty, although
  // it has the hosts of another cluster too. Moveout must not believe that, and must really delete the hosts before the
  // takeover (`deletesHostsBeforeTakeover`).
  'does not take an empty host list for the proof of a deletion': {
    setup: { ...ONE_CLUSTER, sourceVersion: '4.3.3' },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'ignored', endpoints: 'delete-hosts', seconds: 100 },
      { on: 'moved-out', after: 20, do: 'ocp', ocp: 'hz', mode: 'empty', endpoints: 'hosts', seconds: 100 },
    ],
  },

  // V4.3.3 deletes the hosts in a call of its own, and these are the last ones of hz. Moveout dies after that call,
  // before it can store the response. It has stored its request, so it must believe the empty list, and go on to the
  // takeover by itself (`recoversWithoutOperator`).
  'believes an empty host list after a crash during the deletion': {
    setup: {
      requests: [{ migrations: ['billing'] }],
      sourceVersion: '4.3.3',
      isSourceBare: true,
      hasThirdOcp: true,
    },
    steps: [{ on: 'host-deletion-sent', do: 'crash', crashPoint: 3 }],
  },

  // --- Requirement 13: only what was approved or chosen ---

  // Before the approver does, the requester and two users outside the channel click Approve. Moveout must deny all
  // three, even the administrator (`enforcesPermissions`).
  'accepts no approval from the requester or from outside the channel': {
    setup: AWAITING_APPROVAL,
    steps: [
      { on: 'requested', after: 5, do: 'click', button: 'approve', user: 'requester' },
      { on: 'requested', after: 5, do: 'click', button: 'approve', user: 'stranger' },
      { on: 'requested', after: 5, do: 'click', button: 'approve', user: 'admin' },
    ],
  },

  // The approver clicks after one minute, while the requester is deactivated. Only the requester would hold the
  // credentials, so Moveout must deny the approval (`enforcesPermissions`).
  'accepts no approval once the requester has left': {
    setup: AWAITING_APPROVAL,
    steps: [{ on: 'requested', do: 'slack', mode: 'requester-deactivated', seconds: 100 }],
  },

  // Neither user is in the channel. Moveout must deny the stranger's Retry, and accept that of the administrator, who
  // counts as an operator (`enforcesPermissions`).
  'lets an administrator retry, but not a stranger': {
    setup: ONE_CLUSTER,
    steps: [
      REJECT_TAKEOVER,
      { on: 'stalled', after: 5, do: 'click', button: 'retry', user: 'stranger' },
      { on: 'stalled', after: 20, do: 'click', button: 'retry', user: 'admin' },
    ],
  },

  // The OBProxy serves the primary of orders, and stays in hz for now. The move-out must retain the address of the
  // primary, but not of its standby, and the takeover must get the OBProxy's password (`keepsProxiesWorking`).
  'keeps the address of a primary for its OBProxies': {
    setup: { requests: [{ migrations: ['orders'], isProxied: true }] },
    steps: [],
  },

  // --- OBProxies: none is cut off or forgotten ---

  // Both clusters leave their OBProxy behind, so hz must retain their addresses (`cutsNoProxyOff`). Moveout must not
  // allow the shutdown of hz until a user has confirmed the OBProxy's move (`keepsSourceForProxies`), and must remind
  // everyone of that (`remindsAboutProxies`).
  'keeps the source until an OBProxy has followed its clusters': { setup: CLUSTERS_FIRST, steps: [] },

  // A user confirms the move of an OBProxy that is still in hz. Moveout must not allow the shutdown of hz while it
  // lists the OBProxy (`keepsSourceForProxies`).
  'keeps the source for an OBProxy whose move was confirmed by mistake': {
    setup: { requests: [{ migrations: ['payments'], isProxied: true }] },
    steps: [{ on: 'ended', after: 30, do: 'click', button: 'close-follow-ups' }],
  },

  // The request pauses after payments, whose own follow-ups can be closed. A user selects that of the OBProxy instead.
  // Moveout must refuse, because loyalty has yet to move (`confirmsProxyOnlyAfterMigrations`).
  'accepts no confirmation of an OBProxy between its migrations': {
    setup: { requests: [{ migrations: ['payments', 'loyalty'], isProxied: true, hasCanary: true }] },
    steps: [{ on: 'takeover-succeeded', after: 60, do: 'click', button: 'close-follow-ups' }],
  },

  // V4.3.3 cannot retain a cluster's address, so each cluster's own OBProxy must leave first. Moveout must ask for
  // that, and wait for it, before each move-out (`cutsNoProxyOff`).
  'has each OBProxy moved out of an old source before its cluster': {
    setup: { ...CLUSTERS_FIRST, sourceVersion: '4.3.3', hasProxyPerMigration: true },
    steps: [],
  },

  // The first request has the shared OBProxy moved out, because it runs on a host of payments. The second, which would
  // have left it in hz, is still waiting for its approval then. Both must remind everyone of the OBProxy
  // (`remindsAboutProxies`).
  'reminds of an OBProxy that two requests need in different orders': {
    setup: {
      requests: [
        { migrations: ['payments'], isProxied: true, hostsProxy: true },
        { migrations: ['orders'], isProxied: true, approvedAfterMinutes: 6 },
      ],
    },
    steps: [],
  },

  // The OBProxy runs on one of the cluster's hosts, so it leaves first without a target too. Only then may that host be
  // deleted (`deletesNoHostUnderProxy`).
  'deletes the host of an OBProxy only after it has left, without a target': {
    setup: { requests: [{ migrations: ['payments'], isProxied: true, hostsProxy: true, hasNoTarget: true }] },
    steps: [],
  },

  // The OBProxy has left hz as planned, but the takeover of payments fails, and no one comes for a while. Moveout must
  // alert (`alertsAboutStall`), and still know of the OBProxy after the recovery (`remindsAboutProxies`).
  'reminds of an OBProxy that was out during a stall': {
    setup: PROXY_FIRST,
    steps: [FAIL_TAKEOVER, { on: 'stalled', do: 'wait', seconds: 400 }],
  },

  // Someone moves the OBProxy out unasked, before the approval. Its cluster then leaves, so Moveout must remind
  // everyone of the OBProxy, although hz no longer lists it (`remindsAboutProxies`).
  'reminds of an OBProxy that moves out before the approval': {
    setup: { requests: [{ migrations: ['payments'], isProxied: true, approvedAfterMinutes: 8 }] },
    steps: [{ on: 'requested', after: 20, do: 'proxy', ocp: 'hz', action: 'move-out' }],
  },

  // The OBProxy is gone before Moveout can ask for that, and the request is canceled while the credential file holds up
  // the move-out. No cluster has left, but Moveout must remind everyone of the OBProxy (`remindsAboutProxies`).
  'reminds of an OBProxy that was gone at its turn, although its cluster stays': {
    setup: {
      requests: [{ migrations: ['payments'], isProxied: true, hostsProxy: true, approvedAfterMinutes: 1 }],
    },
    steps: [
      { on: 'requested', after: 20, do: 'proxy', ocp: 'hz', action: 'move-out' },
      { on: 'started', do: 'slack', mode: 'upload-rejected', seconds: 60 },
      { on: 'started', after: 5, do: 'click', button: 'cancel' },
    ],
  },

  // The request is canceled after Moveout has asked for the OBProxy's move-out, and someone does that anyway. Although
  // no cluster has left, Moveout must remind everyone of the OBProxy (`remindsAboutProxies`).
  'reminds of an OBProxy that moves out after a cancellation': {
    setup: PROXY_FIRST,
    steps: [
      { on: 'proxy-requested', after: 5, do: 'click', button: 'cancel' },
      { on: 'proxy-requested', after: 60, do: 'proxy', ocp: 'hz', action: 'move-out' },
    ],
  },

  // The pause comes before the requester has moved the OBProxy out. No migration would follow, so Moveout must stop
  // asking for it until the request is resumed (`asksForMoveOutOnlyWhenAllowed`).
  'stops asking for the move-out of an OBProxy during a pause': {
    setup: PROXY_FIRST,
    steps: [{ on: 'proxy-requested', after: 5, do: 'click', button: 'pause' }],
  },

  // No one responds for longer than the two hours (7,200 seconds) after which Moveout gives up. It must not move the
  // clusters out instead (`cutsNoProxyOff`), and ends them as not migrated (`reportsTrueOutcome`).
  'gives up if no one moves the OBProxy out': {
    setup: { ...PROXY_FIRST, isRequesterAway: true },
    steps: [{ on: 'proxy-requested', do: 'wait', seconds: 7_400 }],
  },

  // With V4.3.3, the OBProxy must leave first. No one moves it, and hz refuses to list its OBProxies. Moveout must keep
  // waiting, and not move the clusters out (`cutsNoProxyOff`).
  'does not take an unreadable OBProxy for gone': {
    setup: { ...CLUSTERS_FIRST, sourceVersion: '4.3.3', isRequesterAway: true },
    steps: [
      { on: 'proxy-requested', do: 'ocp', ocp: 'hz', mode: 'forbidden', endpoints: 'proxies', seconds: 200 },
    ],
  },

  // The shared OBProxy returns to hz during the takeover of payments. Moveout must have it moved out again before
  // loyalty leaves (`cutsNoProxyOff`).
  'asks again if the source takes an OBProxy back between two migrations': {
    setup: PROXY_FIRST,
    steps: [{ on: 'takeover-sent', do: 'proxy', ocp: 'hz', action: 'takeover' }],
  },

  // With V4.3.3, the OBProxy must leave first. It returns to hz during the standby's move-out, so Moveout must stall,
  // and not move the primary out until it has left again (`cutsNoProxyOff`).
  'holds a primary back if the source takes its OBProxy back after the standby has left': {
    setup: { requests: [{ migrations: ['orders'], isProxied: true }], sourceVersion: '4.3.3' },
    steps: [{ on: 'move-out-accepted', do: 'proxy', ocp: 'hz', action: 'takeover' }],
  },

  // V4.3.3 deletes the hosts in a call after the move-out. By then, hz has the OBProxy on one of them again, so Moveout
  // must leave that one out (`deletesNoHostUnderProxy`).
  'keeps a host whose OBProxy the source takes back during the move-out': {
    setup: { ...PROXY_FIRST, sourceVersion: '4.3.3' },
    steps: [{ on: 'move-out-accepted', do: 'proxy', ocp: 'hz', action: 'takeover' }],
  },

  // The OBProxy has left hz, and sh takes it over before the clusters move. Only sh now shows that it runs on their
  // hosts, and Moveout must not delete those (`deletesNoHostUnderProxy`).
  'keeps a host whose OBProxy the target takes over early': {
    setup: PROXY_FIRST,
    steps: [{ on: 'started', do: 'proxy', ocp: 'sh', action: 'takeover' }],
  },

  // --- Scheduling: nothing starts at a time that no one intended ---

  // After the migration is marked as started, the last read of the backup strategies takes 12 seconds, and the request
  // is canceled meanwhile. Nothing has moved yet, so Moveout must not send the move-out (`startsOnlyWhenAllowed`).
  'sends no move-out if the request is canceled during the last checks': {
    setup: { ...ONE_CLUSTER, isExportedInConsole: true },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'slow', endpoints: 'backups', seconds: 3 },
      { on: 'started', after: 1, do: 'click', button: 'cancel' },
    ],
  },

  // The freeze begins at midnight, one minute into the run. The approval comes 20 seconds before that, and two slow
  // reads of the backup strategies take 24. Moveout must look at the clock again, and wait until the freeze is over
  // (`startsOnlyAtPermittedTimes`).
  'sends no move-out in a freeze that begins during the last preflight checks': {
    setup: { requests: [{ migrations: ['payments'], approvedAfterMinutes: 0.5 }], calendar: 'freeze-begins' },
    steps: [{ on: 'approved', do: 'ocp', ocp: 'hz', mode: 'slow', endpoints: 'backups', seconds: 100 }],
  },

  // The request is approved at 23:59, and the off-peak hours begin at 00:05. Moveout must not start before that
  // (`startsOnlyAtPermittedTimes`).
  'waits for the off-peak hours': {
    setup: { ...ONE_CLUSTER, calendar: 'off-peak-begins' },
    steps: [],
  },

  // The pause comes during the move-out of payments, which continues. billing must not start until the operator has
  // resumed the request (`startsOnlyWhenAllowed`).
  'starts nothing while the request is paused': {
    setup: BATCH,
    steps: [{ on: 'move-out-accepted', do: 'click', button: 'pause' }],
  },

  // The canary, coupons, succeeds, and the operator stays away for a while. loyalty must not start until they have
  // resumed the request (`pausesAfterCanaryOrSetback`).
  'pauses after the canary': {
    setup: { requests: [{ migrations: ['coupons', 'loyalty'], hasCanary: true }] },
    steps: [{ on: 'ended', do: 'wait', seconds: 200 }],
  },

  // The takeover of payments fails, and the user returns it to hz. billing must not start until the operator has
  // resumed the request (`pausesAfterCanaryOrSetback`).
  'pauses after a rollback': {
    setup: BATCH,
    steps: [FAIL_TAKEOVER, { on: 'stalled', after: 20, do: 'click', button: 'roll-back' }],
  },

  // The takeover of payments fails, and the user chooses to finish it manually. billing must not start until the
  // operator has resumed the request (`pausesAfterCanaryOrSetback`).
  'pauses after a hand-off': {
    setup: BATCH,
    steps: [FAIL_TAKEOVER, { on: 'stalled', after: 20, do: 'click', button: 'hand-off' }],
  },

  // Moveout is down for more than 15 minutes (900 seconds), so its data may be a restored backup. payments continues,
  // but billing must not start until the operator has resumed the request (`pausesAfterDowntime`).
  'pauses after downtime': {
    setup: BATCH,
    steps: [{ on: 'move-out-accepted', do: 'restart', seconds: 1_000 }],
  },

  // The restart is brief, but without its heartbeat, Moveout cannot know that. The scheduled migration must not start
  // unless the operator has resumed the request (`pausesAfterDowntime`).
  'pauses if the heartbeat is missing': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', after: 20, do: 'restart', seconds: 5, losesHeartbeat: true }],
  },

  // During the migration of payments, the clock jumps by two hours, and a heartbeat may be off by only 15 minutes.
  // billing must not start until the operator has resumed the request (`pausesAfterDowntime`).
  'pauses if the clock is set back': {
    setup: BATCH,
    steps: [{ on: 'move-out-accepted', do: 'set-clock', bySeconds: -7_200 }],
  },
} satisfies Record<string, Scenario>;
