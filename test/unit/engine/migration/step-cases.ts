/** Tests a migration's steps with cases that each have a situation and its expected effects. */

import { expect, it } from 'vitest';
import { createIdleEngine } from '../../../support/app/idle-engine.ts';
import { type ExpectedEffect, getEffectName } from './effects.ts';
import type { StepSituation } from './situations.ts';
import { StepRunner } from './step-runner.ts';

/** One or more passes. A pass takes one step, but ends early at a write to an OCP. The next can give its `response`. */
export interface Passes {
  /** The situation of the first pass. */
  readonly given: StepSituation;
  /**
   * What changes before each further pass. A change to an OCP replaces all that it reported. Everything else stays as
   * it was, including the stored events and Moveout's memory. Only `response` and `isRestarted` apply to a single pass.
   */
  readonly later?: readonly StepSituation[];
}

interface StepCase extends Passes {
  readonly title: string;
  /** All that the last pass does, in order. If it is empty, the lane does nothing until the request changes. */
  readonly effects: readonly ExpectedEffect[];
}

/** Defines one test for each case. */
export function testSteps(cases: readonly StepCase[]): void {
  for (const { title, effects: expected, ...passes } of cases) {
    it(title, async () => {
      const { effects } = await runPasses(passes);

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
