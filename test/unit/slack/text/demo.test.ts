/** The demo leaves out what its users cannot act on. Real OCPs keep all of it. */
import { describe, expect, it } from 'vitest';
import { formatDemoNote } from '../../../../src/slack/text/demo-notes.ts';
import { formatExpectedDuration } from '../../../../src/slack/text/facts.ts';
import { formatProgressLine } from '../../../../src/slack/text/progress-line.ts';
import { formatUntestedHosts, listApprovalWarnings } from '../../../../src/slack/text/request-warnings.ts';
import type { RequestView } from '../../../../src/slack/text/view-context.ts';
import { buildExample } from '../../../support/views/example-requests.ts';

const { view } = buildExample('awaiting-approval', 'single');

describe('the demo', () => {
  it('leaves out only the warning about an empty target, because its target is already set up', () => {
    const migrations = view.spec.migrations.map((clusters) =>
      clusters.map((cluster) => ({
        ...cluster,
        addsHosts: true as const,
        warnings: [{ code: 'arbitration-service' } as const],
      })),
    );
    const real: RequestView = { ...view, spec: { ...view.spec, isTargetEmpty: true, migrations } };

    const arbitration = expect.stringContaining('arbitration');
    expect(listApprovalWarnings(real, 'card')).toEqual([
      arbitration,
      expect.stringContaining('new installation'),
    ]);
    expect(listApprovalWarnings({ ...real, isDemo: true }, 'card')).toEqual([arbitration]);
  });

  it('leaves out the advice to add a spare host, which real OCPs get', () => {
    const real = buildExample('new-hosts-approval').view;

    expect(formatUntestedHosts(real)).toBeDefined();
    expect(formatUntestedHosts({ ...real, isDemo: true })).toBeUndefined();
  });

  it('leaves out the expected duration, which real OCPs get', () => {
    expect(formatExpectedDuration(view)).toBeDefined();
    expect(formatExpectedDuration({ ...view, isDemo: true })).toBeUndefined();
  });

  it('leaves out the ETA of a running batch, which real OCPs get', () => {
    const running = buildExample('running', 'batch').view;

    expect(formatProgressLine(running)).toContain('ETA');
    expect(formatProgressLine({ ...running, isDemo: true })).not.toContain('ETA');
  });
});

describe("the demo's note that a follow-up only needs to be confirmed", () => {
  it('is added to the credential import, which users of the demo cannot carry out', () => {
    expect(formatDemoNote(['credential-import'], { ...view, isDemo: true })).toMatch(/demo/);
  });

  it('is not added for real OCPs', () => {
    expect(formatDemoNote(['credential-import'], { ...view, isDemo: false })).toBeUndefined();
  });

  it.each(['backups-off', 'backup-setup', 'unmanaged', 'hand-off'] as const)(
    "is not added to %s, which users can carry out in the demo's OCP panel",
    (kind) => {
      expect(formatDemoNote([kind], { ...view, isDemo: true })).toBeUndefined();
    },
  );
});
