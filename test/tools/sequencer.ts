import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The long tests that take about a minute or more. */
const SLOWEST_FILES =
  /(\/(chaos|model-check)\/[^/]+|\/seeds|\/mutations?|\/practice|\/mysql)\.long\.test\.ts$/;

function getRank({ moduleId }: TestSpecification): number {
  if (SLOWEST_FILES.test(moduleId)) return 0;
  return moduleId.includes('/test/unit/') ? 2 : 1;
}

/**
 * Runs the slowest files first and the unit tests last, so that all workers stay busy until the end. Without the timings
 * of an earlier run, Vitest orders by file size, and would finish with short files that wait for a whole migration.
 */
export class SlowestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => getRank(a) - getRank(b));
  }
}
