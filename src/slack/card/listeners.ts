/** Clicks on a card: what each button does, and what is asked behind it. */
import type { App, BlockAction, ButtonAction, OverflowAction, ViewSubmitAction } from '@slack/bolt';
import { aboutRequest } from '../../monitoring/log.ts';
import type { Action, Refusal } from '../../request/accept-or-refuse-click.ts';
import { clusterKey } from '../../request/cluster.ts';
import type { Move } from '../../request/events.ts';
import { isReady } from '../../request/part.ts';
import { isPausedAfterGap, type MoveRequest, movingPart } from '../../request/request.ts';
import { askedFirst } from '../../request/what-retry-asks-again.ts';
import type { ActionKind } from '../../request/which-buttons.ts';
import { whyNot } from '../../request/who-may.ts';
import {
  act,
  asksOcps,
  checkRequester,
  personOf,
  readClicked,
  silentBehind,
} from '../../run/carry-out-click.ts';
import { knownSecrets, mergeSecrets, type Secrets } from '../../run/keep-and-delete-secrets.ts';
import { ocpAt } from '../../run/ocp-lookup.ts';
import { OcpFault } from '../../run/ocp-port.ts';
import { questionsFor, readTakeOver, type TakeOverQuestions } from '../../run/which-passwords-to-ask.ts';
import type { Bot } from '../bot.ts';
import { tellPrivately } from '../connection/clients.ts';
import { reportError } from '../errors.ts';
import { checkAnswers, errorsAt } from '../form/check-passwords.ts';
import { typedOf } from '../form/form.ts';
import { openForm } from '../form/open.ts';
import { answerView, type Head, openModal, questionView, refusing } from '../form/open-views.ts';
import { answersIn, CREDENTIAL, credentialFault, takeOverBlocks } from '../form/take-over-fields.ts';
import { typedText, type ViewState } from '../form/view-state.ts';
import type { Outcome, Shown } from '../modal-sessions.ts';
import { authorizeViewer } from '../people/who-may-view.ts';
import { lines, link, section, textField } from '../words/elements.ts';
import { stayingOf } from '../words/how-it-ended.ts';
import { channel, escapeText } from '../words/mrkdwn.ts';
import { openNeeds } from '../words/needs.ts';
import { aboutNow } from '../words/time.ts';
import { refusalText } from '../words/why-refused.ts';
import {
  actionId,
  CARD_ACTIONS,
  type CardValue,
  isDecision,
  labelOf,
  parseCardValue,
  shortLabelOf,
} from './button-labels.ts';
import { questionOf } from './button-questions.ts';
import { termsLines } from './card.ts';
import { detailLines, summaryLines } from './details-and-summary.ts';
import { askAbout, registerNeeds } from './need-buttons.ts';
import { taskLines } from './view-task.ts';

const REASON = 'reason';

type Click = BlockAction<ButtonAction | OverflowAction>;

export function registerCard(app: App, bot: Bot): void {
  app.action<Click>({ type: 'block_actions', action_id: CARD_ACTIONS }, async ({ ack, body, action }) => {
    await ack();
    const value = parseCardValue(action.type === 'overflow' ? action.selected_option.value : action.value);
    // No card of ours is in a modal.
    if (value === undefined || body.view !== undefined) return;
    await aboutRequest(value.id, async () => {
      const { request } = await readClicked(bot.world, value.id);
      if (!(await isOldCard(bot, body, value.id))) await clicked(bot, body, request, value);
    });
  });

  app.view<ViewSubmitAction>(CARD_ACTIONS, async ({ ack, body, view }) => {
    const asked = bot.openViews.get(view.id);
    if (asked === undefined || !('answer' in asked)) return ack(refusing(view));
    await answerView(bot, { ack, body, view }, asked.answer);
  });

  registerNeeds(app, bot);
}

