import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import type { Operation } from '../../../domain/request/events.ts';
import { getClusterSpec } from '../../../domain/request/request.ts';
import type { TakeoverParams } from '../../../ports/ocp-client.ts';
import type { StepContext, StepResult } from '../../context.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import type { SentSecrets } from '../../secrets/request-secrets.ts';
import { precheckWithStoredSecrets } from '../../takeover/precheck.ts';
import { sendOnce } from './send-once.ts';

/** Runs the OCP's precheck with the stored secrets, and sends the takeover if it passes. */
export async function startTakeover(context: StepContext, step: Operation): Promise<StepResult> {
  const ocp = getOcpByRole(context.engine, context.request, step.ocp);
  const order = await precheckWithStoredSecrets(
    context,
    ocp,
    getClusterSpec(context.migration, step.cluster),
  );
  if ('cannot' in order) return { events: [{ type: 'stalled', reason: 'rejected', failure: order.cannot }] };
  // An earlier take-over may have left one behind.
  const record = (await ocp.listClusters()).find((one) => getClusterKey(one) === step.cluster);
  const credentialId = order.newHosts?.credentialId;
  const sent = toSentSecrets(step.cluster, ocp.name, order);
  return sendOnce(context, step, { record, details: { credentialId }, sent }, () => ocp.takeOver(order));
}

function toSentSecrets(cluster: string, ocp: string, order: TakeoverParams): SentSecrets {
  const { rootSysPassword, proxyroPassword, newHosts } = order;
  const secrets = {
    passwords: { [cluster]: rootSysPassword },
    proxyro: proxyroPassword === undefined ? {} : { [cluster]: proxyroPassword },
    hosts: { [ocp]: { credentialId: newHosts?.credentialId } },
  };
  return { cluster, ocp, secrets };
}
