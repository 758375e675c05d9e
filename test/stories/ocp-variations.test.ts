/**
 * Each case is a plausible way in which a real OCP differs from the simulator. None may end in a dead end.
 *
 * A trial drives the real Slack listeners in virtual time. `migrate` requests and approves the migration of `payments`
 * from OCP hz to OCP sh, and `decide` clicks a button. Both return the status once the request has ended or needs someone.
 * `payments` has two backup strategies, one for the cluster and one for a tenant.
 *
 * The keys of `ocp` are patterns for the end of `<OCP> <method> <path>`. A trial fails if one of them has no effect.
 */

import { describe, expect, it } from 'vitest';
import type { ActionKind } from '../../src/domain/events/events.ts';
import type { ProblemCode } from '../../src/domain/status/problem.ts';
import { EXAMPLE_PASSWORD } from '../support/ocp/example-secrets.ts';
import { FIELDS, NO_TARGET } from '../support/slack/ids.ts';
import {
  type ApiData,
  delayBySeconds,
  failPrecheck,
  patchData,
  patchRows,
  type Responder,
  rejectWith,
  replaceRows,
  respondIf,
  respondWith,
  type Variation,
} from '../support/stories/ocp-variation.ts';
import { type Conditions, runTrial, type Trial } from '../support/stories/trial.ts';
import { MINUTE, sleep } from '../support/system/virtual-time.ts';

const TASK = 'instances/\\d+';
const STRATEGY = 'GET .*backupStrategy';
const CLUSTER_STRATEGY_CALL = 'GET .*clusters/\\d+/backup/config/backupStrategy';
const PROXIED = [{ migrations: ['payments'], isProxied: true }] as const;

const forbid = rejectWith(403, 'IAM11000', 'No permission.');
const failWithException = rejectWith(500, '0', 'Unhandled exception.');
const rejectProxyro = rejectWith(400, 'OBE11406', 'Wrong proxyro account.');
/** Responds from 15 seconds after the move-out was accepted. */
const respondAfterMoveOut = (respond: Responder) =>
  respondIf(({ secondsSince }) => secondsSince('moveOut') > 15, respond);
/** Responds for 100 seconds after the takeover was accepted. */
const respondRightAfterTakeover = (respond: Responder) =>
  respondIf(({ secondsSince }) => secondsSince('takeOver') >= 0 && secondsSince('takeOver') < 100, respond);
/** Adds the password that the simulator needs, as if OCP needed none. */
const supplyProxyro: Responder = ({ body, forward }) =>
  forward({ ...body, proxyroPassword: EXAMPLE_PASSWORD });
const patchSubtasks = (changes: ApiData) =>
  patchData(({ subtasks }) => ({
    subtasks: subtasks.map((subtask: ApiData) => ({ ...subtask, ...changes })),
  }));
/** Responds where the simulator would say that there is no strategy. */
const respondIfNoStrategy =
  (respond: Responder): Responder =>
  async (call) =>
    (await call.forward()).data ? undefined : respond(call);

/** Keeps listing the rows of `payments` that are gone, for this long after the move-out began. */
function keepListing(seconds: number, changes: ApiData = {}): Responder {
  let lastSeen: ApiData[] = [];
  const addLastSeen = replaceRows((rows) => {
    const listed = rows.filter(({ name }) => name.startsWith('payments'));
    if (listed.length === 0) return [...rows, ...lastSeen.map((row) => ({ ...row, ...changes }))];
    lastSeen = listed;
    return rows;
  });
  return respondIf(({ secondsSince }) => secondsSince('moveOut') < seconds, addLastSeen);
}

/** Expects `payments` and its strategies in the target, its hosts gone from the source, and no false report of an outage. */
function expectMigrated({ getStatus, hz, sh, world }: Trial, strategyCount = 2): void {
  expect(getStatus()).toMatchObject({ phase: 'completed', problems: [] });
  expect(sh.state().clusters.at(-1)).toMatchObject({ name: 'payments', status: 'RUNNING' });
  expect(sh.state().backups).toHaveLength(strategyCount);
  expect(hz.state().hosts.filter(({ name }) => name.startsWith('payments'))).toEqual([]);
  // No case takes an OCP off the network.
  expect(JSON.stringify(world.slack.messages)).not.toContain('is unreachable');
}

