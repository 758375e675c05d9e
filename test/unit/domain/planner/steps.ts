/** The steps of a plan, as the planner's tests name them in `plans`. */

import type { MigrationEvent } from '../../../../src/domain/events/events.ts';
import type { Command, Plan } from '../../../../src/domain/planner/plan.ts';
import type { Write } from '../../../../src/domain/planner/write.ts';

/** Something that is not an event: a write to an OCP, another command, or a wait. */
type PlannedAction =
  | Write
  | Exclude<Command, { kind: 'store' | 'send' }>
  | { readonly kind: 'wait'; readonly waitMs: number };

/** An event to store, which has a `type`, or an action, which has a `kind`. */
type PlannedStep = MigrationEvent | PlannedAction;

type StepName = MigrationEvent['type'] | PlannedAction['kind'];

/** Any of the fields of a value, at any depth. */
export type SomeFields<Value> = {
  readonly [Key in keyof Value]?: SomeFields<Value[Key]> | Value[Key] | undefined;
};

type NamedFields<Step, Key extends keyof Step> = Step extends unknown
  ? Pick<Step, Key> & SomeFields<Step>
  : never;

/** The name of a step, or its name with the fields that a test is about. */
export type ExpectedStep =
  | StepName
  | NamedFields<MigrationEvent, 'type'>
  | NamedFields<PlannedAction, 'kind'>;

/** Flattens a plan into its steps. There are none if the migration waits until its request changes. */
export function listPlannedSteps({ commands, waitMs }: Plan): PlannedStep[] {
  if (commands === undefined) return waitMs === undefined ? [] : [{ kind: 'wait', waitMs }];

  return commands.flatMap<PlannedStep>((command) => {
    if (command.kind === 'store') return command.events;
    return command.kind === 'send' ? command.write : command;
  });
}

export function getStepName(step: PlannedStep): StepName {
  return 'type' in step ? step.type : step.kind;
}

/** Reads the running task again on the scheduler's next tick. */
export const POLLS_TASK: ExpectedStep = { kind: 'wait', waitMs: 0 };
/** Stores and sends nothing, and looks again in two seconds. */
export const LOOKS_AGAIN: ExpectedStep = { kind: 'wait', waitMs: 2_000 };
/** Stores and sends nothing, and looks again in 15 seconds, as a stalled or blocked migration does. */
export const STAYS_STALLED: ExpectedStep = { kind: 'wait', waitMs: 15_000 };
/** Repeats all reads except the prechecks. */
export const READS_AGAIN: ExpectedStep = { kind: 'refresh', keepsPrechecks: true };

export const MOVES_OUT: readonly ExpectedStep[] = ['save-backups', 'operation-intended', 'move-out'];
export const TAKES_OVER: readonly ExpectedStep[] = ['operation-intended', 'takeover'];
/** Ends a stall, and begins a new attempt with new reads. */
export const STARTS_NEW_ATTEMPT: readonly ExpectedStep[] = ['stall-cleared', 'refresh'];
