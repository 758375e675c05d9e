/** Samples of follow-ups, command responses and App Home. */

import type { CredentialImport } from '../../src/domain/follow-up/credential-import.ts';
import { listRemainingResources } from '../../src/domain/follow-up/decommission.ts';
import type { FollowUpAction } from '../../src/domain/follow-up/follow-up-action.ts';
import type { FollowUpActionKind } from '../../src/domain/request/events.ts';
import { FOLLOW_UP_ACTION_KINDS } from '../../src/domain/request/events.ts';
import { buildButton, buildModal, buildSections } from '../../src/slack/blocks/builders.ts';
import { formatTypoHint, listSimilarCommands } from '../../src/slack/messages/commands.ts';
import { formatDecision } from '../../src/slack/messages/decisions.ts';
import {
  FOLLOW_UP_ACTION_TEXTS,
  formatFollowUpDenial,
  formatFollowUpReply,
} from '../../src/slack/messages/follow-up-actions.ts';
import {
  formatChecklistLines,
  formatFollowUpLines,
  formatImportReminder,
} from '../../src/slack/messages/follow-ups.ts';
import {
  formatListEntry,
  formatListLine,
  type ListedRequest,
} from '../../src/slack/messages/request-list.ts';
import { NEW_REQUEST_LABEL, renderHome } from '../../src/slack/views/app-home.ts';
import {
  renderAmbiguousStatus,
  renderClusterList,
  renderClusterListings,
  renderDoctorReport,
  renderHelp,
  renderHistory,
  renderRequestControls,
  renderRequestStatus,
  renderStatusOverview,
} from '../../src/slack/views/commands.ts';
import { type DecommissionReport, renderDecommissionReport } from '../../src/slack/views/decommission.ts';
import { FOLLOW_UP_CONFIRMATIONS } from '../../src/slack/views/follow-up-confirmation.ts';
import { renderFollowUps } from '../../src/slack/views/follow-ups.ts';
import { ORDERS_CLUSTER } from '../fixtures/clusters.ts';
import { ADA, PAYMENTS, TRACKED_CLUSTER } from '../fixtures/requests.ts';
import {
  buildFixture,
  type FixtureName,
  FOLLOW_UP_SCENARIOS,
  listFixtures,
  type RequestFixture,
  type Size,
} from './requests.ts';
import { nameSamples, type Sample } from './sample.ts';

const toListed = ({ view }: RequestFixture): ListedRequest => ({
  ...view,
  cardLink: 'https://slack.test/card',
});
const listed = (name: FixtureName, size?: Size) => toListed(buildFixture(name, size));
const tracked = (name: FixtureName, size?: Size) =>
  buildFixture(name, size).observations.trackedClusters ?? [];

const { now, timezone, consoles = {} } = buildFixture('completed').view;
const CONTEXT = { now, timezone, consoles };
const BUTTON = buildButton(NEW_REQUEST_LABEL, 'open', 'selection');
const OPEN_REQUESTS = [
  listed('scheduled'),
  listed('running', 'batch'),
  listed('problem-host-offline', 'batch'),
  listed('problem-ocp-unreachable'),
];
const LARGE_REQUESTS = listFixtures(['large']).map(toListed);
const LARGE_TRACKED = [
  ...tracked('follow-up-backups-off', 'large'),
  ...tracked('follow-up-first-backup', 'large'),
];
const EXPORT = { requestId: 'MO-3QF0T1', requester: ADA, source: 'hz', isExportedInConsole: false };
const IMPORT: CredentialImport = {
  ...EXPORT,
  ocp: 'sh',
  clusters: [TRACKED_CLUSTER],
  files: ['payments-1001.zip'],
};
const LARGE_IMPORTS = LARGE_REQUESTS.flatMap(({ status }) => status.credentialImports);
const STRATEGY = { scope: 'points', summary: 'daily at 04:00 to /backup/points' };

const DETAILS: Readonly<Record<FollowUpActionKind, string>> = {
  'complete-import': 'sh',
  'dismiss-import': 'sh',
  'dismiss-backups': STRATEGY.scope,
  'mark-taken-over': 'OCP bj',
  'undo-taken-over': '',
};

function toAction(kind: FollowUpActionKind): FollowUpAction {
  return { kind, requestId: IMPORT.requestId, clusterIds: [TRACKED_CLUSTER.id], detail: DETAILS[kind] };
}

