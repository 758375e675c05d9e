/** Asks an OCP whether it can take a cluster over, with the passwords that Moveout has. */
import { clusterKey, isMovedOut } from '../request/cluster.ts';
import type { HostRef, Move } from '../request/events.ts';
import type { Failure } from '../request/failure.ts';
import { type Cannot, isWrongAnswer } from '../request/failure.ts';
import { hostsOf } from '../request/move.ts';
import { proxiesOf } from '../request/obproxies.ts';
import { enumerateNames } from '../request/sentence.ts';
import {
  addSecrets,
  forgetWrong,
  knownSecrets,
  mergeSecrets,
  type Secrets,
} from './keep-and-delete-secrets.ts';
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
  return kind === 'permission-denied' ? message : undefined;
}

/** When a precheck runs, which decides the objections that may be waived. */
export type PrecheckStage =
  /** `clusterCount` is the number of clusters in the migration. */
  | { readonly kind: 'before-move-out'; readonly clusterCount: number }
  /** A rollback is about to abort the target's failed takeover. */
  | { readonly kind: 'before-abort' }
  | { readonly kind: 'before-takeover' };

/** Runs the OCP's precheck, trying one host after another until the result is conclusive. */
export async function checkTakeOver(
  ocp: Ocp,
  move: Move,
  secrets: Secrets,
  stage: PrecheckStage = { kind: 'before-takeover' },
): Promise<(TakeOverOrder & Pick<TakeOverCheck, 'conflicts'>) | Cannot> {
  const key = clusterKey(move);
  const login = { rootSysPassword: secrets.passwords?.[key] ?? '', proxyroPassword: secrets.proxyro?.[key] };
  let refused: Failure | OcpFault = { message: 'it has no host.' };
  let firstGuess: Failure | undefined;
  for (const { address, sqlPort: port } of hostsToAsk(move)) {
    const order = { address, port, ...login };
    const check = await verdictOf(ocp, order);
    if (check instanceof OcpFault) {
      refused = check;
      continue;
    }
    const newHosts = newHostsFor(ocp.name, move, check, secrets);
    // `newHosts` may be a failure that says what the new hosts lack.
    const why = whyNotTaken(move, check, stage) ?? newHosts;
    if (why === undefined || !('message' in why))
      return { ...order, newHosts: why, conflicts: check.conflicts ?? [] };
    if (isConclusive(why, check)) return explainRejection(ocp, move, why);
    refused = why;
    if (why.kind !== undefined) firstGuess ??= why;
  }
  // A host that is down must not hide a probably wrong password, which counts toward the guess limit.
  const failure = firstGuess ?? refused;
  if (failure instanceof OcpFault) throw failure;
  return explainRejection(ocp, move, failure);
}

/** Whether the other hosts would get the same result. After a guess they might not: this host may be unreachable. */
function isConclusive({ certainty }: Failure, { cluster }: TakeOverCheck): boolean {
  return certainty === undefined ? cluster !== undefined : certainty === 'definite';
}

async function explainRejection(ocp: Ocp, move: Move, failure: Failure): Promise<Cannot> {
  if (failure.kind === 'record-exists') return { cannot: await aboutRecord(ocp, move, failure) };
  const advice = move.status === 'STOPPED' ? ' It is stopped: start it first.' : '';
  const message = `OCP ${ocp.name} cannot take it over: ${failure.message}${advice}`;
  return { cannot: { ...failure, message, ocp: ocp.name } };
}

/** If an old record stands in the way, adds to the failure which one it is and what to do. */
export async function aboutRecord(ocp: Ocp, move: Move, failure: Failure): Promise<Failure> {
  if (failure.kind !== 'record-exists') return failure;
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
    return { message: `it needs an SSH credential for ${names}.`, kind: 'wrong-ssh-credential' };
  if (typeId === undefined)
    return { message: `it has no host type for ${names}. Make one there: Hosts, Host Types.` };
  if (others.length > 0)
    return { message: `its hosts have different SSH ports. Add ${names} as hosts there first.` };
  return { credentialId, typeId, sshPort };
}

