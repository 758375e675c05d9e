/** Concludes where the clusters of a part are from what the OCPs show, and whether that needs a second look. */
import type { Place, Places, Side, Step } from './events.ts';
import type { HostObservation } from './host-deletion.ts';
import { isWaiting, leadsTo, type Part } from './part.ts';

export interface SeenTask {
  readonly id: number;
  readonly clusterId?: number | undefined;
  readonly step: Step;
  readonly is: 'running' | 'undoing' | 'failed' | 'succeeded' | 'undone';
  /** The task cannot be read: its state follows from the lists. */
  readonly isGuess?: true;
}

export interface Seen {
  readonly places: Places;
  /** The task of our call; without a call one that works on a cluster. */
  readonly task?: SeenTask | undefined;
  /** Whether the OCP of our call lists its cluster; after a take-over only if it is at rest there. */
  readonly isListed?: boolean | undefined;
  /** One of the clusters is new in an OCP, which still works on it. */
  readonly isBusy?: boolean | undefined;
  /** The old OCP has all of them. */
  readonly areInOld?: boolean | undefined;
  /** Read while clusters that have moved out are waiting for their hosts to be deleted. */
  readonly hosts?: HostObservation | undefined;
}

export function isDone({ name }: Step, { isListed }: Pick<Seen, 'isListed'>): boolean {
  return isListed === (name === 'arrive');
}

/** Whether a part may end as `stays`. Not while the old OCP is silent: somebody may have moved the cluster out there. */
export function canStay(part: Part, { areInOld }: Pick<Seen, 'areInOld'>): boolean {
  return isWaiting(part) && areInOld === true;
}

/** Whether an OCP must answer. One that has released the part may be switched off, but people may take a stopped part back there. */
export function isNeeded({ goal, knownPlaces, call, halt }: Part, ocp: Side): boolean {
  const isCalled = call.is !== 'none' && call.step.ocp === ocp;
  return halt !== undefined || goal === ocp || isCalled || Object.values(knownPlaces).includes(ocp);
}

/** `listed`: what the lists say of a cluster; undefined where that is not known. `elsewhere`: another OCP of ours has it. */
export function placeOf(
  part: Part,
  cluster: string,
  {
    old,
    new: there,
    elsewhere = false,
  }: Readonly<Record<Side, boolean | undefined> & { elsewhere?: boolean }>,
): Place {
  const inOld = old ?? (isNeeded(part, 'old') ? undefined : false);
  const inNew = there ?? (isNeeded(part, 'new') ? undefined : false);
  if (inOld && inNew) return 'both';
  // The old OCP need not answer: people may have moved the cluster by hand and switched that OCP off.
  if (inNew && (inOld === false || part.halt !== 'in both')) return 'new';
  // Somebody has moved the cluster out by hand. People must hear of that even if the new OCP does not answer.
  if (inOld === false && inNew === undefined && part.knownPlaces[cluster] === 'old') return 'neither';
  if (inOld === undefined || inNew === undefined) return 'unknown';
  if (inOld) return 'old';
  return elsewhere ? 'elsewhere' : 'neither';
}

/** Whether the clusters are where our calls have moved them. If not, the list may be old, and needs a second look. */
export function isExpected({ knownPlaces, call, clusters }: Part, seen: Seen): boolean {
  const { places, task } = seen;
  if (task?.isGuess || (call.is === 'sent' && task === undefined && isDone(call.step, seen))) return false;
  const isUnderWay = call.is === 'succeeded' || (call.is === 'task' && task && task.is !== 'undone');
  const step = isUnderWay ? call.step : undefined;
  return clusters.every((cluster) => {
    const place = places[cluster] ?? 'unknown';
    if (place === 'unknown' || place === knownPlaces[cluster]) return true;
    return step?.cluster === cluster && place === (step.name === 'leave' ? 'neither' : step.ocp);
  });
}

/** Whether that OCP should list the cluster. If it does not, the hosts there show whether our user just may not see it. */
export function isDue({ knownPlaces, call, halt }: Part, cluster: string, ocp: Side): boolean {
  const isOurs = call.is !== 'none' && call.step.cluster === cluster && call.step.ocp === ocp;
  // After a move-out the hosts may still name the cluster, which proves nothing.
  if (isOurs && call.step.name === 'leave') return false;
  if (isOurs && call.is === 'succeeded') return true;
  return knownPlaces[cluster] === ocp || (halt !== undefined && ocp === 'new');
}

/** For a part without an open call: the task that runs on its clusters, else a failed one that must be retried or undone. */
export function taskThatMatters(
  { goal }: Part,
  places: Places,
  tasks: readonly SeenTask[],
): SeenTask | undefined {
  const isInTheWay = ({ step }: SeenTask) =>
    leadsTo(goal, step) || (step.name === 'arrive' && goal !== 'neither');
  const running = tasks.find(({ is }) => is !== 'failed');
  return running ?? tasks.find((task) => isInTheWay(task) && !isTakenBefore(task.step, places));
}

/** A take-over that comes too late: another OCP has the cluster. */
export function isTakenBefore({ name, ocp, cluster }: Step, places: Places): boolean {
  const others: readonly (Place | undefined)[] = ['both', 'elsewhere', ocp === 'old' ? 'new' : 'old'];
  return name === 'arrive' && others.includes(places[cluster]);
}

/** Stands in for a task that cannot be read: the lists show whether it has succeeded. */
export function guessedTask(id: number, step: Step, isListed: boolean | undefined): SeenTask | undefined {
  if (isListed === undefined) return undefined;
  return { id, step, is: isDone(step, { isListed }) ? 'succeeded' : 'undone', isGuess: true };
}
