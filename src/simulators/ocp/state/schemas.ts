/** The records that the local OCP keeps: what is read of OCP's own, what the engine needs, and whatever else an inventory has. */
import { z } from 'zod';
import * as read from '../../../ocp/schemas.ts';

const nonEmptyString = z.string().min(1);
const id = z.int();

const simulatedServerSchema = z.looseObject(read.apiServerSchema.shape);
export const zonedServerSchema = simulatedServerSchema.extend({ zoneName: nonEmptyString });

export const simulatedTenantSchema = z.looseObject(read.apiTenantSchema.shape);

export const simulatedClusterSchema = z.looseObject({
  ...read.apiClusterSchema.shape,
  zones: z
    .array(z.looseObject({ name: nonEmptyString, servers: z.array(simulatedServerSchema).default([]) }))
    .default([]),
  tenants: z.array(simulatedTenantSchema).nullish(),
  /** Ours, not OCP's: true on OCP's own metadata cluster. */
  metaDb: z.boolean().nullish(),
});
export type SimulatedCluster = z.infer<typeof simulatedClusterSchema>;

export const simulatedHostSchema = z.looseObject({
  ...read.apiHostSchema.shape,
  services: z.array(z.looseObject(read.apiServiceSchema.shape)),
  /** Ours, not OCP's: the host goes OFFLINE when a task first works on it. */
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

/** Something that was changed in the console, or by a call. */
export const simulatedAuditEventSchema = z.looseObject({
  id,
  operationEvent: nonEmptyString,
  requestUrl: nonEmptyString,
  eventInfo: z.string(),
});

export const simulatedProxyClusterSchema = z.looseObject({ ...read.apiProxyClusterSchema.shape, id });

const simulatedSubtaskSchema = z.looseObject({
  ...read.apiSubtaskSchema.shape,
  downstreams: z.array(id).default([]),
  tags: z.array(z.looseObject({ hostId: id.nullish(), svrIp: z.string().nullish() })).nullish(),
});
export type SimulatedSubtask = z.infer<typeof simulatedSubtaskSchema>;

export const simulatedTaskSchema = z.looseObject({
  ...read.apiTaskSchema.shape,
  subtasks: z.array(simulatedSubtaskSchema).default([]),
});
export type SimulatedTask = z.infer<typeof simulatedTaskSchema>;