function renderPrompt(kind: FollowUpActionKind) {
  const { title = '', render } = FOLLOW_UP_CONFIRMATIONS[kind] ?? {};
  const imports = [{ ...EXPORT, ocp: 'sh', openedAt: now.toISOString() }];
  return buildModal({
    title,
    submit: FOLLOW_UP_ACTION_TEXTS[kind].label,
    callbackId: 'sample',
    close: 'Go Back',
    blocks: render?.([{ ...TRACKED_CLUSTER, strategies: [STRATEGY], imports }], toAction(kind)) ?? [],
  });
}

const formatReply = (kind: FollowUpActionKind) => formatFollowUpReply(toAction(kind), [PAYMENTS]);

const FOLLOW_UP_SAMPLES: readonly Sample[] = [
  ...(Object.keys(FOLLOW_UP_SCENARIOS) as FixtureName[]).flatMap((name) => [
    { name, content: { blocks: renderFollowUps(tracked(name), CONTEXT) } },
    {
      name: `checklist: ${name} (batch)`,
      content: { blocks: buildSections(formatChecklistLines(listed(name, 'batch')), { maxBlocks: 20 }) },
    },
    {
      name: `${name} (large)`,
      content: { blocks: renderFollowUps(tracked(name, 'large'), CONTEXT) },
      isLimitsOnly: true,
    },
  ]),
  ...nameSamples({
    'one line for 50 clusters': formatFollowUpLines(
      listed('follow-up-first-backup', 'large').status.followUps,
      CONTEXT,
    ).join('\n'),
    'checklist: 50 clusters': {
      blocks: buildSections(formatChecklistLines(listed('follow-up-first-backup', 'large')), {
        maxBlocks: 20,
      }),
    },
    'checklist: manual steps': formatManualSteps(),
    'marked as taken over': {
      blocks: renderFollowUps(
        [{ cluster: { ...TRACKED_CLUSTER, externalOcp: { ocp: 'OCP bj', by: ADA } }, followUps: [] }],
        CONTEXT,
      ),
    },
    'Mark as Taken Over': renderPrompt('mark-taken-over'),
    Dismiss: renderPrompt('dismiss-backups'),
    'reply to Dismiss': formatReply('dismiss-backups'),
    'credential imports, exported by Moveout and in the console': {
      blocks: renderFollowUps([], CONTEXT, [
        IMPORT,
        { ...IMPORT, requestId: 'MO-7K3F2A', files: [], isExportedInConsole: true },
      ]),
    },
    'credential import: reminder': formatImportReminder(listed('completed')),
    'credential import: Dismiss': { blocks: renderPrompt('dismiss-import').blocks },
    'credential import: done': formatReply('complete-import'),
    'credential import: dismissed': formatReply('dismiss-import'),
  }),
  ...(['already-resolved', 'more-clusters-arrived'] as const).map((denial) => ({
    name: `credential import: ${denial}`,
    content: formatFollowUpDenial(denial, 'complete-import', '#oncall'),
  })),
  ...nameSamples({
    'reply to Mark as Taken Over': formatReply('mark-taken-over'),
    'reply to Undo': formatReply('undo-taken-over'),
  }),
  ...FOLLOW_UP_ACTION_KINDS.map((action) => ({
    name: `decision: ${action}`,
    content: formatDecision(
      { action, seq: 1, by: ADA, at: now.toISOString(), clusters: [PAYMENTS], detail: DETAILS[action] },
      listed('completed').status,
    ),
  })),
];

function formatManualSteps(): string {
  const view = listed('completed');
  const manualSteps = [
    { kind: 'verify-backup-storage', strategies: [{ cluster: TRACKED_CLUSTER, strategy: STRATEGY }] },
    { kind: 'move-obproxies', proxies: ['odp-pay'] },
    { kind: 'delete-hosts', hosts: ['payments-a1', 'payments-b1'] },
    { kind: 'retain-hosts', hosts: ['payments-c1'], isUncertain: false },
  ] as const;
  return formatChecklistLines({ ...view, status: { ...view.status, manualSteps } }).join('\n');
}

