/** Wraps ports to record every call and to inject failures and crashes. */
import type { FailureKind } from '../../src/domain/migration/failure.ts';
import { OcpError } from '../../src/ports/ocp-client.ts';

/** How one call to a port misbehaves. */
export type InjectedFault =
  /** The call throws and has no effect. */
  | { readonly kind: 'throws'; readonly error: Error }
  /** The call takes effect, but its response is lost. */
  | { readonly kind: 'response-lost' }
  /** The call times out, and takes effect when the test calls `deliverDelayedCalls`. */
  | { readonly kind: 'delayed' }
  /** The call takes effect, but its response is altered. */
  | { readonly kind: 'altered'; readonly transform: (response: unknown) => unknown }
  /** Another action runs right before the call. */
  | { readonly kind: 'preceded'; readonly action: () => Promise<unknown> };

/** A call to a port, as the fault injector recorded it. */
export interface RecordedCall {
  /** Such as `ocp.moveOut`. */
  readonly name: string;
  readonly args: readonly unknown[];
  /** Whether the real call succeeded. It is `undefined` if the call has not reached the port. */
  succeeded?: boolean;
}

/** Signals that the simulated process crashed at a call, so the code after that call never runs. */
export class SimulatedCrash extends Error {
  override readonly name = 'SimulatedCrash';
}

/** Creates a fault in which OCP rejects the call with the given message. */
export function rejectWith(message: string, kind?: FailureKind): InjectedFault {
  return { kind: 'throws', error: new OcpError({ message, kind }, { outcome: 'rejected' }) };
}
export const REJECTED: InjectedFault = rejectWith('OCP refused it.');
export const THROTTLED: InjectedFault = {
  kind: 'throws',
  error: new OcpError({ message: 'Too many.' }, { outcome: 'not-sent', retryAfterMs: 60_000 }),
};
/** OCP refuses connections, as it does during a restart. */
export const NOT_SENT: InjectedFault = {
  kind: 'throws',
  error: new OcpError({ message: 'OCP cannot be reached.' }, { outcome: 'not-sent', retryAfterMs: 2_000 }),
};
/** Simulates a gateway that sends the call twice: OCP accepts the first and rejects the second. */
export function rejectAsDuplicate(message: string, kind?: FailureKind): InjectedFault {
  const error = new OcpError({ message, kind }, { outcome: 'rejected' });
  return alterResponse(() => {
    throw error;
  });
}
export const NO_RESPONSE: InjectedFault = { kind: 'throws', error: createTimeoutError() };
export const RESPONSE_LOST: InjectedFault = { kind: 'response-lost' };
export const DELAYED: InjectedFault = { kind: 'delayed' };

function createTimeoutError(): OcpError {
  return new OcpError({ message: 'OCP did not answer within 10 s.' }, { outcome: 'unknown' });
}

/** Creates a fault in which the call takes effect, but returns a transformed response. */
export function alterResponse<T>(transform: (response: T) => T): InjectedFault {
  return { kind: 'altered', transform: (response) => transform(response as T) };
}

/** Creates an injector that records calls to ports, and makes selected ones fail or crash. */
export function createFaultInjector() {
  const calls: RecordedCall[] = [];
  const pendingFaults = new Map<string, InjectedFault[]>();
  let delayedCalls: { call: RecordedCall; real: () => Promise<unknown> }[] = [];
  let crash: { countdown: number; when: 'before' | 'after' } | undefined;
  let onCrash: (crash: SimulatedCrash) => void = () => undefined;

  /** Never resolves if the scheduled crash is due at this point. */
  async function crashIfDue(call: RecordedCall, when: 'before' | 'after'): Promise<void> {
    if (crash?.when !== when) return;
    crash.countdown -= 1;
    if (crash.countdown > 0) return;
    crash = undefined;
    onCrash(new SimulatedCrash(`${when} ${call.name}`));
    await new Promise(() => undefined);
  }

  async function intercept(call: RecordedCall, invoke: () => Promise<unknown>): Promise<unknown> {
    calls.push(call);
    await crashIfDue(call, 'before');
    const result = await invokeWithFault(call, invoke);
    await crashIfDue(call, 'after');
    return result;
  }

  async function invokeWithFault(call: RecordedCall, invoke: () => Promise<unknown>): Promise<unknown> {
    const fault = pendingFaults.get(call.name)?.shift();
    if (fault?.kind === 'throws') throw fault.error;
    if (fault?.kind === 'delayed') {
      delayedCalls.push({ call, real: invoke });
      throw createTimeoutError();
    }
    if (fault?.kind === 'preceded') await fault.action();
    const response = await invokeAndRecord(call, invoke);
    if (fault?.kind === 'response-lost') throw createTimeoutError();
    return fault?.kind === 'altered' ? fault.transform(response) : response;
  }

  async function invokeAndRecord(call: RecordedCall, invoke: () => Promise<unknown>): Promise<unknown> {
    call.succeeded = false;
    const result = await invoke();
    call.succeeded = true;
    return result;
  }

  return {
    /** All recorded calls, in order. */
    calls,
    /** Queues a fault for the next `times` calls with this name, after any faults already queued. */
    inject(name: string, fault: InjectedFault, times = 1): void {
      const queued = pendingFaults.get(name) ?? [];
      pendingFaults.set(name, [...queued, ...Array<InjectedFault>(times).fill(fault)]);
    },
    /** Discards all queued faults and the scheduled crash. */
    clear(): void {
      pendingFaults.clear();
      crash = undefined;
    },
    /** Executes the delayed calls, except those that `isLost` selects. Their errors are ignored. */
    async deliverDelayedCalls(isLost: (call: RecordedCall) => boolean = () => false): Promise<void> {
      const due = delayedCalls.filter(({ call }) => !isLost(call));
      delayedCalls = [];
      for (const { call, real: invoke } of due) await invokeAndRecord(call, invoke).catch(() => undefined);
    },
    /** Schedules a crash right before or after the `callCount`-th call from now. */
    scheduleCrash(callCount: number, when: 'before' | 'after'): void {
      crash = { countdown: callCount, when };
    },
    /** Runs `work`, and throws {@link SimulatedCrash} if the scheduled crash happens during it. */
    runUntilCrash<T>(work: () => Promise<T>): Promise<T> {
      return new Promise((resolve, reject) => {
        onCrash = reject;
        work().then(resolve, reject);
      });
    },
    /** Whether the scheduled crash has yet to happen. */
    isCrashPending: (): boolean => crash !== undefined,
    /** Returns a proxy of `port` that intercepts the given methods, or all of them by default. */
    wrap<P extends object>(name: string, port: P, methods?: readonly (keyof P & string)[]): P {
      return new Proxy(port, {
        get(target, key) {
          const value: unknown = Reflect.get(target, key);
          if (typeof value !== 'function') return value;
          if (methods?.every((method) => method !== key) === true) return value.bind(target);
          return (...args: unknown[]) =>
            intercept({ name: `${name}.${String(key)}`, args }, async () =>
              Reflect.apply(value, target, args),
            );
        },
      });
    },
  };
}
