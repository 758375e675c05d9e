/** OCP documents no call that exports credentials, so the settings may name it. That it takes the key as `secret` is a guess. */
import { type ClusterIdentity, getClusterKey } from '../../domain/cluster/cluster.ts';
import { OcpError } from '../../ports/ocp-client.ts';
import { getOcpSettingName } from '../http/connection.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { isHtml, isOcpResponse, tryParseJson } from '../http/response.ts';

const formatConsoleExportInstructions = (ocp: string) =>
  `Export the credentials once, for all clusters. In OCP ${ocp}: *System Management* > *Credential Management* > *OceanBase*, select all rows of these clusters on every page, *Batch Export*. Before V4.3.0 it is the *Password Box*.`;

export function createCredentialApi(api: OcpHttpClient) {
  const { credentialExport: way, name: ocp } = api.connection;
  return {
    importInstructions:
      'Import `FILE` in the new OCP, with your key: *System Management* > *Credential Management* > *Import Credential*.',
    manualExportInstructions: way === 'console' ? formatConsoleExportInstructions(ocp) : undefined,
    async exportCredentials(cluster: ClusterIdentity, key: string) {
      if (way === 'console') {
        const message = `The credentials of OCP ${ocp} are exported in its console.`;
        throw new OcpError({ message }, { unanswered: false });
      }
      const call = {
        method: 'POST',
        ...resolveExportEndpoint(way.path, cluster),
        body: { secret: key },
      } as const;
      const { body: bytes, status } = await api.send(call);
      const name = `${cluster.name.replaceAll(/[^A-Za-z0-9_-]/g, '_')}-${cluster.obClusterId}-credentials.osf`;
      if (status === 200 && isEncrypted(bytes, key)) return { name, bytes };
      // None of OCP's words are shown: they may repeat the key.
      const message = `OCP ${ocp} gave no encrypted credential file for ${getClusterKey(cluster)} (HTTP ${status}). Check ${getOcpSettingName(ocp, 'CREDENTIAL_EXPORT')}, and the permissions of its user.`;
      throw new OcpError({ message }, { unanswered: status >= 500 && !isOcpResponse(bytes) });
    },
  };
}

/** Fills the cluster into the path of the setting. Splits off the query, since OCP wants that sorted in the signature. */
export function resolveExportEndpoint(
  template: string,
  { id, name, obClusterId }: Omit<ClusterIdentity, 'ocp'>,
) {
  const whole = template
    .replaceAll('{clusterId}', String(id))
    .replaceAll('{obClusterId}', String(obClusterId))
    .replaceAll('{clusterName}', () => encodeURIComponent(name));
  const [path = '', query = ''] = whole.split('?');
  return { path, query: Object.fromEntries(new URLSearchParams(query)) };
}

/** A file that contains the key counts as not encrypted: anybody who gets it could open it. */
function isEncrypted(file: Buffer, key: string): boolean {
  return file.length > 0 && tryParseJson(file) === undefined && !isHtml(file) && !file.includes(key);
}
