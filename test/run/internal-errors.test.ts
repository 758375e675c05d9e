import { afterEach, beforeEach, expect, it } from 'vitest';
import { isBetween } from '../../src/request/part.ts';
import type { MoveRequest } from '../../src/request/request.ts';
import { REASONS, stopReason } from '../../src/request/stop-reasons.ts';
import { SlackError } from '../../src/run/errors.ts';
import { warningsOf } from '../../src/run/warnings.ts';
import { alarmsOf } from '../../src/slack/thread/alarms.ts';
import { describe as describeRequest } from '../../src/slack/words/card-text.ts';
import { aboutNow } from '../../src/slack/words/time.ts';
import { type Fault, unanswered } from '../support/faults.ts';
import { ADA, createRunWorld, GRACE, type RunWorld, stand } from '../support/run-world.ts';

const BUG_TEXT = 'Cannot destructure property';
const bug: Fault = { kind: 'throws', error: new TypeError(BUG_TEXT) };
const ALWAYS = 10_000;

let world: RunWorld;
beforeEach(async () => {
  world = await createRunWorld();
});
afterEach(() => world.close());

const listErrorLines = () => world.logged.filter(({ level }) => level === 'error');
const listWarnings = (request: MoveRequest) => warningsOf(world.world(), request).map(({ kind }) => kind);

/** Reconciles once a minute, for longer than any stall takes. */
async function runForTwentyMinutes(id: string): Promise<MoveRequest> {
  for (let minute = 0; minute < 20; minute += 1) {
    await world.pass(id);
    world.wait(60_000);
  }
  return world.read(id);
}

/** Runs a migration until its cluster is unmanaged. From then on, `call` throws a TypeError. */
async function breakWhileUnmanaged(call: string): Promise<string> {
  const id = await world.askInto(['payments']);
  world.before('ocp.moveOut', () => world.faults.next('sh.checkTakeOver', unanswered, ALWAYS));
  await world.run(id, ({ migrations }) => migrations.some(isBetween));
  world.faults.clear();
  world.faults.next(call, bug, ALWAYS);
  return id;
}

it.each([
  'ocp.listClusters',
  'sh.listClusters',
  'ocp.readBackups',
  'ocp.readTask',
  'sh.checkTakeOver',
  'sh.createBackup',
  'delivery.deliver',
])('reports a TypeError in %s as an internal error, and recovers when it stops', async (call) => {
  const id = await world.askInto(['payments']);
  world.faults.next(call, bug, ALWAYS);
  await runForTwentyMinutes(id);
  const request = await runForTwentyMinutes(id);

  expect(request.migrations.map(({ stallReason, outcome }) => stallReason ?? outcome)).toEqual([undefined]);
  expect(listWarnings(request)).toEqual(['internal-error']);
  expect(JSON.stringify([request, describeRequest(request, aboutNow(world.world()))])).not.toContain(
    BUG_TEXT,
  );
  expect(listErrorLines()[0]).toMatchObject({ request: id, stack: expect.stringContaining(BUG_TEXT) });
  expect(listErrorLines().length).toBeLessThan(15);
  expect(world.world().internalErrors.isRecent()).toBe(true);

  world.faults.clear();
  expect(stand(await world.run(id))).toBe('migrated');
  expect(world.world().internalErrors.isBlocking(id)).toBe(false);
  world.wait(5 * 60_000);
  expect(world.world().internalErrors.isRecent()).toBe(false);
});

it('logs a TypeError in the move-out call, and does not send the call again', async () => {
  const id = await world.askInto(['payments']);
  world.faults.next('ocp.moveOut', bug);
  expect(stand(await world.run(id))).toBe('outcome-unknown');
  expect(listErrorLines()).toHaveLength(1);
  expect(world.faults.calls.filter(({ name }) => name === 'ocp.moveOut')).toHaveLength(1);
});

it('mentions the operators when an internal error leaves a cluster unmanaged', async () => {
  const request = await runForTwentyMinutes(await breakWhileUnmanaged('sh.checkTakeOver'));
  const alerts = alarmsOf(request, aboutNow(world.world()), new Map(), []).map(({ text }) => text);
  expect(alerts).toEqual([expect.stringMatching(new RegExp(`<@${ADA}>.*no OCP.*internal error`))]);
});

it('lets an operator hand off a migration whose observation throws', async () => {
  const id = await breakWhileUnmanaged('sh.listClusters');
  await runForTwentyMinutes(id);
  await world.act(id, GRACE, 'hand-off');
  expect(stand(await world.read(id))).toBe('handed-off');
});

it('does not wait for an OCP when Slack does not take the credential file', async () => {
  const id = await world.askInto(['payments']);
  world.faults.next('delivery.deliver', { kind: 'throws', error: new SlackError('Slack is down.') }, ALWAYS);
  const { migrations } = await world.run(id);
  expect(migrations.map(stopReason)).toEqual([REASONS['non-ocp-failure']]);
  expect(listErrorLines()).toEqual([]);
});

it('does not report an OCP outage as an internal error', async () => {
  const id = await world.askInto(['payments']);
  world.faults.next('ocp.listClusters', unanswered, ALWAYS);
  expect(stand(await world.run(id))).toBe('unreachable');
  expect(listErrorLines()).toEqual([]);
});
