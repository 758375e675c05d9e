/** Opens the request when the form is submitted. If something is refused, the form comes back and says what stays, and why. */
import { clusterKey } from '../../request/cluster.ts';
import type { OcpFacts } from '../../request/what-blocks-or-warns.ts';
import { failureOf } from '../../run/failure-mapping.ts';
import { type Asked, openRequest } from '../../run/open-request.ts';
import type { Bot } from '../bot.ts';
import { lineAbout } from '../commands/request-lines.ts';
import type { Outcome } from '../modal-sessions.ts';
import { escapeText } from '../words/mrkdwn.ts';
import { notAllowedText } from '../words/why-refused.ts';
import { ASK, askFault } from './ask-field.ts';
import { type Checked, checkAnswers, errorsAt } from './check-passwords.ts';
import { faultsIn, PHRASE, typedSecrets } from './fields.ts';
import { type Form, questionsOf, termsOf, withoutParts } from './form.ts';
import { TO } from './to-field.ts';
import { formView, sentenceView } from './view.ts';
import type { ViewState } from './view-state.ts';

export async function submitForm(bot: Bot, viewId: string, form: Form, state: ViewState) {
  const because = await bot.world.people.whyNot(form.person, 'requester');
  if (because !== undefined) {
    bot.log.warn('refused', { person: form.person, what: 'submit form', why: because });
    const text = notAllowedText(because, 'the channel');
    return { text, errors: { [PHRASE]: text } };
  }
  const errors = faultsIn(state, form);
  if (Object.keys(errors).length > 0) return { text: '', errors };
  const unable = await askFault(bot, form);
  if (unable !== undefined) return formAgain(form, unable, { [ASK]: unable });

  const spec = termsOf(form);
  const secrets = typedSecrets(state, form);
  const questions = questionsOf(form);
  if (questions === undefined) return openOrRefuse(bot, { viewId, spec, secrets });
  const { requester: person, migrations } = spec;
  const answers = { person, ocp: questions.ocp, migrations, spec, secrets };
  const checked = await checkAnswers(bot, answers).catch(failureOf);
  if ('message' in checked) return formAgain(form, checked.message, { [TO]: checked.message });
  if (checked.wrong.length + checked.refused.length > 0) return whatIsLeft(form, checked);
  return openOrRefuse(bot, {
    viewId,
    spec: { ...spec, migrations: checked.parts },
    secrets: checked.secrets,
  });
}

async function openOrRefuse(bot: Bot, asked: Asked): Promise<Outcome | undefined> {
  const result = await openRequest(bot.world, asked);
  if ('opened' in result) return undefined;
  const denial = { person: asked.spec.requester, what: 'submit form', why: 'cluster in open request' };
  bot.log.warn('refused', { request: result.busy.request.id, ...denial });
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
  if (next.migrations.length === 0) return formAgain(form, why, { [TO]: why });
  const isWhole = next.migrations.length === form.migrations.length;
  const errors = isWhole ? errorsAt(questionsOf(form), questionsOf(next), wrong) : undefined;
  const asked = wrong.find(({ move }) => !tooMany.includes(clusterKey(move)));
  return formAgain(next, asked?.why, errors);
}

/** Shows the form again. `wrong`: why; not needed for clusters that stay, which the form names. `errors`: if the form needs no other fields. */
function formAgain(form: Form, wrong?: string, errors?: Outcome['errors']): Outcome {
  const why = wrong ?? form.excluded.at(-1)?.reason ?? '';
  return { ...formView(form, wrong), text: `🚫 Nobody was asked. ${escapeText(why, 1_000)}`, errors };
}
