/** The demo leaves out what its users cannot act on. Real OCPs keep all of it. */
import { expect, it } from 'vitest';
import { appendDemoNote } from '../../../../src/slack/text/demo-notes.ts';
import { formatExpectedDuration } from '../../../../src/slack/text/facts.ts';
import { formatWarnings } from '../../../../src/slack/text/findings.ts';
import { formatProgressLine } from '../../../../src/slack/text/progress-line.ts';
import type { RequestView } from '../../../../src/slack/text/view-context.ts';
import { buildExample } from '../../../support/views/example-requests.ts';

const { view } = buildExample('awaiting-approval', 'single');

it("leaves out only the two warnings about the target's setup in the demo", () => {
  const migrations = view.spec.migrations.map((clusters) =>
    clusters.map((cluster) => ({ ...cluster, addsHosts: true as const })),
  );
  const real: RequestView = { ...view, spec: { ...view.spec, isTargetEmpty: true, migrations } };

  const demoWarnings = formatWarnings({ ...real, isDemo: true });

  expect(formatWarnings(real).filter((warning) => !demoWarnings.includes(warning))).toHaveLength(2);
});

it('estimates the duration only outside the demo', () => {
  expect(formatExpectedDuration(view)).toBeDefined();
  expect(formatExpectedDuration({ ...view, isDemo: true })).toBeUndefined();
});

it.each([
  { kind: 'credential-import', isDemo: true, hasNote: true },
  { kind: 'credential-import', isDemo: false, hasNote: false },
  { kind: 'backups-off', isDemo: true, hasNote: false },
] as const)('adds a note to $kind if isDemo is $isDemo: $hasNote', ({ kind, isDemo, hasNote }) => {
  expect(appendDemoNote('Do it.', kind, { ...view, isDemo }) !== 'Do it.').toBe(hasNote);
});

it('shows an ETA only outside the demo', () => {
  const running = buildExample('running', 'batch').view;

  expect(formatProgressLine(running)).toContain('ETA');
  expect(formatProgressLine({ ...running, isDemo: true })).not.toContain('ETA');
});
