/** The rules for an OCP's takeover precheck: through which hosts to try it, and what its result means. */

import { uniq } from 'es-toolkit';
import { sortBy } from '../../lib/sorting.ts';
import type { ClusterSummary } from '../cluster/cluster.ts';
import { getClusterKey, isMovedOut, mayHaveKey } from '../cluster/cluster.ts';
import type { ClusterSpec, HostRef } from '../cluster/cluster-spec.ts';
import { listSpecHosts } from '../cluster/spec-hosts.ts';
import type { FailedCheck, Failure } from '../failure/failure.ts';
import { listLinkedProxies } from '../preflight/cluster-plan.ts';
import type { RequestSecrets } from '../request/secrets.ts';

/** What an OCP needs to take a cluster over: the address of one of its servers, and the passwords. */
export interface TakeoverParams {
  readonly address: string;
  readonly port: number;
  readonly rootSysPassword: string;
  readonly proxyroPassword?: string | undefined;
  /** The settings with which OCP adds unknown hosts. One set applies to all of them. */
  readonly newHosts?: Readonly<{ credentialId: number; typeId: number; sshPort: number }> | undefined;
}

/** The result of a takeover precheck. `valid` is OCP's verdict. */
export interface PrecheckResult {
  readonly valid: boolean;
  readonly objections: readonly Failure[];
  /** The addresses of the cluster's servers that are not in this OCP's host inventory. */
  readonly unknownHosts: readonly string[];
  /** The tenant service names that already exist in this OCP, and become invalid after the takeover. */
  readonly conflicts?: readonly string[];
  /** The cluster that responded at the given address. */
  readonly cluster?: { readonly name: string; readonly obClusterId: number } | undefined;
}

/** When a precheck runs, which decides the objections that may be waived. */
export type PrecheckStage =
  /** `clusterCount` is the number of clusters in the migration. */
  | { readonly kind: 'before-move-out'; readonly clusterCount: number }
  /** A rollback is about to abort the target's failed takeover. */
  | { readonly kind: 'before-abort' }
  | { readonly kind: 'before-takeover' };

/** A working cluster has a majority of its zones, so one of three hosts in different zones must respond. */
const MAX_PRECHECK_HOSTS = 3;

/** Selects the hosts through which to try the precheck, preferring one per zone and those that are online. */
export function selectPrecheckHosts(clusterSpec: ClusterSpec): readonly HostRef[] {
  const hosts = sortBy(listSpecHosts(clusterSpec), ({ isOffline = false }) => Number(isOffline));
  const isFirstInZone = (host: HostRef) => hosts.find(({ zone }) => zone === host.zone) === host;
  return sortBy(hosts, (host) => Number(!isFirstInZone(host))).slice(0, MAX_PRECHECK_HOSTS);
}

/** Whether the other hosts would get the same result. After a guess they might not: this host may be unreachable. */
export function isConclusive({ certainty }: Failure, { cluster }: PrecheckResult): boolean {
  return certainty === undefined ? cluster !== undefined : certainty === 'definite';
}

/** The settings with which an OCP adds the hosts that it does not know, or why Moveout cannot give it any. */
type NewHostResolution =
  /** `params` is `undefined` if the OCP already knows every host. */
  | { readonly kind: 'resolved'; readonly params: TakeoverParams['newHosts'] }
  | { readonly kind: 'failed'; readonly failure: Failure };

const DEFAULT_SSH_PORT = 22;

/**
 * Builds the settings for the hosts that an OCP must add during a takeover.
 *
 * OCP accepts only one SSH credential, host type and SSH port for all of them ("Take over a cluster").
 */
