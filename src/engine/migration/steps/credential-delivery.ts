/** The requester gets the credentials of all clusters of a part, before the first of them leaves. */
import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import type { ClusterSpec, MigrationEvent } from '../../../domain/request/events.ts';
import { PreconditionError } from '../../../ports/errors.ts';
import { isRejection } from '../../../ports/ocp-client.ts';
import type { StepContext } from '../../context.ts';
import { requireListedCluster } from '../../observation/cluster-lookup.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { loadRequestSecrets } from '../../secrets/request-secrets.ts';

/** Sends the next file that is missing. Undefined when the requester has all, or has exported them in the console. */
export async function sendNextCredentials(context: StepContext): Promise<MigrationEvent | undefined> {
  const { request, migration: part } = context;
  const move = part.clusterSpecs.find((one) => !part.history.delivered.includes(getClusterKey(one)));
  if (move === undefined || request.spec.exportedInConsole) return undefined;
  return {
    type: 'credentials-delivered',
    cluster: getClusterKey(move),
    file: await sendCredentials(context, move),
  };
}

/** Sends the credentials and gives the name of the file. After a crash the file may come twice. */
async function sendCredentials({ engine: world, request }: StepContext, move: ClusterSpec): Promise<string> {
  const { key } = await loadRequestSecrets(world.secretStore, request.id);
  if (key === undefined)
    throw new PreconditionError('The encryption key is lost. Ask again, with a new one.');
  const ocp = getOcpByRole(world, request, 'source');
  try {
    const file = await ocp.exportCredentials(await requireListedCluster(ocp, move), key);
    await world.delivery.deliver(request, move, file, ocp.importInstructions);
    return file.name;
  } catch (error) {
    throw isRejection(error) ? new PreconditionError(error.message) : error;
  }
}
