/** The diagnostic checks of the OCPs. They change nothing there. */
import pTimeout from 'p-timeout';
import type { Config } from '../config/config.ts';
import { type ClusterSummary, isMovedOut } from '../domain/cluster/cluster.ts';
import { isSameCluster } from '../domain/cluster/identity.ts';
import {
  type CheckOutcome,
  createSkippedCheck,
  type DiagnosticCheck,
  runChecks,
} from '../lib/diagnostics.ts';
import { formatError } from '../lib/errors.ts';
import { hasCapability, OCP_CAPABILITIES } from '../ocp/capabilities.ts';
import { isTimeoutError } from '../ocp/errors.ts';
import { getOcpSettingName } from '../ocp/http/connection.ts';
import { CheckFailedError, OperationalError } from '../ports/errors.ts';
import { type OcpClient, OcpError } from '../ports/ocp-client.ts';
import type { Logger } from '../ports/runtime.ts';
import { HOST_TYPE_ADVICE } from '../slack/text/console-operations.ts';
import { formatCount } from '../slack/text/lists.ts';
import { logFailedChecks } from './slack-checks.ts';

interface OcpCheckOptions {
  readonly config: Pick<Config, 'isPractice'>;
  readonly isLeader: boolean;
}

/** A backstop for a whole check. Each of its reads has the same limit as in a migration. */
const READ_CHECK_TIMEOUT_MS = 5 * 60_000;

const OTHER_CLUSTERS_CHECK = createSkippedCheck(
  'Other clusters',
  "Only one cluster per OceanBase version is read, and none in an empty OCP. If a cluster count is too low, give Moveout's OCP user permission to view the hidden clusters.",
);
/** The roles are assumed from OCP's page "OCP default roles". */
const UNTRIED_MOVE_OUT_CHECK = createSkippedCheck(
  'Other OCP operations',
  'Not tried: move-out, host deletion, credential export, task recovery, console links, and reading task details and arbitration services. The roles CLUSTER_MANAGER, HOST_MANAGER and OBPROXY_VIEWER, with the right to read backup strategies, should be enough.',
);
const UNTRIED_MIGRATION_CHECKS = [
  createSkippedCheck(
    'Access from OCP to the hosts',
    'Not tried: SSH with sudo, the ICMP clock check, and whether the hosts can reach ocp.site.url. Test these before the first migration.',
  ),
  createSkippedCheck(
    'Other OCP operations',
    'Not tried: move-out, takeover, host deletion, credential export, backup changes, task recovery, console links, and reading task details and arbitration services. Make sure that the OCP user has the permissions for these.',
  ),
];
const REAL_OCPS_CHECK = createSkippedCheck(
  'Real OCPs',
  'In practice mode, this command checks the in-memory copies. To check the real OCPs, run moveout doctor in a terminal.',
);

/** Creates the checks of each OCP's reads and takeover permission, and lists everything else as skipped. */
export function createOcpChecks(ocps: readonly OcpClient[], options: OcpCheckOptions): DiagnosticCheck[] {
  if (ocps.length === 0) return [createSkippedCheck('OCPs', 'No OCP is configured, so two are simulated.')];
  const hasSeveralOcps = ocps.length > 1;
  const { isPractice } = options.config;

  const readChecks = ocps.map((client) => createReadCheck(client, () => checkReads(client, hasSeveralOcps)));
  const checks = [...readChecks];

  if (hasSeveralOcps) {
    checks.push({
      name: 'OCP addresses',
      requires: readChecks,
      timeoutMs: READ_CHECK_TIMEOUT_MS,
      run: () => checkDistinctServers(ocps),
    });
  }

  // A single OCP takes no cluster over. Practice mode only reads the OCPs, and a precheck is a POST.
  if (hasSeveralOcps && !isPractice) {
    const takeoverChecks = ocps.map((client, index) => ({
      name: `Takeover permission in OCP ${client.name}`,
      requires: readChecks.slice(index, index + 1),
      run: () => checkTakeoverPermission(client),
    }));
    checks.push(...takeoverChecks);
  }

  if (isPractice && options.isLeader) checks.push(REAL_OCPS_CHECK);
  const untriedChecks = hasSeveralOcps ? UNTRIED_MIGRATION_CHECKS : [UNTRIED_MOVE_OUT_CHECK];
  return [...checks, OTHER_CLUSTERS_CHECK, ...untriedChecks];
}

