/**
 * Builds a request from a short script, such as `batch: move-out, stall unreachable, see hz-silent`.
 *
 * The part before the colon names variants of the spec. The request is made and approved at 10:00, and each step
 * takes a minute. A step is an event's type, or is defined below. `next` and `previous` turn to another migration,
 * and `primary` to the last cluster of a pair. `see` sets what was observed, and `crash` is an internal error.
 * `check` stores the managing OCPs (`hz+sh`, `none` or `unknown`) and the state of the backups of the tenant `pay`.
 * `close` closes a follow-up by its kind and scope.
 */
import type { StrategyState } from '../../../src/domain/backup/strategy-state.ts';
import { eventSchema, type RequestSpec } from '../../../src/domain/events/events.ts';
import { applyEvent, getMigration } from '../../../src/domain/request/request.ts';
import type { MigrationObservation } from '../../../src/domain/status/observations.ts';
import { deriveRequestStatus } from '../../../src/domain/status/request-status.ts';
import { buildExampleHost, buildTask, REPLICA_SPEC } from './clusters.ts';
import { buildLocations } from './migration-states.ts';
import {
  atMinute,
  buildClusterSpec,
  buildEvent,
  foldEventBodies,
  GRACE,
  PAYMENTS,
  UNRESTRICTED_SCHEDULE,
} from './requests.ts';
import { combine, splitList } from './rule-table.ts';

const migrations = ['payments', 'loyalty', 'cards'].map((name) => [buildClusterSpec({ name })]);
const SPECS: Record<string, Partial<RequestSpec>> = {
  batch: { migrations },
  reversed: { migrations: migrations.toReversed() },
  pair: { migrations: [[REPLICA_SPEC, buildClusterSpec()]] },
  canary: { pauseAfterFirst: true },
  proxy: { hasUnwatchedProxy: true },
  'from bj': { source: 'bj' },
  'no target': { target: undefined },
  'two approvals': { requiredApprovals: 2 },
  'three approvals': { requiredApprovals: 3 },
  'off-peak': { start: { kind: 'off-peak' } },
  'at noon': { start: { kind: 'at', at: atMinute(120).toISOString() } },
  excluded: {
    excluded: [
      { name: 'busy', obClusterId: 1, reason: {} },
      {
        name: 'gone',
        obClusterId: 1,
        reason: { cause: { code: 'not-listed', ocp: 'hz', cluster: 'gone:1' } },
      },
    ],
  },
  neighbors: {
    migrations: [
      [
        buildClusterSpec({
          warnings: ['b:1', 'a:1', 'b:1'].map((neighbor) => ({ code: 'shared-host', neighbor })),
        }),
      ],
    ],
  },
  leftovers: {
    migrations: [
      [
        buildClusterSpec({
          proxyClusters: ['odp10', 'odp9'],
          retainedHosts: [
            buildExampleHost(1),
            { ...buildExampleHost(2), deleteIfOnline: true },
            { ...buildExampleHost(3), isUseUnknown: true },
          ],
        }),
      ],
    ],
  },
};

const SEQUENCES: Record<string, string> = {
  'moving-out': 'started, credentials-delivered, send move-out source, operation-accepted',
  confirm: 'operation-succeeded, operation-confirmed',
  'move-out': 'moving-out, confirm',
  'taking-over': 'send takeover target, operation-accepted',
  migrate: 'move-out, hosts-deleted, taking-over, confirm, ended migrated',
  'end-unmanaged': 'ended moved-out, check none',
  settle: 'migrate, check sh, close credential-import',
};

/** Any other word for a failure is its kind. */
const FAILURES: Record<string, object> = {
  empty: { cause: { code: 'empty-lists', ocp: 'hz' } },
  timeout: { cause: { code: 'empty-lists', ocp: 'bj' }, ocp: 'bj', message: 'timeout' },
  error: { cause: { code: 'empty-lists', ocp: 'hz' }, detail: 'error' },
  'other-task': { cause: { code: 'other-task-failed', ocp: 'hz', cluster: PAYMENTS, taskId: 3 } },
  aborted: { cause: { code: 'move-out-aborted', ocp: 'hz', cluster: PAYMENTS } },
  stale: {
    kind: 'record-exists',
    cause: { code: 'stale-record', ocp: 'sh', cluster: PAYMENTS, status: 'taking-over', proxies: [] },
  },
};

/** A state for each follow-up that a check can name. */
const STRATEGY_STATES: Record<string, StrategyState['kind']> = {
  on: 'on',
  'backups-off': 'unsent',
  'backups-unknown': 'unreadable',
};

