/**
 * Creating the backup strategy of the tenant `pay` in cluster 5, which has none yet. OCP is V4.3.5.
 *
 * OCP refuses to register a storage twice. Moveout then looks for a strategy that uses the same storage, and sends its
 * own once more with that storage's ID. It repeats the call for no other reason. After a failed call, Moveout reads the
 * tenant's strategy again, and is done if there is one. A cluster with a higher ID is newer.
 */
import { describe, expect, it } from 'vitest';
import { buildSettings, parseStrategy, S3_KEY } from '../../../support/ocp/ocp-strategy.ts';
import {
  denyAccess,
  dropConnection,
  replyInTurn,
  replyWithError,
  type StubRoutes,
} from '../../../support/ocp/stub-server.ts';
import { BACKUP_PATHS as PATHS, PAY_TENANT, stubBackupOcp } from './backup-routes.ts';

const CREATE = `POST ${PATHS.payStrategy}`;
const CLUSTER_LIST = '/api/v2/ob/clusters';

/** The strategy as it was read from the source, with IDs that mean nothing in the target. */
const SOURCE_STRATEGY = parseStrategy({ config: { storageId: 7, hostIdList: [1] } });
/** Settings with the same location, as the target has registered it. */
const SHARED_SETTINGS = buildSettings({ config: { storageId: 26, configName: 'shared' } });

const OWNERS = [{ clusterId: 5, tenantId: 9, backupDimension: 'TENANT' }];
const BODY_WITHOUT_IDS = { ...buildSettings(), obBackupObjectList: OWNERS };
const BODY_WITH_SHARED_STORAGE = { ...SHARED_SETTINGS, obBackupObjectList: OWNERS };

/** Builds the data of a response with HTTP 200, which may still be a rejection. */
const buildResponse = (result: object) => ({ backupObjectOpsResultList: [result] });
const SUCCESS = buildResponse({ beSuccessful: true });
/** OCP's code for a storage that it already has. Its hint echoes every key of the storage. */
const STORAGE_EXISTS = buildResponse({
  beSuccessful: false,
  errorCode: 29023,
  hint: 'hidden/1 hidden-2 AK-hidden SK/hidden+88',
});

const ANY_REJECTION = { kind: 'rejected', reason: expect.any(String) };

/** Returns the routes of this many other clusters. Only the oldest, cluster 100, has a strategy on the same storage. */
function routeOtherClusters(count: number): StubRoutes {
  return {
    [CLUSTER_LIST]: Array.from({ length: count }, (_, index) => ({ id: 100 + index, name: 'other' })),
    // Nothing but its storage may be copied, so its mode differs.
    '/api/v2/ob/clusters/100/backup/config/backupStrategy': {
      ...SHARED_SETTINGS,
      backupMode: 'LOGICAL_BACKUP',
    },
  };
}

/**
 * Creates the strategy, and checks that no storage key leaks. The result is the outcome, or the error that was thrown.
 */
async function createStrategy(routes: StubRoutes) {
  const { ocp, requests, requestBodies, loggedCalls } = await stubBackupOcp(routes);
  const result = await ocp.createBackupStrategy(5, SOURCE_STRATEGY).catch((error: unknown) => error);

  // Each key of the storage contains this word.
  expect(JSON.stringify([result, loggedCalls])).not.toContain('hidden');
  return { result, requests, requestBodies, loggedCalls };
}

describe('a strategy', () => {
  it("is sent without the source's IDs, and its outcome names OCP's first task", async () => {
    const { result, requestBodies } = await createStrategy({
      [CREATE]: buildResponse({ beSuccessful: true, taskIdList: [41, 42] }),
    });

    expect(result).toEqual({ kind: 'accepted', taskId: 41 });
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS]);
  });

  it('is not sent while its tenant is being created', async () => {
    const { result, requestBodies } = await createStrategy({
      [PATHS.tenants]: [{ ...PAY_TENANT, status: 'CREATING' }],
    });

    expect(result).toEqual({ kind: 'not-ready' });
    expect(requestBodies).toEqual([]);
  });

  it('is not sent while its tenant is not listed', async () => {
    const { result, requestBodies } = await createStrategy({
      [PATHS.tenants]: [{ ...PAY_TENANT, name: 'pay2' }],
    });

    expect(result).toEqual({ kind: 'not-ready' });
    expect(requestBodies).toEqual([]);
  });

  it('is left to the user before OCP V4.3.2, which has no API for the strategies of tenants', async () => {
    const { result, requestBodies } = await createStrategy({ [PATHS.version]: { buildVersion: '4.3.1' } });

    expect(result).toEqual({ kind: 'manual', obstacle: 'ocp-too-old' });
    expect(requestBodies).toEqual([]);
  });
});

