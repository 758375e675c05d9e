/**
 * The defects that are known and still open. Any other violation fails a run.
 *
 * Each entry names the invariants that its defect breaks, and the circumstances in which it does. Keep those narrow:
 * whatever they match is no longer checked. Delete an entry together with its defect.
 */

import { getClusterKey } from '../../src/domain/cluster/cluster.ts';
import { isReadyToStart, listClustersForHostCheck } from '../../src/domain/migration/migration.ts';
import { selectNextMigration } from '../../src/domain/request/sequencing.ts';
import {
  keepsSourceWhileNeeded,
  opensCredentialImport,
  restoresBackups,
  showsLostBackups,
  showsMissingManager,
} from './invariants/backups.ts';
import type { Invariant } from './invariants/catalog.ts';
import {
  findLastPosition,
  getIdleMs,
  hadOcpFault,
  hadOnly,
  listEvents,
  listWrites,
  wasConsoleUsed,
  wasMovedOutInConsole,
} from './invariants/history.ts';
import { recoversWithoutOperator } from './invariants/progress.ts';
import { stallsOnlyForTrueReasons } from './invariants/stalls.ts';
import {
  blamesOnlyFailingOcps,
  showsEveryManager,
  showsFinalManagers,
  showsOnlyLastingDelays,
  showsOnlyTrueManagers,
} from './invariants/status.ts';
import type { Subject } from './invariants/subject.ts';
import { alertsAboutUnmanagedCluster } from './invariants/thread.ts';
import { OCP_BY_ROLE, type Scenario } from './scenario.ts';
import { MINUTE, now } from './virtual-time.ts';
import { listAddresses } from './world/inventory.ts';
import { findRecord, listOcpsWith } from './world/presence.ts';
import type { World } from './world/world.ts';

/** The circumstances of a violation. */
interface Breach {
  readonly subject: Subject;
  readonly world: World;
  /** Since when the invariant has been broken, in virtual milliseconds. */
  readonly since: number;
}

interface KnownDefect {
  readonly invariants: readonly Invariant[];
  /** The shrunk scenario of a seed that showed it. A test checks that it still does. */
  readonly example: Scenario;
  matches(breach: Breach): boolean;
}

const INCONCLUSIVE_CAUSES = [
  'empty-lists',
  'unexpected-location',
  'task-missing',
  'hosts-unreachable',
  'claim-unconfirmed',
];

function isSourceEmpty({ ocps }: World): boolean {
  return ocps.getStates().get('hz')?.clusters.length === 0;
}

/** Returns how long a breach has lasted within the migration's current step, because each step has its own timer. */
function getStepDelayMs(subject: Subject, world: World, since: number): number {
  const types = [
    'operation-intended',
    'operation-succeeded',
    'operation-confirmed',
    'host-deletion-requested',
  ] as const;
  return now() - Math.max(since, listEvents(subject, world, ...types).at(-1)?.at ?? 0);
}

function isTracked({ key }: Subject, { bot }: World): boolean {
  return (
    bot
      .getContext()
      ?.trackedClusters.list()
      .some((cluster) => getClusterKey(cluster) === key) === true
  );
}

