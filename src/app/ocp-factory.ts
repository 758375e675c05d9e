/** Creates the OCP clients: real ones, practice sandboxes or simulators. */

import type { Config } from '../config/config.ts';
import { createOcpClient } from '../ocp/client.ts';
import type { OcpCallLogEntry } from '../ocp/http/call-log.ts';
import type { OcpConnection } from '../ocp/http/connection.ts';
import type { Transport } from '../ocp/http/transport.ts';
import type { OcpClient } from '../ports/ocp-client.ts';
import type { CallInterceptor, Clock, Logger, PasswordProvider } from '../ports/runtime.ts';
import type { OcpPanelFactory } from '../simulators/ocp/panel-source.ts';

/** A clock for timeouts and backoff. Changes to the system time do not affect it. */
export const systemMonotonicClock: Clock = {
  now: () => new Date(performance.timeOrigin + performance.now()),
};

export interface OcpClientPool {
  readonly ocps: readonly OcpClient[];
  stop(): Promise<void>;
  /** Set if the OCPs are simulated. The Slack simulator shows them in a panel. */
  readonly createPanel?: OcpPanelFactory | undefined;
  /** Provides the passwords of simulated clusters, so they need no MOVEOUT_PASSWORD_COMMAND. */
  readonly readPassword?: PasswordProvider | undefined;
}

/** Creates what carries the requests to a configured OCP, in place of the network. */
export type OcpTransportFactory = (connection: OcpConnection) => Transport;

/**
 * Opens the configured OCPs, or their sandboxes in practice mode. If none is configured, starts two
 * simulators. Only practice mode needs the OCPs to be reachable at startup.
 *
 * @param directory Where the simulators keep their state.
 */
export async function openOcps(
  config: Config,
  log: Logger,
  directory: string,
  clock: Clock,
  createTransport?: OcpTransportFactory,
): Promise<OcpClientPool> {
  if (config.ocps.length === 0) {
    const { startOcpSimulators } = await import('../simulators/ocp/factory.ts');
    return startOcpSimulators({ ...config, folder: directory, clock, log });
  }

  const logCall = ({ level, ...call }: OcpCallLogEntry) => log[level]('OCP call', call);
  const options = { monotonicClock: systemMonotonicClock, onCall: logCall };
  if (config.isPractice) {
    const { openSandboxes } = await import('../practice/sandbox.ts');
    return openSandboxes(config.ocps, {
      ...options,
      subtaskDurationMs: config.subtaskDurationMs,
      clock,
      log,
    });
  }

  const handles = config.ocps.map((connection) =>
    createOcpClient(connection, { ...options, transport: createTransport?.(connection) }),
  );
  return {
    ocps: handles.map(({ client }) => client),
    async stop() {
      await Promise.all(handles.map(({ close }) => close()));
    },
  };
}

/** Routes every method of the client through `intercept`, except those in `recent`. */
export function interceptOcpCalls(intercept: CallInterceptor, client: OcpClient): OcpClient {
  return new Proxy(client, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name);
      if (typeof value !== 'function') return value;
      return (...args: unknown[]) =>
        intercept(client.name, String(name), async () => Reflect.apply(value, target, args));
    },
  });
}
