/** A practice run of three clusters, during which a host goes down. */

import { definePracticeRunTest } from './practice-suite.ts';

definePracticeRunTest(3);
