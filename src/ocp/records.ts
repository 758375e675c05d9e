/** Schemas for OCP's records and lists, in all its versions. Only fields that Moveout cannot do without are required. */
import { z } from 'zod';
import { UNREPORTED_SERVICES } from '../request/cluster.ts';
import { OcpFault } from '../run/ocp-port.ts';
import type { OcpApi } from './api.ts';

const text = z.string().min(1);
const id = z.int();
/** One word, such as a status. Anything else becomes UNKNOWN: people see this text, and it might be markup. */
const word = text.transform((value) => (/^\w+$/.test(value) ? value : 'UNKNOWN'));

/** A list that Moveout can do without: if it cannot be read, it counts as absent. */
function someOf<T>(record: z.ZodType<T>) {
  return z.array(record).optional().catch(undefined);
}

export const serverRecord = z.object({
  ip: text,
  hostId: id.optional(),
  sqlPort: id.optional(),
});

export const zonedServerRecord = serverRecord.extend({ zoneName: text });

/** A standby, as its primary lists it: with its id, or with name and obClusterId. A record without either is a fault, and not skipped. */
const standbyRecord = z
  .object({ id: id.optional(), name: text.optional(), obClusterId: id.optional() })
  .refine((standby) => (standby.id ?? (standby.name && standby.obClusterId)) !== undefined);

export const clusterRecord = z.object({
  id,
  name: text,
  /** The id inside OceanBase; with the name it is the true identity. 0 on a cluster that was moved out, when OCP forgot it. */
  obClusterId: id,
  type: word,
  status: word,
  /** Without servers the cluster has no addresses, which makes its identity unknown. */
  zones: z.array(z.object({ name: text, servers: z.array(serverRecord).default([]) })).default([]),
  rootServers: someOf(z.object({ address: text })),
  obVersion: z.string().optional(),
  arbitrationServiceInfo: z.unknown().optional(),
  /** The OBProxy clusters that link to it; absent before V4.3. */
  obproxyClusters: someOf(z.object({ name: text })),
  standbyClusters: z.array(standbyRecord).optional(),
});
export type ClusterRecord = z.infer<typeof clusterRecord>;

export const tenantRecord = z.object({
  id,
  name: text,
  status: word.optional(),
  obVersion: z.string().optional(),
  /** `PRIMARY`, or `STANDBY` of one in another cluster. */
  role: z.string().optional(),
});
export type TenantRecord = z.infer<typeof tenantRecord>;

export const serviceRecord = z.object({
  type: text,
  /** A service without a name is never the cluster itself, so its host is retained. */
  name: z.string().default(''),
});

export const hostRecord = z.object({
  id,
  name: text,
  innerIpAddress: text,
  sshPort: id.optional(),
  /** Only OFFLINE exempts a host from deletion, so an unknown status makes the takeover wait. */
  status: word,
  services: z.array(serviceRecord),
});
export type HostRecord = z.infer<typeof hostRecord>;

export const namedRecord = z.object({ id, name: z.string() });

/** A record without a type is trusted to match the query's filter. It only becomes an option in the form. */
export const credentialRecord = namedRecord.extend({ targetType: z.string().default('HOST') });

export const proxyClusterRecord = z.object({
  name: text,
  obLinks: z.array(z.object({ clusterName: text, obClusterId: z.coerce.number() })).optional(),
});

/** Lists have it in lower case, or not at all. A rollback taken for a success is caught by the cluster list. */
const operation = z.string().toUpperCase().default('EXECUTE');

export const subtaskRecord = z.object({
  id,
  name: z.string(),
  status: word,
  operation,
  runTime: z.int().default(0),
  /** In seconds. */
  timeout: z.int().positive().optional().catch(undefined),
  /** -1 when it is not one of several that run in parallel. */
  parallelIdx: z.int().default(-1),
  upstreams: z.array(id).default([]),
  /** Older versions omit it. OCP rejects a skip that it prohibits (TSK10010). */
  prohibitSkip: z.boolean().default(false),
  tags: someOf(z.object({ svrIp: z.string().optional() })),
  startTime: z.string().optional(),
  finishTime: z.string().optional(),
});
export type SubtaskRecord = z.infer<typeof subtaskRecord>;

