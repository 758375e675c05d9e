/** The list of what clusters need, with the buttons Another OCP Has It, It Has Not and Not Needed. */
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
  flattenFollowUps,
  formatFirstBackups,
  formatFollowUpRows,
  formatManagedElsewhere,
  formatPreviousStrategy,
  formatWithTenant,
  type OpenFollowUp,
} from './messages.ts';

const MANAGED_ELSEWHERE_LABEL = 'Another OCP Has It';
const NOT_NEEDED_LABEL = 'Not Needed';
const OCP_BLOCK_ID = 'ocp';
const DISMISS_ACTION_ID = 'need.ask';
const NOT_ELSEWHERE_ACTION_ID = 'need.here';
const MAX_BUTTONS = 15;
/** At most so many clusters are shown that another OCP has, as people say. `/moveout status` with a name shows the others. */
const MAX_MANAGED_ELSEWHERE = 5;

/** `2 clusters need somebody (seen at 09:00)`, and a line for each need. */
export function renderFollowUps(about: RenderContext, wanted = about.checkedClusters ?? []): KnownBlock[] {
  const all = wanted.filter(({ followUps: needs }) => needs.length > 0);
  const among = {
    migrations: [(about.checkedClusters ?? []).map(({ cluster: kept }) => kept)],
    excluded: [],
  };
  const lacks = flattenFollowUps(all);
  const shown = formatFollowUpRows(lacks, among, about);
  const rows = shown.slice(0, MAX_BUTTONS).map(({ text, item: lack }): SectionBlock => {
    const accessory = renderFollowUpButton(lack);
    return { ...buildSection(`⚠ ${text}`), ...(accessory && { accessory }) };
  });
  const said = wanted.filter(
    ({ cluster: kept, followUps: needs, ocp }) => kept.externalOcp && needs.length === 0 && !ocp,
  );
  const [oldest] = all.flatMap(({ observedAt: at }) => at ?? []).sort((a, b) => a.getTime() - b.getTime());
  const when = oldest === undefined ? '' : ` (seen at ${formatTime(oldest, about)})`;
  const verb = all.length === 1 ? 'needs' : 'need';
  return [
    ...(all.length === 0
      ? []
      : [buildSection(`*${pluralize(all.length, 'cluster')} ${verb} somebody*${when}`)]),
    ...rows,
    ...buildSections(
      [...shown.slice(MAX_BUTTONS).map(({ text }) => text), ...formatFirstBackups(lacks, among)].map(
        (text) => `⚠ ${text}`,
      ),
      { maxBlocks: 5 },
    ),
    ...said.slice(-MAX_MANAGED_ELSEWHERE).map(({ cluster: kept }) => ({
      ...buildSection(formatManagedElsewhere(kept)),
      accessory: buildButton('It Has Not', NOT_ELSEWHERE_ACTION_ID, kept.id),
    })),
  ];
}

function renderFollowUpButton({ cluster: kept, followUp: need }: OpenFollowUp) {
  if (need.kind === 'unmanaged') return buildButton(MANAGED_ELSEWHERE_LABEL, DISMISS_ACTION_ID, kept.id);
  if (!('strategy' in need)) return undefined;
  const { tenant } = need.strategy;
  return buildButton(NOT_NEEDED_LABEL, DISMISS_ACTION_ID, `${kept.id}|${tenant}`);
}

export function registerFollowUpListeners(app: App, bot: SlackContext): void {
  app.action<BlockAction<ButtonAction>>(
    { type: 'block_actions', action_id: /^need\./ },
    async ({ ack, body, action }) => {
      await ack();
      const [id = '', tenant] = (action.value ?? '').split('|');
      const person = body.user.id;
      if (action.action_id === NOT_ELSEWHERE_ACTION_ID) return recordOverride(bot, person, id, NOT_ELSEWHERE);
      const head = getDismissalHeader(tenant);
      return openModal(bot, body.trigger_id, head, async () =>
        renderDismissalModal(bot, person, [id], tenant),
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

/** Asks which OCP has these clusters, or whether a tenant needs no backups. `tenant` is empty for the backups of the cluster itself. */
export function renderDismissalModal(
  bot: SlackContext,
  person: string,
  ids: readonly string[],
  tenant?: string,
) {
  const all = bot.engine.trackedClusters.list().filter(({ id }) => ids.includes(id));
  const names = all.map(formatClusterKey).join(', ');
  const had = all.flatMap(({ strategies }) => strategies).find((one) => one.tenant === tenant);
  const which = [
    buildSection(`${names}: this takes nothing over, it only says so here.`),
    buildTextInput({ id: OCP_BLOCK_ID, label: 'Which one?', max_length: 100 }),
  ];
  const reminder = `Moveout will no longer remind you of the backups of ${formatWithTenant(names, tenant)}. It sets up nothing.`;
  const blocks = had ? [buildSection(`${reminder} ${formatPreviousStrategy(had)}`)] : which;
  const answer = async (state: ViewState) => {
    const ocp = getTextValue(state, OCP_BLOCK_ID).trim();
    const statement =
      tenant === undefined
        ? {
            description: `in ${ocp}`,
            apply: (kept: TrackedCluster) => ({ ...kept, externalOcp: { ocp, by: person } }),
          }
        : {
            description: `no backups needed: ${tenant}`,
            apply: (kept: TrackedCluster) => dismissBackupStrategy(kept, tenant),
          };
    for (const id of ids) await recordOverride(bot, person, id, statement);
    return undefined;
  };
  return renderConfirmationModal(getDismissalHeader(tenant), blocks, { userId: person, onSubmit: answer });
}

/** What a person says about a cluster: for the log, and how it changes the record. */
interface FollowUpOverride {
  readonly description: string;
  apply(kept: TrackedCluster): TrackedCluster;
}

const NOT_ELSEWHERE: FollowUpOverride = {
  description: 'not in another OCP',
  apply: ({ externalOcp: _, ...kept }) => kept,
};

/** Records what a person says about a cluster. That needs the same permission as Retry. */
async function recordOverride(
  bot: SlackContext,
  person: string,
  id: string,
  { description: what, apply: change }: FollowUpOverride,
) {
  const { requestStore: store, trackedClusters: clusters, scheduler: jobs } = bot.engine;
  const tell = (text: string) =>
    sendPrivateMessage(bot.clients, { userId: person, channel: bot.channel }, text);
  const kept = clusters.list().find((one) => one.id === id);
  if (kept === undefined) return tell('It needs nothing any more.');
  const { request } = kept;
  const stored = await store
    .read(request)
    .catch((error: unknown) => void reportError(bot, 'request lookup', error, { request }));
  const { requester = '' } = stored?.request.spec ?? {};
  const refusal = checkPermission(requester, 'retry', await fetchActor(bot.engine, person));
  if (refusal !== undefined && refusal !== 'own-request') {
    bot.log.warn('refused', { request, person, what, why: refusal });
    return tell(formatAccessDenied(refusal, formatChannel(bot.channel)));
  }
  // Logged before it is saved, so the log has it even if that fails.
  bot.log.info('decision', { request, person, what, clusters: getClusterKey(kept) });
  await clusters.update(id, (known) => known && change(known));
  jobs.enqueuePublish(request);
  const changed = change(kept);
  const noted = `Noted: \`/moveout status\` shows what ${formatClusterKey(kept)} needs.`;
  return tell(changed.externalOcp ? `${formatManagedElsewhere(changed)}.` : noted);
}
