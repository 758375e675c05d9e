/**
 * Situations that the specification has a rule for, and that random steps would hardly ever bring about.
 * The generator takes them in turn, alone and then with random steps around them.
 */
import {
  BLOCKERS,
  type OcpFault,
  type OcpName,
  type RequestSetup,
  type Setup,
  type Step,
} from './scenario.ts';

/** `request` defaults to one random migration, and the rest of the setup is random too. */
export interface Situation {
  readonly request?: Partial<RequestSetup>;
  readonly setup?: Partial<Setup>;
  readonly steps: readonly Step[];
}

type Timing = Pick<Step, 'on' | 'after' | 'nth'>;

const fail = (
  timing: Timing,
  ocp: OcpName,
  mode: OcpFault['mode'],
  seconds: number,
  scope?: OcpFault['scope'],
): Step => ({ ...timing, do: 'ocp', ocp, mode, seconds, ...(scope && { scope }) });
const wait = (seconds: number): Step => ({ on: 'stalled', do: 'wait', seconds });

const CHANGE_PASSWORD: Step = { on: 'approved', do: 'change', change: 'password' };
/** Leaves the cluster unmanaged, and the migration stalled. */
const REJECT_TAKEOVER = fail({ on: 'moved-out' }, 'sh', 'forbidden', 3, 'precheck');
const FAIL_MOVE_OUT: Step = { on: 'approved', do: 'fail-task', ocp: 'hz' };
const DAY_SECONDS = 86_400;

const APPROVAL: readonly Situation[] = [
  { request: { approvedAfterMinutes: 20 }, steps: [] },
  { request: { approvedAfterMinutes: 70 }, steps: [] },
  { request: { approvedAfterMinutes: 59.95 }, steps: [] },
  {
    request: { approvedAfterMinutes: 1 },
    steps: [{ on: 'requested', do: 'slack', mode: 'requester-deactivated', seconds: 100 }],
  },
  {
    request: { approvedAfterMinutes: 1 },
    steps: (['requester', 'stranger', 'admin'] as const).map((user) => ({
      on: 'requested',
      after: 5,
      do: 'click',
      button: 'approve',
      user,
    })),
  },
  {
    steps: [
      REJECT_TAKEOVER,
      { on: 'stalled', after: 5, do: 'click', button: 'retry', user: 'stranger' },
      { on: 'stalled', after: 20, do: 'click', button: 'retry', user: 'admin' },
    ],
  },
  {
    request: { migrations: ['payments', 'billing'] },
    steps: [
      FAIL_MOVE_OUT,
      { on: 'stalled', after: 5, do: 'click', button: 'pause', user: 'stranger' },
      { on: 'stalled', after: 20, do: 'click', button: 'cancel', user: 'requester' },
    ],
  },
  { request: { needsTwoApprovals: true }, steps: [FAIL_MOVE_OUT, wait(1_300)] },
  {
    request: { approvedAfterMinutes: 20 },
    steps: [{ on: 'requested', after: 20, do: 'restart', seconds: 1_000 }],
  },
  {
    request: { approvedAfterMinutes: 1 },
    steps: [{ on: 'requested', after: 5, do: 'click', button: 'reject' }],
  },
];

