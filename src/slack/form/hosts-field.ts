/** The hosts that leave, too. Up to ten have a box each. With more, people choose those that stay, or only read the names. */
import type { KnownBlock, PlainTextOption } from '@slack/types';
import { type Host, hostName, isOffline, sortedHosts } from '../../request/cluster.ts';
import { classifyHost, type HostDisposition } from '../../request/host-classification.ts';
import { enumerate } from '../../request/sentence.ts';
import { checkboxes, counted, field, option, paged, section } from '../words/elements.ts';
import { escapeText, LIMITS } from '../words/mrkdwn.ts';
import { ocpName } from '../words/names.ts';
import { allHosts, type Form, isKept } from './form.ts';
import { tickedValues, type ViewState } from './view-state.ts';

export const HOSTS = 'hosts';

function classifyHosts({ migrations }: Form) {
  return migrations
    .flat()
    .flatMap((facts) =>
      sortedHosts(facts.cluster).map((host) => ({ host, disposition: classifyHost(host, facts) })),
    );
}

const freeHosts = (form: Form) =>
  classifyHosts(form).flatMap(({ host, disposition }) => (disposition.kind === 'delete' ? [host] : []));

export function hostBlocks(form: Form): KnownBlock[] {
  const retained = classifyHosts(form).flatMap(({ host, disposition }) =>
    disposition.kind === 'delete' ? [] : [{ host, reason: formatRetention(disposition, form.ocp.name) }],
  );
  // A host that two of the clusters share is named once.
  const isFirst = ({ host }: (typeof retained)[number]) =>
    retained.find((other) => other.host.address === host.address)?.host === host;
  const names = retained
    .filter(isFirst)
    .map(({ host, reason }) => `${hostName(host, allHosts(form))} (${reason})`);
  const stay = `Stay in ${ocpName(form.ocp.name)}: ${escapeText(enumerate(names), 1_000)}`;
  return [...leaving(form), ...(names.length === 0 ? [] : [section(stay)])];
}

const SERVICE_LABELS: Readonly<Record<string, string>> = { OB_PROXY: 'OBProxy', OB_CLUSTER: 'cluster' };

function formatRetention(disposition: Exclude<HostDisposition, { kind: 'delete' }>, source: string): string {
  if (disposition.kind === 'unknown')
    return `its services in ${enumerate(disposition.unreadableOcps.map(ocpName))} cannot be read`;
  if (disposition.reason === 'offline') return 'offline';
  return enumerate(
    disposition.usedBy.map(({ type, name, ocp }) =>
      ocp === source ? `${SERVICE_LABELS[type] ?? type} ${name}` : `${name} in ${ocpName(ocp)}`,
    ),
  );
}

/** Slack allows 250 kB in a view. */
const MAX_LISTED = 1_000;

function leaving(form: Form): KnownBlock[] {
  const hosts = freeHosts(form);
  if (hosts.length === 0) return [];
  const kept = hosts.filter((host) => isKept(form, host)).map(({ address }) => address);
  const leave = `leave ${ocpName(form.ocp.name)}, too (they keep running)`;
  const count = `${counted(hosts.length - kept.length, 'host')} ${leave}`;
  const isChoice = form.questions === undefined;
  if ((!isChoice && form.migrations.flat().length > 1) || hosts.length > MAX_LISTED) return [section(count)];
  if (hosts.length <= LIMITS.boxOptions) {
    const boxes = checkboxes(HOSTS, hosts.map(optionOf), (address) => !kept.includes(address));
    // Slack wants a tick where it is not optional.
    const optional = isChoice || hosts.every(isOffline);
    return [field({ id: HOSTS, label: `These hosts ${leave}`, optional }, boxes)];
  }
  if (isChoice) return [section(count), keepField(form, hosts.map(optionOf), kept)];
  const names = hosts.filter(({ address }) => !kept.includes(address)).map((host) => hostName(host, hosts));
  return [section(`${count}: ${escapeText(names.join(', '), 2_000)}`)];
}

/** Some OCPs name hosts by their address. */
function optionOf({ name, address }: Host): PlainTextOption {
  return option(name === address ? name : `${name} ${address}`, address);
}

function keepField({ ocp }: Form, options: PlainTextOption[], kept: readonly string[]) {
  const chosen = options.filter(({ value = '' }) => kept.includes(value));
  const initial = chosen.length === 0 ? {} : { initial_options: chosen };
  const list = { type: 'multi_static_select' as const, action_id: 'keep', ...paged(options), ...initial };
  return field({ id: HOSTS, label: `Keep these hosts in ${ocpName(ocp.name)}`, optional: true }, list);
}

export function keptHosts(state: ViewState, form: Form): string[] {
  const addresses = freeHosts(form).map(({ address }) => address);
  const ticked = tickedValues(state, HOSTS);
  return addresses.length > LIMITS.boxOptions ? ticked : addresses.filter((one) => !ticked.includes(one));
}

/** OceanBase wants the hosts deleted before another OCP takes their cluster over. */
export function hostsFault(state: ViewState, form: Form): string | undefined {
  const { questions, ocp, migrations } = form;
  if (questions === undefined || !(HOSTS in state)) return undefined;
  const kept = keptHosts(state, form);
  const isRefused = freeHosts(form).some((host) => kept.includes(host.address) && !isOffline(host));
  const [name] = migrations.flat().map(({ cluster }) => cluster.name);
  const why = `${ocpName(questions.ocp)} takes ${name} over only after all its hosts have left ${ocpName(ocp.name)}.`;
  return isRefused ? why : undefined;
}