function whyNotTaken(
  move: Move,
  { valid, objections, cluster }: TakeOverCheck,
  stage: PrecheckStage,
): Failure | undefined {
  if (cluster !== undefined && clusterKey(cluster) !== clusterKey(move))
    return { message: `another cluster answers there, ${clusterKey(cluster)}.` };
  if (valid)
    return cluster === undefined ? { message: 'it does not say which cluster answers there.' } : undefined;
  const reasons = objections.filter((objection) => !isWaived(objection, move, stage));
  const [first = { message: 'it does not say why.' }] = reasons;
  if (reasons.length === 0 && objections.length > 0) return undefined;
  const words = reasons.map(({ message }) => message);
  const advice = reasons.some(({ kind }) => kind === 'idc-mismatch') ? [OTHER_PLACE] : [];
  return { ...first, message: [...words, ...advice].join(' ') || first.message };
}

/** Whether the next steps resolve this objection. Once the cluster has moved out, a guess is not enough. */
function isWaived({ kind, certainty }: Failure, move: Move, stage: PrecheckStage): boolean {
  if (stage.kind === 'before-takeover') return false;
  if (stage.kind === 'before-abort') return kind === 'still-managed' && certainty === 'definite';
  const followsPrimary = move.type === 'STANDBY' && stage.clusterCount > 1;
  return kind === 'still-managed' || (kind === 'primary-first' && followsPrimary);
}

const OTHER_PLACE =
  'Make both the same: in the cluster with ALTER SYSTEM ALTER ZONE … SET IDC (or REGION), or at the host in the new OCP.';

function whatIsMissing({ passwords, proxyro }: Secrets, key: string, isProxied: boolean): Cannot | undefined {
  const again = (user: string) => `The password of ${user} is needed again.`;
  if (passwords?.[key] === undefined)
    return { cannot: { message: again('root@sys'), kind: 'wrong-password' } };
  if (isProxied && proxyro?.[key] === undefined)
    return { cannot: { message: again('proxyro@sys'), kind: 'wrong-proxyro-password' } };
  return undefined;
}

/** Runs the precheck with the secrets that are sealed for the request. Deletes only a secret that is definitely wrong. */
export async function checkWithSealed(
  { world, request }: Pick<Job, 'world' | 'request'>,
  ocp: Ocp,
  move: Move,
  stage?: PrecheckStage,
): Promise<TakeOverOrder | Cannot> {
  const key = clusterKey(move);
  const { spec } = request;
  const known = await knownSecrets(world.vault, request.id);
  const missing = whatIsMissing(known, key, spec.proxied?.includes(key) === true);
  const check = async (secrets: Secrets) => {
    const result = await checkTakeOver(ocp, move, secrets, stage);
    const sent = { cluster: key, ocp: ocp.name, secrets };
    if ('cannot' in result) await forgetWrong(world.vault, request.id, sent, result.cannot);
    return result;
  };
  const order = missing ?? (await check(known));
  // Run the password program only if the sealed password is missing or refused. It cannot mend an SSH credential.
  const isWrong =
    'cannot' in order && isWrongAnswer(order.cannot) && order.cannot.kind !== 'wrong-ssh-credential';
  if (!isWrong || world.readPassword === undefined) return order;

  const read = await withReadPasswords(world.readPassword, spec, [move], {});
  const unread = read.missing[key];
  if (unread !== undefined) return missing ? { cannot: { ...missing.cannot, ...unread.cannot } } : order;

  const second = await check(mergeSecrets(known, read.secrets));
  // What another bot token has sealed is not written over.
  const isLocked = Object.keys(known).length === 0 && (await world.vault.sealed()).includes(request.id);
  // Only the new passwords are stored, because an operator may have changed other secrets meanwhile.
  if (!('cannot' in second || isLocked)) await addSecrets(world.vault, request.id, read.secrets);
  return second;
}