const STARTS: readonly Situation[] = [
  // The request is canceled during the last checks before the move-out.
  {
    setup: { isExportedInConsole: true },
    steps: [
      fail({ on: 'started' }, 'sh', 'slow', 3, 'precheck'),
      { on: 'started', after: 1, do: 'click', button: 'cancel' },
    ],
  },
  {
    setup: { isExportedInConsole: false },
    steps: [fail({ on: 'approved' }, 'hz', 'forbidden', 20, 'export')],
  },
  ...BLOCKERS.map((mode) => ({
    request: { startsInMinutes: 3 },
    steps: [fail({ on: 'approved', after: 20 }, 'hz', mode, 700)],
  })),
  {
    request: { migrations: ['orders'] },
    steps: [fail({ on: 'move-out-accepted' }, 'hz', 'host-added', 100)],
  },
  { request: { migrations: ['payments', 'ocp_meta'] }, steps: [] },
  {
    request: { startsInMinutes: 3 },
    setup: { hasThirdOcp: true },
    steps: [fail({ on: 'approved' }, 'bj', 'refused', 700)],
  },
  {
    request: { startsInMinutes: 3, hasNoTarget: true },
    setup: { hasThirdOcp: true },
    steps: [fail({ on: 'approved' }, 'bj', 'refused', 700)],
  },
  { steps: [fail({ on: 'started' }, 'hz', 'refused', 700)] },
  { steps: [fail({ on: 'move-out-accepted' }, 'hz', 'refused', 700)] },
  {
    setup: { isExportedInConsole: false },
    steps: [{ on: 'approved', do: 'slack', mode: 'upload-rejected', seconds: 100 }],
  },
  { steps: [CHANGE_PASSWORD, wait(7_800), fail({ on: 'stalled', after: 7_000 }, 'hz', 'refused', 400)] },
  { request: { isProxied: true }, setup: { hasPasswordCommand: true }, steps: [CHANGE_PASSWORD] },
  {
    request: { startsInMinutes: 3 },
    steps: [{ on: 'approved', after: 20, do: 'restart', seconds: 5, losesHeartbeat: true }],
  },
  { request: { startsInMinutes: 10 }, steps: [{ on: 'approved', after: 20, do: 'restart', seconds: 700 }] },
  {
    request: { migrations: ['payments', 'billing'] },
    steps: [{ on: 'move-out-accepted', do: 'restart', seconds: 1_000 }],
  },
  {
    request: { startsInMinutes: 3 },
    steps: [{ on: 'approved', after: 1, do: 'set-clock', bySeconds: -7_200 }],
  },
  {
    request: { startsInMinutes: 3 },
    steps: [
      { on: 'approved', after: 1, do: 'set-clock', bySeconds: 31 * DAY_SECONDS },
      { on: 'approved', do: 'wait', seconds: 400 },
    ],
  },
  {
    request: { migrations: ['payments', 'billing', 'logistics'] },
    setup: { calendar: 'off-peak-ends' },
    steps: [],
  },
  { request: { startsInMinutes: 3 }, steps: [fail({ on: 'approved' }, 'hz', 'error-500', 400, 'proxies')] },
  {
    request: { migrations: ['payments'] },
    steps: [fail({ on: 'approved' }, 'sh', 'wrong-idc', 100, 'precheck')],
  },
  {
    request: { startsInMinutes: 3 },
    steps: [
      { on: 'approved', after: 20, do: 'restart', seconds: 1_000 },
      { on: 'approved', do: 'wait', seconds: 6_500 },
    ],
  },
  // The start is missed during an outage, in jumps that are each too short to count as downtime.
  {
    steps: [
      fail({ on: 'approved' }, 'hz', 'refused', 700),
      ...Array.from(
        { length: 9 },
        (_, index): Step => ({ on: 'approved', after: 20 + 60 * index, do: 'set-clock', bySeconds: 800 }),
      ),
    ],
  },
];

const HOSTS: readonly Situation[] = [
  ...[20, 400].map(
    (seconds): Situation => ({
      setup: { sourceVersion: '4.3.3' },
      steps: [fail({ on: 'started' }, 'hz', 'refused', seconds, 'delete-hosts')],
    }),
  ),
  { request: { hasNoTarget: true, keepsHost: true }, steps: [] },
  {
    request: { migrations: ['payments'] },
    steps: [{ on: 'approved', do: 'change', change: 'first-host-down' }],
  },
  {
    request: { migrations: ['payments'], startsInMinutes: 3 },
    steps: [{ on: 'approved', do: 'change', change: 'host-shared-in-target' }],
  },
  ...(['host-shared', 'host-shared-in-target'] as const).map(
    (change): Situation => ({
      request: { migrations: ['payments'] },
      setup: { sourceVersion: '4.3.3' },
      steps: [{ on: 'move-out-accepted', after: 1, do: 'change', change }],
    }),
  ),
  ...[false, true].flatMap((hasNoTarget) =>
    (['ignored', 'forbidden'] as const).map(
      (mode): Situation => ({
        request: { hasNoTarget },
        setup: { sourceVersion: '4.3.3' },
        steps: [fail({ on: 'started' }, 'hz', mode, 100, 'delete-hosts')],
      }),
    ),
  ),
  // The source keeps the hosts, and then its list of them fails.
  ...(['empty', 'error-500'] as const).map(
    (mode): Situation => ({
      setup: { sourceVersion: '4.3.3' },
      steps: [
        fail({ on: 'started' }, 'hz', 'ignored', 100, 'delete-hosts'),
        fail({ on: 'moved-out', after: 20 }, 'hz', mode, 100, 'hosts'),
      ],
    }),
  ),
  // An offline host comes back before the takeover.
  {
    setup: { sourceVersion: '4.3.3' },
    steps: [
      { on: 'move-out-succeeded', do: 'change', change: 'host-down' },
      fail({ on: 'moved-out' }, 'hz', 'partial', 3, 'delete-hosts'),
      fail({ on: 'moved-out' }, 'sh', 'refused', 50, 'precheck'),
      { on: 'hosts-deleted', after: 20, do: 'repair', ocp: 'hz' },
      { on: 'hosts-deleted', after: 20, do: 'repair', ocp: 'sh' },
    ],
  },
  ...[false, true].map(
    (hasNoTarget): Situation => ({ request: { hasOfflineHost: true, hasNoTarget }, steps: [] }),
  ),
  ...(['approved', 'move-out-succeeded'] as const).map(
    (on): Situation => ({ request: { hasOfflineHost: true }, steps: [{ on, do: 'repair', ocp: 'hz' }] }),
  ),
  // The source lists no clusters, although its hosts still run one.
  {
    setup: { sourceVersion: '4.3.3' },
    steps: [fail({ on: 'move-out-accepted' }, 'hz', 'empty', 100, 'clusters')],
  },
];

