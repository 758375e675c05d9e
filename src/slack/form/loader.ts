/** Opens the form at once, since Slack's trigger expires after three seconds, and fills it when OCP has answered. */
import type { ModalView } from '@slack/types';
import PQueue from 'p-queue';
import {
  findSimilarClusters,
  getClusterKey,
  isMovedOut,
  listManagedClusters,
  matchesClusterName,
  type OcpListing,
} from '../../domain/cluster/cluster.ts';
import type { ClusterFacts } from '../../domain/cluster/preflight.ts';
import {
  groupWithStandbys,
  partitionByEligibility,
  selectFirstBatch,
} from '../../domain/cluster/selection.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import {
  COMMAND_TIMEOUT_MS,
  fetchClusterFacts,
  fetchListings,
} from '../../engine/observation/cluster-facts.ts';
import { getOcpByName } from '../../engine/ocp-lookup.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import { buildModal, buildSection } from '../blocks/builders.ts';
import { escapeText, formatChannel, formatCode } from '../blocks/mrkdwn.ts';
import { loadOpenRequests, type SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { formatAccessDenied } from '../messages/errors.ts';
import { formatClusterKey, formatOcpName } from '../messages/names.ts';
import { createRenderContext } from '../messages/render-context.ts';
import { formatRequestLine } from '../messages/request-line.ts';
import { updateModal } from '../modals/lifecycle.ts';
import type { RenderedModal } from '../modals/modal-sessions.ts';
import { renderClusterPicker } from './cluster-picker.ts';
import { getDefaultStart } from './fields/start-time.ts';
import { getDefaultTargetOcp, loadTargetRequirements } from './fields/target-ocp.ts';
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
import { FORM_CALLBACK_ID, renderForm, renderNoticeModal, renderStandbyButtons } from './view.ts';

export async function openForm(bot: SlackContext, triggerId: string, filling: FormDraft): Promise<void> {
  const { view } = await bot.clients.interactive.views.open({
    trigger_id: triggerId,
    view: renderLoadingView(),
  });
  if (view?.id !== undefined) await populateForm(bot, view.id, filling);
}

export function renderLoadingView(): ModalView {
  return buildModal({
    callbackId: FORM_CALLBACK_ID,
    blocks: [buildSection('Reading the clusters from OCP …')],
  });
}

/** Fills the open modal with the form, with a choice of clusters, or with the reason why there is no form. `read`: if its clusters need not be read again. */
export async function populateForm(
  bot: SlackContext,
  viewId: string,
  filling: FormDraft,
  read?: LoadedClusters,
): Promise<void> {
  const { userId: person, selection: target, values: typed } = filling;
  const loading = { userId: person, selection: target, values: typed };
  bot.modalSessions.set(viewId, loading);
  const ocps = bot.engine.ocps.map((ocp) => ({ ...ocp, ...ocp.withCachedLists?.() }));
  const made = await loadForm({ ...bot, engine: { ...bot.engine, ocps } }, filling, read).catch(
    (error: unknown) => renderNoticeModal(`⚠ ${escapeText(reportError(bot, 'form', error), 1_000)}`, []),
  );
  // Unless something else was chosen meanwhile.
  if (bot.modalSessions.get(viewId) === loading) await updateModal(bot, viewId, made);
}

async function loadForm(
  bot: SlackContext,
  { userId: person, values: typed, ...filling }: FormDraft,
  read?: LoadedClusters,
): Promise<RenderedModal> {
  const { engine: world, requiredApprovals: approvals, approvers } = bot;
  const { schedulePolicy: times, users: people, ocps } = world;
  const because = await people.checkRole(person, 'requester');
  if (because !== undefined) {
    bot.log.warn('refused', { person, what: 'open form', why: because });
    return renderNoticeModal(formatAccessDenied(because, formatChannel(bot.channel)));
  }
  const target =
    typeof filling.selection === 'string'
      ? await resolveClusterName(bot, filling.selection)
      : filling.selection;
  if ('view' in target) return target;
  const ocp = getOcpByName(world, target.ocp);
  const chosen = read ?? (await loadClusters(bot, ocp, target));
  if ('view' in chosen) return chosen;
  const targetOcpNames = ocps.map(({ name }) => name).filter((name) => name !== ocp.name);
  const to = typed?.target ?? getDefaultTargetOcp(targetOcpNames);
  const form: FormModel = {
    ...createRenderContext(world),
    ...chosen,
    loadedClusters: chosen,
    selection: target,
    userId: person,
    targetOcpNames,
    requiredApprovals: approvals,
    approverGroups: approvers?.groups ?? [],
    values: { start: getDefaultStart(times), ...typed, target: to },
    ocp,
  };
  return renderForm(
    to === undefined || to === MANUAL_TAKEOVER ? form : await loadTargetRequirements(bot, form, to),
  );
}

/** The cluster with the name that was typed, or what to say when it is not just one. */
async function resolveClusterName(
  bot: SlackContext,
  typed: string,
): Promise<ClusterSelection | RenderedModal> {
  const listings = await fetchListings(bot.engine, COMMAND_TIMEOUT_MS);
  const matches = listManagedClusters(listings).filter(
    (one) => typed === '' || matchesClusterName(typed, one),
  );
  const [match, ...others] = matches;
  if (match !== undefined && others.length === 0) return { ocp: match.ocp, clusters: [getClusterKey(match)] };
  if (match !== undefined) {
    const requests = await loadOpenRequests(bot);
    const records = bot.engine.trackedClusters.list();
    const countOf = (one: OcpListing) =>
      partitionByEligibility(listManagedClusters([one]), requests, records).free.flat().length;
    const counts = listings.map((one) => [one.ocp, countOf(one)] as const);
    const lead = ['Which clusters?', ...formatUnreadableOcps(listings)].join('\n');
    return renderClusterPicker(matches, lead, new Map(typed === '' ? counts : []));
  }
  const { text, suggestions: close } = await explainUnmatchedName(bot, typed, listings);
  if (close.length === 0) return renderNoticeModal(text, []);
  return renderClusterPicker(close, `${text}\nDid you mean one of these?`);
}

/** A line about the request that has moved this cluster, or why there is none, in mrkdwn. `close`: clusters with similar names. */
export async function explainUnmatchedName(
  bot: SlackContext,
  typed: string,
  listings: readonly OcpListing[],
) {
  // It may be in the OCP that does not answer.
  const none = formatUnreadableOcps(listings).join('\n') || `No cluster is called ${formatCode(typed)}.`;
  const open = (await loadOpenRequests(bot)).find((request) =>
    request.spec.migrations.flat().some((move) => matchesClusterName(typed, move)),
  );
  const request = open ?? (await bot.engine.requestStore.listEnded(1, typed))[0]?.request;
  if (request !== undefined) return { text: await formatRequestLine(bot, request, typed), suggestions: [] };
  const listed = listManagedClusters(listings).find((one) => matchesClusterName(typed, one));
  if (listed !== undefined)
    return { text: `No request has moved ${formatClusterKey(listed)}.`, suggestions: [] };
  return { text: none, suggestions: findSimilarClusters(listings, typed) };
}

function formatUnreadableOcps(listings: readonly OcpListing[]): string[] {
  return listings.flatMap((listing) =>
    'unreadable' in listing ? [`⚠ ${escapeText(listing.unreadable, 500)}`] : [],
  );
}

async function loadClusters(
  bot: SlackContext,
  ocp: OcpClient,
  target: ClusterSelection,
): Promise<LoadedClusters | RenderedModal> {
  const requests = await loadOpenRequests(bot);
  const chosen = await fetchSelectedMigrations(bot, ocp, target, requests);
  const queue = new PQueue({ concurrency: 4 });
  const read = await queue.addAll(
    chosen.map((part) => () => Promise.all(part.map(({ id }) => fetchClusterFacts(bot.engine, ocp, id)))),
  );
  const openFor = (part: readonly ClusterFacts[]) => findConflictingRequest(requests, part, ocp.name);
  const left = excludeMigrations({ migrations: read, excluded: [] }, (part) => {
    const open = openFor(part);
    return open ? `Somebody has asked for it already (${open.id}).` : listBlockers(part)[0]?.text;
  });
  if (left.migrations.length > 0) return left;
  const texts = read.map((part) => {
    const [own] = part.slice(-1).map(({ cluster }) => cluster);
    const open = openFor(part);
    if (open) return formatRequestLine(bot, open, own && getClusterKey(own));
    const lead = `🚫 *${own && formatClusterKey(own)} cannot move out of ${formatOcpName(ocp.name)} now.*`;
    return [lead, ...listBlockers(part).map(({ text }) => escapeText(text, 600))].join('\n');
  });
  const text = (await Promise.all(texts)).join('\n') || `${formatOcpName(ocp.name)} no longer lists it.`;
  const standbys = read.flatMap((part) => listBlockers(part).flatMap(({ standby }) => standby ?? []));
  return renderNoticeModal(text, renderStandbyButtons(target, standbys));
}

/** The clusters that were chosen, or all that can go. Busy ones are there, too, so that the form says why they stay. */
async function fetchSelectedMigrations(
  { engine: world }: Pick<SlackContext, 'engine'>,
  ocp: OcpClient,
  { clusters, withStandbys }: ClusterSelection,
  requests: readonly MigrationRequest[],
) {
  const listed = (await ocp.listClusters()).filter((one) => !isMovedOut(one));
  if (clusters === undefined) {
    const { free, busy } = partitionByEligibility(listed, requests, world.trackedClusters.list());
    return [...selectFirstBatch(free, await ocp.fetchResources()), ...busy];
  }
  const chosen = clusters.flatMap((key) => listed.filter((one) => getClusterKey(one) === key));
  return groupWithStandbys(chosen, withStandbys ? listed : []);
}
