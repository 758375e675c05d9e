/** The bot's message about a request: a question while it waits, then one line, and what is at risk. */
import type { ActionsBlock } from '@slack/types';
import type { Move, Terms } from '../../request/events.ts';
import { proxiesOf } from '../../request/obproxies.ts';
import { isStalledOnHosts } from '../../request/part.ts';
import type { RequestPart } from '../../request/part-history.ts';
import { votingClosesAt } from '../../request/reminder-and-deadlines.ts';
import { hasEnded, type MoveRequest, partOnItsWay } from '../../request/request.ts';
import { enumerateNames } from '../../request/sentence.ts';
import { stopReason } from '../../request/stop-reasons.ts';
import { missingApprovals } from '../../request/vote.ts';
import { mayMissOffPeak } from '../../request/when-it-begins.ts';
import { type ActionKind, offers } from '../../request/which-buttons.ts';
import type { World } from '../../run/world.ts';
import type { CardAction } from '../wire-ids.ts';
import { describe } from '../words/card-text.ts';
import { button, context, counted, type Message, option, lines as packed } from '../words/elements.ts';
import { begunAt, leftOutLines, stayingOf } from '../words/how-it-ended.ts';
import { escapeText, person, present } from '../words/mrkdwn.ts';
import { clusterCode, hostsAlong, MAX_NAMES, namesOf, partName } from '../words/names.ts';
import { openNeeds } from '../words/needs.ts';
import { type About, dayText, NOT_OFF_PEAK } from '../words/time.ts';
import { actionId, cardValue, labelOf } from './button-labels.ts';
import { beginText } from './button-questions.ts';

interface CardContext extends About {
  readonly times: World['times'];
  /** A sentence when no real cluster is touched. */
  readonly notice?: string | undefined;
  /** Shown to one person, outside of the channel perhaps. */
  readonly isPrivate?: true;
}

export function card(request: MoveRequest, shown: CardContext): Message {
  const { mark, headline, lines, more } = describe(request, shown);
  const { spec, id } = request;
  const isQuestion = !request.isApproved && !hasEnded(request);
  const rest = [...(isQuestion ? termsLines(spec, MAX_NAMES) : []), ...lines, ...more];
  const title = `${mark} ${rest.length > 0 ? `*${headline}*` : headline}`;
  const small = isQuestion ? voteText(request, shown) : whatFor(request);
  return {
    text: title,
    blocks: [
      ...packed([title, ...rest], { blocks: 10 }),
      cardButtons(request, shown),
      context([...small, id].join(' · ')),
    ],
  };
}

const ALONE = { migrations: [], excluded: [] };

/**
 * What people approve. Each cluster has its number here: the OCP may have another cluster with the same name.
 * If there are more than `most`, their names are behind Details and Approve.
 */
export function termsLines(spec: Terms, most = Number.POSITIVE_INFINITY): string[] {
  const { migrations, excluded, requester, reason, hours, start } = spec;
  const all = migrations.flat();
  const isRow = migrations.length > 1;
  const isNamed = all.length + excluded.length > 1;
  const factsOf = (move: Move) =>
    present([
      isNamed && clusterCode(move),
      escapeText(`${move.type}, ${move.status}`, 40),
      hostsAlong([move]),
    ]).join(' · ');
  const nameOf = (part: readonly Move[]) => partName(ALONE, part).replace(' with ', ', with its standby ');
  const who = present([
    `${person(requester)} asks`,
    !isRow && all.toReversed().map(factsOf).join('\n'),
    all.every(({ status }) => status === 'RUNNING') &&
      (all.length === 1 ? 'the database keeps running' : 'the databases keep running'),
  ]);
  return present([
    `> ${escapeText(reason, 600)}`,
    who.join(' · '),
    isRow && migrations.length <= most && migrations.map(nameOf).join(' · '),
    ...leftOutLines(spec),
    proxyWarning(spec),
    mayMissOffPeak(start, hours?.offPeak) && NOT_OFF_PEAK,
    ...warningLines(spec),
  ]);
}

/** Requester and approvers read the same ones. */
export function warningLines(spec: Terms): string[] {
  const moves = spec.migrations.flat();
  return [...new Set(moves.flatMap(({ warnings }) => warnings))].map((text) => {
    const those = moves.filter(({ warnings }) => warnings.includes(text));
    return `⚠ ${moves.length === 1 ? '' : `${namesOf(spec, those)}: `}${escapeText(text, 1_000)}`;
  });
}

