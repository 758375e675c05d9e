/** Schemas for OCP's records and lists, in all its versions. Only fields that Moveout cannot do without are required. */
import { z } from 'zod';
import { UNREPORTED_SERVICES } from '../domain/cluster/cluster.ts';
import { OcpError } from '../ports/ocp-client.ts';
import type { OcpHttpClient } from './http/http-client.ts';

const nonEmptyStringSchema = z.string().min(1);
const idSchema = z.int();
/** One word, such as a status. Anything else becomes UNKNOWN: people see this text, and it might be markup. */
const wordSchema = nonEmptyStringSchema.transform((value) => (/^\w+$/.test(value) ? value : 'UNKNOWN'));

/** A list that Moveout can do without: if it cannot be read, it counts as absent. */
function createOptionalListSchema<T>(record: z.ZodType<T>) {
  return z.array(record).optional().catch(undefined);
}

export const apiServerSchema = z.object({
  ip: nonEmptyStringSchema,
  hostId: idSchema.optional(),
  sqlPort: idSchema.optional(),
});

export const apiZonedServerSchema = apiServerSchema.extend({ zoneName: nonEmptyStringSchema });

/** A standby, as its primary lists it: with its id, or with name and obClusterId. A record without either is a fault, and not skipped. */
const apiStandbySchema = z
  .object({
    id: idSchema.optional(),
    name: nonEmptyStringSchema.optional(),
    obClusterId: idSchema.optional(),
  })
  .refine((standby) => (standby.id ?? (standby.name && standby.obClusterId)) !== undefined);

export const apiClusterSchema = z.object({
  id: idSchema,
  name: nonEmptyStringSchema,
  /** The id inside OceanBase; with the name it is the true identity. 0 on a cluster that was moved out, when OCP forgot it. */
  obClusterId: idSchema,
  type: wordSchema,
  status: wordSchema,
  /** Without servers the cluster has no addresses, which makes its identity unknown. */
  zones: z
    .array(z.object({ name: nonEmptyStringSchema, servers: z.array(apiServerSchema).default([]) }))
    .default([]),
  rootServers: createOptionalListSchema(z.object({ address: nonEmptyStringSchema })),
  obVersion: z.string().optional(),
  arbitrationServiceInfo: z.unknown().optional(),
  /** The OBProxy clusters that link to it; absent before V4.3. */
  obproxyClusters: createOptionalListSchema(z.object({ name: nonEmptyStringSchema })),
  standbyClusters: z.array(apiStandbySchema).optional(),
});
export type ApiCluster = z.infer<typeof apiClusterSchema>;

export const apiTenantSchema = z.object({
  id: idSchema,
  name: nonEmptyStringSchema,
  status: wordSchema.optional(),
  obVersion: z.string().optional(),
  /** `PRIMARY`, or `STANDBY` of one in another cluster. */
  role: z.string().optional(),
});
export type ApiTenant = z.infer<typeof apiTenantSchema>;

export const apiServiceSchema = z.object({
  type: nonEmptyStringSchema,
  /** A service without a name is never the cluster itself, so its host is retained. */
  name: z.string().default(''),
});

export const apiHostSchema = z.object({
  id: idSchema,
  name: nonEmptyStringSchema,
  innerIpAddress: nonEmptyStringSchema,
  sshPort: idSchema.optional(),
  /** Only OFFLINE exempts a host from deletion, so an unknown status makes the takeover wait. */
  status: wordSchema,
  services: z.array(apiServiceSchema),
});
export type ApiHost = z.infer<typeof apiHostSchema>;

export const apiNamedItemSchema = z.object({ id: idSchema, name: z.string() });

/** A record without a type is trusted to match the query's filter. It only becomes an option in the form. */
export const apiCredentialSchema = apiNamedItemSchema.extend({ targetType: z.string().default('HOST') });

export const apiProxyClusterSchema = z.object({
  name: nonEmptyStringSchema,
  obLinks: z
    .array(z.object({ clusterName: nonEmptyStringSchema, obClusterId: z.coerce.number() }))
    .optional(),
});

