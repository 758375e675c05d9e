/**
 * The records of a simulated OCP. They extend the client's schemas with the fields that the simulator
 * needs, and preserve any other fields of an inventory.
 */
import * as z from 'zod';
import * as api from '../../../ocp/schemas.ts';

const nonEmptyString = z.string().min(1);
const id = z.int();

const simulatedServerSchema = z.looseObject(api.apiServerSchema.shape);
export const zonedServerSchema = z.looseObject(api.apiZonedServerSchema.shape);

export const simulatedTenantSchema = z.looseObject(api.apiTenantSchema.shape);

export const simulatedClusterSchema = z.looseObject({
  ...api.apiClusterSchema.shape,
  zones: z
    .array(z.looseObject({ name: nonEmptyString, servers: z.array(simulatedServerSchema).default([]) }))
    .catch([]),
  tenants: api.tolerate(z.array(simulatedTenantSchema).nullable()),
  /** Simulator-only field that marks OCP's metadata cluster. */
  metaDb: z.boolean().nullish(),
});
export type SimulatedCluster = z.infer<typeof simulatedClusterSchema>;

export const simulatedHostSchema = z.looseObject({
  ...api.apiHostSchema.shape,
  /** Simulator-only field: the host goes OFFLINE when a task first works on it. */
  goesDown: z.boolean().nullish(),
});
export type SimulatedHost = z.infer<typeof simulatedHostSchema>;

export const simulatedCredentialSchema = z.looseObject({
  /** `OB`, `OB_PROXY` or `HOST`. */
  targetType: nonEmptyString,
  clusterName: nonEmptyString,
  obClusterId: id,
  tenantName: nonEmptyString,
  username: nonEmptyString,
  password: z.string(),
});
export type SimulatedCredential = z.infer<typeof simulatedCredentialSchema>;

export const simulatedProxyClusterSchema = z.looseObject({
  ...api.apiProxyClusterSchema.shape,
  id,
  obproxies: api.tolerate(z.array(api.apiProxyServerSchema.loose())),
});

const simulatedSubtaskSchema = z.looseObject({
  ...api.apiSubtaskSchema.shape,
  downstreams: z.array(id).default([]),
  tags: z.array(z.looseObject({ hostId: id.nullish(), svrIp: z.string().nullish() })).nullish(),
});
export type SimulatedSubtask = z.infer<typeof simulatedSubtaskSchema>;

export const simulatedTaskSchema = z.looseObject({
  ...api.apiTaskSchema.shape,
  subtasks: z.array(simulatedSubtaskSchema).default([]),
});
export type SimulatedTask = z.infer<typeof simulatedTaskSchema>;