describe('a migration', () => {
  it.each<[string, Conditions]>([
    ['an OBProxy is linked', { requests: PROXIED }],
    ['both OCPs are V4.4.1', { ocp: { info: () => ({ buildVersion: '4.4.1-20260209120000' }) } }],
    ['it is the last cluster, and the target is empty', { isTargetEmpty: true, isSourceBare: true }],
    ['it is the last cluster of V4.3.3', { isSourceBare: true, sourceVersion: '4.3.3' }],
    ['the lists are slow', { ocp: { 'clusters|hosts': delayBySeconds(4) } }],
    [
      'calls are rate-limited',
      {
        ocp: {
          [TASK]: respondIf(
            ({ secondsSince }) => secondsSince('moveOut') < 5,
            rejectWith(429, '0', 'Too many.'),
          ),
        },
      },
    ],

    ['the precheck is slow', { ocp: { PreCheck: delayBySeconds(8) } }],
    ['no proxyro password is needed', { ocp: { 'PreCheck|takeOver': supplyProxyro } }],
    [
      'the precheck objects to the source until the move-out',
      {
        ocp: {
          PreCheck: (call) =>
            call.secondsSince('moveOut') < 0
              ? rejectWith(400, 'OBE11051', 'It is in OCP hz.')()
              : supplyProxyro(call),
          takeOver: supplyProxyro,
        },
      },
    ],
    [
      'the precheck only warns',
      { ocp: { PreCheck: patchData(() => ({ result: { valid: true, messages: ['Take care.'] } })) } },
    ],
    ['SSH credentials are not listed', { ocp: { credentials: () => '<html>' } }],

    ['the move-out returns no task', { ocp: { moveOut: ({ forward }) => forward().then(respondWith()) } }],
    [
      'the move-out leaves its hosts',
      { ocp: { moveOut: ({ body, forward }) => forward({ ...body, deleteHostIds: [] }) } },
    ],
    [
      'the hosts are not idle yet',
      {
        sourceVersion: '4.3.3',
        ocp: {
          batchDelete: respondIf(
            ({ secondsSince }) => secondsSince('moveOut') < 60,
            rejectWith(400, 'CMP07004', 'In use.'),
          ),
        },
      },
    ],
    [
      'hosts are deleted slowly',
      { ocp: { 'hz .*hosts': keepListing(200, { status: 'DELETING', services: null }) } },
    ],
    [
      'hosts list no agent',
      {
        ocp: {
          hosts: patchRows(({ services }) => ({
            services: services.filter(({ type }: ApiData) => type !== 'OCP_AGENT'),
          })),
        },
      },
    ],
    [
      'an unrelated host has no name',
      { ocp: { 'sh .*hosts': patchRows(({ id }) => id === 1 && { name: '' }) } },
    ],

    [
      'the source always keeps a record',
      {
        ocp: {
          'hz .*ob/clusters': keepListing(Infinity, { status: 'MOVED_OUT', obClusterId: null, zones: null }),
        },
      },
    ],
    ['the cluster list lags', { ocp: { 'hz .*ob/clusters': keepListing(80) } }],
    ['the cluster list has no servers', { ocp: { 'ob/clusters': patchRows(() => ({ zones: [] })) } }],
    [
      'the cluster is busy after its takeover',
      {
        ocp: {
          'sh .*ob/clusters': respondRightAfterTakeover(
            patchRows(({ status }) => status === 'RUNNING' && { status: 'OPERATING' }),
          ),
        },
      },
    ],

    ['subtasks have other names', { ocp: { [TASK]: patchSubtasks({ name: '任务' }) } }],
    ['a subtask has an odd field', { ocp: { [TASK]: patchSubtasks({ parallelIdx: 0.5 }) } }],
    ['tasks are unreadable', { ocp: { [TASK]: respondWith({ id: 'odd' }) } }],
    [
      'the task loses its cluster',
      { ocp: { [`hz .*${TASK}`]: respondAfterMoveOut(patchData(() => ({ clusterId: null }))) } },
    ],
    [
      'the tasks disappear',
      { ocp: { 'hz .*instances.*': respondAfterMoveOut(rejectWith(404, 'OBE11001', 'No such cluster.')) } },
    ],
    ['the task becomes forbidden', { ocp: { [`hz .*${TASK}`]: respondAfterMoveOut(forbid) } }],

    [
      'a missing strategy is an empty record',
      { ocp: { [STRATEGY]: respondIfNoStrategy(respondWith({ physical: false })) } },
    ],
    [
      'a missing strategy is not found',
      { ocp: { [STRATEGY]: respondIfNoStrategy(rejectWith(404, 'COM10002', 'No record.')) } },
    ],
    ['a missing strategy is an error', { ocp: { [STRATEGY]: respondIfNoStrategy(failWithException) } }],
    [
      'the tenants appear late',
      { ocp: { 'sh .*tenants': respondRightAfterTakeover(replaceRows(() => [])) } },
    ],
  ])('succeeds without help if %s', (_, conditions) =>
    runTrial(conditions, async (trial) => {
      await trial.migrate();

      expectMigrated(trial);
    }),
  );

  it("succeeds without help if each task takes 15 minutes, during which the cluster's record lacks most fields", () => {
    const sparse = patchRows(
      ({ status }) => /ING(OUT|OVER)/.test(status) && { zones: null, type: null, obClusterId: null },
    );
    return runTrial({ ocp: { 'ob/clusters': sparse } }, async (trial) => {
      trial.on('move-out-sent', { do: 'slow-subtask', seconds: 14 * 60 });
      trial.on('takeover-sent', { do: 'slow-subtask', seconds: 14 * 60 });

      await trial.migrate();

      expectMigrated(trial);
    });
  });

  it.each<[string, Conditions]>([
    [
      'it has no thresholds',
      { ocp: { [CLUSTER_STRATEGY_CALL]: patchData(() => ({ obBackupThresholdConfig: null })) } },
    ],
    ["the source is V4.2.2, which has no API for a tenant's", { sourceVersion: '4.2.2' }],
    [
      'it is only a summary',
      {
        ocp: {
          [`hz ${CLUSTER_STRATEGY_CALL}`]: respondWith({ backupEnabled: true, tenantBackupStrategyList: [] }),
        },
      },
    ],
  ])(
    'recreates one strategy, and leaves a follow-up for the other, which cannot be read because %s',
    (_, conditions) =>
      runTrial(conditions, async (trial) => {
        const { followUps } = await trial.migrate();

        expectMigrated(trial, 1);
        expect(followUps.map(({ kind }) => kind)).toContainEqual(expect.stringMatching(/^backups-/));
      }),
  );
});