/** Creates a check that reads one OCP. If a read times out, its failure names the setting to check. */
function createReadCheck({ name }: OcpClient, run: DiagnosticCheck['run']): DiagnosticCheck {
  const addressSettings = getOcpSettingName(name, 'URL');

  function explainTimeout(error: unknown): never {
    if (error instanceof OcpError && isTimeoutError(error.cause)) {
      throw new CheckFailedError(`${error.message} Check ${addressSettings} and the network.`);
    }
    throw error;
  }

  return {
    name: `OCP ${name}`,
    addressSettings,
    timeoutMs: READ_CHECK_TIMEOUT_MS,
    run: () => run().catch(explainTimeout),
  };
}

/**
 * Reads each OCP's cluster list once, and logs the OCPs for which that fails. Never rejects.
 *
 * @param shutdown Once it is aborted, nothing is logged, because closing the clients also fails their calls.
 */
export async function logOcpProblems(
  ocps: readonly OcpClient[],
  log: Logger,
  shutdown: AbortSignal,
): Promise<void> {
  const checks = ocps.map((client) =>
    createReadCheck(client, () => client.listClusters().then(() => ({ kind: 'passed' }))),
  );
  const results = await runChecks(checks, formatError);
  if (!shutdown.aborted) logFailedChecks(results, log);
}

async function listManagedClusters(client: OcpClient): Promise<readonly ClusterSummary[]> {
  return (await client.listClusters()).filter((cluster) => !isMovedOut(cluster));
}

/** Fails if a read that a migration needs does not work. Otherwise reports the OCP's version, with any warnings. */
async function checkReads(client: OcpClient, hasSeveralOcps: boolean): Promise<CheckOutcome> {
  // If the first read fails, the others are not tried: they would repeat its error, and may lock the account.
  const clusters = await listManagedClusters(client);
  const problems = await findReadProblems(client, { canBeTarget: hasSeveralOcps });
  if (problems.length > 0) throw new CheckFailedError(problems.join(' '));

  const version = await client.fetchVersion();
  const warnings = findVersionWarnings(version);
  if (hasSeveralOcps) warnings.push(...(await fetchHostWarnings(client)));

  const summary = `Version ${version}, ${formatCount(clusters.length, 'cluster')}.`;
  return { kind: warnings.length > 0 ? 'warning' : 'passed', message: [summary, ...warnings].join(' ') };
}

function findVersionWarnings(version: string): string[] {
  if (hasCapability(version, 'isSupported')) return [];

  const { oldest, newest } = OCP_CAPABILITIES.isSupported;
  return [`Moveout is written for OCP V${oldest} to V${newest}. Migrate a test cluster first.`];
}

/** Warns about what the OCP lacks for adding hosts during a takeover. */
async function fetchHostWarnings(client: OcpClient): Promise<string[]> {
  const { credentials, types } = await client.fetchHostOptions();
  const warnings: string[] = [];
  if (credentials?.length === 0) {
    warnings.push(
      "This OCP lists no SSH credential, which a takeover needs to add hosts. Under Credential Management, add one that Moveout's OCP user can see.",
    );
  }
  if (types.length === 0) {
    warnings.push(`This OCP lists no host type, which a takeover needs to add hosts. ${HOST_TYPE_ADVICE}`);
  }
  return warnings;
}

/**
 * Warns if two configured URLs lead to the same OCP.
 *
 * OCP reports no ID of its own, so a server is recognized by its clusters and the IDs that it gave them. If hz and sh
 * both list `payments` under the ID 7, they are probably one server.
 */
