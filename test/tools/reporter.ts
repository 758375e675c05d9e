import type { Reporter, TestModule } from 'vitest/node';

/** Lists the skipped tests, then prints a final line: `N passed, N failed, N skipped`. */
export default class SummaryReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const count = { passed: 0, failed: 0, skipped: 0, pending: 0 };
    const skipped: string[] = [];
    for (const module of modules) {
      for (const test of module.children.allTests()) {
        const result = test.result();
        count[result.state] += 1;
        // A test that a filter such as `-t` has left out has no note.
        if (result.state === 'skipped' && result.note) {
          skipped.push(`Left out: ${test.fullName}. ${result.note}`);
        }
      }
      // A file that could not be loaded ran no test and must not look like success.
      if (module.errors().length > 0) count.failed += 1;
    }
    process.once('exit', () => {
      for (const line of skipped) console.log(line);
      console.log(`${count.passed} passed, ${count.failed} failed, ${count.skipped + count.pending} skipped`);
    });
  }
}