describe('the form', () => {
  it.each<[string, Variation]>([
    ['IDC', { PreCheck: failPrecheck('The IDC of zone1 differs.') }],
    [
      'allowlist',
      { PreCheck: rejectWith(500, 'OBE11101', 'Check the password, the allowlist and the network.') },
    ],
    ['permission', { PreCheck: forbid }],
    ['exception', { PreCheck: failWithException }],
    ['host type', { hostTypes: replaceRows(() => []) }],
  ])(
    'names the %s as the reason why the target cannot take the cluster, which migrates once that is fixed',
    (cause, ocp) =>
      runTrial({ ocp }, async (trial) => {
        expect(await trial.complete(await trial.openForm())).toContain(cause);

        trial.variation.end();
        await trial.migrate();
        expectMigrated(trial);
      }),
  );

  it.each(['The config URL points to a different OCP.', 'Uninstall the agent on 10.20.1.11 first.'])(
    'quotes the unknown objection "%s", and leads to a move-out without a target',
    (objection) =>
      runTrial({ ocp: { PreCheck: failPrecheck(objection) } }, async (trial) => {
        // The advice is to select None as the Target OCP.
        const form = await trial.openForm();
        expect(await trial.complete(form)).toMatch(new RegExp(`${objection}.*None.*Target OCP`, 's'));

        await form.select(FIELDS.target, NO_TARGET);
        await trial.slack.settle();
        await trial.submitModal(form);
        expect((await trial.decide('approve')).clusters).toMatchObject([{ phase: 'moved-out' }]);
      }),
  );
});

