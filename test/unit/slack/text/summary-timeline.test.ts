/** The rules that hold for the text of the summary's timeline. The gallery checks its wording. */

import { describe, expect, it } from 'vitest';
import type { Failure } from '../../../../src/domain/failure/failure.ts';
import { foldRequest } from '../../../../src/domain/request/request-fold.ts';
import { formatTimeline } from '../../../../src/slack/text/summary-timeline.ts';
import { formatSummary } from '../../../../src/slack/views/modals/summary.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { PAYMENTS, THREE_MIGRATIONS, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';
import { buildExample, listExamples } from '../../../support/views/example-requests.ts';
import { createSnapshotView } from '../../../support/views/memory-thread.ts';

const listLines = (builder: RequestBuilder) =>
  formatTimeline(createSnapshotView(builder.request, builder), builder.events);
const listProblems = (lines: readonly string[]) =>
  lines.flatMap((line) => line.split('Problem at the time')[1] ?? []);

function blockAll(failure: Failure): RequestBuilder {
  const builder = buildRequest(THREE_MIGRATIONS).approve();
  for (const _ of builder.spec.migrations) builder.stall({ reason: 'blocked', failure }).nextMigration();
  return builder;
}

describe('the timeline', () => {
  it('has stalls and decisions in the order of the events, even within one minute', () => {
    const builder = buildRequest().approve().moveOut();
    builder.send('takeover').rejectOperation({ detail: 'First.' }).chooseRecovery('retry');
    builder.send('takeover').rejectOperation({ detail: 'Second.' }).chooseRecovery('roll-back');

    const topics = listLines(builder).map((line) => /First|Second|retried|roll back/.exec(line)?.[0]);

    expect(topics).toEqual(['First', 'retried', 'Second', 'roll back']);
  });

  it('follows the open follow-ups and the advice', () => {
    const { view, events } = buildExample('returned-after-abort');

    expect(formatSummary(view, events).join('\n')).toMatch(/Open follow-ups.*Advice.*Timeline/s);
  });

  it('has one line for one retry of several blocked migrations', () => {
    const builder = blockAll({ detail: 'No license.' });
    for (const _ of builder.spec.migrations) builder.previousMigration().chooseRecovery('retry-blocked');

    expect(listLines(builder)).toEqual([
      expect.stringContaining('blocked'),
      expect.stringContaining('retried'),
    ]);
  });
});

describe('a problem in the timeline', () => {
  it('is described in the same words after every later event', () => {
    for (const { title, events, view } of listExamples(['pair', 'batch'])) {
      const finalProblems = listProblems(formatTimeline(view, events));

      for (const [index, { type, at }] of events.entries()) {
        if (type !== 'stalled' && type !== 'operation-rejected') continue;
        const earlierEvents = events.slice(0, index + 1);
        const request = foldRequest(view.status.id, earlierEvents);
        const earlierView = createSnapshotView(request, { now: at, observations: {} });

        const earlierProblems = listProblems(formatTimeline(earlierView, earlierEvents));
        expect(finalProblems, title).toEqual(expect.arrayContaining(earlierProblems));
      }
    }
  });

  it('says nothing of clusters that were migrated only after an outage of the target', () => {
    const builder = buildRequest(TWO_MIGRATIONS).approve();
    builder.stall({ reason: 'unreachable', failure: { ocp: 'sh', message: 'Check OCP_SH_URL.' } });
    builder.record({ type: 'stall-cleared' }).migrateRest();

    expect(listProblems(listLines(builder))).toEqual([': Moveout cannot read OCP sh.']);
  });

  it('belongs to the migration, so that the database does not sound stalled', () => {
    const builder = buildRequest().approve().moveOut().stall({ reason: 'rejected' });

    expect(listLines(builder).join()).toContain(`The migration of \`${PAYMENTS}\` has been stalled`);
  });

  it('names both managers of a cluster', () => {
    const builder = buildRequest()
      .approve()
      .stall({ reason: 'managed-twice', locations: { [PAYMENTS]: 'both' } });

    expect(listLines(builder).join()).toMatch(/OCP hz and OCP sh manage `payments/);
  });

  it("says that it was Moveout's login that OCP rejected, which could be taken for the cluster's", () => {
    const failure = { kind: 'login-rejected', detail: 'The password is wrong.' } as const;
    const builder = buildRequest().approve().moveOut().stall({ reason: 'rejected', failure });

    expect(listLines(builder).join()).toContain("Moveout's login");
  });

  it('does not blame both halves of a pair if it may concern only one', () => {
    const { view, events } = buildExample('problem-moved-externally', 'pair');

    expect(listProblems(formatTimeline(view, events))).toEqual([expect.not.stringContaining('payments')]);
  });

  it('names no single cluster if it stands for several', () => {
    const lines = listLines(blockAll({ kind: 'wrong-password' }));

    expect(listProblems(lines)).toEqual([expect.not.stringContaining('payments')]);
  });
});
