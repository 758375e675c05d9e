import { expect, it } from 'vitest';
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
