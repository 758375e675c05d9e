/** What people do in the consoles of local OCPs and to their hosts, as buttons: a trial needs it beside Slack. */
import { isOffline } from '../../request/cluster.ts';
import type { BackEnd } from './back-end.ts';
import { dueTenants } from './backups.ts';
import { placesIn } from './by-hand.ts';
import { isLeftBehind } from './clusters.ts';
import type { Habits } from './state.ts';

export interface ConsoleAction {
  readonly label: string;
  /** It is not needed at once. */
  readonly isAside?: true;
  run(): Promise<unknown>;
}

export function consoleActions(all: readonly BackEnd[]): readonly ConsoleAction[] {
  const down = all.flatMap((ocp) =>
    ocp
      .state()
      .hosts.filter(isOffline)
      .map(({ name }) => name),
  );
  const bringBack = () => Promise.all(all.map((ocp) => ocp.bringBack()));
  return [
    ...(down.length === 0 ? [] : [{ label: `Bring ${few(down)} back`, run: bringBack }]),
    ...all.flatMap((ocp) => inConsole(ocp, all)),
  ];
}

/** One button for each thing to do. */
function inConsole(ocp: BackEnd, all: readonly BackEnd[]): readonly ConsoleAction[] {
  const { clusters, proxyClusters, hosts } = ocp.state();
  const places = placesIn(all.filter((other) => other !== ocp).flatMap((other) => other.state().clusters));
  const misplaced = hosts.filter(
    ({ innerIpAddress, idcName }) => (places.get(innerIpAddress) ?? idcName) !== idcName,
  );
  const left = clusters.filter((one) => isLeftBehind(ocp.state(), one));
  const inState = (state: string) => clusters.filter(({ status }) => status === state);
  const todo = [
    { what: 'OBProxy: Migrate', those: proxyClusters, run: ocp.moveProxiesOut },
    { what: 'Clusters: Start', those: inState('STOPPED'), run: () => ocp.letRun('STOPPED') },
    {
      what: 'Clusters: Delete the record of',
      those: left,
      run: () => Promise.all(left.map(({ id }) => ocp.deleteRecord(id))),
    },
    { what: 'Tasks: End the task of', those: inState('OPERATING'), run: () => ocp.letRun('OPERATING') },
    // As in a real console: one press for each tenant.
    ...dueTenants(ocp.state()).map((owner) => ({
      what: 'Backup & Recovery: Back Up Now for',
      those: [{ name: `${owner.tenantName} of ${owner.clusterName}:${owner.obClusterId}` }],
      run: () => ocp.setUpBackups([owner]),
    })),
    { what: 'Hosts: Correct the IDC of', those: misplaced, run: () => ocp.correctPlaces(places) },
  ];
  return todo
    .filter(({ those }) => those.length > 0)
    .map(({ what, those, run }) => {
      const label = `OCP ${ocp.name}, ${what} ${few(those.map(({ name }) => name))}`;
      return { label, isAside: true, run };
    });
}

function few([first = '', second, ...more]: readonly string[]): string {
  if (second === undefined) return first;
  return more.length === 0 ? `${first} and ${second}` : `${first} and ${more.length + 1} more`;
}

/** Each trouble with its end. docs/on-call.md says what follows. */
const TROUBLES: readonly (readonly [keyof Habits, string, string])[] = [
  ['losesHost', 'Break the Next Host', 'Break No Host'],
  ['checksClocks', 'Block ICMP', 'Set ocp.host.check.clock-diff.enable to false'],
  ['isOff', 'Switch Off', 'Switch On'],
];

/** What can be broken, to see what the card says then. */
export function breakages(all: readonly BackEnd[]): readonly ConsoleAction[] {
  return all.flatMap(({ name, state, behave }) =>
    TROUBLES.map(([habit, begin, end]) => {
      const isOn = state().habits[habit];
      const label = `OCP ${name}: ${isOn ? end : begin}`;
      return { label, isAside: true, run: () => behave({ [habit]: !isOn }) };
    }),
  );
}
