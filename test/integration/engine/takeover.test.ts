/** Whatever fails, a cluster is moved out once and taken over once, and is not left unmanaged. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/actions.ts';
import type { PrecheckResult, TakeoverParams } from '../../../src/domain/cluster/precheck.ts';
import type { ActionKind } from '../../../src/domain/request/events.ts';
import { formatClusterNotes } from '../../../src/slack/messages/cluster-notes.ts';
import { formatFinalMessage } from '../../../src/slack/messages/timeline.ts';
import { createRequestView } from '../../../src/slack/request-view.ts';
import {
  ADA,
  createEngineHarness,
  type EngineHarness,
  GRACE,
  isAccepted,
  summarizeState,
} from '../../support/engine-harness.ts';
import {
  alterResponse,
  DELAYED,
  type InjectedFault,
  NO_RESPONSE,
  RESPONSE_LOST,
  rejectAsDuplicate,
  rejectWith,
} from '../../support/fault-injector.ts';
import { stallOnRejectedTakeover } from '../../support/scenarios.ts';
import { createSlackContext } from '../../support/slack-context.ts';

/** A standby and its primary, in move-out order. */
const PAIR = ['orders:1003', 'orders:1002'];
const ONE_OF_EACH = ['ocp.moveOut', 'sh.takeOver'];

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

const duringMoveOut = (action: () => unknown) => harness.beforeNextCall('ocp.fetchTask', action);

async function chooseRecovery(id: string, kind: ActionKind): Promise<void> {
  await harness.provideSecrets(id);
  expect(await harness.click(id, GRACE, kind), kind).toSatisfy(isAccepted);
}

it('finishes a migration whose cluster is UNAVAILABLE in the target', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  const unavailable = alterResponse<object[]>((listed) =>
    listed.map((item) => ({ ...item, status: 'UNAVAILABLE' })),
  );
  harness.beforeNextCall('sh.takeOver', () => harness.faults.inject('sh.listClusters', unavailable, 999));
  expect(summarizeState(await harness.run(id))).toBe('migrated');
});

describe('when a takeover has no clear response', () => {
  it.each<[string, InjectedFault]>([
    ['finds the takeover that the target accepted', RESPONSE_LOST],
    [
      'finds the original takeover if a gateway duplicated it',
      rejectAsDuplicate('Cluster already exists.', 'record-exists'),
    ],
  ])('%s', async (_, fault) => {
    const id = await harness.submitApprovedMigration(['payments']);
    harness.faults.inject('sh.takeOver', fault);
    expect(summarizeState(await harness.run(id))).toBe('migrated');
    expect(harness.listAcceptedOperations()).toEqual(ONE_OF_EACH);
  });

  it.each<[string, InjectedFault]>([
    ['never arrives', NO_RESPONSE],
    ['arrives late', DELAYED],
  ])('takes over exactly once if the call %s and the requester resends it', async (_, fault) => {
    const id = await harness.submitApprovedMigration(['payments']);
    harness.faults.inject('sh.takeOver', fault);
    const stalled = await harness.run(id);
    expect([summarizeState(stalled), getAvailableActions(stalled)]).toEqual([
      'outcome-unknown',
      ['resend', 'roll-back', 'hand-off'],
    ]);
    await harness.faults.deliverDelayedCalls();
    await harness.provideSecrets(id);
    await harness.click(id, ADA, 'resend');
    expect(summarizeState(await harness.run(id, () => false))).toBe('migrated');
    expect(harness.listAcceptedOperations()).toEqual(ONE_OF_EACH);
  });
});

describe('the host that a takeover connects to', () => {
  const listSentTakeovers = () =>
    harness.faults.calls.flatMap(({ name, args }) =>
      name === 'sh.takeOver' ? [args[0] as TakeoverParams] : [],
    );

  it("is addressed with the cluster's own port if two clusters share it", async () => {
    const id = await harness.submitApprovedMigration(['coupons']);
    // The precheck would object to the first host's IDC, which is irrelevant here.
    const passingPrecheck = alterResponse<PrecheckResult>((check) => ({
      ...check,
      valid: true,
      objections: [],
    }));
    harness.faults.inject('sh.precheckTakeover', passingPrecheck, 9);
    harness.faults.inject('sh.takeOver', rejectWith('Stop here.'));
    await harness.run(id);
    expect(listSentTakeovers()).toMatchObject([{ port: 3881 }]);
  });

  it('must belong to the approved cluster, or no takeover is sent', async () => {
    const id = await harness.submitApprovedMigration(['payments']);
    const otherCluster = alterResponse<object>((check) => ({
      ...check,
      cluster: { name: 'coupons', obClusterId: 1008 },
    }));
    duringMoveOut(() => harness.faults.inject('sh.precheckTakeover', otherCluster, 9));
    expect(summarizeState(await harness.run(id))).toBe('rejected');
    expect(harness.listAcceptedOperations()).toEqual(['ocp.moveOut']);
  });
});

it('finishes a started pair despite revoked permissions and a new change freeze', async () => {
  const freeze: { from: Date; to: Date }[] = [];
  await harness.close();
  harness = await createEngineHarness({ calendar: { timezone: 'UTC', freeze } });
  const id = await harness.submitApprovedMigration(PAIR);
  duringMoveOut(() => {
    harness.denials.set(`${GRACE} as approver`, 'not-in-channel');
    harness.denials.set(`${ADA} as requester`, 'not-full-member');
    freeze.push({ from: new Date('2026-11-02'), to: new Date('2026-11-09') });
  });
  expect(summarizeState(await harness.run(id))).toBe('migrated');
  expect(harness.now() < new Date('2026-11-03')).toBe(true);
});

