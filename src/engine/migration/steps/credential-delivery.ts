/** Delivers the credentials of all clusters in a migration to the requester, before the first move-out. */

import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../../domain/cluster/cluster-spec.ts';
import { getFailureDescription } from '../../../domain/migration/failure.ts';
import { listSpecsInSource } from '../../../domain/migration/migration.ts';
import type { MigrationEvent } from '../../../domain/request/events.ts';
import { PreconditionError } from '../../../ports/errors.ts';
import { isRejection } from '../../../ports/ocp-client.ts';
import type { StepContext } from '../../context.ts';
import { requireListedCluster } from '../../observation/cluster-lookup.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { loadRequestSecrets } from '../../secrets/request-secrets.ts';

/**
 * Exports and delivers the next missing credential file.
 *
 * @returns The event to record, or `undefined` if the requester has all files or exported them in the
 * console.
 * @throws {PreconditionError} If the encryption key is lost, the cluster is gone, or OCP or Slack rejects the
 * call.
 */
export async function sendNextCredentials(context: StepContext): Promise<MigrationEvent | undefined> {
  const { request, migration } = context;
  const clusterSpec = listSpecsInSource(migration).find(
    (candidate) => !migration.history.delivered.includes(getClusterKey(candidate)),
  );
  if (clusterSpec === undefined || request.spec.exportedInConsole) return undefined;
  return {
    type: 'credentials-delivered',
    cluster: getClusterKey(clusterSpec),
    file: await sendCredentials(context, clusterSpec),
  };
}

/** Returns the name of the delivered file. After a crash, the file may be delivered twice. */
async function sendCredentials({ engine, request }: StepContext, clusterSpec: ClusterSpec): Promise<string> {
  const { key } = await loadRequestSecrets(engine.secretStore, request.id);
  if (key === undefined) throw new PreconditionError({ cause: { code: 'encryption-key-lost' } });
  const ocp = getOcpByRole(engine, request, 'source');
  try {
    const file = await ocp.exportCredentials(await requireListedCluster(ocp, clusterSpec), key);
    await engine.delivery.deliver(request, clusterSpec, file, await ocp.formatImportInstructions(file.name));
    return file.name;
  } catch (error) {
    throw isRejection(error) ? new PreconditionError(getFailureDescription(error.failure)) : error;
  }
}
