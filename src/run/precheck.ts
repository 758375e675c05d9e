/** Asks an OCP whether it can take a cluster over, with the passwords that Moveout has. */
import { clusterKey, isMovedOut } from '../request/cluster.ts';
import type { HostRef, Move } from '../request/events.ts';
import type { Failure } from '../request/failure.ts';
import { type Cannot, isWrongAnswer } from '../request/failure.ts';
import { hostsOf } from '../request/move.ts';
import { proxiesOf } from '../request/obproxies.ts';
import { enumerateNames } from '../request/sentence.ts';
import { addSecrets, forgetWrong, knownSecrets, type Secrets } from './keep-and-delete-secrets.ts';
import { type Ocp, OcpFault, type TakeOverCheck, type TakeOverOrder } from './ocp-port.ts';
import { withReadPasswords } from './passwords-from-program.ts';
import type { Job } from './world.ts';

/** A cluster has no majority without two of three zones, so one of these hosts must answer. */
const MAX_HOSTS_ASKED = 3;

/** The hosts through which an OCP can reach the cluster, one per zone; those that are offline come last. */
function hostsToAsk(move: Move): readonly HostRef[] {
  const hosts = hostsOf(move).toSorted((a, b) => Number(a.isOffline ?? false) - Number(b.isOffline ?? false));
  const isFirst = (host: HostRef) => hosts.find(({ zone }) => zone === host.zone) === host;
  return hosts.toSorted((a, b) => Number(isFirst(b)) - Number(isFirst(a))).slice(0, MAX_HOSTS_ASKED);
}

/** Why our user may not take clusters over in this OCP; undefined when it may, or when that cannot be found out. */
export async function whyNoTakeOvers(ocp: Ocp): Promise<string | undefined> {
  // No cluster answers there, and the precheck changes nothing. Without a password OCP may not look at the permission.
  const nowhere = { address: '127.0.0.1', port: 1, rootSysPassword: 'none' };
  const fault = await ocp.checkTakeOver(nowhere).catch((error: unknown) => {
    if (error instanceof OcpFault) return error;
    throw error;
  });
  if (!(fault instanceof OcpFault)) return undefined;
  const { kind, message } = fault.failure;
  return kind === 'no permission' ? message : undefined;
}

/** Runs the OCP's precheck through a host that answers. `leaving`: how many clusters must still leave the old OCP, with this one. */
export async function checkTakeOver(
  ocp: Ocp,
  move: Move,
  secrets: Secrets,
  leaving = 0,
): Promise<(TakeOverOrder & Pick<TakeOverCheck, 'conflicts'>) | Cannot> {
  const key = clusterKey(move);
  const login = { rootSysPassword: secrets.passwords?.[key] ?? '', proxyroPassword: secrets.proxyro?.[key] };
  let refused: Failure | OcpFault = { message: 'it has no host.' };
  for (const { address, sqlPort: port } of hostsToAsk(move)) {
    const order = { address, port, ...login };
    const check = await verdictOf(ocp, order);
    if (check instanceof OcpFault) {
      refused = check;
      continue;
    }
    const newHosts = newHostsFor(ocp.name, move, check, secrets);
    // `newHosts` may be a failure that says what the new hosts lack.
    const why = whyNotTaken(move, check, leaving) ?? newHosts;
    if (why === undefined || !('message' in why))
      return { ...order, newHosts: why, conflicts: check.conflicts ?? [] };
    refused = why;
    // The cluster has answered by this host, so the others would say the same.
    if (check.cluster !== undefined || why.kind !== undefined) break;
  }
  if (refused instanceof OcpFault) throw refused;
  if (refused.kind === 'record exists') return { cannot: await aboutRecord(ocp, move, refused) };
  const advice = move.status === 'STOPPED' ? ' It is stopped: start it first.' : '';
  const message = `OCP ${ocp.name} cannot take it over: ${refused.message}${advice}`;
  return { cannot: { ...refused, message, ocp: ocp.name } };
}

/** If an old record stands in the way, adds to the failure which one it is and what to do. */
export async function aboutRecord(ocp: Ocp, move: Move, failure: Failure): Promise<Failure> {
  if (failure.kind !== 'record exists') return failure;
  const record = (await ocp.listClusters()).find(
    // The record may have lost its cluster id: then it has 0.
    ({ name, obClusterId, status }) =>
      name === move.name && [0, move.obClusterId].includes(obClusterId) && status in OLD_RECORDS,
  );
  if (record === undefined) return failure;
  const proxies = isMovedOut(record) ? (proxiesOf([move]) ?? []) : [];
  const advice =
    proxies.length === 0
      ? `Delete the record (the database stays): OCP ${ocp.name}, Clusters.`
      : `It keeps applications behind ${enumerateNames(proxies)} connected, so delete the record only if nothing else helps.`;
  return {
    ...failure,
    ocp: ocp.name,
    message: `OCP ${ocp.name} still has ${clusterKey(move)} as ${OLD_RECORDS[record.status]}. ${advice}`,
  };
}

