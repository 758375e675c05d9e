/**
 * Schemas for the records of all supported OCP versions. Only fields that Moveout depends on are required.
 */
import * as z from 'zod';
import { UNREPORTED_SERVICES } from '../domain/cluster/cluster.ts';

const nonEmptyStringSchema = z.string().min(1);
const idSchema = z.int();
/**
 * A single word, such as a status. Anything else becomes UNKNOWN, because it is shown to users and could
 * contain markup.
 */
const wordSchema = nonEmptyStringSchema.transform((value) => (/^\w+$/.test(value) ? value : 'UNKNOWN'));

/** Creates the schema of a nonessential list, which is treated as absent if it cannot be parsed. */
function createOptionalListSchema<T>(schema: z.ZodType<T>) {
  return z.array(schema).optional().catch(undefined);
}

/** An OBServer process, as listed under a zone of its cluster. */
export const apiServerSchema = z.object({
  ip: nonEmptyStringSchema,
  hostId: idSchema.optional(),
  sqlPort: idSchema.optional(),
});

/** An OBServer process, as returned by a cluster's `/servers` endpoint. */
export const apiZonedServerSchema = apiServerSchema.extend({ zoneName: nonEmptyStringSchema });

/**
 * A standby as listed by its primary, identified by `id` or by `name` and `obClusterId`. A record with
 * neither is an error rather than being skipped.
 */
const apiStandbySchema = z
  .object({
    id: idSchema.optional(),
    name: nonEmptyStringSchema.optional(),
    obClusterId: idSchema.optional(),
  })
  .refine((standby) => (standby.id ?? (standby.name && standby.obClusterId)) !== undefined);

/** An entry of OCP's cluster list. */
export const apiClusterSchema = z.object({
  id: idSchema,
  name: nonEmptyStringSchema,
  /**
   * OceanBase's own ID, which together with the name identifies the cluster across OCPs. It is 0 for a
   * moved-out cluster whose ID OCP has discarded.
   */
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
  /** Its shape is not documented; see `api/assumed-fields.ts`. */
  startupParameters: z.unknown().optional(),
  /** The OBProxy clusters that link to it; absent before V4.3. */
  obproxyClusters: createOptionalListSchema(z.object({ name: nonEmptyStringSchema })),
  standbyClusters: z.array(apiStandbySchema).optional(),
  tenants: z
    .array(z.object({ name: nonEmptyStringSchema }))
    .nullish()
    .catch(undefined),
});
export type ApiCluster = z.infer<typeof apiClusterSchema>;

/** An entry of a cluster's tenant list. */
export const apiTenantSchema = z.object({
  id: idSchema,
  name: nonEmptyStringSchema,
  status: wordSchema.optional(),
  obVersion: z.string().optional(),
  /** `PRIMARY`, or `STANDBY` if it replicates a tenant of another cluster. */
  role: z.string().optional(),
});
export type ApiTenant = z.infer<typeof apiTenantSchema>;

/** A service that runs on a host, such as an OceanBase cluster, an OBProxy or the OCP agent. */
export const apiServiceSchema = z.object({
  type: nonEmptyStringSchema,
  /** A service without a name is never the cluster itself, so its host is retained. */
  name: z.string().default(''),
});

/** An entry of OCP's host list. */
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

/** A record of which only the ID and name are used, such as a host type. */
export const apiNamedItemSchema = z.object({ id: idSchema, name: z.string() });

/**
 * An entry of OCP's credential list. A record without a type is assumed to match the query's filter, which
 * is safe because it only becomes an option in the form.
 */
export const apiCredentialSchema = apiNamedItemSchema.extend({ targetType: z.string().default('HOST') });

/** An OBProxy cluster. `obLinks` lists the OceanBase clusters it serves, if OCP reports them. */
export const apiProxyClusterSchema = z.object({
  id: idSchema.optional().catch(undefined),
  name: nonEmptyStringSchema,
  obLinks: z
    .array(z.object({ clusterName: nonEmptyStringSchema, obClusterId: z.coerce.number() }))
    .optional(),
});

/**
 * The direction of a task or subtask. Task lists report it in lower case or omit it. If the default makes a
 * rollback appear successful, the cluster list reveals the mistake.
 */
const taskOperationSchema = z.string().toUpperCase().default('EXECUTE');

/** A subtask of an OCP task. `upstreams` holds the IDs of the subtasks it depends on. */
export const apiSubtaskSchema = z.object({
  id: idSchema,
  name: z.string(),
  status: wordSchema,
  operation: taskOperationSchema,
  runTime: z.int().default(0),
  /** In seconds. */
  timeout: z.int().positive().optional().catch(undefined),
  /** Position among parallel subtasks, or -1 if it runs alone. */
  parallelIdx: z.int().default(-1),
  upstreams: z.array(idSchema).default([]),
  /** Older versions omit it. OCP rejects a skip that it prohibits (TSK10010). */
  prohibitSkip: z.boolean().default(false),
  tags: createOptionalListSchema(z.object({ svrIp: z.string().optional() })),
  startTime: z.string().optional(),
  finishTime: z.string().optional(),
});
export type ApiSubtask = z.infer<typeof apiSubtaskSchema>;

/** An OCP task, such as a move-out or a takeover. */
export const apiTaskSchema = z.object({
  id: idSchema,
  name: z.string(),
  clusterId: idSchema.optional(),
  /** Fallback for `clusterId`. If both are missing, the first entry of `tags` has the ID. */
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

/** Declared once, because zod compiles an object schema on its first use. */
const rawFieldsSchema = z.looseObject({});

function withNormalizer<T>(schema: z.ZodType<T>, normalize: (fields: RawFields) => RawFields): z.ZodType<T> {
  return z.preprocess((data) => {
    const fields = rawFieldsSchema.safeParse(data);
    return fields.success ? normalize(fields.data) : data;
  }, schema);
}

/** Wraps a cluster schema so that it accepts moved-out clusters and each way of reporting arbitration. */
export function withClusterNormalizer<T>(schema: z.ZodType<T>): z.ZodType<T> {
  return withNormalizer(schema, (fields) => {
    const { id, name, status, obVersion, obClusterId, type } = fields;
    // OCP keeps only a few fields of a moved-out cluster. The others may be null, empty or missing.
    if (status === 'MOVED_OUT')
      return { id, name, status, obVersion, obClusterId: obClusterId || 0, type: type || 'UNKNOWN' };
    const hasArbitration = fields.arbitrationServiceGroup ?? fields.obArbitrationStatus === 'ENABLED';
    return { arbitrationServiceInfo: hasArbitration || undefined, ...fields };
  });
}
/** Parses a cluster from any supported OCP version. */
export const normalizedClusterSchema = withClusterNormalizer(apiClusterSchema);

/**
 * Wraps a host schema with defaults for a missing name and service list.
 *
 * A host without a service list is assumed to run unknown services, unless its status says it is idle.
 */
export function withHostNormalizer<T>(schema: z.ZodType<T>): z.ZodType<T> {
  return withNormalizer(schema, (fields) => ({
    name: fields.innerIpAddress,
    services: fields.status === 'AVAILABLE' ? [] : [UNREPORTED_SERVICES],
    ...fields,
  }));
}
/** Parses a host from any supported OCP version. */
export const normalizedHostSchema = withHostNormalizer(apiHostSchema);

/** Parses a task whose subtasks are listed under either `subtasks` or `tasks`. */
export const normalizedTaskSchema = withNormalizer(apiTaskSchema, (fields) => ({
  subtasks: fields.tasks,
  ...fields,
}));