async function checkDistinctServers(ocps: readonly OcpClient[]): Promise<CheckOutcome> {
  const listings = await Promise.all(
    ocps.map(async (client) => ({
      setting: getOcpSettingName(client.name, 'URL'),
      clusters: await listManagedClusters(client),
    })),
  );

  for (const cluster of listings.flatMap(({ clusters }) => clusters)) {
    const isSameRecord = (other: ClusterSummary) =>
      other.id === cluster.id && isSameCluster(cluster, other) !== false;
    const settings = listings
      .filter(({ clusters }) => clusters.some(isSameRecord))
      .map(({ setting }) => setting);
    if (settings.length < 2) continue;

    const message = `${settings.join(' and ')} probably lead to one server, because they list the cluster ${cluster.name} under the same ID. Give each OCP its own URL.`;
    return { kind: 'warning', message };
  }

  const emptyListings = listings.filter(({ clusters }) => clusters.length === 0);
  if (emptyListings.length > 1) {
    return { kind: 'skipped', message: 'OCPs without clusters cannot be told apart.' };
  }
  return { kind: 'passed' };
}

/**
 * No cluster listens at this address, and a precheck changes nothing. The password is needed because OCP may
 * otherwise reject the call before it checks the permission.
 */
const DUMMY_TAKEOVER = { address: '127.0.0.1', port: 1, rootSysPassword: 'none' };

/** Tests the permission to take clusters over, by asking OCP to precheck a cluster that does not exist. */
async function checkTakeoverPermission(client: OcpClient): Promise<CheckOutcome> {
  try {
    // Contacting a nonexistent cluster can be slow, so a timeout is not a failure.
    const result = await pTimeout(client.precheckTakeover(DUMMY_TAKEOVER), {
      milliseconds: 4_000,
      message: false,
    });
    if (result !== undefined) return { kind: 'passed' };
  } catch (error) {
    if (!(error instanceof OcpError)) throw error;

    const { kind, detail } = error.failure;
    if (kind === 'permission-denied' || kind === 'login-rejected' || kind === 'decryption-failed') {
      throw new CheckFailedError(
        `${error.message} Until this is fixed, no cluster can be migrated or returned to this OCP.`,
      );
    }

    // The dummy cluster does not exist, so OCP must reject it. Any other reason than those above means that
    // the call got past the permission check.
    if (error.outcome === 'rejected' && detail !== undefined && kind !== 'not-found') {
      return { kind: 'passed' };
    }

    // Only a rejection by OCP can be about the role. A gateway, for example, may allow nothing but reads.
    if (error.outcome !== 'rejected') return { kind: 'skipped', message: error.message };
  }
  return {
    kind: 'skipped',
    message: "OCP gave no clear response. Make sure that Moveout's OCP user has the role ADMIN or ORG_ADMIN.",
  };
}

/**
 * Performs the reads that a migration needs, on one cluster per OceanBase version.
 *
 * @returns A message for each distinct problem.
 */
export async function findReadProblems(
  client: OcpClient,
  { canBeTarget } = { canBeTarget: true },
): Promise<readonly string[]> {
  const problems = new Set<string>();

  // A failed read becomes a problem and resolves to undefined, so that the other reads are still tried.
  const tryRead = <T>(read: Promise<T>): Promise<T | undefined> =>
    read.catch((error: unknown) => {
      if (!(error instanceof OperationalError)) throw error;
      problems.add(formatError(error));
      return undefined;
    });

  const clusters = (await tryRead(listManagedClusters(client))) ?? [];
  const [hostOptions] = await Promise.all([
    // Only a takeover needs SSH credentials and host types.
    canBeTarget ? tryRead(client.fetchHostOptions()) : undefined,
    tryRead(client.fetchResources()),
  ]);
  if (hostOptions !== undefined && hostOptions.credentials === undefined) {
    problems.add(
      "OCP did not list its SSH credentials. Check that Moveout's OCP user can read /api/v2/profiles/me/credentials.",
    );
  }

  const probeCluster = async (id: number) => {
    await tryRead(client.fetchCluster(id));

    const tasks = (await tryRead(client.listTasks(id))) ?? [];
    if (tasks.some(({ state }) => state === 'unknown')) {
      problems.add(
        'OCP reported a task status that Moveout does not recognize (/api/v2/tasks/instances, status).',
      );
    }

    const backups = await tryRead(client.fetchBackups(id));
    const parseError = backups?.parseError;
    if (parseError !== undefined) problems.add(`Moveout could not read a backup strategy: ${parseError}`);
  };

  const clusterIdByVersion = new Map(clusters.map((cluster) => [cluster.obVersion, cluster.id]));
  await Promise.all([...clusterIdByVersion.values()].map(probeCluster));
  return [...problems];
}
