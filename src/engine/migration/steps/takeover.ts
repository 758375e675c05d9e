import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import type { TakeoverParams } from '../../../domain/cluster/precheck.ts';
import type { Operation } from '../../../domain/request/events.ts';
import { getClusterSpec } from '../../../domain/request/request.ts';
import type { SentSecrets } from '../../../domain/request/secrets.ts';
import type { StepContext, StepResult } from '../../context.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { precheckWithStoredSecrets } from '../../takeover/precheck.ts';
import { sendOnce } from './send-once.ts';

/** Runs the OCP's precheck with the stored secrets, and sends the takeover if it passes. */
export async function startTakeover(context: StepContext, operation: Operation): Promise<StepResult> {
  const ocp = getOcpByRole(context.engine, context.request, operation.ocp);
  const precheck = await precheckWithStoredSecrets(
    context,
    ocp,
    getClusterSpec(context.migration, operation.cluster),
  );
  if ('failure' in precheck)
    return { events: [{ type: 'stalled', reason: 'rejected', failure: precheck.failure }] };
  // An earlier takeover may have left a record of the cluster behind.
  const record = (await ocp.listClusters()).find((listed) => getClusterKey(listed) === operation.cluster);
  const credentialId = precheck.newHosts?.credentialId;
  const sent = toSentSecrets(operation.cluster, ocp.name, precheck);
  return sendOnce(context, operation, { record, details: { credentialId }, sent }, () =>
    ocp.takeOver(precheck),
  );
}

function toSentSecrets(cluster: string, ocp: string, params: TakeoverParams): SentSecrets {
  const { rootSysPassword, proxyroPassword, newHosts } = params;
  const secrets = {
    'root@sys': { [cluster]: rootSysPassword },
    'proxyro@sys': proxyroPassword === undefined ? {} : { [cluster]: proxyroPassword },
    hosts: { [ocp]: { credentialId: newHosts?.credentialId } },
  };
  return { cluster, ocp, secrets };
}
