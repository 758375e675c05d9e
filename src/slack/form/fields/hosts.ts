/** The form field for the hosts that are deleted from the source OCP together with their clusters. */
import type { KnownBlock, PlainTextOption } from '@slack/types';
import {
  formatHostName,
  getClusterKey,
  type Host,
  isOffline,
  sortHosts,
} from '../../../domain/cluster/cluster.ts';
import { classifyHost, type HostDisposition } from '../../../domain/hosts/classification.ts';
import { groupBy } from '../../../lib/grouping.ts';
import { getSelectedValues, type ViewState } from '../../modals/view-state.ts';
import {
  buildCheckboxes,
  buildInput,
  buildMultiSelect,
  buildOption,
  buildSection,
  buildSections,
} from '../../text/blocks.ts';
import { formatCount, formatNames, formatOcps, joinItems, selectPlural } from '../../text/lists.ts';
import { escapeText, formatCode, SLACK_LIMITS } from '../../text/mrkdwn.ts';
import {
  type FormModel,
  type FormValues,
  isHostRetained,
  listFormHosts,
  listFormProxies,
  listPlannedMigrations,
} from '../model.ts';

export const HOSTS_BLOCK_ID = 'hosts';

function classifyHosts(form: FormModel) {
  return listPlannedMigrations(form)
    .flat()
    .flatMap((facts) =>
      sortHosts(facts.cluster).map((host) => ({ host, disposition: classifyHost(host, facts) })),
    );
}

const listDeletableHosts = (form: FormModel) =>
  classifyHosts(form).flatMap(({ host, disposition }) => (disposition.kind === 'delete' ? [host] : []));

/** Renders the hosts that will be deleted, followed by those that must be retained and why. */
export function renderHostsField(form: FormModel): KnownBlock[] {
  // A host that two clusters share is listed once.
  const retained = groupBy(
    classifyHosts(form).flatMap(({ host, disposition }) =>
      disposition.kind === 'delete' ? [] : { host, disposition },
    ),
    ({ host }) => host.address,
  );
  const names = retained.map(
    ([{ host, disposition }]) =>
      `${formatCode(formatHostName(host, listFormHosts(form)))} (${formatRetention(host, disposition, form)})`,
  );
  const retainedText = `Staying in OCP ${form.ocp.name}: ${joinItems(names)}`;
  return [
    ...renderDeletableHosts(form),
    ...renderVacatedHosts(form),
    ...(names.length === 0 ? [] : buildSections([retainedText], { maxBlocks: 3 })),
  ];
}

/** Names the hosts that are deleted only once an OBProxy has left them. */
function renderVacatedHosts(form: FormModel): KnownBlock[] {
  const deleted = listDeletableHosts(form).filter((host) => !isHostRetained(form, host));
  const lines: string[] = [];
  for (const { name, sharedHostIds } of listFormProxies(form)) {
    const vacated = deleted.filter(({ id }) => sharedHostIds.includes(id));
    if (vacated.length === 0) continue;

    const hostNames = vacated.map((host) => formatHostName(host, deleted));
    lines.push(
      `Deleted from OCP ${form.ocp.name}'s inventory once OBProxy ${formatCode(name)} has moved out: ${formatNames(hostNames, MAX_NAMED_HOSTS)}`,
    );
  }
  return buildSections(lines, { maxBlocks: 3 });
}

const SERVICE_LABELS: Readonly<Record<string, string>> = { OB_PROXY: 'OBProxy', OB_CLUSTER: 'cluster' };

function formatRetention(
  host: Host,
  disposition: Exclude<HostDisposition, { kind: 'delete' }>,
  { ocp: { name: source }, migrations }: FormModel,
): string {
  if (disposition.kind === 'unknown') {
    return `Moveout could not read its services from ${formatOcps(disposition.unreadableOcps)}`;
  }
  if (disposition.reason === 'offline') return 'offline';
  const sharers = migrations
    .flat()
    .flatMap(({ cluster }) => (cluster.hosts.some(({ id }) => id === host.id) ? getClusterKey(cluster) : []));
  // A cluster that moves in this request is not what keeps the host in the source.
  const staying = disposition.usedBy.filter(
    ({ type, name }) => type !== 'OB_CLUSTER' || !sharers.includes(name),
  );
  if (staying.length === 0) {
    return `shared by ${formatNames(sharers)}; Moveout does not delete a shared host, even if all of its clusters move`;
  }
  const services = staying.map(({ type, name, ocp }) => {
    const service = `${SERVICE_LABELS[type] ?? escapeText(type, 40)} ${formatCode(name)}`;
    return ocp === source ? service : `${service} in OCP ${ocp}`;
  });
  return `also runs ${joinItems(services)}`;
}

/** Slack limits a view to 250 kB. */
const MAX_LISTED_HOSTS = 1_000;
/** The most hosts that are named in a sentence. The rest are counted. */
const MAX_NAMED_HOSTS = 100;

