import { assert, expect, it } from 'vitest';
import {
  getFormTakeoverPrompts,
  hasCanary,
  listBlockers,
  toFormValues,
  toRequestSpec,
} from '../../../../src/slack/form/model.ts';
import { renderForm } from '../../../../src/slack/form/view.ts';
import { createTestCalendar } from '../../../support/domain/calendars.ts';
import { buildClusterFacts, buildExampleHost } from '../../../support/domain/clusters.ts';
import { buildForm } from '../../../support/views/forms.ts';

const orders = buildClusterFacts({ proxyClusters: ['odp'] });
const migrations = [[orders], [buildClusterFacts({ name: 'crm', hosts: [] })]];
const values = {
  reason: 'Change 4812',
  approvers: ['W0GRACE', 'S0DBA'],
  start: { kind: 'at', at: '2026-11-03T01:00:00Z' } as const,
  target: '-',
  pauseAfterFirst: true,
  retainedHosts: ['10.0.0.2'],
};
const form = buildForm(migrations, undefined, { values });

it("prefills an earlier request's choices, except for a past start", () => {
  expect(toFormValues(toRequestSpec(form), form.now)).toEqual(values);
  expect(toFormValues(toRequestSpec(form), new Date('2026-11-04')).start).toBeUndefined();
  expect(JSON.stringify(renderForm(form).view)).toMatch(
    /initial_users":\["W0GRACE"\].*"initial_date_time":1793667600\b/,
  );
});

it.each([true, false])(
  'prefills boxes as they were (%s), but retains no online host with a target',
  (isChecked) => {
    const chosen = {
      ...values,
      target: 'sh',
      pauseAfterFirst: isChecked,
    };
    const spec = toRequestSpec(buildForm(migrations, 'sh', { values: chosen }));
    expect(toFormValues(spec, form.now)).toEqual({ ...chosen, retainedHosts: [] });
  },
);

it.each([
  { hasMoveOutOptions: true, proxyClusters: ['odp'], keepClusterInfo: true },
  { hasMoveOutOptions: true, proxyClusters: undefined, keepClusterInfo: true },
  { hasMoveOutOptions: true, proxyClusters: [], keepClusterInfo: undefined },
  { hasMoveOutOptions: false, proxyClusters: ['odp'], keepClusterInfo: undefined },
  { hasMoveOutOptions: false, proxyClusters: undefined, keepClusterInfo: undefined },
])(
  'retains addresses ($keepClusterInfo) for the OBProxies $proxyClusters if the source can ($hasMoveOutOptions)',
  ({ hasMoveOutOptions, proxyClusters, keepClusterInfo }) => {
    const facts = buildClusterFacts({ proxyClusters }, { hasMoveOutOptions });

    expect(toRequestSpec(buildForm([[facts]], 'sh')).keepClusterInfo).toBe(keepClusterInfo);
  },
);

it.each([
  { password: 'omitted', clustersWithoutProxyro: ['crm:1002'], proxied: ['orders:1002'] },
  { password: 'entered', clustersWithoutProxyro: [], proxied: ['orders:1002', 'crm:1002'] },
])(
  'asks only about the remaining clusters, and records which may be proxied if an optional password is $password',
  ({ clustersWithoutProxyro, proxied }) => {
    const { takeoverRequirements } = buildForm(migrations, 'sh');
    assert(takeoverRequirements);
    const prompt = (...clusters: string[]) =>
      ({ account: 'proxyro@sys', clusters, isRequired: false }) as const;
    const reduced = {
      ...form,
      values: { ...values, clustersWithoutProxyro, hasOwnPasswords: true },
      takeoverRequirements: {
        ...takeoverRequirements,
        proxied: ['orders:1002', 'gone:1'],
        unlinked: ['crm:1002', 'gone:2'],
        passwords: [prompt('orders:1002', 'crm:1002', 'gone:1'), prompt('gone:2')],
        newHosts: ['10.0.0.2'],
      },
    };
    expect(getFormTakeoverPrompts(reduced)?.passwords).toMatchObject([
      { clusters: ['orders:1002'], isRequired: true },
      { clusters: ['crm:1002'], isRequired: false },
    ]);
    const spec = toRequestSpec(reduced);
    expect(spec).toMatchObject({ proxied });
    expect(spec.migrations.flat().map(({ addsHosts }) => addsHosts)).toEqual([true, undefined]);
  },
);

it.each([
  [[6], false],
  [[1, 4], false],
  [[1, 5], true],
])('decides whether to pause after the first of migrations with %j clusters (%s)', (sizes, expected) => {
  expect(hasCanary(buildForm(sizes.map((size) => Array(size).fill(orders))))).toBe(expected);
});

it('records the off-peak hours, and warns about a shared host only if its other cluster is not selected', () => {
  const calendar = { ...createTestCalendar('Mon-Sun 22:00-05:00'), timezone: 'Asia/Shanghai' };
  const sharing = buildClusterFacts({
    hosts: [buildExampleHost(1, [{ type: 'OB_CLUSTER', name: 'crm:1002' }])],
  });
  const spec = toRequestSpec({
    ...form,
    migrations: migrations.with(0, [sharing]),
    schedulePolicy: { calendar, approvalTtlMs: 0 },
  });
  expect(spec.hours).toEqual({ timezone: 'Asia/Shanghai', offPeak: calendar.offPeak });
  expect(spec.migrations[0]).toMatchObject([{ warnings: [] }]);
  expect(toRequestSpec(buildForm([[sharing]])).migrations).toMatchObject([[{ warnings: [{}] }]]);
});

it('finds a blocker in any cluster of a migration', () => {
  expect(listBlockers([orders, buildClusterFacts({ status: 'OPERATING' }), orders])).toHaveLength(1);
});

it.each([
  { takeover: 'by a target', target: 'sh' },
  { takeover: 'by hand', target: undefined },
])('retains a host that has gone offline since the earlier request (takeover $takeover)', ({ target }) => {
  const hosts = [buildExampleHost(1), buildExampleHost(2)];
  const earlier = buildForm([[buildClusterFacts({ hosts })]], target);
  const prefilled = { ...earlier.values, ...toFormValues(toRequestSpec(earlier), earlier.now) };
  const current = buildClusterFacts({ hosts: hosts.with(1, { ...buildExampleHost(2), status: 'OFFLINE' }) });

  const spec = toRequestSpec(buildForm([[current]], target, { values: prefilled }));

  expect(spec.migrations).toMatchObject([[{ hostsToDelete: [{ id: 1 }], retainedHosts: [{ id: 2 }] }]]);
});

it('pauses a large request by default if the earlier form did not ask about a pause', () => {
  const earlier = buildForm([[orders]]);
  const prefilled = { ...earlier.values, ...toFormValues(toRequestSpec(earlier), earlier.now) };

  expect(hasCanary(buildForm(Array(6).fill([orders]), undefined, { values: prefilled }))).toBe(true);
});

it.each([
  { target: 'sh', needsFirstBackup: true },
  { target: undefined, needsFirstBackup: undefined },
])(
  'warns about first backups only while V4.3.5 is the chosen target: $target',
  ({ target, needsFirstBackup }) => {
    const cluster = buildClusterFacts({}, { backupStrategies: [{ scope: 'app', isKeyMissing: false }] });
    const backupSupport = { hasTenantStrategyApi: true, needsFirstBackups: true };
    const spec = toRequestSpec(buildForm([[cluster]], target, { backupSupport }));

    expect(spec.migrations[0]?.[0]?.backups.needsFirstBackup).toBe(needsFirstBackup);
  },
);