const OLD_RECORDS: Readonly<Record<string, string>> = { MOVED_OUT: 'Moved Out', TAKINGOVER: 'Taking Over' };

/** If OCP refuses the precheck, that counts as "not valid". Gives the fault when no answer came. */
async function verdictOf(ocp: Ocp, order: TakeOverOrder): Promise<TakeOverCheck | OcpFault> {
  try {
    return await ocp.checkTakeOver(order);
  } catch (error) {
    if (!(error instanceof OcpFault) || error.nextTryMs !== undefined) throw error;
    return error.unanswered ? error : { valid: false, objections: [error.failure], unknownHosts: [] };
  }
}

/** OCP takes one credential and one port for all hosts that it does not know. */
function newHostsFor(
  ocp: string,
  move: Move,
  { unknownHosts }: TakeOverCheck,
  { hosts = {} }: Secrets,
): TakeOverOrder['newHosts'] | Failure {
  if (unknownHosts.length === 0) return undefined;
  const { credentialId, hostTypeId: typeId } = hosts[ocp] ?? {};
  const unknown = hostsOf(move).filter(({ address }) => unknownHosts.includes(address));
  const [sshPort = 22, ...others] = new Set(unknown.map((host) => host.sshPort));
  const names = unknownHosts.join(', ');
  if (credentialId === undefined)
    return { message: `it needs an SSH credential for ${names}.`, kind: 'wrong credential' };
  if (typeId === undefined)
    return { message: `it has no host type for ${names}. Make one there: Hosts, Host Types.` };
  if (others.length > 0)
    return { message: `its hosts have different SSH ports. Add ${names} as hosts there first.` };
  return { credentialId, typeId, sshPort };
}

function whyNotTaken(
  move: Move,
  { valid, objections, cluster }: TakeOverCheck,
  leaving: number,
): Failure | undefined {
  if (cluster !== undefined && clusterKey(cluster) !== clusterKey(move))
    return { message: `another cluster answers there, ${clusterKey(cluster)}.` };
  if (valid)
    return cluster === undefined ? { message: 'it does not say which cluster answers there.' } : undefined;
  // Ignore what the move itself resolves: the old OCP still manages it, or its primary has not arrived yet.
  const isEarly = move.type === 'STANDBY' && leaving > 1;
  const isCured = ({ kind }: Failure) =>
    (kind === 'still managed' && leaving > 0) || (kind === 'primary first' && isEarly);
  const reasons = objections.filter((one) => !isCured(one));
  const [first = { message: 'it does not say why.' }] = reasons;
  if (reasons.length === 0 && objections.length > 0) return undefined;
  const words = reasons.map(({ message }) => message);
  const advice = reasons.some(({ kind }) => kind === 'other place') ? [OTHER_PLACE] : [];
  return { ...first, message: [...words, ...advice].join(' ') || first.message };
}

const OTHER_PLACE =
  'Make both the same: in the cluster with ALTER SYSTEM ALTER ZONE … SET IDC (or REGION), or at the host in the new OCP.';

function whatIsMissing({ passwords, proxyro }: Secrets, key: string, isProxied: boolean): Cannot | undefined {
  const again = (user: string) => `The password of ${user} is needed again.`;
  if (passwords?.[key] === undefined)
    return { cannot: { message: again('root@sys'), kind: 'wrong password' } };
  if (isProxied && proxyro?.[key] === undefined)
    return { cannot: { message: again('proxyro@sys'), kind: 'wrong proxyro password' } };
  return undefined;
}

/** Runs the precheck with the secrets that are sealed for the request. Deletes only what the OCP has refused. */
export async function checkWithSealed(
  { world, request }: Pick<Job, 'world' | 'request'>,
  ocp: Ocp,
  move: Move,
  leaving?: number,
): Promise<TakeOverOrder | Cannot> {
  const key = clusterKey(move);
  const { terms } = request;
  const known = await knownSecrets(world.vault, request.id);
  const missing = whatIsMissing(known, key, terms.proxied?.includes(key) === true);
  let order = missing ?? (await checkTakeOver(ocp, move, known, leaving));
  // Run the password program only if the sealed password is missing or refused. It cannot mend an SSH credential.
  const isWrong =
    'cannot' in order && isWrongAnswer(order.cannot) && order.cannot.kind !== 'wrong credential';
  const read =
    isWrong && world.readPassword && (await withReadPasswords(world.readPassword, terms, [move], known));
  if (read && read.missing[key] === undefined) {
    order = await checkTakeOver(ocp, move, read.secrets, leaving);
    // What another bot token has sealed is not written over.
    const isLocked = Object.keys(known).length === 0 && (await world.vault.sealed()).includes(request.id);
    if (!('cannot' in order || isLocked)) await addSecrets(world.vault, request.id, read.secrets);
  } else if (read && missing) order = { cannot: { ...missing.cannot, ...read.missing[key]?.cannot } };
  if ('cannot' in order) await forgetWrong(world.vault, request.id, key, order.cannot);
  return order;
}
