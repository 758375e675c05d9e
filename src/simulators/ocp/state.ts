/** What the local OCP remembers, as one plain JSON value, and the small replacements that make a new one of it. */
import { z } from 'zod';
import {
  auditRecord,
  type ClusterRecord,
  clusterRecord,
  credentialRecord,
  type HostRecord,
  hostRecord,
  proxyClusterRecord,
  type TaskRecord,
  taskRecord,
} from './records.ts';

export const STATE_VERSION = 1;

/** A cluster as it runs, whichever OCP manages it, with what a take-over finds there. */
export const runningCluster = z.object({
  cluster: clusterRecord,
  hosts: z.array(hostRecord),
  rootSysPassword: z.string(),
  /** Of a standby. */
  primary: z.object({ name: z.string(), obClusterId: z.int() }).optional(),
});
export type RunningCluster = z.infer<typeof runningCluster>;

/** A backup strategy in OCP's own shape. */
export const storedBackup = z.looseObject({
  clusterName: z.string(),
  obClusterId: z.int(),
  /** Absent when it is the cluster's. */
  tenantName: z.string().nullish(),
  /** When the newest backup under it ended. */
  newestBackup: z.string().nullish(),
});
export type StoredBackup = z.infer<typeof storedBackup>;

export const storedTask = z.object({
  record: taskRecord,
  /** The cluster as it was when the task began. */
  subject: runningCluster,
  /** The logs of the subtasks by their ids. */
  logs: z.record(z.string(), z.string()).default({}),
  deleteHostIds: z.array(z.int()).default([]),
  skipHostIds: z.array(z.int()).default([]),
  keepClusterInfo: z.boolean().default(false),
});
/** A task with what is needed to run it. */
export type StoredTask = z.infer<typeof storedTask>;

/** What real OCPs were seen to do, and this one does only if that is switched on. */
const habits = z.object({
  /** `ocp.host.check.clock-diff.enable`: a take-over fails at hosts that are new here, as where a firewall drops ICMP. */
  checksClocks: z.boolean().default(false),
  /** It answers nobody. */
  isOff: z.boolean().default(false),
  /** The next host that a task works on goes down. */
  losesHost: z.boolean().default(false),
  /** Any password and SSH credential will do: nobody knows the real ones. */
  takesAnyLogin: z.boolean().default(false),
});
export type Habits = z.infer<typeof habits>;

export const ocpState = z.object({
  version: z.literal(STATE_VERSION),
  clusters: z.array(clusterRecord),
  hosts: z.array(hostRecord),
  credentials: z.array(credentialRecord),
  proxyClusters: z.array(proxyClusterRecord).default([]),
  backups: z.array(storedBackup).default([]),
  /** Exports of credentials; oldest first. */
  audit: z.array(auditRecord).default([]),
  habits: habits.prefault({}),
  /** Clusters that left this OCP, or that the inventory names for a take-over. */
  unmanaged: z.array(runningCluster).default([]),
  /** Oldest first. */
  tasks: z.array(storedTask).default([]),
  lastTaskId: z.int().default(1_000),
  lastSubtaskId: z.int().default(100_000),
  /** The last id of a cluster or host that a take-over added. */
  lastAddedId: z.int().default(100_000),
});
/** Immutable: a change makes a new one. */
export type OcpState = z.infer<typeof ocpState>;

/** The new state, and the task in it that goes on. */
export type Change = readonly [state: OcpState, task: TaskRecord];

export function hostAt({ hosts }: OcpState, address: string): HostRecord | undefined {
  return hosts.find(({ innerIpAddress }) => innerIpAddress === address);
}

export function withCluster(state: OcpState, id: number, patch: Partial<ClusterRecord>): OcpState {
  return { ...state, clusters: patched(state.clusters, id, patch) };
}

export function withHost(state: OcpState, id: number, patch: Partial<HostRecord>): OcpState {
  return { ...state, hosts: patched(state.hosts, id, patch) };
}

function patched<R extends { id: number }>(records: R[], id: number, patch: Partial<R>): R[] {
  return records.map((record) => (record.id === id ? { ...record, ...patch } : record));
}

export function taskOf(state: OcpState, taskId: number): StoredTask | undefined {
  return state.tasks.find((task) => task.record.id === taskId);
}

export function withTask(state: OcpState, taskId: number, patch: Partial<StoredTask>): OcpState {
  const tasks = state.tasks.map((task) => (task.record.id === taskId ? { ...task, ...patch } : task));
  return { ...state, tasks };
}

/** Older ones are forgotten. */
const TASKS_KEPT = 50;

export function withNewTask(state: OcpState, task: StoredTask): OcpState {
  return {
    ...state,
    tasks: [...state.tasks, task].slice(-TASKS_KEPT),
    lastTaskId: task.record.id,
    lastSubtaskId: state.lastSubtaskId + task.record.subtasks.length,
  };
}
