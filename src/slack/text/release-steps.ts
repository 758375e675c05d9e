/** The steps that leave a cluster with only one of the OCPs that manage it. */

import type { Failure } from '../../domain/failure/failure.ts';
import type { FailureCause } from '../../domain/failure/failure-cause.ts';
import type { Problem } from '../../domain/status/problem.ts';
import { listWaitingClusters } from '../../domain/status/status.ts';
import { formatButtonReference } from './actions.ts';
import { listReleaseOperations } from './console-operations.ts';
import { formatOcpLink } from './links.ts';
import { formatCode } from './mrkdwn.ts';
import { formatSteps } from './next-step.ts';
import type { RequestView, ViewContext } from './view-context.ts';

/** Lists the steps for a request's cluster that these OCPs all manage. */
export function listReleaseSteps(ocpNames: readonly string[], view: RequestView): string[] {
  // If the approved target is among the OCPs, it keeps the cluster. After a rollback or a hand-off, however, the
  // approval no longer says where the operators want the cluster.
  const { target } = view.spec;
  const hasPlanChanged = view.status.decisions.some(
    ({ action }) => action === 'roll-back' || action === 'hand-off',
  );
  if (target !== undefined && ocpNames.includes(target) && !hasPlanChanged) {
    const links = ocpNames.filter((name) => name !== target).map((name) => formatOcpLink(name, view));
    return listReleaseOperations(
      links.join(' and '),
      `OCP ${target}, which keeps the cluster as approved`,
      view.spec,
    );
  }
  return listUndecidedReleaseSteps(ocpNames, view);
}

/** Like {@link listReleaseSteps}, but the reader chooses which OCP keeps the cluster. */
export function listUndecidedReleaseSteps(ocpNames: readonly string[], view: RequestView): string[] {
  const links = ocpNames.map((name) => formatOcpLink(name, view));
  return [
    `Decide which OCP keeps the cluster: ${links.join(' or ')}.`,
    ...listReleaseOperations('the other OCP', 'the OCP that keeps the cluster', view.spec),
  ];
}

/** Finds the cause of a blocker that a release ends. OCP allows none while it is still working on the cluster. */
export function findReleasableCause({
  cause,
}: Failure = {}): Extract<FailureCause, { code: 'managed-elsewhere' }> | undefined {
  return cause?.code === 'managed-elsewhere' && cause.busyEntry === undefined ? cause : undefined;
}

/** Formats the release steps for the notice that replaces a form; `undefined` if they do not apply to the failure. */
export function formatReleaseInForm(failure: Failure, context: ViewContext): string | undefined {
  const cause = findReleasableCause(failure);
  if (cause === undefined) return undefined;

  const { ocp, manager } = cause;
  return [
    '*First run `/moveout doctor`.* If it says that both OCPs may be one server, stop: these steps would leave the cluster without an OCP.',
    `To keep the cluster in OCP ${manager}, do all three steps. Moveout does not remind you of the last one.`,
    formatSteps(listReleaseOperations(formatOcpLink(ocp, context), formatOcpLink(manager, context))),
    `To keep the cluster in OCP ${ocp} instead, do steps 1 and 2 in OCP ${manager}, and step 3 in OCP ${ocp}.`,
  ].join('\n');
}

/** Like {@link formatReleaseInForm}, for an open request. Canceling it removes the steps from its card. */
export function formatReleaseOnCard({ failure, state }: Problem, view: RequestView): string | undefined {
  const cause = findReleasableCause(failure);
  if (cause === undefined) return undefined;

  const { ocp, manager, cluster } = cause;
  const scope = listWaitingClusters(view.status).length > 1 ? ', with all of its waiting clusters' : '';

  // Once a standby has left, the migration can no longer be canceled.
  const ending =
    state === 'blocked'
      ? `*cancel this request first*${scope}`
      : `first choose ${formatButtonReference('hand-off', view.status)} from the ⋯ menu`;
  return [
    `To keep the cluster in OCP ${manager}:`,
    formatSteps(listReleaseOperations(formatOcpLink(ocp, view), formatOcpLink(manager, view), view.spec)),
    `To keep the cluster in OCP ${ocp} instead, ${ending}, or the migration resumes by itself. Then run ${formatCode(`/moveout ${cluster}`)} for the steps.`,
  ].join('\n');
}
