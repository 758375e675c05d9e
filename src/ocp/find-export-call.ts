/** Finds the call by which the console exports credentials. Not tried with a real OCP: what is guessed of its audit log is all here. */
import { z } from 'zod';
import { ignoreOperationalError } from '../run/errors.ts';
import { jsonOf } from './answer-or-refusal.ts';
import type { OcpApi } from './api.ts';
import { settingOf } from './connection.ts';
import { bareList } from './records.ts';

const EVENTS = '/api/v2/audit/events';
const NEWEST_EXPORTS = { operationEvent: 'EXPORT_CREDENTIAL', status: 'SUCCESS', order: 'startTime,desc' };

const exportEvent = z.object({
  requestUrl: z.string(),
  /** The parameters of the call, as JSON. */
  eventInfo: z.string().default('{}'),
});

/** A hint for doctor; undefined before somebody has exported credentials in the console. */
export async function findExportCall(api: OcpApi): Promise<string | undefined> {
  const { name: ocp, credentialExport } = api.connection;
  if (credentialExport !== 'console') return undefined;
  // Our user may not read it. If OCP does not answer, doctor says so anyway.
  const answer = (await api.get(EVENTS, NEWEST_EXPORTS).catch(ignoreOperationalError)) ?? { contents: [] };
  const calls = bareList(api, EVENTS, exportEvent, answer).map(callIn);
  const call = calls.find((one) => one.includes('{')) ?? calls[0];
  if (call === undefined) return undefined;
  return call.includes('{')
    ? `Moveout can export the credentials of OCP ${ocp}: set ${settingOf(ocp, 'CREDENTIAL_EXPORT')}="${call}".`
    : `OCP ${ocp} exports credentials by ${call}. That names no cluster, so Moveout cannot use it.`;
}

/** The call as the setting CREDENTIAL_EXPORT wants it, with `{clusterId}` in place of the number. */
function callIn({ requestUrl, eventInfo }: z.infer<typeof exportEvent>): string {
  // A query could hold the key.
  const path = requestUrl
    .replace(/^https?:\/\/[^/]+|\?.*/g, '')
    .replace(/(\/clusters\/)\d+/, '$1{clusterId}');
  const given = z.looseObject({}).safeParse(jsonOf(Buffer.from(eventInfo))).data ?? {};
  const named = ['clusterId', 'clusterName', 'obClusterId'].filter((name) => name in given);
  const query = named.map((name) => `${name}={${name}}`).join('&');
  return query === '' ? path : `${path}?${query}`;
}
