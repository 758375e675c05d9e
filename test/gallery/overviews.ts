/** Samples of the five overviews, for a job that is half done and for a very large one. */

import { type ClusterSummary, getClusterKey, type OcpListing } from '../../src/domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../src/domain/cluster/cluster-spec.ts';
import { listServerAddresses } from '../../src/domain/cluster/identity.ts';
import { listRemainingResources } from '../../src/domain/inventory/decommission.ts';
import { countRetirementProgress } from '../../src/domain/inventory/retirement-progress.ts';
import { partitionByEligibility } from '../../src/domain/inventory/selection.ts';
import { listClustersInPhase, listWaitingClusters } from '../../src/domain/status/status.ts';
import { renderSelectAllButton } from '../../src/slack/form/view.ts';
import { buildButton } from '../../src/slack/text/blocks.ts';
import { NEW_REQUEST_LABEL, renderHome } from '../../src/slack/views/commands/app-home.ts';
import { renderClusterList } from '../../src/slack/views/commands/cluster-list.ts';
import {
  renderDecommissionReport,
  renderMissingVerdict,
} from '../../src/slack/views/commands/decommission.ts';
import { renderHistory } from '../../src/slack/views/commands/history.ts';
import type { DecommissionReport } from '../../src/slack/views/commands/remaining-entries.ts';
import type { ListedRequest } from '../../src/slack/views/commands/request-list.ts';
import { renderStatusOverview } from '../../src/slack/views/commands/status-overview.ts';
import { ORDERS_CLUSTER } from '../support/domain/clusters.ts';
import { buildClusterSpec } from '../support/domain/requests.ts';
import { buildExample, type ExampleName, type ExampleRequest } from '../support/views/example-requests.ts';
import type { Sample } from './sample.ts';

/** A request for `count` clusters, whose names begin with `prefix`. */
interface JobPart {
  readonly state: ExampleName;
  readonly prefix: string;
  readonly count: number;
}

/** As long as a real permalink, because links count toward Slack's limits. */
const CARD_LINK = 'https://example-workspace.slack.test/archives/C0123456789/p1793653200000100';
const { now, timezone } = buildExample('problem-task-failed').view;

function buildClusters(prefix: string, count: number): ClusterSpec[] {
  return Array.from({ length: count }, (_, index) =>
    buildClusterSpec({ id: index + 1, name: `${prefix}${index + 1}`, obClusterId: index + 1 }),
  );
}

function buildPart({ state, prefix, count }: JobPart): ExampleRequest {
  const migrations = buildClusters(prefix, count).map((cluster) => [cluster]);
  return buildExample(state, 'single', { migrations, reason: `Change 4812: move the ${prefix} clusters` });
}

function toNumberedRequest({ view }: ExampleRequest, index: number): ListedRequest {
  return { ...view, status: { ...view.status, id: `MO-7K2M${index + 10}` }, cardLink: CARD_LINK };
}

function toSummary(cluster: ClusterSpec, ocp: string): ClusterSummary {
  const { name, obClusterId } = cluster;
  return { ...ORDERS_CLUSTER, ocp, name, obClusterId, standbys: [], addresses: listServerAddresses(cluster) };
}

/** Lists what an OCP shows of a request's clusters. */
function listClustersIn(ocp: 'hz' | 'sh', { spec, status }: ListedRequest): ClusterSummary[] {
  const present = ocp === 'hz' ? listWaitingClusters(status) : listClustersInPhase(status, 'migrated');
  return spec.migrations
    .flat()
    .filter((cluster) => present.some(({ key }) => key === getClusterKey(cluster)))
    .map((cluster) => toSummary(cluster, ocp));
}

