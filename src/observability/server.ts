/** Serves health, status and metrics over HTTP. */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import pTimeout from 'p-timeout';
import type { Registry } from 'prom-client';
import type { StatusReport } from '../domain/status/report.ts';
import { cacheResult } from '../lib/cache.ts';
import { formatError, formatSystemError } from '../lib/errors.ts';
import { CheckFailedError, getErrorCode, OperationalError, SetupError } from '../ports/errors.ts';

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
  /** How long the result of `/healthz` is cached. */
  readonly healthCacheMs: number;
  isLeader(): boolean;
  /** Loads the body of `/status`; `undefined` on a standby process, and until startup has finished. */
  loadReport(): Promise<StatusReport | undefined>;
  onInternalError(error: unknown): void;
  readonly registry: Registry;
}

/**
 * Starts an HTTP server for `/livez`, `/healthz`, `/status` and `/metrics`.
 *
 * @throws {SetupError} If it cannot listen on the address.
 */
export async function startMonitorServer(options: MonitorServerOptions) {
  const { host, port, registry, healthCacheMs } = options;
  const fetchHealth = cacheResult(healthCacheMs, () => runHealthChecks(options));
  async function handleRequest(path: string | undefined, response: ServerResponse): Promise<void> {
    // Probes use this path. A failing OCP or migration must not restart the process, which is needed most then.
    if (path === '/livez') return sendResponse(response, 200, 'alive\n');
    if (path === '/metrics')
      return sendResponse(response, 200, await registry.metrics(), registry.contentType);
    if (path === '/status') {
      const report = await options.loadReport();
      return report === undefined
        ? sendJson(response, 503, { error: 'not-leader' })
        : sendJson(response, 200, report);
    }
    if (path !== '/healthz')
      return sendResponse(response, 404, 'GET /livez, /healthz, /status or /metrics\n');
    const health = await fetchHealth();
    sendJson(response, health.status === 'failing' ? 503 : 200, health);
  }
  const server = createServer((request, response) => {
    void handleRequest(request.url?.split('?')[0], response).catch((error: unknown) => {
      options.onInternalError(error);
      sendResponse(response, 500, 'failed\n');
    });
  });
  server.listen(port, host);
  await once(server, 'listening').catch((error: unknown) => {
    throw createListenError(`${host}:${port}`, error);
  });
  const address = server.address();
  const boundPort = typeof address === 'object' && address !== null ? address.port : port;
  return {
    url: `http://${host}:${boundPort}`,
    close: async () => {
      server.close();
      server.closeAllConnections();
    },
  };
}

function sendJson(response: ServerResponse, status: number, body: object): void {
  sendResponse(response, status, `${JSON.stringify(body, undefined, 2)}\n`, 'application/json');
}

function sendResponse(
  response: ServerResponse,
  status: number,
  body: string,
  contentType = 'text/plain',
): void {
  response.writeHead(status, { 'content-type': contentType, 'cache-control': 'no-store' }).end(body);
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
      const isInternal = !(error instanceof OperationalError);
      if (isInternal) options.onInternalError(error);
      faults[name] = isInternal ? 'An internal error occurred. Check the log.' : formatError(error);
      isFailing ||= isCritical || isInternal;
    }
  };
  await Promise.all(options.checks.map(runCheck));
  if (isFailing) return { status: 'failing', faults };
  if (Object.keys(faults).length > 0) return { status: 'degraded', faults };
  return { status: isLeader ? 'ok' : 'waiting', faults };
}

const LISTEN_ADVICE_BY_CODE: Readonly<Record<string, string>> = {
  EADDRINUSE: 'Stop the process that uses this port, or set MOVEOUT_METRICS_PORT to a free port.',
  EACCES: 'Set MOVEOUT_METRICS_PORT to a port above 1023.',
};

function createListenError(address: string, cause: unknown): SetupError {
  const advice =
    LISTEN_ADVICE_BY_CODE[getErrorCode(cause)] ??
    'Set MOVEOUT_METRICS_HOST to an address of this machine, such as 127.0.0.1.';
  return new SetupError(
    `The monitoring server cannot listen on ${address}: ${formatSystemError(cause)}. ${advice}`,
    { cause },
  );
}
