/** Exports the credentials that a move-out deletes from the source, and sends them to the requester. */

import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import { getFailureDescription } from '../../../domain/failure/failure.ts';
import type { MigrationRequest } from '../../../domain/request/request.ts';
import type { CheckedCluster } from '../../../domain/step-rules/preconditions.ts';
import { PreconditionError } from '../../../ports/errors.ts';
import type { OcpClient } from '../../../ports/ocp-client.ts';
import type { EngineContext } from '../../context.ts';
import { UnknownFactError } from '../../observation/unknown-fact.ts';
import { loadRequestSecrets } from '../../secrets/request-secrets.ts';
import type { Attempt } from '../attempt.ts';
import { send } from '../calls.ts';

/** Whether the requester has neither received a cluster's credential file nor exported it in the console. */
export function isAwaitingCredentials({ request, migration }: Attempt, cluster: string): boolean {
  return !request.spec.exportedInConsole && !(cluster in migration.history.credentialFiles);
}

/**
 * Sends the requester each cluster's credential file, unless they have it or have exported it in the console.
 *
 * @returns `stalled` if the export was rejected. That stall has been stored.
 * @throws {UnknownFactError} If a delivery fails, so that it is retried.
 */
export async function deliverCredentials(
  attempt: Attempt,
  checkedClusters: readonly CheckedCluster[],
): Promise<'delivered' | 'stalled'> {
  for (const checked of checkedClusters) {
    const cluster = getClusterKey(checked.clusterSpec);
    if (!isAwaitingCredentials(attempt, cluster)) continue;

    const result = await send(attempt, attempt.request.spec.source, (client, engine) =>
      exportAndDeliver(engine, attempt.request, client, checked),
    );
    if (result.outcome === 'rejected') {
      const failure = getFailureDescription(result.failure);
      await attempt.storeResponse({ type: 'stalled', reason: 'blocked', failure });
      return 'stalled';
    }
    if (result.outcome !== 'accepted') throw new UnknownFactError(result.failure);
    await attempt.storeResponse({ type: 'credentials-delivered', cluster, file: result.value });
  }
  return 'delivered';
}

/** Delivers one cluster's credential file, and returns its name. */
async function exportAndDeliver(
  engine: EngineContext,
  request: MigrationRequest,
  client: OcpClient,
  { clusterSpec, facts }: CheckedCluster,
): Promise<string> {
  // OCP encrypts the exported credentials with the request's key.
  const { key } = await loadRequestSecrets(engine.secretStore, request.id);
  if (key === undefined) throw new PreconditionError({ cause: { code: 'encryption-key-lost' } });
  const { name, bytes } = await client.exportCredentials(facts.cluster, key);

  const file = { name: `${request.id}-${name}`, bytes };
  const instructions = await client.formatImportInstructions(file.name);
  await engine.delivery.deliver(request, clusterSpec, file, instructions);
  return file.name;
}
