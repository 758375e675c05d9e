/** The health checks behind `/healthz`, and the startup of the monitoring server. */

import type { Config } from '../config/config.ts';
import type { StatusReport } from '../domain/status/report.ts';
import type { EngineContext } from '../engine/context.ts';
import { loadStatusReport, type StatusSources } from '../engine/status-reader.ts';
import type { Metrics } from '../observability/metrics.ts';
import type { HealthCheck } from '../observability/server.ts';
import { CheckFailedError } from '../ports/errors.ts';
import { isTokenError, wrapSlackError } from '../slack/client/errors.ts';
import { createInvalidTokenError } from '../slack/client/setup-advice.ts';
import type { SocketMonitor } from '../slack/client/socket-monitor.ts';
import type { SlackClients } from '../slack/client/web-client.ts';
import { probeStorage } from '../storage/backends/backend.ts';
import type { StorageHandle } from '../storage/storage-handle.ts';

type MetricsRecorder = Pick<Metrics, 'timeCall'>;

const NOOP_METRICS: MetricsRecorder = {
  timeCall: (_service, _call, send) => send(),
};

/** The health and metrics server, or a stand-in that does nothing if no port is configured. */
export interface RunningMonitor {
  readonly metrics: MetricsRecorder;
  /** Only storage is checked at first. The caller adds checks as other components start. */
  readonly checks: HealthCheck[];
  /** Starts reporting the status of requests. Call it once this process is the leader. */
  serveStatus(engine: StatusSources & Pick<EngineContext, 'requestStore'>): void;
  close(): unknown;
}

/** Starts the health and metrics server if a port is configured. It also runs on a standby process. */
export async function startMonitoring(
  { metricsPort: port, metricsHost: host }: Pick<Config, 'metricsPort' | 'metricsHost'>,
  {
    backend,
    lease,
  }: Pick<StorageHandle, 'backend'> & { readonly lease: Pick<StorageHandle['lease'], 'isHeld'> },
  { log, internalErrors }: Pick<EngineContext, 'log' | 'internalErrors'>,
  monitorCacheMs: number,
): Promise<RunningMonitor> {
  // Only the leader may write, so a standby tests the storage with a read.
  const checkStorage = shareWhileRunning<unknown>(() =>
    lease.isHeld() ? probeStorage(backend) : backend.list('active'),
  );
  const checks: HealthCheck[] = [{ name: 'store', isCritical: true, run: checkStorage }];
  if (port === undefined) {
    return { metrics: NOOP_METRICS, checks, serveStatus: () => undefined, close: () => undefined };
  }

  // These modules are loaded lazily, because most installations do not serve metrics.
  const { createMetrics } = await import('../observability/metrics.ts');
  const { startMonitorServer } = await import('../observability/server.ts');
  const metrics = createMetrics();
  const onInternalError = (error: unknown) => internalErrors.report('monitoring', error);

  let loadReport: (() => Promise<StatusReport>) | undefined;
  const serverOptions = {
    host,
    port,
    renderMetrics: metrics.render,
    isLeader: lease.isHeld,
    loadReport: async () => (lease.isHeld() ? loadReport?.() : undefined),
    checks,
    monitorCacheMs,
    onInternalError,
  };
  const { url, close } = await startMonitorServer(serverOptions);
  log.info('serving health and metrics', { url });

  const serveStatus: RunningMonitor['serveStatus'] = (engine) => {
    loadReport = shareWhileRunning(() => loadStatusReport(engine));
  };
  return { metrics, checks, serveStatus, close };
}

/** Lets callers share a running load. On slow storage, loads would otherwise pile up and delay the lease's renewal. */
function shareWhileRunning<T>(load: () => Promise<T>): () => Promise<T> {
  let running: Promise<T> | undefined;
  return () => {
    running ??= load().finally(() => {
      running = undefined;
    });
    return running;
  };
}

/**
 * Creates the leader's health checks. An unreachable OCP only degrades the status; any other failure is
 * critical.
 *
 * @param damagedFiles A message for each stored file that could not be read.
 */
export function createHealthChecks(
  engine: EngineContext,
  clients: SlackClients,
  damagedFiles: ReadonlySet<string>,
  socketMonitor: SocketMonitor,
): HealthCheck[] {
  return [
    { name: 'slack', isCritical: true, run: () => assertSlackConnected(clients, socketMonitor) },
    {
      name: 'runs',
      isCritical: true,
      run: shareWhileRunning(() => assertNoStalledRequests(engine, damagedFiles)),
    },
    { name: 'internal errors', isCritical: true, run: () => assertNoInternalError(engine) },
    ...engine.ocps.map((client) => ({
      name: `ocp ${client.name}`,
      isCritical: false,
      // The cached list keeps health checks from adding many calls.
      run: () => (client.recent ?? client).listClusters(),
    })),
  ];
}

async function assertNoInternalError({
  internalErrors,
}: Pick<EngineContext, 'internalErrors'>): Promise<void> {
  if (internalErrors.isRecent()) {
    throw new CheckFailedError('An internal error occurred recently. Check the log.');
  }
}

/** Also tests the bot token, because the socket stays connected after the token is revoked. */
async function assertSlackConnected(
  { interactive }: SlackClients,
  socketMonitor: SocketMonitor,
): Promise<void> {
  if (!socketMonitor.isConnected()) {
    throw new CheckFailedError(
      'Moveout is not connected to Slack. If this lasts, check the log, the firewall and HTTPS_PROXY.',
    );
  }
  await interactive.auth.test().catch((error: unknown) => {
    throw isTokenError(error) ? createInvalidTokenError('SLACK_BOT_TOKEN', error) : wrapSlackError(error);
  });
}

/** Throws if a request is unreadable, needs an operator or has an unapproved result. Names only codes. */
export async function assertNoStalledRequests(
  engine: EngineContext,
  damagedFiles: ReadonlySet<string>,
): Promise<void> {
  const { requests, followUps } = await loadStatusReport(engine);

  const requestFaults = requests
    .filter(({ isAlerting }) => isAlerting)
    .map(({ id, phase, problems }) => {
      const causes = problems.map(({ code, clusters }) => `${code} (${clusters.join(', ')})`);
      return `${id}: ${causes.join(', ') || phase}`;
    });
  const followUpFaults = followUps
    .filter(({ isAlerting }) => isAlerting)
    .map(({ request, kind, cluster, proxy }) => `${request}: ${kind} (${cluster ?? proxy})`);

  const faults = [...damagedFiles, ...requestFaults, ...followUpFaults];
  if (faults.length > 0) throw new CheckFailedError(faults.join('\n'));
}
