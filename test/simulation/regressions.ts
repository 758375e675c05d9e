/** Scenarios in which Moveout once went wrong. Each must run without any violation. */
import type { Scenario, Step } from './scenario.ts';

const STRAND_BOTH_AND_FILL_DISK: readonly Step[] = [
  { on: 'approved', do: 'fail-task', ocp: 'sh' },
  { on: 'started', after: 1, do: 'console', ocp: 'hz', action: 'move-out', cluster: 'billing:1010' },
  { on: 'approved', after: 200, do: 'storage', mode: 'full', seconds: 700 },
];
const FINISH_BOTH_IN_CONSOLE: readonly Step[] = [
  { on: 'approved', after: 205, do: 'repair', ocp: 'sh' },
  { on: 'approved', after: 210, do: 'console', ocp: 'sh', action: 'retry', cluster: 'payments:1001' },
  { on: 'approved', after: 300, do: 'console', ocp: 'sh', action: 'takeover', cluster: 'billing:1010' },
];

/** By the behavior that each protects. */
export const REGRESSIONS = {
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
  'prepares the move-out of a primary whose standby was moved out in the console': {
    setup: { requests: [{ migrations: ['orders'], startsInMinutes: 3 }] },
    steps: [
      { on: 'approved', after: 60, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'stalled', after: 60, do: 'click', button: 'retry' },
    ],
  },
  'waits with the move-out while a backup strategy cannot be read': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [{ on: 'approved', do: 'ocp', ocp: 'hz', mode: 'error-500', scope: 'backups', seconds: 400 }],
  },
  'repeats a read that fails with a server error, instead of taking it for a rejection': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'error-500', scope: 'clusters', seconds: 100, rate: 0.5 },
    ],
  },
  'does not recreate a backup strategy that was deleted after the approval': {
    setup: { requests: [{ migrations: ['payments'], startsInMinutes: 3 }] },
    steps: [{ on: 'approved', after: 20, do: 'change', change: 'backup-deleted' }],
  },
  'ends a migration whose failed rollback has left a record in the source': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'sh' },
      { on: 'stalled', do: 'fail-clock-check', ocp: 'hz' },
      { on: 'stalled', after: 5, do: 'repair', ocp: 'sh' },
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
      { on: 'stalled', nth: 2, after: 20, do: 'click', button: 'roll-forward' },
    ],
  },
  'takes a cluster over after its source was removed from the settings': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 20 },
      { on: 'stalled', after: 5, do: 'remove-ocp', ocp: 'hz' },
      { on: 'stalled', after: 45, do: 'click', button: 'retry' },
    ],
  },
  'waits for the end of a freeze that begins during the preflight checks': {
    setup: { requests: [{ migrations: ['payments', 'billing', 'loyalty'] }], calendar: 'freeze-begins' },
    steps: [{ on: 'ended', do: 'ocp', ocp: 'hz', mode: 'slow', scope: 'backups', seconds: 50 }],
  },
  'shows on the card that an OCP is unreachable before the migration has started': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [{ on: 'started', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 200 }],
  },
  'stops reporting a storage failure that ended while the request was paused': {
    setup: { requests: [{ migrations: ['payments'], startsInMinutes: 10 }] },
    steps: [
      { on: 'approved', after: 10, do: 'set-clock', bySeconds: 7_200 },
      { on: 'approved', after: 160, do: 'storage', mode: 'full', seconds: 400 },
    ],
  },
  'names the target when a gateway in front of it fails the precheck': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [{ on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'gateway', scope: 'precheck', seconds: 200 }],
  },
  'stops reporting an outage for a migration that now waits for another': {
    setup: { requests: [{ migrations: ['payments', 'billing'] }] },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
      { on: 'stalled', after: 45, do: 'click', button: 'retry-blocked' },
      { on: 'move-out-sent', do: 'fail-task', ocp: 'hz' },
    ],
  },
  'prepares the move-out after a rollback of the standby whose outcome was unknown': {
    setup: { requests: [{ migrations: ['orders'], startsInMinutes: 3 }] },
    steps: [
      { on: 'approved', after: 60, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'stalled', do: 'ocp', ocp: 'hz', mode: 'gateway', scope: 'writes', seconds: 60 },
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
      { on: 'stalled', nth: 2, after: 20, do: 'click', button: 'roll-forward' },
    ],
  },
  'keeps Take Over Anyway for a standby that left before the migration started': {
    setup: { requests: [{ migrations: ['orders'], startsInMinutes: 3 }] },
    steps: [
      { on: 'approved', after: 60, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'stalled', do: 'ocp', ocp: 'hz', mode: 'forbidden', scope: 'delete-hosts', seconds: 300 },
      { on: 'stalled', after: 60, do: 'click', button: 'retry' },
      { on: 'stalled', nth: 2, after: 30, do: 'click', button: 'take-over-anyway' },
    ],
  },
  'sends no move-out in a freeze that begins during the last preflight checks': {
    setup: { requests: [{ migrations: ['payments'], approvedAfterMinutes: 0.5 }], calendar: 'freeze-begins' },
    steps: [{ on: 'approved', do: 'ocp', ocp: 'hz', mode: 'slow', scope: 'backups', seconds: 100 }],
  },
  'follows the cluster lists while the source reports an error for its tasks': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'error-500', scope: 'tasks', seconds: 900 },
    ],
  },
  'forgets that a cluster was unmanaged once it has returned': {
    setup: { requests: [{ migrations: ['orders'] }] },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 50 },
      { on: 'moved-out', after: 20, do: 'ocp', ocp: 'hz', mode: 'empty', scope: 'hosts', seconds: 100 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
    ],
  },
  'follows a rollback whose duplicate OCP has rejected': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'hz' },
      { on: 'stalled', do: 'ocp', ocp: 'hz', mode: 'duplicated', scope: 'writes', seconds: 20 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
    ],
  },
  'gives the current reason once a migration is blocked by something else': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'approved', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 3 },
      { on: 'approved', do: 'change', change: 'password' },
      { on: 'stalled', do: 'wait', seconds: 1_300 },
    ],
  },
  'aborts no takeover when an operator asks to skip its failed step': {
    setup: { requests: [{ migrations: ['logistics'] }] },
    steps: [
      { on: 'approved', do: 'fail-clock-check', ocp: 'sh' },
      { on: 'stalled', do: 'ocp', ocp: 'hz', mode: 'forbidden', scope: 'precheck', seconds: 20 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
      { on: 'stalled', nth: 2, after: 30, do: 'click', button: 'skip' },
    ],
  },
  'follows up on an event whose write was not acknowledged': {
    setup: { requests: [{ migrations: ['loyalty'] }] },
    steps: [{ on: 'approved', do: 'storage', mode: 'unacknowledged', seconds: 400 }],
  },
  'gives up on a metadata cluster whose move-out was sent again': {
    setup: { requests: [{ migrations: ['ocp_meta'] }] },
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'gateway', scope: 'writes', seconds: 20 }],
  },
  'ignores a slow hourly check that began before the takeover': {
    setup: { requests: [{ migrations: ['payments'], startsInMinutes: 3 }, { migrations: ['coupons'] }] },
    steps: [{ on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'slow', seconds: 50 }],
  },
  'reads the backup strategies of a waiting cluster again if that failed at the approval': {
    setup: { requests: [{ migrations: ['payments'], startsInMinutes: 10 }] },
    steps: [
      { on: 'approved', do: 'ocp', ocp: 'hz', mode: 'error-500', scope: 'backups', seconds: 3 },
      { on: 'approved', after: 500, do: 'console', ocp: 'hz', action: 'move-out' },
    ],
  },
  'reminds the operators of a canceled request that two OCPs manage its cluster': {
    setup: { requests: [{ migrations: ['coupons'] }], isPermissive: true },
    steps: [
      { on: 'approved', do: 'change', change: 'password' },
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'second-takeover' },
      { on: 'stalled', after: 70, do: 'click', button: 'cancel' },
    ],
  },
  'alerts after two minutes while a host deletion is dropped': {
    setup: { requests: [{ migrations: ['payments'] }], sourceVersion: '4.3.3' },
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'ignored', scope: 'delete-hosts', seconds: 100 }],
  },
  'alerts after two minutes while the outcome of a move-out is unknown': {
    setup: { requests: [{ migrations: ['orders'] }], isSourceBare: true },
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 400 }],
  },
  'waits for a source that was taking the cluster back when it stopped responding': {
    setup: { requests: [{ migrations: ['coupons'] }], isPermissive: true },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'precheck', seconds: 40 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'hz', action: 'takeover' },
      { on: 'moved-out', after: 12, do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
    ],
  },
  'shows and alerts that a cluster has moved out although the disk is full': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [{ on: 'move-out-accepted', do: 'storage', mode: 'full', seconds: 700 }],
  },
  'remembers after a restart which OCP was seen with the cluster': {
    setup: { requests: [{ migrations: ['coupons'] }], hasThirdOcp: true },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'precheck', seconds: 100 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'approved', after: 70, do: 'remove-ocp', ocp: 'bj' },
    ],
  },
  'keeps the backup strategies of a waiting cluster that leaves and returns between two observations': {
    setup: { requests: [{ migrations: ['payments'], startsInMinutes: 3 }] },
    steps: [
      { on: 'approved', after: 5, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'approved', after: 30, do: 'console', ocp: 'hz', action: 'takeover' },
    ],
  },
  'notices that a scheduled cluster was moved out in the console': {
    setup: { requests: [{ migrations: ['payments', 'loyalty'], startsInMinutes: 10 }] },
    steps: [
      { on: 'approved', after: 20, do: 'console', ocp: 'hz', action: 'move-out', cluster: 'loyalty:1007' },
    ],
  },
  'notices that a waiting cluster was moved out in the console, once its source responds again': {
    setup: { requests: [{ migrations: ['logistics', 'loyalty', 'payments'] }], calendar: 'freeze-ends' },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 200 },
      { on: 'move-out-accepted', do: 'console', ocp: 'hz', action: 'move-out' },
    ],
  },
  'sees that a source still has the cluster after an operator continued without it': {
    setup: { requests: [{ migrations: ['payments'] }], isPermissive: true },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'hz' },
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
      { on: 'stalled', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 20 },
      { on: 'stalled', do: 'wait', seconds: 700 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-forward' },
    ],
  },
  'names no manager while the outcome of a move-out is unknown': {
    setup: { requests: [{ migrations: ['orders'] }], sourceVersion: '4.3.3', isSourceBare: true },
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 400 }],
  },
  'does not take empty lists for a takeover that was rolled back': {
    setup: { requests: [{ migrations: ['payments'] }, { migrations: ['orders'] }] },
    steps: [{ on: 'approved', do: 'ocp', ocp: 'sh', mode: 'empty', seconds: 280 }],
  },
  'names the hosts once an unreadable host list shows them': {
    setup: { requests: [{ migrations: ['payments'] }], sourceVersion: '4.3.3' },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'ignored', scope: 'delete-hosts', seconds: 100 },
      { on: 'moved-out', after: 5, do: 'ocp', ocp: 'hz', mode: 'refused', scope: 'hosts', seconds: 700 },
    ],
  },
  'shows a takeover while a request without a target is still open': {
    setup: { requests: [{ migrations: ['payments'], hasNoTarget: true }], sourceVersion: '4.3.3' },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'ignored', scope: 'delete-hosts', seconds: 100 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'sh', action: 'takeover' },
    ],
  },
  'reminds about a cluster that was moved in the consoles instead': {
    setup: { requests: [{ migrations: ['payments'], startsInMinutes: 10 }] },
    steps: [
      { on: 'approved', after: 5, do: 'click', button: 'cancel' },
      { on: 'approved', after: 20, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'approved', after: 60, do: 'console', ocp: 'sh', action: 'takeover' },
    ],
  },
  'notices that a cluster has left and returned unseen': {
    setup: { requests: [{ migrations: ['coupons'] }], isSourceBare: true },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 3 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
      { on: 'stalled', after: 5, do: 'console', ocp: 'hz', action: 'takeover' },
    ],
  },
  'believes an empty host list after the last host was deleted separately': {
    setup: { requests: [{ migrations: ['orders'] }], sourceVersion: '4.3.3', isSourceBare: true },
    steps: [
      { on: 'move-out-succeeded', do: 'change', change: 'host-down' },
      { on: 'moved-out', do: 'ocp', ocp: 'hz', mode: 'partial', scope: 'delete-hosts', seconds: 3 },
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'precheck', seconds: 50 },
      { on: 'hosts-deleted', after: 20, do: 'repair', ocp: 'hz' },
    ],
  },
  'believes an empty host list after a crash during the deletion': {
    setup: {
      requests: [{ migrations: ['billing'] }],
      sourceVersion: '4.3.3',
      isSourceBare: true,
      hasThirdOcp: true,
    },
    steps: [{ on: 'move-out-succeeded', do: 'crash', crashPoint: 33 }],
  },
  'does not follow a late alert with its reminder at once': {
    setup: { requests: [{ migrations: ['coupons'] }] },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 50 },
      { on: 'moved-out', after: 1, do: 'restart', seconds: 1000 },
    ],
  },
  'keeps checking a cluster whose migration has ended without moving it': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'approved', do: 'change', change: 'password' },
      { on: 'stalled', do: 'wait', seconds: 7_800 },
      { on: 'ended', after: 70, do: 'console', ocp: 'hz', action: 'move-out' },
    ],
  },
  'shows a cluster as unmanaged after the end while a takeover elsewhere has failed': {
    setup: { requests: [{ migrations: ['loyalty'] }] },
    steps: [
      { on: 'approved', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 3 },
      { on: 'stalled', after: 320, do: 'console', ocp: 'hz', action: 'takeover' },
      { on: 'stalled', after: 70, do: 'console', ocp: 'sh', action: 'move-out' },
      { on: 'stalled', after: 5, do: 'fail-clock-check', ocp: 'hz' },
      { on: 'stalled', after: 5, do: 'click', button: 0 },
    ],
  },
  'does not show a move-out as done after a takeover without one': {
    setup: { requests: [{ migrations: ['billing'] }], isPermissive: true },
    steps: [
      { on: 'approved', do: 'change', change: 'password' },
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'second-takeover' },
      { on: 'stalled', after: 5, do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 100 },
    ],
  },
  'keeps an executed takeover in mind after Retry': {
    setup: { requests: [{ migrations: ['orders'] }] },
    steps: [
      { on: 'takeover-accepted', do: 'ocp', ocp: 'sh', mode: 'operating', seconds: 200 },
      { on: 'stalled', after: 5, do: 'click', button: 'retry' },
    ],
  },
  'updates the card after a restart, although the channel had rejected it at the end': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'hz' },
      { on: 'stalled', after: 5, do: 'slack', mode: 'channel-rejects', seconds: 200 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
      { on: 'ended', after: 45, do: 'restart', seconds: 1 },
    ],
  },
  'counts a cluster as managed while it moves out of an OCP in which it was not confirmed': {
    setup: { requests: [{ migrations: ['orders'] }] },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'sh' },
      { on: 'takeover-accepted', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'lists', seconds: 1100 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'move-out' },
    ],
  },
  'does not call an OCP unreachable that responds inconclusively': {
    setup: { requests: [{ migrations: ['orders', 'billing'] }], isSourceBare: true },
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 400 }],
  },
  'names an aborted move-out, and posts no all-clear for it': {
    setup: { requests: [{ migrations: ['payments', 'loyalty'] }] },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'hz' },
      { on: 'stalled', after: 5, do: 'console', ocp: 'hz', action: 'abort' },
      { on: 'stalled', do: 'wait', seconds: 200 },
    ],
  },
  'checks the cluster of a request that was canceled before its approval': {
    setup: { requests: [{ migrations: ['payments'], approvedAfterMinutes: 10 }] },
    steps: [
      { on: 'requested', after: 5, do: 'click', button: 'cancel' },
      { on: 'requested', after: 200, do: 'console', ocp: 'hz', action: 'move-out' },
    ],
  },
  'mentions two managers once after the request has ended': {
    setup: { requests: [{ migrations: ['payments'], startsInMinutes: 10 }], isPermissive: true },
    steps: [
      { on: 'approved', after: 5, do: 'click', button: 'cancel' },
      { on: 'approved', after: 100, do: 'console', ocp: 'sh', action: 'second-takeover' },
      { on: 'approved', after: 100, do: 'hourly-check' },
      { on: 'approved', after: 200, do: 'restart', seconds: 1 },
      { on: 'approved', after: 200, do: 'wait', seconds: 300 },
    ],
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
  'repeats a host deletion that was dropped': {
    setup: { requests: [{ migrations: ['payments'] }], sourceVersion: '4.3.3' },
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'gateway', scope: 'delete-hosts', seconds: 100 }],
  },
  'does not take two brief gaps in the lists for a rollback': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'takeover-sent', do: 'slow-subtask', seconds: 600 },
      { on: 'takeover-accepted', after: 5, do: 'ocp', ocp: 'sh', mode: 'empty', seconds: 3 },
      { on: 'takeover-accepted', after: 340, do: 'ocp', ocp: 'sh', mode: 'empty', seconds: 3 },
    ],
  },
  'keeps watching the waiting clusters while the precheck of a blocked one hangs': {
    setup: { requests: [{ migrations: ['payments', 'loyalty', 'logistics'] }] },
    steps: [
      { on: 'approved', do: 'ocp', ocp: 'sh', mode: 'timeout', scope: 'precheck', seconds: 1000 },
      { on: 'stalled', after: 30, do: 'console', ocp: 'hz', action: 'move-out', cluster: 'logistics:1005' },
    ],
  },
  'does not count a success that is stored late as new progress': {
    setup: { requests: [{ migrations: ['loyalty'] }] },
    steps: [
      { on: 'approved', after: 1, do: 'storage', mode: 'full', seconds: 100 },
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 250 },
    ],
  },
  'does not count the intent to move a primary out as progress for its unmanaged standby': {
    setup: { requests: [{ migrations: ['orders'] }], sourceVersion: '4.3.3' },
    steps: [
      {
        on: 'approved',
        after: 5,
        do: 'ocp',
        ocp: 'hz',
        mode: 'lost-response',
        scope: 'writes',
        seconds: 700,
      },
    ],
  },
  'shows a takeover in a third OCP after the source was removed': {
    setup: { requests: [{ migrations: ['loyalty'] }], hasThirdOcp: true },
    steps: [
      { on: 'moved-out', do: 'remove-ocp', ocp: 'hz' },
      { on: 'stalled', after: 5, do: 'console', ocp: 'bj', action: 'takeover' },
    ],
  },
  'does not begin to confirm a second manager again when its own takeover ends': {
    setup: {
      requests: [{ migrations: ['orders'] }],
      sourceVersion: '4.3.3',
      isSourceBare: true,
      isPermissive: true,
    },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 400 },
      { on: 'takeover-sent', do: 'console', ocp: 'hz', action: 'takeover' },
      { on: 'stalled', after: 320, do: 'console', ocp: 'hz', action: 'takeover' },
    ],
  },
  'shows no follow-up while the check at the end of a migration is running': {
    setup: { requests: [{ migrations: ['payments', 'billing'] }], targetVersion: '4.2.2' },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'sh' },
      { on: 'stalled', after: 20, do: 'click', button: 'skip' },
    ],
  },
  'asks the other OCPs again after a slow precheck': {
    setup: { requests: [{ migrations: ['payments'] }], hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'sh', mode: 'timeout', scope: 'precheck', seconds: 40 },
      { on: 'moved-out', after: 3, do: 'console', ocp: 'bj', action: 'takeover' },
    ],
  },
  'checks a cluster again before it resends its move-out': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'move-out-sent', do: 'restart', seconds: 1 },
      { on: 'stalled', do: 'ocp', ocp: 'hz', mode: 'host-added', seconds: 100 },
      { on: 'stalled', after: 20, do: 'click', button: 'resend' },
    ],
  },
  'does not confirm a takeover in the console again when the move-out is recorded': {
    setup: { requests: [{ migrations: ['orders'] }], sourceVersion: '4.3.3', isSourceBare: true },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 400 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'takeover' },
    ],
  },
  'does not count a success that is seen late as new progress': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'empty', seconds: 100 },
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'precheck', seconds: 100 },
    ],
  },
  'asks for a password that has changed before a resend': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'started', do: 'change', change: 'password' },
      { on: 'move-out-sent', do: 'crash', crashPoint: 1 },
    ],
  },
  'notices that a cluster has left and returned after its request was canceled': {
    setup: { requests: [{ migrations: ['loyalty'] }] },
    steps: [
      { on: 'approved', do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'stalled', after: 5, do: 'click', button: 'cancel' },
      { on: 'stalled', after: 45, do: 'console', ocp: 'hz', action: 'takeover' },
    ],
  },
  'believes an empty list after a move-out that succeeded during an outage': {
    setup: { requests: [{ migrations: ['logistics'] }], isSourceBare: true },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 700 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'takeover' },
    ],
  },
  'alerts about a scheduled cluster that was moved out while the disk is full': {
    setup: { requests: [{ migrations: ['payments'], startsInMinutes: 10 }] },
    steps: [
      { on: 'approved', do: 'storage', mode: 'full', seconds: 1_100 },
      { on: 'approved', after: 500, do: 'console', ocp: 'hz', action: 'move-out' },
    ],
  },
  'updates the card of a cluster once the migration of its neighbor is approved': {
    setup: {
      requests: [
        { migrations: ['coupons'] },
        { migrations: ['loyalty'], approvedAfterMinutes: 5, startsInMinutes: 15 },
      ],
    },
    steps: [],
  },
  "answers an alert although the write of the thread's cursor was not acknowledged": {
    setup: {
      requests: [
        { migrations: ['loyalty', 'billing', 'coupons', 'payments'] },
        { migrations: ['logistics'] },
      ],
    },
    steps: [
      { on: 'approved', do: 'change', change: 'password' },
      { on: 'stalled', do: 'wait', seconds: 1300 },
      { on: 'move-out-succeeded', after: 1, do: 'storage', mode: 'unacknowledged', seconds: 1100 },
      { on: 'move-out-succeeded', after: 1, do: 'ocp', ocp: 'hz', mode: 'login-rejected', seconds: 20 },
    ],
  },
  'updates the checklist of a cluster when the migration of its neighbor is canceled': {
    setup: {
      requests: [
        { migrations: ['logistics', 'orders', 'coupons'], startsInMinutes: 3 },
        { migrations: ['loyalty'] },
      ],
    },
    steps: [{ on: 'approved', after: 70, do: 'click', button: 'cancel' }],
  },
  'does not start a migration again whose cluster was returned in the console': {
    setup: { requests: [{ migrations: ['payments', 'loyalty'] }] },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 50 },
      { on: 'stalled', after: 70, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'stalled', after: 0, do: 'console', ocp: 'hz', action: 'takeover' },
    ],
  },
  'reports two managers instead of the failed move-out in a source that was given up': {
    setup: { isPermissive: true, requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'hz' },
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
      { on: 'stalled', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 20 },
      { on: 'stalled', do: 'wait', seconds: 700 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-forward' },
      { on: 'move-out-sent', do: 'crash', crashPoint: 24 },
      { on: 'stalled', after: 70, do: 'click', button: 0 },
    ],
  },
  'a cluster that returns to the source while the disk is full is shown there': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'move-out-accepted', do: 'storage', mode: 'full', seconds: 700 },
      { on: 'approved', after: 70, do: 'console', ocp: 'hz', action: 'takeover' },
    ],
  },
  'a cluster that leaves a third OCP as its last one is reported as unmanaged': {
    setup: {
      requests: [{ migrations: ['loyalty', 'billing', 'coupons'], hasNoTarget: true, hasCanary: true }],
    },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'gateway', scope: 'writes', seconds: 3 },
      { on: 'stalled', after: 70, do: 'console', ocp: 'sh', action: 'takeover' },
      { on: 'stalled', after: 5, do: 'click', button: 10 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'hz', action: 'move-out' },
    ],
  },
  'a second manager is reported at once while a move-out has failed': {
    setup: { isPermissive: true, requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'hz' },
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'second-takeover' },
    ],
  },
  'a storage error in one migration does not keep the next from being observed': {
    setup: { requests: [{ migrations: ['payments', 'billing'] }] },
    steps: [...STRAND_BOTH_AND_FILL_DISK, ...FINISH_BOTH_IN_CONSOLE],
  },
  'a source list that lags behind a successful move-out does not show a manager': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'stale', scope: 'lists', seconds: 1000 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'takeover' },
    ],
  },
  'a takeover in the console is shown while the disk is full': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'move-out-accepted', do: 'storage', mode: 'full', seconds: 700 },
      { on: 'move-out-accepted', after: 30, do: 'console', ocp: 'sh', action: 'takeover' },
    ],
  },
  'a takeover in a third OCP is noticed while the target is down': {
    setup: { requests: [{ migrations: ['payments'] }], hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'move-out-succeeded', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 300 },
      { on: 'moved-out', after: 10, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'moved-out', after: 150, do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 600 },
    ],
  },
  'no takeover is sent while its intent cannot be stored': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [{ on: 'hosts-deleted', do: 'storage', mode: 'full', seconds: 20 }],
  },
  'an outage is shown again after a retry, although the cluster was seen elsewhere': {
    setup: { isSourceBare: true, requests: [{ migrations: ['logistics'] }] },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 700 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'takeover' },
      { on: 'stalled', after: 320, do: 'click', button: 0 },
    ],
  },
  'a primary is observed while its standby has a slow task': {
    setup: { sourceVersion: '4.3.3', requests: [{ migrations: ['orders'] }] },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 200 },
      { on: 'stalled', do: 'wait', seconds: 400 },
      { on: 'takeover-sent', do: 'slow-subtask', seconds: 400 },
      { on: 'takeover-accepted', after: 20, do: 'restart', seconds: 5 },
      { on: 'stalled', after: 5, do: 'click', button: 3 },
      { on: 'stalled', after: 70, do: 'console', ocp: 'hz', action: 'move-out' },
    ],
  },
  'a third OCP that was seen with the cluster during an unreadable move-out holds up the takeover': {
    setup: { requests: [{ migrations: ['payments'] }], hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 700, scope: 'tasks' },
      { on: 'stalled', do: 'console', ocp: 'bj', action: 'takeover', after: 5 },
      { on: 'stalled', do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 700, after: 130 },
    ],
  },
  'no cluster is shown with two managers while one of them does not respond': {
    setup: { requests: [{ migrations: ['orders'] }], isPermissive: true },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 50, scope: 'precheck', nth: 2 },
      { on: 'moved-out', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 100, nth: 2, after: 1 },
      {
        on: 'moved-out',
        do: 'console',
        ocp: 'hz',
        action: 'takeover',
        nth: 2,
        cluster: 'orders:1002',
        after: 5,
      },
      { on: 'takeover-sent', do: 'slow-subtask', seconds: 200, nth: 2 },
      { on: 'stalled', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 700, after: 20 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'hz', action: 'move-out' },
    ],
  },
  'a finished move-out counts while the disk is full and the list lags': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'stale', scope: 'lists', seconds: 400 },
      { on: 'approved', after: 1, do: 'storage', mode: 'full', seconds: 50 },
    ],
  },
  'a move that cannot be stored is still shown while the target is flaky': {
    setup: { requests: [{ migrations: ['payments', 'billing'] }] },
    steps: [
      ...STRAND_BOTH_AND_FILL_DISK,
      ...FINISH_BOTH_IN_CONSOLE,
      { on: 'approved', do: 'ocp', ocp: 'sh', mode: 'throttled', seconds: 1100, rate: 0.5 },
    ],
  },
  'an OCP that only a click saw with the cluster holds up the takeover': {
    setup: {
      isSourceBare: true,
      hasThirdOcp: true,
      isPermissive: true,
      requests: [{ migrations: ['payments'] }],
    },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 700, scope: 'tasks' },
      { on: 'stalled', do: 'console', ocp: 'bj', action: 'takeover', after: 5 },
      { on: 'stalled', do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 700, after: 130 },
      { on: 'stalled', after: 5, do: 'click', button: 0 },
    ],
  },
  'a waiting cluster that is moved out is reported in time although the target is flaky and the disk full': {
    setup: { requests: [{ migrations: ['payments', 'billing'] }] },
    steps: [
      ...STRAND_BOTH_AND_FILL_DISK,
      { on: 'approved', do: 'ocp', ocp: 'sh', mode: 'throttled', seconds: 1100, rate: 0.5 },
      { on: 'move-out-accepted', do: 'slow-subtask', seconds: 200 },
    ],
  },
  'the watchdog counts from the first look at a waiting cluster after a restart': {
    setup: { requests: [{ migrations: ['payments', 'billing'] }] },
    steps: [
      ...STRAND_BOTH_AND_FILL_DISK,
      { on: 'approved', do: 'ocp', ocp: 'sh', mode: 'throttled', seconds: 1100, rate: 0.5 },
      { on: 'move-out-accepted', do: 'slow-subtask', seconds: 200 },
      { on: 'move-out-sent', do: 'restart', seconds: 30 },
    ],
  },
  'the source is not shown as the manager of a cluster that it does not list': {
    setup: { requests: [{ migrations: ['payments'], startsInMinutes: 30 }] },
    steps: [
      { on: 'approved', after: 1, do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'hosts', seconds: 400 },
      { on: 'approved', after: 2, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'approved', after: 30, do: 'console', ocp: 'sh', action: 'takeover' },
    ],
  },
  'a takeover in a third OCP is noticed while the task is unreadable': {
    setup: { requests: [{ migrations: ['payments'] }], hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', scope: 'tasks', seconds: 280 },
      { on: 'move-out-accepted', after: 30, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'move-out-accepted', after: 250, do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 700 },
    ],
  },
  'the closing message waits for the true location while an alert is open': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'approved', do: 'change', change: 'password' },
      { on: 'stalled', after: 5, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'stalled', after: 50, do: 'click', button: 'cancel' },
    ],
  },
  'the card shows a delay that begins right after another has ended': {
    setup: { requests: [{ migrations: ['logistics', 'billing'] }], sourceVersion: '4.2.2' },
    steps: [
      { on: 'takeover-succeeded', do: 'slack', mode: 'rate-limited', seconds: 200 },
      { on: 'move-out-succeeded', do: 'ocp', ocp: 'hz', mode: 'timeout', scope: 'task-list', seconds: 500 },
    ],
  },
  'a move-out without a target does not end while its source is unreachable': {
    setup: { requests: [{ migrations: ['payments'], hasNoTarget: true }] },
    steps: [
      { on: 'move-out-sent', do: 'remove-ocp', ocp: 'hz' },
      { on: 'stalled', after: 70, do: 'click', button: 'roll-forward' },
    ],
  },
  'a move-out without a target does not end after a rollback that the source has not answered': {
    setup: { requests: [{ migrations: ['payments'], hasNoTarget: true }] },
    steps: [
      { on: 'move-out-sent', do: 'remove-ocp', ocp: 'hz' },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
      { on: 'stalled', after: 400, do: 'click', button: 'roll-forward' },
    ],
  },
  'the rejection of a duplicate move-out is not believed while the source is unreadable': {
    setup: { requests: [{ migrations: ['billing'] }], isPermissive: true },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'duplicated', seconds: 20, scope: 'writes' },
      { on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'timeout', seconds: 50 },
    ],
  },
  'an alert loses its buttons while the closing message waits for a location': {
    setup: { requests: [{ migrations: ['payments'] }], isSourceBare: true },
    steps: [
      { on: 'approved', do: 'change', change: 'password' },
      { on: 'stalled', after: 5, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'stalled', after: 50, do: 'click', button: 'cancel' },
    ],
  },
  'a move-out that is denied for lack of permission is a rejection, not an unknown outcome': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [{ on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'forbidden', seconds: 400 }],
  },
  'the rejection of a move-out is recorded once the source is readable again': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [{ on: 'move-out-sent', do: 'ocp', ocp: 'hz', mode: 'error-500', seconds: 400 }],
  },
  'the watchdog counts from a decision that is made while a precheck hangs': {
    setup: { requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'timeout', scope: 'precheck', seconds: 1_100 },
      { on: 'stalled', do: 'click', button: 'retry' },
    ],
  },
  'a return to the source does not restart the clock of an outage': {
    setup: { requests: [{ migrations: ['payments'] }], isPermissive: true, isSourceBare: true },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', scope: 'tasks', seconds: 700 },
      { on: 'move-out-sent', after: 70, do: 'console', ocp: 'hz', action: 'takeover' },
    ],
  },
  'a cluster is still observed while its tracked record cannot be stored': {
    setup: { requests: [{ migrations: ['payments'] }], isPermissive: true },
    steps: [
      { on: 'moved-out', do: 'storage', mode: 'full', seconds: 400 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'sh', action: 'takeover' },
    ],
  },
  'reports two managers if it was killed before it could store a sighting': {
    setup: { isPermissive: true, requests: [{ migrations: ['coupons'] }] },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'precheck', seconds: 40 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'hz', action: 'takeover' },
      { on: 'moved-out', after: 12, do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
      { on: 'moved-out', after: 5, do: 'crash', crashPoint: 2 },
    ],
  },
  'says that a retry has failed although the clock was set back': {
    setup: { hasThirdOcp: true, isPermissive: true, requests: [{ migrations: ['payments'] }] },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'hz' },
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
      { on: 'stalled', do: 'wait', seconds: 700 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-forward' },
      { on: 'approved', after: 20, do: 'slow-subtask', seconds: 200 },
      { on: 'started', after: 5, do: 'change', change: 'host-shared', cluster: 'payments:1001' },
      { on: 'stalled', nth: 2, after: 70, do: 'set-clock', bySeconds: -7200 },
    ],
  },
  'ends a move-out without a target whose response is lost and that empties the source': {
    setup: { requests: [{ migrations: ['billing'], hasNoTarget: true }], isSourceBare: true },
    steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 3 }],
  },
  'does not call a cluster unmanaged when the third OCP that took it over stops responding': {
    setup: {
      requests: [{ migrations: ['payments'] }],
      sourceVersion: '4.2.2',
      isSourceBare: true,
      hasThirdOcp: true,
      isPermissive: true,
    },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 700, scope: 'tasks' },
      { on: 'started', after: 70, do: 'slack', mode: 'lost-response', seconds: 400 },
      { on: 'move-out-accepted', after: 70, do: 'crash', crashPoint: 36 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'stalled', after: 130, do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 700 },
    ],
  },
} satisfies Record<string, Scenario>;
