/** Keeps passwords and keys out of the log and the copies of practice. */

import { jsonOf } from '../ocp/answer-or-refusal.ts';
import { withoutKeys } from '../ocp/backup-strategy.ts';

/** Replaces each password and key in a call or an answer of OCP with `instead`. What OCP has masked stays masked. */
export function withoutSecrets(value: unknown, instead: string): unknown {
  const text = JSON.stringify(value, (name, part: unknown) => {
    if (typeof part !== 'string') return part;
    if (name === 'storageUrl') return withoutKeys(part);
    return /password|secret|key/i.test(name) && !part.includes('*') ? instead : part;
  });
  return jsonOf(Buffer.from(text ?? ''));
}
