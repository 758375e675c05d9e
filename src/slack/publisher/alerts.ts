/** Lists a request's open alerts. Those about its OBProxies are in `proxy-alerts.ts`. */

import type { FollowUp } from '../../domain/follow-up/follow-up.ts';
import { isAboutLocation } from '../../domain/follow-up/follow-up-rules.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { getMigration } from '../../domain/request/request.ts';
import { getResultKey } from '../../domain/request/unapproved-results.ts';
import type { Problem } from '../../domain/status/problem.ts';
import { getProblemOcp } from '../../domain/status/problem.ts';
import { isBriefOutage } from '../../domain/status/problem-rules.ts';
import { listClusterResults } from '../../domain/status/proxy-status.ts';
import { findMainProblem, getProblemSeverity } from '../../domain/status/severity.ts';
import {
  isManagedTwice,
  isUnmanaged,
  listAffectedClusters,
  listMigrationClusters,
} from '../../domain/status/status.ts';
import { groupBy } from '../../lib/grouping.ts';
import type { RequestView } from '../text/view-context.ts';
import {
  formatAlert,
  formatAlertSummary,
  formatResultAlert,
  formatResultHeadline,
} from '../views/thread/alerts.ts';
import type { Reply } from '../views/thread/reply.ts';
import {
  formatMentions,
  formatOperatorMentions,
  formatPauseNotice,
  formatPublishFailure,
  PUBLISH_FAILURE_SUMMARY,
} from '../views/thread/timeline.ts';
/** Something that needs an operator, for as long as it lasts. */
export interface Alert {
  readonly key: string;
  /** Opaque IDs. A new one mentions everyone again. */
  readonly causes: readonly string[];
  /** The first critical message of an alert also goes to the channel. */
  readonly isCritical?: boolean;
  /** The indexes of the migrations that it concerns. */
  readonly migrations: readonly number[];
  /** Whether the request waits for it, so that it gets reminders. */
  readonly needsReminders: boolean;
  /** What remains of its message once it is closed, in mrkdwn. */
  readonly summary: string;
  /** Formats its message. A reminder has `extraUserIds` to mention besides the operators. */
  format(extraUserIds?: readonly string[]): Reply;
}

export const PAUSE_KEY = 'pause';
/** The key of the alert about the publisher's own internal error. */
export const PUBLISHER_KEY = 'publisher';

/** Lists the open alerts of a request: its problems, the most severe first, its unapproved results and its pause. */
export function listAlerts(request: MigrationRequest, view: RequestView, admins: readonly string[]): Alert[] {
  const { phase, pause, problems } = view.status;
  const unapprovedResults = listClusterResults(view.status);
  // The alert about a result also announces the pause that it causes.
  const isPauseExplained =
    pause?.reason === 'operator' || (pause?.reason === 'unapproved-result' && unapprovedResults.length > 0);
  return [
    ...groupBy(
      problems.filter((problem) => !isBriefOutage(problem)),
      getProblemKey,
    ).map((group) => toProblemAlert(group, request, view)),
    ...groupBy(unapprovedResults, isAboutLocation).map((group) => toResultAlert(group, view, admins)),
    ...(phase === 'paused' && !isPauseExplained ? [toPauseAlert(view)] : []),
  ];
}

/** Each migration has one alert, but those that cannot start share one, because they often have the same cause. */
function getProblemKey({ code, state, migrationIndex }: Problem): string {
  if (code === 'internal-error') return code;
  return state === 'blocked' ? state : `migration ${migrationIndex}`;
}

function toProblemAlert(
  problems: readonly [Problem, ...Problem[]],
  request: MigrationRequest,
  view: RequestView,
): Alert {
  const { status } = view;
  const problem = problems.findLast(({ state }) => state === 'blocked') ?? problems[0];
  const mainProblem = findMainProblem({
    ...status,
    problems: status.problems.filter((other) => !isBriefOutage(other)),
  });
  const ofMigrations = problems.filter(({ code }) => code !== 'internal-error');
  // The same failure is news again after an operator's attempt to fix it.
  const causes = ofMigrations.map((cause) =>
    [
      cause.code,
      getProblemOcp(cause),
      getMigration(request, cause.migrationIndex).history.decisionSeq,
    ].join(),
  );
  // One failed read makes a location unknown. That is critical, but no reason to mention everyone again.
  const isHarmed = listMigrationClusters(status, problem.migrationIndex).some(
    (cluster) => isUnmanaged(cluster) || isManagedTwice(cluster),
  );
  return {
    key: getProblemKey(problem),
    causes: isHarmed ? [...causes, 'harmed'] : causes,
    isCritical: getProblemSeverity(problem, status) === 'critical',
    migrations: ofMigrations.map(({ migrationIndex }) => migrationIndex),
    needsReminders: problems.some((candidate) => candidate === mainProblem),
    summary: formatAlertSummary(view, problem),
    format: (extraUserIds) => formatAlert(view, problem, formatOperatorMentions(view, extraUserIds)),
  };
}

function toResultAlert(
  results: readonly [FollowUp, ...FollowUp[]],
  view: RequestView,
  admins: readonly string[],
): Alert {
  const { status } = view;
  const isCritical = isAboutLocation(results[0]);
  return {
    key: isCritical ? 'location' : 'backups',
    causes: results.map(getResultKey),
    isCritical,
    migrations: listAffectedClusters(status, results).map(({ migrationIndex }) => migrationIndex),
    needsReminders: status.pause?.reason === 'unapproved-result',
    summary: formatResultHeadline(results, view),
    format: () => formatResultAlert(results, view, formatOperatorMentions(view, admins)),
  };
}

function toPauseAlert(view: RequestView): Alert {
  const { pauses, pause, attentionSince, decisions } = view.status;
  const clickedBy = decisions.findLast(({ at }) => at === pause?.since)?.by;
  return {
    key: PAUSE_KEY,
    causes: pauses.map(({ since }) => since),
    migrations: [],
    needsReminders: attentionSince !== undefined,
    summary: formatAlertSummary(view),
    format: (extraUserIds) =>
      formatPauseNotice(
        view,
        formatOperatorMentions(view, extraUserIds, extraUserIds === undefined ? clickedBy : undefined),
      ),
  };
}

/** Creates the alert about a request that cannot be rendered, whose card may hide an unmanaged cluster. */
export function createPublisherAlert(
  { id, spec, approvals }: MigrationRequest,
  admins: readonly string[],
): Alert {
  const mentions = formatMentions([spec.requester, ...approvals.map(({ user }) => user), ...admins]);
  return {
    key: PUBLISHER_KEY,
    causes: [],
    migrations: [],
    needsReminders: true,
    summary: PUBLISH_FAILURE_SUMMARY,
    format: () => formatPublishFailure(id, mentions),
  };
}
