/** The wording of the decision log, for the thread and the summary. */

import type { Decision } from '../../domain/request/decision-log.ts';
import type { RequestStatus } from '../../domain/status/status.ts';
import { ACTION_TEXTS } from './actions.ts';
import { formatNames } from './lists.ts';
import { formatMention, formatPlainName } from './mrkdwn.ts';

/** Formats a decision as a sentence that names the user, the action and the affected clusters. Without `userName`, it mentions them. */
export function formatDecision(decision: Decision, status: RequestStatus, userName?: string): string {
  const { action, by } = decision;
  const labels = status.clusters.flatMap(({ key, label }) => (decision.clusters.includes(key) ? label : []));
  const report = ACTION_TEXTS[action].report({ ...decision, names: formatNames(labels) }, status);
  return `${userName === undefined ? formatMention(by) : formatPlainName(userName)} ${report}`;
}
