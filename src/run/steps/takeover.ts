import { clusterKey } from '../../request/cluster.ts';
import type { Step } from '../../request/events.ts';
import { moveIn } from '../../request/request.ts';
import type { SentSecrets } from '../keep-and-delete-secrets.ts';
import { ocpAt } from '../ocp-lookup.ts';
import type { TakeOverOrder } from '../ocp-port.ts';
import { checkWithSealed } from '../precheck.ts';
import type { Job, StepResult } from '../world.ts';
import { sendOnce } from './send-once.ts';

/** Runs the OCP's precheck with the stored secrets, and sends the takeover if it passes. */
export async function arrive(job: Job, step: Step): Promise<StepResult> {
  const ocp = ocpAt(job.world, job.request, step.ocp);
  const order = await checkWithSealed(job, ocp, moveIn(job.part, step.cluster));
  if ('cannot' in order) return { events: [{ type: 'stalled', reason: 'rejected', failure: order.cannot }] };
  // An earlier take-over may have left one behind.
  const record = (await ocp.listClusters()).find((one) => clusterKey(one) === step.cluster);
  const credentialId = order.newHosts?.credentialId;
  const sent = toSentSecrets(step.cluster, ocp.name, order);
  return sendOnce(job, step, { record, details: { credentialId }, sent }, () => ocp.takeOver(order));
}

function toSentSecrets(cluster: string, ocp: string, order: TakeOverOrder): SentSecrets {
  const { rootSysPassword, proxyroPassword, newHosts } = order;
  const secrets = {
    passwords: { [cluster]: rootSysPassword },
    proxyro: proxyroPassword === undefined ? {} : { [cluster]: proxyroPassword },
    hosts: { [ocp]: { credentialId: newHosts?.credentialId } },
  };
  return { cluster, ocp, secrets };
}
