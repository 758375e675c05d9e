/** An in-process OCP. Moveout uses its regular OCP client with it, and only the network is replaced. */

import { createOcpClient } from '../../ocp/client.ts';
import { toCanonicalQuery } from '../../ocp/http/auth.ts';
import type { OcpConnection, OcpHttpRequest } from '../../ocp/http/connection.ts';
import type { Transport } from '../../ocp/http/transport.ts';
import { type OcpClient, OcpError } from '../../ports/ocp-client.ts';
import { type OcpBackend, type OcpBackendOptions, openOcpBackend } from './backend.ts';
import { CREDENTIAL_EXPORT_PATH, formatDecryptionInstructions } from './operations/credentials.ts';
import type { SerializedResponse } from './server/reply.ts';
import { routeOcpRequest } from './server/routes.ts';

export type OcpSimulator = OcpBackend & { readonly ocp: OcpClient };

export interface OcpSimulatorOptions extends OcpBackendOptions, Pick<OcpClient, 'notice'> {
  /** If true, users export credentials manually, as with a real OCP whose export endpoint is unknown. */
  readonly isExportedInConsole?: boolean;
}

/** Opens a simulated OCP and a client for it. Throws if its stored state or inventory cannot be read. */
export async function openOcpSimulator(options: OcpSimulatorOptions): Promise<OcpSimulator> {
  const { notice, isExportedInConsole } = options;
  const backend = await openOcpBackend(options);
  const connection: OcpConnection = {
    name: backend.name,
    url: new URL('http://local'),
    login: { kind: 'user', username: 'admin', password: '' },
    credentialExport: isExportedInConsole
      ? 'console'
      : { path: `${CREDENTIAL_EXPORT_PATH}?clusterId={clusterId}` },
  };
  const { client } = createOcpClient(connection, {
    monotonicClock: options.clock,
    transport: createInProcessTransport(backend),
  });
  // In-process requests are fast enough that the cached view is not needed.
  const { recent: _recent, ...uncachedClient } = client;
  return {
    ...backend,
    ocp: {
      ...uncachedClient,
      notice,
      formatImportInstructions: async (fileName) => formatDecryptionInstructions(fileName),
    },
  };
}

/**
 * Creates a transport that passes requests directly to a simulated OCP.
 *
 * @param intercept Sees each request first. If it returns a response, the simulator is bypassed.
 */
export function createInProcessTransport(
  backend: OcpBackend,
  intercept: (request: OcpHttpRequest) => Promise<SerializedResponse | undefined> = async () => undefined,
): Transport {
  return {
    async send(request) {
      const { method, path, query = {}, body = {} } = request;
      if (backend.state().behavior.isOff) {
        throw new OcpError(
          { message: `OCP ${backend.name} is not responding.`, ocp: backend.name },
          { outcome: 'unknown' },
        );
      }
      const context = {
        backend,
        query: new URLSearchParams(toCanonicalQuery(query)),
        body,
      };
      const response = (await intercept(request)) ?? (await routeOcpRequest(method, path, context));
      return {
        status: response.status,
        body: Buffer.from(response.body),
      };
    },
    close: async () => undefined,
  };
}
