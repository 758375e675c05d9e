import { describe, expect, it } from 'vitest';
import { getClusterKey } from '../../../../src/domain/cluster/cluster.ts';
import { describeFailedTakeover } from '../../../../src/slack/text/failed-takeover.ts';
import { listFormWarnings } from '../../../../src/slack/text/request-warnings.ts';
import { renderApprovalDialog } from '../../../../src/slack/views/card/approval.ts';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { EXAMPLE_SPEC } from '../../../support/domain/requests.ts';
import { buildExample, listExamples } from '../../../support/views/example-requests.ts';
import { FAILED_TAKEOVER } from '../../../support/views/layout-scenarios.ts';

const countWarnings = (screen: unknown) => JSON.stringify(screen).split(FAILED_TAKEOVER.requestId).length - 1;

describe('the warning about a failed takeover', () => {
  it.each(['failed-takeover-approval', 'many-warnings-approval'] as const)(
    'appears once for 50 clusters in %s',
    (name) => {
      const { view } = buildExample(name, 'large');

      expect({
        form: countWarnings(listFormWarnings(view)),
        card: countWarnings(renderCard(view)),
        dialog: countWarnings(renderApprovalDialog(view)),
      }).toEqual({ form: 1, card: 1, dialog: 1 });
    },
  );

  it('is only counted on the card if 50 clusters each have their own, so that other warnings keep their room', () => {
    const { view } = buildExample('failed-takeover-approval', 'large');
    const migrations = view.spec.migrations.map((clusters) =>
      clusters.map((cluster) => ({
        ...cluster,
        warnings: [{ ...FAILED_TAKEOVER, cluster: getClusterKey(cluster) }],
      })),
    );
    const warned = { ...view, spec: { ...view.spec, migrations, isTargetEmpty: true as const } };

    expect(JSON.stringify(renderCard(warned))).toMatch(
      /50 takeovers in OCP sh failed.*See Details.*new installation/,
    );
    expect(countWarnings(renderApprovalDialog(warned))).toBe(50);
  });

  it('is on a card only while its request awaits approval', () => {
    for (const { name, request } of listExamples(['single'])) {
      const migrations = request.spec.migrations.map((clusters) =>
        clusters.map((cluster) => ({ ...cluster, warnings: [FAILED_TAKEOVER] })),
      );
      const { view } = buildExample(name, 'single', { migrations });

      expect(countWarnings(renderCard(view)), name).toBe(view.status.phase === 'awaiting-approval' ? 1 : 0);
    }
  });

  it("escapes the subtask's name, which comes from OCP", () => {
    const warning = describeFailedTakeover(
      { ...FAILED_TAKEOVER, stage: 'task', kind: undefined, subtask: '<!channel>' },
      EXAMPLE_SPEC,
    );

    expect(warning).toContain('&lt;!channel&gt;');
  });

  it("has the full date in the request's time zone", () => {
    const spec = { ...EXAMPLE_SPEC, hours: { timezone: 'Asia/Shanghai', offPeak: [] } };

    const warning = describeFailedTakeover({ ...FAILED_TAKEOVER, at: '2026-10-30T22:41:00Z' }, spec);

    expect(warning).toContain('2026-10-31 06:41 UTC+8');
  });
});
