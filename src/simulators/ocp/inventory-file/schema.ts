/**
 * The fields of an inventory file. The client's schemas replace a value that they cannot read, which would hide a
 * mistake in a handwritten file, so they are not used here.
 */
import * as z from 'zod';
import { STABLE_STATUSES } from '../../../domain/cluster/cluster.ts';
import { simulatedCredentialSchema } from '../state/schemas.ts';
import { storedBackupSchema } from '../state/state.ts';

const text = z.string().min(1);
const id = z.int().min(0);
const port = z.int().min(1).max(65_535);
const ipSchema = z.union([z.ipv4(), z.ipv6()]);
const address = z
  .string()
  .refine((value) => ipSchema.safeParse(value).success, 'Write an IP address, such as 10.30.1.11.');

/** Lets a server or a tenant be written as just its address or name. */
function withShorthand<Schema extends z.ZodType>(field: string, schema: Schema) {
  return z.preprocess((value) => (typeof value === 'string' ? { [field]: value } : value), schema);
}

const serverSchema = z.strictObject({
  ip: address,
  id: id.optional(),
  hostId: id.optional(),
  sqlPort: port.optional(),
});
const serversSchema = z.array(withShorthand('ip', serverSchema)).min(1);
const zonesSchema = z.array(z.looseObject({ name: text, servers: serversSchema })).min(1);
const roleSchema = z.enum(['PRIMARY', 'STANDBY']);

const tenantSchema = z.looseObject({
  name: text,
  id: id.optional(),
  status: z
    .string()
    .regex(/^[A-Z_]+$/, 'Write a status, such as NORMAL.')
    .default('NORMAL'),
  obVersion: text.optional(),
  role: roleSchema.optional(),
});

/** The other statuses that OCP documents for a cluster that it manages. */
const BUSY_STATUSES = [
  'ABANDONED',
  'CREATING',
  'DELETING',
  'DISCONNECTING',
  'FAILOVER',
  'MOVINGOUT',
  'OPERATING',
  'RESTARTING',
  'STARTING',
  'STARTING_IN_READ_ONLY',
  'STOPPING',
  'SWITCHOVER',
  'TAKINGOVER',
  'UPGRADING',
];

const clusterSchema = z.strictObject({
  name: z.string().regex(/^[^\s:,]+$/, 'Write a name without spaces, colons or commas.'),
  servers: serversSchema.optional(),
  zones: zonesSchema.optional(),
  status: z.enum([...STABLE_STATUSES, ...BUSY_STATUSES, 'MOVED_OUT']).default('RUNNING'),
  /** The primary's name, or its key if several clusters have that name. */
  standbyOf: text.optional(),
  tenants: z.array(withShorthand('name', tenantSchema)).prefault(['sys']),
  id: id.optional(),
  obClusterId: id.optional(),
  type: roleSchema.optional(),
  obVersion: z
    .string()
    .regex(/^\d+(\.\d+){2,3}$/, 'Write a version, such as 4.2.5.3.')
    .optional(),
  metaDb: z.boolean().optional(),
  standbyClusters: z.array(z.object({ id, name: text, obClusterId: id }).partial()).optional(),
  rootServers: z.array(z.object({ address: text })).optional(),
  obproxyClusters: z.array(z.object({ name: text })).optional(),
  arbitrationServiceInfo: z.unknown().optional(),
  arbitrationServiceGroup: z.unknown().optional(),
  obArbitrationStatus: text.optional(),
  startupParameters: z.unknown().optional(),
});
export type ClusterEntry = z.infer<typeof clusterSchema>;

/** Any type is allowed, but a misspelled OBProxy would become an ordinary service. */
const serviceTypeSchema = text.refine(
  (type) => type === 'OB_PROXY' || !/ob.?proxy|^(proxy|odp)([^a-z]|$)/i.test(type),
  'Did you mean OB_PROXY?',
);

const hostSchema = z.strictObject({
  innerIpAddress: address,
  services: z.array(z.object({ type: serviceTypeSchema, name: text })).default([]),
  name: text.optional(),
  status: z.enum(['ONLINE', 'OFFLINE', 'AVAILABLE', 'NEW', 'DELETING']).default('ONLINE'),
  id: id.optional(),
  sshPort: port.optional(),
  idcName: text.optional(),
  goesDown: z.boolean().optional(),
});
export type HostEntry = z.infer<typeof hostSchema>;

const proxySchema = z.strictObject({
  name: text,
  servers: z.array(address).min(1).optional(),
  /** The clusters' names, or their keys if several have one name. */
  serves: z.array(text).min(1).optional(),
  id: id.optional(),
  workMode: text.optional(),
  obproxies: z.array(z.looseObject({ ip: address, sqlPort: port })).optional(),
  obLinks: z.array(z.object({ clusterName: text, obClusterId: id })).optional(),
});
export type ProxyEntry = z.infer<typeof proxySchema>;

/** Nothing is derived for a cluster that the OCP does not manage. */
const unmanagedSchema = z.object({
  cluster: clusterSchema.omit({ servers: true, standbyOf: true }).extend({
    id,
    obClusterId: id,
    type: roleSchema,
    zones: zonesSchema,
    tenants: z.array(tenantSchema.extend({ id })).optional(),
  }),
  hosts: z.array(hostSchema.extend({ id, name: text })),
  rootSysPassword: z.string(),
  proxyroPassword: z.string().optional(),
  primary: z.object({ name: text, obClusterId: id }).optional(),
  storageUrls: z.array(text).optional(),
});

export const inventoryFileSchema = z.strictObject({
  clusters: z.array(clusterSchema),
  hosts: z.array(hostSchema).default([]),
  version: z
    .string()
    .regex(/^\d+\.\d+\.\d+$/, 'Write a version, such as 4.3.5.')
    .optional(),
  asksForPasswords: z.boolean().optional(),
  credentials: z.array(simulatedCredentialSchema).default([]),
  proxyClusters: z.array(proxySchema).default([]),
  backups: z.array(storedBackupSchema).optional(),
  unmanaged: z.array(unmanagedSchema).optional(),
});
/** An inventory as it is written, in which whatever can be derived is optional. */
export type InventoryFile = z.infer<typeof inventoryFileSchema>;
