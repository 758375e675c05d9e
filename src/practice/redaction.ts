/** Keeps passwords and keys out of practice mode's log and sandboxes. */

import { stripStorageKeys } from '../ocp/api/backup-strategy.ts';
import { tryParseJson } from '../ocp/http/response.ts';

/**
 * Copies an OCP request or response body with its passwords and keys replaced. A value with an asterisk may have
 * been masked by OCP, so it becomes `***` instead of `replacement`, and still looks masked.
 */
export function redactSecrets(value: unknown, replacement: string): unknown {
  const text = JSON.stringify(value, (name, field: unknown) => {
    if (typeof field !== 'string') return field;
    if (name === 'storageUrl') return stripStorageKeys(field);
    if (!/password|secret|key/i.test(name)) return field;
    return field.includes('*') ? '***' : replacement;
  });
  return tryParseJson(Buffer.from(text ?? ''));
}
