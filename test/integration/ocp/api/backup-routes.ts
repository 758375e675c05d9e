/** A stub OCP for the backup tests. It is V4.3.5, and its cluster 5 has the tenants `sys` and `pay`. */
import { replyWithError, type StubRoutes, stubOcp } from '../../../support/ocp/stub-server.ts';

export const BACKUP_PATHS = {
  version: '/api/v2/info',
  tenants: '/api/v2/ob/clusters/5/tenants',
  clusterStrategy: '/api/v2/ob/clusters/5/backup/config/backupStrategy',
  payStrategy: '/api/v2/ob/clusters/5/tenants/9/backup/config/backupStrategy',
};

export const PAY_TENANT = { id: 9, name: 'pay', status: 'NORMAL', obVersion: '4.2.1.0' };

/** The error with which OCP says that a cluster or tenant has no backup strategy. */
export const replyWithNoStrategy = replyWithError(400, 'BAK21006', 'There is none.');

/** Connects to that OCP. Neither the cluster nor `pay` has a strategy, unless `routes` says otherwise. */
export function stubBackupOcp(routes: StubRoutes) {
  return stubOcp({
    [BACKUP_PATHS.version]: { buildVersion: '4.3.5' },
    [BACKUP_PATHS.tenants]: [{ id: 1, name: 'sys' }, PAY_TENANT],
    [BACKUP_PATHS.clusterStrategy]: replyWithNoStrategy,
    [BACKUP_PATHS.payStrategy]: replyWithNoStrategy,
    ...routes,
  });
}
