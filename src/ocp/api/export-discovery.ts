/** Finds the call by which the console exports credentials. Not tried with a real OCP: what is guessed of its audit log is all here. */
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
  /** The parameters of the call, as JSON. */
  eventInfo: z.string().default('{}'),
});

/** A hint for doctor; undefined before somebody has exported credentials in the console. */
export async function fetchExportHint(api: OcpHttpClient): Promise<string | undefined> {
  const { name: ocp, credentialExport } = api.connection;
  if (credentialExport !== 'console') return undefined;
  // Our user may not read it. If OCP does not answer, doctor says so anyway.
  const answer = (await api.get(AUDIT_EVENTS_PATH, RECENT_EXPORTS_QUERY).catch(ignoreOperationalError)) ?? {
    contents: [],
  };
  const calls = parseList(api, AUDIT_EVENTS_PATH, exportEventSchema, answer).map(toExportTemplate);
  const call = calls.find((one) => one.includes('{')) ?? calls[0];
  if (call === undefined) return undefined;
  return call.includes('{')
    ? `Moveout can export the credentials of OCP ${ocp}: set ${getOcpSettingName(ocp, 'CREDENTIAL_EXPORT')}="${call}".`
    : `OCP ${ocp} exports credentials by ${call}. That names no cluster, so Moveout cannot use it.`;
}

/** The call as the setting CREDENTIAL_EXPORT wants it, with `{clusterId}` in place of the number. */
function toExportTemplate({ requestUrl, eventInfo }: z.infer<typeof exportEventSchema>): string {
  // A query could hold the key.
  const path = requestUrl
    .replace(/^https?:\/\/[^/]+|\?.*/g, '')
    .replace(/(\/clusters\/)\d+/, '$1{clusterId}');
  const given = z.looseObject({}).safeParse(tryParseJson(Buffer.from(eventInfo))).data ?? {};
  const named = ['clusterId', 'clusterName', 'obClusterId'].filter((name) => name in given);
  const query = named.map((name) => `${name}={${name}}`).join('&');
  return query === '' ? path : `${path}?${query}`;
}
