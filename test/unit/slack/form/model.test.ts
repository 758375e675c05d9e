/**
 * The conversion of a form to a request's spec, and back for New Request. By default, a cluster is `orders:1002` in OCP
 * hz, with the hosts 10.0.0.1 to 10.0.0.3. It is November 2, 2026.
 */
import { assert, describe, expect, it } from 'vitest';
import {
  type FormModel,
  getFormTakeoverPrompts,
  hasCanary,
  listBlockers,
  MANUAL_TAKEOVER,
} from '../../../../src/slack/form/model.ts';
import { toFormValues, toRequestSpec } from '../../../../src/slack/form/request-spec.ts';
import { renderForm } from '../../../../src/slack/form/view.ts';
import { buildCalendar } from '../../../support/domain/calendars.ts';
import { buildClusterFacts, buildExampleHost } from '../../../support/domain/clusters.ts';
import { buildForm } from '../../../support/views/forms.ts';

const orders = buildClusterFacts({ proxyClusters: ['odp'] });
const migrations = [
  [orders],
  [buildClusterFacts({ name: 'crm', hosts: [{ ...buildExampleHost(4), services: [] }] })],
];
const values = {
  reason: 'Change 4812',
  approvers: ['W0GRACE', 'S0DBA'],
  start: { kind: 'at', at: '2026-11-03T01:00:00Z' } as const,
  target: MANUAL_TAKEOVER,
  pauseAfterFirst: true,
  retainedHosts: ['10.0.0.2', '10.0.0.4'],
};
const form = buildForm(migrations, undefined, { values });

describe('the values that an earlier request prefills', () => {
  it('are all of its choices, if its start time is still ahead', () => {
    expect(toFormValues(toRequestSpec(form), form.now)).toEqual(values);
  });

  it('leave out a start time that has passed', () => {
    const dayAfterStart = new Date('2026-11-04');

    expect(toFormValues(toRequestSpec(form), dayAfterStart).start).toBeUndefined();
  });

  it('appear in the form: the start time, and the approvers without the group, which a user select cannot show', () => {
    const json = JSON.stringify(renderForm(form).view);

    expect(json).toContain('"initial_users":["W0GRACE"]');
    expect(json).toContain(`"initial_date_time":${Date.parse(values.start.at) / 1_000}}`);
  });

  it.each([true, false])(
    'keep pauseAfterFirst as %s, but retain no online host if there was a target, which needs them all deleted',
    (pauseAfterFirst) => {
      const chosen = { ...values, target: 'sh', pauseAfterFirst };

      const spec = toRequestSpec(buildForm(migrations, 'sh', { values: chosen }));

      expect(toFormValues(spec, form.now)).toEqual({ ...chosen, retainedHosts: [] });
    },
  );

  it.each([
    { takeover: 'by a target', target: 'sh' },
    { takeover: 'by hand', target: undefined },
  ])('do not delete a host that has gone offline since, for a takeover $takeover', ({ target }) => {
    const hosts = [buildExampleHost(1), buildExampleHost(2)];
    const earlier = buildForm([[buildClusterFacts({ hosts })]], target);
    const prefilled = { ...earlier.values, ...toFormValues(toRequestSpec(earlier), earlier.now) };
    const current = buildClusterFacts({
      hosts: hosts.with(1, { ...buildExampleHost(2), status: 'OFFLINE' }),
    });

    const spec = toRequestSpec(buildForm([[current]], target, { values: prefilled }));

    expect(spec.migrations).toMatchObject([[{ hostsToDelete: [{ id: 1 }], retainedHosts: [{ id: 2 }] }]]);
  });

  it('leave six clusters their default pause if the earlier form had one cluster, and so did not ask', () => {
    // By default, several migrations with more than five clusters in all pause after the first (`hasCanary`).
    const earlier = buildForm([[orders]]);
    const prefilled = { ...earlier.values, ...toFormValues(toRequestSpec(earlier), earlier.now) };

    expect(hasCanary(buildForm(Array(6).fill([orders]), undefined, { values: prefilled }))).toBe(true);
  });
});

