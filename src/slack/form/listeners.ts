/** Listens to the form: picking clusters, choices that bring other fields, Check Again, and the submission. */
import type { App, BlockAction, ButtonAction, ViewClosedAction, ViewSubmitAction } from '@slack/bolt';
import type { Bot } from '../bot.ts';
import { CHOICES, filledIn } from './fields.ts';
import { type Filling, type Form, MYSELF, parseTarget } from './form.ts';
import { fillForm, loadingView, openForm } from './open.ts';
import { answerView, FORGOTTEN, refusing, showIn } from './open-views.ts';
import { submitForm } from './submit-or-come-back.ts';
import { TO } from './to-field.ts';
import { AGAIN, chosenClusters, FORM, formView, OPEN, PICK, sentenceView } from './view.ts';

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
      if (!('migrations' in open)) return;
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
    if (!('migrations' in shown)) return ack(refusing(view, NOT_YET));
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

function isMadeFor({ typed, questions }: Form, { typed: { target, reached, start } }: Form): boolean {
  const isAnswered = questions !== undefined || target === undefined || target === MYSELF;
  const isReached = (reached === 'proxy') === (typed.reached === 'proxy');
  return isAnswered && target === typed.target && isReached && start.kind === typed.start.kind;
}
