/**
 * Discovers the endpoint that OCP's console uses to export credentials, by reading OCP's audit log.
 *
 * This has not been tested against a real OCP. All assumptions about the audit log are in this file.
 */
import { z } from 'zod';
import { ignoreOperationalError } from '../../ports/errors.ts';
import { getOcpSettingName } from '../http/connection.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { tryParseJson } from '../http/response.ts';
import { parseList } from '../pagination.ts';

const AUDIT_EVENTS_PATH = '/api/v2/audit/events';
const RECENT_EXPORTS_QUERY = {
  operationEvent: 'EXPORT_CREDENTIAL',
  status: 'SUCCESS',
  order: 'startTime,desc',
};

const exportEventSchema = z.object({
  requestUrl: z.string(),
  /** The request parameters, as JSON. */
  eventInfo: z.string().default('{}'),
});

/**
 * Fetches a hint for `doctor` on how to configure the automatic credential export.
 *
 * @returns undefined if the export is already configured, or if no export is found in the audit log.
 */
export async function fetchExportHint(api: OcpHttpClient): Promise<string | undefined> {
  const { name: ocp, credentialExport } = api.connection;
  if (credentialExport !== 'console') return undefined;
  // Moveout's user may lack access to the audit log, and `doctor` reports an unreachable OCP separately.
  const response = (await api.get(AUDIT_EVENTS_PATH, RECENT_EXPORTS_QUERY).catch(ignoreOperationalError)) ?? {
    contents: [],
  };
  const templates = parseList(api, AUDIT_EVENTS_PATH, exportEventSchema, response).map(toExportTemplate);
  const template = templates.find((candidate) => candidate.includes('{')) ?? templates[0];
  if (template === undefined) return undefined;
  return template.includes('{')
    ? `Moveout can export the credentials of OCP ${ocp}: set ${getOcpSettingName(ocp, 'CREDENTIAL_EXPORT')}="${template}".`
    : `OCP ${ocp} exports credentials through ${template}. That endpoint does not identify a cluster, so Moveout cannot use it.`;
}

/**
 * Converts an audited request to the format of the CREDENTIAL_EXPORT setting, with placeholders for the
 * cluster.
 */
function toExportTemplate({ requestUrl, eventInfo }: z.infer<typeof exportEventSchema>): string {
  // The query is dropped, because it could contain the encryption key.
  const path = requestUrl
    .replace(/^https?:\/\/[^/]+|\?.*/g, '')
    .replace(/(\/clusters\/)\d+/, '$1{clusterId}');
  const params = z.looseObject({}).safeParse(tryParseJson(Buffer.from(eventInfo))).data ?? {};
  const clusterParams = ['clusterId', 'clusterName', 'obClusterId'].filter((name) => name in params);
  const query = clusterParams.map((name) => `${name}={${name}}`).join('&');
  return query === '' ? path : `${path}?${query}`;
}
