/** A sample of the handwritten scenarios. The long suite runs the others. */

import { SAMPLED_SCENARIOS, testScenarios } from './scenario-suite.ts';

testScenarios(SAMPLED_SCENARIOS);
