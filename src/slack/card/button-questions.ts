/** The question behind each button of a card: what happens to this cluster, and to those that wait. */
import { goesAlone } from '../../request/first-cluster-alone.ts';
import { isReady } from '../../request/part.ts';
import { isPausedAfterGap, type MoveRequest } from '../../request/request.ts';
import { enumerateNames, subtaskName } from '../../request/sentence.ts';
import { beginOfNext } from '../../request/when-it-begins.ts';
import { skippable } from '../../request/which-buttons.ts';
import type { CardAction } from '../wire-ids.ts';
import { FIRST_ALONE, movesText, othersWait, troublesAhead, waitingOf } from '../words/card-text.ts';
import { present } from '../words/mrkdwn.ts';
import { namesOf, ocpName } from '../words/names.ts';
import { type About, dayText, durationText } from '../words/time.ts';
import { areRunning } from '../words/why-it-stopped.ts';
import { type Scene, sceneOf } from './button-labels.ts';

/**
 * Empty if no question is needed.
 * `silent`: the OCPs that do not say whether they have the cluster; undefined if none was asked.
 */
export function questionOf(
  action: CardAction,
  request: MoveRequest,
  about: About,
  silent?: readonly string[],
): string {
  const scene = sceneOf(request, about);
  const question =
    QUESTIONS[action]?.({
      ...scene,
      wait: ` ${othersWait(request)}`,
      areAsked: silent !== undefined,
    }) ?? '';
  return [...(silent ?? []).map((ocp) => silentText(ocpName(ocp), scene)), question.trim()].join('\n').trim();
}

function silentText(ocp: string, { request, part, name, about }: Scene): string {
  const runs = part && areRunning(request, part, about) ? ' The database keeps running.' : '';
  return `${ocp} does not say whether it has ${name}. If it has, or takes it over, two OCPs manage it. End its task for ${name} there first, if you can. Do not switch ${ocp} off: it watches other clusters.${runs}`;
}

/** `wait` begins with a space, or is empty. */
type Asking = Scene & Readonly<{ wait: string; areAsked: boolean }>;

const QUESTIONS: Readonly<Partial<Record<CardAction, (scene: Asking) => string>>> = {
  // The window shows the terms of the request below this text.
  approve: ({ request, about }) => {
    const { migrations, target, pauseAfterFirst, exportedInConsole } = request.spec;
    const isOne = migrations.flat().length === 1;
    const [they, them, their] = isOne ? ['it is', 'it', 'its'] : ['they are', 'them', 'their'];
    const duration = durationText(request, about);
    const row = migrations.length === 1 ? '' : ', one after another';
    return present([
      `${movesText(request, ` ${beginText(request, about)}`)}${row}.`,
      duration && `This takes ${duration}.`,
      pauseAfterFirst && FIRST_ALONE,
      target === undefined && `Until ${they} taken over, no OCP watches ${them}: alarms and backups are off.`,
      ...troublesAhead(request, about),
      !exportedInConsole && `The requester gets ${their} passwords in an encrypted file.`,
    ]).join(' ');
  },
  cancel: ({ request }) => {
    const waiting = waitingOf(request);
    const move = waiting.length === 1 ? 'does not move' : 'do not move';
    return `${namesOf(request.spec, waiting)} ${move}. Nothing else changes.`;
  },
  pause: ({ request, name }) => `When ${name} has arrived, ${othersWait(request)}`,
  resume: ({ request, about, next }) => {
    const others = request.migrations.filter(isReady).length - 1;
    const isAlone = others > 0 && goesAlone(request);
    const then = others > 0 && !isAlone ? `, then ${others === 1 ? 'one other' : `${others} others`}` : '';
    const lead = next === '' ? '' : `${next} moves ${beginText(request, about)}${then}.`;
    return present([
      isPausedAfterGap(request) && 'Read the thread first: the move may have been cancelled since.',
      lead,
      isAlone && FIRST_ALONE,
      ...troublesAhead(request, about),
    ]).join(' ');
  },
  retry: ({ part, name, asked, source, other, areAsked }) => {
    if (part?.stallReason === 'outcome-unknown')
      return `Press this only if the task list of ${asked} has no task for ${name}. Moveout then starts the move again.`;
    if (part === undefined || !areAsked) return '';
    if (part.stallReason === 'hosts-not-deleted')
      return `${other} will take over ${name} although ${source}'s inventory may still list ${enumerateNames(part.history.stall?.hosts ?? [])}. Two OCPs will then have agents on these hosts.`;
    if (part.operation.kind === 'task') return `${asked} tries its task for ${name} again.`;
    return `${part.destination === 'source' ? source : other} tries again to take ${name} over.`;
  },
  skip: ({ request, part, next, asked }) => {
    const steps = part === undefined ? [] : skippable(part);
    const hosts = [...new Set(steps.flatMap(({ host }) => host ?? []))];
    const lost =
      hosts.length === 0 ? 'its host is' : `${enumerateNames(hosts)} ${hosts.length === 1 ? 'is' : 'are'}`;
    const then = request.isPaused || goesAlone(request) || next === '' ? '' : ` Then ${next} follows.`;
    return `Press this only if ${lost} lost for good. ${asked} skips ${steps.map(subtaskName).join(', ')}, and the move continues.${then}`;
  },
  'roll-back': ({ name, source, isUnwatched, wait }) =>
    isUnwatched
      ? `${source} takes ${name} over again and watches it, with its alarms. Moveout sets its backups there, too, and says what is missing.${wait}`
      : `${name} stays in ${source}, with its alarms and backups.${wait}`,
  'roll-forward': ({ request, part, name, source, other }) => {
    if (request.spec.target === undefined) return `${name} moves out of ${source}, as it was approved.`;
    const takeover = `${other} tries again to take ${name} over, as it was approved.`;
    if (part === undefined || part.operation.kind === 'none' || part.operation.intent.ocp !== 'source')
      return takeover;
    return `${takeover} If ${source} is unreachable, Moveout does not wait for it to delete the hosts from its inventory, and two OCPs may then have agents on them.`;
  },
  'hand-off': ({ part, name, other, asked, isUnwatched, wait }) => {
    const task =
      part?.operation.kind === 'task' ? `task ${part.operation.id} in the console of ${asked}, then ` : '';
    const first = isUnwatched
      ? `No OCP watches ${name}: alarms and backups are off until you take it over in the console of ${other}.`
      : `You finish the move of ${name} yourself: ${task}Take Over in the console of ${other}. Between the two no OCP watches it.`;
    return `${first} Moveout no longer moves ${name}.${wait}`;
  },
};

/** `now`, or `on Wednesday 22:00, in the next off-peak hours`: as if it were approved, or continued, now. */
export function beginText(request: MoveRequest, about: About): string {
  const { spec, isApproved, isPaused } = request;
  const since = isApproved && !isPaused ? request.since : about.now.toISOString();
  const approvals = isApproved ? request.approvals : [];
  const begin = beginOfNext({ spec, approvals, since }, about.now, about.times);
  if (begin === 'never') return 'never: no time is left for it';
  if (begin <= about.now) return 'now';
  const isNight = spec.start.kind === 'off-peak';
  return `on ${dayText(begin, about)}${isNight ? ', in the next off-peak hours' : ''}`;
}
