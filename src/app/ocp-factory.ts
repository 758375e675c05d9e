/** Opens the OCPs that Moveout works with, and guards its calls to them by the lease. */

import type { Config } from '../config/config.ts';
import { createOcpClient } from '../ocp/client.ts';
import type { OcpCallLogEntry } from '../ocp/http/http-client.ts';
import { type OcpClient, OcpError } from '../ports/ocp-client.ts';
import type { Clock, Logger, PasswordProvider } from '../ports/runtime.ts';
import type { ConsoleAction } from '../simulators/ocp/console-actions.ts';
import type { CallInterceptor } from '../slack/client/web-client.ts';

/** For pauses: it is never set back or forward, so that a corrected time of day holds nothing up. */
export const systemMonotonicClock: Clock = {
  now: () => new Date(performance.timeOrigin + performance.now()),
};

export interface OcpClientPool {
  readonly ocps: readonly OcpClient[];
  stop(): Promise<void>;
  /** For doctor, which tells how Moveout can export what people export in a console. */
  readonly exportHints?: readonly { readonly ocp: string; run(): Promise<string | undefined> }[];
  /** What people do in the consoles of local OCPs and to their hosts, as buttons. */
  listConsoleActions?(): readonly ConsoleAction[];
  /** Knows the passwords of local clusters, so they need no MOVEOUT_PASSWORD_COMMAND. */
  readonly readPassword?: PasswordProvider;
}

/** The OCPs that are configured, or copies of them; else two local ones. Only a copy needs its OCP at the start. */
export async function openOcps(
  config: Config,
  log: Logger,
  folder: string,
  clock: Clock,
): Promise<OcpClientPool> {
  if (config.ocps.length === 0) {
    const { startOcpSimulators: startLocalOcps } = await import('../simulators/ocp/factory.ts');
    return startLocalOcps({ ...config, folder, clock, log });
  }
  const seen = (call: OcpCallLogEntry) =>
    log[call.method === 'POST' ? 'info' : 'debug']('OCP call', { ...call });
  const options = { monotonicClock: systemMonotonicClock, onCall: seen };
  if (config.isPractice) {
    const { openSandboxes } = await import('../practice/sandbox.ts');
    return openSandboxes(config.ocps, { ...options, ocpPaceMs: config.ocpPaceMs, clock, log });
  }
  const opened = config.ocps.map((connection) => createOcpClient(connection, options));
  return {
    ocps: opened.map(({ ocp }) => ocp),
    exportHints: opened.map(({ ocp, fetchExportHint: look }) => ({ ocp: ocp.name, run: look })),
    stop: async () => void (await Promise.all(opened.map(({ close }) => close()))),
  };
}

/** Makes no call unless `isOurs`: another Moveout may be at work. The fault says that nothing was done. */
export function guardWithLease(isOurs: () => boolean, make: CallInterceptor): CallInterceptor {
  return async (...call) => {
    if (isOurs()) return make(...call);
    const message = 'Moveout cannot reach its data, so it asks nothing of others.';
    // The lease is renewed every 5 s, so it may be ours again by then.
    throw new OcpError({ message, origin: 'moveout' }, { unanswered: false, nextTryMs: 5_000 });
  };
}

/** Makes the calls of an OCP through `make`, except those of `recent`, which only show something to people. */
export function interceptOcpCalls(make: CallInterceptor, ocp: OcpClient): OcpClient {
  return new Proxy(ocp, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name);
      if (typeof value !== 'function') return value;
      return (...args: unknown[]) =>
        make(ocp.name, String(name), async () => Reflect.apply(value, target, args));
    },
  });
}
