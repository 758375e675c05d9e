/** The encrypted file in which the credentials of a cluster leave the local OCP. */
import { Encrypter } from 'age-encryption';
import type { OcpSimulatorState } from '../state/state.ts';
import { listClusterCredentials, requireSimulatedCluster } from './clusters.ts';

/** OCP documents no call for the export, so this one is our own. */
export const CREDENTIAL_EXPORT_PATH = '/api/v2/profiles/me/credentials/export';

/** How a person opens the file, in Slack's mrkdwn. */
export const DECRYPTION_INSTRUCTIONS =
  'Open the file with your key: `age -d -o credentials.json FILE` (see age-encryption.org).';

/** The base-2 logarithm of scrypt's work: little, since it holds up this process, and the clusters are not real. */
const SCRYPT_WORK_FACTOR = 12;

/** Throws OcpFault when OCP lists no such cluster. */
export async function createCredentialFile(
  state: OcpSimulatorState,
  clusterId: number,
  key: string,
): Promise<Uint8Array> {
  const cluster = requireSimulatedCluster(state, clusterId);
  const encrypter = new Encrypter();
  encrypter.setScryptWorkFactor(SCRYPT_WORK_FACTOR);
  encrypter.setPassphrase(key);
  return encrypter.encrypt(`${JSON.stringify(listClusterCredentials(state, cluster), undefined, 2)}\n`);
}

/** OCP's audit log names the call, with its secrets masked. */
export function withExportAuditEvent(
  state: OcpSimulatorState,
  clusterId: number,
  time: string,
): OcpSimulatorState {
  const event = {
    id: state.audit.length + 1,
    eventType: 'CREDENTIAL_MANAGEMENT',
    operationEvent: 'EXPORT_CREDENTIAL',
    requestUrl: `http://127.0.0.1:8080${CREDENTIAL_EXPORT_PATH}`,
    eventInfo: JSON.stringify({ param: { secret: '******' }, clusterId }),
    status: 'SUCCESS',
    startTime: time,
    endTime: time,
  };
  return { ...state, audit: [...state.audit, event] };
}
