import { definePracticeRunTest } from '../support/practice-suite.ts';

definePracticeRunTest(40, { hasTargetOutage: true });
