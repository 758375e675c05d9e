import { describe, expect, it } from 'vitest';
import { buildHistoryEntry } from '../../../../../src/slack/views/commands/history.ts';
import { formatListEntry } from '../../../../../src/slack/views/commands/request-list.ts';
import { buildRequest, type RequestBuilder } from '../../../../support/domain/request-builder.ts';
import {
  buildClusterSpec,
  buildClusterWithOwnHost,
  LOYALTY,
  PAYMENTS,
} from '../../../../support/domain/requests.ts';
import { buildExample } from '../../../../support/views/example-requests.ts';
import { BACKUPS_OFF, POINTS_STRATEGY } from '../../../../support/views/example-steps.ts';
import { createSnapshotView } from '../../../../support/views/memory-thread.ts';

describe('the history entry of a plain move-out', () => {
  const backups = { strategies: [POINTS_STRATEGY], recreated: [] };
  const payments = buildClusterSpec({ backups });
  const loyalty = { ...buildClusterWithOwnHost(2, 'loyalty'), backups };

  const moveOut = (clusters = [payments]) =>
    buildRequest({ target: undefined, migrations: clusters.map((cluster) => [cluster]) })
      .approve()
      .migrateRest();
  const formatLine = (builder: RequestBuilder, clusterName?: string) =>
    buildHistoryEntry(createSnapshotView(builder.request, builder), clusterName).line;

  it.each<{ title: string; builder: RequestBuilder; ending: string }>([
    { title: 'adds nothing before the takeover', builder: moveOut(), ending: 'takeover needed' },
    {
      title: 'says that backups are off after it',
      builder: moveOut().recheck(BACKUPS_OFF),
      ending: 'backups are off',
    },
    {
      title: 'does not call unreadable backups off',
      builder: moveOut().recheck({ backups: { points: { kind: 'unreadable' } } }),
      ending: 'backups may be off',
    },
    {
      title: 'asks for backups in an OCP that Moveout cannot see',
      builder: moveOut().closeFollowUps({ kind: 'unmanaged' }),
      ending: 'backups must be set up',
    },
    {
      title: 'adds nothing once the backups are confirmed',
      builder: moveOut().closeFollowUps(),
      ending: 'takeover confirmed',
    },
  ])('keeps its check mark, and $title', ({ builder, ending }) => {
    expect(formatLine(builder)).toMatch(new RegExp(`^✅ .* · ${ending}$`));
  });

  it('names only the cluster of a batch whose backups are off', () => {
    const builder = moveOut([payments, loyalty]).check({}, [PAYMENTS]).check(BACKUPS_OFF, [LOYALTY]);

    expect(formatLine(builder)).toMatch(/backups are off for `loyalty`$/);
    expect(formatLine(builder, 'loyalty')).toMatch(/backups are off$/);
    expect(formatLine(builder, 'payments')).not.toContain('backups');
  });
});

it("says only once in a migration's history entry that backups are off", () => {
  const { line } = buildHistoryEntry(buildExample('follow-up-backups-off').view);

  expect(line.match(/backups are off/g)).toHaveLength(1);
});

it("names the primary's missing backups in the list entry of a pair whose standby is stranded", () => {
  const pair = [buildClusterWithOwnHost(2, 'replica', 'STANDBY'), buildClusterSpec()];
  const builder = buildRequest({ migrations: [pair] })
    .approve()
    .moveOut();
  builder.startTask('takeover').completeTask().stall({ reason: 'rejected' });

  const entry = formatListEntry(createSnapshotView(builder.request, builder));

  expect(entry).toContain('not yet recreated the backups of `payments`');
  // The headline already says what the standby lacks.
  expect(entry.match(/no monitoring or backups/g)).toHaveLength(1);
});
