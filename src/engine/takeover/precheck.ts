/** Asks an OCP whether it can take a cluster over, with the passwords that Moveout has. */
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

/** A cluster has no majority without two of three zones, so one of these hosts must answer. */
const MAX_PRECHECK_HOSTS = 3;

/** The hosts through which an OCP can reach the cluster, one per zone; those that are offline come last. */
function selectPrecheckHosts(move: ClusterSpec): readonly HostRef[] {
  const hosts = listSpecHosts(move).toSorted(
    (a, b) => Number(a.isOffline ?? false) - Number(b.isOffline ?? false),
  );
  const isFirst = (host: HostRef) => hosts.find(({ zone }) => zone === host.zone) === host;
  return hosts.toSorted((a, b) => Number(isFirst(b)) - Number(isFirst(a))).slice(0, MAX_PRECHECK_HOSTS);
}

/** Why our user may not take clusters over in this OCP; undefined when it may, or when that cannot be found out. */
export async function checkTakeoverPermission(ocp: OcpClient): Promise<string | undefined> {
  // No cluster answers there, and the precheck changes nothing. Without a password OCP may not look at the permission.
  const nowhere = { address: '127.0.0.1', port: 1, rootSysPassword: 'none' };
  const fault = await ocp.precheckTakeover(nowhere).catch((error: unknown) => {
    if (error instanceof OcpError) return error;
    throw error;
  });
  if (!(fault instanceof OcpError)) return undefined;
  const { kind, message } = fault.failure;
  return kind === 'permission-denied' ? message : undefined;
}

/** When a precheck runs, which decides the objections that may be waived. */
export type PrecheckStage =
  /** `clusterCount` is the number of clusters in the migration. */
  | { readonly kind: 'before-move-out'; readonly clusterCount: number }
  /** A rollback is about to abort the target's failed takeover. */
  | { readonly kind: 'before-abort' }
  | { readonly kind: 'before-takeover' };

/** Runs the OCP's precheck, trying one host after another until the result is conclusive. */
export async function runPrecheck(
  ocp: OcpClient,
  move: ClusterSpec,
  secrets: RequestSecrets,
  stage: PrecheckStage = { kind: 'before-takeover' },
): Promise<(TakeoverParams & Pick<PrecheckResult, 'conflicts'>) | FailedCheck> {
  const key = getClusterKey(move);
  const login = { rootSysPassword: secrets.passwords?.[key] ?? '', proxyroPassword: secrets.proxyro?.[key] };
  let refused: Failure | OcpError = { message: 'it has no host.' };
  let firstGuess: Failure | undefined;
  for (const { address, sqlPort: port } of selectPrecheckHosts(move)) {
    const order = { address, port, ...login };
    const check = await fetchPrecheckResult(ocp, order);
    if (check instanceof OcpError) {
      refused = check;
      continue;
    }
    const newHosts = resolveNewHostParams(ocp.name, move, check, secrets);
    // `newHosts` may be a failure that says what the new hosts lack.
    const why = findPrecheckFailure(move, check, stage) ?? newHosts;
    if (why === undefined || !('message' in why))
      return { ...order, newHosts: why, conflicts: check.conflicts ?? [] };
    if (isConclusive(why, check)) return explainRejection(ocp, move, why);
    refused = why;
    if (why.kind !== undefined) firstGuess ??= why;
  }
  // A host that is down must not hide a probably wrong password, which counts toward the guess limit.
  const failure = firstGuess ?? refused;
  if (failure instanceof OcpError) throw failure;
  return explainRejection(ocp, move, failure);
}

/** Whether the other hosts would get the same result. After a guess they might not: this host may be unreachable. */
function isConclusive({ certainty }: Failure, { cluster }: PrecheckResult): boolean {
  return certainty === undefined ? cluster !== undefined : certainty === 'definite';
}

async function explainRejection(ocp: OcpClient, move: ClusterSpec, failure: Failure): Promise<FailedCheck> {
  if (failure.kind === 'record-exists') return { cannot: await explainStaleRecord(ocp, move, failure) };
  const advice = move.status === 'STOPPED' ? ' It is stopped: start it first.' : '';
  const message = `OCP ${ocp.name} cannot take it over: ${failure.message}${advice}`;
  return { cannot: { ...failure, message, ocp: ocp.name } };
}

/** If an old record stands in the way, adds to the failure which one it is and what to do. */
export async function explainStaleRecord(
  ocp: OcpClient,
  move: ClusterSpec,
  failure: Failure,
): Promise<Failure> {
  if (failure.kind !== 'record-exists') return failure;
  const record = (await ocp.listClusters()).find(
    // The record may have lost its cluster id: then it has 0.
    ({ name, obClusterId, status }) =>
      name === move.name && [0, move.obClusterId].includes(obClusterId) && status in STALE_RECORD_LABELS,
  );
  if (record === undefined) return failure;
  const proxies = isMovedOut(record) ? (listLinkedProxies([move]) ?? []) : [];
  const advice =
    proxies.length === 0
      ? `Delete the record (the database stays): OCP ${ocp.name}, Clusters.`
      : `It keeps applications behind ${formatSortedList(proxies)} connected, so delete the record only if nothing else helps.`;
  return {
    ...failure,
    ocp: ocp.name,
    message: `OCP ${ocp.name} still has ${getClusterKey(move)} as ${STALE_RECORD_LABELS[record.status]}. ${advice}`,
  };
}

const STALE_RECORD_LABELS: Readonly<Record<string, string>> = {
  MOVED_OUT: 'Moved Out',
  TAKINGOVER: 'Taking Over',
};

