/** Demo buttons that stand in for what an operator would do in OCP's console or on a host. */
import { isOffline } from '../../domain/cluster/cluster.ts';
import type { OcpBackend } from './backend.ts';
import { listTenantsWithoutBackup } from './operations/backups.ts';
import { isAbortedTakeover } from './operations/clusters.ts';
import { mapIdcsByAddress } from './operator-actions.ts';
import type { SimulatorBehavior } from './state/state.ts';

export interface ConsoleAction {
  readonly label: string;
  /** Marks a secondary action, which the demo shows in its sidebar. */
  readonly isAside?: true;
  run(): Promise<unknown>;
}

/** Lists the manual fixes that currently apply to the simulated OCPs. */
export function listConsoleActions(ocps: readonly OcpBackend[]): readonly ConsoleAction[] {
  const offlineHostNames = ocps.flatMap((ocp) =>
    ocp
      .state()
      .hosts.filter(isOffline)
      .map(({ name }) => name),
  );
  const bringHostsOnline = () => Promise.all(ocps.map((ocp) => ocp.bringHostsOnline()));
  return [
    ...(offlineHostNames.length === 0
      ? []
      : [{ label: `Bring ${summarizeNames(offlineHostNames)} back online`, run: bringHostsOnline }]),
    ...ocps.flatMap((ocp) => listRepairActions(ocp, ocps)),
  ];
}

/** Lists one button for each manual fix that applies to `ocp`. */
function listRepairActions(ocp: OcpBackend, ocps: readonly OcpBackend[]): readonly ConsoleAction[] {
  const { clusters, proxyClusters, hosts } = ocp.state();
  const idcByAddress = mapIdcsByAddress(
    ocps.filter((other) => other !== ocp).flatMap((other) => other.state().clusters),
  );
  const hostsWithWrongIdc = hosts.filter(
    ({ innerIpAddress, idcName }) => (idcByAddress.get(innerIpAddress) ?? idcName) !== idcName,
  );
  const abortedTakeovers = clusters.filter((cluster) => isAbortedTakeover(ocp.state(), cluster));
  const filterByStatus = (wanted: string) => clusters.filter(({ status }) => status === wanted);
  const repairs = [
    { action: 'OBProxy: Migrate', targets: proxyClusters, run: ocp.moveProxiesOut },
    {
      action: 'Clusters: Start',
      targets: filterByStatus('STOPPED'),
      run: () => ocp.markClustersRunning('STOPPED'),
    },
    {
      action: 'Clusters: Delete the record of',
      targets: abortedTakeovers,
      run: () => Promise.all(abortedTakeovers.map(({ id }) => ocp.deleteClusterRecord(id))),
    },
    {
      action: 'Task Center: Finish the running task of',
      targets: filterByStatus('OPERATING'),
      run: () => ocp.markClustersRunning('OPERATING'),
    },
    // As in the real console, each tenant needs its own click.
    ...listTenantsWithoutBackup(ocp.state()).map((owner) => ({
      action: 'Backup & Recovery: Back Up Now for',
      targets: [{ name: `${owner.tenantName} of ${owner.clusterName}:${owner.obClusterId}` }],
      run: () => ocp.setUpBackups([owner]),
    })),
    {
      action: 'Hosts: Correct the IDC of',
      targets: hostsWithWrongIdc,
      run: () => ocp.correctHostIdcs(idcByAddress),
    },
  ];
  return repairs
    .filter(({ targets }) => targets.length > 0)
    .map(({ action, targets, run }) => {
      const label = `OCP ${ocp.name}, ${action} ${summarizeNames(targets.map(({ name }) => name))}`;
      return { label, isAside: true, run };
    });
}

function summarizeNames([first = '', second, ...rest]: readonly string[]): string {
  if (second === undefined) return first;
  return rest.length === 0 ? `${first} and ${second}` : `${first} and ${rest.length + 1} more`;
}

/** Each injectable fault, with the labels that turn it on and off. docs/on-call.md describes the effects. */
const FAULT_TOGGLES: readonly (readonly [keyof SimulatorBehavior, string, string])[] = [
  ['losesHost', 'Fail a Host During the Next Task', 'Cancel the Host Failure'],
  ['checksClocks', 'Block ICMP', 'Set ocp.host.check.clock-diff.enable to false'],
  ['isOff', 'Stop OCP', 'Start OCP'],
];

/** Lists the buttons that inject or clear a fault, to show how Moveout reacts. */
export function listFaultToggles(ocps: readonly OcpBackend[]): readonly ConsoleAction[] {
  return ocps.flatMap(({ name, state, setBehavior }) =>
    FAULT_TOGGLES.map(([flag, enableLabel, disableLabel]) => {
      const isOn = state().habits[flag];
      const label = `OCP ${name}: ${isOn ? disableLabel : enableLabel}`;
      return { label, isAside: true, run: () => setBehavior({ [flag]: !isOn }) };
    }),
  );
}