describe('a call that fails is not repeated, and the strategy', () => {
  it('is rejected after a server error with a reason', async () => {
    // An unknown code might mean that the storage exists, but here no strategy uses the same one.
    const { result, requestBodies } = await createStrategy({
      [CREATE]: replyWithError(500, 'COM99999', JSON.stringify(S3_KEY)),
    });

    expect(result).toEqual(ANY_REJECTION);
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS]);
  });

  it('is rejected after a malformed response, although a shared storage could be tried', async () => {
    // The response is not a list of results, and it echoes the storage's keys.
    const { result, requestBodies } = await createStrategy({ [CREATE]: S3_KEY, ...routeOtherClusters(1) });

    expect(result).toEqual(ANY_REJECTION);
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS]);
  });

  it('has an unknown outcome after a lost response, although a shared storage could be tried', async () => {
    const { result, requestBodies } = await createStrategy({
      [CREATE]: dropConnection,
      ...routeOtherClusters(1),
    });

    expect(result).toMatchObject({ name: 'OcpError', outcome: 'unknown' });
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS]);
  });

  it('counts as accepted if OCP lists it after a lost response', async () => {
    const { result, requestBodies } = await createStrategy({
      [CREATE]: dropConnection,
      [PATHS.payStrategy]: buildSettings(),
    });

    expect(result).toEqual({ kind: 'accepted' });
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS]);
  });

  it('counts as accepted if the tenant has a different one, because Moveout never replaces a strategy', async () => {
    const { result, requestBodies } = await createStrategy({
      [CREATE]: STORAGE_EXISTS,
      [PATHS.payStrategy]: buildSettings({ schedule: { startLogBackup: true } }),
    });

    expect(result).toEqual({ kind: 'accepted' });
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS]);
  });
});

