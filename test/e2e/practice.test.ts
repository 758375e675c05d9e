import { definePracticeRunTest } from '../support/practice-suite.ts';

definePracticeRunTest(3);