describe('a migration that needs an operator', () => {
  it.each<{ title: string; ocp: Variation; code: ProblemCode; button: ActionKind }>([
    {
      title: 'is blocked by a forbidden move-out',
      ocp: { moveOut: forbid },
      code: 'rejected',
      button: 'retry-blocked',
    },
    {
      title: 'blames the SSH credential if the takeover cannot add a host',
      ocp: { takeOver: rejectWith(400, 'CMP07026', 'Cannot add the host.') },
      code: 'credentials-rejected',
      button: 'retry',
    },
    {
      title: 'reports a plain rejection if the takeover finds an old agent',
      ocp: { takeOver: rejectWith(400, 'CMP07012', 'Uninstall the agent.') },
      code: 'rejected',
      button: 'retry',
    },
    {
      title: 'blames the proxyro password if only the takeover, and not the precheck, demands it',
      ocp: { PreCheck: supplyProxyro, takeOver: rejectProxyro },
      code: 'credentials-rejected',
      button: 'retry',
    },
  ])('$title, and succeeds with a retry once that is fixed', ({ ocp, code, button }) =>
    runTrial({ ocp }, async (trial) => {
      expect((await trial.migrate()).problems).toMatchObject([{ code }]);

      trial.variation.end();
      await trial.decide(button);

      expectMigrated(trial);
    }),
  );

  it('stalls on hosts that stay DELETING forever, and succeeds with Take Over Anyway', () =>
    runTrial(
      { ocp: { 'hz .*hosts': keepListing(Infinity, { status: 'DELETING', services: [] }) } },
      async (trial) => {
        expect((await trial.migrate()).problems).toMatchObject([{ code: 'hosts-not-deleted' }]);

        await trial.decide('take-over-anyway');

        expectMigrated(trial);
      },
    ));

  it.each<{ title: string; ocp: Variation; code: ProblemCode }>([
    { title: 'blames the clocks for a failed clock check', ocp: {}, code: 'clock-skew' },
    {
      title: 'reports only a failed task for a failed clock check whose task is unreadable',
      ocp: { [`sh .*${TASK}`]: respondWith({ id: 'odd' }) },
      code: 'task-failed',
    },
  ])('$title, and succeeds with Retry once the check passes', ({ ocp, code }) =>
    runTrial({ ocp }, async (trial) => {
      await trial.sh.setBehavior({ checksClocks: true });
      expect((await trial.migrate()).problems).toMatchObject([{ code }]);

      await trial.sh.setBehavior({ checksClocks: false });
      await trial.decide('retry');

      expectMigrated(trial);
    }),
  );

  it("names the setting to fix if the source rejects Moveout's login, and resumes by itself once that works", () =>
    runTrial(
      { ocp: { 'hz .*': respondAfterMoveOut(rejectWith(401, 'IAM10001', 'Wrong password.')) } },
      async (trial) => {
        await trial.migrate();
        expect(trial.readCard()).toContain('OCP_HZ_PASSWORD');

        trial.variation.end();
        await sleep(8 * MINUTE);
        expectMigrated(trial);
      },
    ));

  it('can be rolled back although the target lists the cluster with an unknown status', () => {
    const record = { id: 5, name: 'payments', obClusterId: 1001, type: 'PRIMARY', status: 'ODD' };
    const addRecord = respondIf(
      ({ secondsSince }) => secondsSince('moveOut') > 0,
      replaceRows((rows) => [...rows, record]),
    );
    return runTrial({ ocp: { 'sh .*ob/clusters': addRecord } }, async ({ migrate, decide }) => {
      expect((await migrate()).problems).toMatchObject([{ code: 'ocp-inconclusive' }]);

      // The confirmation names the target, and the operator goes on without its answer.
      expect((await decide('roll-back')).phase).toBe('rolled-back');
    });
  });

  it('recommends Retry if the target rejects the cluster and an old record blocks its return', () => {
    const ocp = {
      'sh .*takeOver': failWithException,
      'hz .*PreCheck': rejectWith(400, 'OBE11034', 'It already exists.'),
    };
    return runTrial({ requests: PROXIED, ocp }, async ({ migrate, decide, variation }) => {
      // The source retains a record for the cluster's OBProxy, and its precheck objects to that record.
      await migrate();
      expect(await decide('roll-back')).toMatchObject({
        problems: [{ code: 'record-exists' }],
        recommendedAction: 'retry',
      });

      // Someone deletes the record, and Retry continues the rollback.
      variation.end();
      expect((await decide('retry')).phase).toBe('rolled-back');
    });
  });
});

