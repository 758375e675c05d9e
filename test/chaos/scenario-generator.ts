/** Random stories of a request: people click, OCPs and the disk fail, the process dies, time goes by. */
import fc from 'fast-check';
import { expect } from 'vitest';
import { type ActionKind, getAvailableActions } from '../../src/domain/actions/available-actions.ts';
import { getClusterKey } from '../../src/domain/cluster/cluster.ts';
import type { Migration } from '../../src/domain/migration/history.ts';
import { hasEnded, type MigrationRequest } from '../../src/domain/request/request.ts';
import type { ActionResult } from '../../src/engine/request/action-handler.ts';
import { StorageError } from '../../src/ports/errors.ts';
import { ADA, createEngineHarness, type EngineHarness, GRACE, LINUS } from '../support/engine-harness.ts';
import {
  DELAYED,
  type InjectedFault,
  NO_RESPONSE,
  REJECTED,
  RESPONSE_LOST,
  THROTTLED,
} from '../support/fault-injector.ts';

const FAULTS_BY_NAME: Readonly<Record<string, InjectedFault>> = {
  unanswered: NO_RESPONSE,
  answerLost: RESPONSE_LOST,
  delayed: DELAYED,
  refused: REJECTED,
  throttled: THROTTLED,
};
/** These can leave a cluster half-way. */
const OPERATION_CALLS = ['ocp.moveOut', 'sh.takeOver', 'sh.takeOver', 'ocp.takeOver'];
const OTHER_CALLS = [
  'listClusters',
  'fetchCluster',
  'listTasks',
  'fetchTask',
  'precheckTakeover',
  'retryTask',
  'rollBackTask',
];

type ScenarioStep = (world: EngineHarness, id: string) => unknown;
function defineStep(name: string, act: ScenarioStep): ScenarioStep {
  return Object.assign(act, { [fc.toStringMethod]: () => name });
}

/** What the card asks for before a click is done. */
async function confirmAndClick(
  world: EngineHarness,
  id: string,
  person: string,
  kind: ActionKind,
): Promise<ActionResult | undefined> {
  // Back and On ask whether the other OCP was stopped; otherwise a late call has arrived by now.
  await world.faults.deliverDelayedCalls(() => kind === 'roll-back' || kind === 'roll-forward');
  const { spec } = await world.loadRequest(id);
  if (spec.target !== undefined) await world.provideSecrets(id);
  return world.click(id, person, kind);
}

const clickArbitrary = fc.tuple(fc.constantFrom(ADA, GRACE, LINUS), fc.nat(9)).map(([who, number]) =>
  defineStep(`${who} clicks button ${number}`, async (world, id) => {
    const buttons = getAvailableActions(await world.loadRequest(id));
    const kind = buttons[number % buttons.length];
    if (kind !== undefined) await confirmAndClick(world, id, who, kind);
  }),
);
const createFaultArbitrary = (calls: readonly string[]) =>
  fc
    .tuple(
      fc.constantFrom(...calls),
      fc.constantFrom(...Object.keys(FAULTS_BY_NAME)),
      fc.constantFrom(1, 2, 200),
    )
    .map(([call, fault, times]) =>
      defineStep(`${call} ${fault} x${times}`, (world) =>
        world.faults.inject(call, FAULTS_BY_NAME[fault] ?? REJECTED, times),
      ),
    );
const operationFaultArbitrary = createFaultArbitrary(OPERATION_CALLS);
const otherFaultArbitrary = createFaultArbitrary(
  OTHER_CALLS.flatMap((call) => [`ocp.${call}`, `sh.${call}`]),
);
const diskFullArbitrary = fc.constant(
  defineStep('disk full', (world) =>
    world.faults.inject('store.append', { kind: 'throws', error: new StorageError('The disk is full.') }),
  ),
);
const crashArbitrary = fc
  .tuple(fc.integer({ min: 1, max: 40 }), fc.constantFrom('before', 'after'))
  .map(([call, when]) =>
    defineStep(`crash ${when} call ${call}`, (world) => world.faults.scheduleCrash(call, when)),
  );
const hostFailureArbitrary = fc
  .constantFrom('ocp.moveOut', 'sh.takeOver')
  .map((call) =>
    defineStep(`a host goes down at ${call}`, (world) =>
      world.beforeNextCall(call, () => setHostStatuses(world, 'OFFLINE', 1)),
    ),
  );
/** A second node, or a cache: for less than a minute its list is that of before. */
const staleListArbitrary = fc.constantFrom('ocp', 'sh').map((name) =>
  defineStep(`${name} shows an old list`, async (world) => {
    const { ocp } = name === 'ocp' ? world.hz : world.sh;
    const [list, since] = [await ocp.listClusters(), world.now().getTime()];
    const isOld = () => world.now().getTime() - since < 50_000;
    world.stubResponse(`${name}.listClusters`, (now) => (isOld() ? list : now), 200);
  }),
);
const delayArbitrary = fc
  .constantFrom(1, 6, 60, 25 * 60)
  .map((minutes) => defineStep(`${minutes} min`, (world) => world.advanceClock(minutes * 60_000)));
const tickArbitrary = fc.constant(defineStep('pass', (world, id) => world.tick(id)));
const runStep = defineStep('run', (world, id) => world.run(id));
const commonStepArbitrary = fc.oneof(clickArbitrary, clickArbitrary, fc.constant(runStep));
const scenarioArbitrary = fc
  .tuple(
    fc.array(fc.oneof(operationFaultArbitrary, hostFailureArbitrary), { minLength: 1, maxLength: 3 }),
    fc.array(
      fc.oneof(
        commonStepArbitrary,
        commonStepArbitrary,
        operationFaultArbitrary,
        hostFailureArbitrary,
        otherFaultArbitrary,
        staleListArbitrary,
        diskFullArbitrary,
        crashArbitrary,
        delayArbitrary,
        tickArbitrary,
      ),
      {
        minLength: 3,
        maxLength: 14,
      },
    ),
  )
  .map(([begins, goesOn]) => [...begins, runStep, ...goesOn]);

