/** The checks of `/moveout doctor`. */
import pTimeout from 'p-timeout';
import type { Config } from '../config/config.ts';
import { isLoopback, tryParseUrl } from '../config/env.ts';
import { isMovedOut } from '../domain/cluster/cluster.ts';
import { checkTakeoverPermission } from '../engine/takeover/precheck.ts';
import { formatError } from '../lib/errors.ts';
import { CheckFailedError, OperationalError } from '../ports/errors.ts';
import type { OcpClient } from '../ports/ocp-client.ts';
import type { StorageBackend } from '../ports/storage.ts';
import type { SocketMonitor } from '../slack/app.ts';
import type { SlackClients } from '../slack/client/web-client.ts';
import type { DiagnosticCheck } from '../slack/context.ts';
import { probeStorage } from '../storage/backends/backend.ts';
import { verifyRequests } from '../storage/request-store.ts';
import type { OcpClientPool } from './ocp-factory.ts';

/** Creates the checks that `/moveout doctor` runs against Slack, storage and each OCP. */
export function createDiagnosticChecks(options: {
  readonly clients: SlackClients;
  readonly channel: string;
  readonly backend: StorageBackend;
  readonly ocpConnections: OcpClientPool;
  readonly socketMonitor: SocketMonitor;
  readonly config: Pick<Config, 'approvers' | 'data' | 'ocps' | 'isPractice'>;
}): DiagnosticCheck[] {
  const { channel, backend, ocpConnections, config } = options;
  const client = options.clients.interactive;
  return [
    {
      name: 'Slack permissions',
      async run() {
        const { response_metadata } = await client.auth.test();
        const grantedScopes = response_metadata?.scopes;
        const missingScopes = REQUIRED_SCOPES.filter((scope) => grantedScopes?.includes(scope) === false);
        if (missingScopes.length === 0) return undefined;
        throw new CheckFailedError(
          `The Slack app is missing these scopes: ${missingScopes.join(', ')}. Update it with manifest.yml and reinstall it.`,
        );
      },
    },
    { name: 'Slack app', run: options.socketMonitor.assertSoleInstance },
    {
      name: 'Slack channel',
      async run() {
        const { channel: info } = await client.conversations.info({ channel });
        if (info?.is_archived === true)
          throw new CheckFailedError(
            `Channel ${channel} is archived. Set MOVEOUT_CHANNEL to another channel.`,
          );
        if (info?.is_member !== true)
          throw new CheckFailedError(
            `Moveout is not a member of channel ${channel}. Run /invite @Moveout in that channel.`,
          );
        return config.approvers === undefined && info.is_private !== true ? PUBLIC_CHANNEL_HINT : undefined;
      },
    },
    createMembersOnlyCheck(`Storage (${backend.location})`, async () => {
      await probeStorage(backend);
      const { problems } = await verifyRequests(backend);
      if (problems.length > 0) throw new CheckFailedError(problems.join(' '));
      return undefined;
    }),
    ...listEndpoints(config)
      .filter(({ url }) => isUnencrypted(url))
      .map(({ label }) => createMembersOnlyCheck(`Connection to ${label}`, async () => NO_TLS_HINT)),
    ...ocpConnections.ocps.map((ocp) =>
      createMembersOnlyCheck(`OCP ${ocp.name}`, async () => {
        const problems = [...(await probeOcpReads(ocp))];
        // Practice mode skips this check, because a sandbox allows takeovers that the real OCP might reject.
        const canCheckTakeover = ocpConnections.ocps.length > 1 && !config.isPractice;
        // The check makes OCP contact a nonexistent cluster, which can be slow, so a timeout is not reported.
        const permissionProblem =
          canCheckTakeover &&
          (await pTimeout(checkTakeoverPermission(ocp), { milliseconds: 4_000, message: false }));
        if (permissionProblem)
          problems.push(
            `${permissionProblem} Without this permission, no cluster can be migrated or returned to this OCP.`,
          );
        if (problems.length > 0) throw new CheckFailedError(problems.join(' '));
        const isEmpty = (await ocp.listClusters()).length === 0;
        return isEmpty
          ? "This OCP lists no clusters. If it has any, give Moveout's OCP user permission to view them."
          : undefined;
      }),
    ),
  ];
}

function createMembersOnlyCheck(name: string, run: DiagnosticCheck['run']): DiagnosticCheck {
  return { name, isMembersOnly: true, run };
}

const PUBLIC_CHANNEL_HINT =
  'The channel is public, so anyone can join it and approve requests. Set MOVEOUT_APPROVERS to restrict who can approve.';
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

const READ_SCOPES = ['users:read', 'usergroups:read', 'channels:read', 'groups:read'];
/** The OAuth scopes that the bot token needs. They must match `manifest.yml`. */
export const REQUIRED_SCOPES = ['chat:write', 'commands', ...READ_SCOPES, 'im:write', 'files:write'];
