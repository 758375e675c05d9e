/** Opens the request when the form is submitted. If something is refused, the form comes back and says what stays, and why. */
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterFacts } from '../../domain/cluster/preflight.ts';
import { toFailure } from '../../engine/failure-mapping.ts';
import { type RequestSubmission, submitRequest } from '../../engine/request/submission.ts';
import { escapeText } from '../blocks/mrkdwn.ts';
import type { SlackContext } from '../context.ts';
import { formatAccessDenied } from '../messages/errors.ts';
import { formatRequestLine } from '../messages/request-line.ts';
import type { ModalResponse } from '../modals/modal-sessions.ts';
import type { ViewState } from '../modals/view-state.ts';
import { APPROVERS_BLOCK_ID, validateApprovers } from './fields/approvers.ts';
import { PHRASE_BLOCK_ID, parseFormSecrets, validateFields } from './fields/fields.ts';
import { TARGET_OCP_BLOCK_ID } from './fields/target-ocp.ts';
import { excludeMigrations, type FormModel, getFormTakeoverPrompts, toRequestSpec } from './model.ts';
import { type CredentialCheckResult, checkCredentials, toPasswordFieldErrors } from './password-check.ts';
import { renderForm, renderNoticeModal } from './view.ts';

export async function submitForm(bot: SlackContext, viewId: string, form: FormModel, state: ViewState) {
  const because = await bot.engine.users.checkRole(form.userId, 'requester');
  if (because !== undefined) {
    bot.log.warn('refused', { person: form.userId, what: 'submit form', why: because });
    const text = formatAccessDenied(because, 'the channel');
    return { text, errors: { [PHRASE_BLOCK_ID]: text } };
  }
  const errors = validateFields(state, form);
  if (Object.keys(errors).length > 0) return { text: '', errors };
  const unable = await validateApprovers(bot, form);
  if (unable !== undefined) return rerenderForm(form, unable, { [APPROVERS_BLOCK_ID]: unable });

  const spec = toRequestSpec(form);
  const secrets = parseFormSecrets(state, form);
  const questions = getFormTakeoverPrompts(form);
  if (questions === undefined) return submitOrReportConflict(bot, { viewId, spec, secrets });
  const { requester: person, migrations } = spec;
  const answers = { userId: person, ocp: questions.ocp, migrations, spec, secrets };
  const checked = await checkCredentials(bot, answers).catch(toFailure);
  if ('message' in checked)
    return rerenderForm(form, checked.message, { [TARGET_OCP_BLOCK_ID]: checked.message });
  if (checked.wrongPasswords.length + checked.rejections.length > 0)
    return renderRemainingForm(form, checked);
  return submitOrReportConflict(bot, {
    viewId,
    spec: { ...spec, migrations: checked.migrations },
    secrets: checked.secrets,
  });
}

async function submitOrReportConflict(
  bot: SlackContext,
  asked: RequestSubmission,
): Promise<ModalResponse | undefined> {
  const result = await submitRequest(bot.engine, asked);
  if ('opened' in result) return undefined;
  const denial = { person: asked.spec.requester, what: 'submit form', why: 'cluster in open request' };
  bot.log.warn('refused', { request: result.busy.request.id, ...denial });
  const text = await formatRequestLine(bot, result.busy.request);
  return { text, ...renderNoticeModal(text, []) };
}

const DIFFERENT_PASSWORD_MESSAGE =
  'Its password is another one. Ask for it in a request of its own, or set MOVEOUT_PASSWORD_COMMAND.';

function renderRemainingForm(
  form: FormModel,
  { wrongPasswords: wrong, rejections: refused, verifiedSecrets: right }: CredentialCheckResult,
): ModalResponse {
  const whyRefused = (part: readonly ClusterFacts[]) =>
    refused.find(({ cluster: move }) =>
      part.some(({ cluster }) => getClusterKey(cluster) === getClusterKey(move)),
    )?.reason;
  const taken = { ...excludeMigrations(form, whyRefused), enteredSecrets: right };
  const tooMany =
    getFormTakeoverPrompts(taken)?.passwords.flatMap((one) => (one.exceedsInputLimit ? one.clusters : [])) ??
    [];
  const next = excludeMigrations(taken, (part) =>
    part.some(({ cluster }) => tooMany.includes(getClusterKey(cluster)))
      ? DIFFERENT_PASSWORD_MESSAGE
      : undefined,
  );
  const why = refused[0]?.reason ?? '';
  if (next.migrations.length === 0) return rerenderForm(form, why, { [TARGET_OCP_BLOCK_ID]: why });
  const isWhole = next.migrations.length === form.migrations.length;
  const errors = isWhole
    ? toPasswordFieldErrors(getFormTakeoverPrompts(form), getFormTakeoverPrompts(next), wrong)
    : undefined;
  const asked = wrong.find(({ cluster: move }) => !tooMany.includes(getClusterKey(move)));
  return rerenderForm(next, asked?.reason, errors);
}

/** Shows the form again. `wrong`: why; not needed for clusters that stay, which the form names. `errors`: if the form needs no other fields. */
function rerenderForm(form: FormModel, wrong?: string, errors?: ModalResponse['errors']): ModalResponse {
  const why = wrong ?? form.excluded.at(-1)?.reason ?? '';
  return { ...renderForm(form, wrong), text: `🚫 Nobody was asked. ${escapeText(why, 1_000)}`, errors };
}
