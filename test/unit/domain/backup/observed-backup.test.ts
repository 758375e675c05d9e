import type { BackupActivity, BackupReport } from '../../../../src/domain/backup/backup-strategy.ts';
import { classifyBackup } from '../../../../src/domain/backup/observed-backup.ts';
import { atMinute } from '../../../fixtures/requests.ts';
import { combine, testRule } from '../../../fixtures/rule-table.ts';

const firstBackup = { requestedAt: atMinute(5).toISOString() };
const STRATEGIES: Record<string, object> = {
  unanswered: { firstBackup },
  requested: { firstBackup: { ...firstBackup, taskId: 7 } },
  rejected: { firstBackup: { ...firstBackup, rejection: {} } },
  unreported: { summary: undefined },
  cluster: { scope: 'the cluster' },
  'every tenant': { scope: 'every tenant' },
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
  'started late': withActivity({ isRunning: true, runningSince: atMinute(2) }),
  paused: { strategies: [{ scope: 'pay', settings: {}, isKeyMissing: false, summary: '', isPaused: true }] },
  succeeded: withActivity({ succeededAt: atMinute(0), isRunning: true }),
  'old results': withActivity({ succeededAt: atMinute(-1), failedAt: atMinute(4) }),
};

testRule(
  'judges a strategy at a given minute, after a takeover at minute 0 and any request at minute 5',
  (strategy, report, minute) =>
    classifyBackup(
      { scope: 'pay', summary: 'daily', ...combine(STRATEGIES, strategy) },
      { strategies: [], unreadable: [], ...combine(REPORTS, report) },
      { takeoverAt: atMinute(0).toISOString(), now: atMinute(Number(minute)) },
    ),
  [
    'cluster | all tenants covered | 7 | on',
    'every tenant | all tenants covered | 7 | on',
    '| all tenants covered | 7 | backups-off',
    'cluster | listed, succeeded, unread tenants | 7 | backups-off',
    'unreported | | 7 | backups-unknown',
    'unreported | listed | 7 | on',
    '| succeeded, unread tenants | 7 | backups-unknown',
    '| succeeded | 7 | on',
    '| old results | 7 | first-backup',
    '| running | 600 | backup-pending',
    '| running | 1441 | backup-overdue',
    '| started late | 1441 | backup-pending',
    '| paused | 7 | backups-off',
    'requested | old results | 14 | backup-pending',
    'requested | no backup | 15 | first-backup',
    'requested | no backup | -60 | first-backup',
    'unanswered | no backup | 7 | first-backup',
    'rejected | no backup | 7 | first-backup',
    'rejected | running | 7 | backup-pending',
  ],
);
