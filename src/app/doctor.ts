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

export function createDiagnosticChecks(parts: {
  readonly clients: SlackClients;
  readonly channel: string;
  readonly backend: StorageBackend;
  readonly ocpConnections: OcpClientPool;
  readonly socketMonitor: SocketMonitor;
  readonly config: Pick<Config, 'approvers' | 'data' | 'ocps' | 'isPractice'>;
}): DiagnosticCheck[] {
  const { channel, backend: files, ocpConnections: opened, config } = parts;
  const client = parts.clients.interactive;
  return [
    {
      name: 'Permissions in Slack',
      async run() {
        const { response_metadata } = await client.auth.test();
        const granted = response_metadata?.scopes;
        const missing = REQUIRED_SCOPES.filter((scope) => granted?.includes(scope) === false);
        if (missing.length === 0) return undefined;
        throw new CheckFailedError(
          `Missing: ${missing.join(', ')}. Install the app again with manifest.yml.`,
        );
      },
    },
    { name: 'Slack app', run: parts.socketMonitor.assertSoleInstance },
    {
      name: 'Channel of the cards',
      async run() {
        const { channel: found } = await client.conversations.info({ channel });
        if (found?.is_archived === true)
          throw new CheckFailedError(`${channel} is archived. Set another MOVEOUT_CHANNEL.`);
        if (found?.is_member !== true)
          throw new CheckFailedError(`Moveout is not in ${channel}. Type /invite @Moveout there.`);
        return config.approvers === undefined && found.is_private !== true ? PUBLIC_CHANNEL_HINT : undefined;
      },
    },
    createMembersOnlyCheck(`Data in ${files.location}`, async () => {
      await probeStorage(files);
      const { faults } = await verifyRequests(files);
      if (faults.length > 0) throw new CheckFailedError(faults.join(' '));
      return undefined;
    }),
    ...listEndpoints(config)
      .filter(({ url }) => isUnencrypted(url))
      .map(({ label: whose }) => createMembersOnlyCheck(`Address of ${whose}`, async () => NO_TLS_HINT)),
    ...(opened.exportHints ?? []).map(({ ocp, run: look }) =>
      createMembersOnlyCheck(`Credentials of OCP ${ocp}`, look),
    ),
    ...opened.ocps.map((ocp) =>
      createMembersOnlyCheck(`OCP ${ocp.name}`, async () => {
        const faults = [...(await probeOcpReads(ocp))];
        // Not in practice: a copy lets Moveout take clusters over, even if the real OCP would refuse.
        const isTried = opened.ocps.length > 1 && !config.isPractice;
        // OCP then looks for a cluster where none is, which may take long. Without an answer in time, nothing is reported.
        const why =
          isTried && (await pTimeout(checkTakeoverPermission(ocp), { milliseconds: 4_000, message: false }));
        if (why) faults.push(`${why} Without it no cluster can move there, nor back.`);
        if (faults.length > 0) throw new CheckFailedError(faults.join(' '));
        const isEmpty = (await ocp.listClusters()).length === 0;
        return isEmpty ? 'It lists no cluster. If it has some, its user may not see them.' : undefined;
      }),
    ),
  ];
}

function createMembersOnlyCheck(about: string, look: DiagnosticCheck['run']): DiagnosticCheck {
  return { name: about, isMembersOnly: true, run: look };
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

/** To another machine, without TLS. */
function isUnencrypted({ protocol, hostname, search }: URL): boolean {
  return protocol !== 'https:' && !search.startsWith('?ssl=') && !isLoopback(hostname);
}

/** Reads all that a move reads, for one cluster of each OceanBase version; gives what went wrong, each once. */
export async function probeOcpReads(ocp: OcpClient): Promise<readonly string[]> {
  const faults = new Set<string>();
  const tried = <T>(read: Promise<T>): Promise<T | undefined> =>
    read.catch((error: unknown) => {
      if (!(error instanceof OperationalError)) throw error;
      faults.add(formatError(error));
      return undefined;
    });
  const clusters = ((await tried(ocp.listClusters())) ?? []).filter((one) => !isMovedOut(one));
  const choices = await tried(ocp.fetchHostOptions());
  if (choices !== undefined && choices.credentials === undefined)
    faults.add('It does not tell its SSH credentials: /api/v2/profiles/me/credentials.');
  const examine = async (id: number) => {
    await tried(ocp.fetchCluster(id));
    const tasks = (await tried(ocp.listTasks(id))) ?? [];
    if (tasks.some(({ state }) => state === 'unknown'))
      faults.add('A task has a status that is not known: /api/v2/tasks/instances, status.');
    const { fault } = (await tried(ocp.fetchBackups(id))) ?? {};
    if (fault !== undefined) faults.add(`A backup strategy cannot be read: ${fault}`);
  };
  const samples = new Map(clusters.map((one) => [one.obVersion, one.id]));
  await Promise.all([...samples.values()].map(examine));
  return [...faults];
}

const READ_SCOPES = ['users:read', 'usergroups:read', 'channels:read', 'groups:read'];
export const REQUIRED_SCOPES = ['chat:write', 'commands', ...READ_SCOPES, 'im:write', 'files:write'];
