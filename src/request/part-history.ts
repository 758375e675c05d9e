/** What has happened to a part: when, by whom, why it stopped, and what people have decided. */
import { clusterKey } from './cluster.ts';
import type { Move, PartEvent, Side, StampedPart, Step, Way } from './events.ts';
import { hostNameIn, hostsOf } from './move.ts';
import { getClearedClusters, isStalledOnHosts, mayHaveLeft, type Part } from './part.ts';

type Stop = Omit<Extract<PartEvent, { type: 'stopped' }>, 'type'> & {
  /** The number of the event: a click carries it, and is refused when another failure has come since. */
  readonly seq: number;
  /** When it failed. For a repeated failure to start, when the first one happened. */
  readonly at: string;
  /** The migration had already failed to start since the last operator decision. */
  readonly isRepeat?: true;
  readonly ocp?: Side | undefined;
};

interface Notes {
  readonly waitsUntil?: string;
  readonly begunAt?: string | undefined;
  readonly endedAt?: string;
  readonly haltedAt?: string;
  /** How long it was stopped since it began. */
  readonly stoppedMs: number;
  readonly by?: string;
  readonly reason?: string | undefined;
  readonly stop?: Stop;
  /** When it first failed to start since the last operator decision. */
  readonly firstFailureAt?: string | undefined;
  readonly decisions: readonly {
    readonly by: string;
    readonly at: string;
    readonly what: Way | 'skip' | 'take over anyway';
  }[];
  /** The clusters whose credentials are with the requester. */
  readonly delivered: readonly string[];
  /** Names of the files with their credentials. */
  readonly files: readonly string[];
  /** Hosts that should have been deleted, and stay; by name. */
  readonly keptHosts: readonly string[];
  /** The clusters whose hosts the old OCP has deleted, except `keptHosts`. */
  readonly hostsDeletedOf: readonly string[];
  /** The old OCP fell silent during a move-out, and people went on without it. */
  readonly isLeaveUnseen?: boolean | undefined;
  readonly task?: { readonly step: Step; readonly id: number };
  /** The newest task of the cluster before the last call. */
  readonly lastTaskId: number;
  /** The id of each cluster in the old and in the new OCP, by `name:obClusterId`. */
  readonly ids: Readonly<Record<string, Partial<Record<Side, number>>>>;
  /** When the first of its clusters had left its OCP. */
  readonly outAt?: string;
  readonly statuses: Readonly<Record<string, string | undefined>>;
  /** The SSH credential of the last take-over, if that adds hosts. */
  readonly credentialId?: number | undefined;
}

export interface RequestPart extends Part {
  readonly moves: readonly Move[];
  readonly notes: Notes;
}

export const NO_NOTES: Notes = {
  decisions: [],
  delivered: [],
  files: [],
  keptHosts: [],
  hostsDeletedOf: [],
  ids: {},
  statuses: {},
  lastTaskId: 0,
  stoppedMs: 0,
};

function withId({ ids }: Notes, { cluster, ocp }: Step, id: number | undefined): Notes['ids'] {
  return id === undefined ? ids : { ...ids, [cluster]: { ...ids[cluster], [ocp]: id } };
}

/** What an event adds to the notes. `was`, `now`: the part before and after it; `seq`: the number of the event. */
export function noted(was: RequestPart, now: Part, event: StampedPart, seq: number): Partial<Notes> {
  return { ...timeStopped(was, now, event), ...whatHappened(was, now, event, seq) };
}

function timeStopped({ halt, notes }: RequestPart, now: Part, { type, at }: StampedPart): Partial<Notes> {
  if (type === 'began') return { stoppedMs: 0 };
  if (halt === undefined) return now.halt === undefined ? {} : { haltedAt: at };
  if (now.halt !== undefined) return {};
  return { stoppedMs: notes.stoppedMs + Date.parse(at) - Date.parse(notes.haltedAt ?? at) };
}

