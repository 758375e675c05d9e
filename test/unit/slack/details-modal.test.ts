import { expect, it } from 'vitest';
import { formatSummary } from '../../../src/slack/card/details-modal.ts';
import {
  atMinute,
  buildClusterSpec,
  buildRequest,
  inFirstMigration,
  TRACKED_CLUSTER,
  UNRESTRICTED_SCHEDULE,
} from '../../fixtures/requests.ts';

const context = { now: atMinute(9), schedulePolicy: UNRESTRICTED_SCHEDULE };

it('does not summarize a handed-off migration as completed', () => {
  const formatLastLine = (outcome: 'migrated' | 'handed-off') =>
    formatSummary(
      buildRequest(inFirstMigration({ type: 'ended', outcome }), { exportedInConsole: true }),
      context,
    ).at(-1);
  expect(formatLastLine('handed-off')).not.toBe(formatLastLine('migrated'));
});

it('names a retained host in the summary', () => {
  const clusterSpec = buildClusterSpec({
    hostsToDelete: [],
    retainedHosts: buildClusterSpec().hostsToDelete,
  });
  const lines = formatSummary(
    buildRequest(inFirstMigration({ type: 'ended', outcome: 'migrated' }), { migrations: [[clusterSpec]] }),
    context,
  );
  expect(lines.at(-1)).toMatch(/OCP hz still has payments-a1/);
});

it('does not mention credential files when no delivery is recorded, as after restoring a backup', () => {
  const request = buildRequest(inFirstMigration({ type: 'ended', outcome: 'migrated' }));
  expect(formatSummary(request, context).join('\n')).not.toMatch(/credential files/);
});

it.each([
  [true, true],
  [undefined, false],
] as const)(
  'names a backup strategy only if it came from an earlier migration (%s)',
  (isFromEarlierMigration, isNamed) => {
    const strategies = [{ tenant: 'pay', summary: 'NFS /obbackup/old', isFromEarlierMigration }];
    const checkedClusters = [{ cluster: { ...TRACKED_CLUSTER, strategies }, followUps: [] }];
    const request = buildRequest(inFirstMigration({ type: 'ended', outcome: 'migrated' }));
    expect(
      formatSummary(request, { ...context, checkedClusters })
        .join()
        .includes('/obbackup/old'),
    ).toBe(isNamed);
  },
);
