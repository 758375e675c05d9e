/** What happens in the form: picking, choices that bring other fields, Check Again, and the submission. */
import type { App, BlockAction, ButtonAction, ViewClosedAction, ViewSubmitAction } from '@slack/bolt';
import { clusterKey } from '../../request/cluster.ts';
import type { OcpFacts } from '../../request/what-blocks-or-warns.ts';
import { type Asked, openRequest } from '../../run/open-request.ts';
import { failureOf } from '../../run/world.ts';
import type { Bot, Outcome } from '../bot.ts';
import { lineAbout } from '../commands/request-lines.ts';
import { escapeText } from '../words/mrkdwn.ts';
import { notAllowedText } from '../words/why-refused.ts';
import { ASK, askFault } from './ask-field.ts';
import { type Checked, checkAnswers, errorsAt } from './check-passwords.ts';
import { CHOICES, faultsIn, filledIn, PHRASE, typedSecrets } from './fields.ts';
import { type Filling, type Form, MYSELF, parseTarget, questionsOf, termsOf, withoutParts } from './form.ts';
import { fillForm, loadingView, openForm } from './open.ts';
import { answerView, FORGOTTEN, refusing, showIn } from './open-views.ts';
import { TO } from './to-field.ts';
import { AGAIN, chosenClusters, FORM, formView, OPEN, PICK, sentenceView } from './view.ts';
import type { ViewState } from './view-state.ts';

const NOT_YET = 'The form is being made for that choice. Look, and press Ask for Approval again.';

export function registerForm(app: App, bot: Bot): void {
  /** The form in a modal, or its `Filling` until it is made. Undefined if Moveout does not remember the modal: then it shows no form there. */
  const formIn = (viewId: string): Form | Filling | undefined => {
    const open = bot.openViews.get(viewId);
    return open && 'answer' in open ? undefined : open;
  };

  app.action<BlockAction<ButtonAction>>(new RegExp(`^${OPEN}`), async ({ ack, body, action }) => {
    await ack();
    const { view } = body;
    if (view === undefined || view.type === 'home')
      return openForm(bot, body.trigger_id, { person: body.user.id, target: parseTarget(action.value) });
    const open = formIn(view.id);
    await showIn(bot, view.id, open ? { view: loadingView() } : sentenceView(FORGOTTEN));
    if (open === undefined) return;
    const target = action.action_id === AGAIN ? open.target : parseTarget(action.value);
    await fillForm(bot, view.id, { ...open, target });
  });

  app.view<ViewSubmitAction>(PICK, async ({ ack, view }) => {
    const open = formIn(view.id);
    if (open === undefined) return ack(refusing(view));
    const target = chosenClusters(view.state.values);
    if ('fault' in target) return ack({ response_action: 'errors', errors: { [PICK]: target.fault } });
    await ack({ response_action: 'update', view: loadingView() });
    await fillForm(bot, view.id, { ...open, target });
  });

  // What was typed stays in the fields, since they keep their ids.
  for (const actionId of CHOICES)
    app.action<BlockAction>(actionId, async ({ ack, body: { view } }) => {
      await ack();
      if (view === undefined) return;
      const open = formIn(view.id);
      if (open === undefined) return void (await showIn(bot, view.id, sentenceView(FORGOTTEN)));
      // The form is still being made. When it is submitted, Moveout reads this choice.
      if (!('parts' in open)) return;
      const form = filledIn(open, view.state.values, CHOICES);
      if (actionId === TO) return fillForm(bot, view.id, form, form.read);
      await showIn(bot, view.id, formView(form));
    });

  app.view<ViewClosedAction>({ callback_id: /(?:)/, type: 'view_closed' }, async ({ ack, view }) => {
    await ack();
    bot.openViews.delete(view.id);
  });

  app.view<ViewSubmitAction>(FORM, async ({ ack, body, view }) => {
    const shown = formIn(view.id);
    if (shown === undefined) return ack(refusing(view));
    if (!('parts' in shown)) return ack(refusing(view, NOT_YET));
    const chosen = filledIn(shown, view.state.values, CHOICES);
    if (!isMadeFor(shown, chosen)) {
      await ack(refusing(view, shown.refusal ?? NOT_YET));
      return fillForm(bot, view.id, chosen);
    }
    await answerView(bot, { ack, body, view }, (state) =>
      submitForm(bot, view.id, filledIn(shown, state), state),
    );
  });
}

