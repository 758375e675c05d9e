/** Each row is a plausible way in which a real OCP differs from the simulator. None may end in a dead end. */
import { describe, expect, it } from 'vitest';
import type { ActionKind } from '../../src/domain/events/events.ts';
import type { ProblemCode } from '../../src/domain/status/problem.ts';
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
import { type Conditions, PASSWORD, runTrial, type Trial } from '../support/stories/trial.ts';
import { MINUTE, sleep } from '../support/system/virtual-time.ts';

const TASK = 'instances/\\d+';
const STRATEGY = 'GET .*backupStrategy';
const CLUSTER_STRATEGY = 'GET .*clusters/\\d+/backup/config/backupStrategy';
const PROXIED = [{ migrations: ['payments'], isProxied: true }] as const;

const forbid = rejectWith(403, 'IAM11000', 'No permission.');
const crash = rejectWith(500, '0', 'Unhandled exception.');
const rejectProxyro = rejectWith(400, 'OBE11406', 'Wrong proxyro account.');
const afterMoveOut = (respond: Responder) =>
  respondIf(({ secondsSince }) => secondsSince('moveOut') > 15, respond);
const rightAfterTakeover = (respond: Responder) =>
  respondIf(({ secondsSince }) => secondsSince('takeOver') >= 0 && secondsSince('takeOver') < 100, respond);
const supplyProxyro: Responder = ({ body, forward }) => forward({ ...body, proxyroPassword: PASSWORD });
const patchSubtasks = (changes: ApiData) =>
  patchData(({ subtasks }) => ({
    subtasks: subtasks.map((subtask: ApiData) => ({ ...subtask, ...changes })),
  }));
const withoutStrategy =
  (respond: Responder): Responder =>
  async (call) =>
    (await call.forward()).data ? undefined : respond(call);

/** Keeps listing the rows of `payments` that are gone, for this long after the move-out began. */
function linger(seconds: number, changes: ApiData = {}): Responder {
  let lastSeen: ApiData[] = [];
  const addLastSeen = replaceRows((rows) => {
    const listed = rows.filter(({ name }) => name.startsWith('payments'));
    if (listed.length === 0) return [...rows, ...lastSeen.map((row) => ({ ...row, ...changes }))];
    lastSeen = listed;
    return rows;
  });
  return respondIf(({ secondsSince }) => secondsSince('moveOut') < seconds, addLastSeen);
}

