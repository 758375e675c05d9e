/** Carries out a click on a card: reads the OCPs if the button needs that, and stores the decision. */
import { type Action, decide, type Now, type Refusal } from '../request/accept-or-refuse-click.ts';
import type { RequestEvent, Way } from '../request/events.ts';
import { isOnItsWay, mayAlsoHaveIt } from '../request/part.ts';
import { votingClosesAt } from '../request/reminder-and-deadlines.ts';
import { type MoveRequest, partOnItsWay } from '../request/request.ts';
import { type ActionKind, heldUp } from '../request/which-buttons.ts';
import type { Person } from '../request/who-may.ts';
import { checkNeeds } from './check-needs.ts';
import { waiveClaims } from './claims.ts';
import { StoreFault } from './errors.ts';
import { addSecrets, type Secrets } from './keep-and-delete-secrets.ts';
import { lookForPerson } from './look-at-all-ocps.ts';
import { ocpAt } from './ocp-lookup.ts';
import type { StoredRequest } from './ports/storage.ts';
import { lookingAt, type World } from './world.ts';

export type Acted =
  | { readonly done: StoredRequest }
  | { readonly refusal: Refusal; readonly request: MoveRequest };

/** Does what a person asks of a request, or says why not. `answers`: what an OCP needs for it. Throws when the store refuses; then nothing was done. */
export async function act(
  world: World,
  id: string,
  personId: string,
  action: Action,
  answers?: Secrets,
): Promise<Acted> {
  const [person, stored] = await Promise.all([personOf(world, personId), readClicked(world, id)]);
  const { request } = stored;
  const { requestedAt, spec } = request;
  const closes = votingClosesAt(new Date(requestedAt), spec.start, world.times.approvalTtlMs);
  if (action.kind === 'approve' && world.clock.now() >= closes)
    return { refusal: 'action-unavailable', request };
  const decision = decide(request, action, person, await readNow(world, request, action.kind));
  if ('refusal' in decision) return { refusal: decision.refusal, request };
  const denial = decision.events.length > 0 ? await checkRequester(world, request, action.kind) : undefined;
  if (denial !== undefined) return { refusal: denial, request };
  // Saved only now, so that a refused click does not replace earlier answers.
  if (answers !== undefined) await addSecrets(world.vault, id, answers);
  if (decision.events.length === 0) return { done: stored };
  const at = world.clock.now().toISOString();
  const events = decision.events.map((body): RequestEvent => ({ ...body, at, actor: personId }));
  try {
    const result = await world.store.append(request, events);
    // Somebody else was first: decide again on what is true now.
    if ('conflict' in result) return act(world, id, personId, action, answers);
    for (const event of events)
      if (event.type === 'recovery-chosen')
        waiveClaims(world.seen.get(request.id, event.migration), action.unreachableOcps ?? []);
    // So the thread says at once what the clusters need.
    if (action.kind === 'hand-off')
      // The decision is already stored, so an error here must not make the click look failed.
      for (const part of result.appended.request.migrations)
        await checkNeeds(world, request, part).catch((error: unknown) =>
          world.internalErrors.report('follow-up check', error, { request: id }),
        );
    return { done: result.appended };
  } finally {
    // Where the store did not answer it may have been stored all the same.
    world.jobs.wake(id);
  }
}

/** Denies an approval unless the requester is still active in Slack, because only they hold the credentials. */
export async function checkRequester(
  { people }: Pick<World, 'people'>,
  request: MoveRequest,
  kind: ActionKind,
): Promise<Refusal | undefined> {
  if (kind !== 'approve') return undefined;
  const status = await people.readAccountStatus(request.spec.requester);
  return status === 'active' ? undefined : `requester-${status}`;
}

/** Throws if the request is missing, so that nobody takes a click for done. */
export async function readClicked({ store }: Pick<World, 'store'>, id: string): Promise<StoredRequest> {
  const stored = await store.read(id);
  if (stored === undefined) throw new StoreFault(`There is no request ${id}.`);
  return stored;
}

export async function personOf(
  { people, admins }: Pick<World, 'people' | 'admins'>,
  id: string,
): Promise<Person> {
  const [notRequester, notApprover] = await Promise.all([
    people.whyNot(id, 'requester'),
    people.whyNot(id, 'approver'),
  ]);
  return { id, isAdmin: admins.includes(id), notRequester, notApprover };
}

/** The buttons after which an OCP may take a cluster over. */
const WAYS: Readonly<Partial<Record<ActionKind, Way>>> = {
  retry: 'retry',
  skip: 'retry',
  'roll-back': 'roll-back',
  'roll-forward': 'roll-forward',
};

/** Whether OCPs are asked before a person decides: one of them may have the cluster by now. */
export function asksOcps({ migrations }: MoveRequest, kind: ActionKind): boolean {
  const [part, way] = [migrations.find(isOnItsWay), WAYS[kind]];
  return part !== undefined && way !== undefined && mayAlsoHaveIt(part, way) !== undefined;
}

/** The OCPs that may have the cluster by now, and do not answer within ten seconds; names. */
export async function silentBehind(world: World, request: MoveRequest, kind: ActionKind) {
  const now = asksOcps(request, kind) ? await readNow(world, request, kind) : new Map<number, Now>();
  return [...now.values()].flatMap(({ unreachableOcps = [] }) => unreachableOcps);
}

/** Reads what is stored with a decision: where the clusters are now, and which of them is the primary today. */
async function readNow(world: World, request: MoveRequest, kind: ActionKind) {
  const one = partOnItsWay(request);
  const way = WAYS[kind];
  const parts =
    kind === 'retry-blocked' ? heldUp(request) : way !== undefined && one !== undefined ? [one] : [];
  const read = async (at: number): Promise<readonly [number, Now]> => {
    const part = request.migrations[at];
    if (part === undefined) return [at, { locations: {}, clusters: [] }];
    const looking = lookingAt(world, request, at, part);
    const { locations, records, unclear = [], isUnconfirmed = false } = await lookForPerson(looking);
    looking.last.unclear = unclear;
    const [last = ''] = part.clusters.slice(-1);
    // If no OCP lists them, only the refusal `primary first` shows that the roles have changed.
    // A wrong guess is harmless: it only changes the order, and each takeover must still pass its precheck.
    const isStandby = (key: string) =>
      records[key]?.type === 'STANDBY' ||
      (key === last && part.history.stall?.failure?.kind === 'primary-first');
    const rank = (key: string) => Number(!isStandby(key));
    const clusters = part.clusters.toSorted((a, b) => rank(a) - rank(b));
    const other = way && mayAlsoHaveIt(part, way);
    const working = other === 'source' ? request.spec.target : request.spec.source;
    const unreachableOcps = other === undefined ? [] : unclear.filter((ocp) => ocp !== working);
    const { operation } = part;
    const isOperationOcpUnreachable =
      operation.kind !== 'none' && unreachableOcps.includes(ocpAt(world, request, operation.intent.ocp).name);
    return [at, { locations, clusters, isUnconfirmed, unreachableOcps, isOperationOcpUnreachable }];
  };
  return new Map(await Promise.all(parts.map(read)));
}
