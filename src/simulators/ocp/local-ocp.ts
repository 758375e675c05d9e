/** An OCP inside this process. Moveout talks to it as to a real one, but for the network. */

import type { OcpCall, OcpConnection } from '../../ocp/connection.ts';
import { openHttpOcp } from '../../ocp/http-ocp.ts';
import { signedQuery } from '../../ocp/signature.ts';
import type { Transport } from '../../ocp/transport.ts';
import { type Ocp, OcpFault } from '../../run/ocp-port.ts';
import { type BackEnd, type BackEndOptions, openBackEnd } from './back-end.ts';
import { EXPORT, HOW_TO_OPEN } from './credential-file.ts';
import type { Written } from './server/reply.ts';
import { answer } from './server/routes.ts';

export type LocalOcp = BackEnd & { readonly ocp: Ocp };

export interface LocalOcpOptions extends BackEndOptions, Pick<Ocp, 'notice'> {
  /** People export the credentials themselves, as with a real OCP whose call is not known. */
  readonly isExportedInConsole?: boolean;
}

/** Throws when the stored state or the inventory cannot be read. */
export async function openLocalOcp(options: LocalOcpOptions): Promise<LocalOcp> {
  const { notice, isExportedInConsole } = options;
  const backEnd = await openBackEnd(options);
  const connection: OcpConnection = {
    name: backEnd.name,
    url: new URL('http://local'),
    login: { kind: 'user', username: 'admin', password: '' },
    credentialExport: isExportedInConsole ? 'console' : { path: `${EXPORT}?clusterId={clusterId}` },
  };
  const { ocp } = openHttpOcp(connection, { steady: options.clock, transport: transportTo(backEnd) });
  // It is asked so quickly that nothing needs to be kept.
  const { recent: _recent, ...fresh } = ocp;
  return { ...backEnd, ocp: { ...fresh, notice, howToOpenCredentials: HOW_TO_OPEN } };
}

/** `elsewhere` may answer in its place. */
export function transportTo(
  local: BackEnd,
  elsewhere: (call: OcpCall) => Promise<Written | undefined> = async () => undefined,
): Transport {
  return {
    async send(call) {
      const { method, path, query = {}, body = {} } = call;
      if (local.state().habits.isOff)
        throw new OcpFault(
          { message: `OCP ${local.name} does not answer.`, ocp: local.name },
          { unanswered: true },
        );
      const exchange = {
        local,
        query: new URLSearchParams(signedQuery(query)),
        body,
      };
      const answered = (await elsewhere(call)) ?? (await answer(method, path, exchange));
      return {
        status: answered.status,
        body: Buffer.from(answered.body),
      };
    },
    close: async () => undefined,
  };
}