const TAKEOVERS: readonly Situation[] = [
  {
    request: { migrations: ['billing'] },
    setup: { sourceVersion: '4.3.3', targetVersion: '4.3.3' },
    steps: [fail({ on: 'takeover-succeeded' }, 'sh', 'refused', 100, 'tenant-strategies')],
  },
  { request: { migrations: ['orders', 'payments'], isProxied: true }, steps: [] },
  { request: { migrations: ['logistics'], hasWrongSshCredential: true }, steps: [wait(100)] },
  {
    request: { migrations: ['logistics'] },
    steps: [{ on: 'approved', do: 'fail-clock-check', ocp: 'sh' }, wait(100)],
  },
  { setup: { hasThirdOcp: true, hasNamesakes: true }, steps: [] },
  {
    setup: { hasThirdOcp: true, sourceVersion: '4.3.3' },
    request: { migrations: ['orders'] },
    steps: [fail({ on: 'move-out-accepted' }, 'bj', 'refused', 400)],
  },
  { steps: [fail({ on: 'hosts-deleted' }, 'hz', 'refused', 400)] },
  { steps: [{ on: 'move-out-accepted', do: 'slack', mode: 'down', seconds: 400 }] },
  { steps: [fail({ on: 'moved-out' }, 'sh', 'refused', 1_100, 'writes')] },
  { steps: [fail({ on: 'started' }, 'hz', 'duplicated', 20, 'writes')] },
  ...[200, 700].map(
    (seconds): Situation => ({
      request: { migrations: ['billing'] },
      steps: [fail({ on: 'takeover-succeeded' }, 'sh', 'refused', seconds, 'backups')],
    }),
  ),
  // A cluster list lags behind its task.
  { steps: [fail({ on: 'move-out-sent' }, 'hz', 'stale', 50, 'clusters')] },
  { steps: [fail({ on: 'takeover-sent' }, 'sh', 'stale', 50, 'clusters')] },
  { steps: [fail({ on: 'takeover-accepted' }, 'sh', 'operating', 200)] },
  {
    request: { migrations: ['payments'] },
    steps: [fail({ on: 'moved-out' }, 'sh', 'wrong-idc', 20, 'precheck')],
  },
  ...(['lost-response', 'late', 'gateway'] as const).flatMap((mode): Situation[] => [
    { steps: [fail({ on: 'move-out-sent' }, 'hz', mode, 3, 'writes')] },
    { steps: [fail({ on: 'takeover-sent' }, 'sh', mode, 3, 'writes')] },
  ]),
  // A source that hides its clusters, or everything, proves nothing, however long it does so.
  { steps: [CHANGE_PASSWORD, fail({ on: 'stalled' }, 'hz', 'empty', 700, 'clusters')] },
  {
    steps: [
      fail({ on: 'move-out-sent' }, 'hz', 'gateway', 3, 'writes'),
      fail({ on: 'move-out-sent' }, 'hz', 'empty', 700),
    ],
  },
  { steps: [fail({ on: 'moved-out' }, 'sh', 'refused', 400, 'precheck')] },
  {
    steps: [
      { on: 'takeover-sent', do: 'slow-subtask', seconds: 200 },
      { on: 'takeover-accepted', after: 150, do: 'set-clock', bySeconds: -7_200 },
    ],
  },
];

