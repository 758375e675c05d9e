/** A cluster's lock ends with its migration, so a second request may move it while the first is still open. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { checkAllClusters, listFollowUps } from '../../../src/engine/follow-up/follow-up-checker.ts';
import { fetchPreselection } from '../../../src/engine/request/preselection.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import { PAYMENTS } from '../../fixtures/requests.ts';
import { createEngineHarness, type EngineHarness, GRACE } from '../../support/engine-harness.ts';
import { REJECTED } from '../../support/fault-injector.ts';

const LOYALTY = 'loyalty:1007';

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

const findPayments = () =>
  listFollowUps(harness.engine()).trackedClusters.find(({ cluster }) => cluster.name === 'payments');

/** Runs a request for two clusters until it pauses after `payments`, and returns its ID. */
async function endFirstMigration(outcome: 'migrated' | 'rolled-back'): Promise<string> {
  const id = await harness.submitApprovedMigration([[PAYMENTS], [LOYALTY]], {}, { pauseAfterFirst: true });
  if (outcome === 'rolled-back') {
    harness.faults.inject('sh.takeOver', REJECTED, 99);
    await harness.run(id);
    harness.faults.clear();
    await harness.click(id, GRACE, 'roll-back');
  }
  const { migrations } = await harness.run(id, (request) => request.migrations[0]?.outcome !== undefined);
  expect(migrations.map((migration) => migration.outcome)).toEqual([outcome, undefined]);
  return id;
}

it('preselects a rolled-back cluster, and keeps the queued one locked', async () => {
  await endFirstMigration('rolled-back');
  const { batch } = await fetchPreselection(harness.engine(), harness.hz.ocp);
  const names = batch.flat().map(({ name }) => name);
  expect(names).toContain('payments');
  expect(names).not.toContain('loyalty');
  await expect(harness.submitMoveOut(LOYALTY)).rejects.toThrow('is open');
});

it.each([
  ['rolled-back', { source: 'hz', target: 'sh' }],
  ['migrated', { source: 'sh', target: 'hz' }],
] as const)('hands a %s cluster over to a second request while the first is open', async (outcome, route) => {
  const first = await endFirstMigration(outcome);
  const second = await harness.submitApprovedMigration([PAYMENTS], {}, route);
  for (const call of ['ocp.takeOver', 'sh.takeOver']) harness.faults.inject(call, REJECTED, 99);
  await harness.run(second);
  harness.faults.clear();

  // The first request must not touch the record or the secrets while the second is moving the cluster.
  const record = findPayments()?.cluster;
  expect(record).toMatchObject({ request: second, isMigrating: true });
  expect(getRequestStatus(harness.engine(), await harness.loadRequest(first)).clusters[0]).toMatchObject({
    management: { kind: 'unknown' },
    externalChange: { requestId: second },
  });
  await harness.restart();
  await harness.click(first, GRACE, 'resume');
  expect((await harness.run(first)).migrations[1]?.outcome).toBe('migrated');
  expect(findPayments()?.cluster).toEqual(record);

  await harness.click(second, GRACE, 'retry');
  expect((await harness.run(second)).migrations[0]?.outcome).toBe('migrated');
  await checkAllClusters(harness.engine());
  expect(findPayments()?.ocp).toBe(route.target);
  expect(findPayments()?.followUps.map(({ kind }) => kind)).not.toContain('backups-off');
  expect(getRequestStatus(harness.engine(), await harness.loadRequest(first)).clusters[0]).toMatchObject({
    phase: outcome,
    externalChange: { kind: 'later-request', requestId: second },
  });
});
