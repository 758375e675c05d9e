/**
 * Scenarios that each put a rule to the test in their own way, and that random steps would hardly ever bring about.
 *
 * Clusters move from OCP hz to OCP sh, and bj is a third OCP. A step happens `on` a milestone of the migration, or `after`
 * some more seconds. `do` says what happens. For example, `{ do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'precheck',
 * seconds: 40 }` makes sh refuse the connections of prechecks for 40 seconds, and `{ do: 'wait' }` keeps the operator away.
 * `test/support/world/scenario.ts` describes every setup, step and example cluster.
 *
 * When the faults have ended, a simulated operator follows Moveout's advice, and every migration must end. A scenario
 * passes if no invariant in `invariants/catalog.ts` was ever violated. The comments name the group that it aims at.
 */
import type { Scenario, Setup, Step } from '../../support/world/scenario.ts';

const ONE_CLUSTER: Setup = { requests: [{ migrations: ['payments'] }] };
const BATCH: Setup = { requests: [{ migrations: ['payments', 'billing'] }] };
const SCHEDULED: Setup = { requests: [{ migrations: ['payments'], startsInMinutes: 3 }] };
const AWAITING_APPROVAL: Setup = { requests: [{ migrations: ['payments'], approvedAfterMinutes: 1 }] };
const CLUSTERS_FIRST: Setup = { requests: [{ migrations: ['payments', 'loyalty'], isProxied: true }] };
const PROXY_FIRST: Setup = {
  requests: [{ migrations: ['payments', 'loyalty'], isProxied: true, hostsProxy: true }],
};

const CHANGE_PASSWORD: Step = { on: 'approved', do: 'change', change: 'password' };
const FAIL_MOVE_OUT: Step = { on: 'approved', do: 'fail-task', ocp: 'hz' };
const FAIL_TAKEOVER: Step = { on: 'approved', do: 'fail-task', ocp: 'sh' };
/** Leaves the cluster unmanaged, and the migration stalled. */
const REJECT_TAKEOVER: Step = {
  on: 'moved-out',
  do: 'ocp',
  ocp: 'sh',
  mode: 'forbidden',
  scope: 'precheck',
  seconds: 3,
};

