/** How doctor's checks are run and counted. A check may require that others pass first. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  type CheckResult,
  createSkippedCheck,
  type DiagnosticCheck,
  runChecks,
  summarizeChecks,
} from '../../../src/lib/diagnostics.ts';

describe('a check with prerequisites', () => {
  const warning: DiagnosticCheck = { name: 'warning', run: async () => ({ kind: 'warning', message: '' }) };
  const failing: DiagnosticCheck = { name: 'failing', run: () => Promise.reject() };

  /** Runs the prerequisites, and then a check that passes if it is run. */
  function runAfter(...requires: DiagnosticCheck[]): Promise<CheckResult[]> {
    return runChecks(
      [...requires, { name: 'dependent', requires, run: async () => ({ kind: 'passed' }) }],
      String,
    );
  }

  it('runs if its prerequisite has only a warning', async () => {
    expect(await runAfter(warning)).toMatchObject([
      { name: 'warning', kind: 'warning' },
      { name: 'dependent', kind: 'passed' },
    ]);
  });

  it('is skipped if one of them has failed, and names that one', async () => {
    expect(await runAfter(warning, failing)).toMatchObject([
      { name: 'warning', kind: 'warning' },
      { name: 'failing', kind: 'failed' },
      { name: 'dependent', kind: 'skipped', message: expect.stringContaining('"failing"') },
    ]);
  });

  it('is skipped if its prerequisite was skipped', async () => {
    expect(await runAfter(createSkippedCheck('untried', ''))).toMatchObject([
      { name: 'untried', kind: 'skipped' },
      { name: 'dependent', kind: 'skipped' },
    ]);
  });
});

describe('checks that get no response', () => {
  it('fail together after eight seconds, and each names its own settings', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const hang = () => new Promise<never>(() => {});
    const checks = [
      { name: 'hz', addressSettings: 'OCP_HZ_URL', run: hang },
      { name: 'sh', addressSettings: 'OCP_SH_URL', run: hang },
    ];

    const results = runChecks(checks, String);
    await vi.advanceTimersByTimeAsync(7_999);
    expect(await Promise.race([results, 'pending'])).toBe('pending');

    await vi.advanceTimersByTimeAsync(1);
    expect(await results).toEqual([
      { name: 'hz', kind: 'failed', message: expect.stringContaining('OCP_HZ_URL') },
      { name: 'sh', kind: 'failed', message: expect.stringContaining('OCP_SH_URL') },
    ]);
  });
});

describe('the summary of the checks', () => {
  it('counts neither a warning nor a skipped check as passed', () => {
    const results: CheckResult[] = [
      { name: 'a', kind: 'passed' },
      { name: 'b', kind: 'warning', message: '' },
      { name: 'c', kind: 'skipped', message: '' },
    ];

    expect(summarizeChecks(results)).toBe('Checks: 0 failed, 1 with a warning, 1 passed, 1 skipped.');
  });
});
