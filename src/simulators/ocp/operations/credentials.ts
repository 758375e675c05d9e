import { Encrypter } from 'age-encryption';
import type { OcpSimulatorState } from '../state/state.ts';
import { listClusterCredentials, requireSimulatedCluster } from './clusters.ts';

/** This path is specific to the simulator, because OCP documents no export endpoint. */
export const CREDENTIAL_EXPORT_PATH = '/api/v2/profiles/me/credentials/export';

/** Tells users how to decrypt the file, in Slack mrkdwn. */
export function formatDecryptionInstructions(fileName: string): string {
  return `To open it, run \`age -d -o credentials.json ${fileName}\` (see age-encryption.org) and enter your encryption key.`;
}

/**
 * The base-2 logarithm of the scrypt cost. It is low because scrypt blocks the process and the data is not
 * real.
 */
const SCRYPT_WORK_FACTOR = 8;

/** Encrypts a cluster's credentials with `key`. Throws `OcpError` if the cluster does not exist. */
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
