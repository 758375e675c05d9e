/**
 * Scenarios that new seeds have found, in their shrunken form. They are kept as steps, because a seed generates another
 * scenario whenever the generator or its situations change.
 *
 * They read like those in `situations.ts`: each comment names the invariant that fails unless Moveout does what it
 * says.
 */
import type { Scenario } from '../../support/world/scenario.ts';

export const REGRESSIONS = {
  // The move-out fails unseen while hz is down. The user continues without hz, and sh takes the cluster over, so both
  // have it. The operator resolves that in the consoles: they move it out of sh, and finish the old move-out in hz.
  // Moveout must then ask before it sends the takeover again (`sendsEachOperationOnce`).
  'sends no second takeover when an abandoned move-out finishes after the cluster has left the target': {
    setup: { requests: [{ migrations: ['payments'] }], isPermissive: true },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'hz' },
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
      { on: 'stalled', do: 'ocp', ocp: 'sh', mode: 'forbidden', endpoints: 'precheck', seconds: 20 },
      { on: 'stalled', do: 'wait', seconds: 700 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-forward' },
      { on: 'takeover-sent', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 700, rate: 0.5 },
      { on: 'stalled', after: 70, do: 'click', button: 'retry' },
    ],
  },

  // The move-out fails, and someone takes the cluster over in sh while Moveout cannot reach that OCP. The user rolls
  // back without sh. Once sh is back, Moveout must report that both OCPs have the cluster (`reportsWhatIsMissing`).
  'reports two managers after a rollback without the target, which had taken the cluster over unseen': {
    setup: { requests: [{ migrations: ['payments'] }], isPermissive: true },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'hz' },
      { on: 'move-out-accepted', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 200 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'second-takeover' },
      { on: 'stalled', after: 70, do: 'click', button: 'roll-back' },
    ],
  },

  // Moveout sees the cluster in bj, which then goes down, and the user continues without bj. A full disk keeps the
  // migration open until nine minutes after bj is back. Moveout must name both sh and bj in that time
  // (`showsEveryManager`).
  'shows a waived third OCP that comes back with the cluster before the migration has ended': {
    setup: { requests: [{ migrations: ['payments'] }], hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', endpoints: 'tasks', seconds: 280 },
      { on: 'move-out-accepted', after: 30, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'move-out-accepted', after: 250, do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 700 },
      { on: 'stalled', after: 5, do: 'click', button: 'retry' },
      { on: 'takeover-sent', do: 'storage', mode: 'full', seconds: 1_100 },
    ],
  },

  // The disk fills up as soon as Moveout has stored that the OBProxy has left. It must continue afterward
  // (`endsEveryMigration`), and remind everyone of the OBProxy (`remindsAboutProxies`).
  'reminds of an OBProxy that was out while the disk was full': {
    setup: { requests: [{ migrations: ['payments'], isProxied: true, hostsProxy: true }] },
    steps: [{ on: 'proxies-left', do: 'storage', mode: 'full', seconds: 400 }],
  },

  // The hosts are seen gone. While the takeover waits for sh, someone takes the cluster back in hz's console, which
  // adds them again, and later moves it out without them. Then hz lists no hosts by mistake. Moveout must not rely on
  // what it saw before the cluster was back (`deletesHostsBeforeTakeover`).
  'checks the hosts again after the cluster was back in the source': {
    setup: { requests: [{ migrations: ['coupons'] }], isPermissive: true },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', endpoints: 'precheck', seconds: 40 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'hz', action: 'takeover' },
      { on: 'moved-out', after: 12, do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'stalled', after: 130, do: 'ocp', ocp: 'hz', mode: 'empty', endpoints: 'hosts', seconds: 600 },
    ],
  },

  // Someone moves the standby of orders out in the console, so that coupons goes first. Its move-out is lost in a
  // restart, and it stalls. The operator then retries orders, whose OBProxy must move out first. Moveout must ask for
  // that only once, when coupons no longer waits for an operator (`staysWithinLimits`).
  "asks for a migration's OBProxy only in its turn, although its standby has left already": {
    setup: {
      requests: [{ migrations: ['orders', 'coupons'], isProxied: true }],
      sourceVersion: '4.3.3',
      hasProxyPerMigration: true,
    },
    steps: [
      { on: 'approved', do: 'console', ocp: 'hz', action: 'move-out', cluster: 'orders:1003' },
      { on: 'move-out-sent', do: 'restart', seconds: 1 },
    ],
  },

  // Someone takes the cluster over in bj while Moveout cannot reach that OCP, so sh takes it over too. The migration
  // then stalls on the backups of loyalty. Once bj is back, Moveout must name both OCPs (`showsEveryManager`).
  'shows a second manager in a third OCP while the migration is stalled on its backups': {
    setup: { requests: [{ migrations: ['loyalty'] }], hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'move-out-succeeded', do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 100 },
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', endpoints: 'precheck', seconds: 40 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'stalled', do: 'wait', seconds: 600 },
    ],
  },

  // Seed 551101690. While billing is out of hz, one of its hosts gains a service that only sh lists. Someone takes the
  // cluster back, and the second move-out must keep that host (`deletesOnlyApprovedIdleHosts`).
  'keeps a host on which another OCP lists a service that is neither a cluster nor an OBProxy': {
    setup: { requests: [{ migrations: ['billing'], hasNoTarget: true }], isSourceBare: true },
    steps: [
      { on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', endpoints: 'writes', seconds: 3 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'hz', action: 'takeover' },
      { on: 'approved', after: 70, do: 'change', change: 'host-shared' },
    ],
  },

  // Seed 456184212. The standby of orders is out of hz during the preparation, so only its primary's credentials are
  // delivered. Someone then takes it back, and Moveout moves it out itself (`deliversCredentialsFirst`).
  'delivers the credentials of a standby that was out of the source during the preparation': {
    setup: { requests: [{ migrations: ['orders'], startsInMinutes: 3 }] },
    steps: [
      { on: 'approved', after: 60, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'stalled', after: 60, do: 'click', button: 'retry' },
      { on: 'move-out-sent', do: 'console', ocp: 'hz', action: 'takeover' },
    ],
  },

  // Seed 663953491. During a pause, someone moves the standby of orders out in the console, and an operator retries its
  // migration. That is now in progress, so Moveout asks for its OBProxy despite the pause (`asksForMoveOutOnlyWhenAllowed`).
  'asks for the OBProxy of a half-finished migration during a pause': {
    setup: {
      requests: [{ migrations: ['orders'], isProxied: true, startsInMinutes: 3 }],
      sourceVersion: '4.3.3',
    },
    steps: [
      { on: 'approved', after: 10, do: 'click', button: 'pause' },
      { on: 'approved', do: 'wait', seconds: 400 },
      { on: 'approved', after: 60, do: 'console', ocp: 'hz', action: 'move-out', cluster: 'orders:1003' },
      { on: 'stalled', after: 60, do: 'click', button: 'retry' },
    ],
  },

  // Seed 28430550. An operator goes on without bj, and the storage keeps that decision but loses its acknowledgment. The
  // waiver counts although the click gets no answer (`neverCausesTwoManagers`).
  'follows a waiver whose write was not acknowledged': {
    setup: { requests: [{ migrations: ['coupons'] }], hasThirdOcp: true },
    steps: [
      { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', endpoints: 'precheck', seconds: 100 },
      { on: 'moved-out', after: 5, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'approved', after: 70, do: 'remove-ocp', ocp: 'bj' },
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
      { on: 'stalled', after: 20, do: 'storage', mode: 'unacknowledged', seconds: 50 },
    ],
  },

  // Seed 659179865. An operator rolls back before the primary has left. The rollback's steps must name only the
  // standby and its hosts (`showsOnlyFinishedSteps`).
  'shows only the standby as moved out after the return of a half-moved pair': {
    setup: { requests: [{ migrations: ['orders'] }] },
    steps: [
      {
        on: 'move-out-accepted',
        after: 1,
        do: 'ocp',
        ocp: 'hz',
        mode: 'gateway',
        endpoints: 'writes',
        seconds: 200,
      },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
    ],
  },
} satisfies Record<string, Scenario>;
