import type { SlackApiFault } from '../shared/protocol.ts';

/** The injected faults that are waiting for a call to their method. */
export class SlackFaultQueue {
  #pending: readonly SlackApiFault[] = [];

  add(fault: SlackApiFault): void {
    this.#pending = [...this.#pending, ...Array<SlackApiFault>(fault.times ?? 1).fill(fault)];
  }

  clear(): void {
    this.#pending = [];
  }

  /** Removes and returns the oldest fault for a method, if there is one. */
  take(method: string): SlackApiFault | undefined {
    const matchIndex = this.#pending.findIndex((fault) => fault.method === method);
    const [fault] = matchIndex < 0 ? [] : this.#pending.slice(matchIndex);
    this.#pending = this.#pending.filter((_, index) => index !== matchIndex);
    return fault;
  }
}