export function resolveNewHostParams(
  ocpName: string,
  clusterSpec: ClusterSpec,
  { unknownHosts }: PrecheckResult,
  secrets: RequestSecrets,
): NewHostResolution {
  if (unknownHosts.length === 0) return { kind: 'resolved', params: undefined };

  // A user chooses the credential and the host type. A missing credential has the kind of a wrong one, so that an
  // operator is asked for it.
  const { credentialId, hostTypeId } = secrets.hosts?.[ocpName] ?? {};
  const subject = { ocp: ocpName, hosts: unknownHosts };
  if (credentialId === undefined) {
    return {
      kind: 'failed',
      failure: { cause: { code: 'ssh-credential-missing', ...subject }, kind: 'wrong-ssh-credential' },
    };
  }
  if (hostTypeId === undefined) {
    return { kind: 'failed', failure: { cause: { code: 'host-type-missing', ...subject } } };
  }

  // The port is the one that the source reported. The request has none for a host that was added since.
  const newHosts = listSpecHosts(clusterSpec).filter(({ address }) => unknownHosts.includes(address));
  const sshPorts = uniq(newHosts.map((host) => host.sshPort));
  if (sshPorts.length > 1) {
    return { kind: 'failed', failure: { cause: { code: 'ssh-ports-differ', ...subject } } };
  }

  const sshPort = sshPorts[0] ?? DEFAULT_SSH_PORT;
  return { kind: 'resolved', params: { credentialId, typeId: hostTypeId, sshPort } };
}

export function findPrecheckFailure(
  ocp: string,
  clusterSpec: ClusterSpec,
  { valid, objections, cluster }: PrecheckResult,
  stage: PrecheckStage,
): Failure | undefined {
  const key = getClusterKey(clusterSpec);
  const found = cluster && getClusterKey(cluster);
  if (found === undefined ? valid : found !== key) {
    return { cause: { code: 'identity-unconfirmed', ocp, cluster: key, found } };
  }
  if (valid) return undefined;
  const reasons = objections.filter((objection) => !isWaived(objection, clusterSpec, stage));
  if (reasons.length === 0 && objections.length > 0) return undefined;
  const isStopped = clusterSpec.status === 'STOPPED';
  const hasIdcMismatch = reasons.some(({ kind }) => kind === 'idc-mismatch');
  return {
    ...reasons[0],
    cause: { code: 'precheck-failed', ocp, isStopped, hasIdcMismatch },
    detail: reasons.flatMap(({ detail }) => detail ?? []).join(' ') || undefined,
  };
}

/** Whether the next steps resolve this objection. Once the cluster has moved out, a guess is not enough. */
function isWaived({ kind, certainty }: Failure, clusterSpec: ClusterSpec, stage: PrecheckStage): boolean {
  if (stage.kind === 'before-takeover') return false;
  if (stage.kind === 'before-abort') return kind === 'still-managed' && certainty === 'definite';
  const followsPrimary = clusterSpec.type === 'STANDBY' && stage.clusterCount > 1;
  return kind === 'still-managed' || (kind === 'primary-first' && followsPrimary);
}

export function findMissingPassword(
  secrets: RequestSecrets,
  key: string,
  isProxied: boolean,
): FailedCheck | undefined {
  const missing = { code: 'password-missing', cluster: key } as const;
  if (secrets['root@sys']?.[key] === undefined) {
    return { failure: { cause: { ...missing, account: 'root@sys' }, kind: 'wrong-password' } };
  }
  if (isProxied && secrets['proxyro@sys']?.[key] === undefined) {
    return { failure: { cause: { ...missing, account: 'proxyro@sys' }, kind: 'wrong-proxyro-password' } };
  }
  return undefined;
}

/** If a stale cluster record caused the failure, adds that record to it as the cause. */
export function explainStaleRecord(
  entries: readonly ClusterSummary[],
  clusterSpec: ClusterSpec,
  failure: Failure,
): Failure {
  if (failure.kind !== 'record-exists') return failure;
  const cluster = getClusterKey(clusterSpec);
  const entry = entries.find(
    (listed) => mayHaveKey(listed, cluster) && ['MOVED_OUT', 'TAKINGOVER'].includes(listed.status),
  );
  if (entry === undefined) return failure;
  const proxies = isMovedOut(entry) ? (listLinkedProxies([clusterSpec]) ?? []) : [];
  const status = isMovedOut(entry) ? 'moved-out' : 'taking-over';
  // OCP's own words would only repeat the cause.
  const { detail: _, ...classified } = failure;
  return {
    ...classified,
    ocp: entry.ocp,
    cause: { code: 'stale-record', ocp: entry.ocp, cluster, status, proxies },
  };
}
