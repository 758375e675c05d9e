/** What the local OCP remembers, as one plain JSON value, and the small replacements that make a new one of it. */
import { z } from 'zod';
import {
  type SimulatedCluster,
  type SimulatedHost,
  type SimulatedTask,
  simulatedAuditEventSchema,
  simulatedClusterSchema,
  simulatedCredentialSchema,
  simulatedHostSchema,
  simulatedProxyClusterSchema,
  simulatedTaskSchema,
} from './schemas.ts';

export const STATE_VERSION = 1;

/** A cluster as it runs, whichever OCP manages it, with what a take-over finds there. */
export const runningClusterSchema = z.object({
  cluster: simulatedClusterSchema,
  hosts: z.array(simulatedHostSchema),
  rootSysPassword: z.string(),
  /** Of a standby. */
  primary: z.object({ name: z.string(), obClusterId: z.int() }).optional(),
});
export type RunningCluster = z.infer<typeof runningClusterSchema>;

/** A backup strategy in OCP's own shape. */
export const storedBackupSchema = z.looseObject({
  clusterName: z.string(),
  obClusterId: z.int(),
  /** Absent when it is the cluster's. */
  tenantName: z.string().nullish(),
  /** When the newest backup under it ended. */
  newestBackup: z.string().nullish(),
});
export type StoredBackup = z.infer<typeof storedBackupSchema>;

export const storedTaskSchema = z.object({
  record: simulatedTaskSchema,
  /** The cluster as it was when the task began. */
  subject: runningClusterSchema,
  /** The logs of the subtasks by their ids. */
  logs: z.record(z.string(), z.string()).default({}),
  deleteHostIds: z.array(z.int()).default([]),
  skipHostIds: z.array(z.int()).default([]),
  keepClusterInfo: z.boolean().default(false),
});
/** A task with what is needed to run it. */
export type StoredTask = z.infer<typeof storedTaskSchema>;

/** What real OCPs were seen to do, and this one does only if that is switched on. */
const behaviorSchema = z.object({
  /** `ocp.host.check.clock-diff.enable`: a take-over fails at hosts that are new here, as where a firewall drops ICMP. */
  checksClocks: z.boolean().default(false),
  /** It answers nobody. */
  isOff: z.boolean().default(false),
  /** The next host that a task works on goes down. */
  losesHost: z.boolean().default(false),
  /** Any password and SSH credential will do: nobody knows the real ones. */
  takesAnyLogin: z.boolean().default(false),
});
export type SimulatorBehavior = z.infer<typeof behaviorSchema>;

export const ocpSimulatorStateSchema = z.object({
  version: z.literal(STATE_VERSION),
  clusters: z.array(simulatedClusterSchema),
  hosts: z.array(simulatedHostSchema),
  credentials: z.array(simulatedCredentialSchema),
  proxyClusters: z.array(simulatedProxyClusterSchema).default([]),
  backups: z.array(storedBackupSchema).default([]),
  /** Exports of credentials; oldest first. */
  audit: z.array(simulatedAuditEventSchema).default([]),
  habits: behaviorSchema.prefault({}),
  /** Clusters that left this OCP, or that the inventory names for a take-over. */
  unmanaged: z.array(runningClusterSchema).default([]),
  /** Oldest first. */
  tasks: z.array(storedTaskSchema).default([]),
  lastTaskId: z.int().default(1_000),
  lastSubtaskId: z.int().default(100_000),
  /** The last id of a cluster or host that a take-over added. */
  lastAddedId: z.int().default(100_000),
});
/** Immutable: a change makes a new one. */
export type OcpSimulatorState = z.infer<typeof ocpSimulatorStateSchema>;

/** The new state, and the task in it that goes on. */
export type TaskChange = readonly [state: OcpSimulatorState, task: SimulatedTask];

export function findHostByAddress({ hosts }: OcpSimulatorState, address: string): SimulatedHost | undefined {
  return hosts.find(({ innerIpAddress }) => innerIpAddress === address);
}

export function withCluster(
  state: OcpSimulatorState,
  id: number,
  patch: Partial<SimulatedCluster>,
): OcpSimulatorState {
  return { ...state, clusters: patchById(state.clusters, id, patch) };
}

export function withHost(
  state: OcpSimulatorState,
  id: number,
  patch: Partial<SimulatedHost>,
): OcpSimulatorState {
  return { ...state, hosts: patchById(state.hosts, id, patch) };
}

function patchById<R extends { id: number }>(records: R[], id: number, patch: Partial<R>): R[] {
  return records.map((record) => (record.id === id ? { ...record, ...patch } : record));
}

export function findStoredTask(state: OcpSimulatorState, taskId: number): StoredTask | undefined {
  return state.tasks.find((task) => task.record.id === taskId);
}

export function withTask(
  state: OcpSimulatorState,
  taskId: number,
  patch: Partial<StoredTask>,
): OcpSimulatorState {
  const tasks = state.tasks.map((task) => (task.record.id === taskId ? { ...task, ...patch } : task));
  return { ...state, tasks };
}

/** Older ones are forgotten. */
const MAX_STORED_TASKS = 50;

export function withNewTask(state: OcpSimulatorState, task: StoredTask): OcpSimulatorState {
  return {
    ...state,
    tasks: [...state.tasks, task].slice(-MAX_STORED_TASKS),
    lastTaskId: task.record.id,
    lastSubtaskId: state.lastSubtaskId + task.record.subtasks.length,
  };
}
