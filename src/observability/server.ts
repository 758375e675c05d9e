/** Serves health, status and metrics over HTTP. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { isIPv6 } from 'node:net';
import pTimeout from 'p-timeout';
import { prometheusContentType } from 'prom-client';
import type { StatusReport } from '../domain/status/report.ts';
import { cacheByKey } from '../lib/cache.ts';
import { formatError, formatSystemError } from '../lib/errors.ts';
import { CheckFailedError, OperationalError, SetupError } from '../ports/errors.ts';

/** One check behind `/healthz`. It fails if `run` rejects or takes more than two seconds. */
export interface HealthCheck {
  readonly name: string;
  /** Whether a failure makes `/healthz` respond with 503. Other failures only make the status "degraded". */
  readonly isCritical: boolean;
  run(): Promise<unknown>;
}

interface MonitorServerOptions {
  readonly host: string;
  readonly port: number;
  readonly checks: readonly HealthCheck[];
  readonly monitorCacheMs: number;
  isLeader(): boolean;
  /** Loads the body of `/status`; `undefined` on a standby process, and until startup has finished. */
  loadReport(): Promise<StatusReport | undefined>;
  onInternalError(error: unknown): void;
  renderMetrics(report: StatusReport | undefined): Promise<string>;
}

interface MonitorServer {
  /** The server's address, with the port that was actually bound. */
  readonly url: string;
  close(): Promise<void>;
}

interface MonitorResponse {
  readonly status: number;
  readonly body: string;
  readonly contentType?: string;
}

const PATHS = ['/livez', '/healthz', '/status', '/metrics'];

/**
 * Starts an HTTP server for `/livez`, `/healthz`, `/status` and `/metrics`.
 *
 * @throws {SetupError} If it cannot listen on the address.
 */
export async function startMonitorServer(options: MonitorServerOptions): Promise<MonitorServer> {
  const { host, port, monitorCacheMs } = options;

  // Failures are cached too, so that no number of requests adds to the load on the storage.
  const loadCached = cacheByKey(monitorCacheMs, (path) =>
    loadResponse(options, path).catch((error: unknown): MonitorResponse => {
      options.onInternalError(error);
      return { status: 500, body: 'failed\n' };
    }),
  );

  const server = createServer((request, response) => {
    // Unknown paths share one key, which bounds the cache.
    const path = PATHS.find((known) => known === request.url?.split('?')[0]) ?? '';
    void loadCached(path).then(({ status, body, contentType = 'text/plain' }) =>
      response.writeHead(status, { 'content-type': contentType, 'cache-control': 'no-store' }).end(body),
    );
  });
  // Pipelined requests would pile up in memory behind a slow response.
  server.maxRequestsPerSocket = 1;

  // Without a host, Node.js listens on `::` for IPv6 and IPv4, or on 0.0.0.0 if the kernel has no IPv6.
  server.listen(port, host === '::' ? undefined : host);
  const urlHost = isIPv6(host) ? `[${host}]` : host;
  await once(server, 'listening').catch((error: unknown) => {
    throw createListenError(`${urlHost}:${port}`, error);
  });

  // For port 0, the system has picked a free one.
  const address = server.address();
  const boundPort = typeof address === 'object' && address !== null ? address.port : port;
  return {
    url: `http://${urlHost}:${boundPort}`,
    close: async () => {
      server.close();
      server.closeAllConnections();
    },
  };
}

async function loadResponse(options: MonitorServerOptions, path: string): Promise<MonitorResponse> {
  // Probes use this path. A failing OCP or migration must not restart the process, which is needed most then.
  if (path === '/livez') return { status: 200, body: 'alive\n' };

  if (path === '/metrics') {
    const body = await options.renderMetrics(await options.loadReport());
    return { status: 200, body, contentType: prometheusContentType };
  }

  if (path === '/status') {
    const report = await options.loadReport();
    return report === undefined ? toJsonResponse(503, { error: 'not-leader' }) : toJsonResponse(200, report);
  }

  if (path === '/healthz') {
    const health = await runHealthChecks(options);
    return toJsonResponse(health.status === 'failing' ? 503 : 200, health);
  }

  return { status: 404, body: 'GET /livez, /healthz, /status or /metrics\n' };
}

function toJsonResponse(status: number, body: object): MonitorResponse {
  return { status, body: `${JSON.stringify(body, undefined, 2)}\n`, contentType: 'application/json' };
}

/** Runs all checks and returns the body of `/healthz`, where `faults` maps each failed check to its reason. */
async function runHealthChecks(options: MonitorServerOptions) {
  const isLeader = options.isLeader();
  const faults: Record<string, string> = {};
  let isFailing = false;

  const runCheck = async ({ name, isCritical, run }: HealthCheck) => {
    try {
      await pTimeout(run(), {
        milliseconds: 2_000,
        message: new CheckFailedError('No response within 2 seconds.'),
      });
    } catch (error) {
      // A bug's message goes only to the log. A bug also fails the whole response, even in a check that is not
      // critical.
      const isInternal = !(error instanceof OperationalError);
      if (isInternal) options.onInternalError(error);
      faults[name] = isInternal ? 'An internal error occurred. Check the log.' : formatError(error);
      if (isCritical || isInternal) isFailing = true;
    }
  };
  await Promise.all(options.checks.map(runCheck));

  if (isFailing) return { status: 'failing', faults };
  if (Object.keys(faults).length > 0) return { status: 'degraded', faults };
  return { status: isLeader ? 'ok' : 'waiting', faults };
}

function createListenError(address: string, cause: unknown): SetupError {
  return new SetupError(
    `The monitoring server cannot listen on ${address}: ${formatSystemError(cause)}. Unless Moveout is already running, set MOVEOUT_METRICS_PORT to a free port above 1023, and MOVEOUT_METRICS_HOST to an address of this machine.`,
    { cause },
  );
}
