/** The modals of the form Move Out Cluster: the form itself, the choice of clusters, and a sentence if there is no form. */
import type { Button, KnownBlock } from '@slack/types';
import { MAX_TOGETHER } from '../../request/all-that-can-go.ts';
import {
  type Cluster,
  type ClusterIdentity,
  type ClusterSummary,
  clusterKey,
} from '../../request/cluster.ts';
import type { Terms } from '../../request/events.ts';
import { setClocks } from '../../request/stop-reasons.ts';
import type { TakeOver } from '../../run/which-passwords-to-ask.ts';
import { warningLines } from '../card/card.ts';
import type { Shown } from '../modal-sessions.ts';
import { troublesAhead } from '../words/card-text.ts';
import {
  button,
  buttonRow,
  context,
  counted,
  field,
  lines,
  modal,
  option,
  paged,
  section,
} from '../words/elements.ts';
import { leftOutLines } from '../words/how-it-ended.ts';
import { escapeText, present } from '../words/mrkdwn.ts';
import { clusterCode, namesOf, ocpName, partName, shortName } from '../words/names.ts';
import { durationText } from '../words/time.ts';
import { shownFields } from './fields.ts';
import { type ClusterTarget, type Form, parseTarget, requestOf, targetValue } from './form.ts';
import { tickedValues, type ViewState } from './view-state.ts';

export const FORM = 'form';
/** Opens the form of the clusters in its value, or reads them again. */
export const OPEN = 'form.open';

/** `wrong`: why the form comes back; a sentence. */
export function formView(form: Form, wrong?: string): Shown {
  const { questions, ocp, refusal } = form;
  const request = requestOf(form);
  const duration = durationText(request, form);
  const first = present([
    ...verdict(form),
    duration && `If it is approved now, it takes ${duration}.`,
    ...warningLines(request.spec),
    ...(questions?.isEmpty ? newOcpLines(questions) : []),
    ...troublesAhead(request, form).map((text) => `⚠ ${text}`),
  ]);
  const blocks: KnownBlock[] = [
    ...lines(first, { blocks: 20 }),
    ...shownFields(form).flatMap((field) => field.blocks(form)),
    ...(ocp.notice === undefined ? [] : [context(escapeText(ocp.notice, 1_000))]),
    ...lines(lastLines(form, request.spec, wrong), { blocks: 5 }),
  ];
  const buttons = { submit: refusal === undefined ? 'Ask for Approval' : 'Check Again', close: 'Cancel' };
  return { view: modal({ callbackId: FORM, blocks, ...buttons, isKept: true }), open: form };
}

/** What people must set up once in a new OCP. */
function newOcpLines({ ocp, newHosts }: TakeOver): string[] {
  const to = ocpName(ocp);
  const clocks = `⚠ ${to} compares the clocks of new hosts by ping. Does your network block ping? ${setClocks(to)} first.`;
  return [
    `⚠ ${to} is new: set up its alert channels first (${to}, Alert Center), or nobody hears of alarms.`,
    ...(newHosts.length > 0 ? [clocks] : []),
  ];
}

const FILL_IN = 'Fill in what is empty, and press Ask for Approval.';
const MEND = 'When that is mended, press Check Again. Or choose something else under To.';

/** Right above the button, where people look when the form comes back. */
function lastLines({ refusal, migrations }: Form, spec: Terms, wrong?: string): string[] {
  if (refusal !== undefined) return [];
  const again = wrong === undefined ? [] : [`🚫 *${escapeText(wrong, 1_000)}*`, FILL_IN];
  const stay = leftOutLines(spec);
  const [first = '', ...others] = migrations.flat().map(({ cluster }) => clusterCode(cluster));
  const question = `Ask for ${others.length === 0 ? first : `the other ${others.length + 1}`}?`;
  return [...again, ...stay.slice(0, -1), ...stay.slice(-1).map((last) => `${last} ${question}`)];
}

function verdict({ migrations, refusal, ocp, excluded, typed }: Form): string[] {
  const spec = { migrations: migrations.map((part) => part.map(({ cluster }) => cluster)), excluded };
  const all = spec.migrations.flat();
  const names = spec.migrations.map((part) => partName(spec, part));
  const isRow = migrations.length > 1;
  const factsOf = ({ type, status, obVersion, hosts, ...cluster }: Cluster) =>
    present([
      all.length > 1 && shortName(spec, cluster),
      escapeText(`${type} · ${status}`, 40),
      obVersion && `OceanBase ${escapeText(obVersion, 40)}`,
      counted(hosts.length, 'host'),
    ]).join(' · ');
  // The reason is right above the button, which may be out of sight.
  const stay =
    excluded.length === 0 || refusal !== undefined
      ? []
      : [`Not ${namesOf(spec, excluded)}: see the end of this form.`];
  const below = [...(isRow ? [names.join(' · ')] : all.map(factsOf)), ...stay];
  const what = isRow ? `${all.length} clusters` : names.join();
  if (refusal !== undefined) {
    const lead = `🚫 *${what} cannot move to ${ocpName(typed.target)} now.*`;
    return [`${lead} ${escapeText(refusal, 1_000)}`, MEND, ...below];
  }
  const keep = isRow ? 'The databases keep running.' : 'The database keeps running.';
  const runs = all.every(({ status }) => status === 'RUNNING') ? ` ${keep}` : '';
  return [`✓ *${what} can move out of ${ocpName(ocp.name)} now.*${runs}`, ...below];
}

