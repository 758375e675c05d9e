/** The request form, the cluster picker, and the notices that replace the form. */

import type { ClusterFacts } from '../../src/domain/preflight/cluster-facts.ts';
import { renderClusterPicker, renderFilledPicker } from '../../src/slack/form/cluster-picker.ts';
import { validateFields } from '../../src/slack/form/fields/fields.ts';
import { renderHostsField } from '../../src/slack/form/fields/hosts.ts';
import { OBPROXY_FIELD } from '../../src/slack/form/fields/obproxy.ts';
import { PASSWORDS_FIELD } from '../../src/slack/form/fields/passwords.ts';
import { renderRecoveryFields } from '../../src/slack/form/fields/takeover.ts';
import { formatFormIntro, formatSubmissionError } from '../../src/slack/form/intro.ts';
import type { FormModel } from '../../src/slack/form/model.ts';
import {
  formatBlockedCluster,
  formatExistingRequest,
  formatLockedClusters,
} from '../../src/slack/form/notices.ts';
import { rejectPasswords } from '../../src/slack/form/password-check.ts';
import { toRequestPreview } from '../../src/slack/form/request-spec.ts';
import {
  renderForm,
  renderLoadingView,
  renderRetryableNotice,
  renderStandbyButtons,
} from '../../src/slack/form/view.ts';
import { REJECTED_TITLE, withNotice, withNoticeAtBothEnds } from '../../src/slack/modals/lifecycle.ts';
import { formatTargetRejection } from '../../src/slack/text/failures.ts';
import { renderCloseButton } from '../../src/slack/views/commands/follow-ups.ts';
import { buildCalendar } from '../support/domain/calendars.ts';
import { buildClusterFacts, buildExampleHost, ORDERS_CLUSTER } from '../support/domain/clusters.ts';
import { buildExample, type ExampleName } from '../support/views/example-requests.ts';
import { buildForm, buildFormOffering, buildHosts, CHOICES, SKIPPED_SEARCH } from '../support/views/forms.ts';
import { FAILED_TAKEOVER } from '../support/views/layout-scenarios.ts';
import type { Sample } from './sample.ts';

const buildHost = (id: number, ...clusterKeys: string[]) => ({
  ...buildExampleHost(id),
  services: clusterKeys.map((name) => ({ type: 'OB_CLUSTER', name })),
});

const buildMigrations = (names: readonly string[]): ClusterFacts[][] =>
  names.map((name, index) => {
    const hosts = [1, 2, 3].map((offset) => buildHost(3 * index + offset, `${name}:${2000 + index}`));
    return [buildClusterFacts({ name, id: index, obClusterId: 2000 + index, hosts })];
  });

const single = [[buildClusterFacts()]];
const standby = {
  ...ORDERS_CLUSTER,
  id: 2,
  obClusterId: 1003,
  type: 'STANDBY',
  hosts: [buildHost(9, 'orders:1003')],
};
const remoteStandby = { ...standby, ocp: 'sh', obClusterId: 1004 };
const metadata = { ...ORDERS_CLUSTER, name: 'ocp_meta', obClusterId: 1 };
const resources = { hosts: [], proxies: [], arbitration: [] };
const buildNamedMigration = (name: string) => [{ ...ORDERS_CLUSTER, name, obClusterId: 1 }];
const batch = buildMigrations(['ledger', 'campaigns', 'payments']);
const large = buildMigrations(Array.from({ length: 50 }, (_, index) => `${index}-`.padEnd(60, 'x')));
const proxyHost = buildExampleHost(2, [{ type: 'OB_PROXY', name: 'odp-pay' }]);
const sharing = [[buildClusterFacts({ hosts: [buildExampleHost(1), proxyHost] })]];
const neighbors = ['loyalty', 'coupons'].map((name, id) => [
  buildClusterFacts({
    name,
    id,
    obClusterId: 1,
    hosts: [buildHost(1, 'loyalty:1', 'coupons:1'), buildHost(2 + id, `${name}:1`)],
  }),
]);
const offPeak = { calendar: buildCalendar({ offPeak: 'Mon-Sun 22:00-05:00' }), approvalTtlMs: 86_400_000 };
const selection = { ocp: 'hz', clusters: ['orders:1002'] };

function renderExistingRequest(name: ExampleName) {
  const { view } = buildExample(name);
  return renderRetryableNotice(
    formatExistingRequest({ ...view, cardLink: 'https://slack.test/card' }, view.status.clusters[0]?.key),
  );
}

