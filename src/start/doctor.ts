/** The checks of `/moveout doctor`. */
import pTimeout from 'p-timeout';
import { isMovedOut } from '../request/cluster.ts';
import { reasonOf } from '../request/sentence.ts';
import { CheckFailedError, OperationalError } from '../run/errors.ts';
import type { Ocp } from '../run/ocp-port.ts';
import { whyNoTakeOvers } from '../run/precheck.ts';
import type { Config } from '../settings/config.ts';
import { isLoopback, urlOf } from '../settings/environment.ts';
import type { Checkup } from '../slack/bot.ts';
import type { Connections } from '../slack/connection/app.ts';
import type { SlackClients } from '../slack/connection/clients.ts';
import { type Files, probeFiles } from '../store/files.ts';
import { verifyRequests } from '../store/requests.ts';
import type { OpenedOcps } from './open-ocps.ts';

export function checkupsOf(parts: {
  readonly clients: SlackClients;
  readonly channel: string;
  readonly files: Files;
  readonly opened: OpenedOcps;
  readonly connections: Connections;
  readonly config: Pick<Config, 'approvers' | 'data' | 'ocps' | 'isPractice'>;
}): Checkup[] {
  const { channel, files, opened, config } = parts;
  const client = parts.clients.interactive;
  return [
    {
      about: 'Permissions in Slack',
      async look() {
        const { response_metadata } = await client.auth.test();
        const granted = response_metadata?.scopes;
        const missing = SCOPES.filter((scope) => granted?.includes(scope) === false);
        if (missing.length === 0) return undefined;
        throw new CheckFailedError(
          `Missing: ${missing.join(', ')}. Install the app again with manifest.yml.`,
        );
      },
    },
    { about: 'Slack app', look: parts.connections.requireNoOther },
    {
      about: 'Channel of the cards',
      async look() {
        const { channel: found } = await client.conversations.info({ channel });
        if (found?.is_archived === true)
          throw new CheckFailedError(`${channel} is archived. Set another MOVEOUT_CHANNEL.`);
        if (found?.is_member !== true)
          throw new CheckFailedError(`Moveout is not in ${channel}. Type /invite @Moveout there.`);
        return config.approvers === undefined && found.is_private !== true ? EVERYBODY_APPROVES : undefined;
      },
    },
    forMembers(`Data in ${files.place}`, async () => {
      await probeFiles(files);
      const { faults } = await verifyRequests(files);
      if (faults.length > 0) throw new CheckFailedError(faults.join(' '));
      return undefined;
    }),
    ...addressesIn(config)
      .filter(({ url }) => isInClear(url))
      .map(({ whose }) => forMembers(`Address of ${whose}`, async () => IN_CLEAR)),
    ...(opened.exportHints ?? []).map(({ ocp, look }) => forMembers(`Credentials of OCP ${ocp}`, look)),
    ...opened.ocps.map((ocp) =>
      forMembers(`OCP ${ocp.name}`, async () => {
        const faults = [...(await faultsOfReading(ocp))];
        // Not in practice: a copy lets Moveout take clusters over, even if the real OCP would refuse.
        const isTried = opened.ocps.length > 1 && !config.isPractice;
        // OCP then looks for a cluster where none is, which may take long. Without an answer in time, nothing is reported.
        const why = isTried && (await pTimeout(whyNoTakeOvers(ocp), { milliseconds: 4_000, message: false }));
        if (why) faults.push(`${why} Without it no cluster can move there, nor back.`);
        if (faults.length > 0) throw new CheckFailedError(faults.join(' '));
        const isEmpty = (await ocp.listClusters()).length === 0;
        return isEmpty ? 'It lists no cluster. If it has some, its user may not see them.' : undefined;
      }),
    ),
  ];
}

function forMembers(about: string, look: Checkup['look']): Checkup {
  return { about, isForMembers: true, look };
}

const EVERYBODY_APPROVES =
  'Everybody can join it, and then approve. Set MOVEOUT_APPROVERS, and only those people can.';
const IN_CLEAR =
  'Moveout calls it without TLS: others on the network can read and change what is sent. Use https, or ssl for a database.';

function addressesIn({ ocps, data }: Pick<Config, 'data' | 'ocps'>) {
  const database = urlOf(data);
  return [
    ...ocps.map(({ name, url }) => ({ whose: `OCP ${name}`, url })),
    ...(database === undefined ? [] : [{ whose: 'the database', url: database }]),
  ];
}

/** To another machine, without TLS. */
function isInClear({ protocol, hostname, search }: URL): boolean {
  return protocol !== 'https:' && !search.startsWith('?ssl=') && !isLoopback(hostname);
}

/** Reads all that a move reads, for one cluster of each OceanBase version; gives what went wrong, each once. */
export async function faultsOfReading(ocp: Ocp): Promise<readonly string[]> {
  const faults = new Set<string>();
  const tried = <T>(read: Promise<T>): Promise<T | undefined> =>
    read.catch((error: unknown) => {
      if (!(error instanceof OperationalError)) throw error;
      faults.add(reasonOf(error));
      return undefined;
    });
  const clusters = ((await tried(ocp.listClusters())) ?? []).filter((one) => !isMovedOut(one));
  const choices = await tried(ocp.hostChoices());
  if (choices !== undefined && choices.credentials === undefined)
    faults.add('It does not tell its SSH credentials: /api/v2/profiles/me/credentials.');
  const examine = async (id: number) => {
    await tried(ocp.readCluster(id));
    const tasks = (await tried(ocp.tasksOf(id))) ?? [];
    if (tasks.some(({ state }) => state === 'unknown'))
      faults.add('A task has a status that is not known: /api/v2/tasks/instances, status.');
    const { fault } = (await tried(ocp.readBackups(id))) ?? {};
    if (fault !== undefined) faults.add(`A backup strategy cannot be read: ${fault}`);
  };
  const samples = new Map(clusters.map((one) => [one.obVersion, one.id]));
  await Promise.all([...samples.values()].map(examine));
  return [...faults];
}

const READ = ['users:read', 'usergroups:read', 'channels:read', 'groups:read'];
export const SCOPES = ['chat:write', 'commands', ...READ, 'im:write', 'files:write'];
