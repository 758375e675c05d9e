/** Opens the OCPs that Moveout works with, and guards its calls to them by the lease. */
import type { Log } from '../monitoring/log.ts';
import type { SeenCall } from '../ocp/api.ts';
import { openHttpOcp } from '../ocp/http-ocp.ts';
import { type Ocp, OcpFault } from '../run/ocp-port.ts';
import type { Clock, ReadPassword } from '../run/ports/runtime.ts';
import type { Config } from '../settings/config.ts';
import type { ConsoleAction } from '../simulators/ocp/console-actions.ts';
import type { Caller } from '../slack/connection/clients.ts';

/** For pauses: it is never set back or forward, so that a corrected time of day holds nothing up. */
export const steadyClock: Clock = { now: () => new Date(performance.timeOrigin + performance.now()) };

export interface OpenedOcps {
  readonly ocps: readonly Ocp[];
  stop(): Promise<void>;
  /** For doctor, which tells how Moveout can export what people export in a console. */
  readonly exportHints?: readonly { readonly ocp: string; look(): Promise<string | undefined> }[];
  /** What people do in the consoles of local OCPs and to their hosts, as buttons. */
  byHand?(): readonly ConsoleAction[];
  /** Knows the passwords of local clusters, so they need no MOVEOUT_PASSWORD_COMMAND. */
  readonly readPassword?: ReadPassword;
}

/** The OCPs that are configured, or copies of them; else two local ones. Only a copy needs its OCP at the start. */
export async function openOcps(config: Config, log: Log, folder: string, clock: Clock): Promise<OpenedOcps> {
  if (config.ocps.length === 0) {
    const { startLocalOcps } = await import('../simulators/ocp/local-ocps.ts');
    return startLocalOcps({ ...config, folder, clock, log });
  }
  const seen = (call: SeenCall) => log[call.method === 'POST' ? 'info' : 'debug']('OCP call', { ...call });
  const options = { steady: steadyClock, seen };
  if (config.isPractice) {
    const { openCopies } = await import('../practice/open-copies.ts');
    return openCopies(config.ocps, { ...options, ocpPaceMs: config.ocpPaceMs, clock, log });
  }
  const opened = config.ocps.map((connection) => openHttpOcp(connection, options));
  return {
    ocps: opened.map(({ ocp }) => ocp),
    exportHints: opened.map(({ ocp, findExportCall: look }) => ({ ocp: ocp.name, look })),
    stop: async () => void (await Promise.all(opened.map(({ close }) => close()))),
  };
}

/** Makes no call unless `isOurs`: another Moveout may be at work. The fault says that nothing was done. */
export function onlyWithLease(isOurs: () => boolean, make: Caller): Caller {
  return async (...call) => {
    if (isOurs()) return make(...call);
    const message = 'Moveout cannot reach its data, so it asks nothing of others.';
    // The lease is renewed every 5 s, so it may be ours again by then.
    throw new OcpFault({ message, origin: 'moveout' }, { unanswered: false, nextTryMs: 5_000 });
  };
}

/** Makes the calls of an OCP through `make`, except those of `recent`, which only show something to people. */
export function ocpThrough(make: Caller, ocp: Ocp): Ocp {
  return new Proxy(ocp, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name);
      if (typeof value !== 'function') return value;
      return (...args: unknown[]) =>
        make(ocp.name, String(name), async () => Reflect.apply(value, target, args));
    },
  });
}