const since = atMinute(0).toISOString();
const subtasks = ['RUNNING', 'FAILED', 'PENDING'].map((status, id) => ({ id, name: status, status }));
const slowTask = buildTask(1, 'running', {
  subtasks: [{ id: 1, name: 'install', status: '', startTime: since, timeoutSeconds: 0 }],
});
const OBSERVATIONS: Record<string, MigrationObservation> = {
  gone: { locations: buildLocations('none') },
  'in-source': { locations: buildLocations('source') },
  'in-both': { locations: buildLocations('both') },
  'in-bj': { thirdOcps: { [PAYMENTS]: 'bj' } },
  missing: { missingClusters: [PAYMENTS] },
  unavailable: { databaseStates: { [PAYMENTS]: 'UNAVAILABLE' } },
  unconfirmed: { isUnconfirmed: true },
  'hz-silent': { inconclusiveOcps: ['hz'] },
  'sh-silent': { inconclusiveOcps: ['sh'] },
  'bj-silent': { inconclusiveOcps: ['bj'] },
  'task-1': { task: buildTask(1, 'succeeded', { subtasks }) },
  'task-2': { task: buildTask(2, 'running', { subtasks }) },
  idle: { watchedSince: since },
  'bj-delay': { delay: { since, isLasting: true, failure: { ocp: 'bj' } } },
  'slack-delay': { delay: { since, isLasting: true, failure: { origin: 'slack' } } },
  'unclear-delay': {
    delay: { since, isLasting: true, failure: { cause: { code: 'empty-lists', ocp: 'hz' } } },
  },
  'full-disk': { delay: { since, isLasting: true, failure: {}, isStorage: true } },
  slow: { task: slowTask },
  'console-task': { consoleTask: { ...slowTask, ocp: 'sh' } },
};

function toEvent([type = '', value, detail = '']: string[], cluster: string): object {
  const failure = FAILURES[detail] ?? { kind: detail };
  const events: Record<string, object> = {
    send: {
      type: 'operation-intended',
      intent: { kind: value, ocp: detail, cluster },
      lastTaskId: 0,
      status: 'STOPPED',
    },
    reject: { type: 'operation-rejected', failure: { kind: value } },
    stall: { type: 'stalled', reason: value, failure, hosts: ['payments-a1'] },
    'stall-at': {
      type: 'stalled',
      reason: value === 'both' ? 'managed-twice' : 'moved-externally',
      locations: { ...(detail && { [PAYMENTS]: detail }), [cluster]: value },
    },
    'fail-task': {
      type: 'stalled',
      reason: 'task-failed',
      task: {
        prohibitRollback: value === 'irreversible',
        isGone: value === 'gone' || undefined,
        subtasks: subtasks.map((subtask) => ({
          ...subtask,
          prohibitSkip: value === 'unskippable' || subtask.id === 0 || undefined,
        })),
      },
    },
    choose: {
      type: 'recovery-chosen',
      action: value,
      locations: {},
      isOcpAbandoned: detail === 'abandon' || undefined,
      skip: value === 'skip' ? [1] : undefined,
    },
    sight: { type: 'sightings-changed', sightings: [{ ocp: value, cluster }] },
    'hosts-deleted': { clusters: [cluster], remainingHosts: splitList(value ?? '') },
    check: {
      type: 'cluster-checked',
      check: {
        ocps: value === 'unknown' ? undefined : value?.split('+').filter((ocp) => ocp !== 'none'),
        hasLeft: !value?.includes('hz'),
        backups: detail ? { pay: { kind: STRATEGY_STATES[detail] } } : {},
      },
    },
    close: {
      type: 'follow-ups-closed',
      followUps: [{ kind: value, cluster, scope: detail || undefined }],
    },
    ended: { reason: failure },
    downtime: { type: 'paused', actor: 'moveout', downSince: since },
  };
  // The schema drops the fields that an event does not have.
  return { type, cluster, outcome: value, reason: detail, file: 'a.zip', ...events[type] };
}

const expand = (step: string): string[] => SEQUENCES[step]?.split(', ').flatMap(expand) ?? [step];

/** Plays a script, and derives the status at 10:30. An operation's IDs are the minute in which it began. */
export function playScript(script: string) {
  const [steps = '', variants = ''] = script.split(/: ?/).reverse();
  let request = foldEventBodies([], combine(SPECS, variants));
  let migration = 0;
  let position = 0;
  let hasInternalError = false;
  const observations: MigrationObservation[] = [];
  for (const [minute, step] of ['approved', ...splitList(steps)].entries())
    for (const words of expand(step).map((part) => part.split(' '))) {
      if (step === 'next') migration += 1;
      else if (step === 'previous') migration -= 1;
      else if (step === 'crash') hasInternalError = true;
      else if (step === 'primary') position = -1;
      else if (words[0] === 'see') observations[migration] = combine(OBSERVATIONS, words.slice(1).join(', '));
      else {
        const { clusters } = getMigration(request, migration);
        const at = atMinute(minute).toISOString();
        const event = eventSchema.parse({
          at,
          actor: GRACE,
          migration,
          clusters,
          taskId: minute,
          clusterId: minute,
          ...toEvent(words, clusters.at(position) ?? ''),
        });
        request = applyEvent(request, buildEvent(event, event.actor, at));
      }
    }
  const context = { ...UNRESTRICTED_SCHEDULE, now: atMinute(30), approvalTtlMs: 0 };
  return {
    request,
    status: deriveRequestStatus(request, { migrations: observations, hasInternalError }, context),
  };
}
