/** Opens the request form and loads its clusters from OCP. */

import {
  type ClusterSummary,
  findSimilarClusters,
  getClusterKey,
  listManagedClusters,
  matchesClusterName,
  type OcpListing,
  parseClusterKey,
} from '../../domain/cluster/cluster.ts';
import { MAX_CLUSTERS_PER_REQUEST } from '../../domain/inventory/selection.ts';
import { findClusterByName, toExcludedClusters } from '../../domain/preflight/cluster-plan.ts';
import type { ClusterFacts } from '../../domain/preflight/preflight.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { reportError } from '../client/error-reporter.ts';
import { createViewContext, type ListenerContext } from '../context.ts';
import { loadListedRequest, loadListedRequests } from '../listed-requests.ts';
import { updateModal } from '../modals/lifecycle.ts';
import type { RenderedModal } from '../modals/modal-sessions.ts';
import { formatFailure, formatUnreadableOcps } from '../text/failures.ts';
import { formatSkippedClusters } from '../text/findings.ts';
import { SEVERITY_ICONS } from '../text/icons.ts';
import { compact, escapeText, formatCode } from '../text/mrkdwn.ts';
import { formatTypoHint, listSimilarCommands } from '../text/usage.ts';
import { filterFollowUps } from '../text/view-context.ts';
import { reportAccessDenial } from '../view-access.ts';
import { renderCloseButton } from '../views/commands/follow-ups.ts';
import { fetchDefaultApprovers } from './approver-check.ts';
import { renderClusterPicker, renderFilledPicker } from './cluster-picker.ts';
import { getDefaultStart } from './fields/start-time.ts';
import { getDefaultTargetOcp } from './fields/target-ocp.ts';
import {
  type ClusterSelection,
  excludeMigrations,
  type FormDraft,
  type FormModel,
  findConflictingRequest,
  type LoadedClusters,
  listBlockers,
  MANUAL_TAKEOVER,
} from './model.ts';
import { formatBlockedCluster, formatExistingRequest, formatLockedClusters } from './notices.ts';
import { formatSelectionLimit } from './preselection.ts';
import { loadProxyNeighbors } from './proxy-loader.ts';
import { loadTargetRequirements } from './target-loader.ts';
import {
  renderForm,
  renderLoadingView,
  renderNoticeModal,
  renderStandbyButtons,
  renderSuggestionButtons,
} from './view.ts';

const MAX_SUGGESTION_BUTTONS = 5;
const PICKER_QUESTION = 'Which clusters do you want to move out?';

/** Opens a loading view at once, because Slack's trigger ID expires after three seconds, and then fills it. */
export async function openForm(slack: ListenerContext, triggerId: string, draft: FormDraft): Promise<void> {
  const { view } = await slack.clients.interactive.views.open({
    trigger_id: triggerId,
    view: renderLoadingView(),
  });
  if (view?.id !== undefined) await populateForm(slack, view.id, draft);
}

/**
 * Fills an open modal with the form, the cluster picker, or a notice that explains why there is no form.
 *
 * @param preloaded Clusters from an earlier load, which are then not fetched again.
 */
export async function populateForm(
  slack: ListenerContext,
  viewId: string,
  draft: FormDraft,
  preloaded?: LoadedClusters,
): Promise<void> {
  const { userId, selection, values } = draft;
  const loading = { kind: 'draft', userId, selection, values } as const;
  slack.modalSessions.set(viewId, loading);
  const modal = await loadForm(slack, draft, preloaded).catch((error: unknown) =>
    renderNoticeModal(
      `${SEVERITY_ICONS.error} *The form could not be loaded.*\n${escapeText(reportError(slack, 'form', error), 1_000)}`,
      [],
    ),
  );
  // A different session means that the user has made another choice or closed the modal meanwhile.
  if (slack.modalSessions.get(viewId) === loading) await updateModal(slack, viewId, modal);
}

