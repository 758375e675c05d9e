/** Exports the credentials of a cluster, and sends the file to the requester. */
import type { Move } from '../../request/events.ts';
import { knownSecrets } from '../keep-and-delete-secrets.ts';
import { findCluster } from '../ocp-has-cluster.ts';
import { isRefusal } from '../ocp-port.ts';
import { Blocked } from '../ports.ts';
import { type Job, ocpAt } from '../world.ts';

/** Sends the credentials and gives the name of the file. After a crash the file may come twice. */
export async function sendCredentials({ world, request }: Job, move: Move): Promise<string> {
  const { key } = await knownSecrets(world.vault, request.id);
  if (key === undefined) throw new Blocked('The encryption key is lost. Ask again, with a new one.');
  const ocp = ocpAt(world, request, 'old');
  try {
    const file = await ocp.exportCredentials(await findCluster(ocp, move), key);
    await world.delivery.deliver(request, move, file, ocp.howToOpenCredentials);
    return file.name;
  } catch (error) {
    throw isRefusal(error) ? new Blocked(error.message) : error;
  }
}
