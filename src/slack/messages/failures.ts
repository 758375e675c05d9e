import type { Failure } from '../../domain/migration/failure.ts';
import { escapeText } from '../blocks/mrkdwn.ts';

/** Formats a failure as whole sentences in mrkdwn. Empty if nothing is known about it. */
export function formatFailure(failure: Failure | undefined): string {
  return escapeText(failure?.message ?? '', 500);
}