/** Failures to start form one series, whatever their reasons, so they share one alert and one deadline. */
function noteFailure({ firstFailureAt }: Notes, part: Part, stop: Stop): Partial<Notes> {
  if (mayHaveLeft(part)) return { stop };
  if (firstFailureAt === undefined) return { stop, firstFailureAt: stop.at };
  return { stop: { ...stop, at: firstFailureAt, isRepeat: true } };
}

/** Replaces what an earlier, provisional result said about the hosts of these clusters. */
function noteDeletedHosts(part: RequestPart, clusters: readonly string[], stillListed: readonly string[]) {
  const { notes, moves, hostDeletion } = part;
  const hosts = moves.filter((move) => clusters.includes(clusterKey(move))).flatMap(hostsOf);
  const names = hosts.map((host) => hostNameIn(part, host));
  const ofOtherClusters = notes.keptHosts.filter((name) => !names.includes(name));
  return {
    keptHosts: [...new Set([...ofOtherClusters, ...hostDeletion.retained, ...stillListed])],
    hostsDeletedOf: [...new Set([...notes.hostsDeletedOf, ...clusters])],
  };
}

function whatHappened(was: RequestPart, now: Part, event: StampedPart, seq: number): Partial<Notes> {
  const { notes, call } = was;
  const { at, actor: by } = event;
  const ocp = call.is === 'none' ? undefined : call.step.ocp;
  switch (event.type) {
    case 'waits':
      // Passing the preflight checks proves that a blocker or an outage is over, but not that OCP will accept.
      return {
        waitsUntil: event.until,
        firstFailureAt: notes.stop?.why === 'refused' ? notes.firstFailureAt : undefined,
      };
    case 'began':
      return { begunAt: at, keptHosts: event.keptHosts ?? [] };
    case 'hosts retained':
      return { keptHosts: [...new Set([...notes.keptHosts, ...event.hosts])] };
    case 'delivered':
      return { delivered: [...notes.delivered, event.cluster], files: [...notes.files, event.file] };
    case 'intended': {
      const { step, lastTaskId, clusterId, credentialId, status = notes.statuses[step.cluster] } = event;
      const statuses = { ...notes.statuses, [step.cluster]: status };
      return { ids: withId(notes, step, clusterId), statuses, lastTaskId, credentialId };
    }
    case 'accepted':
      if (call.is === 'none') return {};
      return { ids: withId(notes, call.step, event.clusterId), task: { step: call.step, id: event.taskId } };
    case 'refused':
      return noteFailure(notes, now, { seq, at, ocp, why: 'refused', failure: event.failure });
    case 'stopped':
      return noteFailure(notes, now, { ...event, seq, at, ocp });
    case 'undone':
      // Keep the earlier reason: it is more specific.
      return now.halt === undefined && notes.stop ? {} : { stop: { seq, at, ocp, why: 'undone' } };
    case 'confirmed':
      return { outAt: notes.outAt ?? at };
    case 'hosts deleted':
      return noteDeletedHosts(was, getClearedClusters(was, event), event.keptHosts);
    case 'decided': {
      const isOverride = isStalledOnHosts(was) && event.way === 'retry';
      const chosen = event.skip === undefined ? event.way : 'skip';
      const decision = { by, at, what: isOverride ? 'take over anyway' : chosen } as const;
      // Take Over Anyway leaves these hosts in the source.
      const keptHosts = isOverride ? (notes.stop?.hosts ?? []) : [];
      return {
        keptHosts: [...new Set([...notes.keptHosts, ...keptHosts])],
        decisions: [...notes.decisions, decision],
        firstFailureAt: undefined,
        isLeaveUnseen:
          notes.isLeaveUnseen || (event.isGivenUp && call.is !== 'none' && call.step.name === 'leave'),
        // A part that has not left is checked again.
        begunAt: mayHaveLeft(was) ? notes.begunAt : undefined,
      };
    }
    case 'ended':
      return { reason: event.reason, endedAt: at, by };
    case 'backups set':
    case 'hosts reappeared':
    case 'host deletion requested':
    case 'put off':
    case 'steered':
    case 'succeeded':
    case 'went on':
      return {};
  }
}
