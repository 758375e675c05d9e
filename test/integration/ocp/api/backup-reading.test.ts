/**
 * Reading a cluster's backup strategies from OCPs that are old, respond unexpectedly or reject the call. What cannot be
 * read must be reported as unreadable, never as "no strategy", because a move-out would delete it unnoticed.
 *
 * By default, only the tenant `pay` has a strategy.
 */
import { describe, expect, it } from 'vitest';
import { buildSettings } from '../../../support/ocp/ocp-strategy.ts';
import {
  captureOcpError,
  denyAccess,
  dropConnection,
  replyInTurn,
  replyWithData,
  replyWithError,
  replyWithPage,
  type StubReply,
  type StubRoutes,
} from '../../../support/ocp/stub-server.ts';
import { BACKUP_PATHS as PATHS, PAY_TENANT, replyWithNoStrategy, stubBackupOcp } from './backup-routes.ts';

/** The complete settings of a weekly backup. */
const SETTINGS = buildSettings();
const failWithReason = replyWithError(500, 'COM99999', 'Out of memory.');

async function fetchBackups(routes: StubRoutes) {
  const { ocp } = await stubBackupOcp({ [PATHS.payStrategy]: SETTINGS, ...routes });
  return ocp.fetchBackups(5);
}

describe("a tenant's strategy", () => {
  it('is unreadable before OCP V4.3.2, which has no API for it', async () => {
    const report = await fetchBackups({ [PATHS.version]: { buildVersion: '4.3.1' } });

    expect(report).toMatchObject({ unreadable: ['pay'] });
  });

  it('is read from a later OCP, and covers all tenants because `sys` needs none', async () => {
    const report = await fetchBackups({ [PATHS.version]: { buildVersion: '4.3.6' } });

    expect(report).toMatchObject({ strategies: [{ scope: 'pay' }], coversAllTenants: true });
  });

  it('is not read in OceanBase 3, whose tenants cannot have one', async () => {
    const report = await fetchBackups({ [PATHS.tenants]: [{ ...PAY_TENANT, obVersion: '3.2.4' }] });

    expect(report).toMatchObject({ strategies: [], tenantNames: ['pay'], coversAllTenants: false });
  });

  it('is unreadable, with the reason, if it has an ID but no settings', async () => {
    const report = await fetchBackups({ [PATHS.payStrategy]: { id: 7, backupEnabled: false } });

    expect(report).toMatchObject({ unreadable: ['pay'], parseError: expect.any(String) });
  });

  it('is unreadable if it says that backups are on, in a format that Moveout does not know', async () => {
    const report = await fetchBackups({ [PATHS.payStrategy]: { backupEnabled: true } });

    expect(report).toMatchObject({ unreadable: ['pay'] });
  });

  it('is read without its secondary backup, whose settings OCP does not expose', async () => {
    const report = await fetchBackups({ [PATHS.payStrategy]: { ...SETTINGS, secondaryBackupEnabled: true } });

    expect(report).toMatchObject({ strategies: [{ scope: 'pay' }], unreadable: ['the second copy of pay'] });
  });

  it('is marked if it keeps its logs in a separate storage', async () => {
    const report = await fetchBackups({
      [PATHS.payStrategy]: { ...SETTINGS, logStorageMode: 'INDEPENDENT' },
    });

    expect(report).toMatchObject({ strategies: [{ hasSeparateLogStorage: true }] });
  });
});

describe('a tenant without a strategy of its own', () => {
  const clusterSettings = { ...SETTINGS, backupDimension: 'CLUSTER' };

  it.each<{ response: string; reply: StubReply }>([
    { response: "OCP's error code for that", reply: replyWithNoStrategy },
    { response: 'a response without data', reply: replyWithData(null) },
    { response: 'a record whose flags are all false', reply: { physical: false } },
    { response: 'a blank record that says that backups are off', reply: { backupEnabled: false, list: [] } },
    { response: 'the strategy that it inherits from its cluster', reply: clusterSettings },
  ])('is recognized by $response', async ({ reply }) => {
    const report = await fetchBackups({
      [PATHS.clusterStrategy]: clusterSettings,
      [PATHS.payStrategy]: reply,
    });

    expect(report).toMatchObject({ strategies: [{ scope: 'the cluster' }], unreadable: [] });
  });
});

