/** Wraps ports to record every call and to inject failures. */
import type { FailureKind } from '../../../src/domain/failure/failure.ts';
import { OcpError } from '../../../src/ports/ocp-client.ts';

/** How one call to a port misbehaves. */
export type InjectedFault =
  /** The call throws and has no effect. */
  | { readonly kind: 'throws'; readonly error: Error }
  /** The call takes effect, but its response is altered. */
  | { readonly kind: 'altered'; readonly transform: (response: unknown) => unknown }
  /** Another action runs right before the call. */
  | { readonly kind: 'preceded'; readonly action: () => Promise<unknown> };

export interface RecordedCall {
  /** Such as `ocp.moveOut`. */
  readonly name: string;
  readonly args: readonly unknown[];
}

/** Creates a fault in which OCP rejects the call with the given message. */
export function buildRejectionFault(message: string, kind?: FailureKind): InjectedFault {
  return { kind: 'throws', error: new OcpError({ message, kind }, { outcome: 'rejected' }) };
}

export const NO_RESPONSE: InjectedFault = {
  kind: 'throws',
  error: new OcpError({ message: 'OCP did not answer within 10 s.' }, { outcome: 'unknown' }),
};

/** Creates a fault in which the call takes effect, but returns a transformed response. */
export function alterResponse<T>(transform: (response: T) => T): InjectedFault {
  return { kind: 'altered', transform: (response) => transform(response as T) };
}

/** Creates an injector that records calls to ports, and makes selected ones fail. */
export function createFaultInjector() {
  const calls: RecordedCall[] = [];
  const pendingFaults = new Map<string, InjectedFault[]>();

  async function intercept(call: RecordedCall, invoke: () => Promise<unknown>): Promise<unknown> {
    calls.push(call);
    const fault = pendingFaults.get(call.name)?.shift();
    if (fault?.kind === 'throws') throw fault.error;
    if (fault?.kind === 'preceded') await fault.action();
    const response = await invoke();
    return fault?.kind === 'altered' ? fault.transform(response) : response;
  }

  return {
    /** All recorded calls, in order. */
    calls,
    /** Queues a fault for the next `times` calls with this name, after any faults already queued. */
    inject(name: string, fault: InjectedFault, times = 1): void {
      const queued = pendingFaults.get(name) ?? [];
      pendingFaults.set(name, [...queued, ...Array<InjectedFault>(times).fill(fault)]);
    },
    clear(): void {
      pendingFaults.clear();
    },
    /** Returns a proxy of `port` that intercepts its methods. */
    wrap<P extends object>(name: string, port: P): P {
      return new Proxy(port, {
        get(target, key) {
          const value: unknown = Reflect.get(target, key);
          if (typeof value !== 'function') return value;
          return (...args: unknown[]) =>
            intercept({ name: `${name}.${String(key)}`, args }, async () =>
              Reflect.apply(value, target, args),
            );
        },
      });
    },
  };
}
