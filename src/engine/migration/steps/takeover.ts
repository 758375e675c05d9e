import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import type { Operation } from '../../../domain/events/events.ts';
import type { FailedCheck } from '../../../domain/failure/failure.ts';
import type { OperationStep } from '../../../domain/migration/effects.ts';
import type { TakeoverParams } from '../../../domain/observation/precheck.ts';
import { getClusterSpec, getOcpName } from '../../../domain/request/request.ts';
import { type OperationIntent, toSentSecrets } from '../../../domain/step-rules/operations.ts';
import { deleteRejectedSecret } from '../../secrets/request-secrets.ts';
import type { Attempt } from '../attempt.ts';
import { stall } from '../delays.ts';
import { checkOnRecentReads } from '../next-step.ts';
import { fetchLastTaskId, recordRejection, recordTask, sendOperation } from '../operation-sender.ts';
import { CONTINUE, type StepResult } from '../step-result.ts';

type TakeoverCheck =
  | { readonly kind: 'passed'; readonly params: TakeoverParams; readonly lastTaskId: number }
  | FailedCheck;

/** Sends the takeover of one cluster, if the OCP's precheck passes. In a rollback, that OCP is the source. */
export async function takeOver(attempt: Attempt, step: OperationStep): Promise<StepResult> {
  const operation = step.intent;
  const check = await checkOnRecentReads(attempt, step, () => checkTakeover(attempt, operation));
  if (check.kind === 'failed') return stall(attempt, 'rejected', check.failure);

  const { params, lastTaskId } = check;
  const intent: OperationIntent = { type: 'operation-intended', operation, lastTaskId };
  const response = await sendOperation(attempt, intent, (client) => client.takeOver(params));
  if (response.outcome === 'accepted') return recordTask(attempt, response.value);
  if (response.outcome !== 'rejected') return CONTINUE;

  // If a wrong password or SSH credential was to blame, it is deleted first, so that it is not tried again.
  const { id, spec } = attempt.request;
  const sent = toSentSecrets(operation.cluster, getOcpName(spec, operation.role), params);
  await attempt.perform(({ secretStore }) => deleteRejectedSecret(secretStore, id, sent, response.failure));
  return recordRejection(attempt, { kind: 'rejected', intent: operation, failure: response.failure });
}

/**
 * Returns what a takeover needs, or why it would fail.
 *
 * @throws {UnknownFactError} If the precheck or a read gets no response.
 */
export async function checkTakeover(
  attempt: Attempt,
  { role, cluster: key }: Operation,
): Promise<TakeoverCheck> {
  const precheck = await attempt.precheck(role, getClusterSpec(attempt.migration, key), {
    kind: 'before-takeover',
  });
  if (precheck.kind === 'failed') return precheck;

  // An earlier takeover may have left a record behind, whose task must not be mistaken for the new one.
  const ocp = attempt.reader.from(getOcpName(attempt.request.spec, role));
  const leftover = (await ocp.listClusters()).find((entry) => getClusterKey(entry) === key);
  const lastTaskId = leftover === undefined ? 0 : await fetchLastTaskId(ocp, leftover.id);
  return { kind: 'passed', params: precheck.params, lastTaskId };
}
