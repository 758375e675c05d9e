/** When a delay ends, and when the stall ends that it has become. */

import { describe, expect, it, vi } from 'vitest';
import { CLUSTER_SCOPE } from '../../../../src/domain/backup/backup-scope.ts';
import { PreconditionError } from '../../../../src/ports/errors.ts';
import { buildTask } from '../../../support/domain/clusters.ts';
import { buildRecoveryEvent } from '../../../support/domain/migration-states.ts';
import { EXAMPLE_FAILURE, managing, movingOut, UNREACHABLE_OCP } from '../../../support/domain/ocp-states.ts';
import { PAYMENTS, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';
import { getEffectName, STARTS_NEW_ATTEMPT, STAYS_STALLED } from './effects.ts';
import { AFTER_TAKEOVER, DURING_MOVE_OUT, NEXT_PASS, type StepSituation, withEvents } from './situations.ts';
import { runPasses, testSteps } from './step-cases.ts';
import { isoAtSecond } from './step-runner.ts';

const OUTAGE_STALL = { type: 'stalled', reason: 'unreachable' } as const;

describe('a delay', () => {
  testSteps([
    {
      title: 'stalls a batch, although the other lanes pass over the migration meanwhile',
      given: { ...DURING_MOVE_OUT, spec: THREE_MIGRATIONS, hz: UNREACHABLE_OCP },
      later: [{ lane: 'waiting', atSecond: 299 }, { lane: 'blocked' }, { lane: 'active', atSecond: 300 }],
      effects: [OUTAGE_STALL],
    },
  ]);

  it('ends with the outage while the migration waits for its backups', async () => {
    const runner = await runPasses({ given: { ...AFTER_TAKEOVER, sh: UNREACHABLE_OCP } });
    expect(runner.context.memory.delay).toBeDefined();

    await runner.runPass({
      events: [
        { type: 'backups-awaited', at: isoAtSecond(0) },
        {
          type: 'strategy-states-changed',
          cluster: PAYMENTS,
          entry: { ocp: 'sh', id: 5 },
          states: { [CLUSTER_SCOPE]: { kind: 'task-running', taskId: 20 } },
        },
      ],
      sh: { ...managing({ id: 5 }), tasks: [buildTask(20, 'running')] },
      atSecond: 8,
    });

    expect(runner.effects).toMatchObject([{ kind: 'wait' }]);
    expect(runner.context.memory.delay).toBeUndefined();
  });
});

describe('a stall on an outage, while the cluster lists are readable,', () => {
  const UNREADABLE_TASK: StepSituation = withEvents(
    { ...DURING_MOVE_OUT, hz: { ...movingOut('failed'), failing: ['task'] } },
    { type: 'stalled', reason: 'task-failed' },
    buildRecoveryEvent('roll-back'),
    OUTAGE_STALL,
  );

  testSteps([
    {
      title: 'lasts while the task to roll back cannot be read',
      given: UNREADABLE_TASK,
      effects: [STAYS_STALLED],
    },
    {
      title: 'ends once that task can be read',
      given: UNREADABLE_TASK,
      later: [{ hz: movingOut('failed') }],
      effects: STARTS_NEW_ATTEMPT,
    },
  ]);

  it('lasts until the saved backup strategies can be read', async () => {
    const runner = await runPasses({
      given: withEvents({ ...AFTER_TAKEOVER, sh: UNREACHABLE_OCP }, OUTAGE_STALL),
    });
    vi.spyOn(runner.engine.secretStore, 'get').mockRejectedValueOnce(new PreconditionError(EXAMPLE_FAILURE));

    await runner.runPass({ sh: managing({ id: 5 }) });
    expect(runner.effects).toMatchObject([STAYS_STALLED]);

    await runner.runPass(NEXT_PASS);
    expect(runner.effects.map(getEffectName)).toEqual(STARTS_NEW_ATTEMPT);
  });
});
