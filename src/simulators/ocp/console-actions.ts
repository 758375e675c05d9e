/** What people do in the consoles of local OCPs and to their hosts, as buttons: a trial needs it beside Slack. */
import { isOffline } from '../../domain/cluster/cluster.ts';
import type { OcpBackend } from './backend.ts';
import { listTenantsWithoutBackup } from './operations/backups.ts';
import { isAbortedTakeover } from './operations/clusters.ts';
import { mapIdcsByAddress } from './operator-actions.ts';
import type { SimulatorBehavior } from './state/state.ts';

export interface ConsoleAction {
  readonly label: string;
  /** It is not needed at once. */
  readonly isAside?: true;
  run(): Promise<unknown>;
}

export function listConsoleActions(all: readonly OcpBackend[]): readonly ConsoleAction[] {
  const down = all.flatMap((ocp) =>
    ocp
      .state()
      .hosts.filter(isOffline)
      .map(({ name }) => name),
  );
  const bringBack = () => Promise.all(all.map((ocp) => ocp.bringHostsOnline()));
  return [
    ...(down.length === 0 ? [] : [{ label: `Bring ${summarizeNames(down)} back`, run: bringBack }]),
    ...all.flatMap((ocp) => listRepairActions(ocp, all)),
  ];
}

/** One button for each thing to do. */
function listRepairActions(ocp: OcpBackend, all: readonly OcpBackend[]): readonly ConsoleAction[] {
  const { clusters, proxyClusters, hosts } = ocp.state();
  const places = mapIdcsByAddress(
    all.filter((other) => other !== ocp).flatMap((other) => other.state().clusters),
  );
  const misplaced = hosts.filter(
    ({ innerIpAddress, idcName }) => (places.get(innerIpAddress) ?? idcName) !== idcName,
  );
  const left = clusters.filter((one) => isAbortedTakeover(ocp.state(), one));
  const inState = (state: string) => clusters.filter(({ status }) => status === state);
  const todo = [
    { what: 'OBProxy: Migrate', those: proxyClusters, run: ocp.moveProxiesOut },
    { what: 'Clusters: Start', those: inState('STOPPED'), run: () => ocp.markClustersRunning('STOPPED') },
    {
      what: 'Clusters: Delete the record of',
      those: left,
      run: () => Promise.all(left.map(({ id }) => ocp.deleteClusterRecord(id))),
    },
    {
      what: 'Tasks: End the task of',
      those: inState('OPERATING'),
      run: () => ocp.markClustersRunning('OPERATING'),
    },
    // As in a real console: one press for each tenant.
    ...listTenantsWithoutBackup(ocp.state()).map((owner) => ({
      what: 'Backup & Recovery: Back Up Now for',
      those: [{ name: `${owner.tenantName} of ${owner.clusterName}:${owner.obClusterId}` }],
      run: () => ocp.setUpBackups([owner]),
    })),
    { what: 'Hosts: Correct the IDC of', those: misplaced, run: () => ocp.correctHostIdcs(places) },
  ];
  return todo
    .filter(({ those }) => those.length > 0)
    .map(({ what, those, run }) => {
      const label = `OCP ${ocp.name}, ${what} ${summarizeNames(those.map(({ name }) => name))}`;
      return { label, isAside: true, run };
    });
}

function summarizeNames([first = '', second, ...more]: readonly string[]): string {
  if (second === undefined) return first;
  return more.length === 0 ? `${first} and ${second}` : `${first} and ${more.length + 1} more`;
}

/** Each trouble with its end. docs/on-call.md says what follows. */
const FAULT_TOGGLES: readonly (readonly [keyof SimulatorBehavior, string, string])[] = [
  ['losesHost', 'Break the Next Host', 'Break No Host'],
  ['checksClocks', 'Block ICMP', 'Set ocp.host.check.clock-diff.enable to false'],
  ['isOff', 'Switch Off', 'Switch On'],
];

/** What can be broken, to see what the card says then. */
export function listFaultToggles(all: readonly OcpBackend[]): readonly ConsoleAction[] {
  return all.flatMap(({ name, state, setBehavior: behave }) =>
    FAULT_TOGGLES.map(([habit, begin, end]) => {
      const isOn = state().habits[habit];
      const label = `OCP ${name}: ${isOn ? end : begin}`;
      return { label, isAside: true, run: () => behave({ [habit]: !isOn }) };
    }),
  );
}
