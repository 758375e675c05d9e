/** The conditions without which a piece of advice does harm. The gallery checks the rest of its wording. */

import { describe, expect, it } from 'vitest';
import type { PreviousStrategy } from '../../../../src/domain/backup/previous-strategy.ts';
import type { ClusterCheck } from '../../../../src/domain/cluster/cluster-check.ts';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { formatProxyProcedure } from '../../../../src/slack/views/thread/proxy-procedure.ts';
import { formatChecklist } from '../../../../src/slack/views/thread/timeline.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec } from '../../../support/domain/requests.ts';
import { buildExample } from '../../../support/views/example-requests.ts';
import { BACKUPS_OFF, POINTS_STRATEGY } from '../../../support/views/example-steps.ts';
import { createSnapshotView } from '../../../support/views/memory-thread.ts';

describe('the remedy for a failed clock check', () => {
  it('applies whenever OCP cannot measure correct clocks, because that happens even if ping works', () => {
    const card = JSON.stringify(renderCard(buildExample('problem-clock-skew').view));

    expect(card).toContain('Only if the time is right but OCP cannot measure it');
    expect(card).not.toMatch(/\bping\b/);
  });

  it.each([
    { place: 'the card', content: renderCard(buildExample('problem-clock-skew').view) },
    {
      place: "a hand-off's steps",
      content: formatChecklist(buildExample('handed-off-after-clock-check').view),
    },
  ])('mentions turning the check back on only after the retry, in $place', ({ content }) => {
    expect(JSON.stringify(content.blocks)).toMatch(
      /to false\. Then (click \*Retry|retry the task).*turn it back on after the last migration/,
    );
  });
});

describe("an OBProxy's procedure", () => {
  it('settles the root@proxysys password in step 3, while the source can reset it, and warns against changing proxyro', () => {
    const { text } = formatProxyProcedure(buildExample('obproxy-first-approval').view);
    const step = text.split('\n').find((line) => line.startsWith('3.'));

    expect(step).toMatch(/`root@proxysys`.*reset.*OCP hz.*before the move-out/);
    expect(step).toMatch(/Do not change .*`proxyro`/);
  });
});

describe('the warning about missing backups after a plain move-out and its takeover', () => {
  const unread = { scope: 'crm' };

  it.each<{ title: string; strategies: PreviousStrategy[]; finding?: Partial<ClusterCheck>; advice: string }>(
    [
      {
        title: 'promises no settings if Moveout has read none',
        strategies: [unread],
        advice: 'Moveout could not read the previous settings',
      },
      {
        title: 'promises only some settings if Moveout has not read all',
        strategies: [POINTS_STRATEGY, unread],
        advice: 'summary has only some of the previous settings',
      },
      {
        title: 'promises the settings if only a strategy that Moveout has read is missing',
        strategies: [POINTS_STRATEGY, unread],
        finding: BACKUPS_OFF,
        advice: 'summary has the previous settings',
      },
      {
        title: 'promises no settings if only an unread strategy is missing',
        strategies: [POINTS_STRATEGY, unread],
        finding: { backups: { crm: { kind: 'unsent' } } },
        advice: 'Moveout could not read the previous settings',
      },
    ],
  )('$title', ({ strategies, finding = { ocps: [] }, advice }) => {
    const migrations = [[buildClusterSpec({ backups: { strategies, recreated: [] } })]];
    const builder = buildRequest({ target: undefined, migrations })
      .approve()
      .migrate()
      .closeFollowUps({ kind: 'unmanaged' })
      .check(finding);

    expect(JSON.stringify(renderCard(createSnapshotView(builder.request, builder)))).toContain(advice);
  });
});

describe('the time for a manual takeover', () => {
  it("counts from an internal error's first alert, so that it does not move while the error lasts", () => {
    const builder = buildRequest()
      .approve()
      .moveOut()
      .observeRequest({ hasInternalError: true })
      .waitMinutes(40);

    const card = JSON.stringify(renderCard(createSnapshotView(builder.request, builder)));

    expect(card).toContain("lists the cluster 15 minutes after this error's first alert,");
  });

  it('is a clock time for a storage failure, whose start is known', () => {
    const card = JSON.stringify(renderCard(buildExample('problem-storage-failed').view));

    expect(card).toMatch(/lists the cluster at [^,]*\d\d:\d\d/);
  });
});

describe.each(['problem-internal-error', 'problem-storage-failed'] as const)(
  'the manual takeover in %s',
  (name) => {
    it("sends a pair's standby to its primary's OCP, which may be the source", () => {
      const card = JSON.stringify(renderCard(buildExample(name, 'pair').view));

      expect(card).toContain('only in the OCP that already manages its primary, even if that is OCP hz');
    });

    it('mentions no standby for a single cluster of a batch', () => {
      const card = JSON.stringify(renderCard(buildExample(name, 'batch').view));

      expect(card).toContain('Take over Cluster');
      expect(card).not.toContain('standby');
    });
  },
);