// OCP V4.4.1 says "no strategy" with a record that has `retainMode` and is otherwise blank.
describe('a record with `retainMode` that is not blank', () => {
  it('is a strategy if it has all settings, even if it says that backups are off', async () => {
    const record = { retainMode: 'DAYS', ...SETTINGS, backupEnabled: false };

    expect(await fetchBackups({ [PATHS.payStrategy]: record })).toMatchObject({
      strategies: [{ scope: 'pay' }],
    });
  });

  it.each([
    { content: 'a schedule', fields: { obBackupScheduleConfig: SETTINGS.obBackupScheduleConfig } },
    { content: 'enabled backups', fields: { backupEnabled: true } },
    { content: 'an ID', fields: { id: 7 } },
  ])('is an unreadable strategy if it only has $content', async ({ fields }) => {
    const record = { retainMode: 'DAYS', ...fields };

    expect(await fetchBackups({ [PATHS.payStrategy]: record })).toMatchObject({ unreadable: ['pay'] });
  });
});

describe('a read that OCP refuses with a reason', () => {
  it("leaves the cluster's strategy unreadable, but not the tenant's", async () => {
    const report = await fetchBackups({ [PATHS.clusterStrategy]: denyAccess });

    expect(report).toMatchObject({ unreadable: ['the cluster'], strategies: [{ scope: 'pay' }] });
  });

  it('leaves every tenant unreadable if it was for the tenant list', async () => {
    expect(await fetchBackups({ [PATHS.tenants]: failWithReason })).toMatchObject({
      unreadable: ['every tenant'],
    });
  });

  it('is reported with the first reason if two strategies fail', async () => {
    const report = await fetchBackups({
      [PATHS.clusterStrategy]: replyWithError(403, 'IAM11000', 'No permission.'),
      [PATHS.payStrategy]: failWithReason,
    });

    expect(report).toMatchObject({
      unreadable: ['the cluster', 'pay'],
      parseError: expect.stringContaining('No permission'),
    });
  });

  it("leaves a standby tenant's strategy unreadable like any other, so not all tenants are covered", async () => {
    // Only the exact name `sys` is exempt.
    const standbyTenant = { id: 2, name: 'sys_copy', role: 'STANDBY' };

    const report = await fetchBackups({
      [PATHS.tenants]: [PAY_TENANT, standbyTenant],
      '/api/v2/ob/clusters/5/tenants/2/backup/config/backupStrategy': denyAccess,
    });

    expect(report).toMatchObject({
      standbyTenants: ['sys_copy'],
      unreadable: ['sys_copy'],
      coversAllTenants: false,
    });
  });
});

describe('a read without a response', () => {
  it.each([
    { subject: "the cluster's strategy", path: PATHS.clusterStrategy },
    { subject: "a tenant's strategy", path: PATHS.payStrategy },
    { subject: 'the tenant list', path: PATHS.tenants },
  ])('of $subject fails the whole report, because trying again may help', async ({ path }) => {
    const error = await captureOcpError(fetchBackups({ [path]: dropConnection }));

    // Unlike `rejected`, this outcome lets the caller try again.
    expect(error.outcome).toBe('unknown');
  });
});

describe('the tenant list', () => {
  it('is read to its last page', async () => {
    const pages = replyInTurn(
      replyWithPage([{ id: 7, name: 'sys' }], { totalElements: 3 }),
      replyWithPage([{ id: 8, name: 'crm' }], { totalElements: 3 }),
      replyWithPage([{ id: 9, name: 'pay' }], { totalElements: 3 }),
    );

    expect(await fetchBackups({ [PATHS.tenants]: pages })).toMatchObject({
      tenantNames: ['sys', 'crm', 'pay'],
    });
  });
});
