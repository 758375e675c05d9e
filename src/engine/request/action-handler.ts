/** Handles a user's action on a request: observes the OCPs if the action requires it, and stores the decision. */

import { ACTIONS, needsOcpCheck } from '../../domain/actions/actions.ts';
import type { ActionDecision } from '../../domain/actions/decision.ts';
import { type ActionInput, type Denial, decideAction } from '../../domain/actions/decision.ts';
import type { Actor } from '../../domain/actions/permissions.ts';
import { checkPermission } from '../../domain/actions/permissions.ts';
import { findTakeoverNeedingInput } from '../../domain/actions/recovery.ts';
import type { ActionKind, EventBody } from '../../domain/events/events.ts';
import { isPending } from '../../domain/migration/migration.ts';
import { readEach } from '../../domain/observation/snapshot.ts';
import { observeForAction } from '../../domain/planner/action-observation.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { getOcpName } from '../../domain/request/request.ts';
import type { RequestSecrets } from '../../domain/request/secrets.ts';
import { getApprovalDeadline } from '../../domain/schedule/deadlines.ts';
import type { ActionPreparation, ActionResult } from '../../ports/engine.ts';
import { fetchActor } from '../../ports/slack.ts';
import { type EngineContext, getMemory } from '../context.ts';
import { runDueChecks } from '../follow-up/follow-up-checker.ts';
import { createPlannerContext, saveMemory } from '../migration/reconciler.ts';
import { evaluate } from '../observation/snapshot-reader.ts';
import { getOcpByName } from '../ocp-lookup.ts';
import { addSecrets } from '../secrets/request-secrets.ts';
import { getRequestStatus } from '../status-reader.ts';
import { fetchRecoveryPrompts } from '../takeover/required-inputs.ts';
import { appendEvents } from './event-writer.ts';
import { requireRequest } from './request-lookup.ts';

/**
 * Returns what a user must see and enter to confirm an action, or why it is denied.
 *
 * @throws {OcpError} If the action needs takeover inputs and that OCP is unreachable.
 */
export async function prepareAction(
  engine: EngineContext,
  request: MigrationRequest,
  userId: string,
  kind: ActionKind,
): Promise<ActionPreparation | { readonly denial: Denial }> {
  const denial =
    checkPermission(request.spec.requester, kind, await fetchActor(engine, userId)) ??
    (await checkRequester(engine, request, kind));
  if (denial !== undefined) return { denial };
  // The confirmation of an action that is no longer available would describe something that cannot happen.
  if (!getRequestStatus(engine, request).actions.some((action) => action.kind === kind)) {
    return { denial: 'action-unavailable' };
  }
  const unreachableOcps = await findUnreachableOcps(engine, request, kind);
  const takeover = findTakeoverNeedingInput(kind, request);
  if (takeover === undefined) return { unreachableOcps };

  const { role, clusterSpecs: clusters } = takeover;
  const ocp = getOcpByName(engine, getOcpName(request.spec, role));
  return { unreachableOcps, clusters, prompts: await fetchRecoveryPrompts(engine, request, ocp, clusters) };
}

/**
 * Applies a user's action to a request, or returns why it is denied.
 *
 * @param secrets The passwords and host settings that the user entered with the action.
 * @throws {StorageError} If the request does not exist or the action was not stored.
 * @throws {WriteOutcomeUnknownError} If it is unknown whether the action was stored.
 */
export async function handleAction(
  engine: EngineContext,
  requestId: string,
  userId: string,
  action: ActionInput,
  secrets?: RequestSecrets,
): Promise<ActionResult> {
  const [actor, stored] = await Promise.all([fetchActor(engine, userId), requireRequest(engine, requestId)]);
  const result = await appendEvents<Denial>(engine, stored, {
    actor: userId,
    async decide(request) {
      const decision = await decideOnFreshData(engine, request, action, actor);
      if ('denial' in decision) return decision;
      // The secrets are saved only now, so that a denied action does not replace earlier ones.
      if (secrets !== undefined) await addSecrets(engine.secretStore, requestId, secrets);
      const toChecks = await runDueChecks(engine, request, decision.events);
      const checks = action.kind === 'cancel' ? markMissingClusters(engine, request) : toChecks(request);
      // Resume would otherwise end a pause that its own check has caused.
      return {
        events: action.kind === 'resume' ? [...decision.events, ...checks] : [...checks, ...decision.events],
      };
    },
  });
  // A concurrent change may have denied the action after its secrets were saved, and they may be unneeded by now.
  if (result.denial !== undefined && secrets !== undefined) engine.scheduler.enqueue(requestId);
  return result;
}

/** Marks the waiting clusters that seem to have just left as unknown, so that Moveout still checks them after a cancellation. */
function markMissingClusters(engine: EngineContext, { id, migrations }: MigrationRequest): EventBody[] {
  return migrations
    .filter((migration, index) => isPending(migration) && getMemory(engine, id, index).surprises?.length)
    .flatMap(({ clusters }) => clusters)
    .map((cluster) => ({ type: 'cluster-checked', cluster, check: { hasLeft: false, backups: {} } }));
}

async function decideOnFreshData(
  engine: EngineContext,
  request: MigrationRequest,
  action: ActionInput,
  actor: Actor,
): Promise<ActionDecision> {
  const approvalDeadline = getApprovalDeadline(request, engine.schedulePolicy.approvalTtlMs);
  if (action.kind === 'approve' && engine.clock.now() >= approvalDeadline) {
    return { denial: 'action-unavailable' };
  }
  const decision = decideAction(
    request,
    action,
    actor,
    await fetchCurrentLocations(engine, request, action.kind),
  );
  if ('denial' in decision || decision.events.length === 0) return decision;
  const denial = await checkRequester(engine, request, action.kind);
  return denial === undefined ? decision : { denial };
}

/** Denies an approval unless the requester is still active in Slack, because only they hold the credentials. */
async function checkRequester(
  { users }: Pick<EngineContext, 'users'>,
  request: MigrationRequest,
  kind: ActionKind,
): Promise<Denial | undefined> {
  if (kind !== 'approve') return undefined;
  const status = await users.fetchAccountStatus(request.spec.requester);
  return status === 'active' ? undefined : `requester-${status}`;
}

/** Returns the names of the OCPs that may manage the cluster by now, and do not respond in time. */
async function findUnreachableOcps(engine: EngineContext, request: MigrationRequest, kind: ActionKind) {
  if (!needsOcpCheck(request, kind)) return [];

  const locationsByIndex = await fetchCurrentLocations(engine, request, kind);
  return [...locationsByIndex.values()].flatMap(({ unreachableOcps = [] }) => unreachableOcps);
}

/** Observes the migrations that an action affects. What that shows is remembered, like any other observation. */
async function fetchCurrentLocations(engine: EngineContext, request: MigrationRequest, kind: ActionKind) {
  const indexes = ACTIONS[kind].listObserved?.(request) ?? [];
  const results = await evaluate(engine, (snapshot) =>
    readEach(indexes, (index) => {
      const context = createPlannerContext(engine, { request, snapshot }, index);
      return { index, ...observeForAction(context, kind) };
    }),
  );
  for (const { index, memory } of results) {
    saveMemory(engine, request, index, { ...getMemory(engine, request.id, index), ...memory });
  }
  return new Map(results.map(({ index, current }) => [index, current]));
}