function renderRejectedForm(form: FormModel) {
  const text = formatSubmissionError(toRequestPreview(form), form.excluded);
  return { view: withNotice(renderForm(form).view, { title: REJECTED_TITLE, text }) };
}

const backedUp = batch.map((migration, index) =>
  migration.map((facts) => ({ ...facts, backupStrategies: [{ scope: 'app', isKeyMissing: index === 0 }] })),
);
const backupForm = buildForm(backedUp, 'sh', {
  backupSupport: { hasTenantStrategyApi: true, needsFirstBackups: true },
});

const sharedProxy = { name: 'odp-pay', serves: ['orders:1002', 'crm:1', 'ledger:1'] };
const proxyFirstForm = buildForm(
  [[buildClusterFacts({ hosts: [buildExampleHost(1), proxyHost] }, { proxies: [sharedProxy] })]],
  'sh',
  { proxyNeighbors: { eligible: [['crm:1'], ['ledger:1']], suspicions: {} } },
);

/** Builds an off-peak form for a source before V4.3.5, in which each cluster has an OBProxy of its own. */
function buildNightlyProxyForm(migrations: FormModel['migrations']): FormModel {
  const linked = migrations
    .flat()
    .map(({ cluster }) => [
      buildClusterFacts({ ...cluster, proxyClusters: [`odp-${cluster.name}`] }, { hasMoveOutOptions: false }),
    ]);
  return buildForm(linked, 'sh', {
    schedulePolicy: { ...offPeak, calendar: buildCalendar({ offPeak: 'Mon-Sun 22:00-22:40' }) },
    values: { start: { kind: 'off-peak' }, target: 'sh' },
  });
}

const singleOcpWithManualExport = { source: { name: 'hz', needsManualExport: true }, targetOcpNames: [] };

const locking = { ...buildExample('rolled-back').view, cardLink: 'https://slack.test/card' };

const MODALS = {
  'one cluster': renderForm(buildForm(single, 'sh')),
  'no target, a retained host, two approvals, a start outside off-peak hours': renderForm(
    buildForm(sharing, undefined, {
      schedulePolicy: offPeak,
      requiredApprovals: 2,
      approverGroups: ['S0DBA'],
    }),
  ),
  'one OCP, with a manual export': renderForm(buildForm(single, undefined, singleOcpWithManualExport)),
  'one OCP, a stopped cluster': renderForm(
    buildForm([[buildClusterFacts({ status: 'STOPPED' })]], undefined, singleOcpWithManualExport),
  ),
  'one OCP, a batch with a standby and an OBProxy': renderForm(
    buildForm(
      [[buildClusterFacts(standby), buildClusterFacts({ proxyClusters: ['odp-pay'] })], ...batch.slice(1, 2)],
      undefined,
      singleOcpWithManualExport,
    ),
  ),
  'a primary with its standby': renderForm(
    buildForm([[buildClusterFacts(standby), buildClusterFacts()]], 'sh'),
  ),
  'several clusters, one of them skipped': renderForm(buildForm(batch, 'sh', { excluded: [SKIPPED_SEARCH] })),
  'after a failed takeover': renderForm(
    buildForm([[{ ...buildClusterFacts(), failedTakeovers: [FAILED_TAKEOVER] }]], 'sh'),
  ),
  'first backups': renderForm(backupForm),
  'an OBProxy that moves first and has other clusters': renderForm(proxyFirstForm),
  'OBProxies that move first, over several nights': renderForm(buildNightlyProxyForm(batch)),
  'two clusters that share a host': renderForm(buildForm(neighbors, 'sh')),
  'a cluster was skipped on submission': renderRejectedForm(
    buildForm(batch, 'sh', { excluded: [SKIPPED_SEARCH] }),
  ),
  'the target is unreachable': renderForm(
    buildForm(single, 'sh', { takeoverRequirements: undefined, targetError: 'OCP sh is unreachable.' }),
  ),
  loading: { view: renderLoadingView() },
  picker: renderClusterPicker(
    [ORDERS_CLUSTER, standby, metadata],
    'Which clusters do you want to move out?',
    [],
    new Map([['hz', 2]]),
  ),
  'picker with the record of a takeover': renderClusterPicker(
    [ORDERS_CLUSTER, { ...ORDERS_CLUSTER, ocp: 'sh', status: 'TAKINGOVER' }],
    'Which clusters do you want to move out?',
    [],
  ),
  'picker after Select All': renderFilledPicker(
    {
      ocp: 'hz',
      batch: [buildNamedMigration('payments'), [standby, ORDERS_CLUSTER]],
      omitted: [
        { migration: [metadata], reason: 'suspected-metadata' },
        { migration: buildNamedMigration('ledger'), reason: 'locked' },
        { migration: buildNamedMigration('crm'), reason: 'tenants-unread' },
        { migration: [{ ...ORDERS_CLUSTER, name: 'search', status: 'OPERATING' }], reason: 'status' },
        { migration: buildNamedMigration('returns'), reason: 'over-limit' },
      ],
      resources,
    },
    [],
  ),
  'a suspected metadata cluster': renderForm(
    buildForm([[buildClusterFacts({}, { tenantNames: ['ocp_monitor'] })]], 'sh'),
  ),
  'blocked by a standby': renderRetryableNotice(
    formatBlockedCluster(ORDERS_CLUSTER, ['Its standby `orders:1003` must move out first.']),
    renderStandbyButtons(selection, [standby]),
  ),
  'blocked by standbys in two OCPs': renderRetryableNotice(
    '…',
    renderStandbyButtons(selection, [remoteStandby, standby]),
  ),
  'blocked by a standby in another OCP': renderRetryableNotice(
    '…',
    renderStandbyButtons(selection, [remoteStandby]),
  ),
  'locked by follow-ups': renderRetryableNotice(formatLockedClusters(locking), [
    renderCloseButton(locking.status),
  ]),
  'already requested': renderExistingRequest('awaiting-approval'),
  'already migrated': renderExistingRequest('completed'),
  'already moved out': renderExistingRequest('follow-up-unmanaged'),
};

