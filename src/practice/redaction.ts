/** Keeps passwords and keys out of the log and the copies of practice. */

import { stripStorageKeys } from '../ocp/api/backup-strategy.ts';
import { tryParseJson } from '../ocp/http/response.ts';

/** Replaces each password and key in a call or an answer of OCP with `instead`. What OCP has masked stays masked. */
export function redactSecrets(value: unknown, instead: string): unknown {
  const text = JSON.stringify(value, (name, part: unknown) => {
    if (typeof part !== 'string') return part;
    if (name === 'storageUrl') return stripStorageKeys(part);
    return /password|secret|key/i.test(name) && !part.includes('*') ? instead : part;
  });
  return tryParseJson(Buffer.from(text ?? ''));
}
