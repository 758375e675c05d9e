/** Who has approved a request, and how many approvals it still needs. */
import type { RequestSpec } from './events.ts';

interface ApprovalState {
  readonly spec: Pick<RequestSpec, 'requiredApprovals'>;
  readonly approvals: readonly Readonly<{ user: string; at: string }>[];
}

export function countMissingApprovals({ spec, approvals }: ApprovalState): number {
  return Math.max(0, spec.requiredApprovals - approvals.length);
}

export function hasApproved({ approvals }: Pick<ApprovalState, 'approvals'>, person: string): boolean {
  return approvals.some((approval) => approval.user === person);
}