describe("the source's record of a cluster's address", () => {
  interface AddressCase {
    readonly title: string;
    /** Whether the source's version can retain the address in a move-out. */
    readonly hasMoveOutOptions: boolean;
    /** The cluster's OBProxies, or `undefined` if the source does not say. */
    readonly proxyClusters: string[] | undefined;
    readonly keepClusterInfo: true | undefined;
  }

  it.each<AddressCase>([
    {
      title: 'is retained for an OBProxy that still needs it',
      hasMoveOutOptions: true,
      proxyClusters: ['odp'],
      keepClusterInfo: true,
    },
    {
      title: 'is retained if the OBProxies are unknown, because there may be one',
      hasMoveOutOptions: true,
      proxyClusters: undefined,
      keepClusterInfo: true,
    },
    {
      title: 'is not retained if the cluster has no OBProxy',
      hasMoveOutOptions: true,
      proxyClusters: [],
      keepClusterInfo: undefined,
    },
    {
      title: 'is not retained for an OBProxy if the source cannot do that',
      hasMoveOutOptions: false,
      proxyClusters: ['odp'],
      keepClusterInfo: undefined,
    },
    {
      title: 'is not retained for unknown OBProxies if the source cannot do that',
      hasMoveOutOptions: false,
      proxyClusters: undefined,
      keepClusterInfo: undefined,
    },
  ])('$title', ({ hasMoveOutOptions, proxyClusters, keepClusterInfo }) => {
    const links = proxyClusters === undefined ? ({ hasUnknownProxyLinks: true } as const) : { proxyClusters };
    const facts = buildClusterFacts(links, { hasMoveOutOptions });
    const unlinked = buildClusterFacts({ name: 'crm', hosts: [] }, { hasMoveOutOptions });

    expect(toRequestSpec(buildForm([[unlinked], [facts]], 'sh')).keepClusterInfo).toBe(keepClusterInfo);
  });

  it("is retained for an OBProxy that moves last, even if an earlier cluster's OBProxy moves first", () => {
    const hosts = [{ ...buildExampleHost(4), services: [{ type: 'OB_PROXY', name: 'crm-proxy' }] }];
    const crm = buildClusterFacts({ name: 'crm', hosts });

    expect(toRequestSpec(buildForm([[crm], [orders]], 'sh'))).toMatchObject({
      proxies: [{ order: 'proxy-first' }, { order: 'clusters-first' }],
      keepClusterInfo: true,
    });
  });
});

describe('a form from which clusters were excluded after the target had named its needs', () => {
  /**
   * `orders` has an OBProxy, and `crm` has no known one. `gone:1` and `gone:2` are no longer in the form. A proxyro
   * password was entered for every cluster that is not in `clustersWithoutProxyro`.
   */
  function buildReducedForm(clustersWithoutProxyro: string[] = []): FormModel {
    const { takeoverRequirements } = buildForm(migrations, 'sh');
    assert(takeoverRequirements);
    const askForProxyro = (...clusters: string[]) =>
      ({ account: 'proxyro@sys', clusters, isRequired: false }) as const;
    return {
      ...form,
      values: { ...values, clustersWithoutProxyro, hasOwnPasswords: true },
      takeoverRequirements: {
        ...takeoverRequirements,
        possiblyProxiedKeys: ['orders:1002', 'gone:1'],
        unlinked: ['crm:1002', 'gone:2'],
        passwords: [askForProxyro('orders:1002', 'crm:1002', 'gone:1'), askForProxyro('gone:2')],
        newHosts: ['10.0.0.2'],
      },
    };
  }

  it('asks only for the passwords of the remaining clusters, and requires that of the one with an OBProxy', () => {
    expect(getFormTakeoverPrompts(buildReducedForm())?.passwords).toMatchObject([
      { clusters: ['orders:1002'], isRequired: true },
      { clusters: ['crm:1002'], isRequired: false },
    ]);
  });

  it('records a cluster without a known OBProxy as possibly proxied if its proxyro password was entered', () => {
    expect(toRequestSpec(buildReducedForm()).possiblyProxiedKeys).toEqual(['orders:1002', 'crm:1002']);
  });

  it('does not record a cluster as proxied if its proxyro password was omitted, which confirms that it has no OBProxy', () => {
    const clustersWithoutProxyro = ['crm:1002'];

    expect(toRequestSpec(buildReducedForm(clustersWithoutProxyro)).possiblyProxiedKeys).toEqual([
      'orders:1002',
    ]);
  });

  it('marks only the cluster that runs on the new host 10.0.0.2 as adding hosts to the target', () => {
    const clusters = toRequestSpec(buildReducedForm()).migrations.flat();

    expect(clusters.map(({ name, addsHosts }) => ({ name, addsHosts }))).toEqual([
      { name: 'orders', addsHosts: true },
      { name: 'crm', addsHosts: undefined },
    ]);
  });
});

