/**
 * Runs a migration's steps in a described situation, in which `payments` moves from `hz` to `sh`, and `bj` is a third OCP.
 * A pass is one step. It ends early at a write to an OCP, and the next pass can then give that write its `response`.
 */

import { expect, it } from 'vitest';
import { createIdleEngine } from '../../../support/app/idle-engine.ts';
import { type ExpectedEffect, getEffectName } from './effects.ts';
import type { StepSituation } from './situation.ts';
import { StepRunner } from './step-runner.ts';

/** One or more passes of the planner. */
export interface Passes {
  /** The situation of the first pass. */
  readonly given: StepSituation;
  /**
   * What changes before each further pass. Everything else stays as it was, except for `response` and
   * `isRestarted`. The events that a pass plans are stored, and the planner keeps its memory unless it is restarted.
   */
  readonly later?: readonly StepSituation[];
}

interface StepCase extends Passes {
  readonly title: string;
  /** Every step of the last pass, in order. */
  readonly effects: readonly ExpectedEffect[];
}

/** Defines one test for each row. */
export function testSteps(cases: readonly StepCase[]): void {
  for (const { title, effects: expected, ...passes } of cases) {
    it(title, async () => {
      const { effects } = await runPasses(passes);

      // The plan must have exactly these steps, in this order. A string is compared with the step's name only. An
      // object matches partially, at any depth, but an array in it must have the same length. A field that is expected
      // to be `undefined` must exist with that value, so a step that omits the field does not match.
      const actual = effects.map((effect, index) =>
        typeof expected[index] === 'string' ? getEffectName(effect) : effect,
      );
      expect(actual).toMatchObject(expected);
    });
  }
}

/** Runs the passes, and returns the result of the last one. */
export async function runPasses({ given, later = [] }: Passes): Promise<StepRunner> {
  const runner = new StepRunner((await createIdleEngine()).engine);
  for (const change of [given, ...later]) await runner.runPass(change);
  return runner;
}
