/** Handles a user's action on a request: observes the OCPs if the action requires it, and stores the decision. */

import type { CurrentLocations } from '../../domain/actions/actions.ts';
import { ACTIONS, needsOcpCheck } from '../../domain/actions/actions.ts';
import type { ActionDecision } from '../../domain/actions/decision.ts';
import { type ActionInput, type Denial, decideAction } from '../../domain/actions/decision.ts';
import type { Actor } from '../../domain/actions/permissions.ts';
import { checkPermission } from '../../domain/actions/permissions.ts';
import { findTakeoverNeedingInput } from '../../domain/actions/recovery.ts';
import { findCompetingOcp } from '../../domain/migration/migration.ts';
import { getApprovalDeadline } from '../../domain/request/deadlines.ts';
import type { ActionKind } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import type { RequestSecrets } from '../../domain/request/secrets.ts';
import { deriveTakeoverPrompts } from '../../domain/request/takeover-prompts.ts';
import { sortBy } from '../../lib/sorting.ts';
import type { ActionPreparation, ActionResult } from '../../ports/engine.ts';
import { fetchActor } from '../../ports/slack.ts';
import { createObservationContext, type EngineContext } from '../context.ts';
import { checkFollowUps } from '../follow-up/follow-up-checker.ts';
import { observeForAction } from '../observation/observer.ts';
import { getOcpByRole } from '../ocp-lookup.ts';
import { addSecrets, loadRequestSecrets } from '../secrets/request-secrets.ts';
import { getRequestStatus } from '../status-reader.ts';
import { fetchTakeoverRequirements } from '../takeover/required-inputs.ts';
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
  if (!getRequestStatus(engine, request).actions.some((action) => action.kind === kind))
    return { denial: 'action-unavailable' };
  const unreachableOcps = await findUnreachableOcps(engine, request, kind);
  const takeover = findTakeoverNeedingInput(kind, request);
  if (takeover === undefined) return { unreachableOcps };

  const { role, clusterSpecs: clusters } = takeover;
  const requirements = await fetchTakeoverRequirements(getOcpByRole(engine, request, role), clusters, {
    proxied: request.spec.proxied ?? [],
    arePasswordsProvided: engine.readPassword !== undefined,
  });
  const stored = await loadRequestSecrets(engine.secretStore, request.id);
  return { unreachableOcps, clusters, prompts: deriveTakeoverPrompts(requirements, stored, true) };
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
  let observed: readonly number[] = [];
  return appendEvents<Denial>(engine, stored, {
    actor: userId,
    async decide(request) {
      const decision = await decideOnFreshData(engine, request, action, actor);
      // The secrets are saved only now, so that a denied action does not replace earlier ones.
      if ('events' in decision && secrets !== undefined)
        await addSecrets(engine.secretStore, requestId, secrets);
      observed = ACTIONS[action.kind].listObserved?.(request) ?? [];
      return decision;
    },
    async onStored(request) {
      for (const index of observed)
        engine.runtimeStates.get(requestId, index).sightings = request.migrations[index]?.sightings;
      // After a hand-off, follow-ups are checked right away so that the thread can list them.
      if (action.kind === 'hand-off')
        // The decision is already stored, so an error here must not make the click look failed.
        for (const migration of request.migrations)
          await checkFollowUps(engine, request, migration).catch((error: unknown) =>
            engine.internalErrors.report('follow-up check', error, { request: requestId }),
          );
    },
  });
}

async function decideOnFreshData(
  engine: EngineContext,
  request: MigrationRequest,
  action: ActionInput,
  actor: Actor,
): Promise<ActionDecision> {
  const approvalDeadline = getApprovalDeadline(request, engine.schedulePolicy.approvalTtlMs);
  if (action.kind === 'approve' && engine.clock.now() >= approvalDeadline)
    return { denial: 'action-unavailable' };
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
export async function findUnreachableOcps(
  engine: EngineContext,
  request: MigrationRequest,
  kind: ActionKind,
) {
  if (!needsOcpCheck(request, kind)) return [];

  const locationsByIndex = await fetchCurrentLocations(engine, request, kind);
  return [...locationsByIndex.values()].flatMap(({ unreachableOcps = [] }) => unreachableOcps);
}

/** Observes the migrations that an action affects: where their clusters are, and which is currently the primary. */
async function fetchCurrentLocations(engine: EngineContext, request: MigrationRequest, kind: ActionKind) {
  const observeMigrationAt = async (index: number): Promise<readonly [number, CurrentLocations]> => {
    const migration = request.migrations[index];
    if (migration === undefined) return [index, { locations: {}, clusters: [] }];
    const context = createObservationContext(engine, request, index, migration);
    const {
      locations,
      clusterSummaries,
      inconclusiveOcps = [],
      isUnconfirmed = false,
    } = await observeForAction(context);
    context.runtime.inconclusiveOcps = inconclusiveOcps;
    const [lastCluster = ''] = migration.clusters.slice(-1);
    // If no OCP lists them, only a `primary-first` rejection shows that the roles have changed.
    // A wrong guess is harmless: it only changes the order, and each takeover must still pass its precheck.
    const isStandby = (key: string) =>
      clusterSummaries[key]?.type === 'STANDBY' ||
      (key === lastCluster && migration.history.stall?.failure?.kind === 'primary-first');
    const clusters = sortBy(migration.clusters, (key) => Number(!isStandby(key)));
    const competingRole = findCompetingOcp(migration, kind);
    const receivingOcp = competingRole === 'source' ? request.spec.target : request.spec.source;
    const unreachableOcps =
      competingRole === undefined ? [] : inconclusiveOcps.filter((ocp) => ocp !== receivingOcp);
    const { operation } = migration;
    const isOperationOcpUnreachable =
      operation.kind !== 'none' &&
      unreachableOcps.includes(getOcpByRole(engine, request, operation.intent.ocp).name);
    return [index, { locations, clusters, isUnconfirmed, unreachableOcps, isOperationOcpUnreachable }];
  };
  const indexes = ACTIONS[kind].listObserved?.(request) ?? [];
  return new Map(await Promise.all(indexes.map(observeMigrationAt)));
}
