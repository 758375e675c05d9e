/** The calls of OCP's API that Moveout makes. */
import { z } from 'zod';
import { OcpError } from '../../../ports/ocp-client.ts';
import type { OcpBackend } from '../backend.ts';
import { createOcpRejection } from '../errors.ts';
import { findBackup, withBackupStrategy } from '../operations/backups.ts';
import { listClusterTenants, requireSimulatedCluster } from '../operations/clusters.ts';
import { CREDENTIAL_EXPORT_PATH } from '../operations/credentials.ts';
import { startMoveOutTask } from '../operations/move-out.ts';
import {
  type SimulatedTakeoverContext,
  SSH_CREDENTIALS,
  simulatePrecheck,
  startTakeoverTask,
} from '../operations/takeover.ts';
import type { SimulatedTask } from '../state/schemas.ts';
import { findHostByAddress, type OcpSimulatorState, type TaskChange } from '../state/state.ts';
import { applyTaskAction, requireTask } from '../tasks/task-recovery.ts';
import { applyAbort, applyRetry, applyRollback, applySkip } from '../tasks/task-states.ts';
import { type RouteResult, type SerializedResponse, serializeOcpError, serializeResult } from './reply.ts';

/** A request whose login was checked. */
export interface OcpRouteContext {
  readonly local: OcpBackend;
  /** The numbers in the path. */
  readonly ids: readonly number[];
  readonly query: URLSearchParams;
  /** Parsed JSON. */
  readonly body: unknown;
}

type OcpRouteHandler = (exchange: OcpRouteContext) => RouteResult | Promise<RouteResult>;

const CLUSTERS_PATH = '/api/v2/ob/clusters';
const TASKS_PATH = '/api/v2/tasks/instances';
const BACKUP_STRATEGY_PATH = 'backup/config/backupStrategy';

