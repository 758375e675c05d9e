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

const about = { now: atMinute(9), times: UNRESTRICTED_SCHEDULE };

it('what people finish by hand is not called done', () => {
  const lastLine = (outcome: 'migrated' | 'handed-off') =>
    formatSummary(
      buildRequest(inFirstMigration({ type: 'ended', outcome }), { exportedInConsole: true }),
      about,
    ).at(-1);
  expect(lastLine('handed-off')).not.toBe(lastLine('migrated'));
});

it('names a host that was down and stays in the old OCP', () => {
  const move = buildClusterSpec({ hostsToDelete: [], retainedHosts: buildClusterSpec().hostsToDelete });
  const lines = formatSummary(
    buildRequest(inFirstMigration({ type: 'ended', outcome: 'migrated' }), { migrations: [[move]] }),
    about,
  );
  expect(lines.at(-1)).toMatch(/OCP hz still has payments-a1/);
});

it('an old copy does not know that the files were sent, so nobody must import them', () => {
  const arrived = buildRequest(inFirstMigration({ type: 'ended', outcome: 'migrated' }));
  expect(formatSummary(arrived, about).join('\n')).not.toMatch(/credential files/);
});

it.each([
  [true, true],
  [undefined, false],
] as const)(
  'names a backup strategy only if it was set from memory (%s)',
  (isFromEarlierMigration, isNamed) => {
    const strategies = [{ tenant: 'pay', summary: 'NFS /obbackup/old', isFromEarlierMigration }];
    const checked = [{ cluster: { ...TRACKED_CLUSTER, strategies }, followUps: [] }];
    const arrived = buildRequest(inFirstMigration({ type: 'ended', outcome: 'migrated' }));
    expect(
      formatSummary(arrived, { ...about, checkedClusters: checked })
        .join()
        .includes('/obbackup/old'),
    ).toBe(isNamed);
  },
);