/** What is asked for: the parts, and whether OCP sh takes them over. */
const REQUEST_SETUPS: Readonly<Record<string, (world: EngineHarness) => Promise<string>>> = {
  'one alone': async (world) => {
    const id = await world.submitMoveOut('payments');
    await world.approve(id);
    return id;
  },
  'one into sh': (world) => world.submitApprovedMigration(['payments:1001']),
  'a pair into sh': (world) => world.submitApprovedMigration(['orders:1003', 'orders:1002']),
  'two parts into sh': (world) => world.submitApprovedMigration([['payments:1001'], ['loyalty:1007']]),
};

async function setHostStatuses(world: EngineHarness, status: string, count: number): Promise<void> {
  for (const ocp of [world.hz, world.sh]) {
    const own = ocp.state().hosts.filter(({ name }) => /^(payments|orders)/.test(name));
    const isThere = (id: number) => ocp.state().hosts.some((host) => host.id === id);
    for (const { id } of own.slice(0, count))
      await ocp.setHostStatus(id, status).catch((error: unknown) => {
        // OCP may have deleted it a moment ago.
        if (isThere(id)) throw error;
      });
  }
}

const RECOVERY_ACTIONS: readonly ActionKind[] = [
  'approve',
  'retry',
  'resume',
  'retry-blocked',
  'roll-forward',
];

/** All is well again, and people press what the card offers them first. */
async function driveToCompletion(world: EngineHarness, id: string): Promise<MigrationRequest> {
  world.faults.clear();
  await world.faults.deliverDelayedCalls();
  await setHostStatuses(world, 'ONLINE', 99);
  for (let round = 0; round < 12; round += 1) {
    const request = await world.run(id);
    if (hasEnded(request)) return request;
    const offered = getAvailableActions(request);
    const remedy = RECOVERY_ACTIONS.find((kind) => offered.includes(kind));
    const acted = remedy && (await confirmAndClick(world, id, GRACE, remedy));
    // Moveout looks once more, or the list tells by itself.
    if (acted === undefined || 'denial' in acted) world.advanceClock(60_000);
  }
  throw new Error(`It never ends: ${JSON.stringify(await world.loadRequest(id))}`);
}

async function assertInvariants(world: EngineHarness, request: MigrationRequest): Promise<void> {
  for (const part of request.migrations) await assertLocationMatchesOutcome(world, part);
  await assertOperationsSentOnce(world, request);
  await world.tick(request.id);
  expect(await world.listSecretIds(request.id), 'its secrets are forgotten').toEqual([]);
}

const EXPECTED_PRESENCE = {
  migrated: [false, true],
  'rolled-back': [true, false],
  'not-migrated': [true, false],
  'moved-out': [false, false],
};

async function assertLocationMatchesOutcome(
  world: EngineHarness,
  { outcome, clusters }: Migration,
): Promise<void> {
  for (const key of clusters) {
    const listed = [
      await world.fetchClusterStatus(world.hz, key),
      await world.fetchClusterStatus(world.sh, key),
    ];
    const isThere = listed.map((status) => status !== undefined && status !== 'MOVED_OUT');
    if (outcome === 'handed-off') expect(isThere, `${key} is not in both`).not.toEqual([true, true]);
    else expect(isThere, `${key}: ${outcome}`).toEqual(EXPECTED_PRESENCE[outcome ?? 'not-migrated']);
  }
}

/** After its credentials, and again only when OCP has refused it or a person has decided. */
async function assertOperationsSentOnce(world: EngineHarness, request: MigrationRequest): Promise<void> {
  const events = (await world.engine().requestStore.read(request.id))?.events ?? [];
  for (const key of request.spec.migrations.flat().map(getClusterKey)) {
    const own = events.flatMap((event, at) => {
      const isOwn = event.type === 'operation-intended' && event.intent.cluster === key;
      return isOwn ? [{ at, step: JSON.stringify(event.intent) }] : [];
    });
    const delivered = events.findIndex(
      (event) => event.type === 'credentials-delivered' && event.cluster === key,
    );
    if (own[0] !== undefined) expect(delivered, 'credentials first').toBeLessThan(own[0].at);
    for (const [count, { at, step }] of own.entries()) {
      const before = own.slice(0, count).findLast((one) => one.step === step);
      const between = before === undefined ? [] : events.slice(before.at, at).map(({ type }) => type);
      const mayRepeat = between.some((type) =>
        ['recovery-chosen', 'operation-deferred', 'operation-rejected'].includes(type),
      );
      expect(before === undefined || mayRepeat, `${step} is sent once`).toBe(true);
    }
  }
}

/** Whatever happens, the promises of Moveout hold, and the request comes to an end. */
export async function checkRandomScenarios(options: fc.Parameters<[string, ScenarioStep[]]>): Promise<void> {
  await fc.assert(
    fc.asyncProperty(
      fc.constantFrom(...Object.keys(REQUEST_SETUPS)),
      scenarioArbitrary,
      async (asked, story) => {
        const world = await createEngineHarness();
        try {
          const id = await REQUEST_SETUPS[asked]?.(world);
          if (id === undefined) return;
          for (const act of story) await act(world, id);
          await assertInvariants(world, await driveToCompletion(world, id));
        } finally {
          await world.close();
        }
      },
    ),
    options,
  );
}
