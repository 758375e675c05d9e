/** Carries out a click on a card: reads the OCPs if the button needs that, and stores the decision. */

import { type ActionKind, listBlockedIndexes } from '../../domain/actions/available-actions.ts';
import {
  type ActionInput,
  type CurrentLocations,
  type Denial,
  decideAction,
} from '../../domain/actions/decision.ts';
import type { Actor } from '../../domain/actions/permissions.ts';
import { findCompetingOcp, isInProgress } from '../../domain/migration/migration.ts';
import { getApprovalDeadline } from '../../domain/request/deadlines.ts';
import type { RecoveryAction, RequestEvent } from '../../domain/request/events.ts';
import { findActiveMigrationIndex, type MigrationRequest } from '../../domain/request/request.ts';
import { StorageError } from '../../ports/errors.ts';
import type { StoredRequest } from '../../ports/storage.ts';
import { createObservationContext, type EngineContext } from '../context.ts';
import { checkFollowUps } from '../follow-up/follow-up-checker.ts';
import { waiveClaims } from '../observation/claims.ts';
import { observeForAction } from '../observation/observer.ts';
import { getOcpByRole } from '../ocp-lookup.ts';
import { addSecrets, type RequestSecrets } from '../secrets/request-secrets.ts';

export type ActionResult =
  | { readonly done: StoredRequest }
  | { readonly denial: Denial; readonly request: MigrationRequest };

/** Does what a person asks of a request, or says why not. `answers`: what an OCP needs for it. Throws when the store refuses; then nothing was done. */
export async function handleAction(
  world: EngineContext,
  id: string,
  personId: string,
  action: ActionInput,
  answers?: RequestSecrets,
): Promise<ActionResult> {
  const [person, stored] = await Promise.all([fetchActor(world, personId), requireRequest(world, id)]);
  const { request } = stored;
  const { requestedAt, spec } = request;
  const closes = getApprovalDeadline(new Date(requestedAt), spec.start, world.schedulePolicy.approvalTtlMs);
  if (action.kind === 'approve' && world.clock.now() >= closes)
    return { denial: 'action-unavailable', request };
  const decision = decideAction(
    request,
    action,
    person,
    await fetchCurrentLocations(world, request, action.kind),
  );
  if ('refusal' in decision) return { denial: decision.refusal, request };
  const denial = decision.events.length > 0 ? await checkRequester(world, request, action.kind) : undefined;
  if (denial !== undefined) return { denial: denial, request };
  // Saved only now, so that a refused click does not replace earlier answers.
  if (answers !== undefined) await addSecrets(world.secretStore, id, answers);
  if (decision.events.length === 0) return { done: stored };
  const at = world.clock.now().toISOString();
  const events = decision.events.map((body): RequestEvent => ({ ...body, at, actor: personId }));
  try {
    const result = await world.requestStore.append(request, events);
    // Somebody else was first: decide again on what is true now.
    if ('conflict' in result) return handleAction(world, id, personId, action, answers);
    for (const event of events)
      if (event.type === 'recovery-chosen')
        waiveClaims(world.runtimeStates.get(request.id, event.migration), action.unreachableOcps ?? []);
    // So the thread says at once what the clusters need.
    if (action.kind === 'hand-off')
      // The decision is already stored, so an error here must not make the click look failed.
      for (const part of result.appended.request.migrations)
        await checkFollowUps(world, request, part).catch((error: unknown) =>
          world.internalErrors.report('follow-up check', error, { request: id }),
        );
    return { done: result.appended };
  } finally {
    // Where the store did not answer it may have been stored all the same.
    world.scheduler.enqueue(id);
  }
}

/** Denies an approval unless the requester is still active in Slack, because only they hold the credentials. */
export async function checkRequester(
  { users: people }: Pick<EngineContext, 'users'>,
  request: MigrationRequest,
  kind: ActionKind,
): Promise<Denial | undefined> {
  if (kind !== 'approve') return undefined;
  const status = await people.fetchAccountStatus(request.spec.requester);
  return status === 'active' ? undefined : `requester-${status}`;
}