export const taskRecord = z.object({
  id,
  name: z.string(),
  clusterId: id.optional(),
  /** Has the cluster's id if `clusterId` is missing. If this is missing, too, the first of `tags` has it. */
  cluster: z.object({ id }).optional().catch(undefined),
  tags: someOf(z.object({ clusterId: id.optional() })),
  status: word.catch('UNKNOWN'),
  operation,
  /** Lists omit it. The default never aborts a task, and OCP rejects a rollback that it prohibits (TSK10009). */
  prohibitRollback: z.boolean().default(false),
  subtasks: z.array(subtaskRecord).default([]),
  startTime: z.string().optional(),
  finishTime: z.string().optional(),
});
export type TaskRecord = z.infer<typeof taskRecord>;

type Fields = Readonly<Record<string, unknown>>;

function spelled<T>(record: z.ZodType<T>, normal: (fields: Fields) => Fields): z.ZodType<T> {
  return z.preprocess((data) => {
    const fields = z.looseObject({}).safeParse(data);
    return fields.success ? normal(fields.data) : data;
  }, record);
}

export function clusterAs<T>(record: z.ZodType<T>): z.ZodType<T> {
  return spelled(record, (fields) => {
    const { id, name, status, obVersion, obClusterId, type } = fields;
    // OCP keeps little of a cluster that left it; the rest is empty in one way or another.
    if (status === 'MOVED_OUT')
      return { id, name, status, obVersion, obClusterId: obClusterId || 0, type: type || 'UNKNOWN' };
    const hasArbitration = fields.arbitrationServiceGroup ?? fields.obArbitrationStatus === 'ENABLED';
    return { arbitrationServiceInfo: hasArbitration || undefined, ...fields };
  });
}
export const anyCluster = clusterAs(clusterRecord);

/** A host that comes without its services may run any, unless its status says that it is idle. */
export function hostAs<T>(record: z.ZodType<T>): z.ZodType<T> {
  return spelled(record, (fields) => ({
    name: fields.innerIpAddress,
    services: fields.status === 'AVAILABLE' ? [] : [UNREPORTED_SERVICES],
    ...fields,
  }));
}
export const anyHost = hostAs(hostRecord);

export const anyTask = spelled(taskRecord, (fields) => ({ subtasks: fields.tasks, ...fields }));

const bare = z.object({ contents: z.array(z.looseObject({})) });
const paged = bare.extend({ page: z.object({ totalElements: z.int() }) });

/** Every record of a list, each once. Throws when it changes between two pages. */
export async function readList<T>(api: OcpApi, path: string, record: z.ZodType<T>): Promise<readonly T[]> {
  const all: { readonly id?: unknown }[] = [];
  const totals = new Set<number>();
  for (let page = 1, left = 1; left > 0; page += 1) {
    const { data } = paged.safeParse(await api.get(path, { page, size: api.limits.pageSize }));
    if (data === undefined) throw noList(api, path);
    all.push(...data.contents);
    totals.add(data.page.totalElements);
    left = data.contents.length === 0 ? 0 : data.page.totalElements - all.length;
  }
  const ids = all.flatMap(({ id }) => id ?? []);
  if (totals.size > 1 || !totals.has(all.length) || new Set(ids).size < ids.length) throw noList(api, path);
  return all.map((one) => readRecord(api, path, record, one));
}

/** The records of a list that OCP gives without pages, such as the servers of a cluster, or of its first page. */
export function bareList<T>(api: OcpApi, path: string, record: z.ZodType<T>, data: unknown): readonly T[] {
  const read = bare.safeParse(data);
  if (!read.success) throw noList(api, path);
  return read.data.contents.map((one) => readRecord(api, path, record, one));
}

/** Throws OcpFault, which names the call and the field, and never a value: people put it into bug reports. */
export function readRecord<T>({ connection }: OcpApi, path: string, record: z.ZodType<T>, data: unknown): T {
  const read = record.safeParse(data);
  if (read.success) return read.data;
  const field = z.core.toDotPath(read.error.issues[0]?.path ?? []);
  const message = `Moveout does not understand OCP ${connection.name}: ${path}${field === '' ? '' : `, ${field}`}.`;
  throw new OcpFault({ message }, { unanswered: true });
}

/** Creates the error for a list that is incomplete or changed while it was read. */
export function noList({ connection }: OcpApi, path: string): OcpFault {
  const message = `OCP ${connection.name} gave no whole list (${path}). Try again.`;
  return new OcpFault({ message }, { unanswered: true });
}
