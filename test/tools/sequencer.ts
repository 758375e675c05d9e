import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Runs the unit tests last, because they are short and keep all workers busy until the end. Without the timings of an
 * earlier run, Vitest orders by file size, and would finish with short files that wait for a whole migration.
 */
export class UnitTestsLastSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => (moduleId.includes('/test/unit/') ? 1 : 0);
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}
