import { expect, it } from 'vitest';
import { summaryLines } from '../../src/slack/card/details-and-summary.ts';
import { at, first, KEPT, moveOf, requestAfter, TIMES } from '../support/example-request.ts';

const about = { now: at(9), times: TIMES };

it('what people finish by hand is not called done', () => {
  const lastLine = (outcome: 'migrated' | 'handed-off') =>
    summaryLines(requestAfter(first({ type: 'ended', outcome }), { exportedInConsole: true }), about).at(-1);
  expect(lastLine('handed-off')).not.toBe(lastLine('migrated'));
});

it('names a host that was down and stays in the old OCP', () => {
  const move = moveOf({ hostsToDelete: [], retainedHosts: moveOf().hostsToDelete });
  const lines = summaryLines(
    requestAfter(first({ type: 'ended', outcome: 'migrated' }), { migrations: [[move]] }),
    about,
  );
  expect(lines.at(-1)).toMatch(/OCP hz still has payments-a1/);
});

it('an old copy does not know that the files were sent, so nobody must import them', () => {
  const arrived = requestAfter(first({ type: 'ended', outcome: 'migrated' }));
  expect(summaryLines(arrived, about).join('\n')).not.toMatch(/credential files/);
});

it.each([
  [true, true],
  [undefined, false],
] as const)(
  'names a backup strategy only if it was set from memory (%s)',
  (isFromEarlierMigration, isNamed) => {
    const strategies = [{ tenant: 'pay', summary: 'NFS /obbackup/old', isFromEarlierMigration }];
    const checked = [{ kept: { ...KEPT, strategies }, needs: [] }];
    const arrived = requestAfter(first({ type: 'ended', outcome: 'migrated' }));
    expect(
      summaryLines(arrived, { ...about, checked })
        .join()
        .includes('/obbackup/old'),
    ).toBe(isNamed);
  },
);
