/** What Moveout has learnt of a cluster or an OCP, it knows the next time: in another request, and after a restart. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { runPreflight } from '../../../src/domain/cluster/preflight.ts';
import { applyHostAdditionResult } from '../../../src/domain/follow-up/ocp-record.ts';
import { listClusterFollowUps } from '../../../src/engine/follow-up/follow-up-checker.ts';
import { fetchClusterFacts } from '../../../src/engine/observation/cluster-facts.ts';
import { listUnmigratedClusters } from '../../../src/slack/messages/outcome.ts';
import { createRenderContext } from '../../../src/slack/messages/render-context.ts';
import { formatKnownRisks } from '../../../src/slack/messages/status.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { NO_RESPONSE } from '../../support/fault-injector.ts';

let world: EngineHarness;
beforeEach(async () => {
  world = await createEngineHarness();
});
afterEach(() => world.close());

const PAIR = ['orders:1003', 'orders:1002'];

it("OCP's own metadata cluster is blocked from then on, also after a restart", async () => {
  const asked = await world.submitMoveOut('ocp_meta');
  await world.approve(asked);
  const request = await world.run(asked);
  expect(summarizeState(request)).toBe('not-migrated');
  await world.restart();
  // Nobody is offered to ask for it again.
  expect(listUnmigratedClusters(request, createRenderContext(world.engine()))).toEqual([]);
  const [hz] = world.engine().ocps;
  const listed = await hz?.listClusters();
  const id = listed?.find(({ name }) => name === 'ocp_meta')?.id ?? 0;
  const facts = hz && (await fetchClusterFacts(world.engine(), hz, id));
  expect(facts && runPreflight(facts, { together: [] }).map(({ level }) => level)).toEqual(['blocker']);
});

it('it is known, too, if its standby had left before OCP refused', async () => {
  const primary = world.hz.state().clusters.find(({ obClusterId }) => obClusterId === 1002);
  Object.assign(primary ?? {}, { metaDb: true });
  const id = await world.submitApprovedMigration(PAIR);
  expect(summarizeState(await world.run(id))).toBe('rejected');
  await world.click(id, GRACE, 'roll-back');
  const request = await world.run(id);
  expect(summarizeState(request)).toBe('rolled-back');
  expect(listUnmigratedClusters(request, createRenderContext(world.engine())).map(getClusterKey)).toEqual([
    'orders:1003',
  ]);
});

/** Hosts that the new OCP does not know are added there, with a check of their clocks. */
function forgetHosts(name: string): void {
  const { hosts } = world.sh.state();
  for (const host of hosts.filter((one) => one.name.startsWith(name)))
    (hosts as unknown[]).splice(hosts.indexOf(host), 1);
}

it('an OCP that cannot compare clocks is named until it has added hosts', async () => {
  for (const name of ['payments', 'loyalty', 'billing']) forgetHosts(name);
  await world.sh.setBehavior({ checksClocks: true });
  const id = await world.submitApprovedMigration([['payments:1001'], ['loyalty:1007']]);
  const ahead = async () =>
    formatKnownRisks(await world.loadRequest(id), createRenderContext(world.engine())).join();
  expect(summarizeState(await world.run(id))).toBe('task-failed');
  // The card says it already.
  expect(await ahead()).toBe('');
  await world.click(id, GRACE, 'roll-back');
  expect(summarizeState(await world.run(id))).toBe('Continue');
  await world.restart();
  expect(await ahead()).toMatch(/hosts of payments:1001.* loyalty /);
  // In other requests, too, but not if OCP sh knows the hosts already.
  const start = { kind: 'at', at: new Date(world.now().getTime() + 3_600_000).toISOString() } as const;
  const other = await world.submitApprovedMigration([['analytics:1009'], ['billing:1010']], {}, { start });
  const question = async () =>
    formatKnownRisks(await world.loadRequest(other), createRenderContext(world.engine())).join();
  expect(await question()).toMatch(/hosts of payments:1001.* billing /);
  await world.sh.setBehavior({ checksClocks: false });
  await world.click(id, GRACE, 'resume');
  expect(summarizeState(await world.run(id))).toBe('rolled-back,migrated');
  expect(await question()).toBe('');
});

