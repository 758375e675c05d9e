/** Runs one scenario against the real Moveout, in virtual time, and checks the invariants throughout. */

import { getLastMorning } from '../../../src/domain/schedule/calendar.ts';
import { HOUR, MINUTE, now, runInVirtualTime, SECOND, sleep } from '../../support/system/virtual-time.ts';
import { followAdvice, heal } from '../../support/world/actors/operator.ts';
import { moveProxiesAfterClusters } from '../../support/world/actors/proxy-mover.ts';
import { startScript } from '../../support/world/actors/script.ts';
import {
  askForVerdict,
  click,
  closeClusterFollowUps,
  getStatus,
  submitForm,
} from '../../support/world/actors/slack-user.ts';
import type { Scenario } from '../../support/world/scenario.ts';
import { createSecretStore } from '../../support/world/storage.ts';
import type { Violation } from '../../support/world/violation.ts';
import { createWorld, type World } from '../../support/world/world.ts';
import { type Checker, startChecker } from './checker.ts';
import { hadOcpFault } from './invariants/history.ts';
import { isSelfHealing } from './invariants/progress.ts';

const SAMPLE_INTERVAL_MS = 20 * SECOND;
/** Steps whose milestone comes later than this are dropped. */
const MAX_FAULT_PHASE_MS = 3 * HOUR;
/** How long the operator waits for Moveout to continue without them. It outlasts the invariants' patience. */
const PATIENCE_MS = 15 * MINUTE;
/** How long the operator leaves the move-out of an OBProxy to the requester. */
const PROXY_PATIENCE_MS = 2 * MINUTE;
const MAX_OPERATOR_ROUNDS = 30;

/** The result of a run. The world has stopped, and can be inspected. */
export interface Run {
  readonly world: World;
  /** The first violation of each invariant for each cluster. */
  readonly violations: readonly Violation[];
}

/** Runs a scenario. The same scenario always gives the same run. */
export function simulate(scenario: Scenario): Promise<Run> {
  return runInVirtualTime(async () => {
    const world = await createWorld(scenario.setup);
    const checker = startChecker(world);
    await injectFaults(world, checker, scenario);
    await heal(world);
    await finishRequests(world, checker);
    // The clock is about to skip the night, in which any task and any login backoff would have ended.
    const isBackingOff = () => hadOcpFault(world, now(), { modes: ['login-rejected'] });
    await watch(checker, HOUR, () => !hasRunningTask(world) && !isBackingOff());
    await watch(checker, 3 * MINUTE);
    await askForVerdict(world);
    await awaitMorning(world);
    checker.checkMorning();
    if (scenario.setup.requests.some(({ isProxied }) => isProxied)) await finishProxies(world);
    return { world, violations: checker.listViolations() };
  });
}

/** Submits the requests, and plays the steps until nothing more happens without an operator. */
async function injectFaults(world: World, checker: Checker, { setup, steps }: Scenario): Promise<void> {
  const script = startScript(world, steps, checker.spawn);
  // A crash during an earlier submission has left its secrets behind.
  await createSecretStore(world.storage.backend).put('MO-ORPHAN', '{}');
  await world.bot.start();
  const ids = await Promise.all(setup.requests.map((form) => submitForm(world, form)));
  const approvals = setup.requests.map(async ({ approvedAfterMinutes = 0, needsTwoApprovals }, index) => {
    await sleep(approvedAfterMinutes * MINUTE + SECOND);
    const approvers = needsTwoApprovals
      ? (['approver', 'approver', 'nominee'] as const)
      : (['approver'] as const);
    for (const user of approvers) await click(world, ids[index] ?? '', 'approve', user);
  });
  checker.spawn(Promise.all(approvals));
  const approvedAt =
    now() + Math.max(...setup.requests.map((form) => form.approvedAfterMinutes ?? 0)) * MINUTE;
  await watch(checker, MAX_FAULT_PHASE_MS, () => now() > approvedAt && !script.isBusy() && !isWorking(world));
  script.stop();
}