async function loadForm(
  slack: ListenerContext,
  { userId, values, ...draft }: FormDraft,
  preloaded?: LoadedClusters,
): Promise<RenderedModal> {
  const { engine, requiredApprovals, approvers, schedulePolicy, users } = slack;
  const denial = await users.checkRole(userId, 'requester');
  if (denial !== undefined) return renderNoticeModal(reportAccessDenial(slack, userId, 'open form', denial));
  const selection =
    typeof draft.selection === 'string' ? await resolveClusterName(slack, draft.selection) : draft.selection;
  if ('view' in selection) return selection;
  if (selection.clusters === undefined) {
    return loadFilledPicker(slack, selection.ocp, { userId, selection, values });
  }
  const loaded = preloaded ?? (await loadClusters(slack, selection));
  if ('view' in loaded) return loaded;
  const ocp = engine.ocps.find(({ name }) => name === selection.ocp) ?? { name: selection.ocp };
  const targetOcpNames = engine.ocps.map(({ name }) => name).filter((name) => name !== selection.ocp);
  const target = getDefaultTargetOcp(targetOcpNames, values?.target);
  const approversToNotify = values?.approvers ?? (await fetchDefaultApprovers(slack, userId));
  const form: FormModel = {
    ...createViewContext(slack),
    schedulePolicy,
    ...loaded,
    loadedClusters: loaded,
    selection,
    userId,
    targetOcpNames,
    requiredApprovals,
    approverGroups: approvers?.groups ?? [],
    values: { start: getDefaultStart(schedulePolicy), ...values, target, approvers: approversToNotify },
    ocp,
  };
  if (target === undefined || target === MANUAL_TAKEOVER) return renderForm(form);
  return renderForm(await loadTargetRequirements(slack, form, target));
}

/** Responds to "Select all" with a picker that holds the OCP's eligible clusters. */
async function loadFilledPicker(
  slack: ListenerContext,
  ocp: string,
  draft: FormDraft,
): Promise<RenderedModal> {
  const preselection = await slack.engine.fetchPreselection(ocp);
  if (preselection.batch.length + preselection.omitted.length === 0) {
    return renderNoticeModal(`OCP ${ocp} has no clusters left.`, []);
  }
  return { ...renderFilledPicker(preselection), session: { ...draft, kind: 'draft', preselection } };
}

/** Resolves one or more names to clusters. If a name matches several or none, returns a picker or a notice instead. */
async function resolveClusterName(
  slack: ListenerContext,
  query: string,
): Promise<ClusterSelection | RenderedModal> {
  const listings = await slack.engine.fetchListings();
  const managed = listManagedClusters(listings);
  const matches = managed.filter((cluster) => query === '' || matchesClusterName(query, cluster));
  const [match, ...others] = matches;
  if (match !== undefined && others.length === 0) return { ocp: match.ocp, clusters: [getClusterKey(match)] };
  if (match !== undefined) {
    const counts = query === '' ? await slack.engine.countEligibleClusters(listings) : undefined;
    const intro = [PICKER_QUESTION, ...formatUnreadableOcps(listings)].join('\n');
    return renderClusterPicker(matches, intro, counts);
  }
  const names = query.split(/[\s,]+/).filter((name) => name !== '');
  const named = names.map((name) => managed.filter((cluster) => matchesClusterName(name, cluster)));
  // A mistyped command, such as `stauts payments`, must not be taken for a list of clusters.
  const isList =
    named.some((found) => found.length > 0) &&
    (named[0]?.length !== 0 || listSimilarCommands(query).length === 0);
  if (!isList) return renderUnmatchedName(slack, query, listings);
  const unmatched = names.find((_, index) => named[index]?.length === 0);
  return unmatched === undefined
    ? selectNamedClusters(named)
    : renderUnmatchedName(slack, unmatched, listings, named.flat());
}

/** Selects the clusters in the given order, or returns a picker if a name is ambiguous or their OCPs differ. */
function selectNamedClusters(
  matchesByName: readonly (readonly ClusterSummary[])[],
): ClusterSelection | RenderedModal {
  const clusters = [...new Set(matchesByName.flat())];
  const [ocp, ...otherOcps] = new Set(clusters.map((cluster) => cluster.ocp));
  const isAmbiguous = matchesByName.some((matches) => matches.length > 1);
  if (
    ocp === undefined ||
    otherOcps.length > 0 ||
    isAmbiguous ||
    clusters.length > MAX_CLUSTERS_PER_REQUEST
  ) {
    return renderClusterPicker(clusters, PICKER_QUESTION);
  }
  return { ocp, clusters: clusters.map(getClusterKey), withStandbys: true };
}

/** Explains a name that matches no cluster. Similar clusters are offered together with those already `found`. */
async function renderUnmatchedName(
  slack: ListenerContext,
  query: string,
  listings: readonly OcpListing[],
  found: readonly ClusterSummary[] = [],
): Promise<RenderedModal> {
  const { text, suggestions, isUnknown } = await explainUnmatchedName(slack, query, listings);
  if (!isUnknown) return renderNoticeModal(text, []);
  const commands = listSimilarCommands(query);
  // In `stauts payments`, the cluster is the argument of a mistyped command, so it must not be suggested.
  if (suggestions.length === 0 || (commands.length > 0 && query.includes(' '))) {
    return renderNoticeModal(`${text}\n${formatTypoHint(commands)}`, []);
  }
  if (suggestions.length <= MAX_SUGGESTION_BUTTONS && found.length === 0) {
    return renderNoticeModal(
      `${text}\nDid you mean one of these clusters?`,
      renderSuggestionButtons(suggestions),
    );
  }
  return renderClusterPicker(
    [...new Set([...found, ...suggestions])],
    `${text}\nDid you mean one of these clusters? ${formatTypoHint([])}`,
  );
}

