/** The stored form of a failure: its description, its classification, and the failed subtasks. */

import * as z from 'zod';
import { flagSchema } from '../../lib/schemas.ts';
import type { DatabaseAccount } from './database-account.ts';
import { failureCauseSchema } from './failure-cause.ts';

/** Only `src/ocp` maps OCP's error codes and messages to these kinds. */
const failureKindSchema = z.enum([
  'login-rejected',
  'permission-denied',
  'not-found',
  /** The cluster stores the OCP's own data and cannot move out. */
  'metadata-cluster',
  'record-exists',
  'primary-first',
  'still-managed',
  /** The IDC or region of a host differs. */
  'idc-mismatch',
  /** The password of root@sys is wrong. */
  'wrong-password',
  'wrong-proxyro-password',
  'wrong-ssh-credential',
  /** OCP cannot decrypt the password, perhaps because Moveout logs in with an access key. */
  'decryption-failed',
  'clock-skew',
  /** The check of a newly added host failed for a reason that Moveout does not recognize. */
  'host-check-failed',
  'no-backup-strategy',
]);
export type FailureKind = z.infer<typeof failureKindSchema>;

/**
 * `definite`: an error code or HTTP status has this one meaning. `probable`: a guess from text or an ambiguous code.
 */
const certaintySchema = z.enum(['definite', 'probable']);

/** The cause of an OCP error, and how certain it is. Moveout never deletes a secret on a guess. */
export interface FailureClassification {
  readonly kind: FailureKind;
  readonly certainty: z.infer<typeof certaintySchema>;
}

/** For each failure that new credentials can fix, the form field that must be entered again. */
export const SECRET_FIELD_BY_FAILURE: Partial<Record<FailureKind, DatabaseAccount | 'hosts'>> = {
  'wrong-password': 'root@sys',
  'wrong-proxyro-password': 'proxyro@sys',
  'wrong-ssh-credential': 'hosts',
};

export const failureSchema = z.object({
  /** Set if Moveout detected the failure itself. */
  cause: failureCauseSchema.optional(),
  /** The sentences of an adapter (OCP client, Slack, storage) about a failed call. Never written by the engine. */
  message: z.string().optional(),
  /** OCP's own words, with secrets masked. They are shown as a quotation. */
  detail: z.string().optional(),
  /** Absent if the failure is unclassified, or if a later release has added its kind. */
  kind: failureKindSchema.optional().catch(undefined),
  /** Absent if Moveout chose the kind itself, as for a missing secret. */
  certainty: certaintySchema.optional(),
  /** The name of the OCP that the failure concerns. */
  ocp: z.string().optional(),
  /** OCP's own error code, such as `OBE11034`. */
  code: z.string().optional(),
  /** Set when the failure did not come from an OCP. */
  origin: z.enum(['slack', 'moveout']).optional(),
});
/** An error in the form in which events store it. */
export type Failure = Readonly<z.infer<typeof failureSchema>>;

/** Returns only the fields that describe a failure, so that it can explain another without classifying it. */
export function getFailureDescription({ cause, message, detail }: Failure): Failure {
  // Empty fields are left out, so that spreading the result into another failure does not erase that one's.
  const description: z.infer<typeof failureSchema> = {};
  if (cause) description.cause = cause;
  if (message) description.message = message;
  if (detail) description.detail = detail;
  return description;
}

const failedSubtaskSchema = z.object({
  id: z.number(),
  name: z.string(),
  host: z.string().optional(),
  /** The host is offline, so a retry would fail again. */
  isOffline: flagSchema,
  prohibitSkip: flagSchema,
});
export type FailedSubtask = Readonly<z.infer<typeof failedSubtaskSchema>>;

export const taskFailureSchema = z.object({
  prohibitRollback: z.boolean(),
  /** The OCP no longer manages the cluster, even though the task failed. */
  isGone: flagSchema,
  subtasks: z.array(failedSubtaskSchema),
});

/** Whether entering another password or SSH credential may fix the failure. */
export function isCredentialFailure(failure?: Failure): boolean {
  return failure?.kind !== undefined && failure.kind in SECRET_FIELD_BY_FAILURE;
}

/**
 * Whether OCP has tried a database password and failed, so that repeating the attempt could lock the account.
 * A password that is missing was not tried. Its failure has one of these kinds too, but no certainty.
 */
export function isFailedLogin({ kind, certainty }: Failure = {}): boolean {
  return (kind === 'wrong-password' || kind === 'wrong-proxyro-password') && certainty !== undefined;
}

/** The result of a check that did not pass. */
export interface FailedCheck {
  readonly kind: 'failed';
  readonly failure: Failure;
}
