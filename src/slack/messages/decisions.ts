/** The wording of the decision log, for the thread and the summary. */

import type { Decision } from '../../domain/request/decision-log.ts';
import { isRequestAction } from '../../domain/request/events.ts';
import type { RequestStatus } from '../../domain/status/status.ts';
import { formatMention } from '../blocks/mrkdwn.ts';
import { ACTION_TEXTS } from './actions.ts';
import { FOLLOW_UP_ACTION_TEXTS } from './follow-up-actions.ts';
import { formatNames } from './lists.ts';

/** Formats a decision as a sentence that names the user, the action and the affected clusters. */
export function formatDecision(decision: Decision, status: RequestStatus): string {
  const { action, by, detail = '' } = decision;
  const labels = status.clusters.flatMap(({ key, label }) => (decision.clusters.includes(key) ? label : []));
  const report = isRequestAction(action)
    ? ACTION_TEXTS[action].report({ ...decision, names: formatNames(labels) }, status)
    : FOLLOW_UP_ACTION_TEXTS[action].report(labels, detail);
  return `${formatMention(by)} ${report}`;
}