/** By method and path, with `*` for a number. */
const ROUTES: Readonly<Record<string, OcpRouteHandler>> = {
  'GET /api/v2/info': () => ({
    status: 200,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ name: 'ocp-server', buildVersion: '4.3.5_20250401' }),
  }),
  [`GET ${CLUSTERS_PATH}`]: ({ local }) => ({ list: local.state().clusters }),
  [`GET ${CLUSTERS_PATH}/*/servers`]: handleListServers,
  [`GET ${CLUSTERS_PATH}/*/tenants`]: ({ local, ids: [id = 0] }) => ({
    list: listClusterTenants(requireSimulatedCluster(local.state(), id)),
  }),
  [`GET ${CLUSTERS_PATH}/*/${BACKUP_STRATEGY_PATH}`]: handleGetBackupStrategy,
  [`GET ${CLUSTERS_PATH}/*/tenants/*/${BACKUP_STRATEGY_PATH}`]: handleGetBackupStrategy,
  [`GET ${CLUSTERS_PATH}/*/tenants/*/backup/task/dataBackupTasks`]: handleListBackupTasks,
  [`POST ${CLUSTERS_PATH}/*/${BACKUP_STRATEGY_PATH}`]: handleCreateBackupStrategy,
  [`POST ${CLUSTERS_PATH}/*/tenants/*/${BACKUP_STRATEGY_PATH}`]: handleCreateBackupStrategy,
  [`POST ${CLUSTERS_PATH}/*/moveOut`]: (exchange) => {
    const order = parseBody(exchange, moveOutBodySchema);
    return respondWithTask(exchange, ({ state }, now) =>
      startMoveOutTask(state, exchange.ids[0] ?? 0, order, now),
    );
  },
  [`POST ${CLUSTERS_PATH}/takeOverPreCheck`]: (exchange) => ({
    data: simulatePrecheck(exchange.local.getTakeoverContext(), parseBody(exchange, takeoverBodySchema)),
  }),
  [`POST ${CLUSTERS_PATH}/takeOver`]: (exchange) => {
    const order = parseBody(exchange, takeoverBodySchema);
    return respondWithTask(exchange, (at, now) => startTakeoverTask(at, order, now));
  },
  'GET /api/v2/compute/hosts': ({ local }) => ({ list: local.state().hosts }),
  'POST /api/v2/compute/hosts/batchDelete': async (exchange) => {
    const { hostIdList } = parseBody(exchange, z.object({ hostIdList: z.array(z.int()) }));
    return { data: await exchange.local.updateState((state) => withoutHosts(state, hostIdList)) };
  },
  'GET /api/v2/compute/hostTypes': () => ({ list: [{ id: 1, name: 'default' }] }),
  // This OCP does not heed the query, so databases are among them.
  'GET /api/v2/profiles/me/credentials': () => ({
    list: [{ id: 3, name: 'orders sys', targetType: 'OB' }, ...SSH_CREDENTIALS],
  }),
  'GET /api/v2/arbitration/services': () => ({ list: [] }),
  'GET /api/v2/obproxy/clusters': ({ local }) => ({ list: local.state().proxyClusters }),
  'GET /api/v2/audit/events': ({ local, query }) => ({
    list: local
      .state()
      .audit.filter(({ operationEvent }) => query.get('operationEvent') === operationEvent)
      .toReversed(),
  }),
  [`GET ${TASKS_PATH}`]: ({ local, query }) => ({
    list: local
      .state()
      .tasks.map(({ record }) => record)
      .filter(({ clusterId }) => query.get('clusterId') === String(clusterId))
      .toReversed(),
  }),
  [`GET ${TASKS_PATH}/*`]: ({ local, ids: [id = 0] }) => ({ data: requireTask(local.state(), id).record }),
  [`GET ${TASKS_PATH}/*/subtasks/*/log`]: ({ local, ids: [id = 0, subtask = 0] }) => ({
    data: { log: requireTask(local.state(), id).logs[subtask] ?? '' },
  }),
  [`POST ${TASKS_PATH}/*/retry`]: createTaskActionHandler(applyRetry),
  [`POST ${TASKS_PATH}/*/rollback`]: createTaskActionHandler(applyRollback),
  [`POST ${TASKS_PATH}/*/abort`]: createTaskActionHandler((task, _, now) => applyAbort(task, now)),
  [`POST ${TASKS_PATH}/*/subtasks/*/skip`]: createTaskActionHandler(applySkip),
  [`POST ${CREDENTIAL_EXPORT_PATH}`]: handleExportCredentials,
};

/** What OCP answers to a call that it does not have. */
const CONSOLE_PAGE: RouteResult = {
  status: 200,
  headers: { 'content-type': 'text/html' },
  body: '<!DOCTYPE html>\n<title>OceanBase Cloud Platform</title>',
};

/** The answer of OCP, which may be a refusal. Rejects when there is none. */
export async function routeOcpRequest(
  method: string,
  path: string,
  exchange: Omit<OcpRouteContext, 'ids'>,
): Promise<SerializedResponse> {
  const handler = ROUTES[`${method} ${path.replaceAll(/\/\d+(?=\/|$)/g, '/*')}`];
  const ids = (path.match(/(?<=\/)\d+(?=\/|$)/g) ?? []).map(Number);
  try {
    return serializeResult((await handler?.({ ...exchange, ids })) ?? CONSOLE_PAGE, exchange.query);
  } catch (error) {
    if (error instanceof OcpError) return serializeOcpError(error);
    throw error;
  }
}

async function respondWithTask(
  { local }: OcpRouteContext,
  change: (at: SimulatedTakeoverContext, now: string) => TaskChange,
): Promise<RouteResult> {
  return { data: await local.applyTaskChange(change) };
}

function createTaskActionHandler(
  change: (task: SimulatedTask, subtaskId: number, now: string) => SimulatedTask,
): OcpRouteHandler {
  return (exchange) => {
    const [id = 0, subtaskId = 0] = exchange.ids;
    return respondWithTask(exchange, ({ state }, now) =>
      applyTaskAction(state, id, (task) => change(task, subtaskId, now)),
    );
  };
}