/** `Change 4900 · asked by Ada, approved by Grace` */
function whatFor({ spec, approvals }: MoveRequest): string[] {
  const people = approvals.map((approval) => person(approval.user)).join(', ');
  const by = people === '' ? '' : `, approved by ${people}`;
  return [escapeText(spec.reason, 100), `asked by ${person(spec.requester)}${by}`];
}

function proxyWarning({ migrations, keepClusterInfo }: Terms): string | undefined {
  const names = proxiesOf(migrations.flat()) ?? ['OBProxies'];
  if (keepClusterInfo === true || names.length === 0) return undefined;
  const which = escapeText(enumerateNames(names), 200);
  return `⚠ Applications behind ${which} may lose the database, unless that was moved out first.`;
}

function voteText(request: MoveRequest, shown: CardContext): string[] {
  const { spec, requestedAt } = request;
  const begin = beginText(request, shown);
  const when = begin === 'now' ? 'starts when approved' : `starts ${begin}`;
  const closes = votingClosesAt(new Date(requestedAt), spec.start, shown.times.approvalTtlMs);
  return present([
    spec.migrations.length > 1 ? `one after another, ${when}` : when,
    `open until ${dayText(closes, shown)}`,
    spec.requiredApprovals > 1 && `${counted(missingApprovals(request), 'more approval')} needed`,
    shown.notice && escapeText(shown.notice, 300),
  ]);
}

/** The candidates for the green button, which is what most people need now. The first one that is offered gets it. */
function greens(moving: RequestPart | undefined): readonly ActionKind[] {
  if (moving === undefined) return ['approve', 'resume', 'retry-blocked'];
  // A button that overrides a check is never green.
  if (isStalledOnHosts(moving)) return [];
  const reason = moving.stallReason === undefined ? undefined : stopReason(moving);
  return reason === undefined || reason.lasts ? [] : [reason.green ?? 'retry', 'retry'];
}

const VOTES: readonly CardAction[] = ['approve', 'reject'];
const BESIDE: readonly CardAction[] = [
  'reject',
  'roll-back',
  'roll-forward',
  'mark-taken-over',
  'request-again',
  'summary',
];
/** Slack allows five entries. */
const MENU_SIZE = 5;
/** Left out, in this order, where there are more. */
const LEAST: readonly CardAction[] = ['details', 'pause', 'skip'];

/** What is possible: request/which-buttons.ts. People vote in the channel alone, where they see what was said. */
function cardButtons(request: MoveRequest, about: CardContext): ActionsBlock {
  const { migrations } = request;
  const at = partOnItsWay(request) ?? -1;
  const moving = migrations[at];
  const isOver = hasEnded(request);
  const hasTask = migrations.some(({ history }) => history.task !== undefined);
  const all = present<CardAction>([
    hasTask && 'task',
    ...offers(request, about.seen?.(request, at).locations),
    isOver && openNeeds(request, about).some(({ need }) => need.kind === 'unmanaged') && 'mark-taken-over',
    isOver && stayingOf(request, about).length > 0 && 'request-again',
    isOver && begunAt(request) !== undefined && 'summary',
    'details',
  ]).filter((action) => !about.isPrivate || !VOTES.includes(action));
  const green = greens(moving).find((kind) => all.includes(kind));
  const others = all.filter((kind) => kind !== green);
  const isCalm = green === undefined && moving?.stallReason === undefined && !isOver;
  const calm: CardAction = moving === undefined && !hasTask ? 'cancel' : 'task';
  const beside = isStalledOnHosts(moving) ? ['retry'] : BESIDE;
  const shown = isCalm ? [calm] : others.filter((kind) => beside.includes(kind));
  const rest = others.filter((kind) => !shown.includes(kind));
  const least = LEAST.filter((kind) => rest.includes(kind)).slice(0, Math.max(0, rest.length - MENU_SIZE));
  const menu = rest.filter((kind) => !least.includes(kind)).slice(0, MENU_SIZE);
  const label = (action: CardAction) => labelOf(action, request, about);
  const cardButton = (action: CardAction, look = {}) =>
    button(label(action), actionId(action), cardValue(request, action), look);
  const options = menu.map((action) => option(label(action), cardValue(request, action)));
  const overflow = { type: 'overflow' as const, action_id: 'card.menu', options };
  // With an id of its own an open menu stays open when the card is edited.
  const elements = [
    green && cardButton(green, { style: 'primary' }),
    ...shown.map((action) => cardButton(action)),
    overflow,
  ];
  return { type: 'actions', block_id: 'card.row', elements: present(elements) };
}
