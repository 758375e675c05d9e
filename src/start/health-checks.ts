/** The checks of `/healthz`, and the server that answers it. */
import type { createMetrics } from '../monitoring/metrics.ts';
import type { HealthCheck } from '../monitoring/monitor-server.ts';
import { CheckFailedError } from '../run/errors.ts';
import type { World } from '../run/world.ts';
import type { Config } from '../settings/config.ts';
import type { Bot } from '../slack/bot.ts';
import type { Connections } from '../slack/connection/app.ts';
import {
  isTokenFault,
  refusedToken,
  type SlackClients,
  wrapSlackError,
} from '../slack/connection/clients.ts';
import { stoppedSince } from '../slack/thread/alarms.ts';
import { describe, lastingWarnings } from '../slack/words/card-text.ts';
import { aboutNow } from '../slack/words/time.ts';
import { probeFiles } from '../store/files.ts';
import type { Data } from '../store/open-data.ts';

type Metrics = Pick<ReturnType<typeof createMetrics>, 'timed' | 'countRequests'>;

const NO_METRICS: Metrics = { timed: (_to, _call, make) => make(), countRequests: () => undefined };

/** Serves health from the first moment, also while another Moveout works. Others add their checks. */
export async function openMonitor(
  { metricsPort: port, metricsHost: host }: Config,
  { files, lease }: Pick<Data, 'files' | 'lease'>,
  { log, internalErrors }: Pick<World, 'log' | 'internalErrors'>,
  keepMs: number,
) {
  const look = () => (lease.isOurs() ? probeFiles(files) : files.names('active'));
  const checks: HealthCheck[] = [{ name: 'store', isVital: true, look }];
  if (port === undefined) return { metrics: NO_METRICS, checks, close: () => undefined };
  // Loaded only for those who read them.
  const { createMetrics } = await import('../monitoring/metrics.ts');
  const { serveMonitor } = await import('../monitoring/monitor-server.ts');
  const metrics = createMetrics();
  const onInternalError = (error: unknown) => internalErrors.report('monitoring', error);
  const served = {
    host,
    port,
    registry: metrics.registry,
    isAtWork: lease.isOurs,
    checks,
    keepMs,
    onInternalError,
  };
  const { url, close } = await serveMonitor(served);
  log.info('health and metrics are served', { url });
  return { metrics, checks, close };
}

export function healthChecks(
  { world, clients }: Pick<Bot, 'world' | 'clients'>,
  damaged: ReadonlySet<string>,
  connections: Connections,
) {
  return [
    { name: 'slack', isVital: true, look: () => requireSlack(clients, connections) },
    { name: 'runs', isVital: true, look: () => requireNoneStuck(world, damaged) },
    { name: 'internal errors', isVital: true, look: () => requireNoInternalError(world) },
    ...world.ocps.map((ocp) => ({ name: `ocp ${ocp.name}`, isVital: false, look: () => ocp.listClusters() })),
  ];
}

async function requireNoInternalError({ internalErrors }: Pick<World, 'internalErrors'>): Promise<void> {
  if (internalErrors.isRecent())
    throw new CheckFailedError('An internal error occurred recently. Check the log.');
}

/** The connection outlives a bot token that was revoked. */
async function requireSlack({ interactive }: SlackClients, connections: Connections): Promise<void> {
  await connections.requireOwn();
  await interactive.auth.test().catch((error: unknown) => {
    throw isTokenFault(error) ? refusedToken('SLACK_BOT_TOKEN', error) : wrapSlackError(error);
  });
}

/** Throws when a request cannot be read, has stopped until people decide, or has a lasting warning. */
async function requireNoneStuck(world: World, damaged: ReadonlySet<string>): Promise<void> {
  const about = aboutNow(world);
  const stuck = (await world.store.active()).flatMap(({ request }) => {
    if (stoppedSince(request) === undefined && lastingWarnings(request, about).length === 0) return [];
    const { headline, lines, more } = describe(request, about);
    return [[`${request.id}:`, headline, ...lines, ...more].join(' ')];
  });
  if (damaged.size + stuck.length > 0) throw new CheckFailedError([...damaged, ...stuck].join('\n'));
}
