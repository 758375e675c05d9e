/** Handles the actions on follow-ups: Mark as Imported, Dismiss, Already in Another OCP and Undo. */

import { checkOperatorPermission } from '../../domain/actions/permissions.ts';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { FollowUpAction, FollowUpActionResult } from '../../domain/follow-up/follow-up-action.ts';
import { applyFollowUpAction, selectAffectedClusters } from '../../domain/follow-up/follow-up-action.ts';
import { ignoreDamagedRecord } from '../../ports/errors.ts';
import { fetchActor } from '../../ports/slack.ts';
import type { EngineContext } from '../context.ts';
import { appendEvents } from '../request/event-writer.ts';

/** Checks whether a user may take an action now. It stores nothing. */
export async function checkFollowUpAction(
  engine: EngineContext,
  userId: string,
  action: FollowUpAction,
): Promise<FollowUpActionResult> {
  const denial = await checkPermission(engine, userId, action);
  return denial === undefined ? selectAffectedClusters(engine.trackedClusters.list(), action) : { denial };
}

/**
 * Adds an action to its request's decision log, even if that is archived, and then applies it to the tracked
 * clusters. After a failure in between, the follow-up is still open and the user can repeat the action.
 *
 * @throws {StorageError} If the action was not applied.
 * @throws {WriteOutcomeUnknownError} If it is unknown whether it was.
 */
export async function resolveFollowUp(
  engine: EngineContext,
  userId: string,
  action: FollowUpAction,
): Promise<FollowUpActionResult> {
  // This asks Slack, which must not hold up the queue.
  const denial = await checkPermission(engine, userId, action);
  if (denial !== undefined) return { denial };
  return engine.followUpQueue.add(async () => {
    const result = selectAffectedClusters(engine.trackedClusters.list(), action);
    if ('denial' in result) return result;
    const { kind, requestId, detail } = action;
    const clusters = result.clusters.map(getClusterKey);
    const onStored = async () => {
      for (const { id } of result.clusters)
        await engine.trackedClusters.update(
          id,
          (record) => record && applyFollowUpAction(record, action, userId),
        );
    };

    const request = await loadRequest(engine, action);
    if (request === undefined) {
      // A follow-up must not stay open forever because the file of its request is lost.
      engine.log.info('decision', {
        request: requestId,
        user: userId,
        action: kind,
        clusters: clusters.join(', '),
      });
      await onStored();
    } else {
      const events = [{ type: 'follow-up-decided', action: kind, clusters, detail } as const];
      await appendEvents(engine, request, { actor: userId, decide: () => ({ events }), onStored });
    }
    return result;
  });
}

async function checkPermission(engine: EngineContext, userId: string, action: FollowUpAction) {
  const [actor, request] = await Promise.all([fetchActor(engine, userId), loadRequest(engine, action)]);
  return checkOperatorPermission(request?.spec.requester, actor);
}

async function loadRequest(
  { requestStore }: EngineContext,
  { requestId }: Pick<FollowUpAction, 'requestId'>,
) {
  return (await requestStore.read(requestId).catch(ignoreDamagedRecord))?.request;
}