/** Lists have it in lower case, or not at all. A rollback taken for a success is caught by the cluster list. */
const taskOperationSchema = z.string().toUpperCase().default('EXECUTE');

export const apiSubtaskSchema = z.object({
  id: idSchema,
  name: z.string(),
  status: wordSchema,
  operation: taskOperationSchema,
  runTime: z.int().default(0),
  /** In seconds. */
  timeout: z.int().positive().optional().catch(undefined),
  /** -1 when it is not one of several that run in parallel. */
  parallelIdx: z.int().default(-1),
  upstreams: z.array(idSchema).default([]),
  /** Older versions omit it. OCP rejects a skip that it prohibits (TSK10010). */
  prohibitSkip: z.boolean().default(false),
  tags: createOptionalListSchema(z.object({ svrIp: z.string().optional() })),
  startTime: z.string().optional(),
  finishTime: z.string().optional(),
});
export type ApiSubtask = z.infer<typeof apiSubtaskSchema>;

export const apiTaskSchema = z.object({
  id: idSchema,
  name: z.string(),
  clusterId: idSchema.optional(),
  /** Has the cluster's id if `clusterId` is missing. If this is missing, too, the first of `tags` has it. */
  cluster: z.object({ id: idSchema }).optional().catch(undefined),
  tags: createOptionalListSchema(z.object({ clusterId: idSchema.optional() })),
  status: wordSchema.catch('UNKNOWN'),
  operation: taskOperationSchema,
  /** Lists omit it. The default never aborts a task, and OCP rejects a rollback that it prohibits (TSK10009). */
  prohibitRollback: z.boolean().default(false),
  subtasks: z.array(apiSubtaskSchema).default([]),
  startTime: z.string().optional(),
  finishTime: z.string().optional(),
});
export type ApiTask = z.infer<typeof apiTaskSchema>;

type RawFields = Readonly<Record<string, unknown>>;

function withNormalizer<T>(record: z.ZodType<T>, normal: (fields: RawFields) => RawFields): z.ZodType<T> {
  return z.preprocess((data) => {
    const fields = z.looseObject({}).safeParse(data);
    return fields.success ? normal(fields.data) : data;
  }, record);
}

export function withClusterNormalizer<T>(record: z.ZodType<T>): z.ZodType<T> {
  return withNormalizer(record, (fields) => {
    const { id, name, status, obVersion, obClusterId, type } = fields;
    // OCP keeps little of a cluster that left it; the rest is empty in one way or another.
    if (status === 'MOVED_OUT')
      return { id, name, status, obVersion, obClusterId: obClusterId || 0, type: type || 'UNKNOWN' };
    const hasArbitration = fields.arbitrationServiceGroup ?? fields.obArbitrationStatus === 'ENABLED';
    return { arbitrationServiceInfo: hasArbitration || undefined, ...fields };
  });
}
export const normalizedClusterSchema = withClusterNormalizer(apiClusterSchema);

/** A host that comes without its services may run any, unless its status says that it is idle. */
export function withHostNormalizer<T>(record: z.ZodType<T>): z.ZodType<T> {
  return withNormalizer(record, (fields) => ({
    name: fields.innerIpAddress,
    services: fields.status === 'AVAILABLE' ? [] : [UNREPORTED_SERVICES],
    ...fields,
  }));
}
export const normalizedHostSchema = withHostNormalizer(apiHostSchema);

export const normalizedTaskSchema = withNormalizer(apiTaskSchema, (fields) => ({
  subtasks: fields.tasks,
  ...fields,
}));

/** Throws OcpFault, which names the call and the field, and never a value: people put it into bug reports. */
export function parseResponse<T>(
  { connection }: OcpHttpClient,
  path: string,
  record: z.ZodType<T>,
  data: unknown,
): T {
  const read = record.safeParse(data);
  if (read.success) return read.data;
  const field = z.core.toDotPath(read.error.issues[0]?.path ?? []);
  const message = `Moveout does not understand OCP ${connection.name}: ${path}${field === '' ? '' : `, ${field}`}.`;
  throw new OcpError({ message }, { unanswered: true });
}
