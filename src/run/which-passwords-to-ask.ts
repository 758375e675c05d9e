/** The questions that people must answer before an OCP takes clusters over. The form, Retry, Back and On all use them. */
import { type Cluster, clusterKey } from '../request/cluster.ts';
import type { Move } from '../request/events.ts';
import { hostsOf } from '../request/move.ts';
import { proxiesOf } from '../request/obproxies.ts';
import type { Secrets } from './keep-and-delete-secrets.ts';
import type { Ocp } from './ocp-port.ts';

/** Of root@sys, or of proxyro@sys. */
export type Account = 'passwords' | 'proxyro';

export interface PasswordQuestion {
  readonly account: Account;
  readonly clusters: readonly string[];
  /** The password of the others is wrong for these, and they are more than people type one by one. */
  readonly areTooMany?: boolean;
}

/** Clusters are `name:obClusterId`. `areRead`: a program gives the passwords. */
export async function readTakeOver(
  ocp: Ocp,
  clusters: readonly (Move | Cluster)[],
  about: { readonly proxied: readonly string[]; readonly areRead: boolean },
) {
  const { known, ...choices } = await ocp.hostChoices();
  const hosts = clusters.flatMap((one) => ('hosts' in one ? one.hosts : hostsOf(one)));
  const primaries = clusters.filter(({ type }) => type !== 'STANDBY');
  const isLinked = (one: Move | Cluster) =>
    about.proxied.includes(clusterKey(one)) || (proxiesOf([one])?.length ?? 0) > 0;
  return {
    ocp: ocp.name,
    areRead: about.areRead,
    choices,
    clusters: clusters.map(clusterKey),
    /** OBProxies log in to these as proxyro. The OCP changes that password unless it gets it. */
    proxied: primaries.filter(isLinked).map(clusterKey),
    /** Nobody can read whether applications use an OBProxy: those that moved out first are not listed. */
    unlinked: primaries.filter((one) => !isLinked(one)).map(clusterKey),
    newHosts: [...new Set(hosts.map(({ address }) => address))].filter((one) => !known.includes(one)),
    // The list may contain the OCP's own metadata cluster.
    isEmpty: (await ocp.listClusters()).length < 2,
  };
}
export type TakeOver = Readonly<Awaited<ReturnType<typeof readTakeOver>>>;

/** People type one password for all clusters. If it is wrong for some, they type one for each, up to this number. */
export const MAX_TYPED = 5;

/** What is missing in `secrets`. `isAgain`: the OCP has refused them before, so where nothing is missing all may be changed. */
export function questionsFor(takeOver: TakeOver, secrets: Secrets, isAgain = false) {
  const { ocp, clusters, proxied, newHosts, areRead } = takeOver;
  const all: readonly PasswordQuestion[] = [
    { account: 'passwords', clusters },
    { account: 'proxyro', clusters: proxied },
  ];
  const missing = all.flatMap((asked): PasswordQuestion[] => {
    const { account, clusters: those } = asked;
    const left = those.filter((key) => !areRead && secrets[account]?.[key] === undefined);
    const [differ, areTooMany] = [left.length < those.length, left.length > MAX_TYPED];
    return differ && !areTooMany
      ? left.map((key) => ({ account, clusters: [key] }))
      : [{ account, clusters: left, areTooMany: differ }];
  });
  const chosen = secrets.hosts?.[ocp];
  const lacksCredential = newHosts.length > 0 && chosen?.credentialId === undefined;
  const isKnown = isAgain && !lacksCredential && missing.every((asked) => asked.clusters.length === 0);
  return {
    ...takeOver,
    chosen,
    /** Moveout has all of it, and it may be changed. */
    isKnown,
    passwords: (isKnown ? all : missing).filter((asked) => asked.clusters.length > 0),
    asksCredential: lacksCredential || (isKnown && newHosts.length > 0),
  };
}
export type TakeOverQuestions = Readonly<ReturnType<typeof questionsFor>>;
