/** The requester gets the credentials of all clusters of a part, before the first of them leaves. */
import { clusterKey } from '../../request/cluster.ts';
import type { Move, PartEvent } from '../../request/events.ts';
import { Blocked } from '../errors.ts';
import { knownSecrets } from '../keep-and-delete-secrets.ts';
import { findCluster } from '../ocp-has-cluster.ts';
import { ocpAt } from '../ocp-lookup.ts';
import { isRefusal } from '../ocp-port.ts';
import type { Job } from '../world.ts';

/** Sends the next file that is missing. Undefined when the requester has all, or has exported them in the console. */
export async function sendNextCredentials(job: Job): Promise<PartEvent | undefined> {
  const { request, part } = job;
  const move = part.clusterSpecs.find((one) => !part.history.delivered.includes(clusterKey(one)));
  if (move === undefined || request.spec.exportedInConsole) return undefined;
  return { type: 'credentials-delivered', cluster: clusterKey(move), file: await sendCredentials(job, move) };
}

/** Sends the credentials and gives the name of the file. After a crash the file may come twice. */
async function sendCredentials({ world, request }: Job, move: Move): Promise<string> {
  const { key } = await knownSecrets(world.vault, request.id);
  if (key === undefined) throw new Blocked('The encryption key is lost. Ask again, with a new one.');
  const ocp = ocpAt(world, request, 'source');
  try {
    const file = await ocp.exportCredentials(await findCluster(ocp, move), key);
    await world.delivery.deliver(request, move, file, ocp.howToOpenCredentials);
    return file.name;
  } catch (error) {
    throw isRefusal(error) ? new Blocked(error.message) : error;
  }
}