describe.each([
  { target: 'an otherwise empty target', isTargetEmpty: true },
  { target: 'a target with other clusters', isTargetEmpty: false },
])(
  'after a rolled-back takeover whose hosts still name the cluster in $target, Moveout',
  ({ isTargetEmpty }) => {
    /** Runs a script once the takeover has failed, and its cause is fixed. The script must get the cluster migrated. */
    function runAfterFailure(script: (trial: Trial) => Promise<void>) {
      const services = [{ type: 'OB_CLUSTER', name: 'payments:1001' }];
      const host = { id: 77, name: 'payments-a1', innerIpAddress: '10.20.1.11', status: 'ONLINE', services };
      const addHost = respondIf(
        ({ secondsSince }) => secondsSince('takeOver') > 0,
        replaceRows((rows) => [...rows, host]),
      );
      return runTrial({ isTargetEmpty, ocp: { 'sh .*hosts': addHost } }, async (trial) => {
        const { sh, world } = trial;
        // The check is turned on once the task exists, so that OCP still allows a rollback.
        world.journal.subscribe((entry) => {
          const isAccepted = entry.kind === 'event' && entry.event.type === 'operation-accepted';
          if (isAccepted && sh.state().tasks[0]?.record.status === 'RUNNING') {
            void sh.setBehavior({ checksClocks: true });
          }
        });
        expect((await trial.migrate()).problems).toMatchObject([{ code: 'clock-skew' }]);
        await sh.setBehavior({ checksClocks: false });

        await script(trial);

        // A host that names an unlisted cluster must not be taken for a sign that Moveout's user cannot see it.
        expect(JSON.stringify(world.slack.messages)).not.toContain('permissions');
        expectMigrated(trial);
      });
    }

    it('retries a takeover that was rolled back in the console', () =>
      runAfterFailure(async ({ world, getStatus, decide }) => {
        // The takeover is the target's first task, which has the ID 1001.
        await world.network.send(
          'sh',
          { method: 'POST', path: '/api/v2/tasks/instances/1001/rollback' },
          MINUTE,
        );
        await sleep(3 * MINUTE);
        expect(getStatus().problems).toMatchObject([{ code: 'task-rolled-back' }]);

        await decide('retry');
      }));

    it('returns the cluster, and migrates it with a second request', () =>
      runAfterFailure(async ({ decide, migrate, closeFollowUps }) => {
        expect(await decide('roll-back')).toMatchObject({
          phase: 'rolled-back',
          clusters: [{ management: { kind: 'managed', ocps: ['hz'] } }],
        });

        // Open follow-ups would keep the cluster out of another request.
        await closeFollowUps('first-backup');
        await closeFollowUps('credential-import');
        await migrate();
      }));
  },
);
