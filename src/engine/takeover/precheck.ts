/** Runs an OCP's takeover precheck, and interprets its result. */
import { getClusterKey, isMovedOut } from '../../domain/cluster/cluster.ts';
import { listLinkedProxies, listSpecHosts } from '../../domain/cluster/cluster-plan.ts';
import type { Failure } from '../../domain/migration/failure.ts';
import { type FailedCheck, isCredentialFailure } from '../../domain/migration/failure.ts';
import type { ClusterSpec, HostRef } from '../../domain/request/events.ts';
import { formatSortedList } from '../../lib/text.ts';
import {
  type OcpClient,
  OcpError,
  type PrecheckResult,
  type TakeoverParams,
} from '../../ports/ocp-client.ts';
import type { StepContext } from '../context.ts';
import { fetchProvidedPasswords } from '../secrets/password-provider.ts';
import {
  addSecrets,
  deleteRejectedSecret,
  loadRequestSecrets,
  mergeSecrets,
  type RequestSecrets,
} from '../secrets/request-secrets.ts';

/** A working cluster has a majority of its zones, so one of three hosts in different zones must respond. */
const MAX_PRECHECK_HOSTS = 3;

/** Selects the hosts through which to try the precheck, preferring one per zone and those that are online. */
function selectPrecheckHosts(clusterSpec: ClusterSpec): readonly HostRef[] {
  const hosts = listSpecHosts(clusterSpec).toSorted(
    (a, b) => Number(a.isOffline ?? false) - Number(b.isOffline ?? false),
  );
  const isFirstInZone = (host: HostRef) => hosts.find(({ zone }) => zone === host.zone) === host;
  return hosts
    .toSorted((a, b) => Number(isFirstInZone(b)) - Number(isFirstInZone(a)))
    .slice(0, MAX_PRECHECK_HOSTS);
}

/**
 * Checks whether Moveout's OCP user may take clusters over.
 *
 * @returns OCP's message if permission is denied; `undefined` if it is granted or cannot be determined.
 */
export async function checkTakeoverPermission(ocp: OcpClient): Promise<string | undefined> {
  // No cluster listens at this address, and a precheck changes nothing. The dummy password is needed because OCP
  // may otherwise reject the call before it checks the permission.
  const dummyParams = { address: '127.0.0.1', port: 1, rootSysPassword: 'none' };
  const result = await ocp.precheckTakeover(dummyParams).catch((error: unknown) => {
    if (error instanceof OcpError) return error;
    throw error;
  });
  if (!(result instanceof OcpError)) return undefined;
  const { kind, message } = result.failure;
  return kind === 'permission-denied' ? message : undefined;
}

/** When a precheck runs, which decides the objections that may be waived. */
export type PrecheckStage =
  /** `clusterCount` is the number of clusters in the migration. */
  | { readonly kind: 'before-move-out'; readonly clusterCount: number }
  /** A rollback is about to abort the target's failed takeover. */
  | { readonly kind: 'before-abort' }
  | { readonly kind: 'before-takeover' };

/**
 * Runs the OCP's precheck, trying one host after another until the result is conclusive.
 *
 * @returns The parameters for the takeover, or why it is not possible.
 * @throws {OcpError} If the call was not sent, or if it got no response and no other host gave a probable
 * cause.
 */
export async function runPrecheck(
  ocp: OcpClient,
  clusterSpec: ClusterSpec,
  secrets: RequestSecrets,
  stage: PrecheckStage = { kind: 'before-takeover' },
): Promise<(TakeoverParams & Pick<PrecheckResult, 'conflicts'>) | FailedCheck> {
  const key = getClusterKey(clusterSpec);
  const login = { rootSysPassword: secrets.passwords?.[key] ?? '', proxyroPassword: secrets.proxyro?.[key] };
  let lastFailure: Failure | OcpError = { message: 'it has no host.' };
  let firstGuess: Failure | undefined;
  for (const { address, sqlPort } of selectPrecheckHosts(clusterSpec)) {
    const params = { address, port: sqlPort, ...login };
    const result = await fetchPrecheckResult(ocp, params);
    if (result instanceof OcpError) {
      lastFailure = result;
      continue;
    }
    const newHosts = resolveNewHostParams(ocp.name, clusterSpec, result, secrets);
    // `newHosts` may be a failure that says what the new hosts lack.
    const verdict = findPrecheckFailure(clusterSpec, result, stage) ?? newHosts;
    if (verdict === undefined || !('message' in verdict))
      return { ...params, newHosts: verdict, conflicts: result.conflicts ?? [] };
    if (isConclusive(verdict, result)) return explainRejection(ocp, clusterSpec, verdict);
    lastFailure = verdict;
    if (verdict.kind !== undefined) firstGuess ??= verdict;
  }
  // A host that is down must not hide a probably wrong password, which counts toward the guess limit.
  const failure = firstGuess ?? lastFailure;
  if (failure instanceof OcpError) throw failure;
  return explainRejection(ocp, clusterSpec, failure);
}