function expectMigrated({ getStatus, hz, sh, world }: Trial, strategyCount = 2): void {
  expect(getStatus()).toMatchObject({ phase: 'completed', problems: [] });
  expect(sh.state().clusters.at(-1)).toMatchObject({ name: 'payments', status: 'RUNNING' });
  expect(sh.state().backups).toHaveLength(strategyCount);
  expect(hz.state().hosts.filter(({ name }) => name.startsWith('payments'))).toEqual([]);
  // No row takes an OCP off the network.
  expect(JSON.stringify(world.slack.messages)).not.toContain('is unreachable');
}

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
    'the precheck notices the source',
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
    { ocp: { 'hz .*hosts': linger(200, { status: 'DELETING', services: null }) } },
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
      ocp: { 'hz .*ob/clusters': linger(Infinity, { status: 'MOVED_OUT', obClusterId: null, zones: null }) },
    },
  ],
  ['the cluster list lags', { ocp: { 'hz .*ob/clusters': linger(80) } }],
  ['the cluster list has no servers', { ocp: { 'ob/clusters': patchRows(() => ({ zones: [] })) } }],
  [
    'the cluster is busy after its takeover',
    {
      ocp: {
        'sh .*ob/clusters': rightAfterTakeover(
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
    { ocp: { [`hz .*${TASK}`]: afterMoveOut(patchData(() => ({ clusterId: null }))) } },
  ],
  [
    'the tasks disappear',
    { ocp: { 'hz .*instances.*': afterMoveOut(rejectWith(404, 'OBE11001', 'No such cluster.')) } },
  ],
  ['the task becomes forbidden', { ocp: { [`hz .*${TASK}`]: afterMoveOut(forbid) } }],

  [
    'a missing strategy is an empty record',
    { ocp: { [STRATEGY]: withoutStrategy(respondWith({ physical: false })) } },
  ],
  [
    'a missing strategy is not found',
    { ocp: { [STRATEGY]: withoutStrategy(rejectWith(404, 'COM10002', 'No record.')) } },
  ],
  ['a missing strategy is an error', { ocp: { [STRATEGY]: withoutStrategy(crash) } }],
  ['the tenants appear late', { ocp: { 'sh .*tenants': rightAfterTakeover(replaceRows(() => [])) } }],
])('migrates without help if %s', (_, conditions) =>
  runTrial(conditions, async (trial) => {
    await trial.migrate();
    expectMigrated(trial);
  }),
);

it('migrates without help if each task takes 15 minutes, during which the record is sparse', () => {
  const sparse = patchRows(
    ({ status }) => /ING(OUT|OVER)/.test(status) && { zones: null, type: null, obClusterId: null },
  );
  return runTrial({ ocp: { 'ob/clusters': sparse } }, async (trial) => {
    for (const sent of ['move-out-sent', 'takeover-sent'] as const)
      trial.on(sent, { do: 'slow-subtask', seconds: 840 });
    await trial.migrate();
    expectMigrated(trial);
  });
});

it.each<[string, Conditions]>([
  [
    'it has no thresholds',
    { ocp: { [CLUSTER_STRATEGY]: patchData(() => ({ obBackupThresholdConfig: null })) } },
  ],
  ['the source is V4.2.2', { sourceVersion: '4.2.2' }],
  [
    'it is only a summary',
    {
      ocp: { [`hz ${CLUSTER_STRATEGY}`]: respondWith({ backupEnabled: true, tenantBackupStrategyList: [] }) },
    },
  ],
])('reports a strategy that cannot be read because %s', (_, conditions) =>
  runTrial(conditions, async (trial) => {
    const { followUps } = await trial.migrate();
    expectMigrated(trial, 1);
    expect(followUps.map(({ kind }) => kind)).toContainEqual(expect.stringMatching(/^backups-/));
  }),
);

it.each<[string, Variation]>([
  ['IDC', { PreCheck: failPrecheck('The IDC of zone1 differs.') }],
  [
    'allowlist',
    { PreCheck: rejectWith(500, 'OBE11101', 'Check the password, the allowlist and the network.') },
  ],
  ['permission', { PreCheck: forbid }],
  ['exception', { PreCheck: crash }],
  ['host type', { hostTypes: replaceRows(() => []) }],
])('names the %s in the form, and migrates once that is fixed', (cause, ocp) =>
  runTrial({ ocp }, async (trial) => {
    expect(await trial.complete(await trial.openForm())).toContain(cause);
    trial.variation.end();
    await trial.migrate();
    expectMigrated(trial);
  }),
);

it.each(['The config URL points to a different OCP.', 'Uninstall the agent on 10.20.1.11 first.'])(
  'quotes the objection "%s", and leads to a move-out without a target',
  (objection) =>
    runTrial({ ocp: { PreCheck: failPrecheck(objection) } }, async (trial) => {
      const form = await trial.openForm();
      expect(await trial.complete(form)).toMatch(new RegExp(`${objection}.*None.*Target OCP`, 's'));
      await form.select(FIELDS.target, NO_TARGET);
      await trial.slack.settle();
      await trial.submit(form);
      expect((await trial.decide('approve')).clusters).toMatchObject([{ phase: 'moved-out' }]);
    }),
);

it.each<[string, Variation, ProblemCode, ActionKind]>([
  ['a forbidden move-out', { moveOut: forbid }, 'rejected', 'retry-blocked'],
  [
    'a wrong SSH setup',
    { takeOver: rejectWith(400, 'CMP07026', 'Cannot add the host.') },
    'credentials-rejected',
    'retry',
  ],
  ['an old agent', { takeOver: rejectWith(400, 'CMP07012', 'Uninstall the agent.') }, 'rejected', 'retry'],
  [
    'hosts that stay DELETING',
    { 'hz .*hosts': linger(Infinity, { status: 'DELETING', services: [] }) },
    'hosts-not-deleted',
    'take-over-anyway',
  ],
  [
    'a late demand for the proxyro password',
    { PreCheck: supplyProxyro, takeOver: rejectProxyro },
    'credentials-rejected',
    'retry',
  ],
])('recovers from %s with a button', (_, ocp, code, button) =>
  runTrial({ ocp }, async (trial) => {
    expect((await trial.migrate()).problems).toMatchObject([{ code }]);
    if (button !== 'take-over-anyway') trial.variation.end();
    await trial.decide(button);
    expectMigrated(trial);
  }),
);

it.each<[string, Variation, ProblemCode]>([
  ['readable', {}, 'clock-skew'],
  ['unreadable', { [`sh .*${TASK}`]: respondWith({ id: 'odd' }) }, 'task-failed'],
])('recovers from a failed clock check with Retry if its task is %s', (_, ocp, code) =>
  runTrial({ ocp }, async (trial) => {
    await trial.sh.setBehavior({ checksClocks: true });
    expect((await trial.migrate()).problems).toMatchObject([{ code }]);
    await trial.sh.setBehavior({ checksClocks: false });
    await trial.decide('retry');
    expectMigrated(trial);
  }),
);

it('says that the login was rejected after a change of password, and resumes once it works', () =>
  runTrial(
    { ocp: { 'hz .*': afterMoveOut(rejectWith(401, 'IAM10001', 'Wrong password.')) } },
    async (trial) => {
      await trial.migrate();
      expect(trial.readCard()).toContain('OCP_HZ_PASSWORD');
      trial.variation.end();
      await sleep(8 * MINUTE);
      expectMigrated(trial);
    },
  ));

describe.each([true, false])(
  'after a rolled-back takeover whose hosts still name the cluster (empty target: %s)',
  (isTargetEmpty) => {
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
          if (isAccepted && sh.state().tasks[0]?.record.status === 'RUNNING')
            void sh.setBehavior({ checksClocks: true });
        });
        expect((await trial.migrate()).problems).toMatchObject([{ code: 'clock-skew' }]);
        await sh.setBehavior({ checksClocks: false });
        await script(trial);
        expect(JSON.stringify(world.slack.messages)).not.toContain('permissions');
        expectMigrated(trial);
      });
    }

    it('retries a takeover that was rolled back in the console', () =>
      runAfterFailure(async ({ world, getStatus, decide }) => {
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
        await closeFollowUps('first-backup');
        await closeFollowUps('credential-import');
        await migrate();
      }));
  },
);

it('returns a cluster without a target that gives no clear answer, if an operator overrides that', () => {
  const record = { id: 5, name: 'payments', obClusterId: 1001, type: 'PRIMARY', status: 'ODD' };
  const addRecord = respondIf(
    ({ secondsSince }) => secondsSince('moveOut') > 0,
    replaceRows((rows) => [...rows, record]),
  );
  return runTrial({ ocp: { 'sh .*ob/clusters': addRecord } }, async ({ migrate, decide }) => {
    expect((await migrate()).problems).toMatchObject([{ code: 'ocp-inconclusive' }]);
    expect((await decide('roll-back')).phase).toBe('rolled-back');
  });
});

it('recommends Retry if the target rejects the cluster and an old record blocks its return', () => {
  const ocp = { 'sh .*takeOver': crash, 'hz .*PreCheck': rejectWith(400, 'OBE11034', 'It already exists.') };
  return runTrial({ requests: PROXIED, ocp }, async ({ migrate, decide, variation }) => {
    await migrate();
    expect(await decide('roll-back')).toMatchObject({
      problems: [{ code: 'record-exists' }],
      recommendedAction: 'retry',
    });
    variation.end();
    expect((await decide('retry')).phase).toBe('rolled-back');
  });
});