describe('a rollback to the source', () => {
  it.each([
    ['returns a standby whose primary cannot be moved out', () => rejectWith('A backup runs.')],
    ['returns both primary and standby after a rejected takeover', undefined],
  ])('%s', async (_, fault) => {
    const id = await harness.submitApprovedMigration(PAIR);
    if (fault) duringMoveOut(() => harness.faults.inject('ocp.moveOut', fault()));
    else harness.faults.inject('sh.takeOver', rejectWith('No.'));
    expect(getAvailableActions(await harness.run(id))).toContain('roll-back');
    await chooseRecovery(id, 'roll-back');
    expect(summarizeState(await harness.run(id))).toBe('rolled-back');
    for (const key of PAIR) expect(await harness.fetchClusterStatus(harness.hz, key)).toBe('RUNNING');
  });

  it('can be rolled forward if the source rejects the takeover too', async () => {
    const id = await stallOnRejectedTakeover(harness);
    harness.faults.inject('ocp.takeOver', rejectWith('It exists.'));
    await chooseRecovery(id, 'roll-back');
    const rejected = await harness.run(id);
    expect(getAvailableActions(rejected)).toEqual(['retry', 'roll-forward', 'hand-off']);
    await chooseRecovery(id, 'roll-forward');
    expect(summarizeState(await harness.run(id))).toBe('migrated');
    expect(await harness.fetchClusterStatus(harness.sh, 'payments:1001')).toBe('RUNNING');
  });

  it('is not offered once the target manages the primary', async () => {
    const id = await harness.submitApprovedMigration(PAIR);
    duringMoveOut(() =>
      harness.beforeNextCall('sh.takeOver', () => harness.faults.inject('sh.takeOver', rejectWith('No.'))),
    );
    const request = await harness.run(id);
    expect(await harness.fetchClusterStatus(harness.sh, 'orders:1002')).toBe('RUNNING');
    expect(getAvailableActions(request)).toEqual(['retry', 'hand-off']);
    await chooseRecovery(id, 'retry');
    expect(summarizeState(await harness.run(id))).toBe('migrated');
  });
});

describe('manual changes in an OCP console', () => {
  it('prevent a rollback while a takeover is running in the target', async () => {
    const id = await stallOnRejectedTakeover(harness);
    const takingOver = {
      ...(await harness.loadRequest(id)).migrations[0]?.clusterSpecs[0],
      ocp: 'sh',
      status: 'TAKINGOVER',
    };
    const summary = { ...takingOver, standbys: [], addresses: ['10.20.1.11'] };
    harness.stubResponse<object[]>('sh.listClusters', (listed) => [...listed, summary], 900);
    harness.stubResponse<object[]>('sh.listTasks', () => [{ id: 9, state: 'running' }], 900);
    await chooseRecovery(id, 'roll-back');
    const until = harness.now().getTime() + 180_000;
    await harness.run(id, () => harness.now().getTime() > until);
    expect(harness.listAcceptedOperations()).toEqual(['ocp.moveOut']);
  });

  it('end the migration as rolled back if the move-out was aborted', async () => {
    const id = await harness.submitApprovedMigration(['payments']);
    const original = (await harness.engine().ocps[0]?.listClusters())?.filter(
      ({ name }) => name === 'payments',
    );
    const asAborted = (task: object) => ({ ...task, state: 'aborted' });
    const movingOut = alterResponse<{ name: string }[]>((listed) => [
      ...listed.filter(({ name }) => name !== 'payments'),
      ...(original ?? []).map((item) => ({ ...item, status: 'MOVINGOUT' })),
    ]);
    harness.beforeNextCall('ocp.moveOut', () => {
      harness.faults.inject('ocp.listClusters', movingOut, 999);
      harness.stubResponse('ocp.fetchTask', asAborted, 999);
      harness.stubResponse<object[]>('ocp.listTasks', (listed) => listed.map(asAborted), 999);
    });
    const request = await harness.run(id);
    expect([summarizeState(request), request.migrations[0]?.history.reason?.cause?.code]).toEqual([
      'rolled-back',
      'move-out-aborted',
    ]);
    const namesAbort = /aborted the move-out .* MOVINGOUT/;
    const view = createRequestView(createSlackContext(harness.engine()), request);
    expect(formatClusterNotes(view).join()).toMatch(namesAbort);
    expect(formatFinalMessage(view).text).toMatch(namesAbort);
  });

  it('do not count as a migration if an aborted takeover left a cluster record', async () => {
    const id = await harness.submitApprovedMigration(['payments']);
    const takingOver = {
      ...(await harness.loadRequest(id)).migrations[0]?.clusterSpecs[0],
      ocp: 'sh',
      id: 77,
      status: 'TAKINGOVER',
    };
    const record = { ...takingOver, standbys: [], addresses: ['10.20.1.11'] };
    duringMoveOut(() => {
      harness.stubResponse<object[]>('sh.listClusters', (listed) => [...listed, record], 900);
      harness.stubResponse('sh.listTasks', () => [{ id: 5, state: 'aborted', subtasks: [] }], 900);
      harness.faults.inject('sh.takeOver', rejectWith('Cluster already exists.', 'record-exists'));
    });
    expect(summarizeState(await harness.run(id))).toBe('rejected');
  });
});