const invalidForms = [
  buildForm(single, 'bj', {
    values: { start: { kind: 'on-approval' }, clustersWithoutProxyro: ['orders:1002'] },
  }),
  buildForm(single, undefined, { values: { start: { kind: 'at' } } }),
  buildFormOffering({ credentials: CHOICES, types: CHOICES }),
  buildFormOffering({ credentials: undefined, types: [] }),
];
const fieldErrors = invalidForms.flatMap((form) => Object.values(validateFields({}, form)));

const objection = {
  cause: { code: 'precheck-failed', ocp: 'sh', isStopped: false, hasIdcMismatch: false },
  detail: 'The check has failed.',
} as const;
const passwordRejection = rejectPasswords(buildForm(single, 'sh').takeoverRequirements?.passwords ?? [], [
  { cluster: 'orders:1002', failure: objection, account: 'root@sys', isOmitted: false },
  { cluster: 'orders:1002', failure: objection, account: 'proxyro@sys', isOmitted: true },
]);
const sharedPasswordErrors = [batch, large].map((migrations) => {
  const { passwords = [], clusters = [] } = buildForm(migrations, 'sh').takeoverRequirements ?? {};
  const rejection = { failure: objection, account: 'root@sys', isOmitted: false } as const;
  return rejectPasswords(
    passwords,
    clusters.slice(1, 3).map((cluster) => ({ ...rejection, cluster })),
  ).text;
});

function buildOwnPasswordsForm(migrations: FormModel['migrations']): FormModel {
  const form = buildForm(migrations, 'sh');
  return { ...form, values: { ...form.values, hasOwnPasswords: true } };
}

const offlineHost = { ...buildExampleHost(99, [], 'OFFLINE'), name: '10.0.0.99' };
const renderHosts = (onlineCount: number, target?: string) =>
  renderHostsField(
    buildForm([[buildClusterFacts({ hosts: [...buildHosts(onlineCount), offlineHost] })]], target),
  );
const proxied = buildForm([[buildClusterFacts({ proxyClusters: ['odp-b', 'odp-a', 'odp-b'] })]]);
const { takeoverRequirements: offer } = buildFormOffering({ credentials: CHOICES, types: CHOICES });

const fullProxyForm = {
  ...buildOwnPasswordsForm([...proxyFirstForm.migrations, ...large.slice(0, 19)]),
  proxyNeighbors: { eligible: [['crm:1']], suspicions: {} },
};

