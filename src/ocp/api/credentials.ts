/**
 * Exports the credentials of a cluster.
 *
 * OCP documents no export endpoint, so its path comes from the settings. That the endpoint takes the
 * encryption key as `secret` is an assumption.
 */
import { type ClusterIdentity, getClusterKey } from '../../domain/cluster/cluster.ts';
import { OcpError } from '../../ports/ocp-client.ts';
import { getOcpSettingName } from '../http/connection.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { isHtml, isOcpResponse, tryParseJson } from '../http/response.ts';

/** Creates the `OcpClient` members that export credentials and explain how to import them. */
export function createCredentialApi(api: OcpHttpClient) {
  const { credentialExport, name: ocp } = api.connection;
  return {
    formatImportInstructions: async () =>
      "After the takeover, open Credential Management in the new OCP's console, click Import Credential, and enter your encryption key.",
    needsManualExport: credentialExport === 'console',
    async exportCredentials(cluster: ClusterIdentity, key: string) {
      if (credentialExport === 'console') {
        const message = `Credentials must be exported manually in OCP ${ocp}'s console.`;
        throw new OcpError({ message, ocp }, { outcome: 'rejected' });
      }
      const request = {
        method: 'POST',
        ...resolveExportEndpoint(credentialExport.path, cluster),
        body: { secret: key },
      } as const;
      const name = `${cluster.name.replaceAll(/[^A-Za-z0-9_-]/g, '_')}-${cluster.obClusterId}-credentials.osf`;
      return api.send(request, ({ body: bytes, status }) => {
        if (status === 200 && isEncrypted(bytes, key)) return { name, bytes };
        // OCP's response is not quoted, because it may echo the key.
        const message = `OCP ${ocp} did not return an encrypted credential file for ${getClusterKey(cluster)} (HTTP ${status}). Check ${getOcpSettingName(ocp, 'CREDENTIAL_EXPORT')} and the permissions of Moveout's OCP user.`;
        throw new OcpError(
          { message, ocp },
          { outcome: status >= 500 && !isOcpResponse(bytes) ? 'unknown' : 'rejected' },
        );
      });
    },
  };
}

/**
 * Fills the cluster's name and IDs into the configured export path.
 *
 * The query is returned separately, because it must be sorted for the signature.
 */
export function resolveExportEndpoint(
  template: string,
  { id, name, obClusterId }: Omit<ClusterIdentity, 'ocp'>,
) {
  const pathAndQuery = template
    .replaceAll('{clusterId}', String(id))
    .replaceAll('{obClusterId}', String(obClusterId))
    .replaceAll('{clusterName}', () => encodeURIComponent(name));
  const [path = '', query = ''] = pathAndQuery.split('?');
  return { path, query: Object.fromEntries(new URLSearchParams(query)) };
}

/**
 * Whether a response can be an encrypted file. One that contains the key is not, because anyone could open
 * it.
 */
function isEncrypted(file: Buffer, key: string): boolean {
  return file.length > 0 && tryParseJson(file) === undefined && !isHtml(file) && !file.includes(key);
}
