import { createSeededRandom } from '../system/random.ts';
import { now, SECOND } from '../system/virtual-time.ts';
import type { OcpStates } from './presence.ts';
import type { Fault } from './scenario.ts';

/** A fault that has begun. Times are in virtual milliseconds. */
export type StartedFault<Kind extends Fault['do'] = Fault['do']> = Extract<Fault, { do: Kind }> & {
  readonly from: number;
  until: number;
  /** Decides which calls the fault affects. */
  readonly random: () => number;
  /** The OCPs at `from`. */
  readonly states: OcpStates;
};

/** Stands for a bug in Moveout. */
export class PlantedError extends Error {}

export type Faults = ReturnType<typeof createFaults>;

/** Creates the list of a run's faults, past and present. */
export function createFaults() {
  const faults: StartedFault[] = [];
  return {
    start(fault: Fault, states: OcpStates): void {
      // Small seeds would begin with a small number.
      const random = createSeededRandom(fault.seconds * 104_729);
      faults.push({ ...fault, from: now(), until: now() + fault.seconds * SECOND, random, states });
    },
    /** Lists the faults of one kind that are active, or were at some time after `since`. */
    list: <Kind extends Fault['do']>(kind: Kind, since = now()) =>
      faults.filter((fault): fault is StartedFault<Kind> => fault.do === kind && fault.until > since),
    endAll(): void {
      for (const fault of faults) fault.until = Math.min(fault.until, now());
    },
  };
}
