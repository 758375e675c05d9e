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
      name: 'Permissions in Slack',
      async run() {
        const { response_metadata } = await client.auth.test();
        const grantedScopes = response_metadata?.scopes;
        const missingScopes = REQUIRED_SCOPES.filter((scope) => grantedScopes?.includes(scope) === false);
        if (missingScopes.length === 0) return undefined;
        throw new CheckFailedError(
          `Missing: ${missingScopes.join(', ')}. Install the app again with manifest.yml.`,
        );
      },
    },
    { name: 'Slack app', run: options.socketMonitor.assertSoleInstance },
    {
      name: 'Channel of the cards',
      async run() {
        const { channel: info } = await client.conversations.info({ channel });
        if (info?.is_archived === true)
          throw new CheckFailedError(`${channel} is archived. Set another MOVEOUT_CHANNEL.`);
        if (info?.is_member !== true)
          throw new CheckFailedError(`Moveout is not in ${channel}. Type /invite @Moveout there.`);
        return config.approvers === undefined && info.is_private !== true ? PUBLIC_CHANNEL_HINT : undefined;
      },
    },
    createMembersOnlyCheck(`Data in ${backend.location}`, async () => {
      await probeStorage(backend);
      const { problems } = await verifyRequests(backend);
      if (problems.length > 0) throw new CheckFailedError(problems.join(' '));
      return undefined;
    }),
    ...listEndpoints(config)
      .filter(({ url }) => isUnencrypted(url))
      .map(({ label }) => createMembersOnlyCheck(`Address of ${label}`, async () => NO_TLS_HINT)),
    ...(ocpConnections.exportHints ?? []).map(({ ocp, run }) =>
      createMembersOnlyCheck(`Credentials of OCP ${ocp}`, run),
    ),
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
          problems.push(`${permissionProblem} Without it no cluster can move there, nor back.`);
        if (problems.length > 0) throw new CheckFailedError(problems.join(' '));
        const isEmpty = (await ocp.listClusters()).length === 0;
        return isEmpty ? 'It lists no cluster. If it has some, its user may not see them.' : undefined;
      }),
    ),
  ];
}

function createMembersOnlyCheck(name: string, run: DiagnosticCheck['run']): DiagnosticCheck {
  return { name, isMembersOnly: true, run };
}

const PUBLIC_CHANNEL_HINT =
  'Everybody can join it, and then approve. Set MOVEOUT_APPROVERS, and only those people can.';
const NO_TLS_HINT =
  'Moveout calls it without TLS: others on the network can read and change what is sent. Use https, or ssl for a database.';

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
    problems.add('It does not tell its SSH credentials: /api/v2/profiles/me/credentials.');
  const probeCluster = async (id: number) => {
    await tryRead(ocp.fetchCluster(id));
    const tasks = (await tryRead(ocp.listTasks(id))) ?? [];
    if (tasks.some(({ state }) => state === 'unknown'))
      problems.add('A task has a status that is not known: /api/v2/tasks/instances, status.');
    const { parseError } = (await tryRead(ocp.fetchBackups(id))) ?? {};
    if (parseError !== undefined) problems.add(`A backup strategy cannot be read: ${parseError}`);
  };
  const clusterIdByVersion = new Map(clusters.map((cluster) => [cluster.obVersion, cluster.id]));
  await Promise.all([...clusterIdByVersion.values()].map(probeCluster));
  return [...problems];
}

const READ_SCOPES = ['users:read', 'usergroups:read', 'channels:read', 'groups:read'];
/** The OAuth scopes that the bot token needs. They must match `manifest.yml`. */
export const REQUIRED_SCOPES = ['chat:write', 'commands', ...READ_SCOPES, 'im:write', 'files:write'];
