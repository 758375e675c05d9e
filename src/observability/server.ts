/** Serves health and metrics over HTTP. */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import pTimeout from 'p-timeout';
import type { Registry } from 'prom-client';
import { cacheResult } from '../lib/cache.ts';
import { formatError } from '../lib/errors.ts';
import { CheckFailedError, OperationalError, SetupError } from '../ports/errors.ts';

export interface HealthCheck {
  readonly name: string;
  /** If a vital check fails, `/healthz` answers 503. Any other one only makes the status "degraded". */
  readonly isCritical: boolean;
  run(): Promise<unknown>;
}

interface MonitorServerOptions {
  readonly host: string;
  readonly port: number;
  readonly checks: readonly HealthCheck[];
  /** How long an answer of `/healthz` is kept. */
  readonly healthCacheMs: number;
  isLeader(): boolean;
  onInternalError(error: unknown): void;
  readonly registry: Registry;
}

export async function startMonitorServer(served: MonitorServerOptions) {
  const { host, port, registry, healthCacheMs } = served;
  const healthNow = cacheResult(healthCacheMs, () => runHealthChecks(served));
  async function answer(path: string | undefined, response: ServerResponse): Promise<void> {
    // For all probes. Trouble with an OCP or a move must not restart the process: it is needed just then.
    if (path === '/livez') return sendResponse(response, 200, 'alive\n');
    if (path === '/metrics')
      return sendResponse(response, 200, await registry.metrics(), registry.contentType);
    if (path !== '/healthz') return sendResponse(response, 404, 'GET /livez, /healthz or /metrics\n');
    const health = await healthNow();
    const status = health.status === 'failing' ? 503 : 200;
    sendResponse(response, status, `${JSON.stringify(health, undefined, 2)}\n`, 'application/json');
  }
  const server = createServer((request, response) => {
    void answer(request.url?.split('?')[0], response).catch((error: unknown) => {
      served.onInternalError(error);
      sendResponse(response, 500, 'failed\n');
    });
  });
  server.listen(port, host);
  await once(server, 'listening').catch((error: unknown) => {
    throw new SetupError(`MOVEOUT_METRICS_PORT: ${host}:${port} cannot be used (${String(error)}).`);
  });
  const address = server.address();
  const bound = typeof address === 'object' && address !== null ? address.port : port;
  return {
    url: `http://${host}:${bound}`,
    close: async () => {
      server.close();
      server.closeAllConnections();
    },
  };
}

function sendResponse(response: ServerResponse, status: number, body: string, type = 'text/plain'): void {
  response.writeHead(status, { 'content-type': type, 'cache-control': 'no-store' }).end(body);
}

/** `faults` has the reason of each failed check, by its name. A check that hangs has failed. */
async function runHealthChecks(served: MonitorServerOptions) {
  const isAtWork = served.isLeader();
  const faults: Record<string, string> = {};
  let isFailing = false;
  const examine = async ({ name, isCritical, run: look }: HealthCheck) => {
    try {
      await pTimeout(look(), { milliseconds: 2_000, message: new CheckFailedError('No answer within 2 s.') });
    } catch (error) {
      const isInternal = !(error instanceof OperationalError);
      if (isInternal) served.onInternalError(error);
      faults[name] = isInternal ? 'An internal error occurred. Check the log.' : formatError(error);
      isFailing ||= isCritical || isInternal;
    }
  };
  await Promise.all(served.checks.map(examine));
  const well = isAtWork ? 'ok' : 'waiting';
  return { status: isFailing ? 'failing' : Object.keys(faults).length > 0 ? 'degraded' : well, faults };
}
