import { isDeepStrictEqual } from 'node:util';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { Failure } from '../../domain/failure/failure.ts';
import type { ClusterFacts } from '../../domain/preflight/preflight.ts';
import {
  type ClusterRejection,
  coversPassword,
  type TakeoverPrompts,
} from '../../domain/request/takeover-prompts.ts';
import type { RequestSubmission, SecretCheckResult } from '../../ports/engine.ts';
import { toFailure } from '../../ports/failure-mapping.ts';
import type { ListenerContext } from '../context.ts';
import { rejectInputs } from '../modals/lifecycle.ts';
import type { ModalResponse } from '../modals/modal-sessions.ts';
import type { ViewState } from '../modals/view-state.ts';
import { formatAccessDenied } from '../text/errors.ts';
import { formatTargetRejection } from '../text/failures.ts';
import { escapeText } from '../text/mrkdwn.ts';
import { validateApprovers } from './approver-check.ts';
import { APPROVERS_BLOCK_ID } from './fields/approvers.ts';
import { PHRASE_BLOCK_ID, parseFormSecrets, validateFields } from './fields/fields.ts';
import { TARGET_OCP_BLOCK_ID } from './fields/target-ocp.ts';
import { formatSubmissionError } from './intro.ts';
import { explainExistingRequest } from './loader.ts';
import {
  excludeMigrations,
  type FormModel,
  getFormTakeoverPrompts,
  toRequestPreview,
  toRequestSpec,
} from './model.ts';
import { checkCredentials, toPasswordErrors } from './password-check.ts';
import { renderForm, renderNoticeModal } from './view.ts';

/**
 * Validates a submitted form and creates the request.
 *
 * Resolves to `undefined` on success. Otherwise it resolves to field errors, or to a new view that explains
 * which clusters were excluded and why.
 */
export async function submitForm(slack: ListenerContext, viewId: string, form: FormModel, state: ViewState) {
  // This comes before any call, so that a typo is reported at its field however slow Slack and OCP are.
  const errors = validateFields(state, form);
  if (Object.keys(errors).length > 0) return rejectInputs(errors);
  const denial = await slack.users.checkRole(form.userId, 'requester');
  if (denial !== undefined) {
    slack.log.warn('denied', { user: form.userId, action: 'submit form', reason: denial });
    return rejectInputs({ [PHRASE_BLOCK_ID]: formatAccessDenied(denial, 'the channel') });
  }
  const approversError = await validateApprovers(slack, form);
  if (approversError !== undefined) return rejectInputs({ [APPROVERS_BLOCK_ID]: approversError });

  const spec = toRequestSpec(form);
  const secrets = parseFormSecrets(state, form);
  const prompts = getFormTakeoverPrompts(form);
  if (prompts === undefined) return submitOrReportConflict(slack, { viewId, spec, secrets });
  const { requester, migrations } = spec;
  const result = await checkCredentials(slack, requester, { prompts, migrations, spec, secrets }).catch(
    (error: unknown) => rejectTarget(form, toFailure(error)),
  );
  if ('text' in result) return result;
  if (result.wrongPasswords.length + result.rejections.length > 0)
    return respondToRejections(form, prompts, result);
  return submitOrReportConflict(slack, {
    viewId,
    spec: { ...spec, migrations: result.migrations },
    secrets: result.secrets,
  });
}

async function submitOrReportConflict(
  slack: ListenerContext,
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

/** Reports a failed precheck. The form gains inputs for individual passwords, and loses the clusters that cannot move. */
function respondToRejections(
  form: FormModel,
  prompts: TakeoverPrompts,
  { passwords, wrongPasswords, rejections }: SecretCheckResult,
): ModalResponse {
  const withoutInput = wrongPasswords
    .filter((rejection) => !passwords.some((prompt) => coversPassword(prompt, rejection)))
    .map(
      ({ cluster }): ClusterRejection => ({ cluster, failure: { cause: { code: 'different-password' } } }),
    );
  const exclusions = [...rejections, ...withoutInput];
  const errors = toPasswordErrors(passwords, wrongPasswords);
  if (exclusions.length === 0 && isDeepStrictEqual(passwords, prompts.passwords)) return rejectInputs(errors);

  const findReason = (migration: readonly ClusterFacts[]) =>
    exclusions.find((exclusion) =>
      migration.some(({ cluster }) => getClusterKey(cluster) === exclusion.cluster),
    )?.failure;
  const takeoverRequirements = form.takeoverRequirements && { ...form.takeoverRequirements, passwords };
  const remaining = excludeMigrations({ ...form, takeoverRequirements }, findReason);
  if (remaining.migrations.length === 0) return rejectTarget(form, exclusions[0]?.failure);
  const reasons = Object.values(errors).map((error) => escapeText(error, 1_000));
  return { ...renderForm(remaining), text: formatSubmissionError(toRequestPreview(remaining), reasons) };
}

function rejectTarget({ ocp }: FormModel, failure: Failure | undefined): ModalResponse {
  return rejectInputs({ [TARGET_OCP_BLOCK_ID]: formatTargetRejection(ocp.name, failure) });
}