const RECOVERIES: readonly Situation[] = [
  {
    steps: [
      FAIL_MOVE_OUT,
      fail({ on: 'decided' }, 'hz', 'refused', 20, 'writes'),
      { on: 'stalled', after: 20, do: 'click', button: 'skip' },
    ],
  },
  ...(['retry', 'skip', 'roll-back', 'hand-off'] as const).flatMap((button) =>
    (['hz', 'sh'] as const).map(
      (ocp): Situation => ({
        request: { migrations: ['payments', 'billing'] },
        steps: [
          { on: 'approved', do: 'fail-task', ocp },
          { on: 'stalled', after: 20, do: 'click', button },
        ],
      }),
    ),
  ),
  { steps: [FAIL_MOVE_OUT, wait(5_000)] },
  {
    steps: [
      FAIL_MOVE_OUT,
      fail({ on: 'decided' }, 'hz', 'stale', 6, 'tasks'),
      { on: 'stalled', after: 20, do: 'click', button: 'skip' },
    ],
  },
  // The source objects when the takeover in the target would have to be aborted.
  ...[3, 50].map(
    (seconds): Situation => ({
      request: { migrations: ['logistics'] },
      steps: [
        { on: 'approved', do: 'fail-clock-check', ocp: 'sh' },
        fail({ on: 'stalled', after: 5 }, 'hz', 'forbidden', seconds, 'precheck'),
        { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
      ],
    }),
  ),
  {
    steps: [
      fail({ on: 'moved-out' }, 'sh', 'refused', 400),
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
    ],
  },
  ...(['hz', 'sh', 'bj'] as const).map(
    (ocp): Situation => ({
      setup: { hasThirdOcp: true },
      steps: [
        REJECT_TAKEOVER,
        { on: 'stalled', after: 5, do: 'console', ocp, action: 'takeover' },
        wait(400),
      ],
    }),
  ),
  // A third OCP is seen with the cluster, and then stops responding.
  ...(['refused', 'empty'] as const).map(
    (mode): Situation => ({
      request: { migrations: ['payments'] },
      setup: { hasThirdOcp: true, isPermissive: true },
      steps: [
        fail({ on: 'moved-out' }, 'sh', 'refused', 50, 'precheck'),
        { on: 'moved-out', after: 1, do: 'console', ocp: 'bj', action: 'takeover' },
        fail({ on: 'moved-out', after: 30 }, 'bj', mode, 200, mode === 'empty' ? 'clusters' : undefined),
      ],
    }),
  ),
  {
    request: { migrations: ['payments'], startsInMinutes: 3 },
    steps: [{ on: 'approved', after: 160, do: 'console', ocp: 'hz', action: 'move-out' }],
  },
  {
    setup: { isPermissive: true },
    steps: [
      CHANGE_PASSWORD,
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'second-takeover' },
      wait(400),
    ],
  },
  {
    request: { migrations: ['logistics'] },
    steps: [
      { on: 'approved', do: 'fail-clock-check', ocp: 'sh' },
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
    ],
  },
  {
    request: { migrations: ['payments', 'billing'] },
    steps: [
      REJECT_TAKEOVER,
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
      { on: 'ended', do: 'wait', seconds: 5_000 },
    ],
  },
  // A rollback fails too.
  {
    steps: [
      FAIL_MOVE_OUT,
      { on: 'stalled', after: 20, do: 'click', button: 'roll-back' },
      { on: 'decided', do: 'fail-task', ocp: 'hz' },
    ],
  },
  ...(['hz', 'bj'] as const).map(
    (ocp): Situation => ({
      setup: { hasThirdOcp: true },
      steps: [
        fail({ on: 'moved-out' }, 'sh', 'refused', 150, 'precheck'),
        fail({ on: 'stalled' }, ocp, 'refused', 100),
        { on: 'stalled', after: 5, do: 'click', button: 'retry' },
      ],
    }),
  ),
];

