/** The wording of the decision log, for the thread and the summary. */

import type { Decision } from '../../domain/request/decision-log.ts';
import { sortForTakeover } from '../../domain/status/status.ts';
import { ACTION_TEXTS } from './actions.ts';
import { formatClusters } from './lists.ts';
import { formatUser, type RequestView } from './view-context.ts';

/** Formats a decision as a sentence that names the user, the action and the affected clusters. */
export function formatDecision(decision: Decision, view: Pick<RequestView, 'status' | 'userNames'>): string {
  const { status } = view;
  const { action, by } = decision;
  const clusters = status.clusters.filter(({ key }) => decision.clusters.includes(key));
  const names = formatClusters(action === 'take-over-anyway' ? sortForTakeover(clusters) : clusters);
  const report = ACTION_TEXTS[action].report({ ...decision, names }, status);
  return `${formatUser(by, view)} ${report}`;
}
