/** The encrypted file in which the credentials of a cluster leave the local OCP. */
import { Encrypter } from 'age-encryption';
import { credentialsOf, findRecord } from './clusters.ts';
import type { OcpState } from './state.ts';

/** OCP documents no call for the export, so this one is our own. */
export const EXPORT = '/api/v2/profiles/me/credentials/export';

/** How a person opens the file, in Slack's mrkdwn. */
export const HOW_TO_OPEN =
  'Open the file with your key: `age -d -o credentials.json FILE` (see age-encryption.org).';

/** The base-2 logarithm of scrypt's work: little, since it holds up this process, and the clusters are not real. */
const WORK_FACTOR = 12;

/** Throws OcpFault when OCP lists no such cluster. */
export async function credentialFile(state: OcpState, clusterId: number, key: string): Promise<Uint8Array> {
  const cluster = findRecord(state, clusterId);
  const encrypter = new Encrypter();
  encrypter.setScryptWorkFactor(WORK_FACTOR);
  encrypter.setPassphrase(key);
  return encrypter.encrypt(`${JSON.stringify(credentialsOf(state, cluster), undefined, 2)}\n`);
}

/** OCP's audit log names the call, with its secrets masked. */
export function withExport(state: OcpState, clusterId: number, time: string): OcpState {
  const event = {
    id: state.audit.length + 1,
    eventType: 'CREDENTIAL_MANAGEMENT',
    operationEvent: 'EXPORT_CREDENTIAL',
    requestUrl: `http://127.0.0.1:8080${EXPORT}`,
    eventInfo: JSON.stringify({ param: { secret: '******' }, clusterId }),
    status: 'SUCCESS',
    startTime: time,
    endTime: time,
  };
  return { ...state, audit: [...state.audit, event] };
}
