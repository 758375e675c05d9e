/** Grace's actions on a request that Ada made at minute 0. An approval is due by minute 60, and no OCP responds. */
import { describe, expect, it } from 'vitest';
import { createVersionToken } from '../../../../src/domain/actions/decision.ts';
import { handleAction, prepareAction } from '../../../../src/engine/request/action-handler.ts';
import { createIdleEngine } from '../../../support/app/idle-engine.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { ADA, atMinute, GRACE } from '../../../support/domain/requests.ts';

const APPROVE_ACTION = {
  kind: 'approve',
  versionToken: createVersionToken(buildRequest().request, 'approve'),
} as const;

describe('at the approval deadline', () => {
  it('an approval is denied, even if the expiry is not stored yet', async () => {
    const { engine, request, id, clock } = await createIdleEngine();
    clock.now = () => atMinute(60);

    const result = await handleAction(engine, id, GRACE, APPROVE_ACTION);

    expect(result).toEqual({ request, denial: 'action-unavailable' });
  });

  it('the secrets of a denied approval are not stored, and the request is enqueued to clean up any that were', async () => {
    const { engine, id, clock, secretStore, scheduler } = await createIdleEngine();
    clock.now = () => atMinute(60);

    await handleAction(engine, id, GRACE, APPROVE_ACTION, { key: 'entered' });

    expect(await secretStore.listIds()).toEqual([]);
    // A concurrent change can deny an action after its secrets were stored, so every denial with secrets does this.
    expect(scheduler.enqueue).toHaveBeenCalledExactlyOnceWith(id);
  });

  it('the confirmation of a rejection still opens, because the deadline applies only to approvals', async () => {
    const { engine, request, clock } = await createIdleEngine();
    clock.now = () => atMinute(60);

    expect(await prepareAction(engine, request, GRACE, 'reject')).not.toHaveProperty('denial');
  });
});

describe("after the requester's Slack account was deactivated", () => {
  async function createEngineWithoutAda() {
    const idle = await createIdleEngine();
    idle.users.fetchAccountStatus = async (account) => (account === ADA ? 'deactivated' : 'active');
    idle.clock.now = () => atMinute(59);
    return idle;
  }

  it('an approval is denied and stores no secrets, because only the requester gets the credentials', async () => {
    const { engine, request, id, secretStore } = await createEngineWithoutAda();

    const result = await handleAction(engine, id, GRACE, APPROVE_ACTION, { key: 'entered' });

    expect(result).toEqual({ request, denial: 'requester-deactivated' });
    expect(await secretStore.listIds()).toEqual([]);
  });

  it('the confirmation of an approval does not open', async () => {
    const { engine, request } = await createEngineWithoutAda();

    expect(await prepareAction(engine, request, GRACE, 'approve')).toEqual({
      kind: 'denied',
      denial: 'requester-deactivated',
    });
  });

  it('the confirmation of a rejection still opens, because only an approval needs the requester', async () => {
    const { engine, request } = await createEngineWithoutAda();

    expect(await prepareAction(engine, request, GRACE, 'reject')).not.toHaveProperty('denial');
  });
});

describe('an action that reads the OCPs', () => {
  it("adds to the migration's memory that neither has responded, and keeps the timers in it", async () => {
    const history = buildRequest()
      .approve()
      .moveOut({ deletesHosts: false })
      .stall({ reason: 'unreachable' });
    const { engine, id, memories } = await createIdleEngine(history);
    const timers = { recoverySentAt: 1 };
    memories.set(id, { 0: timers });

    // A rollback first looks for the cluster in the target sh and the source hz, even if it is then denied.
    await handleAction(engine, id, GRACE, { kind: 'roll-back', versionToken: '' });

    expect(memories.get(id)?.[0]).toMatchObject({ ...timers, inconclusiveOcps: ['sh', 'hz'] });
  });
});