const THREADS: readonly Situation[] = [
  { steps: [{ on: 'started', do: 'slow-subtask', seconds: 5_800 }] },
  { steps: [{ on: 'move-out-accepted', do: 'storage', mode: 'full', seconds: 700 }] },
  { steps: [FAIL_MOVE_OUT, { on: 'stalled', do: 'storage', mode: 'full', seconds: 400 }] },
  {
    steps: [FAIL_MOVE_OUT, { on: 'move-out-accepted', do: 'slack', mode: 'channel-rejects', seconds: 1_100 }],
  },
  ...(['engine', 'publisher'] as const).map(
    (mode): Situation => ({
      steps: [
        { on: 'started', do: 'slow-subtask', seconds: 400 },
        { on: 'move-out-accepted', do: 'bug', mode, seconds: 100 },
      ],
    }),
  ),
  ...(['delete-progress', 'lock-progress'] as const).map(
    (action): Situation => ({
      request: { migrations: ['payments', 'logistics'] },
      steps: [
        { on: 'move-out-accepted', nth: 2, after: 5, do: action },
        { on: 'moved-out', nth: 2, do: 'slow-subtask', seconds: 200 },
      ],
    }),
  ),
  {
    request: { migrations: ['payments', 'billing'] },
    steps: [
      { on: 'started', do: 'slow-subtask', seconds: 400 },
      { on: 'move-out-accepted', after: 20, do: 'click', button: 'pause' },
    ],
  },
  // Two migrations are blocked alike, at once or minutes apart.
  ...[1, 400].map(
    (seconds): Situation => ({
      request: { migrations: ['payments', 'billing', 'logistics'] },
      steps: [
        CHANGE_PASSWORD,
        { ...CHANGE_PASSWORD, cluster: 'logistics:1005' } as Step,
        { on: 'started', do: 'slow-subtask', seconds },
        wait(1_300),
      ],
    }),
  ),
  // A second stall follows the reminder for the first.
  {
    steps: [
      FAIL_MOVE_OUT,
      { on: 'approved', do: 'fail-task', ocp: 'sh' },
      { on: 'stalled', after: 1_000, do: 'repair', ocp: 'hz' },
      { on: 'stalled', after: 1_020, do: 'click', button: 'retry' },
      { on: 'stalled', nth: 2, do: 'wait', seconds: 1_500 },
    ],
  },
  {
    steps: [
      { on: 'started', do: 'slow-subtask', seconds: 2_400 },
      { on: 'started', after: 1_950, do: 'restart', seconds: 5 },
    ],
  },
  {
    steps: [
      { on: 'started', do: 'slow-subtask', seconds: 1_000 },
      { on: 'move-out-accepted', after: 5, do: 'slow-subtask', seconds: 1_000 },
    ],
  },
  {
    request: { migrations: ['billing'] },
    steps: [{ on: 'move-out-accepted', do: 'slack', mode: 'channel-rejects', seconds: 200 }],
  },
  { steps: [FAIL_MOVE_OUT, { on: 'stalled', after: 20, do: 'delete-card' }, wait(700)] },
  // Moveout restarts between the end of a problem and its all-clear.
  {
    steps: [
      fail({ on: 'moved-out' }, 'sh', 'refused', 200),
      wait(400),
      { on: 'takeover-sent', do: 'slow-subtask', seconds: 400 },
      { on: 'takeover-accepted', after: 20, do: 'restart', seconds: 5 },
    ],
  },
  { steps: [FAIL_MOVE_OUT, { on: 'stalled', do: 'slack', mode: 'down', seconds: 100 }] },
  // A stall recurs after Retry, or gets another cause.
  { steps: [FAIL_MOVE_OUT, { on: 'stalled', after: 20, do: 'click', button: 'retry' }, wait(400)] },
  { steps: [FAIL_MOVE_OUT, fail({ on: 'stalled', after: 20 }, 'hz', 'refused', 700)] },
  // An outage recurs within a minute.
  {
    steps: [
      fail({ on: 'moved-out' }, 'sh', 'refused', 200),
      { on: 'takeover-sent', do: 'slow-subtask', seconds: 600 },
      fail({ on: 'takeover-accepted', after: 5 }, 'sh', 'refused', 200),
      wait(1_100),
    ],
  },
];

