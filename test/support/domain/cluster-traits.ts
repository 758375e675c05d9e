/**
 * Describes a cluster by how it differs from `orders:1002` in OCP hz, which is a healthy primary on the hosts
 * `orders-1` to `orders-3`, and has no backup strategy and no target.
 *
 * ```ts
 * listFindings('operating', 'with a running task');
 * listFindings('with the target sh', { standbyTenants: ['crm'] });
 * ```
 *
 * A key names a circumstance whose details do not matter. Whatever appears in a test's expected value, such as a host's
 * name or a task's ID, belongs in that test as an object.
 */
import { CLUSTER_SCOPE } from '../../../src/domain/backup/backup-scope.ts';
import type { Cluster } from '../../../src/domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../../src/domain/cluster/cluster-spec.ts';
import type { ClusterFacts } from '../../../src/domain/preflight/cluster-facts.ts';
import { createClusterSpec } from '../../../src/domain/preflight/cluster-plan.ts';
import type { Finding } from '../../../src/domain/preflight/finding.ts';
import type { MigrationPlan } from '../../../src/domain/preflight/migration-plan.ts';
import { runPreflight } from '../../../src/domain/preflight/preflight.ts';
import { buildClusterFacts, buildTask } from './clusters.ts';

/** Fields of the cluster, of what is known about it, and of its plan. */
interface ClusterDetails extends Partial<Cluster & ClusterFacts & MigrationPlan> {
  /** The hosts that the requester has checked for deletion. Only a spec depends on them. */
  readonly checkedHostIds?: readonly number[];
}

const TRAITS = {
  'without a target': { target: undefined },
  'with the target sh': { target: 'sh' },
  'with the target bj': { target: 'bj' },
  'with a target that cannot create tenant strategies': {
    target: 'sh',
    backupSupport: { hasTenantStrategyApi: false, needsFirstBackups: false },
  },
  'with a target that can create tenant strategies': {
    target: 'sh',
    backupSupport: { hasTenantStrategyApi: true, needsFirstBackups: false },
  },
  'with a target that needs first backups': {
    target: 'sh',
    backupSupport: { hasTenantStrategyApi: true, needsFirstBackups: true },
  },

  'in a source that cannot skip offline hosts': { hasMoveOutOptions: false },
  'in a source without an SSH credential': { hasSourceSshCredential: false },

  running: { status: 'RUNNING' },
  stopped: { status: 'STOPPED' },
  unavailable: { status: 'UNAVAILABLE' },
  operating: { status: 'OPERATING' },
  'moving out': { status: 'MOVINGOUT' },
  'with a running task': { task: buildTask(8, 'running') },
  'with an aborted task': { task: buildTask(8, 'aborted') },

  'itself a standby': { type: 'STANDBY' },
  'with an arbitration service': { hasArbitration: true },
  'on shared storage': { usesSharedStorage: true },
  'with an unreadable tenant list': { tenantNames: undefined, listedTenants: ['sys'] },

  'with a cluster strategy': { backupStrategies: [{ scope: CLUSTER_SCOPE, isKeyMissing: false }] },
  'with a tenant strategy': { backupStrategies: [{ scope: 'pay', isKeyMissing: false }] },
  'with a paused strategy': { backupStrategies: [{ scope: 'pay', isKeyMissing: false, isPaused: true }] },
  'with a strategy whose storage key is masked': { backupStrategies: [{ scope: 'pay', isKeyMissing: true }] },
  'with unreadable strategies': { unreadBackups: [CLUSTER_SCOPE, 'crm'] },
} satisfies Record<string, ClusterDetails>;

/** If two traits set the same field, the later one wins. */
export type ClusterTrait = keyof typeof TRAITS | ClusterDetails;

/** Runs the preflight checks on a cluster with these traits. */
export function listFindings(...traits: readonly ClusterTrait[]): Finding[] {
  const { facts, plan } = applyTraits(traits);
  return runPreflight(facts, plan);
}

/** Builds the spec that the approvers would see of a cluster with these traits. */
export function buildSpecWithTraits(...traits: readonly ClusterTrait[]): ClusterSpec {
  const { facts, plan, checkedHostIds } = applyTraits(traits);
  return createClusterSpec(facts, checkedHostIds, plan);
}

function applyTraits(traits: readonly ClusterTrait[]) {
  const details: ClusterDetails = {};
  for (const trait of traits) {
    Object.assign(details, typeof trait === 'string' ? TRAITS[trait] : trait);
  }

  // The cluster, its facts and its plan have no field in common, so each can be given all of them.
  const facts = buildClusterFacts(details, details);
  const plan: MigrationPlan = { together: [], ...details };
  return { facts, plan, checkedHostIds: details.checkedHostIds ?? [] };
}