describe('a storage that OCP already has', () => {
  it('is shared if one of the 20 newest clusters uses it', async () => {
    const { result, requestBodies } = await createStrategy({
      [CREATE]: replyInTurn(STORAGE_EXISTS, SUCCESS),
      ...routeOtherClusters(20),
    });

    expect(result).toEqual({ kind: 'accepted' });
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS, BODY_WITH_SHARED_STORAGE]);
  });

  it('is not found if only the 21st newest cluster uses it', async () => {
    const { result, requestBodies } = await createStrategy({
      [CREATE]: replyInTurn(STORAGE_EXISTS, SUCCESS),
      ...routeOtherClusters(21),
    });

    expect(result).toEqual(ANY_REJECTION);
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS]);
  });

  it("is shared if the tenant's own cluster uses it, however many newer clusters there are", async () => {
    const { result, requestBodies } = await createStrategy({
      [CREATE]: replyInTurn(STORAGE_EXISTS, SUCCESS),
      [PATHS.clusterStrategy]: SHARED_SETTINGS,
      ...routeOtherClusters(21),
    });

    expect(result).toEqual({ kind: 'accepted' });
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS, BODY_WITH_SHARED_STORAGE]);
  });

  it('is tried only once, so the strategy is rejected if OCP refuses that too', async () => {
    const { result, requestBodies } = await createStrategy({
      [CREATE]: replyInTurn(STORAGE_EXISTS, STORAGE_EXISTS, SUCCESS),
      ...routeOtherClusters(1),
    });

    expect(result).toEqual(ANY_REJECTION);
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS, BODY_WITH_SHARED_STORAGE]);
  });

  it('leaves the strategy rejected if the search for it fails', async () => {
    const { result, requestBodies } = await createStrategy({
      [CREATE]: replyInTurn(STORAGE_EXISTS, SUCCESS),
      [CLUSTER_LIST]: dropConnection,
    });

    expect(result).toEqual(ANY_REJECTION);
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS]);
  });

  it.each([
    { cause: 'an unreachable storage', reply: replyWithError(400, 'BAK30008', 'Unreachable.') },
    { cause: 'a missing permission', reply: denyAccess },
  ])('is not searched for after $cause, which sharing would not fix', async ({ reply }) => {
    const { result, requests } = await createStrategy({ [CREATE]: reply, ...routeOtherClusters(1) });

    expect(result).toEqual(ANY_REJECTION);
    expect(requests.filter((request) => request.includes('/clusters/100/'))).toEqual([]);
  });

  it('is searched for only once in a cluster that does not use it', async () => {
    const { ocp, requests } = await stubBackupOcp({
      [CREATE]: STORAGE_EXISTS,
      [CLUSTER_LIST]: [{ id: 100, name: 'other' }],
    });

    await ocp.createBackupStrategy(5, SOURCE_STRATEGY);
    await ocp.createBackupStrategy(5, SOURCE_STRATEGY);

    // A cluster that was searched is left out of further searches for an hour, and the clock stands still here.
    expect(requests.filter((request) => request.includes('/clusters/100/backup'))).toHaveLength(1);
  });

  it('is shared if a cluster has begun to use it since Moveout last read that cluster for another reason', async () => {
    const earlier = buildSettings({ storage: { storageUrl: 'elsewhere' } });
    const { ocp, requestBodies } = await stubBackupOcp({
      [CREATE]: replyInTurn(STORAGE_EXISTS, SUCCESS),
      [PATHS.clusterStrategy]: replyInTurn(earlier, SHARED_SETTINGS),
      [CLUSTER_LIST]: [],
    });
    // This read sees the `earlier` storage, as a preflight check would.
    await ocp.fetchBackups(5);

    expect(await ocp.createBackupStrategy(5, SOURCE_STRATEGY)).toEqual({ kind: 'accepted' });
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS, BODY_WITH_SHARED_STORAGE]);
  });

  it('is not shared if its location has changed since Moveout saw it', async () => {
    const moved = buildSettings({ config: { storageId: 26 }, storage: { storageUrl: 'elsewhere' } });
    const { ocp, requestBodies } = await stubBackupOcp({
      [CREATE]: STORAGE_EXISTS,
      [PATHS.clusterStrategy]: replyInTurn(SHARED_SETTINGS, moved),
      [CLUSTER_LIST]: [],
    });
    // This sees the storage in the cluster's strategy. Moveout reads that again before sharing it, and then gets
    // `moved`.
    await ocp.fetchBackups(5);

    expect(await ocp.createBackupStrategy(5, SOURCE_STRATEGY)).toEqual(ANY_REJECTION);
    expect(requestBodies).toEqual([BODY_WITHOUT_IDS]);
  });
});

describe('the reason for a rejection', () => {
  it('quotes a storage path that holds no key', async () => {
    const storageUrl = 'file:///obbackup/pay';
    const { ocp } = await stubBackupOcp({ [CREATE]: replyWithError(400, 'BAK30008', storageUrl) });

    const outcome = await ocp.createBackupStrategy(5, parseStrategy({ storage: { storageUrl } }));

    expect(outcome).toEqual({ kind: 'rejected', reason: expect.stringContaining(storageUrl) });
  });

  it('is reported and logged even with HTTP 200, but without a secret that Moveout never sent', async () => {
    const hint = 'The mount failed with password=unseen-7';

    const { result, loggedCalls } = await createStrategy({
      [CREATE]: buildResponse({ beSuccessful: false, errorCode: 30008, hint }),
    });

    expect(result).toEqual({ kind: 'rejected', reason: expect.stringContaining('The mount failed') });
    expect(loggedCalls).toContainEqual(expect.objectContaining({ code: '30008' }));
    expect(JSON.stringify([result, loggedCalls])).not.toContain('unseen');
  });
});