/**
 * Explains a name that the caller could not resolve, in mrkdwn: with the latest request for that cluster if
 * there is one, and otherwise with the reason. `suggestions` are clusters with similar names.
 */
export async function explainUnmatchedName(
  slack: ListenerContext,
  query: string,
  listings: readonly OcpListing[],
) {
  // The cluster may be in an unreachable OCP, so "not found" is reported only if all OCPs responded.
  const notFoundText =
    formatUnreadableOcps(listings).join('\n') ||
    (query === '' ? 'No OCP manages any clusters.' : `There is no cluster named ${formatCode(query)}.`);
  const openRequest = (await slack.engine.loadOpenRequests()).findLast(({ spec }) =>
    findClusterByName(spec, query),
  );
  const request = openRequest ?? (await slack.engine.loadEndedRequests(1, query))[0];
  if (request !== undefined) {
    return { text: await explainExistingRequest(slack, request, query), suggestions: [] };
  }
  const listed = listManagedClusters(listings).find((cluster) => matchesClusterName(query, cluster));
  if (listed !== undefined) {
    return { text: `There is no request for ${formatCode(getClusterKey(listed))}.`, suggestions: [] };
  }
  return { text: notFoundText, suggestions: findSimilarClusters(listings, query), isUnknown: true };
}

/** Describes a request, or what it did with the named cluster, in mrkdwn with a link to its card. */
export async function explainExistingRequest(
  slack: ListenerContext,
  request: MigrationRequest,
  query?: string,
): Promise<string> {
  return formatExistingRequest(await loadListedRequest(slack, request), query);
}

/** Loads the selected clusters and excludes the blocked ones. Returns a notice if none can move, and the picker if there are too many. */
async function loadClusters(
  slack: ListenerContext,
  selection: ClusterSelection,
): Promise<LoadedClusters | RenderedModal> {
  const requests = await slack.engine.loadActiveRequests();
  const { ocp, clusters = [], withStandbys = false } = selection;
  const selected = await slack.engine.fetchSelectedFacts(ocp, clusters, withStandbys);
  if ('tooMany' in selected) {
    return renderClusterPicker([...new Set(selected.tooMany)], formatSelectionLimit(selected.tooMany.length));
  }
  const { migrations } = selected;
  const listedKeys = migrations.flat().map(({ cluster }) => getClusterKey(cluster));
  const missing = clusters.filter((key) => !listedKeys.includes(key)).map(parseClusterKey);
  const excluded = toExcludedClusters(missing, { cause: { code: 'not-listed', ocp } });
  const findConflict = (migration: readonly ClusterFacts[]) =>
    findConflictingRequest(requests, migration, ocp);
  const proxyNeighbors = await loadProxyNeighbors(slack, ocp, migrations.flat());
  const listSourceBlockers = (migration: readonly ClusterFacts[]) =>
    listBlockers(migration, undefined, proxyNeighbors);
  const loaded = excludeMigrations({ migrations, excluded, proxyNeighbors }, (migration) => {
    const openRequest = findConflict(migration);
    return openRequest
      ? { cause: { code: 'already-requested', requestId: openRequest.id } }
      : listSourceBlockers(migration)[0]?.failure;
  });
  if (loaded.migrations.length > 0) {
    return { ...loaded, hasSourceSshCredential: await slack.engine.hasSshCredential(ocp) };
  }
  const locking = (await loadListedRequests(slack, [...new Set(compact(migrations.map(findConflict)))]))
    .map((request) => filterFollowUps(request, (key) => listedKeys.includes(key)))
    .find(({ status }) => status.followUps.length > 0);
  if (locking) return renderNoticeModal(formatLockedClusters(locking), [renderCloseButton(locking.status)]);
  const texts = migrations.map((migration) => {
    const [primary] = migration.slice(-1).map(({ cluster }) => cluster);
    const openRequest = findConflict(migration);
    if (openRequest) return explainExistingRequest(slack, openRequest, primary && getClusterKey(primary));
    const blockers = listSourceBlockers(migration).map(({ failure }) => formatFailure(failure));
    return primary === undefined ? '' : formatBlockedCluster(primary, blockers);
  });
  const text = [...(await Promise.all(texts)), ...formatSkippedClusters({ excluded })].join('\n');
  const standbys = migrations.flatMap((migration) =>
    listSourceBlockers(migration).flatMap(({ standby }) => standby ?? []),
  );
  return renderNoticeModal(
    text || `OCP ${ocp} no longer lists the selected clusters.`,
    renderStandbyButtons(selection, standbys),
  );
}
