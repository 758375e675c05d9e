/** The checks of `/healthz`, and the server that answers it. */

import type { Config } from '../config/config.ts';
import type { EngineContext } from '../engine/context.ts';
import type { createMetrics } from '../observability/metrics.ts';
import type { HealthCheck } from '../observability/server.ts';
import { CheckFailedError } from '../ports/errors.ts';
import type { SocketMonitor } from '../slack/app.ts';
import { createInvalidTokenError, isTokenError, wrapSlackError } from '../slack/client/errors.ts';
import type { SlackClients } from '../slack/client/web-client.ts';
import type { SlackContext } from '../slack/context.ts';
import { createRenderContext } from '../slack/messages/render-context.ts';
import { formatRequestStatus, listPersistentWarnings } from '../slack/messages/status.ts';
import { getStallTime } from '../slack/thread/alerts.ts';
import { probeStorage } from '../storage/backends/backend.ts';
import type { StorageHandle } from '../storage/storage.ts';

type MetricsRecorder = Pick<ReturnType<typeof createMetrics>, 'timeCall' | 'registerRequestGauge'>;

const NOOP_METRICS: MetricsRecorder = {
  timeCall: (_to, _call, make) => make(),
  registerRequestGauge: () => undefined,
};

/** Serves health from the first moment, also while another Moveout works. Others add their checks. */
export async function startMonitoring(
  { metricsPort: port, metricsHost: host }: Config,
  { backend: files, lease }: Pick<StorageHandle, 'backend' | 'lease'>,
  { log, internalErrors }: Pick<EngineContext, 'log' | 'internalErrors'>,
  healthCacheMs: number,
) {
  const look = () => (lease.isHeld() ? probeStorage(files) : files.list('active'));
  const checks: HealthCheck[] = [{ name: 'store', isCritical: true, run: look }];
  if (port === undefined) return { metrics: NOOP_METRICS, checks, close: () => undefined };
  // Loaded only for those who read them.
  const { createMetrics } = await import('../observability/metrics.ts');
  const { startMonitorServer } = await import('../observability/server.ts');
  const metrics = createMetrics();
  const onInternalError = (error: unknown) => internalErrors.report('monitoring', error);
  const served = {
    host,
    port,
    registry: metrics.registry,
    isLeader: lease.isHeld,
    checks,
    healthCacheMs,
    onInternalError,
  };
  const { url, close } = await startMonitorServer(served);
  log.info('health and metrics are served', { url });
  return { metrics, checks, close };
}

export function createHealthChecks(
  { engine: world, clients }: Pick<SlackContext, 'engine' | 'clients'>,
  damaged: ReadonlySet<string>,
  connections: SocketMonitor,
) {
  return [
    { name: 'slack', isCritical: true, run: () => assertSlackConnected(clients, connections) },
    { name: 'runs', isCritical: true, run: () => assertNoStalledRequests(world, damaged) },
    { name: 'internal errors', isCritical: true, run: () => assertNoInternalError(world) },
    ...world.ocps.map((ocp) => ({
      name: `ocp ${ocp.name}`,
      isCritical: false,
      run: () => ocp.listClusters(),
    })),
  ];
}

async function assertNoInternalError({
  internalErrors,
}: Pick<EngineContext, 'internalErrors'>): Promise<void> {
  if (internalErrors.isRecent())
    throw new CheckFailedError('An internal error occurred recently. Check the log.');
}

/** The connection outlives a bot token that was revoked. */
async function assertSlackConnected(
  { interactive }: SlackClients,
  connections: SocketMonitor,
): Promise<void> {
  await connections.assertConnected();
  await interactive.auth.test().catch((error: unknown) => {
    throw isTokenError(error) ? createInvalidTokenError('SLACK_BOT_TOKEN', error) : wrapSlackError(error);
  });
}

/** Throws when a request cannot be read, has stopped until people decide, or has a lasting warning. */
async function assertNoStalledRequests(world: EngineContext, damaged: ReadonlySet<string>): Promise<void> {
  const about = createRenderContext(world);
  const stuck = (await world.requestStore.listActive()).flatMap(({ request }) => {
    if (getStallTime(request) === undefined && listPersistentWarnings(request, about).length === 0) return [];
    const { headline, lines, details: more } = formatRequestStatus(request, about);
    return [[`${request.id}:`, headline, ...lines, ...more].join(' ')];
  });
  if (damaged.size + stuck.length > 0) throw new CheckFailedError([...damaged, ...stuck].join('\n'));
}
