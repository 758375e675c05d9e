import { definePracticeRunTest } from '../support/practice-night.ts';

definePracticeRunTest(3);