/** Whether the other hosts would get the same result. After a guess they might not: this host may be unreachable. */
function isConclusive({ certainty }: Failure, { cluster }: PrecheckResult): boolean {
  return certainty === undefined ? cluster !== undefined : certainty === 'definite';
}

async function explainRejection(
  ocp: OcpClient,
  clusterSpec: ClusterSpec,
  failure: Failure,
): Promise<FailedCheck> {
  if (failure.kind === 'record-exists')
    return { failure: await explainStaleRecord(ocp, clusterSpec, failure) };
  const advice = clusterSpec.status === 'STOPPED' ? ' It is stopped: start it first.' : '';
  const message = `OCP ${ocp.name} cannot take it over: ${failure.message}${advice}`;
  return { failure: { ...failure, message, ocp: ocp.name } };
}

/** If a stale cluster record caused the failure, adds to the message which record it is and what to do about it. */
export async function explainStaleRecord(
  ocp: OcpClient,
  clusterSpec: ClusterSpec,
  failure: Failure,
): Promise<Failure> {
  if (failure.kind !== 'record-exists') return failure;
  const record = (await ocp.listClusters()).find(
    // A stale record may have lost its cluster ID, in which case OCP reports 0.
    ({ name, obClusterId, status }) =>
      name === clusterSpec.name &&
      [0, clusterSpec.obClusterId].includes(obClusterId) &&
      status in STALE_RECORD_LABELS,
  );
  if (record === undefined) return failure;
  const proxies = isMovedOut(record) ? (listLinkedProxies([clusterSpec]) ?? []) : [];
  const advice =
    proxies.length === 0
      ? `Delete the record (the database stays): OCP ${ocp.name}, Clusters.`
      : `It keeps applications behind ${formatSortedList(proxies)} connected, so delete the record only if nothing else helps.`;
  return {
    ...failure,
    ocp: ocp.name,
    message: `OCP ${ocp.name} still has ${getClusterKey(clusterSpec)} as ${STALE_RECORD_LABELS[record.status]}. ${advice}`,
  };
}

const STALE_RECORD_LABELS: Readonly<Record<string, string>> = {
  MOVED_OUT: 'Moved Out',
  TAKINGOVER: 'Taking Over',
};

/** Calls the precheck. A rejection becomes an invalid result, and an error with an unknown outcome is returned. */
async function fetchPrecheckResult(
  ocp: OcpClient,
  params: TakeoverParams,
): Promise<PrecheckResult | OcpError> {
  try {
    return await ocp.precheckTakeover(params);
  } catch (error) {
    if (!(error instanceof OcpError) || error.outcome === 'not-sent') throw error;
    return error.outcome === 'unknown'
      ? error
      : { valid: false, objections: [error.failure], unknownHosts: [] };
  }
}

/**
 * Builds the settings for the hosts that OCP must add. It accepts only one SSH credential and port for all of
 * them.
 */
function resolveNewHostParams(
  ocp: string,
  clusterSpec: ClusterSpec,
  { unknownHosts }: PrecheckResult,
  { hosts = {} }: RequestSecrets,
): TakeoverParams['newHosts'] | Failure {
  if (unknownHosts.length === 0) return undefined;
  const { credentialId, hostTypeId } = hosts[ocp] ?? {};
  const newHosts = listSpecHosts(clusterSpec).filter(({ address }) => unknownHosts.includes(address));
  const [sshPort = 22, ...otherPorts] = new Set(newHosts.map((host) => host.sshPort));
  const names = unknownHosts.join(', ');
  if (credentialId === undefined)
    return { message: `it needs an SSH credential for ${names}.`, kind: 'wrong-ssh-credential' };
  if (hostTypeId === undefined)
    return { message: `it has no host type for ${names}. Make one there: Hosts, Host Types.` };
  if (otherPorts.length > 0)
    return { message: `its hosts have different SSH ports. Add ${names} as hosts there first.` };
  return { credentialId, typeId: hostTypeId, sshPort };
}