/** `npm test` runs them as they are. The generator adds random steps, and chooses whatever their setup omits. */
export const SITUATIONS = {
  // Guarantee 1: nothing is sent twice.
  'does not repeat an operation whose response is lost': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 3 },
      { on: 'takeover-sent', do: 'ocp', ocp: 'sh', mode: 'lost-response', scope: 'writes', seconds: 3 },
    ],
  },
  'does not repeat an operation that arrives late': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'late', scope: 'writes', seconds: 3 },
      { on: 'takeover-sent', do: 'ocp', ocp: 'sh', mode: 'late', scope: 'writes', seconds: 3 },
    ],
  },
  'asks an operator before it resends a takeover that left no trace': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'takeover-sent', do: 'ocp', ocp: 'sh', mode: 'gateway', scope: 'writes', seconds: 3 }],
  },
  'follows a move-out whose duplicate OCP has rejected': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'duplicated', scope: 'writes', seconds: 20 }],
  },
  'follows a rollback whose duplicate OCP has rejected': {
    setup: ONE_CLUSTER,
    steps: [
      FAIL_MOVE_OUT,
      { on: 'stalled', do: 'ocp', ocp: 'hz', mode: 'duplicated', scope: 'writes', seconds: 20 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
    ],
  },
  'accepts only one of two simultaneous decisions': {
    setup: ONE_CLUSTER,
    steps: [
      FAIL_TAKEOVER,
      { on: 'stalled', after: 5, do: 'click', button: 'retry' },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back', user: 'requester' },
    ],
  },
  'does not repeat a backup strategy after a lost response and a restart': {
    setup: { requests: [{ migrations: ['billing'] }] },
    steps: [
      {
        on: 'started',
        do: 'ocp',
        ocp: 'sh',
        mode: 'lost-response',
        scope: 'tenant-strategies',
        seconds: 200,
      },
      { on: 'takeover-succeeded', after: 1, do: 'restart', seconds: 100 },
    ],
  },

  // Guarantee 2: nothing counts as complete before it is.
  'waits for cluster lists that lag behind their tasks': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'stale', scope: 'clusters', seconds: 50 },
      { on: 'takeover-sent', do: 'ocp', ocp: 'sh', mode: 'stale', scope: 'clusters', seconds: 50 },
    ],
  },
  'keeps an executed takeover in mind after Retry': {
    setup: { requests: [{ migrations: ['orders'] }] },
    steps: [
      { on: 'takeover-accepted', do: 'ocp', ocp: 'sh', mode: 'operating', seconds: 200 },
      { on: 'stalled', after: 5, do: 'click', button: 'retry' },
    ],
  },
  'follows the cluster lists while the source reports an error for its tasks': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'error-500', scope: 'tasks', seconds: 900 },
    ],
  },
  'does not end a move-out without a target while its source is unreachable': {
    setup: { requests: [{ migrations: ['payments'], hasNoTarget: true }] },
    steps: [
      { on: 'move-out-sent', do: 'remove-ocp', ocp: 'hz' },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
      { on: 'stalled', after: 400, do: 'click', button: 'roll-forward' },
    ],
  },

  // Guarantees 3 and 4: credentials and secrets.
  'waits with the move-out while Slack rejects the credential file': {
    setup: { ...ONE_CLUSTER, isExportedInConsole: false },
    steps: [{ on: 'approved', do: 'slack', mode: 'upload-rejected', seconds: 100 }],
  },
  'prepares the move-out of a primary whose standby was moved out in the console': {
    setup: { requests: [{ migrations: ['orders'], startsInMinutes: 3 }] },
    steps: [
      { on: 'approved', after: 60, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'stalled', after: 60, do: 'click', button: 'retry' },
    ],
  },
  'asks the password command again after a password has changed': {
    setup: { requests: [{ migrations: ['payments'], isProxied: true }], hasPasswordCommand: true },
    steps: [CHANGE_PASSWORD],
  },
  'asks for another SSH credential after a rejection': {
    setup: { requests: [{ migrations: ['logistics'], hasWrongSshCredential: true }] },
    steps: [],
  },
  'deletes the secrets of a rejected request': {
    setup: AWAITING_APPROVAL,
    steps: [{ on: 'requested', after: 5, do: 'click', button: 'reject' }],
  },

  // Guarantee 5: nothing that was accepted is lost.
  'sends no takeover while its intent cannot be stored': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'hosts-deleted', do: 'storage', mode: 'full', seconds: 20 }],
  },
  'follows up on an event whose write was not acknowledged': {
    setup: { requests: [{ migrations: ['loyalty'] }] },
    steps: [{ on: 'approved', do: 'storage', mode: 'unacknowledged', seconds: 400 }],
  },
  'continues after a restart during each task': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-accepted', do: 'restart', seconds: 5 },
      { on: 'takeover-accepted', do: 'restart', seconds: 5 },
    ],
  },
  'reports an approval although Slack goes down between the card and the reply': {
    setup: ONE_CLUSTER,
    // Each call to Slack takes 80 ms, so the outage begins while the approval is being published.
    steps: [{ on: 'approved', after: 0.18, do: 'slack', mode: 'down', seconds: 100 }],
  },

  // Guarantee 6: no cluster is abandoned.
  'alerts and reminds everyone about a failed takeover': {
    setup: { requests: [{ migrations: ['payments'], needsTwoApprovals: true }] },
    steps: [FAIL_TAKEOVER, { on: 'stalled', do: 'wait', seconds: 1_400 }],
  },
  'alerts in direct messages while the channel rejects replies': {
    setup: ONE_CLUSTER,
    steps: [FAIL_TAKEOVER, { on: 'move-out-accepted', do: 'slack', mode: 'channel-rejects', seconds: 400 }],
  },
  'alerts although the card was deleted': {
    setup: ONE_CLUSTER,
    steps: [
      FAIL_TAKEOVER,
      { on: 'move-out-accepted', do: 'delete-card' },
      { on: 'stalled', do: 'wait', seconds: 400 },
    ],
  },
  'shows and alerts that a cluster has moved out although the disk is full': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'move-out-accepted', do: 'storage', mode: 'full', seconds: 700 }],
  },
  'alerts in time when one delay follows another': {
    setup: { requests: [{ migrations: ['coupons'] }] },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', scope: 'hosts', seconds: 110 },
      {
        on: 'move-out-accepted',
        after: 3,
        do: 'ocp',
        ocp: 'sh',
        mode: 'refused',
        scope: 'precheck',
        seconds: 400,
      },
    ],
  },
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
  'notices that a scheduled cluster was moved out in the console': {
    setup: { requests: [{ migrations: ['payments', 'loyalty'], startsInMinutes: 10 }] },
    steps: [
      { on: 'approved', after: 20, do: 'console', ocp: 'hz', action: 'move-out', cluster: 'loyalty:1007' },
    ],
  },
  'continues once the target responds again': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 400 }],
  },
  'continues after an internal error': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'move-out-accepted', do: 'bug', mode: 'engine', seconds: 100 }],
  },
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
  'takes a cluster over after its source was removed from the settings': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 20 },
      { on: 'stalled', after: 5, do: 'remove-ocp', ocp: 'hz' },
      { on: 'stalled', after: 45, do: 'click', button: 'retry' },
    ],
  },
  'ends a move-out without a target whose response is lost and that empties the source': {
    setup: { requests: [{ migrations: ['billing'], hasNoTarget: true }], isSourceBare: true },
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 3 }],
  },
  'retries a rollback that has failed': {
    setup: ONE_CLUSTER,
    steps: [
      FAIL_MOVE_OUT,
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
      { on: 'decided', do: 'fail-task', ocp: 'hz' },
    ],
  },
  'ends a migration whose move-out was aborted in the console': {
    setup: ONE_CLUSTER,
    steps: [
      FAIL_MOVE_OUT,
      { on: 'stalled', after: 5, do: 'console', ocp: 'hz', action: 'abort' },
      { on: 'stalled', do: 'wait', seconds: 200 },
    ],
  },
  'gives up on the metadata cluster': {
    setup: { requests: [{ migrations: ['ocp_meta'] }] },
    steps: [],
  },

  // Guarantee 7: a cluster gets back what it had.
  'waits with the move-out while a backup strategy cannot be read': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'approved', do: 'ocp', ocp: 'hz', mode: 'error-500', scope: 'backups', seconds: 400 }],
  },
  'does not recreate a backup strategy that was deleted after the approval': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', after: 20, do: 'change', change: 'backup-deleted' }],
  },
  'recreates the backup strategies after a brief outage': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'takeover-succeeded', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'backups', seconds: 200 },
    ],
  },
  'reports the backup strategies that the target rejects': {
    setup: { requests: [{ migrations: ['billing'] }] },
    steps: [
      { on: 'takeover-succeeded', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'backups', seconds: 400 },
    ],
  },
  'keeps reporting the follow-ups that a user has not closed': {
    setup: { requests: [{ migrations: ['billing'] }] },
    steps: [{ on: 'ended', after: 30, do: 'click', button: 'close-follow-ups' }],
  },
  'recreates the backup strategies after a takeover in the console': {
    setup: ONE_CLUSTER,
    steps: [
      REJECT_TAKEOVER,
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'takeover' },
      { on: 'stalled', do: 'wait', seconds: 200 },
    ],
  },
  'recommends an action although an earlier migration ended right after a takeover in the console': {
    setup: { requests: [{ migrations: ['billing', 'loyalty'] }] },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'precheck', seconds: 100 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'sh', action: 'takeover' },
    ],
  },
  'recreates the backup strategies after a rollback': {
    setup: { requests: [{ migrations: ['billing'] }] },
    steps: [REJECT_TAKEOVER, { on: 'stalled', after: 5, do: 'click', button: 'roll-back' }],
  },
  'asks for the first backups that V4.3.5 needs': {
    setup: {
      requests: [{ migrations: ['orders'] }],
      sourceVersion: undefined,
      targetVersion: '4.3.5',
      isSourceBare: true,
    },
    steps: [],
  },

  // Guarantee 8: unknown is neither yes nor no.
  'waits for a source that was taking the cluster back when it stopped responding': {
    setup: { requests: [{ migrations: ['coupons'] }], isPermissive: true },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'precheck', seconds: 40 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'hz', action: 'takeover' },
      { on: 'moved-out', after: 12, do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
    ],
  },
  'remembers after a restart which OCP was seen with the cluster': {
    setup: { requests: [{ migrations: ['coupons'] }], hasThirdOcp: true },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'precheck', seconds: 100 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'approved', after: 70, do: 'remove-ocp', ocp: 'bj' },
    ],
  },
  'asks the other OCPs again after a slow precheck': {
    setup: { ...ONE_CLUSTER, hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'sh', mode: 'timeout', scope: 'precheck', seconds: 40 },
      { on: 'moved-out', after: 3, do: 'console', ocp: 'bj', action: 'takeover' },
    ],
  },
  'notices a takeover in a third OCP while the task is unreadable': {
    setup: { ...ONE_CLUSTER, hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', scope: 'tasks', seconds: 280 },
      { on: 'move-out-accepted', after: 30, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'move-out-accepted', after: 250, do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 700 },
    ],
  },
  'sees that a source still has the cluster after an operator continued without it': {
    setup: { ...ONE_CLUSTER, isPermissive: true },
    steps: [
      FAIL_MOVE_OUT,
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
      { on: 'stalled', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 20 },
      { on: 'stalled', do: 'wait', seconds: 700 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-forward' },
    ],
  },
  'reports a second manager while a move-out has failed': {
    setup: { ...ONE_CLUSTER, isPermissive: true },
    steps: [FAIL_MOVE_OUT, { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'second-takeover' }],
  },
  'does not take a namesake for the cluster': {
    setup: { ...ONE_CLUSTER, hasThirdOcp: true, hasNamesakes: true },
    steps: [],
  },
  'does not take empty lists for the proof of a move-out': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'gateway', scope: 'writes', seconds: 3 },
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'empty', seconds: 700 },
    ],
  },
  'does not believe a source that hides its clusters': {
    setup: ONE_CLUSTER,
    steps: [
      CHANGE_PASSWORD,
      { on: 'stalled', do: 'ocp', ocp: 'hz', mode: 'empty', scope: 'clusters', seconds: 700 },
    ],
  },
  'does not call a cluster unmanaged while its OCP is unreachable': {
    setup: { requests: [{ migrations: ['billing'] }] },
    steps: [
      { on: 'ended', after: 5, do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 200 },
      { on: 'ended', after: 20, do: 'hourly-check' },
    ],
  },
  'does not start while the cluster is busy': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', after: 20, do: 'ocp', ocp: 'hz', mode: 'busy', seconds: 200 }],
  },
  'does not start while all hosts are offline': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', after: 20, do: 'ocp', ocp: 'hz', mode: 'hosts-offline', seconds: 200 }],
  },
  'does not start while the cluster has an OBProxy that was not approved': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', after: 20, do: 'ocp', ocp: 'hz', mode: 'proxy-linked', seconds: 200 }],
  },
  'checks a cluster again before it resends its move-out': {
    setup: ONE_CLUSTER,
    steps: [
      { on: 'move-out-sent', do: 'restart', seconds: 1 },
      { on: 'stalled', do: 'ocp', ocp: 'hz', mode: 'host-added', seconds: 100 },
      { on: 'stalled', after: 20, do: 'click', button: 'resend' },
    ],
  },
  'does not start while the OBProxies are unreadable': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', do: 'ocp', ocp: 'hz', mode: 'error-500', scope: 'proxies', seconds: 220 }],
  },
  'does not start while a third OCP may be using the hosts': {
    setup: { ...SCHEDULED, hasThirdOcp: true },
    steps: [{ on: 'approved', do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 220 }],
  },
  'does not start while the precheck objects': {
    setup: ONE_CLUSTER,
    steps: [{ on: 'approved', do: 'ocp', ocp: 'sh', mode: 'wrong-idc', scope: 'precheck', seconds: 100 }],
  },
  'aborts no takeover while the precheck of the source fails': {
    setup: { requests: [{ migrations: ['logistics'] }] },
    steps: [
      { on: 'approved', do: 'fail-clock-check', ocp: 'sh' },
      { on: 'stalled', after: 5, do: 'ocp', ocp: 'hz', mode: 'forbidden', scope: 'precheck', seconds: 50 },
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
    ],
  },

  // Requirements 3 to 5: hosts.
  'keeps an unchecked host': {
    setup: { requests: [{ migrations: ['payments'], hasNoTarget: true, keepsHost: true }] },
    steps: [],
  },
  'keeps a host that is still offline': {
    setup: { requests: [{ migrations: ['payments'], hasOfflineHost: true }] },
    steps: [],
  },
  'keeps a host that gains a service before the move-out': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', do: 'change', change: 'host-shared' }],
  },
  'keeps a host that the target begins to use during the move-out': {
    setup: { ...ONE_CLUSTER, sourceVersion: '4.3.3' },
    steps: [{ on: 'move-out-accepted', after: 1, do: 'change', change: 'host-shared-in-target' }],
  },
  'deletes an offline host that comes back before the takeover': {
    setup: { requests: [{ migrations: ['payments'], hasOfflineHost: true }] },
    steps: [{ on: 'move-out-succeeded', do: 'repair', ocp: 'hz' }],
  },
  'waits with the takeover while the source refuses to delete the hosts': {
    setup: { ...ONE_CLUSTER, sourceVersion: '4.3.3' },
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'forbidden', scope: 'delete-hosts', seconds: 100 }],
  },
  'does not take an empty host list for the proof of a deletion': {
    setup: { ...ONE_CLUSTER, sourceVersion: '4.3.3' },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'ignored', scope: 'delete-hosts', seconds: 100 },
      { on: 'moved-out', after: 20, do: 'ocp', ocp: 'hz', mode: 'empty', scope: 'hosts', seconds: 100 },
    ],
  },
  'believes an empty host list after a crash during the deletion': {
    setup: {
      requests: [{ migrations: ['billing'] }],
      sourceVersion: '4.3.3',
      isSourceBare: true,
      hasThirdOcp: true,
    },
    // Moveout dies when the source has deleted its last hosts, before it can store that response.
    steps: [{ on: 'host-deletion-sent', do: 'crash', crashPoint: 3 }],
  },

  // Requirement 13: only what was approved or chosen.
  'accepts no approval from the requester or from outside the channel': {
    setup: AWAITING_APPROVAL,
    steps: [
      { on: 'requested', after: 5, do: 'click', button: 'approve', user: 'requester' },
      { on: 'requested', after: 5, do: 'click', button: 'approve', user: 'stranger' },
      { on: 'requested', after: 5, do: 'click', button: 'approve', user: 'admin' },
    ],
  },
  'accepts no approval once the requester has left': {
    setup: AWAITING_APPROVAL,
    steps: [{ on: 'requested', do: 'slack', mode: 'requester-deactivated', seconds: 100 }],
  },
  'lets an administrator retry, but not a stranger': {
    setup: ONE_CLUSTER,
    steps: [
      REJECT_TAKEOVER,
      { on: 'stalled', after: 5, do: 'click', button: 'retry', user: 'stranger' },
      { on: 'stalled', after: 20, do: 'click', button: 'retry', user: 'admin' },
    ],
  },
  'keeps the address of a primary for its OBProxies': {
    setup: { requests: [{ migrations: ['orders'], isProxied: true }] },
    steps: [],
  },

  // OBProxies: none is cut off or forgotten.
  'keeps the source until an OBProxy has followed its clusters': { setup: CLUSTERS_FIRST, steps: [] },
  'has each OBProxy moved out of an old source before its cluster': {
    setup: { ...CLUSTERS_FIRST, sourceVersion: '4.3.3', hasProxyPerMigration: true },
    steps: [],
  },
  'watches an OBProxy that two requests need in different orders': {
    setup: {
      requests: [
        { migrations: ['payments'], isProxied: true, hostsProxy: true },
        { migrations: ['orders'], isProxied: true, approvedAfterMinutes: 6 },
      ],
    },
    steps: [],
  },
  'keeps the host of an OBProxy without a target': {
    setup: { requests: [{ migrations: ['payments'], isProxied: true, hostsProxy: true, hasNoTarget: true }] },
    steps: [],
  },
  'pages if a migration stalls while its OBProxy is out': {
    setup: PROXY_FIRST,
    steps: [FAIL_TAKEOVER, { on: 'stalled', do: 'wait', seconds: 400 }],
  },
  'notices an OBProxy that moves out before the approval': {
    setup: { requests: [{ migrations: ['payments'], isProxied: true, approvedAfterMinutes: 8 }] },
    steps: [{ on: 'requested', after: 20, do: 'proxy', ocp: 'hz', action: 'move-out' }],
  },
  'notices an OBProxy that moves out after a cancellation': {
    setup: PROXY_FIRST,
    steps: [
      { on: 'proxy-requested', after: 5, do: 'click', button: 'cancel' },
      { on: 'proxy-requested', after: 60, do: 'proxy', ocp: 'hz', action: 'move-out' },
    ],
  },
  'stops asking for the move-out of an OBProxy during a pause': {
    setup: PROXY_FIRST,
    steps: [{ on: 'proxy-requested', after: 5, do: 'click', button: 'pause' }],
  },
  'gives up if no one moves the OBProxy out': {
    setup: { ...PROXY_FIRST, isRequesterAway: true },
    steps: [{ on: 'proxy-requested', do: 'wait', seconds: 7_400 }],
  },
  'does not take an unreadable OBProxy for gone': {
    setup: { ...CLUSTERS_FIRST, sourceVersion: '4.3.3', isRequesterAway: true },
    steps: [
      { on: 'proxy-requested', do: 'ocp', ocp: 'hz', mode: 'forbidden', scope: 'proxies', seconds: 200 },
    ],
  },
  'asks again if the source takes an OBProxy back between two migrations': {
    setup: PROXY_FIRST,
    steps: [{ on: 'takeover-sent', do: 'proxy', ocp: 'hz', action: 'takeover' }],
  },
  'holds a primary back if the source takes its OBProxy back after the standby has left': {
    setup: { requests: [{ migrations: ['orders'], isProxied: true }], sourceVersion: '4.3.3' },
    steps: [{ on: 'move-out-accepted', do: 'proxy', ocp: 'hz', action: 'takeover' }],
  },
  'keeps a host whose OBProxy the source takes back during the move-out': {
    setup: { ...PROXY_FIRST, sourceVersion: '4.3.3' },
    steps: [{ on: 'move-out-accepted', do: 'proxy', ocp: 'hz', action: 'takeover' }],
  },
  'keeps a host whose OBProxy the target takes over early': {
    setup: PROXY_FIRST,
    steps: [{ on: 'started', do: 'proxy', ocp: 'sh', action: 'takeover' }],
  },

  // Scheduling: nothing starts at a time that no one intended.
  'sends no move-out if the request is canceled during the last checks': {
    setup: { ...ONE_CLUSTER, isExportedInConsole: true },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'sh', mode: 'slow', scope: 'precheck', seconds: 3 },
      { on: 'started', after: 1, do: 'click', button: 'cancel' },
    ],
  },
  'sends no move-out in a freeze that begins during the last preflight checks': {
    setup: { requests: [{ migrations: ['payments'], approvedAfterMinutes: 0.5 }], calendar: 'freeze-begins' },
    steps: [{ on: 'approved', do: 'ocp', ocp: 'hz', mode: 'slow', scope: 'backups', seconds: 100 }],
  },
  'waits for the off-peak hours': {
    setup: { ...ONE_CLUSTER, calendar: 'off-peak-begins' },
    steps: [],
  },
  'starts nothing while the request is paused': {
    setup: BATCH,
    steps: [{ on: 'move-out-accepted', do: 'click', button: 'pause' }],
  },
  'pauses after the canary': {
    setup: { requests: [{ migrations: ['coupons', 'loyalty'], hasCanary: true }] },
    steps: [{ on: 'ended', do: 'wait', seconds: 200 }],
  },
  'pauses after a rollback': {
    setup: BATCH,
    steps: [FAIL_TAKEOVER, { on: 'stalled', after: 20, do: 'click', button: 'roll-back' }],
  },
  'pauses after a hand-off': {
    setup: BATCH,
    steps: [FAIL_TAKEOVER, { on: 'stalled', after: 20, do: 'click', button: 'hand-off' }],
  },
  'pauses after downtime': {
    setup: BATCH,
    steps: [{ on: 'move-out-accepted', do: 'restart', seconds: 1_000 }],
  },
  'pauses if the heartbeat is missing': {
    setup: SCHEDULED,
    steps: [{ on: 'approved', after: 20, do: 'restart', seconds: 5, losesHeartbeat: true }],
  },
  'pauses if the clock is set back': {
    setup: BATCH,
    steps: [{ on: 'move-out-accepted', do: 'set-clock', bySeconds: -7_200 }],
  },
} satisfies Record<string, Scenario>;