const FOLLOW_UPS: readonly Situation[] = [
  {
    steps: [
      fail({ on: 'ended', after: 5 }, 'hz', 'restored', 200),
      { on: 'ended', after: 20, do: 'hourly-check' },
    ],
  },
  {
    request: { migrations: ['billing'] },
    steps: [
      fail({ on: 'ended', after: 5 }, 'sh', 'error-500', 50, 'backups'),
      { on: 'ended', after: 20, do: 'hourly-check' },
    ],
  },
  // The cluster leaves before its request is approved.
  {
    request: { migrations: ['payments'], approvedAfterMinutes: 5 },
    steps: [
      { on: 'requested', after: 5, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'requested', after: 70, do: 'click', button: 'cancel' },
    ],
  },
  ...[1, 2, 9].map(
    (morningsUntilResolved): Situation => ({
      request: { migrations: ['billing', 'payments'] },
      setup: { morningsUntilResolved },
      steps: [],
    }),
  ),
  { request: { hasNoTarget: true }, setup: { morningsUntilResolved: 2 }, steps: [] },
  { request: { migrations: ['payments'] }, setup: { morningsUntilResolved: 2 }, steps: [] },
  {
    request: { migrations: ['billing', 'payments'], hasCanary: true },
    steps: [{ on: 'ended', do: 'wait', seconds: 1_300 }],
  },
  {
    request: { migrations: ['coupons', 'loyalty'], hasCanary: true },
    steps: [{ on: 'ended', after: 20, do: 'click', button: 'cancel' }],
  },
  { request: { migrations: ['billing'] }, steps: [{ on: 'ended', after: 70, do: 'restart', seconds: 5 }] },
  {
    setup: { isPermissive: true },
    steps: [{ on: 'ended', after: 20, do: 'console', ocp: 'hz', action: 'second-takeover' }],
  },
  // The follow-ups are checked while an OCP shows nothing.
  ...(['refused', 'empty'] as const).map(
    (mode): Situation => ({
      steps: [
        fail({ on: 'ended', after: 5 }, 'sh', mode, 200),
        { on: 'ended', after: 20, do: 'hourly-check' },
      ],
    }),
  ),
  {
    request: { migrations: ['payments'], startsInMinutes: 10 },
    steps: [
      { on: 'approved', after: 70, do: 'console', ocp: 'hz', action: 'move-out' },
      { on: 'approved', after: 130, do: 'click', button: 'cancel' },
    ],
  },
  ...(['hz', 'sh'] as const).map(
    (ocp): Situation => ({
      steps: [
        { on: 'ended', after: 5, do: 'remove-ocp', ocp },
        { on: 'ended', do: 'wait', seconds: 400 },
      ],
    }),
  ),
];

const withFirstBackup = ({ request, setup, steps }: Situation): Situation => ({
  request: { migrations: ['orders'], ...request },
  setup: { sourceVersion: undefined, targetVersion: undefined, ...setup },
  steps,
});
const failFirstBackup = (mode: OcpFault['mode']) => fail({ on: 'started' }, 'sh', mode, 200, 'first-backups');
const BILLING: Partial<RequestSetup> = { migrations: ['billing'] };

const FIRST_BACKUPS = [
  withFirstBackup({ steps: [] }),
  withFirstBackup({ request: { migrations: ['orders', 'billing'], skipsFirstBackups: true }, steps: [] }),
  withFirstBackup({ setup: { hasFailingBackups: true }, steps: [{ on: 'ended', do: 'wait', seconds: 400 }] }),
  withFirstBackup({
    request: BILLING,
    steps: [REJECT_TAKEOVER, { on: 'stalled', after: 5, do: 'click', button: 'roll-back' }],
  }),
  ...(['refused', 'throttled', 'lost-response', 'late', 'duplicated', 'ignored', 'forbidden'] as const).map(
    (mode) => withFirstBackup({ request: BILLING, steps: [failFirstBackup(mode)] }),
  ),
  // The process is killed while it waits for the response, and returns when the backup has failed.
  withFirstBackup({
    request: BILLING,
    setup: { hasFailingBackups: true },
    steps: [
      failFirstBackup('lost-response'),
      { on: 'takeover-succeeded', after: 20, do: 'restart', seconds: 100 },
    ],
  }),
];

/** All situations, in the order of the specification. */
export const SITUATIONS: readonly Situation[] = [
  ...APPROVAL,
  ...STARTS,
  ...HOSTS,
  ...TAKEOVERS,
  ...RECOVERIES,
  ...THREADS,
  ...FOLLOW_UPS,
  ...FIRST_BACKUPS,
  // A stall that is already critical gets another cause.
  {
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'sh' },
      fail({ on: 'stalled', after: 20 }, 'sh', 'refused', 700),
    ],
  },
];
