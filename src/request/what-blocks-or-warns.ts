/** The rules before a cluster leaves OCP, from the OCP documentation, "Migrate a cluster". */
import {
  type Cluster,
  type ClusterIdentity,
  clusterKey,
  hostName,
  isAtRest,
  isOffline,
  type Listing,
  listedClusters,
  otherServices,
  type Task,
} from './cluster.ts';
import { classifyHost } from './host-classification.ts';
import { enumerate, enumerateNames } from './sentence.ts';

export interface OcpFacts {
  readonly cluster: Cluster;
  /** The task that runs on it or has failed. Read only if the cluster is not at rest. */
  readonly task?: Task | undefined;
  /** Of every OCP that is configured: a standby may be in any of them. */
  readonly listings: readonly Listing[];
  readonly hasMoveOutOptions: boolean;
  /** It holds the data of its OCP: {@link isOcpsOwn}. */
  readonly isMetadataCluster?: boolean;
  /** Whose backup strategies OCP does not report: names of tenants, or for example `the cluster`. */
  readonly unreadBackups: readonly string[];
  /** Its tenants that are the standby of a tenant in another cluster. */
  readonly followers?: readonly string[] | undefined;
}

/** One sentence for people; names from outside are not escaped in it. */
export interface Finding {
  readonly level: 'blocker' | 'warning';
  readonly text: string;
  readonly standby?: ClusterIdentity | undefined;
  /** Perhaps true only because an OCP cannot be read now. */
  readonly isUnread?: true;
  /** The OCP that could not be read, if it is not the source. */
  readonly unreadableOcp?: string;
}

/** Where it goes, and with which clusters (by their keys). */
export interface Plan {
  readonly together: readonly string[];
  /** The others of the same request. */
  readonly others?: readonly string[];
  readonly target?: string | undefined;
}

export function checkRules(facts: OcpFacts, plan: Plan): Finding[] {
  if (facts.isMetadataCluster) return [blocks(ownText(facts.cluster.ocp))];
  return [
    ...state(facts),
    ...standbyFirst(facts, plan),
    ...(plan.target === undefined
      ? []
      : [...proxiesFirst(facts.cluster), ...sameNameThere(facts, plan.target)]),
    ...sharedHosts(facts.cluster, plan),
    ...checkHostsAreKnown(facts, plan),
    ...offlineHosts(facts, plan),
    ...lostWithMove(facts),
  ];
}

/** Puts the cluster before the text if several go together. */
export function namedIn(together: readonly unknown[], cluster: Cluster, text: string): string {
  return together.length === 1 ? text : `${clusterKey(cluster)}: ${text}`;
}

const blocks = (text: string, more: Partial<Finding> = {}): Finding => ({ level: 'blocker', text, ...more });
const warns = (text: string): Finding => ({ level: 'warning', text });

/** OCP then refuses every further move-out, since it moves only RUNNING, STOPPED and UNAVAILABLE clusters. */
export const ABORTED = 'Somebody has aborted its move-out there, and OCP still lists it as MOVINGOUT.';

/** OCP refuses to let its metadata cluster go. */
export function ownText(ocp: string): string {
  return `It holds the data of OCP ${ocp} itself, and must stay there.`;
}

function state({ cluster, task }: OcpFacts): Finding[] {
  const { status, ocp } = cluster;
  if (isAtRest(cluster)) return [];
  if (status === 'MOVINGOUT' && task?.state === 'aborted')
    return [blocks(`${ABORTED} Ask OceanBase's support.`)];
  if (task?.state === 'failed')
    return [blocks(`Its task ${task.id} has failed there. End that first: OCP ${ocp}, Task Center.`)];
  if (status === 'OPERATING') return [blocks('Another task works on it there.')];
  return [blocks(`It is ${status} there. Only a RUNNING, STOPPED or UNAVAILABLE cluster can move.`)];
}

function standbyFirst({ cluster, listings }: OcpFacts, { together }: Plan): Finding[] {
  const standbys = cluster.standbys.map(clusterKey).filter((key) => !together.includes(key));
  if (cluster.type === 'STANDBY' || standbys.length === 0) return [];
  const there = listedClusters(listings).filter(
    // After a failover two may name each other.
    (listed) => standbys.includes(clusterKey(listed)) && listed.type !== 'PRIMARY',
  );
  const unread = listings.flatMap((listing) => ('unreadable' in listing ? [listing] : []));
  const names = enumerateNames(standbys);
  return [
    ...there.map((standby) =>
      blocks(`Its standby ${clusterKey(standby)} in OCP ${standby.ocp} must move first.`, { standby }),
    ),
    ...unread.map(({ ocp, unreadable: why }) =>
      blocks(`OCP ${ocp} may still have its standby ${names}, and cannot be read: ${why}`, {
        isUnread: true,
      }),
    ),
  ];
}

function alsoThere(cluster: Cluster, type: 'OB_PROXY' | 'OB_CLUSTER'): readonly string[] {
  const services = cluster.hosts.flatMap((host) => otherServices(host, cluster));
  return [...new Set(services.filter((one) => one.type === type).map(({ name }) => name))];
}

/** OBProxy out, cluster out, cluster in, OBProxy in: else two OCPs manage one host. */
function proxiesFirst(cluster: Cluster): Finding[] {
  return alsoThere(cluster, 'OB_PROXY').map((name) =>
    blocks(
      `The OBProxy ${name} is on its hosts. Move it out first: OCP ${cluster.ocp}, OBProxy > ${name} > More > Migrate Cluster.`,
    ),
  );
}

