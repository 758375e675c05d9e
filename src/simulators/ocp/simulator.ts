/** An OCP inside this process. Moveout talks to it as to a real one, but for the network. */

import { createOcpClient } from '../../ocp/client.ts';
import { toCanonicalQuery } from '../../ocp/http/auth.ts';
import type { OcpConnection, OcpHttpRequest } from '../../ocp/http/connection.ts';
import type { Transport } from '../../ocp/http/transport.ts';
import { type OcpClient, OcpError } from '../../ports/ocp-client.ts';
import { type OcpBackend, type OcpBackendOptions, openOcpBackend } from './backend.ts';
import { CREDENTIAL_EXPORT_PATH, DECRYPTION_INSTRUCTIONS } from './operations/credentials.ts';
import type { SerializedResponse } from './server/reply.ts';
import { routeOcpRequest } from './server/routes.ts';

export type OcpSimulator = OcpBackend & { readonly ocp: OcpClient };

export interface OcpSimulatorOptions extends OcpBackendOptions, Pick<OcpClient, 'notice'> {
  /** People export the credentials themselves, as with a real OCP whose call is not known. */
  readonly isExportedInConsole?: boolean;
}

/** Throws when the stored state or the inventory cannot be read. */
export async function openOcpSimulator(options: OcpSimulatorOptions): Promise<OcpSimulator> {
  const { notice, isExportedInConsole } = options;
  const backEnd = await openOcpBackend(options);
  const connection: OcpConnection = {
    name: backEnd.name,
    url: new URL('http://local'),
    login: { kind: 'user', username: 'admin', password: '' },
    credentialExport: isExportedInConsole
      ? 'console'
      : { path: `${CREDENTIAL_EXPORT_PATH}?clusterId={clusterId}` },
  };
  const { ocp } = createOcpClient(connection, {
    monotonicClock: options.clock,
    transport: createInProcessTransport(backEnd),
  });
  // It is asked so quickly that nothing needs to be kept.
  const { recent: _recent, ...fresh } = ocp;
  return { ...backEnd, ocp: { ...fresh, notice, importInstructions: DECRYPTION_INSTRUCTIONS } };
}

/** `elsewhere` may answer in its place. */
export function createInProcessTransport(
  local: OcpBackend,
  elsewhere: (call: OcpHttpRequest) => Promise<SerializedResponse | undefined> = async () => undefined,
): Transport {
  return {
    async send(call) {
      const { method, path, query = {}, body = {} } = call;
      if (local.state().habits.isOff)
        throw new OcpError(
          { message: `OCP ${local.name} does not answer.`, ocp: local.name },
          { unanswered: true },
        );
      const exchange = {
        local,
        query: new URLSearchParams(toCanonicalQuery(query)),
        body,
      };
      const answered = (await elsewhere(call)) ?? (await routeOcpRequest(method, path, exchange));
      return {
        status: answered.status,
        body: Buffer.from(answered.body),
      };
    },
    close: async () => undefined,
  };
}
