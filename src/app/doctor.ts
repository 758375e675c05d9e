/** The one list of checks that `moveout doctor` runs in a terminal, and `/moveout doctor` in Slack. */
import pTimeout from 'p-timeout';
import type { Config } from '../config/config.ts';
import { isLoopback, tryParseUrl } from '../config/env.ts';
import { isMovedOut } from '../domain/cluster/cluster.ts';
import { checkTakeoverPermission } from '../engine/takeover/precheck.ts';
import {
  type CheckOutcome,
  createSkippedCheck,
  type DiagnosticCheck,
  runChecks,
} from '../lib/diagnostics.ts';
import { formatError } from '../lib/errors.ts';
import { formatLoginAdvice } from '../ocp/errors.ts';
import { getOcpSettingName } from '../ocp/http/connection.ts';
import { CheckFailedError, OperationalError } from '../ports/errors.ts';
import { type OcpClient, OcpError } from '../ports/ocp-client.ts';
import type { Logger } from '../ports/runtime.ts';
import type { StorageBackend } from '../ports/storage.ts';
import type { SocketMonitor } from '../slack/app.ts';
import { formatPlainFailure } from '../slack/messages/failures.ts';
import { createSlackChecks, logFailedChecks, type SlackCheckOptions } from './slack-checks.ts';
import { createStorageChecks } from './storage-checks.ts';

export interface DiagnosticOptions {
  readonly config: Pick<Config, 'admins' | 'approvers' | 'requesters' | 'data' | 'ocps' | 'isPractice'>;
  /** Undefined if Slack is simulated and the simulator is not running. */
  readonly slack: Omit<SlackCheckOptions, 'config'> | undefined;
  /** Undefined if the data is temporary and does not exist yet. */
  readonly backend: StorageBackend | undefined;
  readonly ocps: readonly OcpClient[];
  /** Set in the process that holds the lease and the connection. Elsewhere, checks that need them are skipped. */
  readonly leader: Pick<SocketMonitor, 'assertSoleInstance'> | undefined;
}

export function createDiagnosticChecks(options: DiagnosticOptions): DiagnosticCheck[] {
  const { config, slack, backend, ocps, leader } = options;
  return [
    ...(slack === undefined
      ? [createSkippedCheck('Slack', 'No Slack tokens are set, so Slack is simulated.')]
      : [...createSlackChecks({ ...slack, config }), createConnectionCheck(leader)]),
    ...(backend === undefined
      ? [
          createSkippedCheck(
            'Storage',
            'The demo and practice mode use a new temporary directory at each start.',
          ),
        ]
      : createStorageChecks(backend, leader !== undefined)),
    ...listEndpoints(config)
      .filter(({ url }) => isUnencrypted(url))
      .map(({ label }) =>
        createMembersOnlyCheck(`Connection to ${label}`, async () => ({
          kind: 'passed',
          message: NO_TLS_HINT,
          isWarning: true,
        })),
      ),
    ...ocps.map((ocp) => ({
      ...createMembersOnlyCheck(`OCP ${ocp.name}`, () => checkOcp(ocp, options)),
      addressSettings: getOcpSettingName(ocp.name, 'URL'),
    })),
    ...(ocps.length > 1 && config.isPractice
      ? [createSkippedCheck('Permission to take over clusters', 'Practice mode only reads your OCPs.')]
      : []),
  ];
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
  const checks = ocps.map(
    (ocp): DiagnosticCheck => ({
      name: `OCP ${ocp.name}`,
      addressSettings: getOcpSettingName(ocp.name, 'URL'),
      run: () => ocp.listClusters().then(() => ({ kind: 'passed' })),
    }),
  );
  const results = await runChecks(checks, (error) =>
    error instanceof OcpError ? formatPlainFailure(error.failure) : formatError(error),
  );
  if (!shutdown.aborted) logFailedChecks(results, log);
}

function createConnectionCheck(leader: DiagnosticOptions['leader']): DiagnosticCheck {
  const name = 'Slack connection';
  if (leader === undefined)
    return createSkippedCheck(
      name,
      'A second Socket Mode connection would take clicks from a running Moveout. Run /moveout doctor in Slack.',
    );
  return { name, run: () => leader.assertSoleInstance().then(() => ({ kind: 'passed' })) };
}

