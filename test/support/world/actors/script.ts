/** Plays a scenario's steps as the requests reach their milestones. */

import { now, SECOND, sleep } from '../../system/virtual-time.ts';
import type { Entry } from '../journal.ts';
import type { Action, Milestone, OcpName, Step } from '../scenario.ts';
import type { World } from '../world.ts';
import { changeCluster } from './cluster-changes.ts';
import { useConsole } from './console-user.ts';
import { moveProxy, moveRequestedProxiesOut } from './proxy-mover.ts';
import { click } from './slack-user.ts';

const PROXY_MOVE_OUT_MS = 30 * SECOND;

/** Starts listening for milestones. `spawn` runs a step without waiting for it. */
export function startScript(world: World, steps: readonly Step[], spawn: (work: Promise<unknown>) => void) {
  const counts = new Map<Milestone, number>();
  let busyUntil = 0;
  let isStopped = false;

  function schedule({ on: _on, nth: _nth, after = 0, ...action }: Step, requestId: string): void {
    const perform = () => isStopped || spawn(performAction(world, action, requestId));
    busyUntil = Math.max(busyUntil, now() + (after + ('seconds' in action ? action.seconds : 0)) * SECOND);
    if (after === 0) perform();
    else setTimeout(perform, after * SECOND);
  }

  world.journal.subscribe((entry) => {
    const milestone = entry.kind === 'event' ? toMilestone(entry) : undefined;
    if (entry.kind !== 'event' || milestone === undefined) return;
    if (milestone === 'proxy-requested' && !world.setup.isRequesterAway) {
      spawn(sleep(PROXY_MOVE_OUT_MS).then(() => moveRequestedProxiesOut(world, entry.requestId)));
    }

    const count = (counts.get(milestone) ?? 0) + 1;
    counts.set(milestone, count);
    for (const step of steps) {
      if (step.on === milestone && (step.nth ?? 1) === count) schedule(step, entry.requestId);
    }
  });

  return {
    /** Whether a step is waiting for its time, or its effect has not ended. */
    isBusy: () => now() <= busyUntil,
    /** Drops the remaining steps. */
    stop(): void {
      isStopped = true;
    },
  };
}

function toMilestone({ event, request }: Entry<'event'>): Milestone | undefined {
  if (!('migrationIndex' in event)) {
    return (event.type === 'approved' && request.isApproved) || event.type === 'requested'
      ? event.type
      : undefined;
  }
  const { operation, knownLocations = {} } = request.migrations[event.migrationIndex] ?? {};
  const kind = operation !== undefined && operation.kind !== 'none' ? operation.intent.kind : 'move-out';
  const hasUnmanaged = Object.values(knownLocations).includes('none');
  const milestones: Partial<Record<typeof event.type, Milestone | undefined>> = {
    'proxy-move-out-requested': 'proxy-requested',
    'proxies-left': 'proxies-left',
    started: 'started',
    'operation-intended': `${kind}-sent`,
    'operation-accepted': `${kind}-accepted`,
    'operation-succeeded': `${kind}-succeeded`,
    'operation-confirmed': hasUnmanaged ? 'moved-out' : undefined,
    'host-deletion-requested': 'host-deletion-sent',
    'hosts-deleted': 'hosts-deleted',
    'operation-rejected': 'stalled',
    stalled: 'stalled',
    'recovery-chosen': 'decided',
    ended: 'ended',
  };
  return milestones[event.type];
}

/** Makes something happen now. Clicks and changes to messages apply to the request with this ID. */
export async function performAction(world: World, action: Action, requestId: string): Promise<unknown> {
  const { bot, ocps, faults, journal, slack } = world;
  journal.add('step', { action });
  switch (action.do) {
    case 'ocp':
    case 'slack':
    case 'storage':
    case 'bug':
      return faults.start(action, ocps.getStates());
    case 'console':
      return useConsole(world, action);
    case 'proxy':
      return moveProxy(world, action);
    case 'change':
      return changeCluster(world, action);
    case 'click':
      return click(world, requestId, action.button, action.user);
    case 'restart':
      bot.kill(action.seconds * SECOND);
      return action.losesHeartbeat && world.storage.erase('alive.json');
    case 'crash':
      bot.settings.crashCountdown = action.crashPoint;
      return undefined;
    case 'remove-ocp':
      // Without any OCP, Moveout would start its demo.
      if (bot.settings.removedOcps.size === 0) bot.settings.removedOcps.add(action.ocp);
      return bot.kill();
    case 'set-clock':
      bot.settings.clockOffsetMs += action.bySeconds * SECOND;
      return undefined;
    case 'fail-task':
      return ocps.backends.get(action.ocp)?.setBehavior({ losesHost: true });
    case 'fail-clock-check':
      return ocps.backends.get(action.ocp)?.setBehavior({ checksClocks: true });
    case 'repair':
      return repairOcp(world, action.ocp);
    case 'slow-subtask':
      return ocps.delayNextSubtask(action.seconds * SECOND);
    case 'delete-card':
      return slack.deleteCard(requestId);
    case 'delete-progress':
      return slack.spoilProgress(requestId, { isDeleted: true });
    case 'lock-progress':
      return slack.spoilProgress(requestId, { isLocked: true });
    case 'hourly-check':
      return world.bot.runHourlyCheck();
    case 'wait':
      return undefined;
  }
}

/** Makes the OCP's tasks succeed, and its backup storage reachable, from now on. */
export async function repairOcp({ ocps }: World, name: OcpName): Promise<void> {
  await ocps.backends.get(name)?.setBehavior({ losesHost: false, checksClocks: false });
  await ocps.backends.get(name)?.bringHostsOnline();
  await ocps.backends.get(name)?.mountStorage();
}
