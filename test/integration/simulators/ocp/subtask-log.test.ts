/** The simulator's subtask logs have the clutter of real ones, so that the client has to find the reason. */
import { assert, describe, expect, it, onTestFinished } from 'vitest';
import { findStoredTask } from '../../../../src/simulators/ocp/state/state.ts';
import { openInProcessOcps } from '../../../support/ocp/ocp-harness.ts';

const PAYMENTS_ID = 2;

describe('the log of a subtask that has lost its host', () => {
  it('has the reason between a context and a stack trace, where the client finds it', async () => {
    const { simulators, stop } = await openInProcessOcps();
    onTestFinished(stop);
    const { hz } = simulators;
    await hz.updateState((state) => ({ ...state, behavior: { ...state.behavior, losesHost: true } }));

    const { id } = await hz.ocp.moveOut(PAYMENTS_ID, { deleteHostIds: [], skipHostIds: [] });
    await expect.poll(() => hz.ocp.fetchTask(id)).toMatchObject({ state: 'failed' });
    const task = findStoredTask(hz.state(), id);
    const subtask = task?.record.subtasks.find(({ status }) => status === 'FAILED');
    assert(task && subtask);

    expect(task.logs[subtask.id]).toMatch(/Context\{.*failedMessage=.*common frames omitted.*Set state/s);

    expect(await hz.ocp.fetchSubtaskFailure(id, subtask.id)).toEqual({
      detail: expect.stringMatching(/^payments-\w+ is not responding$/),
    });
  });
});