/** An OCP takes one cluster of a name and id. */
function sameNameThere({ cluster, listings }: OcpFacts, to: string): Finding[] {
  const own = cluster.hosts.map(({ address }) => address);
  const other = listedClusters(listings).find(
    (one) =>
      one.ocp === to &&
      clusterKey(one) === clusterKey(cluster) &&
      !one.addresses.some((address) => own.includes(address)),
  );
  return other === undefined ? [] : [blocks(`OCP ${to} already has a ${clusterKey(cluster)}.`)];
}

function sharedHosts(cluster: Cluster, { together, others = [] }: Plan): Finding[] {
  return alsoThere(cluster, 'OB_CLUSTER')
    .filter((name) => !together.includes(name) && !others.includes(name))
    .map((name) => warns(`${name} is on one of its hosts, too. Move it in the same night.`));
}

/** With a target, every host must be either deleted or retained, so the migration waits for an unknown one. */
function checkHostsAreKnown(facts: OcpFacts, { target }: Plan): Finding[] {
  const { cluster, listings } = facts;
  const wait = (text: string) => blocks(text, { isUnread: true });
  if (cluster.hosts.length === 0) return [wait(`OCP ${cluster.ocp} reports no hosts for this cluster.`)];
  if (target === undefined) return warnOfUnknownHosts(facts);
  const unreadableOcps = cluster.hosts.flatMap((host) => {
    const disposition = classifyHost(host, facts);
    return disposition.kind === 'unknown' ? disposition.unreadableOcps : [];
  });
  return [...new Set(unreadableOcps)].map((ocp) => {
    const listing = listings.find((candidate) => candidate.ocp === ocp);
    if (ocp === cluster.ocp || listing === undefined || 'clusters' in listing)
      return wait(`OCP ${ocp} does not report which services run on the cluster's hosts.`);
    const text =
      ocp === target
        ? listing.unreadable
        : `Moveout cannot check whether OCP ${ocp} uses the cluster's hosts. ${listing.unreadable} If OCP ${ocp} was decommissioned, remove it from OCP_NAMES.`;
    return { ...wait(text), unreadableOcp: ocp };
  });
}

/** Without a target, unknown hosts are retained. The warning gives approvers the reason. */
function warnOfUnknownHosts(facts: OcpFacts): Finding[] {
  const { ocp: source, hosts } = facts.cluster;
  const unknown = hosts.flatMap((host) => {
    const disposition = classifyHost(host, facts);
    return disposition.kind === 'unknown' ? [{ host, ocps: disposition.unreadableOcps }] : [];
  });
  if (unknown.length === 0) return [];
  const names = enumerateNames(unknown.map(({ host }) => hostName(host, hosts)));
  const unreadable = enumerate([...new Set(unknown.flatMap(({ ocps }) => ocps))].map((ocp) => `OCP ${ocp}`));
  return [
    warns(
      `Staying in OCP ${source}'s inventory: ${names}. Moveout could not check in ${unreadable} whether other services use these hosts.`,
    ),
  ];
}

function offlineHosts(facts: OcpFacts, { target }: Plan): Finding[] {
  const {
    cluster: { ocp, hosts, status },
    hasMoveOutOptions,
  } = facts;
  const offline = hosts.filter(isOffline).map((host) => hostName(host, hosts));
  if (offline.length === 0) return [];
  const text = `OCP ${ocp} reaches none of its hosts, and says that it runs. Is that OCP being upgraded?`;
  if (offline.length === hosts.length && status === 'RUNNING') return [blocks(text, { isUnread: true })];
  const [are, them] = offline.length === 1 ? ['is', 'it'] : ['are', 'them'];
  const cannotSkip = hasMoveOutOptions ? '' : `, or the task of OCP ${ocp} fails`;
  const deletable = hosts
    .filter((host) => target !== undefined && isOffline(host) && classifyHost(host, facts).kind === 'delete')
    .map((host) => hostName(host, hosts));
  const deletion = `A host that is back online before the takeover is deleted from OCP ${ocp}'s inventory, and its server keeps running: ${enumerateNames(deletable)}.`;
  return [
    warns(`${enumerateNames(offline)} ${are} down: start ${them} first${cannotSkip}.`),
    ...(deletable.length > 0 ? [warns(deletion)] : []),
  ];
}

function lostWithMove({ cluster, unreadBackups, followers = [] }: OcpFacts): Finding[] {
  const { ocp, type, hasArbitration } = cluster;
  const backups = `Write down how ${enumerate(unreadBackups)} is backed up: OCP ${ocp} does not tell it, and forgets it.`;
  return [
    ...(hasArbitration
      ? [warns('Its arbitration service must be in the new OCP before it: Arbitration Service.')]
      : []),
    // In a standby cluster every tenant is a standby, so that needs no warning.
    ...(type === 'STANDBY' ? [] : followers).map((tenant) =>
      warns(
        `Its tenant ${tenant} is the standby of one in another cluster. OCP ${ocp} forgets that: set it up again in the new one.`,
      ),
    ),
    ...(unreadBackups.length === 0 ? [] : [{ ...warns(backups), isUnread: true as const }]),
  ];
}