describe('the default pause after the first migration', () => {
  it.each<{ title: string; clusterCounts: number[]; isPaused: boolean }>([
    {
      title: 'applies to several migrations with more than five clusters in all',
      clusterCounts: [1, 5],
      isPaused: true,
    },
    {
      title: 'does not apply to five clusters in all',
      clusterCounts: [1, 4],
      isPaused: false,
    },
    {
      title: 'does not apply to a single migration, however many clusters it has',
      clusterCounts: [6],
      isPaused: false,
    },
  ])('$title', ({ clusterCounts, isPaused }) => {
    const sizedMigrations = clusterCounts.map((count) => Array(count).fill(orders));

    expect(hasCanary(buildForm(sizedMigrations))).toBe(isPaused);
  });
});

describe('the spec of a form', () => {
  const sharingWithCrm = buildClusterFacts({
    hosts: [buildExampleHost(1, [{ type: 'OB_CLUSTER', name: 'crm:1002' }])],
  });

  it('records the off-peak hours with their time zone', () => {
    const calendar = { ...buildCalendar({ offPeak: 'Mon-Sun 22:00-05:00' }), timezone: 'Asia/Shanghai' };

    const spec = toRequestSpec({ ...form, schedulePolicy: { calendar, approvalTtlMs: 0 } });

    expect(spec.hours).toEqual({ timezone: 'Asia/Shanghai', offPeak: calendar.offPeak });
  });

  it('warns about a shared host if its other cluster is not selected', () => {
    const spec = toRequestSpec(buildForm([[sharingWithCrm]]));

    expect(spec.migrations[0]?.[0]?.warnings).toEqual([{ code: 'shared-host', neighbor: 'crm:1002' }]);
  });

  it('does not warn about a shared host if its other cluster is selected too', () => {
    const spec = toRequestSpec(
      buildForm([[sharingWithCrm], [buildClusterFacts({ name: 'crm', hosts: [] })]]),
    );

    expect(spec.migrations[0]).toMatchObject([{ warnings: [] }]);
  });

  it.each([
    {
      title: 'warns about first backups if the chosen target needs them',
      target: 'sh',
      needsFirstBackup: true,
    },
    {
      title: 'does not warn about first backups once that target is no longer chosen',
      target: undefined,
      needsFirstBackup: undefined,
    },
  ])('$title', ({ target, needsFirstBackup }) => {
    // The cluster has a strategy to recreate.
    const cluster = buildClusterFacts({}, { backupStrategies: [{ scope: 'app', isKeyMissing: false }] });
    const backupSupport = { hasTenantStrategyApi: true, needsFirstBackups: true };

    const spec = toRequestSpec(buildForm([[cluster]], target, { backupSupport }));

    expect(spec.migrations[0]?.[0]?.backups.needsFirstBackup).toBe(needsFirstBackup);
  });
});

describe('the blockers of a migration', () => {
  it('include that of a busy cluster, even if it is neither the first nor the last', () => {
    // Nothing blocks `orders`.
    const blockers = listBlockers([orders, buildClusterFacts({ name: 'crm', status: 'OPERATING' }), orders]);

    expect(blockers).toMatchObject([{ failure: { cause: { cluster: 'crm:1002', status: 'OPERATING' } } }]);
  });
});