/** If OCP refuses the precheck, that counts as "not valid". Gives the fault when no answer came. */
async function fetchPrecheckResult(
  ocp: OcpClient,
  order: TakeoverParams,
): Promise<PrecheckResult | OcpError> {
  try {
    return await ocp.precheckTakeover(order);
  } catch (error) {
    if (!(error instanceof OcpError) || error.nextTryMs !== undefined) throw error;
    return error.unanswered ? error : { valid: false, objections: [error.failure], unknownHosts: [] };
  }
}

/** OCP takes one credential and one port for all hosts that it does not know. */
function resolveNewHostParams(
  ocp: string,
  move: ClusterSpec,
  { unknownHosts }: PrecheckResult,
  { hosts = {} }: RequestSecrets,
): TakeoverParams['newHosts'] | Failure {
  if (unknownHosts.length === 0) return undefined;
  const { credentialId, hostTypeId: typeId } = hosts[ocp] ?? {};
  const unknown = listSpecHosts(move).filter(({ address }) => unknownHosts.includes(address));
  const [sshPort = 22, ...others] = new Set(unknown.map((host) => host.sshPort));
  const names = unknownHosts.join(', ');
  if (credentialId === undefined)
    return { message: `it needs an SSH credential for ${names}.`, kind: 'wrong-ssh-credential' };
  if (typeId === undefined)
    return { message: `it has no host type for ${names}. Make one there: Hosts, Host Types.` };
  if (others.length > 0)
    return { message: `its hosts have different SSH ports. Add ${names} as hosts there first.` };
  return { credentialId, typeId, sshPort };
}

function findPrecheckFailure(
  move: ClusterSpec,
  { valid, objections, cluster }: PrecheckResult,
  stage: PrecheckStage,
): Failure | undefined {
  if (cluster !== undefined && getClusterKey(cluster) !== getClusterKey(move))
    return { message: `another cluster answers there, ${getClusterKey(cluster)}.` };
  if (valid)
    return cluster === undefined ? { message: 'it does not say which cluster answers there.' } : undefined;
  const reasons = objections.filter((objection) => !isWaived(objection, move, stage));
  const [first = { message: 'it does not say why.' }] = reasons;
  if (reasons.length === 0 && objections.length > 0) return undefined;
  const words = reasons.map(({ message }) => message);
  const advice = reasons.some(({ kind }) => kind === 'idc-mismatch') ? [IDC_MISMATCH_ADVICE] : [];
  return { ...first, message: [...words, ...advice].join(' ') || first.message };
}

/** Whether the next steps resolve this objection. Once the cluster has moved out, a guess is not enough. */
function isWaived({ kind, certainty }: Failure, move: ClusterSpec, stage: PrecheckStage): boolean {
  if (stage.kind === 'before-takeover') return false;
  if (stage.kind === 'before-abort') return kind === 'still-managed' && certainty === 'definite';
  const followsPrimary = move.type === 'STANDBY' && stage.clusterCount > 1;
  return kind === 'still-managed' || (kind === 'primary-first' && followsPrimary);
}

const IDC_MISMATCH_ADVICE =
  'Make both the same: in the cluster with ALTER SYSTEM ALTER ZONE … SET IDC (or REGION), or at the host in the new OCP.';

function findMissingPassword(
  { passwords, proxyro }: RequestSecrets,
  key: string,
  isProxied: boolean,
): FailedCheck | undefined {
  const again = (user: string) => `The password of ${user} is needed again.`;
  if (passwords?.[key] === undefined)
    return { cannot: { message: again('root@sys'), kind: 'wrong-password' } };
  if (isProxied && proxyro?.[key] === undefined)
    return { cannot: { message: again('proxyro@sys'), kind: 'wrong-proxyro-password' } };
  return undefined;
}

/** Runs the precheck with the secrets that are sealed for the request. Deletes only a secret that is definitely wrong. */
export async function precheckWithStoredSecrets(
  { engine: world, request }: Pick<StepContext, 'engine' | 'request'>,
  ocp: OcpClient,
  move: ClusterSpec,
  stage?: PrecheckStage,
): Promise<TakeoverParams | FailedCheck> {
  const key = getClusterKey(move);
  const { spec } = request;
  const known = await loadRequestSecrets(world.secretStore, request.id);
  const missing = findMissingPassword(known, key, spec.proxied?.includes(key) === true);
  const check = async (secrets: RequestSecrets) => {
    const result = await runPrecheck(ocp, move, secrets, stage);
    const sent = { cluster: key, ocp: ocp.name, secrets };
    if ('cannot' in result) await deleteRejectedSecret(world.secretStore, request.id, sent, result.cannot);
    return result;
  };
  const order = missing ?? (await check(known));
  // Run the password program only if the sealed password is missing or refused. It cannot mend an SSH credential.
  const isWrong =
    'cannot' in order && isCredentialFailure(order.cannot) && order.cannot.kind !== 'wrong-ssh-credential';
  if (!isWrong || world.readPassword === undefined) return order;

  const read = await fetchProvidedPasswords(world.readPassword, spec, [move], {});
  const unread = read.missing[key];
  if (unread !== undefined) return missing ? { cannot: { ...missing.cannot, ...unread.cannot } } : order;

  const second = await check(mergeSecrets(known, read.secrets));
  // What another bot token has sealed is not written over.
  const isLocked =
    Object.keys(known).length === 0 && (await world.secretStore.listIds()).includes(request.id);
  // Only the new passwords are stored, because an operator may have changed other secrets meanwhile.
  if (!('cannot' in second || isLocked)) await addSecrets(world.secretStore, request.id, read.secrets);
  return second;
}