/** The standbys that must go first: with their primary, or alone. */
export function standbyButtons(target: ClusterTarget, standbys: readonly ClusterIdentity[]): Button[] {
  const alone = standbys.slice(0, 3).map((standby, at) => {
    const value = targetValue({ ocp: standby.ocp, clusters: [clusterKey(standby)] });
    return button(`Move Out ${clusterKey(standby)}`, `${OPEN}.${at}`, value);
  });
  const canGoTogether = !target.withStandbys && standbys.some(({ ocp }) => ocp === target.ocp);
  const label = standbys.length === 1 ? 'Move Both' : 'Move All';
  const together = button(label, `${OPEN}.both`, targetValue({ ...target, withStandbys: true }));
  return canGoTogether ? [together, ...alone] : alone;
}

/** Reads the clusters of its modal again. A button has no room for 50 names. */
export const AGAIN = `${OPEN}.again`;

/** Shown instead of the form. `text` is mrkdwn; `helps`: buttons beside Check Again, which is there only with them. */
export function sentenceView(text: string, helps?: readonly Button[]): Shown {
  const row = helps === undefined ? [] : buttonRow([...helps, button('Check Again', AGAIN, 'again')]);
  return { view: modal({ callbackId: FORM, blocks: [...lines(text.split('\n'), { blocks: 5 }), ...row] }) };
}

/** Opens the form for all clusters that can go. Which ones is decided when it is pressed. */
export function allButton(ocp: string, count: number): Button {
  const all = count === 1 ? 'The one that can go' : `All ${count} that can go`;
  const label = count > MAX_TOGETHER ? `The next ${MAX_TOGETHER} of ${count}` : all;
  return button(label, `${OPEN}.all`, targetValue({ ocp, withStandbys: true }));
}

export const PICK = 'form.pick';
/** Slack allows 250 kB in a view. If there are more clusters, people type the name. */
const MAX_PICKED = 1_000;

/** `counts`: how many clusters of each OCP can go. */
export function pickerView(
  clusters: readonly ClusterSummary[],
  lead: string,
  counts: ReadonlyMap<string, number> = new Map(),
): Shown {
  const options = clusters
    .toSorted((a, b) => clusterKey(a).localeCompare(clusterKey(b), 'en', { numeric: true }))
    .slice(0, MAX_PICKED)
    .map((one) =>
      option(clusterKey(one), targetValue({ ocp: one.ocp, clusters: [clusterKey(one)] }), aboutCluster(one)),
    );
  const hint =
    'Several move one after another, in the order in which you choose them. Standbys move with their primary.';
  const asked = { id: PICK, label: `Clusters of one OCP, up to ${MAX_TOGETHER}`, hint };
  const list = { type: 'multi_static_select' as const, max_selected_items: MAX_TOGETHER, ...paged(options) };
  const all = [...counts].flatMap(([ocp, count]) =>
    count > 1 ? [{ ...section(`Of ${ocpName(ocp)}:`), accessory: allButton(ocp, count) }] : [],
  );
  const blocks = [section(lead), ...all, field(asked, { ...list, action_id: PICK })];
  return { view: modal({ callbackId: PICK, submit: 'Next', close: 'Cancel', blocks }) };
}

/** The clusters that were chosen, or what is wrong with the choice. That Slack gives them in the order of the choice is not documented. */
export function chosenClusters(state: ViewState): ClusterTarget | { readonly fault: string } {
  const chosen = tickedValues(state, PICK)
    .map(parseTarget)
    .filter((one) => typeof one !== 'string');
  const [ocp = '', ...others] = new Set(chosen.map((one) => one.ocp));
  if (ocp === '' || others.length > 0) return { fault: 'Choose clusters of one OCP.' };
  return { ocp, clusters: chosen.flatMap(({ clusters = [] }) => clusters), withStandbys: true };
}

function aboutCluster({ ocp, status, type }: ClusterSummary): string {
  return `OCP ${ocp}${status === 'RUNNING' ? '' : ` · ${status}`}${type === 'STANDBY' ? ' · STANDBY' : ''}`;
}
