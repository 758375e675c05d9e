/** The advice about an entry under Clusters must not harm a cluster that Moveout has mistaken for something else. */

import { describe, expect, it } from 'vitest';
import { formatPlainFailure } from '../../../../src/slack/text/failures.ts';
import { formatReleaseInForm } from '../../../../src/slack/text/release-steps.ts';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { renderConfirmation } from '../../../../src/slack/views/modals/confirmation.ts';
import { formatChecklist } from '../../../../src/slack/views/thread/timeline.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, buildClusterWithOwnHost, PAYMENTS } from '../../../support/domain/requests.ts';
import { buildExample, type ExampleName, type Size } from '../../../support/views/example-requests.ts';
import { STILL_IN_SOURCE } from '../../../support/views/example-steps.ts';
import { createSnapshotView } from '../../../support/views/memory-thread.ts';

describe("an OCP's objection that it already has the cluster, which may be about a namesake,", () => {
  it('leads to OceanBase support only for a leftover', () => {
    expect(formatPlainFailure({ kind: 'record-exists' })).toMatch(
      /different cluster.* another OCP.* Only if .* leftover/,
    );
  });

  it.each<{ state: string; name: ExampleName; size: Size; action: string }>([
    {
      state: 'before the move-out',
      name: 'blocked-by-namesake',
      size: 'single',
      action: 'cancel this request',
    },
    {
      state: 'after the move-out',
      name: 'last-takeover-meets-namesake',
      size: 'single',
      action: 'Click *Return',
    },
    {
      state: 'once the target has the primary',
      name: 'last-takeover-meets-namesake',
      size: 'pair',
      action: 'Then click *Retry',
    },
    {
      state: 'while a return is an override',
      name: 'target-down-with-old-record',
      size: 'single',
      action: 'choose *Stop and Finish Manually*',
    },
  ])('names what the card can do $state, and calls nothing an old record', ({ name, size, action }) => {
    const card = JSON.stringify(renderCard(buildExample(name, size).view));

    expect(card).toContain(action);
    expect(card).not.toContain('old record');
  });
});

describe('the release steps', () => {
  it('begin with doctor in the form, because two addresses may lead to one OCP', () => {
    const cause = { code: 'managed-elsewhere', ocp: 'hz', manager: 'sh', cluster: PAYMENTS } as const;

    expect(formatReleaseInForm({ cause }, buildExample('running').view)).toMatch(/^.*\/moveout doctor/);
  });

  it.each<ExampleName>(['problem-managed-twice', 'primary-managed-twice', 'stalled-by-other-manager'])(
    'leave open which OCP keeps a pair in the hand-off dialog of %s',
    (name) => {
      const dialog = JSON.stringify(renderConfirmation('hand-off', buildExample(name, 'pair').view));

      expect(dialog).toContain('Decide which OCP keeps');
      expect(dialog).not.toMatch(/as approved|still manages|takeover in <https/);
    },
  );
});

it('suggests no particular OCP after an abort, which may have been in the source', () => {
  expect(formatChecklist(buildExample('handed-off-after-abort').view).text).toContain(
    'in another OCP, or ask',
  );
});

describe("a handed-off standby's steps, while its primary is in the source,", () => {
  it.each([
    { title: "point to the primary's move-out while that is a follow-up", isClosed: false },
    { title: 'offer no move-out once Moveout has stopped watching the primary', isClosed: true },
  ])('$title', ({ isClosed }) => {
    const pair = [buildClusterWithOwnHost(2, 'replica', 'STANDBY'), buildClusterSpec()];
    const builder = buildRequest({ migrations: [pair] })
      .approve()
      .startTask('move-out')
      .completeTask();
    builder.end('handed-off').check({ ocps: [] }).check(STILL_IN_SOURCE, [PAYMENTS]);
    if (isClosed) builder.closeFollowUps({ kind: 'hand-off' });

    const { text } = formatChecklist(createSnapshotView(builder.request, builder));

    expect(text).toMatch(/last seen in OCP hz\.\* If it (stays|is still) there, take its standby over there/);
    expect(text).toContain("Open Clusters in the primary's OCP");
    expect(/task below[\s\S]*Migrate Cluster/.test(text)).toBe(!isClosed);
    expect(text.includes('new request')).toBe(isClosed);
  });
});
