/** The handwritten scenarios that the everyday tests leave out. */

import { REMAINING_SCENARIOS, testScenarios } from './scenario-suite.ts';

testScenarios(REMAINING_SCENARIOS);
