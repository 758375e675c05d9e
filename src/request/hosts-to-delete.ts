/** Which hosts the old OCP deletes when a cluster leaves it, and why others stay. */
import { clusterKey, type Host, listedClusters, otherServices } from './cluster.ts';
import type { Move } from './events.ts';
import { enumerate } from './sentence.ts';
import type { OcpFacts } from './what-blocks-or-warns.ts';

/** The hosts that were chosen, as their OCP has them today. One that carries something else by now stays. */
export function hostsToDelete({ deleteHosts }: Move, facts: OcpFacts): readonly Host[] {
  const isChosen = ({ address }: Host) => deleteHosts.some((host) => host.address === address);
  return facts.cluster.hosts.filter((host) => isChosen(host) && whyHostStays(host, facts) === '');
}

const WORDS: Readonly<Record<string, string>> = { OB_PROXY: 'OBProxy', OB_CLUSTER: 'cluster' };

/** Such as `OBProxy odp-pay`: what else runs on the host, in its OCP or in another one of ours. Empty when it can be deleted. */
export function whyHostStays(host: Host, { cluster, listings }: OcpFacts): string {
  const others = listings.filter(({ ocp }) => ocp !== cluster.ocp);
  const elsewhere = listedClusters(others).filter(
    (one) => one.addresses.includes(host.address) && clusterKey(one) !== clusterKey(cluster),
  );
  return enumerate([
    ...otherServices(host, cluster).map(({ type, name }) => `${WORDS[type] ?? type} ${name}`),
    ...elsewhere.map((one) => `${clusterKey(one)} in OCP ${one.ocp}`),
    ...others.flatMap((one) => ('unreadable' in one ? [`OCP ${one.ocp} cannot be read`] : [])),
  ]);
}
