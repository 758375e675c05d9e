/** Reads the backup strategies of a cluster and its tenants, and sets them again after a move. */
import PQueue from 'p-queue';
import { z } from 'zod';
import { encodeBackupScope, isClusterScope } from '../../domain/follow-up/backup-scope.ts';
import { createMasker } from '../../lib/redaction.ts';
import {
  type BackupOutcome,
  type BackupReport,
  type BackupStrategy,
  ignoreRejection,
  OcpError,
  requireRejection,
} from '../../ports/ocp-client.ts';
import { formatRejectionMessage } from '../errors.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { extractSecrets, lenientStringSchema } from '../http/response.ts';
import { fetchAllPages } from '../pagination.ts';
import { type ApiTenant, apiTenantSchema } from '../schemas.ts';
import {
  createUnreadableBackups,
  isSameStrategy,
  mergeBackups,
  parseBackupStrategy,
} from './backup-strategy.ts';

const MIN_TENANT_STRATEGY_VERSION = 4_003_002;
/** By its release notes it runs a tenant's new strategy only after a backup by hand. */
const MANUAL_FIRST_BACKUP_VERSION = 4_003_005;
const READ_CONCURRENCY = 5;

export function createBackupApi(api: OcpHttpClient, readVersion: () => Promise<number>) {
  const { name: ocp } = api.connection;

  async function readTenants(clusterId: number, withNewest: boolean): Promise<BackupReport> {
    const all = await fetchTenants(api, clusterId);
    const tenants = all.filter(canHaveOwnStrategy);
    const version = await readVersion();
    const queue = new PQueue({ concurrency: READ_CONCURRENCY });
    const read = async ({ id, name }: ApiTenant) =>
      version < MIN_TENANT_STRATEGY_VERSION
        ? createUnreadableBackups(name)
        : fetchStrategy(api, getBackupPath(clusterId, id), name);
    const found = mergeBackups(await queue.addAll(tenants.map((tenant) => () => read(tenant))));
    const running = tenants.filter(({ name }) => found.strategies.some(({ tenant }) => tenant === name));
    const waiting = withNewest && version === MANUAL_FIRST_BACKUP_VERSION ? running : [];
    return {
      ...found,
      followers: all.filter(({ role }) => role === 'STANDBY').map(({ name }) => name),
      coversAllTenants: tenants.length > 0 && running.length === tenants.length,
      waiting: await queue.addAll(waiting.map((tenant) => () => fetchLatestBackup(api, clusterId, tenant))),
    };
  }

  async function create(clusterId: number, strategy: BackupStrategy): Promise<BackupOutcome> {
    const { tenant, isKeyMissing } = strategy;
    if (isKeyMissing) return { refused: 'The storage key must be typed there.' };
    if (isClusterScope(tenant)) return postStrategy(api, getBackupPath(clusterId), strategy);
    if ((await readVersion()) < MIN_TENANT_STRATEGY_VERSION)
      return { refused: `Before V4.3.2, OCP ${ocp} takes strategies of tenants in its console only.` };
    const found = (await fetchTenants(api, clusterId)).find(({ name }) => name === tenant);
    if (found?.status !== 'NORMAL')
      return { notReady: `Tenant ${tenant} is ${found?.status ?? 'not listed'} in OCP ${ocp}.` };
    return postStrategy(api, getBackupPath(clusterId, found.id), strategy);
  }

  return {
    async fetchBackups(clusterId: number, withNewest = false) {
      const ofTenants = readTenants(clusterId, withNewest).catch((error: unknown) =>
        createUnreadableBackups(encodeBackupScope({ kind: 'all-tenants' }), requireRejection(error).message),
      );
      const all = await Promise.all([fetchStrategy(api, getBackupPath(clusterId)), ofTenants]);
      return { ...all[1], ...mergeBackups(all) };
    },
    createBackupStrategy: (clusterId: number, strategy: BackupStrategy) =>
      create(clusterId, strategy).catch((error: unknown) => ({ refused: requireRejection(error).message })),
  };
}