async function checkOcp(ocp: OcpClient, options: DiagnosticOptions): Promise<CheckOutcome> {
  // If the first read fails, the others are not tried: they would repeat its error, and may lock the account.
  const clusters = await ocp.listClusters().catch((error: unknown) => {
    throw error instanceof OcpError
      ? new CheckFailedError(describeOcpError(ocp.name, error, options))
      : error;
  });
  const problems = [...(await probeOcpReads(ocp))];
  const shouldCheckTakeover = options.ocps.length > 1 && !options.config.isPractice;
  // The check makes OCP contact a nonexistent cluster, which can be slow, so a timeout is not reported.
  const permissionProblem =
    shouldCheckTakeover &&
    (await pTimeout(checkTakeoverPermission(ocp), { milliseconds: 4_000, message: false }));
  if (permissionProblem)
    problems.push(
      `${permissionProblem} Without this permission, no cluster can be migrated or returned to this OCP.`,
    );
  if (problems.length > 0) throw new CheckFailedError(problems.join(' '));
  return { kind: 'passed', message: clusters.length === 0 ? NO_CLUSTERS_HINT : undefined };
}

/** Only the running bot waits before its next login, so in a terminal the message must not say so. */
function describeOcpError(
  name: string,
  { failure }: OcpError,
  { config, leader }: DiagnosticOptions,
): string {
  const connection = config.ocps.find((ocp) => ocp.name === name);
  if (failure.kind !== 'login-rejected' || leader !== undefined || connection === undefined)
    return formatPlainFailure(failure);
  return formatPlainFailure({ ...failure, message: formatLoginAdvice(connection) });
}

function createMembersOnlyCheck(name: string, run: DiagnosticCheck['run']): DiagnosticCheck {
  return { name, isMembersOnly: true, run };
}

const NO_CLUSTERS_HINT =
  "This OCP lists no clusters. If it has any, give Moveout's OCP user permission to view them.";
const NO_TLS_HINT =
  'This connection does not use TLS, so others on the network can read or alter the traffic. Use https for an OCP, or the ssl option for a database.';

function listEndpoints({ ocps, data }: Pick<Config, 'data' | 'ocps'>) {
  const database = tryParseUrl(data);
  return [
    ...ocps.map(({ name, url }) => ({ label: `OCP ${name}`, url })),
    ...(database === undefined ? [] : [{ label: 'the database', url: database }]),
  ];
}

/** Whether the URL reaches another machine without TLS. */
function isUnencrypted({ protocol, hostname, search }: URL): boolean {
  return protocol !== 'https:' && !search.startsWith('?ssl=') && !isLoopback(hostname);
}

/**
 * Performs the reads that a migration needs, on one cluster per OceanBase version.
 *
 * @returns A message for each distinct problem.
 */
export async function probeOcpReads(ocp: OcpClient): Promise<readonly string[]> {
  const problems = new Set<string>();
  const tryRead = <T>(read: Promise<T>): Promise<T | undefined> =>
    read.catch((error: unknown) => {
      if (!(error instanceof OperationalError)) throw error;
      problems.add(formatError(error));
      return undefined;
    });
  const clusters = ((await tryRead(ocp.listClusters())) ?? []).filter((cluster) => !isMovedOut(cluster));
  const hostOptions = await tryRead(ocp.fetchHostOptions());
  if (hostOptions !== undefined && hostOptions.credentials === undefined)
    problems.add(
      "OCP did not list its SSH credentials. Check that Moveout's OCP user can read /api/v2/profiles/me/credentials.",
    );
  const probeCluster = async (id: number) => {
    await tryRead(ocp.fetchCluster(id));
    const tasks = (await tryRead(ocp.listTasks(id))) ?? [];
    if (tasks.some(({ state }) => state === 'unknown'))
      problems.add(
        'OCP reported a task status that Moveout does not recognize (/api/v2/tasks/instances, status).',
      );
    const { parseError } = (await tryRead(ocp.fetchBackups(id))) ?? {};
    if (parseError !== undefined) problems.add(`Moveout could not read a backup strategy: ${parseError}`);
  };
  const clusterIdByVersion = new Map(clusters.map((cluster) => [cluster.obVersion, cluster.id]));
  await Promise.all([...clusterIdByVersion.values()].map(probeCluster));
  return [...problems];
}