async function clicked(bot: Bot, click: Click, request: MoveRequest, value: CardValue): Promise<void> {
  const { action, id, versionToken } = value;
  const { user, trigger_id: triggerId } = click;
  const person = user.id;
  const about = aboutNow(bot.world);
  if (action === 'request-again') {
    const { spec } = request;
    const target = {
      ocp: spec.source,
      clusters: stayingOf(request, about).map(clusterKey),
      withStandbys: true,
    };
    return openForm(bot, triggerId, { person, target, typed: typedOf(spec, about.now) });
  }
  const head = {
    title: labelOf(action, request, about),
    submit: shortLabelOf(action, request, about),
    callbackId: actionId(action),
  };
  if (!isDecision(action))
    return openModal(bot, triggerId, head, async () => {
      const because =
        request.spec.requester === person ? undefined : await authorizeViewer(bot, person, action);
      if (because !== undefined) return [because];
      if (action === 'task') return taskLines(bot, request, about);
      if (action === 'summary') return summaryLines(request, about);
      if (action === 'details') return detailLines(request, about);
      const alone = openNeeds(request, about).filter(({ need }) => need.kind === 'unmanaged');
      const ids = alone.map(({ kept }) => kept.id);
      return askAbout(bot, person, ids);
    });
  const decision = { person, id, kind: action, versionToken };
  if (!needsConfirmation(request, action)) {
    const refusal = await recordDecision(bot, decision);
    return refusal && tell(bot, click, refusal.text);
  }
  const opening = asksOcps(request, action) ? 'Asking the OCPs …' : undefined;
  return openModal(bot, triggerId, { ...head, opening }, () => ask(bot, request, { head, decision }));
}

/** Whether a modal opens before the action is taken. An action with no risk and no input needs none. */
function needsConfirmation(request: MoveRequest, kind: ActionKind): boolean {
  if (kind === 'resume') return isPausedAfterGap(request) || request.migrations.some(isReady);
  if (kind !== 'retry' && kind !== 'retry-blocked') return true;
  const mayRepeatOperation = kind === 'retry' && movingPart(request)?.stallReason === 'outcome-unknown';
  return mayRepeatOperation || asksOcps(request, kind) || askedFirst(kind, request) !== undefined;
}

/** After a crash, or in another channel, a card may be there twice: the wrong one becomes a link to the right one. */
async function isOldCard(bot: Bot, click: Click, id: string): Promise<boolean> {
  const { message, channel } = click;
  const { card } = await bot.world.store.cursor(id);
  const ts = message?.ts;
  // A card that only one person sees has no `ts`. One that is newer than ours was posted a moment ago, and is not saved yet.
  if (ts === undefined || card === undefined || ts >= card.ts) return false;
  const text = `This one is old. See ${link(await bot.cardLink(id), `the card of ${id}`)}.`;
  await bot.clients.interactive.chat
    .update({ channel: channel?.id ?? '', ts, text, blocks: [section(text)] })
    // A workspace may forbid edits.
    .catch((error: unknown) => {
      reportError(bot, 'card update', error, { request: id });
      return tell(bot, click, text);
    });
  return true;
}

function tell({ clients }: Pick<Bot, 'clients'>, { user, channel }: Click, text: string): Promise<void> {
  return tellPrivately(clients, { person: user.id, channel: channel?.id }, text);
}

type Decision = Action & Readonly<{ id: string; person: string }>;

interface Asked {
  readonly head: Head;
  readonly decision: Decision;
  readonly text?: string;
  /** What an OCP needs before it takes these clusters over. */
  readonly questions?: TakeOverQuestions;
  readonly moves?: readonly Move[];
  /** What was typed before, and was right. */
  readonly answers?: Secrets;
}