export const KNOWN_DEFECTS: Readonly<Record<string, KnownDefect>> = {
  'a waiting cluster is not observed': {
    invariants: [alertsAboutUnmanagedCluster, showsEveryManager, showsOnlyTrueManagers],
    example: {
      setup: { requests: [{ migrations: ['logistics', 'loyalty', 'payments'] }], calendar: 'freeze-ends' },
      steps: [
        { on: 'moved-out', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 200 },
        { on: 'move-out-accepted', do: 'console', ocp: 'hz', action: 'move-out' },
      ],
    },
    matches({ subject, world }) {
      const { migration, key, request, index } = subject;
      // Its turn begins with an event, and the change must then be confirmed.
      const hasTurn =
        selectNextMigration(request) === index &&
        migration.history.scheduledFor === undefined &&
        getIdleMs(subject, world) > 2 * MINUTE;
      return (
        isReadyToStart(migration) && wasConsoleUsed([key], world) && !(hasTurn && hadOnly(world, 'console'))
      );
    },
  },
  'a source that an operator continued without is taken to have released the cluster': {
    invariants: [showsEveryManager],
    example: {
      setup: { requests: [{ migrations: ['payments'] }], isPermissive: true },
      steps: [
        { on: 'approved', do: 'fail-task', ocp: 'hz' },
        { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
        { on: 'stalled', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 20 },
        { on: 'stalled', do: 'wait', seconds: 700 },
        { on: 'stalled', after: 5, do: 'click', button: 'roll-forward' },
      ],
    },
    matches: ({ subject: { migration, managers } }) =>
      migration.history.isMoveOutUnconfirmed === true && managers.includes('hz'),
  },
  'the status stands still while the outcome of a move-out is unknown': {
    invariants: [showsOnlyTrueManagers],
    example: {
      setup: { requests: [{ migrations: ['orders'] }], sourceVersion: '4.3.3', isSourceBare: true },
      steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 400 }],
    },
    matches: ({ subject, world, since }) =>
      subject.migration.operation.kind === 'sent' &&
      (world.network.hadTimeout(since) || isSourceEmpty(world)) &&
      now() - since < 8 * MINUTE,
  },
  'empty lists are taken for a takeover that was rolled back': {
    invariants: [stallsOnlyForTrueReasons],
    example: {
      setup: { requests: [{ migrations: ['payments'] }, { migrations: ['orders'] }] },
      steps: [{ on: 'approved', do: 'ocp', ocp: 'sh', mode: 'empty', seconds: 280 }],
    },
    matches({ subject, world }) {
      const last = listEvents(subject, world, 'operation-rolled-back', 'recovery-chosen').at(-1);
      const intent = subject.migration.history.task?.intent;
      if (last?.event.type !== 'operation-rolled-back' || intent?.kind !== 'takeover') return false;
      return world.faults
        .list('ocp', last.at)
        .some(({ ocp, mode }) => mode === 'empty' && ocp === OCP_BY_ROLE[intent.ocp]);
    },
  },
  'a stall on an unreadable host list keeps its reason once the list shows the hosts': {
    invariants: [recoversWithoutOperator],
    example: {
      setup: { requests: [{ migrations: ['payments'] }], sourceVersion: '4.3.3' },
      steps: [
        { on: 'started', do: 'ocp', ocp: 'hz', mode: 'ignored', scope: 'delete-hosts', seconds: 100 },
        { on: 'moved-out', after: 5, do: 'ocp', ocp: 'hz', mode: 'refused', scope: 'hosts', seconds: 700 },
      ],
    },
    matches: ({ subject: { migration, states } }) =>
      migration.history.stall?.isInventoryUnreadable === true &&
      migration.clusters
        .flatMap(listAddresses)
        .some((address) =>
          states
            .get('hz')
            ?.hosts.some((host) => host.innerIpAddress === address && host.services.length === 1),
        ),
  },
  'a request without a target does not see a takeover until it has ended': {
    invariants: [showsEveryManager],
    example: {
      setup: { requests: [{ migrations: ['payments'], hasNoTarget: true }], sourceVersion: '4.3.3' },
      steps: [
        { on: 'started', do: 'ocp', ocp: 'hz', mode: 'ignored', scope: 'delete-hosts', seconds: 100 },
        { on: 'moved-out', after: 5, do: 'console', ocp: 'sh', action: 'takeover' },
      ],
    },
    matches: ({ subject: { migration, managers, key }, world }) =>
      migration.destination === 'none' && !managers.includes('hz') && wasConsoleUsed([key], world),
  },
  'a cluster that has left and returned unseen gets neither its backups nor a credential import': {
    invariants: [opensCredentialImport, restoresBackups, showsLostBackups],
    example: {
      setup: { requests: [{ migrations: ['coupons'] }], isSourceBare: true },
      steps: [
        { on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 3 },
        { on: 'stalled', after: 5, do: 'click', button: 'roll-back' },
        { on: 'stalled', after: 5, do: 'console', ocp: 'hz', action: 'takeover' },
      ],
    },
    matches({ subject, world }) {
      const back = world.journal
        .list('console')
        .find(({ ocp, action, cluster }) => ocp === 'hz' && action === 'takeover' && cluster === subject.key);
      const before = world.journal
        .list('event')
        .findLast(({ requestId, at }) => requestId === subject.request.id && at < (back?.at ?? 0) + MINUTE);
      return (
        back !== undefined &&
        before?.request.migrations[subject.index]?.history.departed.includes(subject.key) === false
      );
    },
  },
  'an empty host list is believed only if the last move-out was for all hosts': {
    invariants: [recoversWithoutOperator, showsOnlyLastingDelays, stallsOnlyForTrueReasons],
    example: {
      setup: { requests: [{ migrations: ['orders'] }], sourceVersion: '4.3.3', isSourceBare: true },
      steps: [
        { on: 'move-out-succeeded', do: 'change', change: 'host-down' },
        { on: 'moved-out', do: 'ocp', ocp: 'hz', mode: 'partial', scope: 'delete-hosts', seconds: 3 },
        { on: 'moved-out', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'precheck', seconds: 50 },
        { on: 'hosts-deleted', after: 20, do: 'repair', ocp: 'hz' },
      ],
    },
    matches: ({ subject, subject: { migration, states, key }, world, since }) =>
      listClustersForHostCheck(migration).includes(key) &&
      (migration.stallReason !== undefined || getStepDelayMs(subject, world, since) < 17 * MINUTE) &&
      states.get('hz')?.hosts.length === 0 &&
      (wasConsoleUsed(migration.clusters, world) ||
        (migration.hostDeletion.mayInventoryBeEmpty === undefined &&
          (hadOcpFault(world, listEvents(subject, world, 'started')[0]?.at ?? 0, { ocp: 'hz' }) ||
            world.setup.requests.some(({ hasOfflineHost }) => hasOfflineHost)))),
  },
  'an empty host list is not believed if the request that emptied it was not recorded': {
    invariants: [recoversWithoutOperator, stallsOnlyForTrueReasons],
    example: {
      setup: {
        requests: [{ migrations: ['billing'] }],
        sourceVersion: '4.3.3',
        isSourceBare: true,
        hasThirdOcp: true,
      },
      steps: [{ on: 'move-out-succeeded', do: 'crash', crashPoint: 33 }],
    },
    matches({ subject, subject: { migration, states, key }, world, since }) {
      const deletion = world.journal.list('write').findLast(({ call }) => call === 'batchDelete');
      return (
        listClustersForHostCheck(migration).includes(key) &&
        (migration.stallReason !== undefined || getStepDelayMs(subject, world, since) < 17 * MINUTE) &&
        states.get('hz')?.hosts.length === 0 &&
        (deletion?.position ?? -1) > findLastPosition(subject, world, 'host-deletion-requested')
      );
    },
  },
  'an ended migration keeps showing the last OCP while a takeover elsewhere has failed': {
    invariants: [keepsSourceWhileNeeded, showsFinalManagers, showsMissingManager],
    example: {
      setup: { requests: [{ migrations: ['loyalty'] }] },
      steps: [
        { on: 'approved', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 3 },
        { on: 'stalled', after: 320, do: 'console', ocp: 'hz', action: 'takeover' },
        { on: 'stalled', after: 70, do: 'console', ocp: 'sh', action: 'move-out' },
        { on: 'stalled', after: 5, do: 'fail-clock-check', ocp: 'hz' },
        { on: 'stalled', after: 5, do: 'click', button: 0 },
      ],
    },
    matches: ({ subject: { migration, key, states, managers }, world }) =>
      migration.outcome !== undefined &&
      managers.length === 0 &&
      listOcpsWith(states, key, 'arriving').length > 0 &&
      wasConsoleUsed([key], world),
  },
  'Retry forgets a takeover that OCP has executed, and then takes its result for a move in a console': {
    invariants: [stallsOnlyForTrueReasons],
    example: {
      setup: { requests: [{ migrations: ['orders'] }] },
      steps: [
        { on: 'takeover-accepted', do: 'ocp', ocp: 'sh', mode: 'operating', seconds: 200 },
        { on: 'stalled', after: 5, do: 'click', button: 'retry' },
      ],
    },
    matches({ subject, world }) {
      const { stallReason, clusters } = subject.migration;
      const takeover = listWrites(clusters, world, 'takeOver').at(-1);
      const next = listEvents(subject, world, 'operation-confirmed', 'recovery-chosen').find(
        ({ position }) => position > (takeover?.position ?? Number.POSITIVE_INFINITY),
      );
      return (
        stallReason === 'moved-externally' &&
        next?.event.type === 'recovery-chosen' &&
        next.event.action === 'retry'
      );
    },
  },
  'a cluster counts as unmanaged while it is moved out of an OCP in which Moveout has not confirmed it': {
    invariants: [showsEveryManager],
    example: {
      setup: { requests: [{ migrations: ['orders'] }] },
      steps: [
        { on: 'approved', do: 'fail-task', ocp: 'sh' },
        { on: 'takeover-accepted', do: 'ocp', ocp: 'sh', mode: 'refused', scope: 'lists', seconds: 1100 },
        { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'move-out' },
      ],
    },
    matches: ({ subject: { migration, key, states, managers }, world }) =>
      migration.knownLocations[key] === 'none' &&
      managers.every((ocp) => findRecord(states.get(ocp), key)?.status === 'MOVINGOUT') &&
      wasMovedOutInConsole(key, world),
  },
  'an OCP that responds inconclusively is called unreachable': {
    invariants: [blamesOnlyFailingOcps],
    example: {
      setup: { requests: [{ migrations: ['orders', 'billing'] }], isSourceBare: true },
      steps: [{ on: 'started', do: 'ocp', ocp: 'hz', mode: 'lost-response', scope: 'writes', seconds: 400 }],
    },
    matches: ({
      subject: {
        migration: { history },
      },
    }) =>
      history.stall?.reason === 'unreachable' &&
      INCONCLUSIVE_CAUSES.includes(history.stall.failure?.cause?.code ?? ''),
  },
};

/** Returns the name of the known defect that explains a violation, if there is one. */
export function findKnownDefect(invariant: Invariant, breach: Breach): string | undefined {
  return Object.entries(KNOWN_DEFECTS).find(
    ([, { invariants, matches }]) => invariants.includes(invariant) && matches(breach),
  )?.[0];
}