const EMPTY_OCP: DecommissionReport = {
  ...CONTEXT,
  ocp: 'hz',
  verdict: 'yes',
  remaining: listRemainingResources([], { proxies: [], arbitration: [], hosts: [] }),
  proxyGroups: [],
  isArbitrationUnknown: false,
  openRequests: [],
  clustersWithFollowUps: [],
  credentialImports: [],
  hasSkippedRecords: false,
  eligibleCount: 0,
};
const ONE_CLUSTER_LEFT: DecommissionReport = {
  ...EMPTY_OCP,
  verdict: 'one-cluster-left',
  remaining: { ...EMPTY_OCP.remaining, clusters: [ORDERS_CLUSTER] },
};
const ORDERS_PROXY = { name: 'odp-orders', serves: ['orders:1002'] };
const BUSY_OCP: DecommissionReport = {
  ...EMPTY_OCP,
  verdict: 'no',
  proxyGroups: [{ proxies: [ORDERS_PROXY], migrations: [['orders:1003', 'orders:1002']], omitted: [] }],
  remaining: {
    clusters: [
      ORDERS_CLUSTER,
      { ...ORDERS_CLUSTER, name: 'search', obClusterId: 1006 },
      { ...ORDERS_CLUSTER, name: 'ocp_meta', obClusterId: 1 },
    ],
    proxies: [ORDERS_PROXY],
    arbitration: ['10.0.9.1'],
    staleRecords: ['billing:1010'],
    hidden: ['audit:7'],
    idleHosts: [
      { name: 'spare-1', of: undefined },
      { name: 'payments-c1', of: TRACKED_CLUSTER },
    ],
  },
  openRequests: [listed('running', 'batch')],
  clustersWithFollowUps: tracked('follow-up-unmanaged'),
};

const DECOMMISSION_SAMPLES: readonly Sample[] = Object.entries<DecommissionReport>({
  empty: EMPTY_OCP,
  'arbitration unknown': { ...EMPTY_OCP, isArbitrationUnknown: true },
  'one cluster left': ONE_CLUSTER_LEFT,
  'metadata cluster left': { ...ONE_CLUSTER_LEFT, metadataCluster: 'orders:1002' },
  'backups off': {
    ...EMPTY_OCP,
    verdict: 'no',
    clustersWithFollowUps: tracked('follow-up-backups-off'),
  },
  'first backup running': {
    ...EMPTY_OCP,
    verdict: 'no',
    clustersWithFollowUps: tracked('follow-up-backup-pending'),
  },
  'damaged file': { ...EMPTY_OCP, verdict: 'no', hasSkippedRecords: true },
  'steps left': BUSY_OCP,
  'steps left, with a known metadata cluster': { ...BUSY_OCP, metadataCluster: 'search:1006' },
  'no OBProxy left': { ...ONE_CLUSTER_LEFT, verdict: 'no' },
  'unusual OBProxies': {
    ...EMPTY_OCP,
    verdict: 'no',
    proxyGroups: [
      {
        proxies: [ORDERS_PROXY, { ...ORDERS_PROXY, name: 'odp-reports' }],
        migrations: [['orders:1002']],
        omitted: [],
      },
      { proxies: [{ name: 'odp-meta', serves: ['ocp_meta:1'] }], migrations: [], omitted: ['ocp_meta:1'] },
      { proxies: [{ name: 'odp-old', serves: [], areLinksUnknown: true }], migrations: [], omitted: [] },
    ],
  },
  'credential import left': { ...EMPTY_OCP, verdict: 'no', credentialImports: [IMPORT] },
  large: {
    ...BUSY_OCP,
    proxyGroups: [
      {
        proxies: [ORDERS_PROXY],
        migrations: Array.from({ length: 120 }, (_, index) => [`${'x'.repeat(60)}:${index}`]),
        omitted: [],
      },
    ],
    openRequests: LARGE_REQUESTS,
    clustersWithFollowUps: tracked('follow-up-unmanaged', 'large'),
    credentialImports: LARGE_IMPORTS,
  },
}).map(([name, report]) => ({
  name: `status hz: ${name}`,
  content: renderDecommissionReport(report),
  isLimitsOnly: name === 'large',
}));

