import type { BackupActivity, BackupReport } from '../../../../src/domain/follow-up/backup-strategy.ts';
import { toObservedBackups } from '../../../../src/domain/follow-up/observed-backup.ts';
import { atMinute, TRACKED_CLUSTER } from '../../../fixtures/requests.ts';
import { combine, testRule } from '../../../fixtures/rule-table.ts';

const firstBackup = { requestedAt: atMinute(5).toISOString() };
const tracked = {
  ...TRACKED_CLUSTER,
  leftAt: atMinute(0).toISOString(),
  strategies: [
    { scope: 'the cluster', firstBackup: { requestedAt: atMinute(0).toISOString() } },
    { scope: 'pay', firstBackup },
  ],
};
const withActivity = (activity?: Partial<BackupActivity>) => ({
  firstBackups: [{ scope: 'pay', tenantId: 1, activity: { isRunning: false, ...activity } }],
});
const REPORTS: Record<string, Partial<BackupReport>> = {
  'all tenants covered': { coversAllTenants: true },
  'unread tenants': { unreadable: ['every tenant'] },
  listed: { strategies: [{ scope: 'pay', settings: {}, isKeyMissing: false, summary: '' }] },
  'no backup': withActivity(),
  running: withActivity({ isRunning: true }),
  failed: withActivity({ failedAt: atMinute(6) }),
  succeeded: withActivity({ succeededAt: atMinute(2) }),
  'old results': withActivity({ succeededAt: atMinute(-1), failedAt: atMinute(4) }),
};

testRule(
  'judges backups at a given minute, if the first was requested at minute 5',
  (report, minute) => [
    ...toObservedBackups(
      tracked,
      { strategies: [], unreadable: [], ...combine(REPORTS, report) },
      atMinute(Number(minute)),
    ),
  ],
  [
    'all tenants covered | 7 | the cluster, on, every tenant, on',
    'succeeded, unread tenants | 7 | pay, unreadable, every tenant, unreadable',
    'succeeded | 7 | pay, on',
    'listed | 7 | pay, on',
    'listed, failed | 7 | pay, first-backup-due',
    'old results | 14 | pay, first-backup-pending',
    'no backup | 15 | pay, first-backup-due',
    'no backup | -60 | pay, first-backup-due',
    'running | 600 | pay, first-backup-pending',
  ],
);
