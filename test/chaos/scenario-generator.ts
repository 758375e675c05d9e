/** Generates random scenarios for a request: clicks, OCP and disk failures, crashes and delays. */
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
  noResponse: NO_RESPONSE,
  responseLost: RESPONSE_LOST,
  delayed: DELAYED,
  rejected: REJECTED,
  throttled: THROTTLED,
};
/** Faults in these calls can interrupt a migration midway. */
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

type ScenarioStep = (harness: EngineHarness, id: string) => unknown;
function defineStep(name: string, step: ScenarioStep): ScenarioStep {
  return Object.assign(step, { [fc.toStringMethod]: () => name });
}

/** Does what the confirmation modal requires, then clicks the action. */
async function confirmAndClick(
  harness: EngineHarness,
  id: string,
  user: string,
  kind: ActionKind,
): Promise<ActionResult | undefined> {
  // Before a roll back or roll forward, the operator confirms that the other OCP was stopped, so delayed
  // calls are lost. Otherwise they have arrived by now.
  await harness.faults.deliverDelayedCalls(() => kind === 'roll-back' || kind === 'roll-forward');
  const { spec } = await harness.loadRequest(id);
  if (spec.target !== undefined) await harness.provideSecrets(id);
  return harness.click(id, user, kind);
}

const clickArbitrary = fc.tuple(fc.constantFrom(ADA, GRACE, LINUS), fc.nat(9)).map(([user, buttonIndex]) =>
  defineStep(`${user} clicks button ${buttonIndex}`, async (harness, id) => {
    const buttons = getAvailableActions(await harness.loadRequest(id));
    const kind = buttons[buttonIndex % buttons.length];
    if (kind !== undefined) await confirmAndClick(harness, id, user, kind);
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
      defineStep(`${call} ${fault} x${times}`, (harness) =>
        harness.faults.inject(call, FAULTS_BY_NAME[fault] ?? REJECTED, times),
      ),
    );
const operationFaultArbitrary = createFaultArbitrary(OPERATION_CALLS);
const otherFaultArbitrary = createFaultArbitrary(
  OTHER_CALLS.flatMap((call) => [`ocp.${call}`, `sh.${call}`]),
);
const diskFullArbitrary = fc.constant(
  defineStep('disk full', (harness) =>
    harness.faults.inject('store.append', { kind: 'throws', error: new StorageError('The disk is full.') }),
  ),
);
const crashArbitrary = fc
  .tuple(fc.integer({ min: 1, max: 40 }), fc.constantFrom('before', 'after'))
  .map(([call, when]) =>
    defineStep(`crash ${when} call ${call}`, (harness) => harness.faults.scheduleCrash(call, when)),
  );
const hostFailureArbitrary = fc
  .constantFrom('ocp.moveOut', 'sh.takeOver')
  .map((call) =>
    defineStep(`a host goes down at ${call}`, (harness) =>
      harness.beforeNextCall(call, () => setHostStatuses(harness, 'OFFLINE', 1)),
    ),
  );
/** Simulates a lagging node or a cache, which serves a stale cluster list for less than a minute. */
const staleListArbitrary = fc.constantFrom('ocp', 'sh').map((name) =>
  defineStep(`${name} serves a stale list`, async (harness) => {
    const { ocp } = name === 'ocp' ? harness.hz : harness.sh;
    const [staleList, since] = [await ocp.listClusters(), harness.now().getTime()];
    const isStale = () => harness.now().getTime() - since < 50_000;
    harness.stubResponse(`${name}.listClusters`, (current) => (isStale() ? staleList : current), 200);
  }),
);
const delayArbitrary = fc
  .constantFrom(1, 6, 60, 25 * 60)
  .map((minutes) => defineStep(`${minutes} min`, (harness) => harness.advanceClock(minutes * 60_000)));
const tickArbitrary = fc.constant(defineStep('tick', (harness, id) => harness.tick(id)));
const runStep = defineStep('run', (harness, id) => harness.run(id));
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
  .map(([initialFaults, laterSteps]) => [...initialFaults, runStep, ...laterSteps]);

/** The requests that a scenario can start from. Each function returns the request ID. */
const REQUEST_SETUPS: Readonly<Record<string, (harness: EngineHarness) => Promise<string>>> = {
  'a move-out': async (harness) => {
    const id = await harness.submitMoveOut('payments');
    await harness.approve(id);
    return id;
  },
  'a migration': (harness) => harness.submitApprovedMigration(['payments:1001']),
  'a primary and its standby': (harness) => harness.submitApprovedMigration(['orders:1003', 'orders:1002']),
  'two migrations': (harness) => harness.submitApprovedMigration([['payments:1001'], ['loyalty:1007']]),
};

async function setHostStatuses(harness: EngineHarness, status: string, count: number): Promise<void> {
  for (const ocp of [harness.hz, harness.sh]) {
    const hosts = ocp.state().hosts.filter(({ name }) => /^(payments|orders)/.test(name));
    const exists = (id: number) => ocp.state().hosts.some((host) => host.id === id);
    for (const { id } of hosts.slice(0, count))
      await ocp.setHostStatus(id, status).catch((error: unknown) => {
        // OCP may have just deleted the host.
        if (exists(id)) throw error;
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

/** Clears all faults, then applies the first available recovery action until the request ends. */
async function driveToCompletion(harness: EngineHarness, id: string): Promise<MigrationRequest> {
  harness.faults.clear();
  await harness.faults.deliverDelayedCalls();
  await setHostStatuses(harness, 'ONLINE', 99);
  for (let round = 0; round < 12; round += 1) {
    const request = await harness.run(id);
    if (hasEnded(request)) return request;
    const offered = getAvailableActions(request);
    const recoveryAction = RECOVERY_ACTIONS.find((kind) => offered.includes(kind));
    const result = recoveryAction && (await confirmAndClick(harness, id, GRACE, recoveryAction));
    // Give the engine time to observe again.
    if (result === undefined || 'denial' in result) harness.advanceClock(60_000);
  }
  throw new Error(`The request never ended: ${JSON.stringify(await harness.loadRequest(id))}`);
}

async function assertInvariants(harness: EngineHarness, request: MigrationRequest): Promise<void> {
  for (const migration of request.migrations) await assertLocationMatchesOutcome(harness, migration);
  await assertOperationsSentOnce(harness, request);
  await harness.tick(request.id);
  expect(await harness.listSecretIds(request.id), "the request's secrets are deleted").toEqual([]);
}

/** Whether a cluster must be present in the source and in the target, by outcome. */
const EXPECTED_PRESENCE = {
  migrated: [false, true],
  'rolled-back': [true, false],
  'not-migrated': [true, false],
  'moved-out': [false, false],
};

async function assertLocationMatchesOutcome(
  harness: EngineHarness,
  { outcome, clusters }: Migration,
): Promise<void> {
  for (const key of clusters) {
    const statuses = [
      await harness.fetchClusterStatus(harness.hz, key),
      await harness.fetchClusterStatus(harness.sh, key),
    ];
    const presence = statuses.map((status) => status !== undefined && status !== 'MOVED_OUT');
    if (outcome === 'handed-off') expect(presence, `${key} is not in both`).not.toEqual([true, true]);
    else expect(presence, `${key}: ${outcome}`).toEqual(EXPECTED_PRESENCE[outcome ?? 'not-migrated']);
  }
}

/**
 * Asserts that an operation follows the credential delivery, and repeats only after a deferral, a rejection
 * or a recovery action.
 */
async function assertOperationsSentOnce(harness: EngineHarness, request: MigrationRequest): Promise<void> {
  const events = (await harness.engine().requestStore.read(request.id))?.events ?? [];
  for (const key of request.spec.migrations.flat().map(getClusterKey)) {
    const intents = events.flatMap((event, index) => {
      const isForCluster = event.type === 'operation-intended' && event.intent.cluster === key;
      return isForCluster ? [{ index, operation: JSON.stringify(event.intent) }] : [];
    });
    const deliveryIndex = events.findIndex(
      (event) => event.type === 'credentials-delivered' && event.cluster === key,
    );
    if (intents[0] !== undefined)
      expect(deliveryIndex, 'credentials are delivered first').toBeLessThan(intents[0].index);
    for (const [position, { index, operation }] of intents.entries()) {
      const previous = intents.slice(0, position).findLast((earlier) => earlier.operation === operation);
      const between =
        previous === undefined ? [] : events.slice(previous.index, index).map(({ type }) => type);
      const mayRepeat = between.some((type) =>
        ['recovery-chosen', 'operation-deferred', 'operation-rejected'].includes(type),
      );
      expect(previous === undefined || mayRepeat, `${operation} is sent once`).toBe(true);
    }
  }
}

/** Checks that the request ends and the invariants hold in every generated scenario. */
export async function checkRandomScenarios(options: fc.Parameters<[string, ScenarioStep[]]>): Promise<void> {
  await fc.assert(
    fc.asyncProperty(
      fc.constantFrom(...Object.keys(REQUEST_SETUPS)),
      scenarioArbitrary,
      async (setupName, steps) => {
        const harness = await createEngineHarness();
        try {
          const id = await REQUEST_SETUPS[setupName]?.(harness);
          if (id === undefined) return;
          for (const step of steps) await step(harness, id);
          await assertInvariants(harness, await driveToCompletion(harness, id));
        } finally {
          await harness.close();
        }
      },
    ),
    options,
  );
}
