/** Determines what users must enter before a takeover, both in the form and for recovery actions. */
import { type Cluster, getClusterKey } from '../../domain/cluster/cluster.ts';
import { listLinkedProxies, listSpecHosts } from '../../domain/cluster/cluster-plan.ts';
import type { ClusterSpec } from '../../domain/request/events.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import type { RequestSecrets } from '../secrets/request-secrets.ts';

/**
 * The field of the request's secrets that holds an account's passwords: `passwords` for root@sys, `proxyro`
 * for proxyro@sys.
 */
export type PasswordField = 'passwords' | 'proxyro';

/** One password input, which applies to all the listed cluster keys. */
export interface PasswordPrompt {
  readonly account: PasswordField;
  readonly clusters: readonly string[];
  /** The shared password is wrong for these clusters, and there are too many to give each its own input. */
  readonly exceedsInputLimit?: boolean;
}

/**
 * Reads what an OCP needs in order to take these clusters over. Clusters in the result are keys
 * (`name:obClusterId`).
 *
 * @param options `proxied` lists the clusters that are declared to use an OBProxy. `arePasswordsProvided` is
 * set if a password command is configured.
 */
export async function fetchTakeoverRequirements(
  ocp: OcpClient,
  clusters: readonly (ClusterSpec | Cluster)[],
  options: { readonly proxied: readonly string[]; readonly arePasswordsProvided: boolean },
) {
  const { known: knownHosts, ...hostOptions } = await ocp.fetchHostOptions();
  const hosts = clusters.flatMap((cluster) => ('hosts' in cluster ? cluster.hosts : listSpecHosts(cluster)));
  const primaries = clusters.filter(({ type }) => type !== 'STANDBY');
  const isLinked = (cluster: ClusterSpec | Cluster) =>
    options.proxied.includes(getClusterKey(cluster)) || (listLinkedProxies([cluster])?.length ?? 0) > 0;
  return {
    ocp: ocp.name,
    arePasswordsProvided: options.arePasswordsProvided,
    hostOptions,
    clusters: clusters.map(getClusterKey),
    /** The clusters that OBProxies log in to as proxyro. OCP resets that password unless it is supplied. */
    proxied: primaries.filter(isLinked).map(getClusterKey),
    /** Clusters without a known OBProxy. They may still have one: OCP does not list those that moved out first. */
    unlinked: primaries.filter((cluster) => !isLinked(cluster)).map(getClusterKey),
    newHosts: [...new Set(hosts.map(({ address }) => address))].filter(
      (address) => !knownHosts.includes(address),
    ),
    // The list may contain the OCP's own metadata cluster.
    isOcpEmpty: (await ocp.listClusters()).length < 2,
  };
}
/** What an OCP needs in order to take a set of clusters over. */
export type TakeoverRequirements = Readonly<Awaited<ReturnType<typeof fetchTakeoverRequirements>>>;

/** Users enter one password for all clusters. If it is wrong for some, each gets its own input, up to this limit. */
export const MAX_PASSWORD_INPUTS = 5;

/**
 * Derives the inputs to show for the requirements that `secrets` does not meet.
 *
 * @param wasRejected Whether OCP has rejected the takeover before. If nothing is missing, all inputs are then
 * offered for correction.
 */
export function deriveTakeoverPrompts(
  requirements: TakeoverRequirements,
  secrets: RequestSecrets,
  wasRejected = false,
) {
  const { ocp, clusters, proxied, newHosts, arePasswordsProvided } = requirements;
  const allPrompts: readonly PasswordPrompt[] = [
    { account: 'passwords', clusters },
    { account: 'proxyro', clusters: proxied },
  ];
  const missing = allPrompts.flatMap((prompt): PasswordPrompt[] => {
    const { account, clusters: promptKeys } = prompt;
    const missingKeys = promptKeys.filter(
      (key) => !arePasswordsProvided && secrets[account]?.[key] === undefined,
    );
    // If only some passwords are missing, the shared one was wrong for those clusters.
    const isPartial = missingKeys.length < promptKeys.length;
    if (isPartial && missingKeys.length <= MAX_PASSWORD_INPUTS)
      return missingKeys.map((key) => ({ account, clusters: [key] }));
    return [{ account, clusters: missingKeys, exceedsInputLimit: isPartial }];
  });
  const chosenHostSettings = secrets.hosts?.[ocp];
  const lacksCredential = newHosts.length > 0 && chosenHostSettings?.credentialId === undefined;
  const isComplete =
    wasRejected && !lacksCredential && missing.every((prompt) => prompt.clusters.length === 0);
  return {
    ...requirements,
    chosenHostSettings,
    /** Nothing is missing, and the inputs only allow corrections. */
    isComplete,
    passwords: (isComplete ? allPrompts : missing).filter((prompt) => prompt.clusters.length > 0),
    needsSshCredential: lacksCredential || (isComplete && newHosts.length > 0),
  };
}
/** The takeover requirements, together with the inputs that a user must fill in. */
export type TakeoverPrompts = Readonly<ReturnType<typeof deriveTakeoverPrompts>>;
