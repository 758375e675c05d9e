import { definePracticeRunTest } from './practice-suite.ts';

definePracticeRunTest(40, { hasTargetOutage: true });