function renderJob(title: string, parts: readonly JobPart[], unrequested: readonly ClusterSpec[]): Sample[] {
  const examples = parts.map(buildPart);
  const stored = examples.map(({ request }) => request);
  const requests = examples.map(toNumberedRequest);
  const finished = requests.filter(({ status }) => status.endedAt !== undefined);

  const inSource = [
    ...requests.flatMap((request) => listClustersIn('hz', request)),
    ...[...unrequested, buildClusterSpec({ name: 'ocp_meta' })].map((cluster) => toSummary(cluster, 'hz')),
  ];
  const listings: OcpListing[] = [
    { kind: 'readable', ocp: 'hz', clusters: inSource },
    { kind: 'readable', ocp: 'sh', clusters: requests.flatMap((request) => listClustersIn('sh', request)) },
  ];
  const progress = countRetirementProgress('hz', stored, listings);
  const proxies = [{ name: 'obproxy_3', serves: unrequested.map(getClusterKey) }];

  const overview = { listings, requests };
  const home = {
    ...overview,
    approvableIds: requests.map(({ status }) => status.id),
    recentRequests: finished.slice(0, 5),
  };
  const report: DecommissionReport = {
    now,
    timezone,
    ocp: 'hz',
    verdict: 'no',
    progress,
    listings,
    remaining: listRemainingResources(inSource, { proxies, arbitration: [], hosts: [] }),
    isArbitrationUnknown: false,
    unsettledRequests: requests,
    strayClusters: [],
    hasSkippedRecords: false,
    eligibleKeys: partitionByEligibility(inSource, stored).eligible.flat().map(getClusterKey),
  };

  return Object.entries({
    'App Home': renderHome(home, buildButton(NEW_REQUEST_LABEL, 'open', 'selection')),
    status: renderStatusOverview(overview),
    'status hz': renderDecommissionReport(report, renderSelectAllButton('hz')),
    list: renderClusterList(overview),
    history: renderHistory(overview, finished),
  }).map(([name, content]) => ({ name: `${title}: ${name}`, content, now }));
}

const HALF_DONE: readonly JobPart[] = [
  { state: 'completed', prefix: 'test', count: 12 },
  { state: 'follow-up-credential-import', prefix: 'shop', count: 9 },
  { state: 'follow-up-backups-off', prefix: 'billing', count: 1 },
  { state: 'problem-task-failed', prefix: 'bank', count: 8 },
  { state: 'scheduled', prefix: 'search', count: 4 },
  { state: 'awaiting-approval', prefix: 'ledger', count: 4 },
];

const LARGE_JOB_STATES: readonly ExampleName[] = [
  'problem-task-failed',
  'pause-canary',
  'running',
  'scheduled',
  'follow-up-backups-off',
  'follow-up-credential-import',
];

/** 20 open and 10 finished requests, and 300 clusters with long names. */
export const LARGE_JOB_SAMPLES: readonly Sample[] = renderJob(
  'large job',
  LARGE_JOB_STATES.flatMap((state) =>
    ['a', 'b', 'c', 'd', 'e'].map((letter) => ({ state, prefix: state.padEnd(58, letter), count: 8 })),
  ),
  buildClusters('x'.repeat(58), 60),
);

const PLAIN_MOVE_OUTS: readonly JobPart[] = [
  { state: 'follow-up-unmanaged', prefix: 'billing', count: 1 },
  { state: 'follow-up-unmanaged', prefix: 'shop', count: 9 },
  { state: 'follow-up-backup-setup', prefix: 'crm', count: 2 },
];

const OUTAGE = 'OCP hz did not respond.';
const DELAYED_REQUESTS = [buildExample('problem-ocp-unreachable')].map(toNumberedRequest);

export const OVERVIEW_SAMPLES: readonly Sample[] = [
  ...renderJob('half done', HALF_DONE, buildClusters('crm', 2)),
  ...LARGE_JOB_SAMPLES.map((sample) => ({ ...sample, isLimitsOnly: true })),
  {
    name: 'status: plain move-outs',
    content: renderStatusOverview({
      listings: [],
      requests: PLAIN_MOVE_OUTS.map(buildPart).map(toNumberedRequest),
    }),
  },
  { name: 'status hz: unreadable', content: renderMissingVerdict('hz', OUTAGE, DELAYED_REQUESTS) },
  {
    name: 'status: source unreadable',
    content: renderStatusOverview({
      listings: [{ kind: 'unreadable', ocp: 'hz', failure: { message: OUTAGE } }],
      requests: DELAYED_REQUESTS,
    }),
  },
];
