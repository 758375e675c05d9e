/** The list of what clusters need, with the buttons Another OCP Has It, It Has Not and Not Needed. */
import type { App, BlockAction, ButtonAction } from '@slack/bolt';
import type { KnownBlock, SectionBlock } from '@slack/types';
import { clusterKey } from '../../request/cluster.ts';
import { type KeptCluster, withoutBackups } from '../../request/cluster-record.ts';
import { whyNot } from '../../request/who-may.ts';
import { personOf } from '../../run/carry-out-click.ts';
import type { Bot } from '../bot.ts';
import { tellPrivately } from '../connection/clients.ts';
import { reportError } from '../errors.ts';
import { type Head, openModal, questionView } from '../form/open-views.ts';
import { typedText, type ViewState } from '../form/view-state.ts';
import { button, counted, lines, section, textField } from '../words/elements.ts';
import { channel } from '../words/mrkdwn.ts';
import { clusterCode } from '../words/names.ts';
import {
  elsewhereText,
  firstBackupText,
  hadText,
  type Lack,
  lacksOf,
  needRows,
  withTenant,
} from '../words/needs.ts';
import { type About, hourText } from '../words/time.ts';
import { notAllowedText } from '../words/why-refused.ts';
import { actionId } from './button-labels.ts';

const ELSEWHERE = 'Another OCP Has It';
const NOT_NEEDED = 'Not Needed';
const OCP = 'ocp';
const ASK = 'need.ask';
const HERE = 'need.here';
const MAX_BUTTONS = 15;
/** At most so many clusters are shown that another OCP has, as people say. `/moveout status` with a name shows the others. */
const MAX_SAID = 5;

/** `2 clusters need somebody (seen at 09:00)`, and a line for each need. */
export function needBlocks(about: About, wanted = about.checked ?? []): KnownBlock[] {
  const all = wanted.filter(({ needs }) => needs.length > 0);
  const among = { migrations: [(about.checked ?? []).map(({ kept }) => kept)], excluded: [] };
  const lacks = lacksOf(all);
  const shown = needRows(lacks, among, about);
  const rows = shown.slice(0, MAX_BUTTONS).map(({ text, lack }): SectionBlock => {
    const accessory = buttonFor(lack);
    return { ...section(`⚠ ${text}`), ...(accessory && { accessory }) };
  });
  const said = wanted.filter(({ kept, needs, ocp }) => kept.externalOcp && needs.length === 0 && !ocp);
  const [oldest] = all.flatMap(({ at }) => at ?? []).sort((a, b) => a.getTime() - b.getTime());
  const when = oldest === undefined ? '' : ` (seen at ${hourText(oldest, about)})`;
  const verb = all.length === 1 ? 'needs' : 'need';
  return [
    ...(all.length === 0 ? [] : [section(`*${counted(all.length, 'cluster')} ${verb} somebody*${when}`)]),
    ...rows,
    ...lines(
      [...shown.slice(MAX_BUTTONS).map(({ text }) => text), ...firstBackupText(lacks, among)].map(
        (text) => `⚠ ${text}`,
      ),
      { blocks: 5 },
    ),
    ...said.slice(-MAX_SAID).map(({ kept }) => ({
      ...section(elsewhereText(kept)),
      accessory: button('It Has Not', HERE, kept.id),
    })),
  ];
}

function buttonFor({ kept, need }: Lack) {
  if (need.kind === 'unmanaged') return button(ELSEWHERE, ASK, kept.id);
  if (!('strategy' in need)) return undefined;
  const { tenant } = need.strategy;
  return button(NOT_NEEDED, ASK, `${kept.id}|${tenant}`);
}

export function registerNeeds(app: App, bot: Bot): void {
  app.action<BlockAction<ButtonAction>>(
    { type: 'block_actions', action_id: /^need\./ },
    async ({ ack, body, action }) => {
      await ack();
      const [id = '', tenant] = (action.value ?? '').split('|');
      const person = body.user.id;
      if (action.action_id === HERE) return recordStatement(bot, person, id, NOT_ELSEWHERE);
      const head = headOf(tenant);
      return openModal(bot, body.trigger_id, head, async () => askAbout(bot, person, [id], tenant));
    },
  );
}

function headOf(tenant?: string): Head {
  return { title: tenant === undefined ? ELSEWHERE : NOT_NEEDED, callbackId: actionId('mark-taken-over') };
}

/** Asks which OCP has these clusters, or whether a tenant needs no backups. `tenant` is empty for the backups of the cluster itself. */
export function askAbout(bot: Bot, person: string, ids: readonly string[], tenant?: string) {
  const all = bot.world.clusters.all().filter(({ id }) => ids.includes(id));
  const names = all.map(clusterCode).join(', ');
  const had = all.flatMap(({ strategies }) => strategies).find((one) => one.tenant === tenant);
  const which = [
    section(`${names}: this takes nothing over, it only says so here.`),
    textField({ id: OCP, label: 'Which one?', max_length: 100 }),
  ];
  const reminder = `Moveout will no longer remind you of the backups of ${withTenant(names, tenant)}. It sets up nothing.`;
  const blocks = had ? [section(`${reminder} ${hadText(had)}`)] : which;
  const answer = async (state: ViewState) => {
    const ocp = typedText(state, OCP).trim();
    const statement =
      tenant === undefined
        ? {
            what: `in ${ocp}`,
            change: (kept: KeptCluster) => ({ ...kept, externalOcp: { ocp, by: person } }),
          }
        : {
            what: `no backups needed: ${tenant}`,
            change: (kept: KeptCluster) => withoutBackups(kept, tenant),
          };
    for (const id of ids) await recordStatement(bot, person, id, statement);
    return undefined;
  };
  return questionView(headOf(tenant), blocks, { person, answer });
}

/** What a person says about a cluster: for the log, and how it changes the record. */
interface Statement {
  readonly what: string;
  change(kept: KeptCluster): KeptCluster;
}

const NOT_ELSEWHERE: Statement = {
  what: 'not in another OCP',
  change: ({ externalOcp: _, ...kept }) => kept,
};

/** Records what a person says about a cluster. That needs the same permission as Retry. */
async function recordStatement(bot: Bot, person: string, id: string, { what, change }: Statement) {
  const { store, clusters, jobs } = bot.world;
  const tell = (text: string) => tellPrivately(bot.clients, { person, channel: bot.channel }, text);
  const kept = clusters.all().find((one) => one.id === id);
  if (kept === undefined) return tell('It needs nothing any more.');
  const { request } = kept;
  const stored = await store
    .read(request)
    .catch((error: unknown) => void reportError(bot, 'request lookup', error, { request }));
  const { requester = '' } = stored?.request.spec ?? {};
  const refusal = whyNot(requester, 'retry', await personOf(bot.world, person));
  if (refusal !== undefined && refusal !== 'own-request') {
    bot.log.warn('refused', { request, person, what, why: refusal });
    return tell(notAllowedText(refusal, channel(bot.channel)));
  }
  // Logged before it is saved, so the log has it even if that fails.
  bot.log.info('decision', { request, person, what, clusters: clusterKey(kept) });
  await clusters.change(id, (known) => known && change(known));
  jobs.publish(request);
  const changed = change(kept);
  const noted = `Noted: \`/moveout status\` shows what ${clusterCode(kept)} needs.`;
  return tell(changed.externalOcp ? `${elsewhereText(changed)}.` : noted);
}
