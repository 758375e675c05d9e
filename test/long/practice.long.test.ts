import { definePracticeRunTest } from '../support/practice-night.ts';

definePracticeRunTest(40, { hasTargetOutage: true });
