import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterFacts } from '../../domain/cluster/preflight.ts';
import type { RequestSubmission, SecretCheckResult } from '../../ports/engine.ts';
import { toFailure } from '../../ports/failure-mapping.ts';
import { escapeText } from '../blocks/mrkdwn.ts';
import type { SlackContext } from '../context.ts';
import { formatAccessDenied } from '../messages/errors.ts';
import { formatPlainFailure } from '../messages/failures.ts';
import { SEVERITY_ICONS } from '../messages/icons.ts';
import type { ModalResponse } from '../modals/modal-sessions.ts';
import type { ViewState } from '../modals/view-state.ts';
import { validateApprovers } from './approver-check.ts';
import { APPROVERS_BLOCK_ID } from './fields/approvers.ts';
import { PHRASE_BLOCK_ID, parseFormSecrets, validateFields } from './fields/fields.ts';
import { TARGET_OCP_BLOCK_ID } from './fields/target-ocp.ts';
import { explainExistingRequest } from './loader.ts';
import { excludeMigrations, type FormModel, getFormTakeoverPrompts, toRequestSpec } from './model.ts';
import { checkCredentials, formatRejection, toPasswordFieldErrors } from './password-check.ts';
import { renderForm, renderNoticeModal } from './view.ts';

/**
 * Validates a submitted form and creates the request.
 *
 * Resolves to `undefined` on success. Otherwise it resolves to field errors, or to a new view that explains
 * which clusters were excluded and why.
 */
export async function submitForm(slack: SlackContext, viewId: string, form: FormModel, state: ViewState) {
  const denial = await slack.users.checkRole(form.userId, 'requester');
  if (denial !== undefined) {
    slack.log.warn('denied', { user: form.userId, action: 'submit form', reason: denial });
    const text = formatAccessDenied(denial, 'the channel');
    return { text, errors: { [PHRASE_BLOCK_ID]: text } };
  }
  const errors = validateFields(state, form);
  if (Object.keys(errors).length > 0) return { text: '', errors };
  const approversError = await validateApprovers(slack, form);
  if (approversError !== undefined)
    return rerenderForm(form, approversError, { [APPROVERS_BLOCK_ID]: approversError });

  const spec = toRequestSpec(form);
  const secrets = parseFormSecrets(state, form);
  const prompts = getFormTakeoverPrompts(form);
  if (prompts === undefined) return submitOrReportConflict(slack, { viewId, spec, secrets });
  const { requester, migrations } = spec;
  const check = { requirements: prompts, migrations, spec, secrets };
  const result = await checkCredentials(slack, requester, check).catch(toFailure);
  if (!('wrongPasswords' in result)) {
    const message = formatPlainFailure(result);
    return rerenderForm(form, message, { [TARGET_OCP_BLOCK_ID]: message });
  }
  if (result.wrongPasswords.length + result.rejections.length > 0) return renderRemainingForm(form, result);
  return submitOrReportConflict(slack, {
    viewId,
    spec: { ...spec, migrations: result.migrations },
    secrets: result.secrets,
  });
}

async function submitOrReportConflict(
  slack: SlackContext,
  submission: RequestSubmission,
): Promise<ModalResponse | undefined> {
  const result = await slack.engine.submitRequest(submission);
  if ('opened' in result) return undefined;
  const denial = {
    user: submission.spec.requester,
    action: 'submit form',
    reason: 'cluster in open request',
  };
  slack.log.warn('denied', { request: result.busy.id, ...denial });
  const text = await explainExistingRequest(slack, result.busy);
  return { text, ...renderNoticeModal(text, []) };
}

/** Shows the form again after a failed precheck, without the clusters that cannot be part of this request. */
function renderRemainingForm(
  form: FormModel,
  { wrongPasswords, rejections, verifiedSecrets }: SecretCheckResult,
): ModalResponse {
  const findRejectionReason = (migration: readonly ClusterFacts[]) =>
    rejections.find(({ cluster: clusterSpec }) =>
      migration.some(({ cluster }) => getClusterKey(cluster) === getClusterKey(clusterSpec)),
    )?.failure;
  const accepted = { ...excludeMigrations(form, findRejectionReason), enteredSecrets: verifiedSecrets };
  const overLimitKeys =
    getFormTakeoverPrompts(accepted)?.passwords.flatMap((prompt) =>
      prompt.exceedsInputLimit ? prompt.clusters : [],
    ) ?? [];
  const remaining = excludeMigrations(accepted, (migration) =>
    migration.some(({ cluster }) => overLimitKeys.includes(getClusterKey(cluster)))
      ? { cause: { code: 'different-password' } }
      : undefined,
  );
  const reason = rejections.map(formatRejection)[0] ?? '';
  if (remaining.migrations.length === 0) return rerenderForm(form, reason, { [TARGET_OCP_BLOCK_ID]: reason });
  const hasAllMigrations = remaining.migrations.length === form.migrations.length;
  const errors = hasAllMigrations
    ? toPasswordFieldErrors(getFormTakeoverPrompts(form), getFormTakeoverPrompts(remaining), wrongPasswords)
    : undefined;
  const wrongPassword = wrongPasswords.find(({ cluster }) => !overLimitKeys.includes(getClusterKey(cluster)));
  // Field errors leave the SSH credential and host type on screen, so the next submission must read them again.
  const enteredSecrets = errors === undefined ? verifiedSecrets : { ...verifiedSecrets, hosts: {} };
  return rerenderForm(
    { ...remaining, enteredSecrets },
    wrongPassword && formatRejection(wrongPassword),
    errors,
  );
}

/**
 * Shows the form again after a failed submission.
 *
 * @param errorMessage Not needed for excluded clusters, which the form lists anyway.
 * @param errors Field errors, which take precedence over the new view. Pass them if no fields change.
 */
function rerenderForm(
  form: FormModel,
  errorMessage?: string,
  errors?: ModalResponse['errors'],
): ModalResponse {
  const reason = errorMessage ?? formatPlainFailure(form.excluded.at(-1)?.reason);
  return {
    ...renderForm(form, escapeText(errorMessage ?? '', 1_000)),
    text: `${SEVERITY_ICONS.error} Your request was not sent. ${escapeText(reason, 1_000)}`,
    errors,
  };
}