function handleListServers({ local, ids: [id = 0] }: OcpRouteContext): RouteResult {
  const state = local.state();
  const contents = requireSimulatedCluster(state, id).zones.flatMap((zone) =>
    zone.servers.map((server) => ({
      sqlPort: 2881,
      ...server,
      zoneName: zone.name,
      hostId: server.hostId ?? findHostByAddress(state, server.ip)?.id,
    })),
  );
  return { data: { contents } };
}

/** Refused while anything but OCP's own agent runs on one. */
function withoutHosts(state: OcpSimulatorState, ids: readonly number[]): OcpSimulatorState {
  const deleted = state.hosts.filter(({ id }) => ids.includes(id));
  const used = deleted.find(({ services }) => services.some(({ type }) => type !== 'OCP_AGENT'));
  if (used !== undefined) throw createOcpRejection('illegalArgument', `Host ${used.name} is in use.`);
  return { ...state, hosts: state.hosts.filter((host) => !deleted.includes(host)) };
}

const moveOutBodySchema = z
  .object({
    deleteHostIds: z.array(z.int()).default([]),
    skipOperationHostIds: z.array(z.int()).default([]),
    retainClusterInfo: z.boolean().default(false),
  })
  .transform(({ deleteHostIds, skipOperationHostIds: skipHostIds, retainClusterInfo: keepClusterInfo }) => ({
    deleteHostIds,
    skipHostIds,
    keepClusterInfo,
  }));

const takeoverBodySchema = z
  .object({
    address: z.string().min(1),
    port: z.int(),
    rootSysPassword: z.string(),
    proxyroPassword: z.string().optional(),
    hostInfo: z.object({ hostTypeId: z.int(), credentialId: z.int(), sshPort: z.int() }).optional(),
  })
  .transform(({ hostInfo, ...order }) => ({
    ...order,
    newHosts: hostInfo && { ...hostInfo, typeId: hostInfo.hostTypeId },
  }));

/** The cluster in the path and, for its own strategy, the tenant. */
function resolveBackupOwner({ local, ids: [clusterId = 0, tenantId] }: OcpRouteContext) {
  const cluster = requireSimulatedCluster(local.state(), clusterId);
  const tenant = listClusterTenants(cluster).find(({ id }) => id === tenantId)?.name;
  if (tenantId !== undefined && tenant === undefined)
    throw createOcpRejection('notFound', `There is no tenant ${tenantId}.`);
  return { cluster, tenant };
}

function handleGetBackupStrategy(exchange: OcpRouteContext): RouteResult {
  const { cluster, tenant } = resolveBackupOwner(exchange);
  const data = findBackup(exchange.local.state(), cluster, tenant);
  if (data === undefined) throw createOcpRejection('noBackup', 'There is no backup strategy.');
  return { data };
}

function handleListBackupTasks(exchange: OcpRouteContext): RouteResult {
  const { cluster, tenant } = resolveBackupOwner(exchange);
  const finishTime = findBackup(exchange.local.state(), cluster, tenant)?.newestBackup;
  return { data: { contents: finishTime == null ? [] : [{ status: 'DONE', finishTime }] } };
}

async function handleCreateBackupStrategy(exchange: OcpRouteContext): Promise<RouteResult> {
  const { cluster, tenant } = resolveBackupOwner(exchange);
  await exchange.local.updateState((state) => withBackupStrategy(state, cluster, tenant, exchange.body));
  return { data: { backupObjectOpsResultList: [{ beSuccessful: true }] } };
}

async function handleExportCredentials(exchange: OcpRouteContext): Promise<RouteResult> {
  const { secret } = parseBody(exchange, z.object({ secret: z.string() }));
  const body = await exchange.local.exportCredentials(Number(exchange.query.get('clusterId')), secret);
  return { status: 200, headers: { 'content-type': 'application/octet-stream' }, body };
}

function parseBody<T>({ body }: OcpRouteContext, schema: z.ZodType<T>): T {
  const read = schema.safeParse(body);
  if (read.success) return read.data;
  throw createOcpRejection(
    'illegalArgument',
    `The parameter ${read.error.issues[0]?.path.join('.')} is not valid.`,
  );
}