/** Before OceanBase 4.0 no tenant has. */
function canHaveOwnStrategy({ name, obVersion }: ApiTenant): boolean {
  return name !== 'sys' && !/^[1-3]\./.test(obVersion ?? '');
}

async function fetchTenants(api: OcpHttpClient, clusterId: number): Promise<readonly ApiTenant[]> {
  return fetchAllPages(api, `/api/v2/ob/clusters/${clusterId}/tenants`, apiTenantSchema);
}

function getBackupPath(clusterId: number, tenantId?: number): string {
  return `/api/v2/ob/clusters/${clusterId}${tenantId === undefined ? '' : `/tenants/${tenantId}`}/backup`;
}

const backupTaskSchema = z.object({ status: z.string(), finishTime: z.coerce.date().optional() });
const backupTaskListSchema = z.object({ contents: z.array(backupTaskSchema) });

async function fetchLatestBackup(api: OcpHttpClient, clusterId: number, { id, name: tenant }: ApiTenant) {
  const path = `${getBackupPath(clusterId, id)}/task/dataBackupTasks`;
  const query = { page: 1, size: api.limits.pageSize };
  const read = backupTaskListSchema.safeParse(await ignoreRejection(api.get(path, query)));
  if (!read.success) return { tenant, newest: 'unread' as const };
  const done = read.data.contents.filter(({ status }) => status === 'DONE');
  const ends = done.flatMap(({ finishTime }) => finishTime ?? []);
  ends.sort((one, other) => other.getTime() - one.getTime());
  return { tenant, newest: { newest: ends[0] } };
}

const STRATEGY_PATH = 'config/backupStrategy';

async function fetchStrategy(api: OcpHttpClient, path: string, tenant = ''): Promise<BackupReport> {
  try {
    const read = parseBackupStrategy(await api.get(`${path}/${STRATEGY_PATH}`), tenant);
    return read.fault === undefined ? read : { ...read, fault: `${path}/${STRATEGY_PATH}, ${read.fault}` };
  } catch (error) {
    const { kind, message } = requireRejection(error);
    return kind === 'no-backup-strategy' ? mergeBackups([]) : createUnreadableBackups(tenant, message);
  }
}

const operationResultSchema = z.object({
  beSuccessful: z.boolean(),
  /** Without a task there is only nothing to wait for. */
  taskIdList: z.array(z.int()).catch([]),
  errorCode: lenientStringSchema,
  hint: lenientStringSchema,
});
const createStrategyResponseSchema = z.object({
  backupObjectOpsResultList: z.array(operationResultSchema).min(1),
});

/** Sends the strategy once. After a refusal or a lost answer, it still counts as set if OCP lists it. */
async function postStrategy(api: OcpHttpClient, path: string, strategy: BackupStrategy) {
  const { tenant, settings } = strategy;
  const call = { method: 'POST', path: `${path}/${STRATEGY_PATH}` } as const;
  try {
    const done = createStrategyResponseSchema.safeParse(await api.post(call.path, settings)).data
      ?.backupObjectOpsResultList[0];
    if (done?.beSuccessful === true) return { set: { taskId: done.taskIdList[0] } };
    // OCP also refuses with HTTP 200.
    const reasons = done === undefined ? ['Its answer cannot be read'] : [done.hint, done.errorCode];
    const said = { status: 200, reasons: reasons.map(createMasker(extractSecrets(settings))) };
    throw new OcpError(
      { message: formatRejectionMessage(api.connection, call, said) },
      { unanswered: false },
    );
  } catch (error) {
    if (!(error instanceof OcpError)) throw error;
    const { strategies } = await fetchStrategy(api, path, tenant);
    if (!strategies.some((listed) => isSameStrategy(listed, strategy))) throw error;
    return { set: {} };
  }
}