/**
 * Renders up to ten hosts as checkboxes. More are shown as a select of hosts to retain (for a manual
 * takeover), as a list of names, or only as a count.
 */
function renderDeletableHosts(form: FormModel): KnownBlock[] {
  const hosts = listDeletableHosts(form);
  if (hosts.length === 0) return [];
  const retained = hosts.filter((host) => isHostRetained(form, host)).map(({ address }) => address);
  const source = form.ocp.name;
  const count = hosts.length - retained.length;
  const countText = `${formatCount(count, 'host')} will be deleted from OCP ${source}'s inventory. ${selectPlural(count, 'The server keeps running.', 'The servers keep running.')}`;
  const isManualTakeover = form.takeoverRequirements === undefined;
  if ((!isManualTakeover && form.migrations.flat().length > 1) || hosts.length > MAX_LISTED_HOSTS) {
    return [buildSection(countText)];
  }
  if (hosts.length <= SLACK_LIMITS.checkboxOptions) {
    // Slack keeps the selection while the action ID is unchanged, which would leave an added host unchecked.
    const checkboxes = buildCheckboxes(
      `${HOSTS_BLOCK_ID} ${hosts.length}`,
      hosts.map(toHostOption),
      (address) => !retained.includes(address),
    );
    const hint = formatCheckboxHint(form, hosts);
    // Slack requires at least one checked box unless the input is optional.
    const optional = isManualTakeover || hosts.every(isOffline);
    return [
      buildInput(
        { id: HOSTS_BLOCK_ID, label: `Delete hosts from OCP ${source}`, hint, optional },
        checkboxes,
      ),
    ];
  }
  if (isManualTakeover) {
    const field = { id: HOSTS_BLOCK_ID, label: `Hosts to keep in OCP ${source}`, optional: true };
    const select = buildMultiSelect('retained-hosts', hosts.map(toHostOption), retained);
    return [buildSection(countText), buildInput(field, select)];
  }
  const names = hosts
    .filter(({ address }) => !retained.includes(address))
    .map((host) => formatHostName(host, hosts));
  return buildSections([countText, formatNames(names, MAX_NAMED_HOSTS)], { maxBlocks: 4 });
}

/** Says what a checked box does, and which boxes {@link validateHosts} requires. */
function formatCheckboxHint({ ocp, takeoverRequirements }: FormModel, hosts: readonly Host[]): string {
  const effect = `This only removes them from OCP ${ocp.name}'s inventory. The servers keep running.`;
  if (takeoverRequirements === undefined || hosts.every(isOffline)) return effect;

  const required = hosts.some(isOffline) ? 'All online hosts' : 'All hosts';
  return `${required} must stay checked, so that OCP ${takeoverRequirements.ocp} can take the cluster over. ${effect}`;
}

/** Builds a host's option, without repeating the address if the OCP uses it as the name. */
function toHostOption({ name, address }: Host): PlainTextOption {
  return buildOption(name === address ? name : `${name} ${address}`, address);
}

/** Returns which hosts the user retains, and which offline hosts they want deleted nonetheless. */
export function parseHosts(state: ViewState, form: FormModel): FormValues {
  const retainedHosts = parseRetainedHosts(state, form);
  const offlineHostsToDelete = listDeletableHosts(form)
    .filter((host) => isOffline(host) && !retainedHosts.includes(host.address))
    .map(({ address }) => address);

  return { retainedHosts, offlineHostsToDelete };
}

/**
 * Returns the addresses to retain. Checkboxes mark hosts to delete, whereas the select marks hosts to retain.
 */
function parseRetainedHosts(state: ViewState, form: FormModel): string[] {
  const addresses = listDeletableHosts(form).map(({ address }) => address);
  const selected = getSelectedValues(state, HOSTS_BLOCK_ID);
  return addresses.length > SLACK_LIMITS.checkboxOptions
    ? addresses.filter((address) => selected.includes(address))
    : addresses.filter((address) => !selected.includes(address));
}

/**
 * Returns an error message if an online host is retained although a target OCP is selected.
 *
 * OceanBase requires the hosts to be deleted before another OCP takes their cluster over.
 */
export function validateHosts(state: ViewState, form: FormModel): string | undefined {
  const { takeoverRequirements, ocp } = form;
  if (takeoverRequirements === undefined || !(HOSTS_BLOCK_ID in state)) return undefined;
  const retained = parseRetainedHosts(state, form);
  const retainsOnlineHost = listDeletableHosts(form).some(
    (host) => retained.includes(host.address) && !isOffline(host),
  );
  const message = `Select every host that is online. OCP ${takeoverRequirements.ocp} can take the cluster over only after its hosts are deleted from OCP ${ocp.name}'s inventory.`;
  return retainsOnlineHost ? message : undefined;
}
