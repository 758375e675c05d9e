/** Describes what the OCPs `hz`, `sh` and `bj` report, and answers the domain's queries from that description. */

import type { BackupReport, BackupStrategy } from '../../../src/domain/backup/backup-strategy.ts';
import type { Cluster, Host } from '../../../src/domain/cluster/cluster.ts';
import type { Task } from '../../../src/domain/cluster/task.ts';
import type { Failure } from '../../../src/domain/failure/failure.ts';
import type { PrecheckStage } from '../../../src/domain/observation/precheck.ts';
import type { Query, QueryKind, QueryResult, ReadResult } from '../../../src/domain/observation/snapshot.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { buildTask, ORDERS_CLUSTER, PAYMENTS_CLUSTER } from './clusters.ts';
import { buildRequest } from './request-builder.ts';
import { buildClusterSpec } from './requests.ts';

/** What an OCP reports. Unless it `isEmpty`, it also has an unrelated cluster. */
export interface OcpState {
  readonly clusters?: readonly Cluster[];
  /** The hosts besides those of its clusters. */
  readonly hosts?: readonly Host[];
  readonly isEmpty?: true;
  readonly tasks?: readonly Task[];
  readonly backups?: Partial<BackupReport>;
  readonly overrides?: { readonly [Kind in QueryKind]?: QueryResult<Kind> };
  /** Why the precheck of `payments` fails. */
  readonly objections?: Partial<Record<PrecheckStage['kind'], Failure>>;
  readonly failing?: readonly QueryKind[];
}

/** Everything that a query can read: the three OCPs, and Moveout's own storage. */
export interface ReadableState {
  readonly hz?: OcpState;
  readonly sh?: OcpState;
  readonly bj?: OcpState;
  readonly savedStrategies?: Record<string, readonly BackupStrategy[]>;
  readonly otherRequests?: readonly MigrationRequest[];
}

export const EXAMPLE_FAILURE = { detail: 'An example error' };

/** What a precheck that passes returns. */
export const TAKEOVER_PARAMS = {
  address: '10.0.1.1',
  port: 2881,
  rootSysPassword: 'root',
  proxyroPassword: 'proxyro',
  newHosts: { credentialId: 3, typeId: 1, sshPort: 22 },
};

export const UNREACHABLE_OCP: OcpState = {
  failing: ['clusters', 'hosts', 'cluster', 'tasks', 'task', 'precheck'],
};
/** An OCP that lists no cluster at all, which may be a glitch. */
export const EMPTY_OCP: OcpState = { isEmpty: true };
/** An OCP that manages `payments`. */
export const managing = (cluster?: Partial<Cluster>): OcpState => ({
  clusters: [{ ...PAYMENTS_CLUSTER, ...cluster }],
});
/** An OCP in which this precheck of `payments` fails. */
export const objecting = (stage: PrecheckStage['kind'], failure: Failure = EXAMPLE_FAILURE): OcpState => ({
  objections: { [stage]: failure },
});
/** An OCP that lists `payments` as MOVINGOUT, with task 8 in this state. */
export const movingOut = (state: Task['state'], task?: Partial<Task>): OcpState => ({
  ...managing({ status: 'MOVINGOUT' }),
  tasks: [buildTask(8, state, task)],
});
/** An OCP that lists `payments` as TAKINGOVER under the new ID 5, with task 9 in this state. */
export const takingOver = (state: Task['state'], task?: Partial<Task>): OcpState => ({
  ...managing({ id: 5, status: 'TAKINGOVER' }),
  tasks: [buildTask(9, state, task)],
});

/** Returns what the engine would read for a query. */
export function answerQuery(
  { hz, sh, bj, savedStrategies, otherRequests = [] }: ReadableState,
  query: Query,
): ReadResult<unknown> {
  if (query.kind === 'saved-strategies') return { kind: 'known', value: savedStrategies };
  if (query.kind === 'active-requests') {
    return { kind: 'known', value: [buildRequest().request, ...otherRequests] };
  }
  const state = { hz, sh, bj }[query.ocp] ?? {};
  if (state.failing?.includes(query.kind)) return { kind: 'failed', failure: EXAMPLE_FAILURE };
  const objection =
    query.kind === 'precheck' &&
    query.clusterSpec.name === 'payments' &&
    state.objections?.[query.stage.kind];
  if (objection) return { kind: 'known', value: { kind: 'failed', failure: objection } };
  const unrelated = state.isEmpty ? [] : [{ ...ORDERS_CLUSTER, id: 90 }];
  const clusters = [...unrelated, ...(state.clusters ?? [])].map((cluster) => ({
    ...cluster,
    ocp: query.ocp,
  }));
  const hasId = ({ id }: { id: number }) => 'id' in query && query.id === id;
  const strategies = query.ocp === 'hz' ? buildClusterSpec().backups.strategies : [];
  const backups = clusters.some(hasId) ? { strategies, unreadable: [], ...state.backups } : undefined;
  const values = {
    clusters,
    hosts: [...clusters.flatMap(({ hosts }) => hosts), ...(state.hosts ?? [])],
    cluster: clusters.find(hasId),
    tasks: state.tasks ?? [],
    task: state.tasks?.find(hasId),
    backups,
    proxies: [],
    'backup-support': { hasTenantStrategyApi: true, needsFirstBackups: false },
    'move-out-options': true,
    precheck: { kind: 'passed', params: TAKEOVER_PARAMS },
    ...state.overrides,
  };
  return { kind: 'known', value: values[query.kind] };
}