it('an SSH credential that an OCP refused is known until hosts were added with it', () => {
  const failure = { message: 'No.', kind: 'wrong-ssh-credential' } as const;
  const refused = applyHostAdditionResult(undefined, 'OCP-sh', {
    cluster: 'fx:1',
    credentialId: 17,
    failure,
  });
  const afterSuccessWith = (credentialId: number) =>
    applyHostAdditionResult(refused, 'OCP-sh', { cluster: 'fx:1', credentialId }).rejectedCredentials;
  expect(afterSuccessWith(7)).toEqual({ 17: 'No.' });
  expect(afterSuccessWith(17)).toEqual({});
});

it('primary and standby change roles between approval and start: they go in the order of today', async () => {
  const id = await world.submitApprovedMigration(
    PAIR,
    {},
    { start: { kind: 'at', at: new Date(world.now().getTime() + 3_600_000).toISOString() } },
  );
  const [standby, primary] = PAIR.map((key) => {
    const found = world.hz.state().clusters.find((one) => getClusterKey(one) === key);
    if (found === undefined) throw new Error(`There is no ${key}.`);
    return found;
  });
  Object.assign(standby ?? {}, { type: 'PRIMARY', standbyClusters: [{ name: 'orders', obClusterId: 1002 }] });
  Object.assign(primary ?? {}, { type: 'STANDBY', standbyClusters: [] });
  expect(summarizeState(await world.run(id, () => false))).toBe('migrated');
});

it('the reason names the OCP that gave it', async () => {
  const id = await world.submitApprovedMigration([['payments:1001']]);
  world.stubResponse(
    'sh.precheckTakeover',
    (check: object) => ({
      ...check,
      valid: false,
      objections: [{ message: 'Execute clock diff failed', kind: 'clock-skew' }],
    }),
    200,
  );
  const { migrations } = await world.run(id);
  expect(migrations[0]?.history.stall?.failure?.ocp).toBe('sh');
});

it('an OCP that is silent before the start is named', async () => {
  const id = await world.submitApprovedMigration([['payments:1001']]);
  await world.sh.setBehavior({ isOff: true });
  const { migrations } = await world.run(id);
  expect(migrations[0]?.history.stall).toMatchObject({ reason: 'unreachable', failure: { ocp: 'sh' } });
});

describe('two clusters share a host, and one has moved: the other one must follow', () => {
  const needs = () => listClusterFollowUps(world.engine()).flatMap((one) => one.followUps);
  const neighbour = { kind: 'shared-host', neighbor: 'coupons:1008' };

  it('until it has', async () => {
    forgetHosts('coupons');
    await world.run(await world.submitApprovedMigration(['loyalty:1007']));
    expect(needs()).toContainEqual(neighbour);
    await world.run(await world.submitApprovedMigration(['coupons:1008']));
    expect(needs()).not.toContainEqual(neighbour);
  });

  it('also if it was to follow in the same request, and stays', async () => {
    const id = await world.submitApprovedMigration([['loyalty:1007'], ['coupons:1008']]);
    await world.run(id, ({ migrations }) => migrations[0]?.outcome !== undefined);
    expect(needs()).not.toContainEqual(neighbour);
    await world.click(id, GRACE, 'cancel');
    expect(summarizeState(await world.run(id))).toBe('migrated,not-migrated');
    expect(needs()).toContainEqual(neighbour);
  });
});

describe('OCP hz is switched off after the move-out, and the reason names OCP sh', () => {
  it.each([
    ['its answer to the take-over is missing', 'outcome-unknown', NO_RESPONSE, {}],
    ['it falls silent, too', 'unreachable', NO_RESPONSE, { isOff: true }],
  ])('%s', async (_, reason, fault, habits) => {
    const id = await world.submitApprovedMigration([['payments:1001']]);
    const by = async () => {
      await world.hz.setBehavior({ isOff: true });
      await world.sh.setBehavior(habits);
      if (fault.kind === 'throws') throw fault.error;
    };
    world.faults.inject('sh.takeOver', { kind: 'preceded', action: by });
    const { migrations } = await world.run(id);
    expect(migrations[0]?.history.stall).toMatchObject({ reason, failure: { ocp: 'sh' } });
  });
});
