/** Submitting a request while the storage fails. The engine's earlier request is canceled, so it locks no cluster. */
import { describe, expect, it } from 'vitest';
import { submitRequest } from '../../../../src/engine/request/submission.ts';
import { WriteOutcomeUnknownError } from '../../../../src/ports/errors.ts';
import { createIdleEngine, DISK_FULL_ERROR, failWith } from '../../../support/app/idle-engine.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { EXAMPLE_SPEC } from '../../../support/domain/requests.ts';

const SUBMISSION = { viewId: 'V1', spec: EXAMPLE_SPEC, secrets: { key: 'Correct-Horse-7-Battery' } };

describe('a submission', () => {
  it('leaves no secrets behind if its request cannot be stored', async () => {
    const { engine, requestStore, secretStore } = await createIdleEngine(buildRequest().cancel());
    requestStore.open = failWith(DISK_FULL_ERROR);

    await expect(submitRequest(engine, SUBMISSION)).rejects.toBe(DISK_FULL_ERROR);

    expect(await secretStore.listIds()).toEqual([]);
  });

  it('succeeds and keeps its secrets if its request was stored without an acknowledgment', async () => {
    const { engine, requestStore, secretStore, scheduler } = await createIdleEngine(buildRequest().cancel());
    const { open } = requestStore;
    requestStore.open = async (id, event) => {
      // The secrets must come first, so that a crash never leaves a request without them.
      if ((await secretStore.get(id)) !== undefined) await open(id, event);
      throw new WriteOutcomeUnknownError(undefined);
    };

    const result = await submitRequest(engine, SUBMISSION);

    const idsWithSecrets = await secretStore.listIds();
    expect(result).toHaveProperty('kind', 'opened');
    expect(idsWithSecrets).toHaveLength(1);
    expect(scheduler.enqueue).toHaveBeenLastCalledWith(...idsWithSecrets);
  });
});