/** The source is too old to keep a record for the OBProxies that it has not reported, and the target is empty. */
function formatUncertainIntro(): string {
  const facts = buildClusterFacts({ hasUnknownProxyLinks: true }, { hasMoveOutOptions: false });
  const form = buildForm([[facts]], 'sh');
  const takeoverRequirements = form.takeoverRequirements && {
    ...form.takeoverRequirements,
    isOcpEmpty: true,
  };
  return formatFormIntro(toRequestPreview({ ...form, takeoverRequirements }), [facts.cluster]).join('\n');
}

const FIELD_VARIANTS = {
  'different passwords': PASSWORDS_FIELD.render(buildOwnPasswordsForm(batch)),
  'too many clusters for different passwords': PASSWORDS_FIELD.render(buildOwnPasswordsForm(large)),
  'only an offline host': renderHosts(0, 'sh'),
  'ten hosts, one of them offline': renderHosts(9, 'sh'),
  'eleven hosts, one of them offline': renderHosts(10, 'sh'),
  'eleven hosts without a target': renderHosts(10),
  'hosts that other OCPs use or may use': renderHostsField(
    buildForm([
      [
        buildClusterFacts(
          {},
          {
            listings: [
              {
                kind: 'readable',
                ocp: 'sh',
                clusters: [{ ...remoteStandby, name: 'crm', addresses: ['10.0.0.1'] }],
              },
              { kind: 'unreadable', ocp: 'bj', failure: {} },
            ],
          },
        ),
      ],
    ]),
  ),
  'linked OBProxies': OBPROXY_FIELD.render(proxied),
  "no room for the passwords of an OBProxy's other clusters": OBPROXY_FIELD.render(fullProxyForm),
  'recovery inputs with earlier choices': renderRecoveryFields(
    offer && { ...offer, chosenHostSettings: { credentialId: 1, hostTypeId: 2 } },
  ),
};

export const FORM_SAMPLES: readonly Sample[] = [
  ...Object.entries(MODALS).map(([name, { view }]) => ({ name, content: view })),
  ...Object.entries(FIELD_VARIANTS).map(([name, blocks]) => ({ name, content: { blocks } })),
  {
    name: 'picker for 3,000 clusters',
    content: renderClusterPicker(
      Array.from({ length: 3_000 }, (_, obClusterId) => ({ ...ORDERS_CLUSTER, obClusterId })),
      '…',
      [],
    ).view,
    isLimitsOnly: true,
  },
  {
    name: '101 SSH credentials and host types',
    content: renderForm(buildFormOffering({ credentials: buildHosts(101), types: buildHosts(101) })).view,
    isLimitsOnly: true,
  },
  { name: '50 OBProxies', content: renderForm(buildNightlyProxyForm(large)).view, isLimitsOnly: true },
  {
    name: '20 clusters with different passwords',
    content: withNoticeAtBothEnds(
      renderForm(buildOwnPasswordsForm(large.slice(0, 20))).view,
      passwordRejection,
    ),
    isLimitsOnly: true,
  },
  {
    name: 'a shared password fails for 2 of 3, and for 2 of 50 clusters',
    content: sharedPasswordErrors.join('\n'),
  },
  {
    name: 'a slow check has rejected the passwords',
    content: withNoticeAtBothEnds(renderForm(buildForm(single, 'sh')).view, passwordRejection),
  },
  { name: 'unreported OBProxies and an empty target', content: formatUncertainIntro() },
  { name: '300 hosts', content: { blocks: renderHosts(299) }, isLimitsOnly: true },
  { name: 'errors below empty fields, one per line', content: [...new Set(fieldErrors)].join('\n') },
  {
    name: 'errors after the precheck, one per line',
    content: [...Object.values(passwordRejection.errors ?? {}), formatTargetRejection('hz', objection)].join(
      '\n',
    ),
  },
  {
    name: 'picker after Select All, for 1,000 clusters',
    content: renderFilledPicker(
      {
        ocp: 'hz',
        batch: large.map((migration) => migration.map(({ cluster }) => cluster)),
        omitted: Array.from({ length: 950 }, (_, index) => ({
          migration: buildNamedMigration(`${index}-`.padEnd(60, 'y')),
          reason: 'tenants-unread',
        })),
        resources,
      },
      [],
    ).view,
    isLimitsOnly: true,
  },
  ...['sh', undefined].map((target) => ({
    name: `50 clusters to ${target ?? 'no target'}`,
    content: renderRejectedForm(buildForm(large, target)).view,
    isLimitsOnly: true,
  })),
];
