/** Handles the buttons of follow-ups: Mark as Taken Over, Undo and Dismiss. */

import type { App, BlockAction, ButtonAction } from '@slack/bolt';
import { checkPermission } from '../../domain/actions/permissions.ts';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { dismissBackupStrategy, type TrackedCluster } from '../../domain/follow-up/cluster-record.ts';
import { fetchActor } from '../../engine/request/action-handler.ts';
import { formatChannel } from '../blocks/mrkdwn.ts';
import { sendPrivateMessage } from '../client/web-client.ts';
import type { SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { formatAccessDenied } from '../messages/errors.ts';
import { formatMarkedAsTakenOver } from '../messages/follow-ups.ts';
import { type ModalHeader, openModal, renderConfirmationModal } from '../modals/lifecycle.ts';
import { getTextValue, type ViewState } from '../modals/view-state.ts';
import {
  DISMISS_LABELS,
  FOLLOW_UP_CLOSED_MESSAGE,
  formatDismissed,
  formatTakenOverUndone,
  OCP_BLOCK_ID,
  renderDismissPrompt,
  renderTakenOverPrompt,
  TAKEN_OVER_LABELS,
  UNDO_ACTION_ID,
} from '../views/follow-ups.ts';
import { toCardActionId } from '../wire-ids.ts';

/** Registers the listener for the buttons in the follow-up list. */
export function registerFollowUpListeners(app: App, slack: SlackContext): void {
  app.action<BlockAction<ButtonAction>>(
    { type: 'block_actions', action_id: /^need\./ },
    async ({ ack, body, action }) => {
      await ack();
      const [id = '', tenant] = (action.value ?? '').split('|');
      const userId = body.user.id;
      if (action.action_id === UNDO_ACTION_ID) return recordOverride(slack, userId, id, UNDO_TAKEN_OVER);
      const header = getDismissalHeader(tenant);
      return openModal(slack, body.trigger_id, header, async () =>
        renderDismissalModal(slack, userId, [id], tenant),
      );
    },
  );
}

function getDismissalHeader(tenant?: string): ModalHeader {
  return {
    ...(tenant === undefined ? TAKEN_OVER_LABELS : DISMISS_LABELS),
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
  if (clusters.length === 0) return [FOLLOW_UP_CLOSED_MESSAGE];
  const blocks =
    tenant === undefined
      ? renderTakenOverPrompt(clusters)
      : clusters.flatMap((cluster) => renderDismissPrompt(cluster, tenant));
  const onSubmit = async (state: ViewState) => {
    const override =
      tenant === undefined
        ? markAsTakenOver(getTextValue(state, OCP_BLOCK_ID).trim(), userId)
        : dismissBackups(tenant);
    for (const id of ids) await recordOverride(slack, userId, id, override);
    return undefined;
  };
  return renderConfirmationModal(getDismissalHeader(tenant), blocks, { userId, onSubmit });
}

/** A user's correction to a tracked cluster. */
interface FollowUpOverride {
  /** For the log. */
  readonly description: string;
  apply(cluster: TrackedCluster): TrackedCluster;
  formatReply(changed: TrackedCluster): string;
}

const markAsTakenOver = (ocp: string, by: string): FollowUpOverride => ({
  description: `in ${ocp}`,
  apply: (cluster) => ({ ...cluster, externalOcp: { ocp, by } }),
  formatReply: formatMarkedAsTakenOver,
});

const dismissBackups = (tenant: string): FollowUpOverride => ({
  description: `no backups needed: ${tenant}`,
  apply: (cluster) => dismissBackupStrategy(cluster, tenant),
  formatReply: (cluster) => formatDismissed(cluster, tenant),
});

const UNDO_TAKEN_OVER: FollowUpOverride = {
  description: 'not in another OCP',
  apply: ({ externalOcp: _, ...cluster }) => cluster,
  formatReply: formatTakenOverUndone,
};

/** Applies an override and tells the user the result. It requires the same permission as Retry. */
async function recordOverride(
  slack: SlackContext,
  userId: string,
  id: string,
  { description, apply, formatReply }: FollowUpOverride,
) {
  const { requestStore, trackedClusters, scheduler } = slack.engine;
  const reply = (text: string) => sendPrivateMessage(slack.clients, { userId, channel: slack.channel }, text);
  const cluster = trackedClusters.list().find((candidate) => candidate.id === id);
  if (cluster === undefined) return reply(FOLLOW_UP_CLOSED_MESSAGE);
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
  return reply(formatReply(apply(cluster)));
}