function isMadeFor({ typed, questions }: Form, { typed: { to, reached, start } }: Form): boolean {
  const isAnswered = questions !== undefined || to === undefined || to === MYSELF;
  const isReached = (reached === 'proxy') === (typed.reached === 'proxy');
  return isAnswered && to === typed.to && isReached && start.kind === typed.start.kind;
}

async function submitForm(bot: Bot, viewId: string, form: Form, state: ViewState) {
  const errors = faultsIn(state, form);
  if (Object.keys(errors).length > 0) return { text: '', errors };
  const because = await bot.world.people.whyNot(form.person, 'requester');
  const refusal = because && notAllowedText(because, 'the channel');
  if (refusal) return { text: refusal, errors: { [PHRASE]: refusal } };
  const unable = await askFault(bot, form);
  if (unable !== undefined) return formAgain(form, unable, { [ASK]: unable });

  const terms = termsOf(form);
  const secrets = typedSecrets(state, form);
  const questions = questionsOf(form);
  if (questions === undefined) return open(bot, { viewId, terms, secrets });
  const { requester: person, parts } = terms;
  const answers = { person, ocp: questions.ocp, parts, terms, secrets };
  const checked = await checkAnswers(bot, answers).catch(failureOf);
  if ('message' in checked) return formAgain(form, checked.message, { [TO]: checked.message });
  if (checked.wrong.length + checked.refused.length > 0) return whatIsLeft(form, checked);
  return open(bot, { viewId, terms: { ...terms, parts: checked.parts }, secrets: checked.secrets });
}

async function open(bot: Bot, asked: Asked): Promise<Outcome | undefined> {
  const result = await openRequest(bot.world, asked);
  if ('opened' in result) return undefined;
  const text = await lineAbout(bot, result.busy.request);
  return { text, ...sentenceView(text, []) };
}

const OTHER_PASSWORD =
  'Its password is another one. Ask for it in a request of its own, or set MOVEOUT_PASSWORD_COMMAND.';

function whatIsLeft(form: Form, { wrong, refused, right }: Checked): Outcome {
  const whyRefused = (part: readonly OcpFacts[]) =>
    refused.find(({ move }) => part.some(({ cluster }) => clusterKey(cluster) === clusterKey(move)))?.why;
  const taken = { ...withoutParts(form, whyRefused), answers: right };
  const tooMany = questionsOf(taken)?.passwords.flatMap((one) => (one.areTooMany ? one.clusters : [])) ?? [];
  const next = withoutParts(taken, (part) =>
    part.some(({ cluster }) => tooMany.includes(clusterKey(cluster))) ? OTHER_PASSWORD : undefined,
  );
  const why = refused[0]?.why ?? '';
  if (next.parts.length === 0) return formAgain(form, why, { [TO]: why });
  const isWhole = next.parts.length === form.parts.length;
  const errors = isWhole ? errorsAt(questionsOf(form), questionsOf(next), wrong) : undefined;
  const asked = wrong.find(({ move }) => !tooMany.includes(clusterKey(move)));
  return formAgain(next, asked?.why, errors);
}

/** Shows the form again. `wrong`: why; not needed for clusters that stay, which the form names. `errors`: if the form needs no other fields. */
function formAgain(form: Form, wrong?: string, errors?: Outcome['errors']): Outcome {
  const why = wrong ?? form.leftOut.at(-1)?.why ?? '';
  return { ...formView(form, wrong), text: `🚫 Nobody was asked. ${escapeText(why, 1_000)}`, errors };
}
