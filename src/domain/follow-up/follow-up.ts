import type { FollowUpKind, FollowUpRef } from '../events/follow-up-ref.ts';

/** Moveout cannot observe these, so a user confirms them. */
const CONFIRMED_KINDS: readonly FollowUpKind[] = ['obproxy-takeover', 'hand-off', 'credential-import'];

/** Something that is still missing after a migration. */
export interface FollowUp extends FollowUpRef {
  /** The OCPs that managed the cluster at its latest check. */
  readonly ocps: readonly string[];
}

export function includesFollowUp(
  followUps: readonly FollowUpRef[],
  { kind, cluster, scope }: FollowUpRef,
): boolean {
  return followUps.some((other) => other.kind === kind && other.cluster === cluster && other.scope === scope);
}

/** Whether the cluster is not known to be in exactly one OCP. */
export function isAboutLocation({ kind }: FollowUpRef): boolean {
  return kind === 'managed-twice' || kind === 'unmanaged' || kind === 'location-unknown';
}

/** Whether a check could not tell what the cluster lacks. */
export function isUnknown({ kind }: FollowUpRef): boolean {
  return kind === 'location-unknown' || kind === 'backups-unknown';
}

/** Whether no backups will run until someone acts. */
export function areBackupsOff({ kind }: FollowUpRef): boolean {
  return kind === 'backups-off' || kind === 'first-backup';
}

/** Whether it is ordinary work, as opposed to a risk to a cluster, its backups or its applications. */
export function isRoutine({ kind }: FollowUpRef): boolean {
  return kind === 'hand-off' || kind === 'credential-import' || kind === 'backup-pending';
}

/**
 * Whether closing a follow-up overrides what Moveout observes. Without a target, a takeover by an OCP that is
 * not configured is a normal end.
 */
export function needsReason(
  { kind }: FollowUpRef,
  { target }: { readonly target?: string | undefined },
): boolean {
  return kind === 'unmanaged' ? target !== undefined : !CONFIRMED_KINDS.includes(kind);
}