/** The question, or why this person is not asked. Throws when the OCP that needs something does not answer. */
async function ask(bot: Bot, request: MoveRequest, { decision: click, ...about }: Asked) {
  const { world } = bot;
  const { kind, person } = click;
  const refusal =
    whyNot(request.spec.requester, kind, await personOf(world, person)) ??
    (await checkRequester(world, request, kind));
  if (refusal !== undefined) return [refused(bot, click, refusal, request)];
  const unreachableOcps = asksOcps(request, kind) ? await silentBehind(world, request, kind) : undefined;
  const text = questionOf(kind, request, aboutNow(world), unreachableOcps);
  // The decision carries what the person reads now. If that has changed before the submission, Moveout refuses it.
  const decision = { ...click, unreachableOcps, ...(kind === 'approve' && { spec: request.spec }) };
  const asked = { ...about, decision, text };
  const needed = askedFirst(kind, request);
  if (needed === undefined) return viewOf(bot, asked);
  const { side, clusterSpecs } = needed;
  const known = { proxied: request.spec.proxied ?? [], areRead: world.readPassword !== undefined };
  const takeOver = await readTakeOver(ocpAt(world, request, side), clusterSpecs, known);
  const questions = questionsFor(takeOver, await knownSecrets(world.vault, request.id), true);
  return viewOf(bot, { ...asked, questions, moves: clusterSpecs });
}

function viewOf(bot: Bot, asked: Asked): Shown {
  const { head, decision, text = '', questions } = asked;
  const why = textField({ id: REASON, label: 'Why?', multiline: true, max_length: 500 });
  const blocks = [
    ...(text === '' ? [] : [section(escapeText(text))]),
    ...lines(decision.spec ? termsLines(decision.spec) : [], { blocks: 10 }),
    ...(decision.kind === 'reject' ? [why] : []),
    ...takeOverBlocks(questions, true),
  ];
  const answer = (state: ViewState) =>
    aboutRequest(decision.id, async () => {
      const answers = mergeSecrets(asked.answers ?? {}, answersIn(questions, state));
      const wrong = await whatIsWrong(bot, state, { ...asked, answers });
      return (
        wrong ?? recordDecision(bot, { ...decision, reason: typedText(state, REASON) }, questions && answers)
      );
    });
  return questionView(head, blocks, { person: decision.person, answer });
}

/** Asks the OCP whether the typed answers are right. If it does not answer, the run will find out. */
async function whatIsWrong(bot: Bot, state: ViewState, asked: Asked): Promise<Outcome | undefined> {
  const { questions, moves = [], answers = {}, decision } = asked;
  if (questions === undefined) return undefined;
  const fault = credentialFault(questions, state);
  if (fault !== undefined) return { text: fault, errors: { [CREDENTIAL]: fault } };
  const isTyped = (key: string) =>
    answers.passwords?.[key] !== undefined || answers.proxyro?.[key] !== undefined;
  const migrations = [moves.filter((move) => isTyped(clusterKey(move)))];
  const secrets = mergeSecrets(await knownSecrets(bot.world.vault, decision.id), answers);
  const given = { person: decision.person, ocp: questions.ocp, migrations, secrets };
  const checked = await checkAnswers(bot, given).catch((error: unknown) => {
    // The answers are checked again before the takeover, so an unreachable OCP does not block the decision.
    if (!(error instanceof OcpFault)) throw error;
  });
  const [first] = checked?.wrong ?? [];
  if (checked === undefined || first === undefined) return undefined;
  const { wrong, right } = checked;
  const next = questionsFor(questions, right, true);
  return {
    ...viewOf(bot, { ...asked, text: first.why, questions: next, answers: right }),
    text: escapeText(first.why),
    errors: errorsAt(questions, next, wrong),
  };
}

/** Gives the refusal, if there is one. `answers`: what an OCP needs for it. */
async function recordDecision(bot: Bot, decision: Decision, answers?: Secrets): Promise<Outcome | undefined> {
  const acted = await act(bot.world, decision.id, decision.person, decision, answers);
  if ('done' in acted) return undefined;
  return { text: refused(bot, decision, acted.refusal, acted.request) };
}

function refused(bot: Bot, { kind: what, id, person }: Decision, refusal: Refusal, request: MoveRequest) {
  bot.log.warn('refused', { request: id, person, what, why: refusal });
  return refusalText(refusal, request, channel(bot.channel));
}