/** Throws if the request is missing, so that nobody takes a click for done. */
export async function requireRequest(
  { requestStore: store }: Pick<EngineContext, 'requestStore'>,
  id: string,
): Promise<StoredRequest> {
  const stored = await store.read(id);
  if (stored === undefined) throw new StorageError(`There is no request ${id}.`);
  return stored;
}

export async function fetchActor(
  { users: people, admins }: Pick<EngineContext, 'users' | 'admins'>,
  id: string,
): Promise<Actor> {
  const [notRequester, notApprover] = await Promise.all([
    people.checkRole(id, 'requester'),
    people.checkRole(id, 'approver'),
  ]);
  return { id, isAdmin: admins.includes(id), notRequester, notApprover };
}

/** The buttons after which an OCP may take a cluster over. */
const RECOVERY_BY_ACTION: Readonly<Partial<Record<ActionKind, RecoveryAction>>> = {
  retry: 'retry',
  skip: 'retry',
  'roll-back': 'roll-back',
  'roll-forward': 'roll-forward',
};

/** Whether OCPs are asked before a person decides: one of them may have the cluster by now. */
export function needsOcpCheck({ migrations }: MigrationRequest, kind: ActionKind): boolean {
  const [part, way] = [migrations.find(isInProgress), RECOVERY_BY_ACTION[kind]];
  return part !== undefined && way !== undefined && findCompetingOcp(part, way) !== undefined;
}

/** The OCPs that may have the cluster by now, and do not answer within ten seconds; names. */
export async function findUnreachableOcps(world: EngineContext, request: MigrationRequest, kind: ActionKind) {
  const now = needsOcpCheck(request, kind)
    ? await fetchCurrentLocations(world, request, kind)
    : new Map<number, CurrentLocations>();
  return [...now.values()].flatMap(({ unreachableOcps = [] }) => unreachableOcps);
}

/** Reads what is stored with a decision: where the clusters are now, and which of them is the primary today. */
async function fetchCurrentLocations(world: EngineContext, request: MigrationRequest, kind: ActionKind) {
  const one = findActiveMigrationIndex(request);
  const way = RECOVERY_BY_ACTION[kind];
  const parts =
    kind === 'retry-blocked'
      ? listBlockedIndexes(request)
      : way !== undefined && one !== undefined
        ? [one]
        : [];
  const read = async (at: number): Promise<readonly [number, CurrentLocations]> => {
    const part = request.migrations[at];
    if (part === undefined) return [at, { locations: {}, clusters: [] }];
    const looking = createObservationContext(world, request, at, part);
    const {
      locations,
      clusterSummaries: records,
      inconclusiveOcps = [],
      isUnconfirmed = false,
    } = await observeForAction(looking);
    looking.runtime.inconclusiveOcps = inconclusiveOcps;
    const [last = ''] = part.clusters.slice(-1);
    // If no OCP lists them, only the refusal `primary first` shows that the roles have changed.
    // A wrong guess is harmless: it only changes the order, and each takeover must still pass its precheck.
    const isStandby = (key: string) =>
      records[key]?.type === 'STANDBY' ||
      (key === last && part.history.stall?.failure?.kind === 'primary-first');
    const rank = (key: string) => Number(!isStandby(key));
    const clusters = part.clusters.toSorted((a, b) => rank(a) - rank(b));
    const other = way && findCompetingOcp(part, way);
    const working = other === 'source' ? request.spec.target : request.spec.source;
    const unreachableOcps = other === undefined ? [] : inconclusiveOcps.filter((ocp) => ocp !== working);
    const { operation } = part;
    const isOperationOcpUnreachable =
      operation.kind !== 'none' &&
      unreachableOcps.includes(getOcpByRole(world, request, operation.intent.ocp).name);
    return [at, { locations, clusters, isUnconfirmed, unreachableOcps, isOperationOcpUnreachable }];
  };
  return new Map(await Promise.all(parts.map(read)));
}
