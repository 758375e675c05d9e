/** A practice run of 40 clusters, during which a host goes down and the target becomes unreachable. */

import { definePracticeRunTest } from './practice-suite.ts';

definePracticeRunTest(40, { hasTargetOutage: true });
