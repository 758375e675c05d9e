/** Runs an OCP's takeover precheck, and interprets its result. */
import pTimeout from 'p-timeout';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import type { Failure } from '../../domain/failure/failure.ts';
import { type FailedCheck, isCredentialFailure } from '../../domain/failure/failure.ts';
import type { PrecheckResult, PrecheckStage, TakeoverParams } from '../../domain/observation/precheck.ts';
import {
  explainStaleRecord,
  findMissingPassword,
  findPrecheckFailure,
  isConclusive,
  resolveNewHostParams,
  selectPrecheckHosts,
} from '../../domain/observation/precheck.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { mergeSecrets, type RequestSecrets } from '../../domain/request/secrets.ts';
import { createTimeoutError, type OcpClient, OcpError } from '../../ports/ocp-client.ts';
import type { EngineContext } from '../context.ts';
import { fetchProvidedPasswords } from '../secrets/password-provider.ts';
import { addSecrets, deleteRejectedSecret, loadRequestSecrets } from '../secrets/request-secrets.ts';

const GIVE_UP_POLL_MS = 1_000;

/**
 * Runs the OCP's precheck, trying one host after another until the result is conclusive.
 *
 * @param shouldGiveUp Asked every second while OCP has not responded.
 * @returns The parameters for the takeover, or why it is not possible.
 * @throws {OcpError} If the call was not sent, or if it got no response and no other host gave a probable
 * cause.
 */
export async function runPrecheck(
  ocp: OcpClient,
  clusterSpec: ClusterSpec,
  secrets: RequestSecrets,
  stage: PrecheckStage,
  shouldGiveUp = async () => false,
): Promise<(TakeoverParams & Pick<PrecheckResult, 'conflicts'>) | FailedCheck> {
  const key = getClusterKey(clusterSpec);
  const login = {
    rootSysPassword: secrets['root@sys']?.[key] ?? '',
    proxyroPassword: secrets['proxyro@sys']?.[key],
  };
  let lastFailure: Failure | OcpError = { cause: { code: 'hosts-unreported', ocp: ocp.name, cluster: key } };
  let firstGuess: Failure | undefined;
  for (const { address, sqlPort } of selectPrecheckHosts(clusterSpec)) {
    const params = { address, port: sqlPort, ...login };
    const result = await waitUnless(shouldGiveUp, fetchPrecheckResult(ocp, params));
    if (result === undefined) {
      lastFailure = createTimeoutError(ocp.name);
      break;
    }
    if (result instanceof OcpError) {
      lastFailure = result;
      continue;
    }

    // Even if OCP has no objection, Moveout may lack the settings for the hosts that OCP must add.
    let verdict = findPrecheckFailure(ocp.name, clusterSpec, result, stage);
    if (verdict === undefined) {
      const newHosts = resolveNewHostParams(ocp.name, clusterSpec, result, secrets);
      if (newHosts.kind === 'resolved') {
        return { ...params, newHosts: newHosts.params, conflicts: result.conflicts ?? [] };
      }
      verdict = newHosts.failure;
    }

    if (isConclusive(verdict, result)) return explainRejection(ocp, clusterSpec, verdict);
    lastFailure = verdict;
    if (verdict.kind !== undefined) firstGuess ??= verdict;
  }
  // A host that is down must not hide a probably wrong password, which counts toward the guess limit.
  const failure = firstGuess ?? lastFailure;
  if (failure instanceof OcpError) throw failure;
  return explainRejection(ocp, clusterSpec, failure);
}

async function waitUnless<Result>(shouldGiveUp: () => Promise<boolean>, pending: Promise<Result>) {
  for (;;) {
    const result = await pTimeout(pending, { milliseconds: GIVE_UP_POLL_MS, message: false });
    if (result !== undefined || (await shouldGiveUp())) return result;
  }
}

/** Ends a migration's precheck at its deadline, or once a change such as an operator's decision makes it useless. */
function limitPrecheck(
  { monotonicClock, timeouts, requestStore }: EngineContext,
  request: MigrationRequest,
  key: string,
) {
  const deadline = monotonicClock.now().getTime() + timeouts.precheckMs;
  const getChangeSeq = ({ migrations }: MigrationRequest) =>
    migrations.find(({ clusters }) => clusters.includes(key))?.history.changeSeq;
  return async () => {
    const current = (await requestStore.read(request.id))?.request ?? request;
    return monotonicClock.now().getTime() >= deadline || getChangeSeq(current) !== getChangeSeq(request);
  };
}

async function explainRejection(
  ocp: OcpClient,
  clusterSpec: ClusterSpec,
  failure: Failure,
): Promise<FailedCheck> {
  if (failure.kind === 'record-exists') {
    return { failure: explainStaleRecord(await ocp.listClusters(), clusterSpec, failure) };
  }
  return { failure: { ...failure, ocp: ocp.name } };
}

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
 * Runs the precheck with a request's stored secrets, and falls back to the password command if a password is
 * missing or wrong. A stored secret is deleted only if OCP has definitely rejected it.
 *
 * @returns The parameters for the takeover, or why it is not possible.
 */
export async function precheckWithStoredSecrets(
  { engine, request }: { readonly engine: EngineContext; readonly request: MigrationRequest },
  ocp: OcpClient,
  clusterSpec: ClusterSpec,
  stage: PrecheckStage,
): Promise<TakeoverParams | FailedCheck> {
  const key = getClusterKey(clusterSpec);
  const { spec } = request;
  const stored = await loadRequestSecrets(engine.secretStore, request.id);
  const missing = findMissingPassword(stored, key, spec.proxied?.includes(key) === true);
  const check = async (secrets: RequestSecrets) => {
    const result = await runPrecheck(ocp, clusterSpec, secrets, stage, limitPrecheck(engine, request, key));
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

  const provided = await fetchProvidedPasswords(engine.readPassword, spec, [clusterSpec], stored);
  const providerFailure = provided.missing[key];
  if (providerFailure !== undefined) {
    return missing ? { failure: { ...missing.failure, ...providerFailure.failure } } : firstResult;
  }

  const secondResult = await check(mergeSecrets(stored, provided.secrets));
  // Secrets that were encrypted with another bot token must not be overwritten.
  const isUndecryptable =
    Object.keys(stored).length === 0 && (await engine.secretStore.listIds()).includes(request.id);
  // Only the new passwords are stored, because an operator may have changed other secrets meanwhile.
  if (!('failure' in secondResult || isUndecryptable)) {
    await addSecrets(engine.secretStore, request.id, provided.secrets);
  }
  return secondResult;
}