function findPrecheckFailure(
  clusterSpec: ClusterSpec,
  { valid, objections, cluster }: PrecheckResult,
  stage: PrecheckStage,
): Failure | undefined {
  if (cluster !== undefined && getClusterKey(cluster) !== getClusterKey(clusterSpec))
    return { message: `another cluster answers there, ${getClusterKey(cluster)}.` };
  if (valid)
    return cluster === undefined ? { message: 'it does not say which cluster answers there.' } : undefined;
  const reasons = objections.filter((objection) => !isWaived(objection, clusterSpec, stage));
  const [first = { message: 'it does not say why.' }] = reasons;
  if (reasons.length === 0 && objections.length > 0) return undefined;
  const messages = reasons.map(({ message }) => message);
  const advice = reasons.some(({ kind }) => kind === 'idc-mismatch') ? [IDC_MISMATCH_ADVICE] : [];
  return { ...first, message: [...messages, ...advice].join(' ') || first.message };
}

/** Whether the next steps resolve this objection. Once the cluster has moved out, a guess is not enough. */
function isWaived({ kind, certainty }: Failure, clusterSpec: ClusterSpec, stage: PrecheckStage): boolean {
  if (stage.kind === 'before-takeover') return false;
  if (stage.kind === 'before-abort') return kind === 'still-managed' && certainty === 'definite';
  const followsPrimary = clusterSpec.type === 'STANDBY' && stage.clusterCount > 1;
  return kind === 'still-managed' || (kind === 'primary-first' && followsPrimary);
}

const IDC_MISMATCH_ADVICE =
  'Make both the same: in the cluster with ALTER SYSTEM ALTER ZONE … SET IDC (or REGION), or at the host in the new OCP.';

function findMissingPassword(
  { passwords, proxyro }: RequestSecrets,
  key: string,
  isProxied: boolean,
): FailedCheck | undefined {
  const formatMessage = (user: string) => `The password of ${user} is needed again.`;
  if (passwords?.[key] === undefined)
    return { failure: { message: formatMessage('root@sys'), kind: 'wrong-password' } };
  if (isProxied && proxyro?.[key] === undefined)
    return { failure: { message: formatMessage('proxyro@sys'), kind: 'wrong-proxyro-password' } };
  return undefined;
}

/**
 * Runs the precheck with a request's stored secrets, and falls back to the password command if a password is
 * missing or wrong. A stored secret is deleted only if OCP has definitely rejected it.
 *
 * @returns The parameters for the takeover, or why it is not possible.
 */
export async function precheckWithStoredSecrets(
  { engine, request }: Pick<StepContext, 'engine' | 'request'>,
  ocp: OcpClient,
  clusterSpec: ClusterSpec,
  stage?: PrecheckStage,
): Promise<TakeoverParams | FailedCheck> {
  const key = getClusterKey(clusterSpec);
  const { spec } = request;
  const stored = await loadRequestSecrets(engine.secretStore, request.id);
  const missing = findMissingPassword(stored, key, spec.proxied?.includes(key) === true);
  const check = async (secrets: RequestSecrets) => {
    const result = await runPrecheck(ocp, clusterSpec, secrets, stage);
    const sent = { cluster: key, ocp: ocp.name, secrets };
    if ('failure' in result) await deleteRejectedSecret(engine.secretStore, request.id, sent, result.failure);
    return result;
  };
  const firstResult = missing ?? (await check(stored));
  // The password command runs only for a missing or rejected password. It cannot fix an SSH credential.
  const isPasswordWrong =
    'failure' in firstResult &&
    isCredentialFailure(firstResult.failure) &&
    firstResult.failure.kind !== 'wrong-ssh-credential';
  if (!isPasswordWrong || engine.readPassword === undefined) return firstResult;

  const provided = await fetchProvidedPasswords(engine.readPassword, spec, [clusterSpec], {});
  const providerFailure = provided.missing[key];
  if (providerFailure !== undefined)
    return missing ? { failure: { ...missing.failure, ...providerFailure.failure } } : firstResult;

  const secondResult = await check(mergeSecrets(stored, provided.secrets));
  // Secrets that were encrypted with another bot token must not be overwritten.
  const isUndecryptable =
    Object.keys(stored).length === 0 && (await engine.secretStore.listIds()).includes(request.id);
  // Only the new passwords are stored, because an operator may have changed other secrets meanwhile.
  if (!('failure' in secondResult || isUndecryptable))
    await addSecrets(engine.secretStore, request.id, provided.secrets);
  return secondResult;
}
