import { expect, it, onTestFinished, vi } from 'vitest';
import { createSkippedCheck, type DiagnosticCheck, runChecks } from '../../../src/lib/diagnostics.ts';

it('runs a check only if all of its prerequisites have passed or warned', async () => {
  const warning: DiagnosticCheck = { name: 'warning', run: async () => ({ kind: 'warning', message: '' }) };
  const failing = { name: 'failing', run: () => Promise.reject() };
  const skipped = createSkippedCheck('skipped', '');
  const dependents = [[warning], [warning, failing], [skipped]].map(
    (requires, index): DiagnosticCheck => ({
      name: String(index),
      requires,
      run: async () => ({ kind: 'passed' }),
    }),
  );
  const results = await runChecks([warning, failing, skipped, ...dependents], String);
  expect(results.map(({ kind }) => kind).join(' ')).toBe('warning failed skipped passed skipped skipped');
  expect(results[4]?.message).toContain('failing');
});

it('gives each check eight seconds, in parallel, and then names its settings', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const hanging = { name: 'hz', addressSettings: 'OCP_URL', run: () => new Promise<never>(() => {}) };
  const results = runChecks([hanging, { ...hanging, name: 'sh' }], String);
  await vi.advanceTimersByTimeAsync(7_999);
  expect(await Promise.race([results, 'pending'])).toBe('pending');
  await vi.advanceTimersByTimeAsync(1);
  expect((await results)[1]?.message).toContain('OCP_URL');
});
