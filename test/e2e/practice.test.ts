import { definePracticeRunTest } from './practice-suite.ts';

definePracticeRunTest(3);