const FINISHED = (
  [
    'completed',
    'follow-up-unmanaged',
    'rolled-back',
    'canceled',
    'handed-off',
    'migrated-again-later',
  ] as const
).map((name) => listed(name));
const LISTINGS = [
  {
    ocp: 'hz',
    clusters: [
      ORDERS_CLUSTER,
      { ...ORDERS_CLUSTER, obClusterId: 1003, type: 'STANDBY' },
      { ...ORDERS_CLUSTER, name: 'search', obClusterId: 1004, status: 'UNAVAILABLE' },
      { ...ORDERS_CLUSTER, name: 'Order9' },
      { ...ORDERS_CLUSTER, name: 'gone', status: 'MOVED_OUT' },
    ],
  },
  { ocp: 'sh', unreadable: { message: 'OCP sh did not respond.' } },
];

/** The samples of this area. */
export const COMMAND_SAMPLES: readonly Sample[] = [
  ...FOLLOW_UP_SAMPLES,
  ...nameSamples({
    status: renderStatusOverview({
      ...CONTEXT,
      openRequests: OPEN_REQUESTS,
      trackedClusters: tracked('follow-up-backups-off'),
      credentialImports: [IMPORT],
    }),
    'status: nothing open': renderStatusOverview({
      ...CONTEXT,
      openRequests: [],
      trackedClusters: [],
      credentialImports: [],
      lastFinished: listed('completed'),
    }),
    'status (large)': renderStatusOverview({
      ...CONTEXT,
      openRequests: LARGE_REQUESTS,
      trackedClusters: LARGE_TRACKED,
      credentialImports: LARGE_IMPORTS,
    }),
  }),
  ...listFixtures().map((fixture) => ({
    name: `list entry: ${fixture.title}`,
    content: { blocks: buildSections([formatListEntry(toListed(fixture))], { maxBlocks: 5 }) },
    isLimitsOnly: true,
  })),
  ...nameSamples({
    'status payments: ambiguous': renderAmbiguousStatus('payments', OPEN_REQUESTS.slice(0, 2)),
    'status payments: in a batch': renderRequestStatus(buildFixture('running', 'batch').view, 'payments'),
    'status LEDGER: migrated': renderRequestStatus(listed('running', 'batch'), 'LEDGER'),
    'status logistics: possibly taken over': renderRequestStatus(
      listed('takeover-outcome-unknown', 'batch'),
      'logistics',
    ),
    'pause (large)': renderRequestControls(LARGE_REQUESTS),
    pause: renderRequestControls([...Array(7).fill(listed('awaiting-approval')), ...OPEN_REQUESTS]),
  }),
  ...DECOMMISSION_SAMPLES,
  ...nameSamples({
    history: renderHistory(FINISHED.map((request) => formatListLine(request))),
    'history payments': renderHistory(
      FINISHED.map((request) => formatListLine(request, request.status.clusters[0]?.key)),
    ),
    'list HZ ORD': { blocks: renderClusterListings(LISTINGS, 'HZ ORD') },
    list: renderClusterList([], renderClusterListings(LISTINGS, '')),
    doctor: renderDoctorReport([
      { name: 'Slack permissions', kind: 'passed' },
      { name: 'OCP sh', kind: 'passed', message: 'Version 4.3.5, 2 clusters.' },
      {
        name: 'Connection to OCP sh',
        kind: 'warning',
        message: 'This connection does not use TLS.',
      },
      {
        name: 'Takeover permission',
        kind: 'skipped',
        message: 'Practice mode only reads your OCPs.',
      },
      { name: 'Slack channel', kind: 'failed', message: 'Run /invite @Moveout in that channel.' },
    ]),
    help: renderHelp(),
    'mistyped command': formatTypoHint(
      ['stauts', 'Histroy payments', 'payments'].flatMap(listSimilarCommands),
    ),
    'App Home': renderHome(
      {
        ...CONTEXT,
        hasSkippedRecords: true,
        approvable: [listed('awaiting-approval')],
        openRequests: [listed('running', 'batch')],
        recentRequests: [listed('completed')],
        trackedClusters: [],
        credentialImports: [IMPORT],
      },
      BUTTON,
    ),
    'App Home (large)': renderHome(
      {
        ...CONTEXT,
        approvable: LARGE_REQUESTS.slice(0, 30),
        openRequests: LARGE_REQUESTS.slice(0, 30),
        recentRequests: LARGE_REQUESTS.slice(0, 5),
        trackedClusters: LARGE_TRACKED,
        credentialImports: LARGE_IMPORTS,
      },
      BUTTON,
    ),
  }),
];
