/** Renders the list of open follow-ups, and handles the buttons that dismiss or restore them. */
import type { App, BlockAction, ButtonAction } from '@slack/bolt';
import type { KnownBlock, SectionBlock } from '@slack/types';
import { checkPermission } from '../../domain/actions/permissions.ts';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { dismissBackupStrategy, type TrackedCluster } from '../../domain/follow-up/cluster-record.ts';
import { fetchActor } from '../../engine/request/action-handler.ts';
import { buildButton, buildSection, buildSections, buildTextInput, pluralize } from '../blocks/builders.ts';
import { formatChannel } from '../blocks/mrkdwn.ts';
import { toCardActionId } from '../card/buttons.ts';
import { sendPrivateMessage } from '../client/web-client.ts';
import type { SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { formatAccessDenied } from '../messages/errors.ts';
import { formatClusterKey } from '../messages/names.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatTime } from '../messages/time.ts';
import { type ModalHeader, openModal, renderConfirmationModal } from '../modals/lifecycle.ts';
import { getTextValue, type ViewState } from '../modals/view-state.ts';
import {
  type CheckedFollowUp,
  flattenFollowUps,
  formatFirstBackups,
  formatFollowUpRows,
  formatManagedElsewhere,
  formatPreviousStrategy,
  formatWithTenant,
} from './messages.ts';

const MANAGED_ELSEWHERE_LABEL = 'Another OCP Has It';
const NOT_NEEDED_LABEL = 'Not Needed';
const OCP_BLOCK_ID = 'ocp';
const DISMISS_ACTION_ID = 'need.ask';
const NOT_ELSEWHERE_ACTION_ID = 'need.here';
const MAX_BUTTONS = 15;
/**
 * The limit on listed clusters that users marked as managed elsewhere. `/moveout status <name>` shows any
 * other.
 */
const MAX_MANAGED_ELSEWHERE = 5;

/** Renders a heading, a row for each open follow-up, and the clusters marked as managed by another OCP. */
export function renderFollowUps(
  context: RenderContext,
  clusters = context.checkedClusters ?? [],
): KnownBlock[] {
  const withFollowUps = clusters.filter(({ followUps }) => followUps.length > 0);
  const scope = {
    migrations: [(context.checkedClusters ?? []).map(({ cluster }) => cluster)],
    excluded: [],
  };
  const items = flattenFollowUps(withFollowUps);
  const followUpRows = formatFollowUpRows(items, scope, context);
  const rows = followUpRows.slice(0, MAX_BUTTONS).map(({ text, item }): SectionBlock => {
    const accessory = renderFollowUpButton(item);
    return { ...buildSection(`⚠ ${text}`), ...(accessory && { accessory }) };
  });
  const managedElsewhere = clusters.filter(
    ({ cluster, followUps, ocp }) => cluster.externalOcp && followUps.length === 0 && !ocp,
  );
  const [oldest] = withFollowUps
    .flatMap(({ observedAt }) => observedAt ?? [])
    .sort((a, b) => a.getTime() - b.getTime());
  const observedNote = oldest === undefined ? '' : ` (seen at ${formatTime(oldest, context)})`;
  const verb = withFollowUps.length === 1 ? 'needs' : 'need';
  return [
    ...(withFollowUps.length === 0
      ? []
      : [buildSection(`*${pluralize(withFollowUps.length, 'cluster')} ${verb} somebody*${observedNote}`)]),
    ...rows,
    ...buildSections(
      [...followUpRows.slice(MAX_BUTTONS).map(({ text }) => text), ...formatFirstBackups(items, scope)].map(
        (text) => `⚠ ${text}`,
      ),
      { maxBlocks: 5 },
    ),
    ...managedElsewhere.slice(-MAX_MANAGED_ELSEWHERE).map(({ cluster }) => ({
      ...buildSection(formatManagedElsewhere(cluster)),
      accessory: buildButton('It Has Not', NOT_ELSEWHERE_ACTION_ID, cluster.id),
    })),
  ];
}

function renderFollowUpButton({ cluster, followUp }: CheckedFollowUp) {
  if (followUp.kind === 'unmanaged')
    return buildButton(MANAGED_ELSEWHERE_LABEL, DISMISS_ACTION_ID, cluster.id);
  if (!('strategy' in followUp)) return undefined;
  const { tenant } = followUp.strategy;
  return buildButton(NOT_NEEDED_LABEL, DISMISS_ACTION_ID, `${cluster.id}|${tenant}`);
}

/** Registers the listener for the buttons in the follow-up list. */
export function registerFollowUpListeners(app: App, slack: SlackContext): void {
  app.action<BlockAction<ButtonAction>>(
    { type: 'block_actions', action_id: /^need\./ },
    async ({ ack, body, action }) => {
      await ack();
      const [id = '', tenant] = (action.value ?? '').split('|');
      const userId = body.user.id;
      if (action.action_id === NOT_ELSEWHERE_ACTION_ID)
        return recordOverride(slack, userId, id, NOT_ELSEWHERE);
      const header = getDismissalHeader(tenant);
      return openModal(slack, body.trigger_id, header, async () =>
        renderDismissalModal(slack, userId, [id], tenant),
      );
    },
  );
}

function getDismissalHeader(tenant?: string): ModalHeader {
  return {
    title: tenant === undefined ? MANAGED_ELSEWHERE_LABEL : NOT_NEEDED_LABEL,
    callbackId: toCardActionId('mark-taken-over'),
  };
}

/**
 * Renders the modal that dismisses a follow-up of the tracked clusters with the given IDs.
 *
 * Without `tenant`, it asks which other OCP manages them. With `tenant`, it confirms that the tenant needs no
 * backups; an empty string stands for the cluster's own backup strategy.
 */
export function renderDismissalModal(
  slack: SlackContext,
  userId: string,
  ids: readonly string[],
  tenant?: string,
) {
  const clusters = slack.engine.trackedClusters.list().filter(({ id }) => ids.includes(id));
  const names = clusters.map(formatClusterKey).join(', ');
  const strategy = clusters
    .flatMap(({ strategies }) => strategies)
    .find((candidate) => candidate.tenant === tenant);
  const ocpPrompt = [
    buildSection(`${names}: this takes nothing over, it only says so here.`),
    buildTextInput({ id: OCP_BLOCK_ID, label: 'Which one?', max_length: 100 }),
  ];
  const reminder = `Moveout will no longer remind you of the backups of ${formatWithTenant(names, tenant)}. It sets up nothing.`;
  const blocks = strategy ? [buildSection(`${reminder} ${formatPreviousStrategy(strategy)}`)] : ocpPrompt;
  const onSubmit = async (state: ViewState) => {
    const ocp = getTextValue(state, OCP_BLOCK_ID).trim();
    const override =
      tenant === undefined
        ? {
            description: `in ${ocp}`,
            apply: (cluster: TrackedCluster) => ({ ...cluster, externalOcp: { ocp, by: userId } }),
          }
        : {
            description: `no backups needed: ${tenant}`,
            apply: (cluster: TrackedCluster) => dismissBackupStrategy(cluster, tenant),
          };
    for (const id of ids) await recordOverride(slack, userId, id, override);
    return undefined;
  };
  return renderConfirmationModal(getDismissalHeader(tenant), blocks, { userId, onSubmit });
}

/** A user's correction to a tracked cluster: a description for the log, and the change to the record. */
interface FollowUpOverride {
  readonly description: string;
  apply(cluster: TrackedCluster): TrackedCluster;
}

const NOT_ELSEWHERE: FollowUpOverride = {
  description: 'not in another OCP',
  apply: ({ externalOcp: _, ...cluster }) => cluster,
};

/** Applies an override and tells the user the result. It requires the same permission as Retry. */
async function recordOverride(
  slack: SlackContext,
  userId: string,
  id: string,
  { description, apply }: FollowUpOverride,
) {
  const { requestStore, trackedClusters, scheduler } = slack.engine;
  const reply = (text: string) => sendPrivateMessage(slack.clients, { userId, channel: slack.channel }, text);
  const cluster = trackedClusters.list().find((candidate) => candidate.id === id);
  if (cluster === undefined) return reply('It needs nothing any more.');
  const { request } = cluster;
  const stored = await requestStore
    .read(request)
    .catch((error: unknown) => void reportError(slack, 'request lookup', error, { request }));
  const { requester = '' } = stored?.request.spec ?? {};
  const denial = checkPermission(requester, 'retry', await fetchActor(slack.engine, userId));
  if (denial !== undefined && denial !== 'own-request') {
    slack.log.warn('denied', { request, user: userId, action: description, reason: denial });
    return reply(formatAccessDenied(denial, formatChannel(slack.channel)));
  }
  // The decision is logged first, so that the log has it even if saving fails.
  slack.log.info('decision', {
    request,
    user: userId,
    action: description,
    clusters: getClusterKey(cluster),
  });
  await trackedClusters.update(id, (current) => current && apply(current));
  scheduler.enqueuePublish(request);
  const changed = apply(cluster);
  const confirmation = `Noted: \`/moveout status\` shows what ${formatClusterKey(cluster)} needs.`;
  return reply(changed.externalOcp ? `${formatManagedElsewhere(changed)}.` : confirmation);
}