/** Lets the operator bring every request to its end. */
async function finishRequests(world: World, checker: Checker): Promise<void> {
  const listOpen = () => world.storage.listRequests().filter(({ endedAt }) => endedAt === undefined);
  const hasSelfHealingProblem = () =>
    listOpen().some((request) => getStatus(world, request)?.problems.some(isSelfHealing));
  await watch(checker, PATIENCE_MS, () => !isWorking(world) && !hasSelfHealingProblem());
  for (let round = 0; round < MAX_OPERATOR_ROUNDS && listOpen().length > 0; round += 1) {
    for (const request of listOpen()) await followAdvice(world, request);
    await watch(checker, 2 * SAMPLE_INTERVAL_MS);
    await watch(checker, PATIENCE_MS, () => !isWorking(world));
    await sleepUntilNextStart(world);
  }
}

/**
 * Skips the wait for the next night, if all open requests are scheduled. A stall ends it, because nothing is sampled
 * meanwhile.
 */
async function sleepUntilNextStart(world: World): Promise<void> {
  const { bot, storage } = world;
  const waits = storage.listRequests().map((request) => {
    const { phase, startsAt = '' } = getStatus(world, request) ?? {};
    if (request.endedAt !== undefined) return Number.POSITIVE_INFINITY;
    return phase === 'scheduled' ? Date.parse(startsAt) - bot.clock.now().getTime() : 0;
  });
  const waitMs = Math.min(...waits) - 2 * MINUTE;
  if (waitMs <= 0 || waitMs === Number.POSITIVE_INFINITY) return;
  bot.settings.tickMs = MINUTE;
  const countStalls = () =>
    world.journal.list('event').filter(({ event }) => event.type === 'stalled').length;
  const [end, stallCount] = [now() + waitMs, countStalls()];
  while (now() < end && countStalls() === stallCount) await sleep(Math.min(MINUTE, end - now()));
  bot.settings.tickMs = SECOND;
}

/** Brings on the hourly checks at 08:00, 09:00 and 10:00. */
async function awaitMorning(world: World): Promise<void> {
  const { bot, journal } = world;
  const morning = getLastMorning(new Date(bot.clock.now().getTime() + 24 * HOUR), 'UTC');
  bot.settings.clockOffsetMs += morning.getTime() - HOUR - bot.clock.now().getTime();
  bot.runHourlyCheck();
  // An OCP that lists no clusters is believed after five minutes.
  await sleep(7 * MINUTE);
  journal.add('phase', { name: 'morning' });
  for (let hour = 9; hour <= 10; hour += 1) {
    bot.settings.clockOffsetMs += HOUR;
    bot.runHourlyCheck();
    await sleep(SAMPLE_INTERVAL_MS);
  }
  await askForVerdict(world);
}

/** Lets the OBProxies follow their clusters, and asks for the verdict while nothing else stands in its way. */
async function finishProxies(world: World): Promise<void> {
  await closeClusterFollowUps(world);
  await askForVerdict(world);

  for (const action of ['move-out', 'takeover'] as const) {
    await moveProxiesAfterClusters(world, action);
    await askForVerdict(world);
  }
}

function hasRunningTask({ ocps }: World): boolean {
  return [...ocps.getStates().values()].some(({ tasks }) =>
    tasks.some(({ record }) => record.status === 'RUNNING'),
  );
}

/** Whether Moveout is down, or is expected to move a request on soon without an operator. */
function isWorking(world: World): boolean {
  const soon = new Date(world.bot.clock.now().getTime() + PATIENCE_MS).toISOString();
  return world.storage.listRequests().some((request) => {
    const { phase = 'running', startsAt = '', proxyWait } = getStatus(world, request) ?? {};
    if (proxyWait !== undefined) {
      const waitedMs = world.bot.clock.now().getTime() - Date.parse(proxyWait.since);
      return waitedMs < PROXY_PATIENCE_MS;
    }
    return phase === 'running' || (phase === 'scheduled' && startsAt < soon);
  });
}

/** Checks the invariants regularly, until `isDone` or for at most `limitMs`. */
async function watch(checker: Checker, limitMs: number, isDone = () => false): Promise<void> {
  for (const end = now() + limitMs; now() < end && !isDone() && !checker.isRunaway(); checker.sample()) {
    await sleep(SAMPLE_INTERVAL_MS);
  }
}
