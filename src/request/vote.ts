/** Who has approved a request, and how many approvals it still needs. */
import type { Terms } from './events.ts';

interface Vote {
  readonly spec: Pick<Terms, 'requiredApprovals'>;
  readonly approvals: readonly Readonly<{ user: string; at: string }>[];
}

export function missingApprovals({ spec, approvals }: Vote): number {
  return Math.max(0, spec.requiredApprovals - approvals.length);
}

export function hasApproved({ approvals }: Pick<Vote, 'approvals'>, person: string): boolean {
  return approvals.some((approval) => approval.user === person);
}
