/** Reads the backup strategies of a cluster and its tenants, and sets them again after a move. */
import PQueue from 'p-queue';
import { z } from 'zod';
import { maskerOf } from '../monitoring/log.ts';
import { encodeBackupScope, isClusterScope } from '../request/backup-scope.ts';
import {
  type BackupOutcome,
  type BackupStrategy,
  type Backups,
  OcpFault,
  refusalIn,
  unlessRefused,
} from '../run/ocp-port.ts';
import { anyText, secretsOf } from './answer-or-refusal.ts';
import type { OcpApi } from './api.ts';
import { isSameStrategy, joinBackups, toBackups, unreadBackup } from './backup-strategy.ts';
import { refusalSentence } from './fault-kind.ts';
import { readList, type TenantRecord, tenantRecord } from './records.ts';

const FOR_TENANTS = 4_003_002;
/** By its release notes it runs a tenant's new strategy only after a backup by hand. */
const NEEDS_FIRST_BACKUP = 4_003_005;
const READS_AT_ONCE = 5;

export function backupCalls(api: OcpApi, readVersion: () => Promise<number>) {
  const { name: ocp } = api.connection;

  async function readTenants(clusterId: number, withNewest: boolean): Promise<Backups> {
    const all = await tenantsOf(api, clusterId);
    const tenants = all.filter(hasOwnBackup);
    const version = await readVersion();
    const queue = new PQueue({ concurrency: READS_AT_ONCE });
    const read = async ({ id, name }: TenantRecord) =>
      version < FOR_TENANTS ? unreadBackup(name) : readStrategy(api, pathOf(clusterId, id), name);
    const found = joinBackups(await queue.addAll(tenants.map((tenant) => () => read(tenant))));
    const running = tenants.filter(({ name }) => found.strategies.some(({ tenant }) => tenant === name));
    const waiting = withNewest && version === NEEDS_FIRST_BACKUP ? running : [];
    return {
      ...found,
      followers: all.filter(({ role }) => role === 'STANDBY').map(({ name }) => name),
      isForEvery: tenants.length > 0 && running.length === tenants.length,
      waiting: await queue.addAll(waiting.map((tenant) => () => newestBackup(api, clusterId, tenant))),
    };
  }

  async function create(clusterId: number, strategy: BackupStrategy): Promise<BackupOutcome> {
    const { tenant, isKeyMissing } = strategy;
    if (isKeyMissing) return { refused: 'The storage key must be typed there.' };
    if (isClusterScope(tenant)) return set(api, pathOf(clusterId), strategy);
    if ((await readVersion()) < FOR_TENANTS)
      return { refused: `Before V4.3.2, OCP ${ocp} takes strategies of tenants in its console only.` };
    const found = (await tenantsOf(api, clusterId)).find(({ name }) => name === tenant);
    if (found?.status !== 'NORMAL')
      return { notReady: `Tenant ${tenant} is ${found?.status ?? 'not listed'} in OCP ${ocp}.` };
    return set(api, pathOf(clusterId, found.id), strategy);
  }

  return {
    async readBackups(clusterId: number, withNewest = false) {
      const ofTenants = readTenants(clusterId, withNewest).catch((error: unknown) =>
        unreadBackup(encodeBackupScope({ kind: 'all-tenants' }), refusalIn(error).message),
      );
      const all = await Promise.all([readStrategy(api, pathOf(clusterId)), ofTenants]);
      return { ...all[1], ...joinBackups(all) };
    },
    createBackup: (clusterId: number, strategy: BackupStrategy) =>
      create(clusterId, strategy).catch((error: unknown) => ({ refused: refusalIn(error).message })),
  };
}

/** Before OceanBase 4.0 no tenant has. */
function hasOwnBackup({ name, obVersion }: TenantRecord): boolean {
  return name !== 'sys' && !/^[1-3]\./.test(obVersion ?? '');
}

async function tenantsOf(api: OcpApi, clusterId: number): Promise<readonly TenantRecord[]> {
  return readList(api, `/api/v2/ob/clusters/${clusterId}/tenants`, tenantRecord);
}

function pathOf(clusterId: number, tenantId?: number): string {
  return `/api/v2/ob/clusters/${clusterId}${tenantId === undefined ? '' : `/tenants/${tenantId}`}/backup`;
}

const backup = z.object({ status: z.string(), finishTime: z.coerce.date().optional() });
const dataBackups = z.object({ contents: z.array(backup) });

async function newestBackup(api: OcpApi, clusterId: number, { id, name: tenant }: TenantRecord) {
  const path = `${pathOf(clusterId, id)}/task/dataBackupTasks`;
  const query = { page: 1, size: api.limits.pageSize };
  const read = dataBackups.safeParse(await unlessRefused(api.get(path, query)));
  if (!read.success) return { tenant, newest: 'unread' as const };
  const done = read.data.contents.filter(({ status }) => status === 'DONE');
  const ends = done.flatMap(({ finishTime }) => finishTime ?? []);
  ends.sort((one, other) => other.getTime() - one.getTime());
  return { tenant, newest: { newest: ends[0] } };
}

const STRATEGY = 'config/backupStrategy';

async function readStrategy(api: OcpApi, path: string, tenant = ''): Promise<Backups> {
  try {
    const read = toBackups(await api.get(`${path}/${STRATEGY}`), tenant);
    return read.fault === undefined ? read : { ...read, fault: `${path}/${STRATEGY}, ${read.fault}` };
  } catch (error) {
    const { kind, message } = refusalIn(error);
    return kind === 'no-backup-strategy' ? joinBackups([]) : unreadBackup(tenant, message);
  }
}

const result = z.object({
  beSuccessful: z.boolean(),
  /** Without a task there is only nothing to wait for. */
  taskIdList: z.array(z.int()).catch([]),
  errorCode: anyText,
  hint: anyText,
});
const answer = z.object({ backupObjectOpsResultList: z.array(result).min(1) });

/** Sends the strategy once. After a refusal or a lost answer, it still counts as set if OCP lists it. */
async function set(api: OcpApi, path: string, strategy: BackupStrategy) {
  const { tenant, settings } = strategy;
  const call = { method: 'POST', path: `${path}/${STRATEGY}` } as const;
  try {
    const done = answer.safeParse(await api.post(call.path, settings)).data?.backupObjectOpsResultList[0];
    if (done?.beSuccessful === true) return { set: { taskId: done.taskIdList[0] } };
    // OCP also refuses with HTTP 200.
    const reasons = done === undefined ? ['Its answer cannot be read'] : [done.hint, done.errorCode];
    const said = { status: 200, reasons: reasons.map(maskerOf(secretsOf(settings))) };
    throw new OcpFault({ message: refusalSentence(api.connection, call, said) }, { unanswered: false });
  } catch (error) {
    if (!(error instanceof OcpFault)) throw error;
    const { strategies } = await readStrategy(api, path, tenant);
    if (!strategies.some((listed) => isSameStrategy(listed, strategy))) throw error;
    return { set: {} };
  }
}
