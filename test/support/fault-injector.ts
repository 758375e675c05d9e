/** Stands between Moveout and a port: notes every call, and lets the next one fail as the world can fail. */
import type { FailureKind } from '../../src/domain/migration/failure.ts';
import { OcpError } from '../../src/ports/ocp-client.ts';

export type InjectedFault =
  /** The call does nothing and throws. */
  | { readonly kind: 'throws'; readonly error: Error }
  /** The call is done, but its answer never comes. */
  | { readonly kind: 'answer lost' }
  /** No answer comes, and the call is done later: when the test says so. */
  | { readonly kind: 'delayed' }
  /** The call is done, but the answer is another one. */
  | { readonly kind: 'lies'; readonly transform: (truth: unknown) => unknown }
  /** Something else happens right before the call. */
  | { readonly kind: 'preceded'; readonly action: () => Promise<unknown> };

export interface RecordedCall {
  /** Such as `ocp.moveOut`. */
  readonly name: string;
  readonly args: readonly unknown[];
  /** Whether the port did what was asked; undefined while it is under way. */
  succeeded?: boolean;
}

/** The process died at a call: nothing of what it would have done then happens. */
export class SimulatedCrash extends Error {
  override readonly name = 'SimulatedCrash';
}

export function rejectWith(message: string, kind?: FailureKind): InjectedFault {
  return { kind: 'throws', error: new OcpError({ message, kind }, { unanswered: false }) };
}
export const REJECTED: InjectedFault = rejectWith('OCP refused it.');
export const THROTTLED: InjectedFault = {
  kind: 'throws',
  error: new OcpError({ message: 'Too many.' }, { unanswered: false, nextTryMs: 60_000 }),
};
/** OCP restarts, and refuses connections. */
export const NOT_SENT: InjectedFault = {
  kind: 'throws',
  error: new OcpError({ message: 'OCP cannot be reached.' }, { unanswered: false, nextTryMs: 2_000 }),
};
/** A gateway sent the call twice: OCP took the first one, and refuses the second. */
export function rejectAsDuplicate(message: string, kind?: FailureKind): InjectedFault {
  const error = new OcpError({ message, kind }, { unanswered: false });
  return alterResponse(() => {
    throw error;
  });
}
export const NO_RESPONSE: InjectedFault = { kind: 'throws', error: createTimeoutError() };
export const RESPONSE_LOST: InjectedFault = { kind: 'answer lost' };
export const DELAYED: InjectedFault = { kind: 'delayed' };

function createTimeoutError(): OcpError {
  return new OcpError({ message: 'OCP did not answer within 10 s.' }, { unanswered: true });
}

export function alterResponse<T>(say: (truth: T) => T): InjectedFault {
  return { kind: 'lies', transform: (truth) => say(truth as T) };
}

export function createFaultInjector() {
  const calls: RecordedCall[] = [];
  const planned = new Map<string, InjectedFault[]>();
  let late: { call: RecordedCall; real: () => Promise<unknown> }[] = [];
  let crash: { countdown: number; when: 'before' | 'after' } | undefined;
  let die: (crash: SimulatedCrash) => void = () => undefined;

  /** When the process is to die here, the call never comes back. */
  async function survive(call: RecordedCall, when: 'before' | 'after'): Promise<void> {
    if (crash?.when !== when) return;
    crash.countdown -= 1;
    if (crash.countdown > 0) return;
    crash = undefined;
    die(new SimulatedCrash(`${when} ${call.name}`));
    await new Promise(() => undefined);
  }

  async function through(call: RecordedCall, real: () => Promise<unknown>): Promise<unknown> {
    calls.push(call);
    await survive(call, 'before');
    const answer = await answered(call, real);
    await survive(call, 'after');
    return answer;
  }

  async function answered(call: RecordedCall, real: () => Promise<unknown>): Promise<unknown> {
    const fault = planned.get(call.name)?.shift();
    if (fault?.kind === 'throws') throw fault.error;
    if (fault?.kind === 'delayed') {
      late.push({ call, real });
      throw createTimeoutError();
    }
    if (fault?.kind === 'preceded') await fault.action();
    const truth = await noted(call, real);
    if (fault?.kind === 'answer lost') throw createTimeoutError();
    return fault?.kind === 'lies' ? fault.transform(truth) : truth;
  }

  async function noted(call: RecordedCall, real: () => Promise<unknown>): Promise<unknown> {
    call.succeeded = false;
    const answer = await real();
    call.succeeded = true;
    return answer;
  }

  return {
    /** Every call that came here, in order. */
    calls,
    /** The next `times` calls of that name meet this fault, after those that were planned before. */
    inject(name: string, fault: InjectedFault, times = 1): void {
      const before = planned.get(name) ?? [];
      planned.set(name, [...before, ...Array<InjectedFault>(times).fill(fault)]);
    },
    /** All planned faults are over. */
    clear(): void {
      planned.clear();
      crash = undefined;
    },
    /** What was delayed is done now, or lost for ever; what the port then refuses nobody hears. */
    async deliverDelayedCalls(isLost: (call: RecordedCall) => boolean = () => false): Promise<void> {
      const due = late.filter(({ call }) => !isLost(call));
      late = [];
      for (const { call, real } of due) await noted(call, real).catch(() => undefined);
    },
    /** The process dies right before or after the n-th call from now on. */
    scheduleCrash(n: number, when: 'before' | 'after'): void {
      crash = { countdown: n, when };
    },
    /** Does the work of a process; throws {@link SimulatedCrash} when the process dies meanwhile. */
    runUntilCrash<T>(work: () => Promise<T>): Promise<T> {
      return new Promise((resolve, reject) => {
        die = reject;
        work().then(resolve, reject);
      });
    },
    /** Whether the process still has to die. */
    isCrashPending: (): boolean => crash !== undefined,
    /** The port, with everything that is asked of its `methods` (all, unless named) going through here. */
    wrap<P extends object>(name: string, port: P, methods?: readonly (keyof P & string)[]): P {
      return new Proxy(port, {
        get(target, key) {
          const value: unknown = Reflect.get(target, key);
          if (typeof value !== 'function') return value;
          if (methods?.every((method) => method !== key) === true) return value.bind(target);
          return (...args: unknown[]) =>
            through({ name: `${name}.${String(key)}`, args }, async () => Reflect.apply(value, target, args));
        },
      });
    },
  };
}
