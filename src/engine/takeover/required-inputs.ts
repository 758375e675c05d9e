/** The questions that people must answer before an OCP takes clusters over. The form, Retry, Back and On all use them. */
import { type Cluster, getClusterKey } from '../../domain/cluster/cluster.ts';
import { listLinkedProxies, listSpecHosts } from '../../domain/cluster/cluster-plan.ts';
import type { ClusterSpec } from '../../domain/request/events.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import type { RequestSecrets } from '../secrets/request-secrets.ts';

/** Of root@sys, or of proxyro@sys. */
export type PasswordField = 'passwords' | 'proxyro';

export interface PasswordPrompt {
  readonly account: PasswordField;
  readonly clusters: readonly string[];
  /** The password of the others is wrong for these, and they are more than people type one by one. */
  readonly exceedsInputLimit?: boolean;
}

/** Clusters are `name:obClusterId`. `areRead`: a program gives the passwords. */
export async function fetchTakeoverRequirements(
  ocp: OcpClient,
  clusters: readonly (ClusterSpec | Cluster)[],
  about: { readonly proxied: readonly string[]; readonly arePasswordsProvided: boolean },
) {
  const { known, ...choices } = await ocp.fetchHostOptions();
  const hosts = clusters.flatMap((one) => ('hosts' in one ? one.hosts : listSpecHosts(one)));
  const primaries = clusters.filter(({ type }) => type !== 'STANDBY');
  const isLinked = (one: ClusterSpec | Cluster) =>
    about.proxied.includes(getClusterKey(one)) || (listLinkedProxies([one])?.length ?? 0) > 0;
  return {
    ocp: ocp.name,
    arePasswordsProvided: about.arePasswordsProvided,
    hostOptions: choices,
    clusters: clusters.map(getClusterKey),
    /** OBProxies log in to these as proxyro. The OCP changes that password unless it gets it. */
    proxied: primaries.filter(isLinked).map(getClusterKey),
    /** Nobody can read whether applications use an OBProxy: those that moved out first are not listed. */
    unlinked: primaries.filter((one) => !isLinked(one)).map(getClusterKey),
    newHosts: [...new Set(hosts.map(({ address }) => address))].filter((one) => !known.includes(one)),
    // The list may contain the OCP's own metadata cluster.
    isOcpEmpty: (await ocp.listClusters()).length < 2,
  };
}
export type TakeoverRequirements = Readonly<Awaited<ReturnType<typeof fetchTakeoverRequirements>>>;

/** People type one password for all clusters. If it is wrong for some, they type one for each, up to this number. */
export const MAX_PASSWORD_INPUTS = 5;

/** What is missing in `secrets`. `isAgain`: the OCP has refused them before, so where nothing is missing all may be changed. */
export function deriveTakeoverPrompts(
  takeOver: TakeoverRequirements,
  secrets: RequestSecrets,
  isAgain = false,
) {
  const { ocp, clusters, proxied, newHosts, arePasswordsProvided } = takeOver;
  const all: readonly PasswordPrompt[] = [
    { account: 'passwords', clusters },
    { account: 'proxyro', clusters: proxied },
  ];
  const missing = all.flatMap((asked): PasswordPrompt[] => {
    const { account, clusters: those } = asked;
    const left = those.filter((key) => !arePasswordsProvided && secrets[account]?.[key] === undefined);
    const [differ, exceedsInputLimit] = [left.length < those.length, left.length > MAX_PASSWORD_INPUTS];
    return differ && !exceedsInputLimit
      ? left.map((key) => ({ account, clusters: [key] }))
      : [{ account, clusters: left, exceedsInputLimit: differ }];
  });
  const chosen = secrets.hosts?.[ocp];
  const lacksCredential = newHosts.length > 0 && chosen?.credentialId === undefined;
  const isKnown = isAgain && !lacksCredential && missing.every((asked) => asked.clusters.length === 0);
  return {
    ...takeOver,
    chosenHostSettings: chosen,
    /** Moveout has all of it, and it may be changed. */
    isComplete: isKnown,
    passwords: (isKnown ? all : missing).filter((asked) => asked.clusters.length > 0),
    needsSshCredential: lacksCredential || (isKnown && newHosts.length > 0),
  };
}
export type TakeoverPrompts = Readonly<ReturnType<typeof deriveTakeoverPrompts>>;
